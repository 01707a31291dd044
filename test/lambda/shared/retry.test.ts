import { retry, type RetryPolicy } from '../../../lambda/shared/retry';

/** Retries work that fails until its attempt `succeedsAt`. */
async function play(succeedsAt: number, overrides: Partial<RetryPolicy> = {}) {
  const pauses: number[] = [];
  const work = async (attempt: number): Promise<string> => {
    if (attempt < succeedsAt) throw new Error(`attempt ${attempt}`);
    return 'done';
  };
  const outcome = await retry(work, {
    firstPauseMs: 100,
    maxPauseMs: 500,
    signal: new AbortController().signal,
    sleep: async (ms) => void pauses.push(ms),
    choosePause: ({ pauseMs }) => pauseMs,
    ...overrides,
  }).catch(String);
  return { outcome, pauses };
}

test('the pause doubles up to its maximum', async () => {
  expect(await play(6)).toEqual({ outcome: 'done', pauses: [100, 200, 400, 500, 500] });
});

test('a policy that gives up gets the last error', async () => {
  const choosePause: RetryPolicy['choosePause'] = ({ attempt }) => (attempt < 3 ? 0 : undefined);
  expect(await play(9, { choosePause })).toEqual({ outcome: 'Error: attempt 3', pauses: [] });
});

test('no attempt follows an abort', async () => {
  expect(await play(2, { signal: AbortSignal.abort() })).toEqual({ outcome: 'Error: attempt 1', pauses: [] });
});
