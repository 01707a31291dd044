/** What the resource does, request by request. */
import { isDeepStrictEqual } from 'node:util';
import { nameOf, once, send, SETTLING_TIME, type Deps, type Run } from './connection';
import { fieldsAt, fieldsNamedIn } from './fields';
import { look } from './look';
import { callsBefore, callsIn } from './properties';
import type { SentCall, SentChange, SentCreate, SentRead } from '../../src/aws-call/wire';
import type { Handlers, PendingResult, ResourceRequest } from '../runtime';
import { isText } from '../runtime/text/values';

/** What is waited for. People read it, too: where time runs out, it is the reason. */
interface Waiting {
  readonly waitingFor: string;
  /** What was seen last. */
  readonly state?: unknown;
  /** The service could not do it yet: the call itself is sent again. */
  readonly isRefused?: boolean;
  readonly after: 'create' | 'update' | 'delete';
  readonly id: string;
  /** Fields of the answer before, to which the waiting call refers. */
  readonly fields?: Readonly<Record<string, unknown>>;
}

interface Result {
  readonly outputs?: Readonly<Record<string, unknown>>;
  readonly noEcho?: boolean;
}

/** Between looks for a thing that was just made, in milliseconds. */
const PAUSE = 2_000;

export function createMethods(deps: Deps): Handlers<Waiting> {
  const runFor = (request: ResourceRequest, id?: string, fields?: Run['fields']): Run => {
    const { log, signal, deadline, idempotencyToken: token } = request;
    return { ...deps, log, signal, deadline, token, id, fields };
  };

  return {
    replaceOn: ['thing'],

    create: async (request) => {
      const { create, update, read } = callsIn(request.properties);
      const call = create ?? update;
      let id = idBefore(call, request);
      const run = runFor(request, id);
      if (call === undefined) return resultOf(read, run);
      const answer = await request.checkpoint(send(call, run), (answered) => (id ??= idIn(call, answered)));
      const done = begun(call, 'create', { ...run, id }, answer) ?? await resultOf(read, { ...run, id });
      return { ...done, physicalResourceId: id };
    },

    update: async (request) => {
      const { create, update, read } = callsIn(request.properties);
      const before = callsBefore(request.oldProperties);
      const run = runFor(request, request.physicalResourceId);
      if (update !== undefined && !isSame(update, before.update)) {
        return await change(update, 'update', run) ?? resultOf(read, run);
      }
      if (update === undefined && !isSame(create, before.create)) {
        request.log.warn('nothing was called: the resource has no onUpdate');
      }
      return resultOf(read, run);
    },

    delete: async (request) => {
      const call = callsIn(request.properties).delete;
      return call && change(call, 'delete', runFor(request, request.physicalResourceId));
    },

    deleteUnknown: async (request) => {
      const { create, update, deleteUnknown, ...calls } = callsIn(request.properties);
      const id = idBefore(create ?? update, request);
      if (calls.delete === undefined) return undefined;
      if (deleteUnknown && id !== undefined) return change(calls.delete, 'delete', runFor(request, id));
      return request.log.warn('not deleted: a creation was cut off, and nobody knows what it has made');
    },

    read: async (request) => {
      const { read, thing } = callsIn(request.properties);
      const found = read === undefined ? {} : await find(read, runFor(request, request.physicalResourceId));
      // The id of what another construct has made does not tell what that was made of.
      const isMoved = callsBefore(request.oldProperties).thing === undefined;
      return found && { ...found, properties: isMoved ? { thing } : undefined };
    },

    poll: async (request) => {
      const { pending } = request;
      const { after, id, fields, isRefused } = pending;
      const calls = callsIn(request.properties);
      const call = after === 'create' ? calls.create ?? calls.update : calls[after];
      const run = runFor(request, id, fields);
      if (call !== undefined && isRefused) {
        const next = await change(call, after, run);
        if (next !== undefined) return next;
      } else if (call?.waitFor !== undefined) {
        const { isReached, state } = await look(call.waitFor, run);
        if (!isReached) return { pending: { ...pending, state } };
      }
      return after === 'delete' ? undefined : resultOf(calls.read, run);
    },
  };
}

/** The thing's id, as far as it is known before the thing is made: a call may name it so. */
function idBefore(call: SentCreate | undefined, request: ResourceRequest): string | undefined {
  if (call?.physicalResourceIdPath !== undefined) return undefined;
  return call?.physicalResourceId ?? request.defaultPhysicalResourceId;
}

/** The id that the service has given the thing. */
function idIn(call: SentCreate, answer: unknown): string {
  const { physicalResourceIdPath: path = '' } = call;
  const [id] = fieldsAt(answer, path);
  if (isText(id) || typeof id === 'number') return String(id);
  throw new Error(`physicalResourceId: ${nameOf(call)} has answered no text at ${path}`);
}

/** Changes or deletes a thing that is there: later, if the service says that it cannot do so yet. */
async function change(
  call: SentChange, after: Waiting['after'], run: Run,
): Promise<PendingResult<Waiting> | undefined> {
  const { result, refusal } = await once(call, async (single) => send(single, run));
  if (refusal === undefined) return begun(call, after, run, result);
  return { pending: { waitingFor: nameOf(call), isRefused: true, state: refusal, after, id: run.id ?? '' } };
}

/** What a call waits for; undefined if it is done. */
function begun(
  { waitFor }: SentChange, after: Waiting['after'], { id = '' }: Run, answer: unknown,
): PendingResult<Waiting> | undefined {
  if (waitFor === undefined) return undefined;
  const fields = fieldsNamedIn(waitFor).map((path) => [path, fieldsAt(answer, path)[0]]);
  return { pending: { waitingFor: nameOf(waitFor), after, id, fields: Object.fromEntries(fields) } };
}

/** Whether two calls do the same: how errors are taken, and what is waited for, changes nothing. */
function isSame(...calls: readonly (SentCall | undefined)[]): boolean {
  const [one, other] = calls.map((call) => [call?.service, call?.action, call?.region, call?.parameters]);
  return isDeepStrictEqual(one, other);
}

/** The outputs of a thing that is there. Some services need a moment to find what they have just made. */
async function resultOf(read: SentRead | undefined, run: Run): Promise<Result> {
  if (read === undefined) return {};
  const end = run.now() + SETTLING_TIME;
  for (;;) {
    const found = await find(read, run);
    const missing = read.outputPaths?.filter((path) => found?.outputs?.[path] === undefined) ?? [];
    if (found !== undefined && missing.length === 0) return found;
    if (run.now() > end) {
      const problem = found ? `has answered no ${missing.join(', ')}` : 'cannot find the new thing';
      throw new Error(`${nameOf(read)} ${problem}`);
    }
    await run.sleep(PAUSE, run.signal);
  }
}

/** What there is of a thing; undefined if there is none. */
async function find(read: SentRead, run: Run): Promise<Result | undefined> {
  const { isReached, answer } = await look(read, run);
  if (!isReached || answer === undefined) return undefined;
  const outputs = (read.outputPaths ?? []).map((path) => [path, asOutput(fieldsAt(answer, path)[0])]);
  return { outputs: Object.fromEntries(outputs), noEcho: read.noEcho };
}

/** Texts, numbers, booleans and lists of them as they are; anything else as a text. */
function asOutput(field: unknown): unknown {
  if (field instanceof Uint8Array) return Buffer.from(field).toString();
  if (field instanceof Date) return field.toISOString();
  const isFlat = ![field].flat().some((value) => typeof value === 'object' && value !== null);
  return isFlat ? field : JSON.stringify(field);
}
