/**
 * Works on a request: calls the author's methods, and catches what they throw (`run`). ../update/plan.ts
 * decides which methods an Update calls. outcome.ts records what they have created, and builds the response.
 */
import { callCreate } from './create';
import { Outcome } from './outcome';
import { idIn, isPending } from './result';
import { subjectOf, type ResolvedProperties, type RequestContext } from './task';
import { parsePlaceholderId, NOTHING_MADE, UNKNOWN, type PlaceholderId } from '../../../src/wire';
import { authorsProperties } from '../../../src/wire/property-types';
import type { Poll } from '../../shared/protocol/poll';
import { succeeded, type Response } from '../../shared/protocol/response';
import { publishError } from '../../shared/publish-error';
import { failWith } from '../../shared/reason';
import { parsePhysicalId, type Thing } from '../things/thing';
import { Update } from '../update/apply';

const OF_ANOTHER_CONTRACT =
  'if another version of the contract has made the thing, it has another id, ' + 'and is left behind';

export class Operation {
  readonly #task: RequestContext;
  /** The resource's thing; undefined in a Create, and after a failed Create. */
  readonly #own: Thing | undefined;
  /** What the id of a failed Create says; undefined for the id of a thing. */
  readonly #fate: PlaceholderId | undefined;
  readonly #outcome: Outcome;

  constructor(task: RequestContext) {
    const { PhysicalResourceId, StackId, LogicalResourceId } = task.request;
    this.#task = task;
    this.#fate = parsePlaceholderId(PhysicalResourceId, StackId, LogicalResourceId);
    this.#own = PhysicalResourceId === '' || this.#fate ? undefined : parsePhysicalId(PhysicalResourceId);
    this.#outcome = new Outcome(task);
  }

  /**
   * Calls the methods, and makes an answer even if they fail.
   *
   * @throws only after `cutOff`, which has answered the request
   */
  async run(): Promise<Response> {
    const { request, signal, log, lambdaContext } = this.#task;
    try {
      const response = await this.#work();
      signal.throwIfAborted();
      return response;
    } catch (error) {
      log.error('failed', { properties: Object.keys(authorsProperties(request.ResourceProperties)), error });
      publishError({ lambdaContext, error });
      if (!signal.aborted) return this.#outcome.failed(error);
      await this.#outcome.deleteWhatCameTooLate();
      throw error;
    }
  }

  /** The answer when the methods do not finish in time. */
  cutOff(reason: unknown): Response {
    return this.#outcome.cutOff(reason);
  }

  async #work(): Promise<Response> {
    const { request, lastUpdates } = this.#task;
    if (request.RequestType === 'Delete') lastUpdates.forget(request);
    if (request.RequestType === 'Delete' && this.#isNothingToDelete()) return this.#deleted();
    this.#expectOwnType();
    const subject = await subjectOf(this.#task);
    if (request.poll) return this.#poll(subject, request.poll);
    if (request.RequestType === 'Delete') return this.#delete(subject);
    if (request.RequestType === 'Create') return this.#create(subject);
    return new Update(this.#task, subject, this.#outcome, this.#own).run();
  }

  async #create(subject: ResolvedProperties): Promise<Response> {
    if (subject.validationError !== undefined) failWith(subject.validationError);
    return callCreate(this.#task, subject, this.#outcome, (id) => this.#outcome.note(id, subject));
  }

  async #delete({ methodRequest }: ResolvedProperties): Promise<Response> {
    const {
      kind: { handlers },
      log,
    } = this.#task;
    const { id, physicalId } = this.#own ?? parsePhysicalId(methodRequest.defaultPhysicalResourceId);
    if (!this.#own) {
      // A failed Create has left something, and nobody knows its id. The author has declared `deleteUnknown`,
      // or `#isNothingToDelete` would have ended this Delete.
      if (typeof handlers.deleteUnknown === 'function') {
        log.info(`deleteUnknown gets the default id: ${OF_ANOTHER_CONTRACT}`, { PhysicalResourceId: id });
        return this.#deletedOrPending(await handlers.deleteUnknown(methodRequest), physicalId);
      }
      log.warn(`deletes by the default id: ${OF_ANOTHER_CONTRACT}`, { PhysicalResourceId: id });
    }
    const returned = await handlers.delete({ ...methodRequest, physicalResourceId: id });
    return this.#deletedOrPending(returned, physicalId);
  }

  /** Calls the author's `poll` for what an earlier invocation of this request has begun. */
  async #poll(
    { methodRequest }: ResolvedProperties,
    { PhysicalResourceId, Pending, Existed }: Poll,
  ): Promise<Response> {
    const { request, kind } = this.#task;
    const about = { ...methodRequest, physicalResourceId: parsePhysicalId(PhysicalResourceId).id };
    if (!Existed) this.#outcome.noteBegun(about, PhysicalResourceId);
    // A rollback may have restored older code, which has not begun this and has no `poll`.
    if (!kind.handlers.poll && request.RequestType !== 'Delete') failWith('pending: the handler has no poll');
    const returned = await kind.handlers.poll?.({ ...about, pending: Pending });
    if (request.RequestType === 'Delete') return this.#deletedOrPending(returned, PhysicalResourceId);
    expectSameId(returned, about.physicalResourceId);
    return this.#outcome.done(PhysicalResourceId, returned);
  }

  #deleted(): Response {
    const { request } = this.#task;
    return succeeded({ request, physicalId: request.PhysicalResourceId });
  }

  /** What `delete` returns does not count, except for `{ pending }` in a handler with a `poll`. */
  #deletedOrPending(returned: unknown, physicalId: string): Response {
    if (!this.#task.kind.handlers.poll || !isPending(returned)) return this.#deleted();
    const { pending: Pending } = returned;
    return this.#outcome.pending({ PhysicalResourceId: physicalId, Pending, Existed: true });
  }

  #isNothingToDelete(): boolean {
    const {
      request: { PhysicalResourceId },
      kind: { handlers },
      log,
    } = this.#task;
    if (this.#fate === NOTHING_MADE) {
      log.info('delete not called: nothing was made', { PhysicalResourceId });
      return true;
    }
    if (this.#fate === UNKNOWN && !handlers.deleteUnknown) {
      const why = 'nobody knows what was made, and there is no deleteUnknown to find it';
      log.warn(`delete not called: ${why}`, { PhysicalResourceId });
      return true;
    }
    return false;
  }

  #expectOwnType(): void {
    const {
      request: { ResourceType },
      kind: { contract },
    } = this.#task;
    if (contract === undefined || contract.resourceType === ResourceType) return;
    const fix = 'is the ServiceToken that of another provider?';
    failWith(`ResourceType: expected ${contract.resourceType}, got ${ResourceType}; ${fix}`);
  }
}

/** @throws for another ID, because the method that began the work has already chosen the thing */
function expectSameId(returned: unknown, id: string): void {
  const returnedId = idIn(returned);
  if (returnedId === undefined || returnedId === id) return;
  failWith(
    `poll returned the physicalResourceId "${returnedId}" for "${id}". Only create and update can ` +
      'choose an ID, so return it from the method that begins the work.',
  );
}
