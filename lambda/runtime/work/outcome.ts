/**
 * The result of a request: notes what the author's methods have made, and makes the answer to CloudFormation.
 */
import { dataOf, replaceOnOf } from './kind';
import { isPending, resultOf } from './result';
import type { Subject, Task } from './task';
import {
  type Fate, fateOf, ID_SEPARATOR, MAX_PHYSICAL_ID_BYTES, NOTHING_MADE, UNKNOWN,
} from '../../../src/wire';
import { expectTimeToPoll, type Begun } from '../protocol/poll';
import { failed, pending, placeOf, succeeded, type Response } from '../protocol/response';
import { messageOf, refuse } from '../text/reason';
import { bytesOf, isText, membersOf } from '../text/values';
import { canReplace } from '../things/identity';
import { isMadeOf, isNamedBy, physicalIdFor, type Thing } from '../things/thing';
import type { PhysicalResourceRequest } from '../types';

/** Something that this request has made. */
interface Made {
  /** What `delete` gets to delete it. */
  readonly about: PhysicalResourceRequest;
  /** Its id in CloudFormation; undefined if CloudFormation cannot use the id that the handler gave it. */
  readonly physicalId?: string;
}

export class Outcome {
  readonly #task: Task;
  /** The thing that the resource had before the request. */
  readonly #own: Thing | undefined;
  /**
   * What the request has made. The last one is the resource's new thing. There are others if the author noted
   * several.
   */
  #made: readonly Made[] = [];
  /** The id in the answer to a request that was cut off. */
  #answeredId: string | undefined;
  readonly #problems: string[] = [];
  #noEcho: boolean;
  /** Somebody has deleted the thing that the resource had. */
  #isGone = false;

  constructor(task: Task, own: Thing | undefined) {
    this.#task = task;
    this.#own = own;
    this.#noEcho = (task.kind.contract?.secretOutputs ?? []).length > 0;
  }

  /**
   * Notes a new thing.
   *
   * @param id the id that the handler gave it
   * @returns its id in CloudFormation
   * @throws for an id that CloudFormation cannot use
   */
  note(id: string, { methodRequest, wanted, before, differences }: Subject): string {
    const { request: { StackId, LogicalResourceId }, kind } = this.#task;
    const own = this.#own;
    if (own && id === own.id) {
      // An id of another library, such as `app-7`, does not say what the thing was made of. If `create`
      // returns `app-7` again, it has adopted the thing and replaced nothing, so the id stays.
      const tellsNothing = own.fingerprint === undefined && !isMadeOf(own, before) && !isNamedBy(own, before);
      if (tellsNothing || this.#isGone) return own.physicalId;
      refuse(`create returned "${id}", the id of the thing to be replaced: a new thing needs another one`);
    }
    const about = { ...methodRequest, physicalResourceId: id };
    const others = this.#made.filter((made) => idOf(made) !== id);
    this.#made = [...others, { about }];
    if (fateOf(id, StackId, LogicalResourceId) !== undefined || id.includes(ID_SEPARATOR)) {
      const expected = 'expected none that looks like one of this package\'s or CloudFormation\'s own';
      refuse(`physicalResourceId: ${expected}, got "${id}"`);
    }
    // If somebody has deleted `bob` by hand, `create` makes `bob` again, and replaces nothing. So the id
    // stays `bob`. With a longer id, CloudFormation would see a second thing, and delete the first: `bob`.
    const replaced = differences.length === 0 ? undefined : own;
    const isBare = !canReplace(replaceOnOf(kind));
    const thing = { id, identity: wanted, replaced, oldIdentity: before };
    const physicalId = isBare ? id : physicalIdFor(thing);
    const bytes = bytesOf(physicalId) - '""'.length;
    if (bytes > MAX_PHYSICAL_ID_BYTES) {
      refuse(`physicalResourceId: expected at most ${MAX_PHYSICAL_ID_BYTES} bytes, got ${bytes}`);
    }
    this.#made = [...others, { about, physicalId }];
    return physicalId;
  }

  /** Notes that the resource's thing does not exist any more, so that `create` may use its id again. */
  noteGone(): void {
    this.#isGone = true;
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

  /**
   * Says which outputs are missing. It is no failure, because the template may not read them. If it does,
   * CloudFormation fails the stack, and tells their names alone.
   */
  #warnOfMissingOutputs(returned: readonly string[]): void {
    const { request: { ResourceProperties }, kind, log } = this.#task;
    const { OutputNames } = membersOf(ResourceProperties);
    // A contract has said already what is missing.
    if (kind.contract || !isText(OutputNames)) return;
    const missing = OutputNames.split(',').filter((name) => !returned.includes(name));
    if (missing.length === 0) return;
    const got = returned.length === 0 ? 'no outputs' : `only ${returned.join(', ')}`;
    log.warn(`outputs: the stack declares ${missing.join(', ')}, but the handler returned ${got}`);
  }

  /** The response that has the function polled. @throws if the function cannot be polled */
  pending(begun: Begun): Response {
    const { request, kind, waitingTime, now } = this.#task;
    if (!kind.handlers.poll) refuse('pending: the handler has no poll');
    const { RequestType: requestType } = request;
    expectTimeToPoll({ requestType, pending: begun.Pending, time: waitingTime, now: now() });
    return pending(request, begun);
  }

  /**
   * Deletes what the request has made, unless CloudFormation will do so, and makes the answer to a failure.
   */
  async failed(error: unknown): Promise<Response> {
    this.#problems.push(messageOf(error));
    let fate: Fate = NOTHING_MADE;
    for (const made of this.#leftToDelete()) {
      try {
        const returned = await this.#task.kind.handlers.delete(made.about);
        if (isPending(returned)) {
          this.#problems.push(`"${idOf(made)}" is being deleted, and nobody waits until it is done`);
        }
      } catch (reason) {
        this.#problems.push(`"${idOf(made)}" was made and not deleted: ${messageOf(reason)}`);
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
    this.#problems.push(messageOf(reason));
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
   * After a failed Update it is the id of the old thing, also if the Update should have replaced that thing.
   * AWS does not document what CloudFormation does with another id. It may take the replacement for done, and
   * delete the old thing.
   */
  #idInFailure(): string | undefined {
    const { RequestType, PhysicalResourceId } = this.#task.request;
    return RequestType === 'Create' ? this.#made.at(-1)?.physicalId : PhysicalResourceId;
  }

  /** @param fate the id after a failed Create that has made nothing with an id */
  #failure(fate: Fate): Response {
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
