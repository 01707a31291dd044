/** What the values of a template mean, and which files are rejected. */
import { readTemplateFile } from '../../../../local/cli/template-file/read';
import { stringify } from '../../../../local/cloudformation/template/stringify';
import { toMembers, Value } from '../../../../local/cloudformation/template/value';

const read = (source: string | Buffer): Value | undefined => readTemplateFile(Buffer.from(source)).template.Resources;
/** The value starts in line 2. */
const readValue = (yaml: string): Value | undefined => toMembers(read(`Resources:\n  A: ${yaml}\n`)).A;

test.each<[string, string]>([
  ['yes', 'true'],
  ['Off', 'false'],
  ['"yes"', 'yes'],
  ['N', 'N'],
  ['2012-10-17', '2012-10-17'],
  ['3.10', '3.1'],
  ['1.0', '1.0'],
  ['1.2.3', '1.2.3'],
  ['5e+08', '5.0E8'],
  ['-0x1F', '-31'],
  ['1_000', '1000'],
  ['12:30', '750'],
  ['03:00', '03:00'],
  ['123456789012', '123456789012'],
  ['12345678901234567890', '12345678901234567890'],
  ['012345670123', '1402433619'],
  ['012345678901', '1.2345678901E10'],
  ['1234e567', '1234e567'],
  ['!!str 012', '012'],
  ['!!int "012"', '10'],
])('the scalar %s reaches a handler as %s', (yaml, received) => {
  expect(stringify(readValue(yaml) ?? [])).toBe(received);
});

test.each<[string, Value]>([
  ['[30, 0.5, true]', [30, 0.5, true]],
  ['{ on: a, 012: b, Null: c }', { on: 'a', '012': 'b', Null: 'c' }],
  ['{ B: , C: ~, D: "" }', { D: '' }],
  ['!Ref No', { Ref: 'No' }],
  ['!Sub 3.10', { 'Fn::Sub': '3.10' }],
  ['!Not [!Condition IsOn]', { 'Fn::Not': [{ Condition: 'IsOn' }] }],
  ['!GetAtt Db.Endpoint.Port', { 'Fn::GetAtt': ['Db', 'Endpoint.Port'] }],
  ['!GetAtt [Db, !Ref Name]', { 'Fn::GetAtt': ['Db', { Ref: 'Name' }] }],
  ['!ToJsonString { B: 1 }', { 'Fn::ToJsonString': { B: 1 } }],
  ['!ValueOf [Subnet, VpcId]', { 'Fn::ValueOf': ['Subnet', 'VpcId'] }],
  ['!Join [-, [a, - , "[-,", -]]', { 'Fn::Join': ['-', ['a', '-', '[-,', '-']] }],
  ['!Join [-, [\na, -\n]]', { 'Fn::Join': ['-', ['a', '-']] }],
  ['|\n    [-, a]', '[-, a]\n'],
  ['[Ref: B, { C: }]', [{ Ref: 'B' }, {}]],
  ['[0, Fn::GetAZs: ]', [0, { 'Fn::GetAZs': '' }]],
  ['!GetAZs', { 'Fn::GetAZs': '' }],
  ['[!GetAZs ]', [{ 'Fn::GetAZs': '' }]],
  ['{ "Fn::GetAZs": null }', { 'Fn::GetAZs': '' }],
  ['[&b !Ref B, *b, !Ref &c C, *c]', [{ Ref: 'B' }, { Ref: 'B' }, { Ref: 'C' }, { Ref: 'C' }]],
  ['{ "<<": a }', { '<<': 'a' }],
  ["'a\nb ''c''\n\nd'", "a b 'c'\nd"],
  ['"a\\"\nb" # c', 'a" b'],
  ["\n  - 'a''\nb'\n  - [ # c\nd]\n  - |\n    'e\n    f", ["a' b", ['d'], "'e\nf\n"]],
  ['!Join ["", [\n"a",\n{ B:\n"b\nc" }\n]]', { 'Fn::Join': ['', ['a', { B: 'b c' }]] }],
])('%j is read as %j', (yaml, value) => {
  expect(readValue(yaml)).toEqual(value);
});

test("a mapping's own keys override merged ones, and an earlier merged mapping overrides a later one", () => {
  const source = 'X: &x { A: x, B: x }\nY: &y { B: y, C: y }\nResources:\n  A: own\n  <<: [*x, *y]\n';

  expect(read(source)).toEqual({ A: 'own', B: 'x', C: 'y' });
});

test.each<[string, string]>([
  ['a\n', 'a\n'],
  ['a', 'a'],
  ['a\n  ', 'a\n'],
])('a block that ends the file with %j is %j', (end, value) => {
  expect(read(`Resources: |\n  ${end}`)).toBe(value);
});

const YAML = 'Resources:\n  A: |\n    é\n    b\n';
const JSON_WITH_TABS = JSON.stringify({ Resources: { A: 'é\nb\n' } }, undefined, '\t');

test.each<[string, string | Buffer]>([
  ['a BOM and CRLF', `\uFEFF${YAML.replaceAll('\n', '\r\n')}`],
  ['UTF-16 LE', Buffer.from(`\uFEFF${YAML}`, 'utf16le')],
  ['UTF-16 BE', Buffer.from(`\uFEFF${YAML}`, 'utf16le').swap16()],
  ['a directive and markers', `%YAML 1.1\n---\n${YAML}...\n`],
  ['JSON with tabs', JSON_WITH_TABS],
  ['JSON with a repeated key', JSON_WITH_TABS.replace('"A"', '"A": 1, "A"')],
])('a file with %s has the same values', (_, source) => {
  expect(read(source)).toEqual({ A: 'é\nb\n' });
});

test("a file in Windows' code page is rejected", () => {
  expect(() => read(Buffer.from(YAML, 'latin1'))).toThrow('not valid UTF-8');
});

test.each<[string, string, RegExp, string]>([
  ['wrong indentation', 'a\n   B: b', /^Line 2: .*indentation.* or the next/, 'a\n  B: b'],
  ['an unclosed quote', '"a\n  B: "b"\n  C: "c"', /^Line 2: Missing closing "/, '"a"\n  B: "b"\n  C: "c"'],
  ['an unclosed bracket', '[a\n  B: [b]', /^Line 3: .*brackets/, '[a]\n  B: [b]'],
  ['an unclosed quote between brackets', '["a]\n  B: ["b"]', /^Line 2: Missing closing "/, '["a"]\n  B: ["b"]'],
  ['a mistake after unindented lines', '[\na]\n  B: "b\n  C: c', /^Line 4: Missing closing "/, '[\na]\n  B: "b"'],
  ['a no-break space', 'a\n  B:\u00a0b\n  C: c', /^Line 3: .*no-break space/, 'a\n  B: b\n  C: c'],
  ['a code fence', 'a\n```', /^Line 3: .*code fence/, 'a'],
  ["JavaScript's comment", 'a\n  // b\n  C: c', /^Line 3: .*comment/, 'a\n  C: c'],
  ['a second document', 'a\n---\nB: b', /^Line 3: .*Remove this ---/, 'a'],
  ['an unknown tag', '\n    - !Rain::Embed a.py', /^Line 3: The tag !Rain::Embed is unknown/, '\n    - pass'],
  ['a tag that CloudFormation excludes', '!!binary YQ==', /^Line 2: The tag !!binary/, 'YQ=='],
  ['two tags', '!Base64 !Sub a', /^Line 2: .*Fn::Base64: !Sub/, '\n    Fn::Base64: !Sub a'],
  ['a null item', '\n    - a\n    - null', /^Line 4: .*quote it/, '\n    - a\n    - "null"'],
  ['an unquoted dynamic reference', '{{resolve:ssm:a}}', /^Line 2: .*Quote/, '"{{resolve:ssm:a}}"'],
  ['an alias before its anchor', '[*a, &a b]', /^Line 2: .*&a.*earlier/, '[&a b, *a]'],
  ['an alias inside its anchor', '&a [*a]', /^Line 2: .*&a/, '[&a b, *a]'],
  ['an item that ends with a colon', '[arn:aws:s3:::, b]', /^Line 2: .*colon. Quote/, '["arn:aws:s3:::", b]'],
  ['a colon as a delimiter', '!Join [:, [a]]', /^Line 2: .*colon/, '!Join [":", [a]]'],
  ['an item of colons', '[a, ::]', /^Line 2: .*colon/, '[a, "::"]'],
  ['a merged scalar', '{ <<: a }', /^Line 2: .*must be a mapping/, '{ <<: { B: a } }'],
])('%s is rejected with its line, and accepted once it is corrected', (_, wrong, message, corrected) => {
  expect(() => readValue(wrong)).toThrow(message);
  expect(readValue(corrected)).toBeDefined();
});

describe('a repeated key', () => {
  test.each([
    ['YAML', 'Resources:\n  A: { B: first, C: first }\n  D: d\n  "A":\n    B: last\n'],
    ['JSON', '{ "Resources": {\n"A": { "B": "first", "C": "first" },\n"D": "d",\n"A": {\n"B": "last" } } }'],
  ])('in %s has its last value and lines, and a warning', (_, source) => {
    const { template, lines, warnings } = readTemplateFile(Buffer.from(source));

    expect(template.Resources).toEqual({ A: { B: 'last' }, D: 'd' });
    expect(['A', 'A/B', 'A/C'].map((path) => lines.get(`/Resources/${path}`))).toEqual([4, 5, undefined]);
    expect(warnings).toEqual([
      'Line 2: The key "A" is repeated in line 4. CloudFormation uses only the last value, and so does the check. ' +
        'Remove or rename one of the two.',
    ]);
  });

  test('keeps the anchors of its first value, and has one warning however many aliases lead to it', () => {
    const { template, warnings } = readTemplateFile(Buffer.from('Resources: [&a { B: &b 1, B: 2 }, *a, *b]'));

    expect(template.Resources).toEqual([{ B: 2 }, { B: 2 }, 1]);
    expect(warnings).toHaveLength(1);
  });

  test('has no warning if it is a merge key, or overrides a merged key', () => {
    const source = 'Resources:\n  <<: { A: x, B: x, C: x }\n  <<: { B: y, C: y }\n  C: own\n';

    expect(readTemplateFile(Buffer.from(source))).toMatchObject({
      template: { Resources: { A: 'x', B: 'y', C: 'own' } },
      warnings: [],
    });
  });
});

test('a value that would need megabytes of indentation is rejected until it is indented', () => {
  const write = (indent: string): string => `${' '.repeat(8000)}"a${`\n${indent}a`.repeat(8000)}"`;

  expect(() => readValue(write(''))).toThrow(/^Line 2: .*indentation/);
  expect(readValue(write('   '))).toHaveLength(16_001);
});

test('any number of values may have unindented lines', () => {
  expect(readValue('\n  - [a,\n"b\nc"]'.repeat(5000))).toEqual(Array(5000).fill(['a', 'b c']));
});

test.each<[string, (text: string) => string]>([
  ['values', (text) => `[&a ${text}${', *a'.repeat(400)}]`],
  ['keys', (text) => `[&a { ${text}: a }${', *a'.repeat(400)}]`],
  ['merged mappings', (text) => `[&a { b: ${text} }${', { <<: *a }'.repeat(400)}]`],
])('aliases may not repeat megabytes of %s', (_, repeat) => {
  expect(readValue(repeat('e'.repeat(2_400)))).toHaveLength(401);
  expect(() => readValue(repeat('e'.repeat(10_000)))).toThrow(/^Line 2: The aliases repeat over 3 MB/);
});

test.each(['a', '[]', '{}', ''])('aliases that repeat %j exponentially are rejected', (first) => {
  const levels = Array.from({ length: 60 }, (_, level) => `&a${level + 1} { b: *a${level}, c: *a${level} }`);

  expect(() => readValue(`[{ b: &a0 ${first} }, ${levels.join(', ')}]`)).toThrow(/^Line 2: The aliases repeat/);
});

test('a template may have thousands of aliases, also of values with aliases', () => {
  const values = readValue(`[&tag { Key: team }, &tags [*tag, *tag]${', *tags'.repeat(5000)}]`);

  expect(values).toHaveLength(5002);
});

test('a file with over 3 MB besides white space is rejected before its syntax error is found', () => {
  expect(() => readValue(`[${'é'.repeat(1_600_000)}`)).toThrow(/^The template has over 3 MB besides white space/);
});

test('comments count only towards the 3 MB, and white space never counts', () => {
  expect(() => readValue(`a # ${'e'.repeat(3_200_000)}`)).toThrow('Remove resources, comments or large values.');
  expect(readValue(`a${' '.repeat(1_000_000)}# ${'e'.repeat(3_100_000)}`)).toBe('a');
});

test.each([600, 100_000])('a value with %i levels is rejected', (levels) => {
  expect(() => readValue('['.repeat(levels) + ']'.repeat(levels))).toThrow('nested more than 500 levels deep');
});

test('a file may have 500 resources', () => {
  const readResources = (length: number) =>
    readTemplateFile(Buffer.from(`Resources:${Array.from({ length }, (_, n) => `\n  R${n}: { Type: A }`).join('')}`));

  expect(readResources(500).lines.has('/Resources/R499')).toBe(true);
  expect(() => readResources(501)).toThrow('Number of resources, 501, is greater than maximum allowed, 500');
});
