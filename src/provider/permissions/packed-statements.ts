/**
 * Packs many statements into few policies. Suppose that two resources are granted
 *
 *     { Action: 'rds-db:connect', Resource: '…/alice' }
 *     { Action: 'rds-db:connect', Resource: '…/bob' }
 *
 * Both have the shape `{ Action: 'rds-db:connect', Resource: [] }`, with one value each. They become one statement with
 * both values:
 *
 *     { Action: 'rds-db:connect', Resource: ['…/alice', '…/bob'] }
 *
 * When a policy is full, the remaining values go into the next policy, in a statement of the same shape.
 */
import { Stack, Token } from 'aws-cdk-lib';
import * as iam from 'aws-cdk-lib/aws-iam';
import { IConstruct } from 'constructs';
import { estimateCharacters } from './characters';
import { misuse } from '../../private/checks';
import { MAX_MANAGED_POLICY_CHARACTERS } from '../../private/quotas';
import { listReferencedStacks } from '../../private/template-graph';

/** What older versions of aws-cdk-lib write for a resource that does not exist. */
const NO_VALUE = JSON.stringify({ Ref: 'AWS::NoValue' });

/** A statement split into its shape and values. It is equivalent to one statement per value. */
interface SplitStatement {
  readonly values: readonly string[];
  /** Returns the same statement with different values. */
  readonly withValues: (values: string[]) => iam.PolicyStatement;
}

interface Value {
  readonly unresolved: string;
  readonly characters: number;
}

/** A set of statements that differ only in their values. */
interface StatementShape extends Pick<SplitStatement, 'withValues'> {
  /** The length of such a statement without any values. */
  readonly characters: number;
  /** The values of all these statements, by their JSON in the template. */
  readonly values: Map<string, Value>;
}

/** Returns the statements of each policy. The result does not depend on the order of the grants. */
export function packStatements(scope: IConstruct, statements: readonly iam.PolicyStatement[]): iam.PolicyStatement[][] {
  let draft = new PolicyDraft();
  const drafts = [draft];
  for (const shape of listShapes(scope, statements)) {
    for (const value of sortByKey(shape.values)) {
      if (draft.add(shape, value)) continue;

      draft = new PolicyDraft();
      drafts.push(draft);
      if (draft.add(shape, value)) continue;

      const characters = shape.characters + value.characters;
      throw misuse(
        scope,
        `A policy statement has ${characters} characters, but the limit is ${MAX_MANAGED_POLICY_CHARACTERS}. ` +
          'Split its actions across several statements.',
      );
    }
  }

  return drafts.map((policy) => policy.statements());
}

class PolicyDraft {
  private readonly valuesByShape = new Map<StatementShape, string[]>();
  private room = MAX_MANAGED_POLICY_CHARACTERS - estimateCharacters({ Version: '2012-10-17', Statement: [] });

  /** Adds a value to the statement of this shape, if there is room. */
  public add(shape: StatementShape, { unresolved, characters }: Value): boolean {
    const values = this.valuesByShape.get(shape) ?? [];
    const needed = characters + (values.length === 0 ? shape.characters : 0);
    if (needed > this.room) return false;
    this.room -= needed;
    this.valuesByShape.set(shape, [...values, unresolved]);
    return true;
  }

  public statements(): iam.PolicyStatement[] {
    return [...this.valuesByShape].map(([shape, values]) => shape.withValues(values));
  }
}

function listShapes(scope: IConstruct, statements: readonly iam.PolicyStatement[]): StatementShape[] {
  const stack = Stack.of(scope);
  const shapes = new Map<string, StatementShape>();
  for (const { values, withValues } of statements.map(splitStatement)) {
    const unresolvedShape: unknown = withValues([]).toStatementJson();
    const withoutValues: unknown = stack.resolve(unresolvedShape);
    const key = JSON.stringify(withoutValues) + listReferencedStacks(unresolvedShape, stack).join();
    const shape = shapes.get(key) ?? {
      withValues,
      characters: estimateCharacters(withoutValues),
      values: new Map(),
    };

    for (const unresolved of values) {
      const resolved: unknown = stack.resolve(unresolved);
      const json = JSON.stringify(resolved);
      // Some aws-cdk-lib grants refer to resources that may not exist, such as the indexes of a table.
      if (json === undefined || json === NO_VALUE) continue;
      shape.values.set(json + listReferencedStacks(unresolved, stack).join(), {
        unresolved,
        characters: estimateCharacters(resolved),
      });
    }
    shapes.set(key, shape);
  }

  return sortByKey(shapes);
}

/**
 * Splits a statement into its shape and values. The values are its resources or, if it has a `StringEquals` or
 * `StringLike` condition, the values of that condition's last key.
 */
function splitStatement(statement: iam.PolicyStatement): SplitStatement {
  const conditions: Record<string, Record<string, unknown>> = statement.conditions;
  const operator = 'StringEquals' in conditions ? 'StringEquals' : 'StringLike';
  const lastCondition = Object.entries(conditions[operator] ?? {}).at(-1);
  const values = toStrings(lastCondition === undefined ? statement.resources : lastCondition[1]);
  // A statement without values is its own shape, with one dummy value that represents the whole statement.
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

/** Returns a string or a list of strings as a list, and an empty list for anything else. */
function toStrings(value: unknown): string[] {
  if (Array.isArray(value) && Token.isUnresolved(value)) return [];
  const elements = [value].flat();
  return elements.every((element) => typeof element === 'string') ? elements : [];
}

/** Returns the values of a map, sorted by key. */
function sortByKey<Member>(map: ReadonlyMap<string, Member>): Member[] {
  return [...map].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, member]) => member);
}
