/** What an `AwsCall` does for each request. identity.ts decides whether an Update replaces the thing. */
import { hasNewFixedId, isSameRequest, isSameValue, mayDeleteSameThing } from './compare';
import { isNotFound } from './errors';
import { findFields, listReferencedFields } from './fields';
import { findCurrentIdentity, replacements, toRuntimeId, toThingId } from './identity';
import { collectOutputs, findThing, type Result } from './outputs';
import { parseCalls, parseOldCalls } from './properties';
import { pickFields } from './response';
import { checkCalls } from './sdk';
import { createRun, describeCall, send, tryOnce, type Deps, type Run } from './send';
import { checkResponse, pollState } from './state';
import { keepsOutputs, type SentCalls, type SentChange, type SentCreate } from '../../src/aws-call/wire';
import type { Handlers, PendingResult, PhysicalResourceRequest, ResourceRequest } from '../runtime';
import { isText, membersOf } from '../runtime/text/values';

type Step = 'create' | 'update' | 'delete';

/** What a request is waiting for. The failure reason shows it after a timeout. */
interface Waiting {
  readonly waitingFor: string;
  /** What was observed last. */
  readonly state?: unknown;
  /** The service was not ready for the main call, so the next poll sends that again. */
  readonly isRefused?: boolean;
  readonly after: Step;
  readonly id: string;
  /** The fields of the main call's response that the wait refers to, or that are outputs. */
  readonly fields?: Readonly<Record<string, unknown>>;
}

export function createMethods(deps: Deps): Handlers<Waiting> {
  const runFor = (request: PhysicalResourceRequest): Run =>
    createRun(deps, request, toThingId(request.physicalResourceId));

  return {
    replaceOn: ['thing'],

    create: async (request) => {
      const calls = parseCalls(request.properties);
      const call = calls.create ?? calls.update;
      checkCalls(call && { ...call, outputPaths: calls.outputPaths }, calls.update, calls.delete, calls.read);
      const currentId = replacements.getStore()?.currentId;
      let id = predictId(call, request);
      const run = createRun(deps, request, id);
      if (call === undefined) return collectOutputs(calls, {}, run, 'create');
      if (id !== undefined && wouldDeleteItself(request, currentId, id)) throw new Error(CANNOT_REPLACE);

      const response = await request.checkpoint(sendChange(call, run), (received) => {
        id ??= readId(call, received);
        if (id === undefined) throw new Error(`${describeMissingId(call)} The new thing may be orphaned.`);
        // The runtime rejects the current thing's ID, and deletes nothing.
        return wouldDeleteItself(request, currentId, id) ? currentId ?? id : toRuntimeId(id, currentId);
      });
      return finish(calls, 'create', response, { ...run, id });
    },

    update: async (request) => {
      const [calls, before] = [parseCalls(request.properties), parseOldCalls(request.oldProperties)];
      const run = runFor(request);
      const call = chooseUpdateCall(calls, before, request);
      if (call === undefined) return collectOutputs(calls, {}, run, 'update');
      checkCalls(call);
      // A poll cannot change the physical ID, so a call that returns one is retried here.
      const attempt = call.physicalResourceIdPath === undefined
        ? await tryOnce(call, async (single) => sendChange(single, run))
        : { result: await sendChange(call, run) };
      if ('postponedBy' in attempt) return postpone(call, 'update', attempt.postponedBy, run);

      const id = call === calls.update ? chooseUpdatedId(calls, before, attempt.result, request) : undefined;
      const result = await finish(calls, 'update', attempt.result, { ...run, id: id ?? run.id });
      return id === undefined ? result : { ...result, physicalResourceId: id };
    },

    delete: async (request) => change(parseCalls(request.properties), 'delete', runFor(request)),

    deleteUnknown: async (request) => {
      const calls = parseCalls(request.properties);
      const id = predictId(calls.create ?? calls.update, request);
      if (calls.delete === undefined) return undefined;
      const run = createRun(deps, request, id);
      if (calls.deleteUnknown && id !== undefined) return change(calls, 'delete', run);
      return request.log.warn('onDelete was skipped, because the outcome of the creation is unknown.');
    },

    read: async (request) => {
      const calls = parseCalls(request.properties);
      const run = runFor(request);
      const replacement = replacements.getStore();
      if (replacement?.currentId === request.physicalResourceId) {
        const thing = await findCurrentIdentity(replacement, request.stackId, run);
        return { properties: { thing: thing ?? null } };
      }
      // The runtime creates a missing thing again. Without `onCreate`, that would repeat the failed call.
      if (calls.read === undefined || calls.create === undefined) return {};
      try {
        return await findThing(calls.read, run) && {};
      } catch (error) {
        if (isNotFound(membersOf(error).cause)) return undefined;
        throw error;
      }
    },

    poll: async (request) => {
      const { pending } = request;
      const { after, id, fields = {}, isRefused } = pending;
      const calls = parseCalls(request.properties);
      const run = { ...createRun(deps, request, id), fields };
      if (isRefused) return change(calls, after, run);
      const waitFor = findCall(calls, after)?.waitFor;
      const observed = waitFor && await pollState(waitFor, run);
      if (observed?.isReached === false) return { pending: { ...pending, state: observed.state } };
      return after === 'delete' ? undefined : collectOutputs(calls, fields, run, after);
    },
  };
}

const CANNOT_REPLACE = 'Cannot replace the thing, because onDelete is the same for the old and the new one '
  + 'and would delete both. Nothing was changed. Give the new thing another name, or use onUpdate.';

function findCall({ create, update, delete: remove }: SentCalls, step: Step): SentCreate | undefined {
  return { create: create ?? update, update: update ?? create, delete: remove }[step];
}

/** Returns the call that an Update sends, if it needs one. */
function chooseUpdateCall(
  calls: SentCalls, before: SentCalls, request: ResourceRequest,
): SentCreate | undefined {
  const { create, update, outputPaths = [] } = calls;
  if (outputPaths.length > 0 && !keepsOutputs(calls)) return update ?? create;
  if (update === undefined) {
    if (!isSameRequest(create, before.create, request.stackId)) {
      request.log.warn('onCreate has changed, but nothing was called, because the resource has no onUpdate.');
    }
    return undefined;
  }
  // This rolls back a replacement that failed, and so never touched the thing.
  if (create === undefined && replacements.getStore() !== undefined) return undefined;
  const previous = before.update ?? before.create;
  const kept = keepsOutputs(before) ? before.outputPaths ?? [] : [];
  const isNeeded = !isSameRequest(update, previous, request.stackId)
    || !isSameValue(calls.rerunOn, before.rerunOn)
    || hasNewFixedId(update, before.update)
    || outputPaths.some((path) => !kept.includes(path));
  return isNeeded ? update : undefined;
}

/** Returns the new physical ID if `onUpdate` has created another thing. */
function chooseUpdatedId(
  { update }: SentCalls, before: SentCalls, response: unknown, request: PhysicalResourceRequest,
): string | undefined {
  const id = hasNewFixedId(update, before.update)
    ? update?.physicalResourceId
    : update && readId(update, response);
  if (id === undefined && update?.physicalResourceIdPath !== undefined) {
    request.log.warn(`${describeMissingId(update)} The physical ID stays.`);
  }
  const current = request.physicalResourceId;
  const isNew = id !== undefined && id !== toThingId(current) && !wouldDeleteItself(request, current, id);
  return isNew ? id : undefined;
}

function wouldDeleteItself(request: ResourceRequest, oldId: string | undefined, id: string): boolean {
  if (oldId === undefined) return false;
  const old = { call: parseOldCalls(request.oldProperties).delete, id: toThingId(oldId) };
  return mayDeleteSameThing(old, { call: parseCalls(request.properties).delete, id }, request.stackId);
}

/** Returns the thing's ID if it is known before the thing exists, so that a call can use it as a name. */
function predictId(call: SentCreate | undefined, request: ResourceRequest): string | undefined {
  if (call?.physicalResourceIdPath !== undefined) return undefined;
  return call?.physicalResourceId ?? request.defaultPhysicalResourceId;
}

function readId({ physicalResourceIdPath: path }: SentCreate, response: unknown): string | undefined {
  const [id] = path === undefined ? [] : Object.values(pickFields(response, [path]));
  return isText(id) || typeof id === 'number' ? String(id) : undefined;
}

function describeMissingId(call: SentCreate): string {
  return `${describeCall(call)} returned no physical ID at ${call.physicalResourceIdPath}.`;
}

async function sendChange(call: SentChange, run: Run): Promise<unknown> {
  const response = await send(call, run);
  checkResponse(call, response, run);
  return response;
}

/** Sends the call of a step, or postpones it if the service is not ready. */
async function change(calls: SentCalls, step: Step, run: Run): Promise<Result | PendingResult<Waiting>> {
  const call = findCall(calls, step);
  if (call === undefined) return {};
  const attempt = await tryOnce(call, async (single) => sendChange(single, run));
  if ('postponedBy' in attempt) return postpone(call, step, attempt.postponedBy, run);
  return finish(calls, step, attempt.result, run);
}

function postpone(call: SentChange, after: Step, state: string, { id = '' }: Run): PendingResult<Waiting> {
  return { pending: { waitingFor: describeCall(call), isRefused: true, state, after, id } };
}

/** Starts the wait of a step, or returns its outputs. */
async function finish(
  calls: SentCalls, step: Step, response: unknown, run: Run,
): Promise<Result | PendingResult<Waiting>> {
  const waitFor = findCall(calls, step)?.waitFor;
  const outputs = pickFields(response, step === 'delete' ? [] : calls.outputPaths);
  if (waitFor === undefined) return step === 'delete' ? {} : collectOutputs(calls, outputs, run, step);
  const referenced = listReferencedFields(waitFor).map((path) => [path, findFields(response, path)[0]]);
  const fields = { ...outputs, ...Object.fromEntries(referenced) };
  return { pending: { waitingFor: describeCall(waitFor), after: step, id: run.id ?? '', fields } };
}
