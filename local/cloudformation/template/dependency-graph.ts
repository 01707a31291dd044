/**
 * Orders the work on resources: each starts after its dependencies, and independent ones run in parallel.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-attribute-dependson.html
 */
import { setMaxListeners } from 'node:events';
import { TemplateError } from './value';

/** Maps each logical ID to the logical IDs that it depends on. */
export type Dependencies = ReadonlyMap<string, ReadonlySet<string>>;

/**
 * Sorts logical IDs so that each follows its dependencies. Otherwise, the template's order is kept.
 *
 * @throws TemplateError `Circular dependency between resources: [A, B]`, which lists the members of every cycle and the
 * resources between them
 */
export function sortByDependencies(dependencies: Dependencies): readonly string[] {
  const done = new Set<string>();
  while (done.size < dependencies.size) {
    const waiting = [...dependencies.keys()].filter((id) => !done.has(id));
    const ready = waiting.find((id) => [...(dependencies.get(id) ?? [])].every((other) => done.has(other)));
    if (ready === undefined) {
      throw new TemplateError(
        '',
        `Circular dependency between resources: [${narrowToCycles(dependencies, waiting).join(', ')}]`,
      );
    }
    done.add(ready);
  }
  return [...done];
}

/** Narrows the waiting resources by dropping those that merely depend on a cycle. */
function narrowToCycles(dependencies: Dependencies, waiting: readonly string[]): readonly string[] {
  const kept = waiting.filter((id) => waiting.some((other) => dependencies.get(other)?.has(id)));
  return kept.length === waiting.length ? kept : narrowToCycles(dependencies, kept);
}

export interface ParallelWork<Id = string> {
  /** The IDs, each after its dependencies. Work that can start at the same time starts in this order. */
  readonly order: readonly Id[];
  readonly waitsFor: ReadonlyMap<Id, Iterable<Id>>;
  /**
   * How a failure affects the rest. `cancel` cancels the running work and starts no more. `go on` skips only the work
   * that depends on the failure.
   */
  readonly onFailure: 'cancel' | 'go on';
  /** Cancels from outside, which counts as a failure of all running work. */
  readonly cancelled?: AbortSignal;
  /** @returns whether the work succeeded */
  work(id: Id, cancelled: AbortSignal): Promise<boolean>;
}

type Result = 'done' | 'failed' | 'not started';

/**
 * @returns the IDs that failed, in the given order
 * @throws the first error that `work` threw, after all running work has ended
 */
export async function inParallel<Id>({
  order,
  waitsFor,
  onFailure,
  cancelled,
  work,
}: ParallelWork<Id>): Promise<readonly Id[]> {
  const failure = new AbortController();
  const signal = cancelled === undefined ? failure.signal : AbortSignal.any([failure.signal, cancelled]);
  // All running work listens to the signal, and Node.js warns of more than ten listeners.
  setMaxListeners(0, signal);
  const results = new Map<Id, Promise<Result>>();

  const run = async (id: Id): Promise<Result> => {
    const others = [...(waitsFor.get(id) ?? [])];
    const before = await Promise.all(others.flatMap((other) => results.get(other) ?? []));
    if (signal.aborted || before.some((result) => result !== 'done')) return 'not started';

    try {
      if (await work(id, signal)) return 'done';
      if (onFailure === 'cancel') failure.abort();
      return 'failed';
    } catch (error) {
      failure.abort();
      throw error;
    }
  };

  for (const id of order) results.set(id, run(id));
  await Promise.allSettled(results.values());
  const ended = await Promise.all(results.values());
  return order.filter((_, index) => ended[index] === 'failed');
}
