/**
 * Finds out whether the test service still works, after a request has failed. The *control* repeats Creates that have
 * worked before, because a quota or an outage can fail a request with any words. The first row that fits counts.
 *
 * | the control's Creates                                                   | the service                |
 * |-------------------------------------------------------------------------|----------------------------|
 * | are needless, because a failure says that the service was unavailable   | has failed                 |
 * | include one that succeeds, or no example has worked before              | works                      |
 * | include one that names an outage or a quota                             | has failed                 |
 * | each say "already exists", or meet a thing that has stayed and fail     | works, and names are taken |
 * |   with other words than a Delete                                        |                            |
 * | fail in any other way                                                   | has failed                 |
 */
import { FailedRequest, CheckContext } from './context';
import { play } from './scenario';
import { reportsConflict } from '../../../lambda/shared/conflict';
import { Blocked, isOutage, isUnavailable, STOPPED, toServiceWords } from '../failures/obstacles';
import { Example } from '../model/subject';

/**
 * @param failed the requests that have failed in the scenario, including its cleanup
 * @returns undefined if the service works
 */
export async function playControl(
  context: CheckContext,
  failed: readonly FailedRequest[],
): Promise<Blocked | undefined> {
  // A restart or a rate limit may be over by now.
  const unavailable = failed.find(({ words }) => isUnavailable(words));
  if (unavailable !== undefined) return new Blocked(STOPPED, unavailable.step);

  const controls = new Map<Example, FailedRequest>();
  for (const example of context.proven) {
    const failure = await createAgain(context, example);
    if (failure === undefined) return undefined;
    controls.set(example, failure);
  }

  const deletes = failed.filter(({ method }) => method === 'Delete');
  const outage = [...controls.values()].find(({ words }) => isOutage(words));
  const isTaken = ([example, { words }]: [Example, FailedRequest]): boolean =>
    reportsConflict(words) || (context.unclean.has(example) && deletes.every((request) => request.words !== words));
  if (controls.size === 0 || (outage === undefined && [...controls].every(isTaken))) return undefined;

  const [control] = controls.values();
  const steps = [failed[0], outage ?? control].flatMap((request) => request?.step ?? []);
  return new Blocked(STOPPED, [...new Set(steps)].join('\n'));
}

/** Even an example whose thing has stayed shows whether the service responds. */
async function createAgain(context: CheckContext, example: Example): Promise<FailedRequest | undefined> {
  return play({ ...context, unclean: new Set() }, async (scenario) => {
    const { ok, reason = '' } = await scenario.create(example, 'has worked before');
    return ok
      ? undefined
      : { method: 'Create', words: toServiceWords(reason, context.examples), step: scenario.lastStep };
  });
}
