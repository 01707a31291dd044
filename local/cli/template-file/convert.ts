/** Converts YAML's nodes to the values of a template. It visits each node once, and an alias shares its anchor's value. */
import { Alias, isAlias, isMap, isNode, isScalar, isSeq, Node, Scalar, YAMLMap, YAMLSeq } from 'yaml';
import { findLine, ParsedFile, rejectNode } from './parse';
import { resolveScalar } from '../../../lambda/shared/yaml-scalars';
import { SUPPORTED_FUNCTIONS } from '../../cloudformation/template/evaluate';
import { splitAtFirstDot } from '../../cloudformation/template/functions/lookups';
import { isObject, toMembers, Value, ValueObject } from '../../cloudformation/template/value';

/** Includes those of `Rules`: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/intrinsic-function-reference-rules.html */
const OTHER_FUNCTIONS =
  /^(Condition|Fn::(Transform|Contains|EachMemberEquals|EachMemberIn|RefAll|ValueOf|ValueOfAll))$/;

/** Far beyond the 1 MB that CloudFormation allows, which leaves room for quotes, brackets and comments. */
export const MAX_BYTES = 3 * 1024 * 1024;

/** The path of a value that a repeated key overrides. No path of the template begins so. */
const OVERRIDDEN = 'overridden';

export interface TemplateFile {
  readonly template: ValueObject;
  /** The line of each path, such as `/Resources/Thing/Type`. The paths below an alias or a merge key have none. */
  readonly lines: ReadonlyMap<string, number>;
  /** Each begins with its line. */
  readonly warnings: readonly string[];
}

/** The file, and what has been found in it so far. */
interface Conversion extends ParsedFile {
  readonly anchors: Map<string, { readonly value: Value | undefined; readonly size: number }>;
  /** How much the aliases repeat. The parser's `maxAliasCount` would miss those of empty lists, and of long strings. */
  repeated: number;
  readonly lines: Map<string, number>;
  readonly warnings: string[];
}

export function convertTemplate(parsed: ParsedFile): TemplateFile {
  const file: Conversion = { ...parsed, anchors: new Map(), repeated: 0, lines: new Map(), warnings: [] };
  return { template: toMembers(convertNode(file, file.root, '')), lines: file.lines, warnings: file.warnings };
}

/** @returns undefined for null */
function convertNode(file: Conversion, node: unknown, path: string): Value | undefined {
  if (!isNode(node)) return undefined;
  if (isAlias(node)) return resolveAlias(file, node);

  const { repeated } = file;
  const value = applyTag(file, node, path);
  const [start = 0, end = 0] = node.range ?? [];
  if (node.anchor !== undefined) file.anchors.set(node.anchor, { value, size: end - start + file.repeated - repeated });
  return value;
}

function resolveAlias(file: Conversion, alias: Alias): Value | undefined {
  const { value, size } =
    file.anchors.get(alias.source) ??
    rejectNode(file, alias, `No value with the anchor &${alias.source} ends before this alias. Define it earlier.`);

  file.repeated += size;
  if (file.repeated <= MAX_BYTES) return value;
  return rejectNode(file, alias, 'The aliases repeat over 3 MB, and CloudFormation allows 1 MB. Remove some of them.');
}

function applyTag(file: Conversion, node: Node, path: string): Value | undefined {
  const tag = node.tag?.replace('tag:yaml.org,2002:', '!!');
  if (tag === undefined ? isScalar(node) && node.type === 'PLAIN' : /^!!(null|bool|int|float)$/.test(tag)) {
    return resolveScalar(String(node));
  }
  if (tag === undefined || /^!(|!str|!seq|!map)$/.test(tag)) return convertContent(file, node, path);

  const name = tag.replace(/^!(?=Ref$|Condition$)/, '').replace(/^!/, 'Fn::');
  if (!SUPPORTED_FUNCTIONS.includes(name) && !OTHER_FUNCTIONS.test(name)) {
    const fix = "Correct it. If a tool such as Rain expands it, pass that tool's output.";
    rejectNode(file, node, `The tag ${tag} is unknown. ${fix}`);
  }

  const argument = convertContent(file, node, `${path}/${name}`);
  return { [name]: name === 'Fn::GetAtt' && typeof argument === 'string' ? splitAtFirstDot(argument) : argument };
}

function convertContent(file: Conversion, node: Node, path: string): Value {
  if (isMap(node)) return convertMap(file, node, path);
  if (isSeq(node)) return convertList(file, node, path);
  // The parser adds a line break to a block that ends the file without one.
  const isBlock = isScalar(node) && node.type?.startsWith('BLOCK') === true;
  const endsFile = isBlock && node.range?.[1] === file.source.length && /\S/.test(file.source.slice(-1));
  return endsFile ? String(node).replace(/\n$/, '') : String(node);
}

function convertList(file: Conversion, list: YAMLSeq, path: string): Value {
  return list.items.map((item, index) => {
    const node = isNode(item) ? item : list;
    file.lines.set(`${path}/${index}`, findLine(file, node));
    const value = convertNode(file, item, `${path}/${index}`);
    return value ?? rejectNode(file, node, 'CloudFormation rejects an empty or null item. Remove it, or quote it.');
  });
}

function convertMap(file: Conversion, map: YAMLMap, path: string): ValueObject {
  const pairs = listPairs(file, map);
  const lastKeys = new Map(pairs.flatMap(({ key }) => (isMergeKey(key) ? [] : [[String(key), key]])));

  const merged: [string, Value][][] = [];
  const own = new Map<string, Value | undefined>();
  for (const { key, value } of pairs) {
    const name = String(key);
    const last = lastKeys.get(name) ?? key;
    if (key.anchor !== undefined) convertNode(file, key, path);

    if (isMergeKey(key)) {
      const maps = [convertNode(file, value, `${path}/<<`) ?? []].flat();
      if (!maps.every(isObject)) rejectNode(file, key, 'The value of << must be a mapping, or a list of mappings.');
      merged.push(maps.reverse().flatMap((mapping) => Object.entries(mapping)));
    } else if (key === last) {
      file.lines.set(`${path}/${name}`, findLine(file, key));
      own.set(name, convertNode(file, value, `${path}/${name}`) ?? (name === 'Fn::GetAZs' ? '' : undefined));
    } else {
      file.warnings.push(
        `Line ${findLine(file, key)}: The key ${JSON.stringify(name)} is repeated in line ${findLine(file, last)}. ` +
          'CloudFormation uses only the last value, and so does the check. Remove or rename one of the two.',
      );
      // It may define anchors.
      convertNode(file, value, OVERRIDDEN);
    }
  }

  // A key without a value, such as an empty `Outputs:`, counts as absent.
  const entries = [...new Map([...merged.flat(), ...own])];
  return Object.fromEntries(entries.flatMap(([name, value]) => (value === undefined ? [] : [[name, value]])));
}

function listPairs(file: ParsedFile, map: YAMLMap): readonly { readonly key: Scalar; readonly value: unknown }[] {
  // `[arn:aws:s3:::, a]` would begin with a key that has no value.
  if (map.flow && /^(?![{]|Fn::GetAZs:$).*:$/s.test(file.source.slice(map.range?.[0], map.range?.[1]).trim())) {
    rejectNode(file, map, 'An item between brackets ends with a colon. Quote it.');
  }
  return map.items.map(({ key, value }) => {
    if (isScalar(key)) return { key, value };
    return rejectNode(file, isNode(key) ? key : map, 'A key must be a string. Quote any {{ }} in this line.');
  });
}

/** `aws cloudformation package` and SAM resolve merge keys: https://yaml.org/type/merge.html */
function isMergeKey(key: Scalar): boolean {
  return key.value === '<<' && key.type === 'PLAIN';
}
