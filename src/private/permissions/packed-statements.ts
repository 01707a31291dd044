/**
 * Puts many statements into few policies. Say that two resources are granted
 *
 *     { Action: 'rds-db:connect', Resource: '…/alice' }
 *     { Action: 'rds-db:connect', Resource: '…/bob' }
 *
 * Both have the shape `{ Action: 'rds-db:connect', Resource: [] }`, with one value each. They become one
 * statement with both values:
 *
 *     { Action: 'rds-db:connect', Resource: ['…/alice', '…/bob'] }
 *
 * When a policy is full, the values that are left go into another one, in a statement of the same shape.
 */
import { Stack, Token } from 'aws-cdk-lib';
import * as iam from 'aws-cdk-lib/aws-iam';
import { IConstruct } from 'constructs';
import { charactersOf } from './characters';
import { misuse } from '../checks';
import { MAX_MANAGED_POLICY_CHARACTERS } from '../quotas';

/** What older versions of aws-cdk-lib write for a resource that does not exist. */
const NO_VALUE = JSON.stringify({ Ref: 'AWS::NoValue' });

/** A statement and its values. It allows the same as one statement for each value. */
interface DividedStatement {
  readonly values: readonly string[];
  /** The same statement with other values. */
  readonly withValues: (values: string[]) => iam.PolicyStatement;
}

interface Value {
  readonly text: string;
  readonly characters: number;
}

/** Statements that differ in their values only. */
interface StatementShape extends Pick<DividedStatement, 'withValues'> {
  /** Characters of such a statement without values. */
  readonly characters: number;
  /** The values of all these statements, by their JSON in the template. */
  readonly values: Map<string, Value>;
}

/** The statements of each policy. The order in which the app grants them makes no difference. */
export function packed(scope: IConstruct, statements: readonly iam.PolicyStatement[]): iam.PolicyStatement[][] {
  let draft = new PolicyDraft();
  const drafts = [draft];
  for (const shape of shapesOf(scope, statements)) {
    for (const value of sorted(shape.values)) {
      if (draft.add(shape, value)) continue;
      draft = new PolicyDraft();
      drafts.push(draft);
      if (draft.add(shape, value)) continue;
      const characters = shape.characters + value.characters;
      throw misuse(
        scope,
        `a statement of a policy must be at most ${MAX_MANAGED_POLICY_CHARACTERS} characters, got ` +
          `${characters}; split its actions`,
      );
    }
  }
  return drafts.map((policy) => policy.statements());
}

class PolicyDraft {
  private readonly valuesByShape = new Map<StatementShape, string[]>();
  private room = MAX_MANAGED_POLICY_CHARACTERS - charactersOf({ Version: '2012-10-17', Statement: [] });

  /** Adds a value to the statement of this shape, if there is room. */
  public add(shape: StatementShape, { text, characters }: Value): boolean {
    const values = this.valuesByShape.get(shape) ?? [];
    const needed = characters + (values.length === 0 ? shape.characters : 0);
    if (needed > this.room) return false;
    this.room -= needed;
    this.valuesByShape.set(shape, [...values, text]);
    return true;
  }

  public statements(): iam.PolicyStatement[] {
    return [...this.valuesByShape].map(([shape, values]) => shape.withValues(values));
  }
}

function shapesOf(scope: IConstruct, statements: readonly iam.PolicyStatement[]): StatementShape[] {
  const stack = Stack.of(scope);
  const shapes = new Map<string, StatementShape>();
  for (const { values, withValues } of statements.map(divided)) {
    const withoutValues: unknown = stack.resolve(withValues([]).toStatementJson());
    const key = JSON.stringify(withoutValues);
    const shape = shapes.get(key) ?? {
      withValues,
      characters: charactersOf(withoutValues),
      values: new Map(),
    };
    for (const text of values) {
      const resolved: unknown = stack.resolve(text);
      const json = JSON.stringify(resolved);
      // Some grants of aws-cdk-lib name resources that may not exist, such as the indexes of a table.
      if (json === undefined || json === NO_VALUE) continue;
      shape.values.set(json, { text, characters: charactersOf(resolved) });
    }
    shapes.set(key, shape);
  }
  return sorted(shapes);
}

/**
 * The values of a statement are its resources. With a condition `StringEquals` or `StringLike`, they are the
 * values of the last key of that condition.
 */
function divided(statement: iam.PolicyStatement): DividedStatement {
  const conditions: Record<string, Record<string, unknown>> = statement.conditions;
  const operator = 'StringEquals' in conditions ? 'StringEquals' : 'StringLike';
  const lastCondition = Object.entries(conditions[operator] ?? {}).at(-1);
  const values = textsIn(lastCondition === undefined ? statement.resources : lastCondition[1]);
  // A statement without values is a shape of its own. Its only value stands for the whole statement.
  if (values.length === 0) return { values: ['all'], withValues: () => statement };
  if (lastCondition === undefined) {
    return { values, withValues: (resources) => statement.copy({ resources }) };
  }

  const [key] = lastCondition;
  const conditionsWith = (value: unknown) => ({
    ...conditions,
    [operator]: { ...conditions[operator], [key]: value },
  });
  return {
    values,
    withValues: (chosen) => statement.copy({ conditions: conditionsWith(chosen.length === 1 ? chosen[0] : chosen) }),
  };
}

/** The texts in a text or a list; none if there is anything else. */
function textsIn(value: unknown): string[] {
  if (Array.isArray(value) && Token.isUnresolved(value)) return [];
  const elements = [value].flat();
  return elements.every((element) => typeof element === 'string') ? elements : [];
}

/** The members of a map in the order of their keys. */
function sorted<Member>(map: ReadonlyMap<string, Member>): Member[] {
  return [...map].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, member]) => member);
}
