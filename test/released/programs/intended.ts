import { isDeepStrictEqual } from 'node:util';
import { isRecord, toRecord } from '../../../local/shared/json';

/** A difference that an upgrade from the last release makes on purpose. The changelog has a step for each. */
export interface Intended {
  /** As compare.ts prints it, such as `website/Website.template.json Resources.Site.Properties.prefix`. */
  readonly place: string;
  readonly reason: string;
}

export const INTENDED: readonly Intended[] = [];

const GUARD_ID = 'CustomResourceKitResponderRenameGuardA265B4D7';
const GUARDS_STATEMENT = {
  Action: 'cloudformation:DescribeStacks',
  Effect: 'Allow',
  Resource: { Ref: 'AWS::StackId' },
};

/** A reviver for `JSON.parse`. It omits the guard against renames, the dependencies on it, and its permission. */
export function omitAdditions(key: string, value: unknown): unknown {
  if (key === GUARD_ID) return undefined;

  if (key === 'DependsOn' && Array.isArray(value)) {
    const others = value.filter((logicalId) => logicalId !== GUARD_ID);
    return others.length > 0 ? others : undefined;
  }

  if (!key.startsWith('CustomResourceKitResponderPolicy') || !isRecord(value)) return value;
  const { Statement } = toRecord(toRecord(value.Properties).PolicyDocument);
  const index = [Statement].flat().findIndex((statement) => isDeepStrictEqual(statement, GUARDS_STATEMENT));
  if (Array.isArray(Statement) && index >= 0) Statement.splice(index, 1);
  return value;
}
