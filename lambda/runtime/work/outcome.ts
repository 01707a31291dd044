/**
 * The result of a request: notes what the author's methods have made, and makes the answer to CloudFormation.
 */
import { dataOf, replaceOnOf } from './kind';
import { isPending, resultOf } from './result';
import type { ResolvedProperties, RequestContext } from './task';
import {
  type PlaceholderId,
  parsePlaceholderId,
  ID_SEPARATOR,
  MAX_PHYSICAL_ID_BYTES,
  NOTHING_MADE,
  UNKNOWN,
} from '../../../src/wire';
import { expectTimeToPoll, type Begun } from '../../shared/protocol/poll';
import { failed, pending, placeOf, succeeded, type Response } from '../../shared/protocol/response';
import { formatError, failWith } from '../../shared/reason';
import { countJsonBytes, isNonEmptyString, toRecord } from '../../shared/values';
import { canReplace } from '../things/identity';
import { physicalIdFor, type History } from '../things/thing';
import type { PhysicalResourceRequest } from '../types';

/** Something that this request has made. */
interface Made {
  /** What `delete` gets to delete it. */
  readonly about: PhysicalResourceRequest;
  /** Its id in CloudFormation; undefined if CloudFormation cannot use the id that the handler gave it. */
  readonly physicalId?: string;
}

export class Outcome {
  readonly #task: RequestContext;
  /**
   * What the request has made. The last one is the resource's new thing. There are others if the author noted
   * several.
   */
  #made: readonly Made[] = [];
  /** The id in the answer to a request that was cut off. */
  #answeredId: string | undefined;
  readonly #problems: string[] = [];
  #noEcho: boolean;

  constructor(task: RequestContext) {
    this.#task = task;
    this.#noEcho = (task.kind.contract?.secretOutputs ?? []).length > 0;
  }

  /**
   * Notes a new thing.
   *
   * @param id the id that the handler gave it
   * @returns its id in CloudFormation
   * @throws for an id that CloudFormation cannot use
   */
  note(id: string, subject: ResolvedProperties, history?: History): string {
    const about = { ...subject.methodRequest, physicalResourceId: id };
    const others = this.#made.filter((made) => idOf(made) !== id);
    // Noted first without a physical ID, so that the thing is deleted if its ID is rejected.
    this.#made = [...others, { about }];
    const physicalId = this.buildPhysicalId(id, subject, history);
    this.#made = [...others, { about, physicalId }];
    return physicalId;
  }

  /** The physical ID for the handler's ID of a new thing. @throws for one that CloudFormation cannot use */
  buildPhysicalId(id: string, { wanted, before }: ResolvedProperties, history?: History): string {
    const {
      request: { StackId, LogicalResourceId },
      kind,
    } = this.#task;
    if (parsePlaceholderId(id, StackId, LogicalResourceId) !== undefined || id.includes(ID_SEPARATOR)) {
      const expected = "expected none that looks like one of this package's or CloudFormation's own";
      failWith(`physicalResourceId: ${expected}, got "${id}"`);
    }
    const isBare = !canReplace(replaceOnOf(kind));
    const physicalId = isBare ? id : physicalIdFor({ id, identity: wanted, oldIdentity: before, ...history });
    const bytes = countJsonBytes(physicalId) - '""'.length;
    if (bytes > MAX_PHYSICAL_ID_BYTES) {
      failWith(`physicalResourceId: expected at most ${MAX_PHYSICAL_ID_BYTES} bytes, got ${bytes}`);
    }
    return physicalId;
  }

  /** Notes a thing that an earlier invocation of this request has begun to make. */
  noteBegun(about: PhysicalResourceRequest, physicalId: string): void {
    this.#made = [{ about, physicalId }];
  }

  /**
   * The answer with what a method returned.
   *
   * @throws if CloudFormation could not read it
   */
  done(physicalId: string, returned: unknown): Response {
    const { request, kind, secrets } = this.#task;
    const { outputs, noEcho, pending: state } = resultOf(returned);
    const existedBefore = this.#made.length === 0;
    if (state !== undefined) {
      return this.pending({ PhysicalResourceId: physicalId, Pending: state, Existed: existedBefore });
    }
    this.#noEcho ||= noEcho;
    const data = dataOf(kind, outputs, secrets);
    this.#warnOfMissingOutputs(Object.keys(data ?? {}));
    if (noEcho && data) secrets.addValues(Object.values(data).flat());
    return succeeded({ request, physicalId, noEcho: this.#noEcho, data });
  }

  /** The response to a rollback whose thing is gone. */
  doneWithoutOutputs(): Response {
    const { request } = this.#task;
    return succeeded({ request, physicalId: request.PhysicalResourceId, noEcho: this.#noEcho });
  }

  /**
   * Says which outputs are missing. It is no failure, because the template may not read them. If it does,
   * CloudFormation fails the stack, and tells their names alone.
   */
  #warnOfMissingOutputs(returned: readonly string[]): void {
    const {
      request: { ResourceProperties },
      kind,
      log,
    } = this.#task;
    const { OutputNames } = toRecord(ResourceProperties);
    // A contract has said already what is missing.
    if (kind.contract || !isNonEmptyString(OutputNames)) return;
    const missing = OutputNames.split(',').filter((name) => !returned.includes(name));
    if (missing.length === 0) return;
    const got = returned.length === 0 ? 'no outputs' : `only ${returned.join(', ')}`;
    log.warn(`outputs: the stack declares ${missing.join(', ')}, but the handler returned ${got}`);
  }

  /** The response that has the function polled. @throws if the function cannot be polled */
  pending(begun: Begun): Response {
    const { request, kind, waitingTime, now } = this.#task;
    if (!kind.handlers.poll) failWith('pending: the handler has no poll');
    const { RequestType: requestType } = request;
    expectTimeToPoll({ requestType, pending: begun.Pending, time: waitingTime, now: now() });
    return pending(request, begun);
  }

  /**
   * Deletes what the request has made, unless CloudFormation will do so, and makes the answer to a failure.
   */
  async failed(error: unknown): Promise<Response> {
    this.#problems.push(formatError(error));
    let fate: PlaceholderId = NOTHING_MADE;
    for (const made of this.#leftToDelete()) {
      try {
        const returned = await this.#task.kind.handlers.delete(made.about);
        if (isPending(returned)) {
          this.#problems.push(`"${idOf(made)}" is being deleted, and nobody waits until it is done`);
        }
      } catch (reason) {
        this.#problems.push(`"${idOf(made)}" was made and not deleted: ${formatError(reason)}`);
        fate = UNKNOWN;
      }
    }
    return this.#failure(fate);
  }

  /**
   * The answer if the methods do not finish in time. What they have made is unknown, except for what they
   * noted.
   */
  cutOff(reason: unknown): Response {
    this.#problems.push(formatError(reason));
    for (const made of this.#leftToDelete()) this.#problems.push(`"${idOf(made)}" may be left behind`);
    const response = this.#failure(UNKNOWN);
    this.#answeredId = response.PhysicalResourceId;
    return response;
  }

  /**
   * After a cut-off, deletes what the methods have made, except for the thing that a Create's answer names.
   */
  async deleteWhatCameTooLate(): Promise<void> {
    const { kind, log } = this.#task;
    for (const made of this.#made.filter(({ physicalId }) => physicalId !== this.#answeredId)) {
      try {
        await kind.handlers.delete(made.about);
      } catch (error) {
        log.error('may be left behind', { PhysicalResourceId: idOf(made), error });
      }
    }
  }

  /**
   * The things that the runtime has to delete after a failure. CloudFormation deletes the one that the answer
   * to a Create names.
   */
  #leftToDelete(): readonly Made[] {
    const answered = this.#idInFailure();
    return this.#made.filter(({ physicalId }) => physicalId === undefined || physicalId !== answered);
  }

  /**
   * The id in the answer to a failure; undefined if a Create made nothing that has an id.
   *
   * After a failed Update it is the request's ID, also if the Update was to replace the thing. With another
   * ID, some users have lost the original (https://github.com/aws/aws-cdk/pull/19188).
   */
  #idInFailure(): string | undefined {
    const { RequestType, PhysicalResourceId } = this.#task.request;
    return RequestType === 'Create' ? this.#made.at(-1)?.physicalId : PhysicalResourceId;
  }

  /** @param fate the id after a failed Create that has made nothing with an id */
  #failure(fate: PlaceholderId): Response {
    const { request, lambdaContext, secrets } = this.#task;
    return failed({
      request,
      physicalId: this.#idInFailure() ?? fate,
      noEcho: this.#noEcho,
      message: this.#problems.join('; '),
      place: placeOf(lambdaContext),
      secrets,
    });
  }
}

function idOf({ about }: Made): string {
  return about.physicalResourceId;
}
