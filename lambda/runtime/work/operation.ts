/**
 * Works on a request: decides which of the author's methods to call, and in which order, and catches what
 * they throw (`run`). outcome.ts notes what they have made, and makes the answer.
 */
import { Outcome } from './outcome';
import { idIn, isPending } from './result';
import { changesNothing, subjectOf, type Subject, type Task } from './task';
import { formatIssue } from '../../../src/contract/issues';
import { authorsProperties } from '../../../src/property-types';
import { fateOf, NOTHING_MADE, UNKNOWN, type Fate } from '../../../src/wire';
import { publishError } from '../process/publish-error';
import type { Poll } from '../protocol/poll';
import { succeeded, type Response } from '../protocol/response';
import { refuse } from '../text/reason';
import { isRecord, isText, typeName } from '../text/values';
import { isMadeOf, thingOf, type Thing } from '../things/thing';
import { whichThing } from '../things/which-thing';
import type { Awaitable, PhysicalResourceRequest } from '../types';

/** Logged before `create`, because a rollback may run older code, which knows nothing of the replacement. */
const REPLACING = 'replaces a thing: if this is cut off, the new one is left behind until it is tried again';

/** After a throw, the runtime does not call `deleteUnknown`, because it could delete a retained thing. */
const UNNOTED = 'create threw: if it had already made something, that is left behind. '
  + 'A handler can prevent this with checkpoint';

const UNDOING = 'a replacement is rolled back: if it was cut off, what it made is left behind '
  + 'until it is tried again';

/** Only this execution environment remembers the thing, so another one would call `create`. */
const USED_AGAIN = 'exists from an earlier deployment, and is used again: '
  + 'if a second delivery of this request has made a new thing, that is left behind';

const RENAMED_IN_PLACE = 'has changed, but the physical id keeps its old value. If it names the thing: '
  + 'change it back and deploy, add it to replaceOn and deploy, then change it again';

const OF_ANOTHER_CONTRACT = 'if another version of the contract has made the thing, it has another id, '
  + 'and is left behind';

/** A provider of another stack keeps its new code when that stack is rolled back. */
const FIX_OF_A_ROLLBACK = 'If this is a rollback, deploy the provider with a contract that takes them, '
  + 'and continue it';

export class Operation {
  readonly #task: Task;
  /** The resource's thing; undefined in a Create, and after a failed Create. */
  readonly #own: Thing | undefined;
  /** What the id of a failed Create says; undefined for the id of a thing. */
  readonly #fate: Fate | undefined;
  readonly #outcome: Outcome;

  constructor(task: Task) {
    const { PhysicalResourceId, StackId, LogicalResourceId } = task.request;
    this.#task = task;
    this.#fate = fateOf(PhysicalResourceId, StackId, LogicalResourceId);
    this.#own = this.#thingOf(PhysicalResourceId);
    this.#outcome = new Outcome(task, this.#own);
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
    const { request } = this.#task;
    if (request.RequestType === 'Delete' && this.#isNothingToDelete()) return this.#deleted();
    this.#expectOwnType();
    const subject = await subjectOf(this.#task);
    if (request.poll) return this.#poll(subject, request.poll);
    if (request.RequestType === 'Delete') return this.#delete(subject);
    return request.RequestType === 'Create' ? this.#create(subject) : this.#update(subject);
  }

  async #create(subject: Subject): Promise<Response> {
    if (subject.issues.length > 0) refuse(this.#misfit(subject));
    if (this.#own) this.#task.log.info(REPLACING, { replaced: this.#own.id });
    let noted: string | undefined;
    const checkpoint = async <T>(making: Awaitable<T>, idOf: (made: T) => string): Promise<T> => {
      const made = await making;
      const physicalResourceId: unknown = idOf(made);
      noted = idIn({ physicalResourceId }) ?? subject.wanted.defaultId;
      this.#outcome.note(noted, subject);
      if (isText(physicalResourceId)) return made;
      refuse(`checkpoint: expected the id of what was made, got ${typeName(physicalResourceId)}`);
    };
    const setPhysicalResourceId = (id: string): void => { noted = id; };
    let returned: unknown;
    try {
      const createRequest = { ...subject.methodRequest, checkpoint, setPhysicalResourceId };
      returned = await this.#task.kind.handlers.create(createRequest);
    } catch (error) {
      if (noted === undefined) this.#task.log.warn(UNNOTED);
      throw error;
    }
    const id = idIn(returned) ?? noted ?? subject.wanted.defaultId;
    return this.#outcome.done(this.#outcome.note(id, subject), returned);
  }

  async #update(subject: Subject): Promise<Response> {
    const { methodRequest, wanted, before, differences } = subject;
    this.#expectValidProperties(subject);
    const read = async (id: string, which?: 'old'): Promise<unknown> => {
      const properties = which === 'old' ? methodRequest.oldProperties : methodRequest.properties;
      const found = await this.#read({ ...methodRequest, properties, physicalResourceId: id });
      if (!found && id === this.#own?.id) this.#outcome.noteGone();
      return found;
    };
    // CloudFormation needs the outputs only. `update` might fail, although nobody has changed anything.
    const unchanged = this.#own && changesNothing(this.#task.request) && await read(this.#own.id);
    if (this.#own && unchanged) return this.#outcome.done(this.#own.physicalId, resultIn(unchanged));
    const { isTakingBack, formerId = '' } = this.#task.recalled;
    const things = { own: this.#own, former: this.#thingOf(formerId) };
    const thing = await whichThing({ ...things, wanted, before, differences, isTakingBack, read });
    if (!thing) return this.#create(subject);
    // This Update undoes a failed replacement: the old properties are those of the thing that was never
    // finished, and the resource still has its own thing.
    const isUndone = thing === this.#own && differences.length > 0;
    if (isUndone) this.#task.log.warn(UNDOING);
    const renamed = methodRequest.changed.find((name) => methodRequest.oldProperties[name] === thing.id);
    if (renamed && differences.length === 0) this.#task.log.warn(`${renamed} ${RENAMED_IN_PLACE}`);
    const response = await this.#change(thing, subject, isUndone ? before.defaultId : undefined);
    if (thing === things.former && !isTakingBack) this.#task.log.warn(`"${thing.id}" ${USED_AGAIN}`);
    return response;
  }

  /** Changes an existing thing as the properties say. */
  async #change(thing: Thing, subject: Subject, abandonedPhysicalResourceId?: string): Promise<Response> {
    const { handlers } = this.#task.kind;
    const setPhysicalResourceId = (id: string): void => expectSameId({ physicalResourceId: id }, thing.id);
    const ids = { physicalResourceId: thing.id, abandonedPhysicalResourceId };
    const about = { ...subject.methodRequest, ...ids, setPhysicalResourceId };
    let returned: unknown;
    try {
      // With `'replace'`, a thing that exists has these properties already, and only its outputs are missing.
      returned = await (handlers.update === 'replace' ? this.#outputsOf(about) : handlers.update(about));
    } catch (error) {
      if (!handlers.read || this.#task.signal.aborted || await this.#read(about)) throw error;
      return this.#makeAgain(subject, error);
    }
    expectSameId(returned, thing.id);
    return this.#outcome.done(thing.physicalId, returned);
  }

  /** Makes a thing that somebody has deleted by hand: `update` failed, and `read` did not find the thing. */
  async #makeAgain(subject: Subject, cause: unknown): Promise<Response> {
    this.#outcome.noteGone();
    const response = await this.#create(subject);
    // If `read` does not find the new thing either, it never finds anything. Then the old thing may exist,
    // and CloudFormation would delete it after this Update.
    const physicalResourceId = thingOf(response.PhysicalResourceId).id;
    if (!await this.#read({ ...subject.methodRequest, physicalResourceId })) throw cause;
    this.#task.log.warn('made again: it was not there any more', { error: cause });
    return response;
  }

  async #outputsOf(about: PhysicalResourceRequest): Promise<unknown> {
    const found = await this.#read(about);
    if (this.#task.kind.handlers.read && !found) refuse(`read found no "${about.physicalResourceId}"`);
    return resultIn(found);
  }

  /** What `read` returns of a thing; nothing if the thing does not exist. */
  async #read(about: PhysicalResourceRequest): Promise<unknown> {
    const found = await this.#task.kind.handlers.read?.(about);
    // The method has probably looked for the thing in vain. The runtime must not guess, because a wrong guess
    // would lose the thing.
    if (isRecord(found) && 'outputs' in found && found.outputs === undefined) {
      const expected = '{ outputs }, or nothing for a thing that is not there';
      refuse(`read: expected ${expected}, got { outputs: undefined }`);
    }
    return found;
  }

  async #delete({ methodRequest }: Subject): Promise<Response> {
    const { kind: { handlers }, log } = this.#task;
    const { id, physicalId } = this.#own ?? thingOf(methodRequest.defaultPhysicalResourceId);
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
  async #poll({ methodRequest }: Subject, { PhysicalResourceId, Pending, Existed }: Poll): Promise<Response> {
    const { request, kind } = this.#task;
    const about = { ...methodRequest, physicalResourceId: thingOf(PhysicalResourceId).id };
    if (!Existed) this.#outcome.noteBegun(about, PhysicalResourceId);
    // A rollback may have restored older code, which has not begun this and has no `poll`.
    if (!kind.handlers.poll && request.RequestType !== 'Delete') refuse('pending: the handler has no poll');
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
    const { request: { PhysicalResourceId }, kind: { handlers }, log } = this.#task;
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

  /** The thing with a physical id; undefined for the id of a failed Create. */
  #thingOf(physicalId: string): Thing | undefined {
    const { StackId, LogicalResourceId } = this.#task.request;
    const isThing = physicalId !== '' && fateOf(physicalId, StackId, LogicalResourceId) === undefined;
    return isThing ? thingOf(physicalId) : undefined;
  }

  #expectOwnType(): void {
    const { request: { ResourceType }, kind: { contract } } = this.#task;
    if (contract === undefined || contract.resourceType === ResourceType) return;
    const fix = 'is the ServiceToken that of another provider?';
    refuse(`ResourceType: expected ${contract.resourceType}, got ${ResourceType}; ${fix}`);
  }

  /** @throws for properties that the contract refuses, unless the resource had them under an older one */
  #expectValidProperties(subject: Subject): void {
    if (subject.issues.length === 0) return;
    const { wanted, differences } = subject;
    const own = this.#own;
    const isKnownById =
      own !== undefined
      && (own.digestBeforeReplacement === wanted.sentDigest
        || (differences.length > 0 && isMadeOf(own, wanted)));
    if (!isKnownById && !this.#task.recalled.isTakingBack) refuse(this.#misfit(subject));
    this.#task.log.warn(this.#misfit(subject));
  }

  #misfit({ issues }: Subject): string {
    const { ResourceType, RequestType } = this.#task.request;
    const fix = RequestType === 'Update' ? `. ${FIX_OF_A_ROLLBACK}` : '';
    const faults = issues.map(formatIssue).join('; ');
    return `properties of ${ResourceType} do not fit its contract: ${faults}${fix}`;
  }
}

/** What `read` returned, without the thing's properties. */
function resultIn(found: unknown): unknown {
  if (!isRecord(found)) return found;
  const { properties, ...result } = found;
  return result;
}

/**
 * @throws for another id, because CloudFormation would delete the thing, and a rollback could not find it
 */
function expectSameId(returned: unknown, id: string): void {
  const told = idIn(returned);
  if (told === undefined || told === id) return;
  const fix = 'only create makes another thing, when a property in replaceOn changes';
  refuse(`physicalResourceId: expected none, or "${id}", got "${told}", which may be left behind: ${fix}`);
}
