/**
 * Watches the outputs that the service generates, such as a secret that it shows only once.
 *
 * They differ between two Creates, so compare.ts accepts any value for them. But the stack passes each new value on,
 * except that of a rollback.
 */
import { Example, Thing } from '../model/subject';
import { isIgnored, isRecentTime, normalize, Snapshot } from '../values/compare';
import { isSecretName } from '../values/shown-values';

const FIX =
  'The resources that use it would receive that value. Return the current one. If the service shows it only once, ' +
  'store it, as docs/recipes/secret-shown-once.md shows.';

const CHANGED_SECRET_FIX =
  'The resources that use it keep the earlier value, which may no longer work. Generate it once, and return that ' +
  'value from every Update, as docs/write/secrets.md shows.';

/** `SecretVersionId` changes with each write, but only refers to a secret. */
const REFERENCE_NAME = /(?:[a-z](?:Id|ID|Arn|ARN)|[._](?:id|arn)|[vV]ersion)$/;

type Responded = Pick<Snapshot, 'response'>;
type Baselines = ReadonlyMap<Example, readonly Snapshot[]>;

export class GeneratedOutputs {
  /** The stack of the first thing for which an Update has returned a value, by the output's name and that value. */
  private readonly stacks = new Map<string, string>();
  private readonly lost = new Set<string>();
  private readonly changedSecrets = new Set<string>();

  /**
   * @param ignore the names of outputs that are not compared
   * @param secretOutputs those of the contract. Without one, an output's name decides whether it is secret
   */
  constructor(
    private readonly ignore: readonly string[],
    private readonly secretOutputs?: readonly string[],
  ) {}

  /**
   * @param baselines the direct creations of each example
   * @returns a warning for each output that an Update in place has lost. It shows no value, which may be secret
   */
  findLost({ example, resource }: Thing, outputs: Readonly<Record<string, unknown>>, baselines: Baselines): string[] {
    return Object.entries(outputs).flatMap(([name, output]) => {
      if (!this.isWatched(name, example, baselines)) return [];

      const value = normalize(output);
      if (value === '') return [this.noteLost(name, `blanks the output "${name}"`)];
      // A value that is built from the stack's name is also the same in each scenario, but a Create returns it too.
      if (isRecentTime(output) || listValues([...baselines.values()].flat(), name).includes(value)) return [];

      const key = JSON.stringify([name, value]);
      const firstStack = this.stacks.get(key) ?? resource.StackId;
      this.stacks.set(key, firstStack);
      if (firstStack === resource.StackId) return [];
      return [this.noteLost(name, `replaces the generated output "${name}" with a constant`)];
    });
  }

  /** Records the generated secrets that a rollback has not returned as the Create did. */
  noteRollback(created: Thing & Responded, restored: Responded, baselines: Baselines): void {
    for (const [name, output] of Object.entries(restored.response?.outputs ?? {})) {
      const hasChanged = normalize(output) !== normalize(created.response?.outputs[name]) && !isRecentTime(output);
      if (hasChanged && this.isSecret(name) && this.isWatched(name, created.example, baselines)) {
        this.changedSecrets.add(name);
      }
    }
  }

  /** Omits a lost output, whose own warning has the better fix. Only a later scenario may reveal it as lost. */
  describeChangedSecrets(): string[] {
    return [...this.changedSecrets]
      .filter((name) => !this.lost.has(name))
      .map((name) => `A rollback changes the secret output "${name}". ${CHANGED_SECRET_FIX}`);
  }

  private noteLost(name: string, problem: string): string {
    this.lost.add(name);
    return `An Update in place ${problem}. ${FIX}`;
  }

  private isWatched(name: string, example: Example, baselines: Baselines): boolean {
    const direct = listValues(baselines.get(example) ?? [], name);
    const isGenerated = new Set(direct).size > 1 && direct[0] !== '';
    return isGenerated && !isIgnored(['outputs', name], this.ignore);
  }

  private isSecret(name: string): boolean {
    return this.secretOutputs?.includes(name) ?? (isSecretName(name) && !REFERENCE_NAME.test(name));
  }
}

function listValues(snapshots: readonly Snapshot[], name: string): string[] {
  return snapshots.map(({ response }) => normalize(response?.outputs[name]));
}
