/**
 * Warns of a token that another language has written into a string, in a form that the CDK does not recognize. That
 * form can differ in each synthesis, so an unchanged app sends an Update. An app can acknowledge it, because such apps
 * are already deployed.
 */
import { IConstruct } from 'constructs';
import { isGoApp, spellName } from './checks';
import { addWarning } from './warnings';
import { isPlain, MAX_DEPTH } from '../contract/values';

interface LostToken {
  readonly pattern: RegExp;
  readonly found: string;
  readonly fix: string;
}

/** The first that matches is reported. */
function listLostTokens(): readonly LostToken[] {
  const asString = isGoApp() ? '*awscdk.Token_AsString(value, nil)' : `Token.${spellName('asString')}`;
  const convert = `Convert the number with ${asString} before you add it to the string.`;
  const dereference = 'Get it as a string, such as with GetAttString, and dereference that: fmt.Sprintf("%s", *value).';

  const inAnyApp = [
    {
      // jsii's classes have no `__str__`, so Python uses `object.__repr__`. Other modules' objects are not tokens.
      pattern: /<(?:aws_cdk|cdk_custom_resource_kit|constructs|jsii)\.[\w.]+ object at 0x[\dA-Fa-f]+>/,
      found: "a Python object's address",
      fix: 'In the f-string, write {value.to_string()} for a token, or an attribute of any other object.',
    },
    {
      // The CDK only recognizes `e+289`, which Python and Go also write: STRINGIFIED_NUMBER_PATTERN in aws-cdk-lib's
      // core/lib/private/encoding.ts. Java writes `E289`, and .NET `E+289` with the locale's decimal separator. Go's
      // `%f` and Python's `int()` write all 290 digits, and `%e` too few.
      pattern: /-1[.,]\d{10,16}E\+?289|-(?:1[.]\d{1,9}|[2-9][.]\d+)e\+289|-1[89](?:,?\d{3}){96}(?!\d)/,
      found: "a number token's placeholder",
      fix: convert,
    },
    // A verb that does not fit its value gives `%!s(*string=0xc000012340)`: https://pkg.go.dev/fmt#hdr-Format_errors
    { pattern: /%![a-z]\([\w*.[\]]+=/, found: "an error of Go's fmt", fix: dereference },
  ];
  // In another language, these can only be ordinary values.
  const inGoApp = [
    // An address on the heap is a multiple of 8, of at most 48 bits. That excludes colours, masks and hashes.
    { pattern: /0x[1-9a-f][\da-f]{7,10}[08](?![\da-f])/, found: "a Go pointer's address", fix: dereference },
    // jsii's objects are nested structs around one byte, so `%v` writes `&{{{0}}}`.
    { pattern: /&\{{2,}0\}/, found: 'a Go struct', fix: dereference },
    // A number token overflows an int, to its lowest value.
    { pattern: /-9223372036854775808(?!\d)/, found: 'a number token as an int', fix: convert },
  ];
  return isGoApp() ? [...inAnyApp, ...inGoApp] : inAnyApp;
}

/** The resource inside a ready-made construct would repeat its warning, with a path that the app does not have. */
const warned = new WeakSet<IConstruct>();

/**
 * @param props their names are spelled in the app's language. The keys inside them are the app's own
 * @param prefix begins each path in a message
 */
export function warnOfLostTokens(scope: IConstruct, props: object, prefix = ''): void {
  const parent = scope.node.scope;
  if (parent !== undefined && warned.has(parent)) return;

  const lostTokens = listLostTokens();
  const strings = Object.entries(props).flatMap(([name, value]) => listStrings(prefix + spellName(name), value));
  for (const { path, text } of strings) {
    const lost = lostTokens.find(({ pattern }) => pattern.test(text));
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
