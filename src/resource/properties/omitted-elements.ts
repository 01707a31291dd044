/**
 * Marks the list elements that a handler does not receive, such as `Aws.NO_VALUE`, which looks like any other string
 * token. Without the mark, each later element would get the type of the one before it.
 *
 * An element is marked only if that would give a later one a wrong type. Elsewhere the mark would change no value, but
 * send an Update to deployed resources.
 *
 * @see https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/pseudo-parameter-reference.html
 */
import { isDeepStrictEqual } from 'util';
import { Fn, IResolveContext, Token } from 'aws-cdk-lib';
import { toMembers } from '../../contract/values';
import { OMITTED_TYPE } from '../../wire/property-types';

export interface Element {
  readonly value: unknown;
  readonly type: string;
}

/** An element as the template has it, if the conditions have these results. */
interface Outcome {
  readonly value: unknown;
  readonly type: unknown;
  readonly conditions: ReadonlyMap<string, boolean>;
}

/** The arguments of `Fn::If`. */
interface Choice {
  readonly condition: string;
  readonly ifTrue: unknown;
  readonly ifFalse: unknown;
}

/** Returns the type of each element. */
export function markOmittedElements(elements: readonly Element[], context: IResolveContext): string[] {
  const candidates = elements.map(({ value, type }) => {
    const resolved: Outcome = { value: context.resolve(value), type: context.resolve(type), conditions: new Map() };
    return { type, resolved, outcomes: listOutcomes(resolved) };
  });
  const listLater = (index: number): Outcome[] => candidates.slice(index + 1).flatMap(({ outcomes }) => outcomes);

  return candidates.map(({ type, resolved, outcomes }, index) => {
    const unmarked = outcomes.filter((outcome) => isOmitted(outcome.value) && outcome.type !== OMITTED_TYPE);
    const needsMark = unmarked.some((omitted) => shiftsTypes(omitted, listLater(index)));
    return needsMark ? markOmissions(resolved) : type;
  });
}

/** Lists an outcome for each branch of `Fn::If`. */
function listOutcomes(outcome: Outcome): Outcome[] {
  const choice = parseChoice(outcome.value);
  if (choice === undefined) return [outcome];
  return [true, false].flatMap((holds) => listOutcomes(assume(outcome, choice, holds)));
}

function assume(outcome: Outcome, { condition }: Choice, holds: boolean): Outcome {
  const conditions = new Map(outcome.conditions).set(condition, holds);
  return { value: chooseBranch(outcome.value, conditions), type: chooseBranch(outcome.type, conditions), conditions };
}

function chooseBranch(value: unknown, conditions: Outcome['conditions']): unknown {
  const choice = parseChoice(value);
  if (choice === undefined || !conditions.has(choice.condition)) return value;
  return chooseBranch(conditions.get(choice.condition) ? choice.ifTrue : choice.ifFalse, conditions);
}

function shiftsTypes(omitted: Outcome, later: readonly Outcome[]): boolean {
  const received = later.filter((outcome) => !isOmitted(outcome.value) && canCoincide(omitted, outcome));
  return received.some(({ type }) => !isDeepStrictEqual(type, omitted.type));
}

function canCoincide(first: Outcome, second: Outcome): boolean {
  return [...first.conditions].every(([name, holds]) => (second.conditions.get(name) ?? holds) === holds);
}

function markOmissions(outcome: Outcome): string {
  const choice = parseChoice(outcome.value);
  if (choice === undefined) return isOmitted(outcome.value) ? OMITTED_TYPE : Token.asString(outcome.type);

  const ifTrue = markOmissions(assume(outcome, choice, true));
  const ifFalse = markOmissions(assume(outcome, choice, false));
  return ifTrue === ifFalse ? ifTrue : Fn.conditionIf(choice.condition, ifTrue, ifFalse).toString();
}

/** aws-cdk-lib itself omits an element that resolves to undefined. */
function isOmitted(value: unknown): boolean {
  return value === undefined || toMembers(value).Ref === 'AWS::NoValue';
}

function parseChoice(value: unknown): Choice | undefined {
  const { 'Fn::If': choice } = toMembers(value);
  if (!Array.isArray(choice)) return undefined;

  const [condition, ifTrue, ifFalse]: unknown[] = choice;
  return { condition: String(condition), ifTrue, ifFalse };
}
