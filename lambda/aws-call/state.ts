/** Judges a response: by the value of a field, or with one of the SDK's waiters. */
import { expectFound } from './sdk';
import { describeCall, prepareInput, send, tryOnce, withClient, type Run } from './send';
import type { SentChange, SentLook } from '../../src/wire/aws-call';
import { FailureInResponse, isNotFound, isTransient } from '../shared/aws/errors';
import { fill, findFields } from '../shared/aws/fields';
import { toOutput } from '../shared/aws/response';
import { isPlain, toRecord } from '../shared/values';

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
    if (isTransient(cause)) return { isReached: false, state: toRecord(cause).name };
    throw error;
  }
}

async function observeField(call: SentLook, run: Run): Promise<Observation> {
  const { values, failureValues = [], pendingValues, untilGone = false } = call;
  const response = await send(call, run);
  if (response === undefined) return { isReached: true };
  if (call.path === undefined) return { isReached: !untilGone, response };

  const path = String(fill(call.path, run));
  const fields = findFields(response, path);
  const isDone = (field: unknown): boolean =>
    values === undefined ? field !== undefined && !untilGone : matchesAny(field, values, run);
  const isUnexpected = (field: unknown): boolean =>
    pendingValues !== undefined && !isEmpty(field) && !isDone(field) && !matchesAny(field, pendingValues, run);
  const failure = fields.find((field) => matchesAny(field, failureValues, run) || isUnexpected(field));
  if (failure !== undefined) {
    const expected = values === undefined ? '' : `, expected ${values.join(' or ')}`;
    const observed = `${describeCall(call)} reports that ${path} is ${quote(failure)}${expected}.`;
    throw new Error(observed + readReason(response, call.reasonPath, run));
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
      const reason = readReason(response, call.reasonPath, run);
      throw new FailureInResponse('WaiterFailure', `The waiter ${waiter} reports a failure.${reason}`);
    }
  });
  return observation ?? { isReached: true };
}

/** @throws unless the response of a call meets its `expect` */
export function checkResponse(call: SentChange, response: unknown, run: Run): void {
  for (const { path, values, empty, reasonPath } of response === undefined ? [] : (call.expect ?? [])) {
    const fields = findFields(response, String(fill(path, run)));
    const isMet = (field: unknown): boolean => {
      if (empty) return isEmpty(field);
      return values === undefined ? field !== undefined : matchesAny(field, values, run);
    };
    const unmet = (fields.length === 0 ? [undefined] : fields).filter((field) => !isMet(field));
    if (unmet.length === 0) continue;
    const expected = empty ? 'nothing' : (values?.join(' or ') ?? 'a value');
    const observed = `${describeCall(call)} reports that ${path} is ${quote(unmet[0])}`;
    throw new Error(`${observed}, expected ${expected}.${readReason(response, reasonPath, run)}`);
  }
}

/** A list matches if it contains one of the values. */
function matchesAny(field: unknown, values: readonly unknown[], run: Run): boolean {
  const wanted = values.map((value) => String(fill(value, run)));
  return field !== undefined && [field].flat().some((value) => wanted.includes(String(toOutput(value))));
}

function isEmpty(field: unknown): boolean {
  if (Array.isArray(field) || isPlain(field)) return Object.keys(field).length === 0;
  return field === undefined || toOutput(field) === '';
}

function readReason(response: unknown, path: string | undefined, run: Run): string {
  const fields = path === undefined ? [] : findFields(response, String(fill(path, run)));
  return fields
    .filter((field) => field !== undefined)
    .map((field) => ` ${toOutput(field)}`)
    .join('');
}

function quote(field: unknown): string {
  if (field === undefined) return 'missing';
  return typeof field === 'object' ? String(toOutput(field)) : JSON.stringify(field);
}
