/** Records the things that the handler's methods create during a request, and builds the response to CloudFormation. */
import type { ResolvedProperties, RequestContext } from './context';
import { getReplaceOn } from './definition';
import { describeSparedThing, type FailurePolicy } from './failure-policy';
import { hasUndeclaredSecret, toData } from './outputs';
import { isPending, parseResult } from './parse-result';
import {
  type PlaceholderId,
  parsePlaceholderId,
  ID_SEPARATOR,
  MAX_PHYSICAL_ID_BYTES,
  NOTHING_CREATED,
  UNKNOWN,
} from '../../../src/wire';
import { parseOutputNames } from '../../../src/wire/declarations';
import { expectTimeToPoll, type PendingWork } from '../../shared/protocol/poll';
import {
  buildFailedResponse,
  buildPendingResponse,
  describeInvocationLog,
  buildSuccessResponse,
  type Response,
} from '../../shared/protocol/response';
import { formatError, failWith, joinSentences } from '../../shared/reason';
import { countJsonBytes, toRecord } from '../../shared/values';
import { canReplace } from '../things/identity';
import { formatPhysicalId, type History } from '../things/thing';
import type { PhysicalResourceRequest } from '../types/requests';

export const NO_POLL =
  'The request is pending, but the handler has no poll method. Add one, or do not return { pending }.';

/** A thing that this request has created or adopted. */
interface CreatedThing {
  /** The request to pass to `delete`, to delete the thing. */
  readonly request: PhysicalResourceRequest;
  /** The thing's ID in CloudFormation. Undefined if the handler's ID is not a valid physical ID. */
  readonly physicalId?: string;
  /** Whether the request is known to have created it. Any other thing may be a retained one (../update/retained.ts). */
  readonly isNew: boolean;
}

export class Outcome {
  /** Whether `update` or `poll` has returned for the current thing, and its ID stays. */
  hasChangedInPlace = false;
  readonly #context: RequestContext;
  readonly #strategy: FailurePolicy;
  /**
   * The things that `create` has reported. The last one is the resource's new thing. There are others if the handler
   * has recorded several IDs.
   */
  #created: readonly CreatedThing[] = [];
  /** The physical ID in the response, if the request was interrupted. */
  #respondedId: string | undefined;
  /** A crash aborts the request's signal at once, but a cleanup may go on until the response starts the rollback. */
  readonly #cleanup = new AbortController();
  readonly #problems: string[] = [];
  #noEcho: boolean;

  constructor(context: RequestContext, strategy: FailurePolicy) {
    this.#context = context;
    this.#strategy = strategy;
    this.#noEcho = (context.definition.contract?.secretOutputs ?? []).length > 0;
  }

  /**
   * Records a thing that `create` has reported.
   *
   * @param id the handler's ID for the thing
   * @returns the thing's ID in CloudFormation
   * @throws if the ID is invalid
   */
  record(
    id: string,
    resolved: ResolvedProperties,
    { isNew, ...history }: History & Pick<CreatedThing, 'isNew'>,
  ): string {
    const request = { ...resolved.methodRequest, physicalResourceId: id };
    const others = this.#created.filter((created) => getId(created) !== id);
    // Record the thing without a physical ID first, so that it is deleted or named if its ID is rejected.
    this.#created = [...others, { request, isNew }];
    const physicalId = this.buildPhysicalId(id, resolved, history);
    this.#created = [...others, { request, physicalId, isNew }];
    return physicalId;
  }

  /**
   * Builds the physical ID from the handler's ID for a new thing.
   *
   * @throws if the ID is invalid
   */
  buildPhysicalId(id: string, { wanted, before }: ResolvedProperties, history?: History): string {
    const {
      request: { StackId, LogicalResourceId },
      definition,
    } = this.#context;
    if (parsePlaceholderId(id, StackId, LogicalResourceId) !== undefined || id.includes(ID_SEPARATOR)) {
      failWith(
        `physicalResourceId must not contain "${ID_SEPARATOR}" or look like the placeholder ID of a failed Create, ` +
          `but got "${id}".`,
      );
    }

    const isBare = !canReplace(getReplaceOn(definition));
    const physicalId = isBare ? id : formatPhysicalId({ id, identity: wanted, oldIdentity: before, ...history });
    const bytes = countJsonBytes(physicalId) - '""'.length;
    if (bytes > MAX_PHYSICAL_ID_BYTES) {
      failWith(
        `The physical ID has ${bytes} bytes, but the limit is ${MAX_PHYSICAL_ID_BYTES}. ` +
          'Return a shorter physicalResourceId.',
      );
    }

    return physicalId;
  }

  /** Records a thing that an earlier invocation of this request has started to create. */
  recordPending(thing: CreatedThing): void {
    this.#created = [thing];
  }

  /** Withdraws what `create` has reported, so that nothing is deleted. */
  forgetThings(): void {
    this.#created = [];
  }

  /**
   * Builds the response from a method's result.
   *
   * @throws if the result is invalid
   */
  done(physicalId: string, returned: unknown): Response {
    const { request, secrets } = this.#context;
    const { outputs, noEcho, pending: state } = parseResult(returned);
    if (state !== undefined) {
      // The response to a failed Create names its thing unless that is known to be adopted, because CloudFormation
      // applies the removal policy.
      const mayBeNew = request.RequestType === 'Create' && !this.#strategy.recordsFirst;
      const isNew = mayBeNew || this.#created.at(-1)?.isNew === true;
      return this.pending({ PhysicalResourceId: physicalId, Pending: state, Existed: !isNew });
    }

    this.#noEcho ||= noEcho;
    const data = toData(this.#context, outputs);
    this.#noEcho ||= hasUndeclaredSecret(this.#context, data);
    this.#warnOfMissingOutputs(Object.keys(data ?? {}));
    if (noEcho && data) secrets.addValues(Object.values(data).flat());

    return buildSuccessResponse({ request, physicalId, noEcho: this.#noEcho, data });
  }

  /** Builds the response to a rollback whose thing no longer exists, or whose result is rejected. */
  doneWithoutOutputs(): Response {
    const { request } = this.#context;
    return buildSuccessResponse({ request, physicalId: request.PhysicalResourceId, noEcho: this.#noEcho });
  }

  /**
   * Logs the outputs that are missing. This is not a failure, because the template may not read them. If it does,
   * CloudFormation fails the stack and reports only their names.
   */
  #warnOfMissingOutputs(returned: readonly string[]): void {
    const {
      request: { ResourceProperties },
      definition,
      log,
    } = this.#context;
    // With a contract, missing outputs have already been reported.
    if (definition.contract) return;

    const { outputs } = parseOutputNames(toRecord(ResourceProperties).OutputNames);
    const missing = outputs.filter((name) => !returned.includes(name));
    if (missing.length === 0) return;
    const got = returned.length === 0 ? 'no outputs' : `only ${returned.join(', ')}`;
    log.warn(`The stack declares the outputs ${missing.join(', ')}, but the handler returned ${got}.`);
  }

  /**
   * Builds the response that asks the responder to poll the function.
   *
   * @throws if the function cannot be polled
   */
  pending(work: PendingWork): Response {
    const { request, definition, waitingTime, now } = this.#context;
    if (!definition.handlers.poll) failWith(NO_POLL);
    const { RequestType: requestType } = request;
    expectTimeToPoll({ requestType, pending: work.Pending, time: waitingTime, now: now() });
    return buildPendingResponse(request, work);
  }

  /** Deletes the things that the request has created, unless CloudFormation will, and builds the FAILED response. */
  async failed(error: unknown): Promise<Response> {
    this.#problems.push(formatError(error));

    const { definition } = this.#context;
    let placeholderId: PlaceholderId = NOTHING_CREATED;
    for (const created of this.#listUnreported(this.findFailureId())) {
      if (!created.isNew) {
        this.#problems.push(describeSparedThing(getId(created), this.#strategy.cleanupFix));
        continue;
      }

      try {
        const returned = await definition.handlers.delete({ ...created.request, signal: this.#cleanup.signal });
        if (isPending(returned)) {
          this.#problems.push(`"${getId(created)}" is still being deleted. Deploy again only when it is gone.`);
        }
      } catch (reason) {
        this.#problems.push(`"${getId(created)}" was created and could not be deleted: ${formatError(reason)}`);
        placeholderId = UNKNOWN;
      }
    }

    return this.#buildFailure(placeholderId);
  }

  /**
   * Builds the response for methods that have crashed or missed the deadline. Apart from the things that they have
   * recorded, it is unknown what they have created.
   */
  interrupt(reason: unknown): Response {
    this.#problems.push(formatError(reason));
    const orphans = this.#listUnreported(this.findFailureId());
    for (const created of orphans) this.#problems.push(`"${getId(created)}" may be orphaned.`);
    const response = this.#buildFailure(this.#strategy.recordsFirst ? NOTHING_CREATED : UNKNOWN);
    this.#respondedId = response.PhysicalResourceId;
    this.#cleanup.abort(reason);
    return response;
  }

  /**
   * After an interruption, deletes the things that the methods have created, except the one that the response names.
   */
  async deleteLateThings(): Promise<void> {
    const { definition, log } = this.#context;
    for (const created of this.#listUnreported(this.#respondedId ?? this.findFailureId())) {
      if (!created.isNew) {
        log.warn(describeSparedThing(getId(created), this.#strategy.cleanupFix));
        continue;
      }

      try {
        const returned = await definition.handlers.delete({ ...created.request, signal: this.#cleanup.signal });
        if (!isPending(returned)) this.#created = this.#created.filter((other) => other !== created);
      } catch (error) {
        log.error(`"${getId(created)}" could not be deleted, and may be orphaned.`, {
          PhysicalResourceId: getId(created),
          error,
        });
      }
    }
  }

  /**
   * Lists the things that CloudFormation does not learn of from a FAILED response, and so sends no Delete for. A
   * handler without `delete` has nothing to clean up.
   */
  #listUnreported(respondedId: string | undefined): readonly CreatedThing[] {
    if (this.#context.definition.lacksDelete) return [];
    return this.#created.filter(({ physicalId }) => physicalId === undefined || physicalId !== respondedId);
  }

  /**
   * Returns the physical ID for a FAILED response. Undefined if a Create has not created a thing with a valid ID.
   *
   * A failed Update responds with the request's ID, even if it was a replacement. Responding with another ID has cost
   * users the original thing (https://github.com/aws/aws-cdk/pull/19188).
   */
  findFailureId(): string | undefined {
    const { request, signal } = this.#context;
    if (request.RequestType !== 'Create') return request.PhysicalResourceId;

    // After a crash, a returned ID proves nothing: the call that was not awaited may have failed with "already exists".
    const mayBeAdopted = signal.aborted || this.#strategy.recordsFirst;
    const own = mayBeAdopted ? this.#created.filter(({ isNew }) => isNew) : this.#created;
    return own.at(-1)?.physicalId;
  }

  /** @param placeholderId the ID to use if a failed Create has not created a thing with a valid ID */
  #buildFailure(placeholderId: PlaceholderId): Response {
    const { request, lambdaContext, secrets } = this.#context;
    return buildFailedResponse({
      request,
      physicalId: this.findFailureId() ?? placeholderId,
      noEcho: this.#noEcho,
      message: this.#strategy.appendFix(joinSentences(this.#problems)),
      logLocation: describeInvocationLog(lambdaContext),
      secrets,
    });
  }
}

function getId({ request }: CreatedThing): string {
  return request.physicalResourceId;
}
