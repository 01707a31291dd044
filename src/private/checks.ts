/**
 * Checks of plain values at synth. Tokens pass.
 *
 * Each error says where the value is, what is allowed, what was got, and what to do.
 */
import { Duration, Token } from 'aws-cdk-lib';
import { Construct, IConstruct } from 'constructs';

/** The construct that an error is about, or its path if it is not made yet. */
export type Where = IConstruct | string;

/** The path that a construct will have. */
export function pathOf(scope: IConstruct, id: string): string {
  return scope.node.path === '' ? id : `${scope.node.path}/${id}`;
}

/** An error about a construct. The path comes first, to find the construct in a large app. */
export function misuse(where: Where, message: string, cause?: unknown): Error {
  return new Error(
    `${typeof where === 'string' ? where : where.node.path}: ${message}`,
    cause === undefined ? undefined : { cause },
  );
}

/**
 * The name of a prop or method as the app's own language spells it. Only Python's differs by more than its
 * first letter.
 *
 * jsii tells the language:
 * https://github.com/aws/jsii/blob/main/packages/%40jsii/python-runtime/src/jsii/_kernel/providers/process.py
 */
export function spelled(name: string): string {
  const isPython = process.env.JSII_AGENT?.startsWith('Python/') === true;
  return isPython ? name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`) : name;
}

/** What a value must be. JavaScript and Python do not check it. */
export interface Expected {
  readonly name: string;
  /**
   * A member that only such values have. Their class would not do, because two copies of a package have two.
   */
  readonly member: string;
  readonly allowed: string;
  readonly fix: string;
}

/** Throws unless `value` has the member. */
export function checkIs(where: Where, value: unknown, { name, member, allowed, fix }: Expected): void {
  if (Object(value)[member] !== undefined) return;
  throw misuse(where, `${spelled(name)} must be ${allowed}, got ${nameOf(value)}; ${fix}`);
}

/** What the author passed, in a few words. */
export function nameOf(given: unknown): string {
  if (typeof given === 'string') return Token.isUnresolved(given) ? 'a token' : JSON.stringify(given);
  if (Construct.isConstruct(given)) return given.node.path;
  if (typeof given === 'function') return 'a function';
  if (Array.isArray(given)) return 'a list';
  return typeof given === 'object' && given !== null ? `a ${given.constructor.name}` : String(given);
}

/** The values that are allowed. */
export interface Range<Value> {
  readonly name: string;
  readonly min: Value;
  readonly max: Value;
  /** What to do if the value is not in the range. */
  readonly fix: string;
}

/** Throws unless `value` is left out, or whole seconds in the range. */
export function checkDuration(
  where: Where,
  value: Duration | undefined,
  { name, min, max, fix }: Range<Duration>,
): void {
  if (value === undefined) return;
  checkIs(where, value, {
    name,
    member: 'toMilliseconds',
    allowed: 'a Duration',
    fix: 'pass Duration.seconds(…)',
  });
  if (value.isUnresolved()) {
    if (value.unitLabel() === 'seconds') return;
    const got = `a token in ${value.unitLabel()}`;
    throw misuse(where, `${spelled(name)} must be given as Duration.seconds() when it is a token, got ${got}`);
  }
  const milliseconds = value.toMilliseconds({ integral: false });
  const inRange = milliseconds >= min.toMilliseconds() && milliseconds <= max.toMilliseconds();
  if (inRange && milliseconds % 1000 === 0) return;
  const allowed = `whole seconds from ${min.toHumanString()} to ${max.toHumanString()}`;
  throw misuse(where, `${spelled(name)} must be ${allowed}, got ${value.toHumanString()}; ${fix}`);
}

type WholeNumbers = Range<number> & { readonly unit?: string };

/**
 * Throws unless `value` is left out, or a whole number in the range.
 *
 * @param unit what is counted, for the error
 */
export function checkWholeNumber(where: Where, value: number | undefined, range: WholeNumbers): void {
  const { name, min, max, fix, unit = 'a whole number' } = range;
  if (value === undefined || Token.isUnresolved(value)) return;
  if (Number.isInteger(value) && value >= min && value <= max) return;
  throw misuse(where, `${spelled(name)} must be ${unit} from ${min} to ${max}, got ${value}; ${fix}`);
}

/** The texts that are allowed. */
export interface Pattern {
  readonly name: string;
  readonly pattern: RegExp;
  /** The pattern in words. */
  readonly allowed: string;
  readonly fix: string;
}

/** Throws unless `value` is left out or matches. */
export function checkPattern(where: Where, value: string | undefined, expected: Pattern): void {
  const { name, pattern, allowed, fix } = expected;
  if (value === undefined || Token.isUnresolved(value) || pattern.test(value)) return;
  throw misuse(where, `${spelled(name)} must be ${allowed}, got ${JSON.stringify(value)}; ${fix}`);
}

/** Whether two regions, or two accounts, are known and differ. A token may turn out to be the same. */
export function areKnownToDiffer(one: string, other: string): boolean {
  return one !== other && !Token.isUnresolved(one) && !Token.isUnresolved(other);
}
