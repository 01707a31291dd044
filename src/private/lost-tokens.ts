/**
 * Warns of a token that another language has written into a string, in a form that the CDK does not recognize. That
 * form can differ in each synthesis, so an unchanged app sends an Update. It is not an error, because such apps are
 * already deployed.
 */
import { IConstruct } from 'constructs';
import { spellName } from './checks';
import { addWarning } from './warnings';
import { isPlain, MAX_DEPTH } from '../contract/values';

const LOST_TOKENS = [
  {
    // jsii's classes have no `__str__`, so Python uses `object.__repr__`. Other modules' objects are not tokens.
    pattern: /<(?:aws_cdk|cdk_custom_resource_kit|constructs|jsii)\.[\w.]+ object at 0x[\dA-Fa-f]+>/,
    found: "a Python object's address",
    fix: 'In the f-string, write {value.to_string()} for a token, or an attribute of any other object.',
  },
  {
    // The CDK only recognizes `e+289`, which Python and Go also write: STRINGIFIED_NUMBER_PATTERN in aws-cdk-lib's
    // core/lib/private/encoding.ts. Java writes `E289`, and .NET `E+289` with the locale's decimal separator.
    pattern: /-1[.,]\d{10,16}E\+?289/,
    found: "a number token's placeholder",
    fix: 'Convert the number with Token.asString before you add it to the string.',
  },
];

/** The resource inside a ready-made construct would repeat its warning, with a path that the app does not have. */
const warned = new WeakSet<IConstruct>();

/**
 * @param props their names are spelled in the app's language. The keys inside them are the app's own
 * @param prefix begins each path in a message
 */
export function warnOfLostTokens(scope: IConstruct, props: object, prefix = ''): void {
  const parent = scope.node.scope;
  if (parent !== undefined && warned.has(parent)) return;

  const strings = Object.entries(props).flatMap(([name, value]) => listStrings(prefix + spellName(name), value));
  for (const { path, text } of strings) {
    const lost = LOST_TOKENS.find(({ pattern }) => pattern.test(text));
    if (lost === undefined) continue;

    warned.add(scope);
    addWarning(
      scope,
      'tokenIsLost',
      `${path} contains ${lost.found} instead of its value. That can change in each synthesis, so an unchanged app ` +
        `can update or replace the resource. ${lost.fix}`,
    );
  }
}

interface FoundString {
  readonly path: string;
  readonly text: string;
}

/** @param ancestors ends a cycle or deep nesting, which the check of properties rejects later */
function listStrings(path: string, value: unknown, ancestors: readonly unknown[] = []): FoundString[] {
  if (typeof value === 'string') return [{ path, text: value }];
  if (ancestors.includes(value) || ancestors.length > MAX_DEPTH) return [];

  const inside = [...ancestors, value];
  if (Array.isArray(value)) return value.flatMap((element, index) => listStrings(`${path}[${index}]`, element, inside));
  if (!isPlain(value)) return [];
  return Object.entries(value).flatMap(([key, member]) => [
    { path: `A key in ${path}`, text: key },
    ...listStrings(`${path}.${key}`, member, inside),
  ]);
}
