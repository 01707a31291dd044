/**
 * Chooses the environments in which a handler is loaded again, to learn what holds whatever its variables are.
 *
 * The function's own `environment` is not among them. Its values may be tokens or secrets, the app can add to it after
 * the handler was loaded, and functions with different ones share a bundle.
 */

/** The variables that differ from `DEFAULT_VALUE`. One that is not set has the value `undefined`. */
type Environment = Readonly<Record<string, string | undefined>>;

/** Loads the handler, and returns undefined if that succeeds, or else the place of the error. */
type LoadWith = (lookUp: (name: string) => string | undefined) => Promise<string | undefined>;

/** It is truthy, a number and JSON. */
const DEFAULT_VALUE = '1000';

/** For variables that the code parses in another way. An ARN is also a valid URL. */
const OTHER_VALUES = ['true', '[]', 'arn:aws:iam::111122223333:role/name'];

/**
 * The variables that every function has.
 *
 * @see https://docs.aws.amazon.com/lambda/latest/dg/configuration-envvars.html#configuration-envvars-runtime
 */
const ALWAYS_SET =
  /^(?:_HANDLER|AWS_(?:DEFAULT_)?REGION|AWS_EXECUTION_ENV|AWS_LAMBDA_(?:FUNCTION_\w+|RUNTIME_API)|LAMBDA_TASK_ROOT)$/;

const COMPARISON = /[=!]=|\bcase\b|\.(?:includes|has|startsWith|endsWith)\(/;
const SHORT_STRING = /(?<=['"`])[\w.:/-]{1,40}(?=['"`])/g;

/**
 * @param source the author's code
 * @param maxLoads a limit on the time would make the template depend on the machine
 */
export async function tryEnvironments(source: string, maxLoads: number, loadWith: LoadWith): Promise<void> {
  const search = new Search(listValues(source), maxLoads, loadWith);
  const working = await search.findWorking();
  if (working !== undefined) await search.setEach(await search.unsetOptional(working));
}

/** A stub never equals a string, so `process.env.STAGE === 'prod'` needs a load with that very value. */
function listValues(source: string): string[] {
  const comparisons = source.split('\n').filter((line) => COMPARISON.test(line));
  const listStrings = (lines: readonly string[]): string[] => lines.flatMap((line) => line.match(SHORT_STRING) ?? []);
  const likeliest = listStrings(comparisons.filter((line) => line.includes('env')));
  return [...new Set([DEFAULT_VALUE, ...likeliest, ...OTHER_VALUES, ...listStrings(comparisons)])];
}

class Search {
  /** The variables that any load has read so far. A loop over them also visits those that it adds. */
  private readonly names = new Set<string>();
  private loads = 0;

  constructor(
    private readonly values: readonly string[],
    private readonly maxLoads: number,
    private readonly loadWith: LoadWith,
  ) {}

  /** Starts with every variable set. After an error, changes one variable, and continues if the error has moved. */
  public async findWorking(): Promise<Environment | undefined> {
    const places = new Set<string>();
    const candidates: Environment[] = [{}];
    for (let next = candidates.shift(); next !== undefined && this.loads < this.maxLoads; next = candidates.shift()) {
      const environment = next;
      const place = await this.load(environment);
      if (place === undefined) return environment;
      if (places.has(place)) continue;
      places.add(place);
      // The variable that was read last is the likeliest cause, and its default the likeliest fix.
      const suspects = [...this.names].reverse().filter((name) => !Object.hasOwn(environment, name));
      const values = [undefined, ...this.values.slice(1, this.maxLoads)];
      candidates.unshift(...values.flatMap((value) => suspects.map((name) => ({ ...environment, [name]: value }))));
    }
    return undefined;
  }

  /** Returns the environment with only the variables that the handler cannot load without. */
  public async unsetOptional(working: Environment): Promise<Environment> {
    let least = working;
    for (const name of this.names) {
      const without = { ...least, [name]: undefined };
      if ((await this.load(without)) === undefined) least = without;
    }
    return least;
  }

  /** Gives each value to each variable alone, and then to all that accept it. */
  public async setEach(required: Environment): Promise<void> {
    let least = required;
    for (const value of this.values) {
      const accepted: Record<string, string> = {};
      for (const name of this.names) {
        if (this.loads >= this.maxLoads) return;
        const known = this.names.size;
        if ((await this.load({ ...least, [name]: value })) === undefined) accepted[name] = value;
        // This value has led the code to further variables, which were set.
        for (const further of [...this.names].slice(known)) {
          least = { ...least, [further]: undefined };
          await this.load({ ...least, [name]: value });
        }
      }
      if (Object.keys(accepted).length > 1) await this.load({ ...least, ...accepted });
    }
  }

  private async load(environment: Environment): Promise<string | undefined> {
    this.loads += 1;
    return this.loadWith((name) => {
      this.names.add(name);
      if (!Object.hasOwn(environment, name)) return DEFAULT_VALUE;
      return environment[name] ?? (ALWAYS_SET.test(name) ? DEFAULT_VALUE : undefined);
    });
  }
}
