/** Work on many things, few of which are in memory. */

/**
 * Works on each item. The next one is made only when a worker is free for it, and none after a failure.
 *
 * @throws the first failure, when nothing is under way any more
 */
export async function inParallel<T>(
  items: AsyncIterable<T> | Iterable<T>,
  workers: number,
  work: (item: T) => Promise<void>,
): Promise<void> {
  const queue = (async function* () {
    yield* items;
  })();
  const worker = async (): Promise<void> => {
    // Whoever fails ends the generator for all others.
    for await (const item of queue) await work(item);
  };
  const results = await Promise.allSettled(Array.from({ length: workers }, worker));
  for (const result of results) {
    if (result.status === 'rejected') throw result.reason;
  }
}
