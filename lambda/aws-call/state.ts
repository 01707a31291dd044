/** Judges a response: by the value of a field, or with one of the SDK's waiters. */
import { expectFound } from './sdk';
import { describeCall, prepareInput, send, tryOnce, withClient, type Run } from './send';
import type { SentChange, SentLook } from '../../src/wire/aws-call';
import { FailureInResponse, isNotFound, isServerErrorOrReset } from '../shared/aws/errors';
import { findUnmetCheck, isEmpty, matchesAny, quoteField, readReason, type Resolve } from '../shared/aws/expect';
import { fill, findFields } from '../shared/aws/fields';
import { toOutput } from '../shared/aws/response';
import { toRecord } from '../shared/values';

export interface Observation {
  readonly isReached: boolean;
  /** What was observed instead, for the reason after a timeout. */
  readonly state?: unknown;
  /** Undefined after an error. */
  readonly response?: unknown;
}

/** Sends a call once. @throws for a state that means failure, and for a permanent error */
export async function observe(call: SentLook, run: Run): Promise<Observation> {
  const attempt = await tryOnce(call, async (single) =>
    single.waiter === undefined ? observeField(single, run) : askWaiter(single, run),
  );
  return 'result' in attempt ? attempt.result : { isReached: false, state: attempt.postponedBy };
}

/** One poll of a `waitFor`. An outage of the service does not end a wait. */
export async function pollState(call: SentLook, run: Run): Promise<Observation> {
  try {
    return await observe(call, run);
  } catch (error) {
    const { cause } = toRecord(error);
    if (call.untilGone && isNotFound(cause)) return { isReached: true };
    if (isServerErrorOrReset(cause)) return { isReached: false, state: toRecord(cause).name };
    throw error;
  }
}

async function observeField(call: SentLook, run: Run): Promise<Observation> {
  const { values, failureValues = [], pendingValues, untilGone = false } = call;
  const response = await send(call, run);
  if (response === undefined) return { isReached: true };
  if (call.path === undefined) return { isReached: !untilGone, response };

  const resolve = createResolver(run);
  const path = resolve(call.path);
  const fields = findFields(response, path);

  const isDone = (field: unknown): boolean =>
    values === undefined ? field !== undefined && !untilGone : matchesAny(field, values, resolve);
  const isUnexpected = (field: unknown): boolean =>
    pendingValues !== undefined && !isEmpty(field) && !isDone(field) && !matchesAny(field, pendingValues, resolve);
  const failure = fields.find((field) => matchesAny(field, failureValues, resolve) || isUnexpected(field));
  if (failure !== undefined) {
    const expected = values === undefined ? '' : `, expected ${values.join(' or ')}`;
    const observed = `${describeCall(call)} reports that ${path} is ${quoteField(failure)}${expected}.`;
    throw new Error(observed + readReason(response, call.reasonPath, resolve));
  }

  const isReached = untilGone
    ? fields.every((field) => isDone(field) || (field !== undefined && isEmpty(field)))
    : fields.length > 0 && fields.every(isDone);
  return { isReached, state: fields.length === 1 ? toOutput(fields[0]) : fields.map(toOutput), response };
}

/** A waiter whose signal is already aborted polls exactly once. */
async function askWaiter(call: SentLook, run: Run): Promise<Observation> {
  const { waiter = '' } = call;
  const observation = await withClient(call, run, async (client, service): Promise<Observation> => {
    const wait = expectFound(service.findWaiter(waiter), `the waiter ${waiter}`);
    const input = prepareInput(expectFound(service.findCommand(call.action), describeCall(call)), call, run);

    let response: unknown;
    let lastError: unknown;
    const watched = {
      config: client.config,
      send: async (command: unknown) => {
        try {
          return (response = await client.send(command, { abortSignal: run.signal }));
        } catch (error) {
          throw (lastError = error);
        }
      },
    };

    try {
      await wait({ client: watched, maxWaitTime: 3600, abortSignal: AbortSignal.abort() }, input);
      return { isReached: true, response };
    } catch (error) {
      const isWaiting = toRecord(error).name === 'AbortError';
      // A waiter takes every error for "not yet". That holds only for a thing that is not visible yet.
      if (lastError !== undefined && !(isWaiting && isNotFound(lastError))) throw lastError;
      if (isWaiting) return { isReached: false, state: toRecord(lastError).name, response };
      const reason = readReason(response, call.reasonPath, createResolver(run));
      throw new FailureInResponse('WaiterFailure', `The waiter ${waiter} reports a failure.${reason}`);
    }
  });

  return observation ?? { isReached: true };
}

/** @throws unless the response of a call meets its `expect` */
export function checkResponse(call: SentChange, response: unknown, run: Run): void {
  const unmet = response === undefined ? undefined : findUnmetCheck(call.expect ?? [], response, createResolver(run));
  if (unmet !== undefined) throw new Error(`${describeCall(call)} reports that ${unmet}`);
}

function createResolver(run: Run): Resolve {
  return (value) => String(fill(value, run));
}
