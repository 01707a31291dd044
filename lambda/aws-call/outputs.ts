/** Collects the outputs of a resource: from `onRead`, or from the response of the call that was sent. */
import { pickFields } from './response';
import { describeCall, PROPAGATION_MS, type Run } from './send';
import { observe } from './state';
import { isLookup, keepsOutputs, UNCHANGED, type SentCalls, type SentRead } from '../../src/aws-call/wire';

type Fields = Readonly<Record<string, unknown>>;

export interface Result {
  readonly outputs?: Fields;
  readonly noEcho?: boolean;
}

/** Between lookups of a thing that was just created. */
const PAUSE_MS = 2_000;

/** @param fields those of the response of `onCreate` or `onUpdate`, by path; none if no call was sent */
export async function collectOutputs(
  calls: SentCalls, fields: Fields, run: Run, step: 'create' | 'update',
): Promise<Result> {
  const { read, outputPaths = [], noEcho } = calls;
  if (read !== undefined) return readOutputs(read, run);
  const fallback = step === 'update' && keepsOutputs(calls) ? UNCHANGED : undefined;
  const outputs = Object.fromEntries(outputPaths.map((path) => [path, fields[path] ?? fallback]));
  const missing = outputPaths.filter((path) => outputs[path] === undefined);
  if (missing.length > 0) throw new Error(`The response has no ${missing.join(', ')}. Check the outputs.`);
  return { outputs, noEcho };
}

/** Some services need a moment to find what they have just created, so a lookup is repeated. */
async function readOutputs(read: SentRead, run: Run): Promise<Result> {
  const end = Math.min(run.now() + PROPAGATION_MS, run.deadline.getTime() - 2 * PAUSE_MS);
  for (;;) {
    const outputs = await findThing(read, run);
    const missing = read.outputPaths?.filter((path) => outputs?.[path] === undefined) ?? [];
    if (outputs !== undefined && missing.length === 0) return { outputs, noEcho: read.noEcho };
    if (!isLookup(read) || run.now() > end) {
      throw new Error(outputs === undefined
        ? `${describeCall(read)} cannot find the thing. Check parameters, path and values in onRead.`
        : `${describeCall(read)} returned no ${missing.join(', ')}. Check the outputs.`);
    }
    await run.sleep(PAUSE_MS, run.signal);
  }
}

/** Returns the outputs that `onRead` finds, or undefined if the thing does not exist. */
export async function findThing(read: SentRead, run: Run): Promise<Fields | undefined> {
  const { isReached, response } = await observe(read, run);
  return isReached && response !== undefined ? pickFields(response, read.outputPaths) : undefined;
}
