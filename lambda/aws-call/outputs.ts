/** Collects the outputs of a resource: from `onRead`, or from the response of the call that was sent. */
import { mayReturn } from './check';
import { pickOutputs, type OutputRun } from './list-outputs';
import { describeCall, type Run } from './send';
import { observe } from './state';
import {
  isLookup,
  keepsOutputs,
  toAttributeName,
  UNCHANGED,
  type SentCalls,
  type SentRead,
} from '../../src/wire/aws-call';
import { isNotFound } from '../shared/aws/errors';
import { PROPAGATION_MS } from '../shared/denied';
import { toRecord } from '../shared/values';

type Fields = Readonly<Record<string, unknown>>;

export interface Result {
  readonly outputs?: Fields;
  readonly noEcho?: boolean;
}

/** Between lookups of a thing that was just created. */
const PAUSE_MS = 2_000;

/**
 * A field that the response lacks is no failure, because the template may not read it. If it does, CloudFormation
 * fails the stack and names the field.
 *
 * @param fields those of the response of `onCreate` or `onUpdate`, by attribute name; none if no call was sent
 */
export async function collectOutputs(calls: SentCalls, fields: Fields, run: OutputRun): Promise<Result> {
  const { read, outputPaths = [], noEcho } = calls;
  if (read !== undefined) return readOutputs(read, run);
  // The resource that keeps an output reads it in any case.
  const fallback = keepsOutputs(calls) ? UNCHANGED : undefined;
  const names = outputPaths.map(toAttributeName);
  return { outputs: Object.fromEntries(names.map((name) => [name, fields[name] ?? fallback])), noEcho };
}

/** Some services need a moment to find what they have just created, so a lookup is repeated. */
async function readOutputs(read: SentRead, run: OutputRun): Promise<Result> {
  const end = Math.min(run.now() + PROPAGATION_MS, run.deadline.getTime() - 2 * PAUSE_MS);
  for (let isFirst = true; ; isFirst = false) {
    const response = await findThing(read, run);
    const outputs = response === undefined ? undefined : await pickOutputs(read, response, read.outputPaths ?? [], run);
    const isMissing = (path: string): boolean => !(toAttributeName(path) in toRecord(outputs)) && mayReturn(read, path);
    const missing = read.outputPaths?.filter(isMissing) ?? [];

    const isLast = !isLookup(read) || run.now() > end;
    if (outputs !== undefined && (isLast || missing.length === 0)) return { outputs, noEcho: read.noEcho };
    if (isLast) {
      throw new Error(`${describeCall(read)} cannot find the thing. Check parameters, path and values in onRead.`);
    }

    if (isFirst) {
      const awaited = outputs === undefined ? 'the thing' : missing.join(', ');
      const seconds = Math.ceil((end - run.now()) / 1000);
      run.log.warn(`${describeCall(read)} has not returned ${awaited}. Retrying for up to ${seconds} seconds.`);
    }
    await run.sleep(PAUSE_MS, run.signal);
  }
}

/** Returns the response of `onRead`, or undefined if the thing does not exist. */
async function findThing(read: SentRead, run: Run): Promise<unknown> {
  const { isReached, response } = await observe(read, run);
  return isReached ? response : undefined;
}

/** @param isAnyState whether a thing counts even if it lacks the `values`, or its waiter is not done */
export async function isFound(read: SentRead, run: Run, isAnyState: boolean): Promise<boolean> {
  try {
    if (!isAnyState) return (await findThing(read, run)) !== undefined;
    const anyValue = { ...read, values: undefined, pendingValues: undefined };
    const { isReached, response } = await observe(anyValue, run);
    return response !== undefined && (isReached || read.waiter !== undefined);
  } catch (error) {
    if (isNotFound(toRecord(error).cause)) return false;
    throw error;
  }
}
