/** Processes many items concurrently, with only a few of them in memory. */

/**
 * Calls `work` for each item. The next item is read only when a worker is free, and none is read after a failure.
 *
 * @throws the first error, after all running work has settled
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
    // A worker that throws closes the generator for all others.
    for await (const item of queue) await work(item);
  };

  const results = await Promise.allSettled(Array.from({ length: workers }, worker));
  for (const result of results) {
    if (result.status === 'rejected') throw result.reason;
  }
}
