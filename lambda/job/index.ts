/** Fails a job whose work fails after it has returned. src/packaging/node/entry-point.ts adds this to its bundle. */
import { DATABASE_VARIABLES } from '../../src/wire/deploy-task';
import { replaceLambdaListener } from '../runtime/process/lambda-listeners';
import { watchRequests, type RequestWatch } from '../runtime/process/open-requests';
import { MISSING_AWAIT } from '../shared/phrases';
import { failWith, formatError, joinSentences } from '../shared/reason';
import { toRecord } from '../shared/values';

type Call = [event: unknown, context?: { getRemainingTimeInMillis?(): number }, callback?: unknown];

export function apply(job: CallableFunction, self: unknown, call: Call): unknown {
  const requests = watchRequests();
  const result: unknown = requests.run(() => Reflect.apply(job, self, call));
  // Lambda itself waits for a job that may use its callback. The database wrapper must see if it returns no promise.
  const canWait = toRecord(result).then !== undefined || !(call[2] || process.env[DATABASE_VARIABLES.handler]);
  if (!canWait) requests.end();
  return canWait ? finish(result, requests, call).finally(requests.end) : result;
}

/** Waits until a second before Lambda's timeout, even after a rejection, or the next invocation would get the rest. */
async function finish(running: unknown, requests: RequestWatch, [, context]: Call): Promise<unknown> {
  const result = await running;

  const reasons: unknown[] = [];
  const record = (reason: unknown): void => void reasons.push(reason);
  const restore = replaceLambdaListener('unhandledRejection', () => {});
  process.on('unhandledRejection', record);
  await requests.waitForOpen(Date.now() + (context?.getRemainingTimeInMillis?.() ?? Infinity) - 1_000);
  process.off('unhandledRejection', record);
  restore?.();

  return reasons.length === 0 ? result : failWith(joinSentences([formatError(reasons[0]), MISSING_AWAIT]));
}
