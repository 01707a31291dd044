/**
 * Watches the outputs that the service generates, such as a secret that it shows only once.
 *
 * They differ between two Creates, so compare.ts accepts any value for them. But the stack passes each new value on.
 */
import { Example, Thing } from '../model/subject';
import { isIgnored, isRecentTime, normalize, Snapshot } from '../values/compare';

const FIX =
  'The resources that use it would receive that value. Return the current one. If the service shows it only once, ' +
  'store it, as docs/recipes/secret-shown-once.md shows.';

export class GeneratedOutputs {
  /** The stack of the first thing for which an Update has returned a value, by the output's name and that value. */
  private readonly stacks = new Map<string, string>();

  /** @param ignore the names of outputs that are not compared */
  constructor(private readonly ignore: readonly string[]) {}

  /**
   * @param baselines the direct creations of each example
   * @returns a warning for each output that an Update in place has lost. It shows no value, which may be secret
   */
  findLost(
    { example, resource }: Thing,
    outputs: Readonly<Record<string, unknown>>,
    baselines: ReadonlyMap<Example, readonly Snapshot[]>,
  ): string[] {
    return Object.entries(outputs).flatMap(([name, output]) => {
      const direct = listValues(baselines.get(example) ?? [], name);
      const isGenerated = new Set(direct).size > 1 && direct[0] !== '';
      if (!isGenerated || isIgnored(['outputs', name], this.ignore)) return [];

      const value = normalize(output);
      if (value === '') return [`An Update in place blanks the output "${name}". ${FIX}`];
      // A value that is built from the stack's name is also the same in each scenario, but a Create returns it too.
      if (isRecentTime(output) || listValues([...baselines.values()].flat(), name).includes(value)) return [];

      const key = JSON.stringify([name, value]);
      const firstStack = this.stacks.get(key) ?? resource.StackId;
      this.stacks.set(key, firstStack);
      if (firstStack === resource.StackId) return [];
      return [`An Update in place replaces the generated output "${name}" with a constant. ${FIX}`];
    });
  }
}

function listValues(snapshots: readonly Snapshot[], name: string): string[] {
  return snapshots.map(({ response }) => normalize(response?.outputs[name]));
}
