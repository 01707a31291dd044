/**
 * Counts a fuzzer's exceptions, and watches which rules of a planner it reaches.
 *
 * An exception is an outcome that the fuzzer accepts although it breaks its rule, or a step that it declines to play.
 * A regression can hide in either, so each has a ceiling. Draw the cases with fast-check's `unbiased`, because its bias
 * makes the cases of a short run smaller, and the rates would depend on the count.
 */
import { ASK } from '../../lambda/aws-call/update/facts';
import { toRecord } from '../../lambda/shared/values';

/** The exceptions that have applied in one case. */
export class Exceptions<Name extends string> extends Set<Name> {
  /** Call it only if the exception would change the verdict or the step. Returns the condition. */
  applyIf(name: Name, condition: boolean | undefined): boolean {
    if (condition) this.add(name);
    return condition === true;
  }
}

export class Tally {
  readonly #counts = new Map<string, number>();
  #cases = 0;

  /**
   * @param subject what the cases are, in the plural
   * @param ceilings for each exception, in how many of 1,000 cases it may apply on average. Set it about a tenth above
   * the rate of a long run
   */
  constructor(
    private readonly subject: string,
    private readonly ceilings: Readonly<Record<string, number>>,
  ) {}

  /** Adds one case. */
  add(exceptions: ReadonlySet<string>): void {
    this.#cases += 1;
    for (const name of exceptions) this.#counts.set(name, (this.#counts.get(name) ?? 0) + 1);
  }

  /** Prints each exception's count and limit, and fails above a limit. Shrinking a failure distorts the counts. */
  check(): void {
    const rows = Object.entries(this.ceilings).map(([name, ceiling]) => {
      const [count, limit] = [this.#counts.get(name) ?? 0, computeLimit(ceiling, this.#cases)];
      return { count, limit, label: `${name} ${count}/${limit}` };
    });
    const summary = rows.map(({ label }) => label).join(', ');
    process.stderr.write(`Exceptions in ${this.#cases} ${this.subject} (count/limit): ${summary}\n`);
    if (this.#cases === 0) throw new Error(`No ${this.subject} were played. Run the whole file.`);
    const aboveCeiling = rows.filter(({ count, limit }) => count > limit).map(({ label }) => label);
    expect({ aboveCeiling }).toEqual({ aboveCeiling: [] });
  }
}

/**
 * The highest count that chance explains. The square root of a count has a standard deviation of about a half, whatever
 * its mean. Four of them leave a false alarm in at most 1 of 30,000 runs.
 */
function computeLimit(ceiling: number, cases: number): number {
  return Math.floor((Math.sqrt((ceiling * cases) / 1_000) + 2) ** 2);
}

interface Table {
  readonly rules: readonly { readonly name: string; decide(facts: never): unknown }[];
  readonly otherwise: { readonly name: string };
}

/** Returns the names of the rules that have not decided anything yet. The set shrinks as the cases are played. */
export function watchRules(tables: readonly Table[]): ReadonlySet<string> {
  const unreached = new Set(tables.flatMap(({ rules, otherwise }) => [...rules, otherwise].map(({ name }) => name)));
  for (const { rules, otherwise } of tables) {
    for (const rule of rules) {
      const { decide } = rule;
      rule.decide = (facts) => {
        const decision = decide(facts);
        const isQuestion = decision === ASK || toRecord(decision).action === 'read';
        if (decision !== undefined && !isQuestion) unreached.delete(rule.name);
        if (decision === undefined && rule === rules.at(-1)) unreached.delete(otherwise.name);
        return decision;
      };
    }
  }
  return unreached;
}

/**
 * Fails if the cases have missed a rule. It does so only under the default seed, because another one may miss a rare
 * rule by chance.
 *
 * @param outOfReach the rules that only other tests need to reach
 */
export function checkReach(unreached: ReadonlySet<string>, outOfReach: readonly string[] = []): void {
  if (process.env.FUZZ_SEED !== undefined) return;
  expect({ unreached: [...unreached].filter((name) => !outOfReach.includes(name)) }).toEqual({ unreached: [] });
}
