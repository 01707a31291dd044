/**
 * In which order resources are worked on: each after everything it depends on, several at the same time.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-attribute-dependson.html
 */
import { setMaxListeners } from 'node:events';
import { TemplateError } from '../template/value';

/** Logical id -> logical ids that it depends on. */
export type Dependencies = ReadonlyMap<string, ReadonlySet<string>>;

/**
 * Logical ids, each after its dependencies; among equals, the template's order.
 *
 * @throws TemplateError `Circular dependency between resources: [A, B]`, the members of every cycle and what lies between them
 */
export function creationOrder(dependencies: Dependencies): readonly string[] {
  const done = new Set<string>();
  while (done.size < dependencies.size) {
    const waiting = [...dependencies.keys()].filter((id) => !done.has(id));
    const ready = waiting.find((id) => [...(dependencies.get(id) ?? [])].every((other) => done.has(other)));
    if (ready === undefined)
      throw new TemplateError(
        '',
        `Circular dependency between resources: [${cycle(dependencies, waiting).join(', ')}]`,
      );
    done.add(ready);
  }
  return [...done];
}

/** What remains waiting, without resources that merely depend on a cycle. */
function cycle(dependencies: Dependencies, waiting: readonly string[]): readonly string[] {
  const kept = waiting.filter((id) => waiting.some((other) => dependencies.get(other)?.has(id)));
  return kept.length === waiting.length ? kept : cycle(dependencies, kept);
}

export interface ParallelWork<Id = string> {
  /** Each after what it waits for; what may start at the same time starts in this order. */
  readonly order: readonly Id[];
  readonly waitsFor: ReadonlyMap<Id, Iterable<Id>>;
  /**
   * What a failure means for the others: `cancel` = what runs is cancelled and nothing more starts; `go on` =
   * only what waits for the failed one does not start.
   */
  readonly onFailure: 'cancel' | 'go on';
  /** Cancels from outside: it counts as a failure of all that runs. */
  readonly cancelled?: AbortSignal;
  /** @returns whether it went well */
  work(id: Id, cancelled: AbortSignal): Promise<boolean>;
}

type Result = 'done' | 'failed' | 'not started';

/**
 * @returns the ids that failed, in the given order
 * @throws what `work` threw first, when nothing runs any more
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
  // Everything that runs listens: Node.js warns of more than ten.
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
