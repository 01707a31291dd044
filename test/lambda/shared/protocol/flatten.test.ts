import { flatten } from '../../../../lambda/shared/protocol/flatten';
import { describeType } from '../../../../lambda/shared/values';

const FIX =
  'Return a string, number or boolean, a list of these, or a plain object. Encode binary data as base64, and other values as JSON.';

test('strings are sent as they are', () => {
  expect(flatten({ a: '', b: ' é\u0000\ud800 ' })).toEqual({ a: '', b: ' é\u0000\ud800 ' });
});

test('numbers and booleans are sent as strings', () => {
  expect(flatten({ port: 5432, zero: -0, tls: false, big: 1e21 })).toEqual({
    port: '5432',
    zero: '0',
    tls: 'false',
    big: '1e+21',
  });
});

test('a list of scalars is one list of strings, under its own name only', () => {
  expect(flatten({ Tokens: ['a', 1, true], none: [] })).toEqual({ Tokens: ['a', '1', 'true'], none: [] });
});

test('objects are flattened to dotted names', () => {
  expect(flatten({ roleArns: { x: 'arn', deep: { er: 1 } }, hosts: { list: ['a'] }, empty: {} })).toEqual({
    'roleArns.x': 'arn',
    'roleArns.deep.er': '1',
    'hosts.list': ['a'],
  });
});

test('null and undefined are omitted at every depth', () => {
  expect(flatten({ a: { b: null, c: undefined }, d: null, e: 'x' })).toEqual({ e: 'x' });
});

test('objects without a prototype, and names such as __proto__, are ordinary data', () => {
  const outputs = Object.assign(Object.create(null), JSON.parse('{"__proto__":"p","constructor":{"name":"c"}}'));

  expect(JSON.stringify(flatten(outputs))).toBe('{"__proto__":"p","constructor.name":"c"}');
});

test('an object that occurs twice is not circular', () => {
  const shared = { x: 1 };

  expect(flatten({ a: shared, b: shared })).toEqual({ 'a.x': '1', 'b.x': '1' });
});

test('an unsupported value is an error that names the output and the fix', () => {
  expect(() => flatten({ Tags: [{ Key: 'a' }] })).toThrow(
    new Error(`The output "Tags[0]" has an unsupported type: an object in a list, or a circular reference. ${FIX}`),
  );
});

test.each<[string, object, string, string]>([
  ['BigInt', { n: 1n }, 'n', 'bigint'],
  ['Buffer', { key: Buffer.from('x') }, 'key', 'Buffer'],
  ['Uint8Array', { a: { Payload: new Uint8Array([123, 125]) } }, 'a.Payload', 'Uint8Array'],
  ['Date', { at: new Date(0) }, 'at', 'Date'],
  ['Map', { map: new Map() }, 'map', 'Map'],
  ['Promise', { later: Promise.resolve() }, 'later', 'await'],
  ['function', { call: () => 1 }, 'call', 'function'],
  ['symbol', { s: Symbol('s') }, 's', 'symbol'],
  ['NaN', { n: NaN }, 'n', 'NaN'],
  ['Infinity', { n: Infinity }, 'n', 'Infinity'],
  ['a list in a list', { l: ['a', ['b']] }, 'l[1]', `: ${describeType([])}`],
  ['null in a list', { l: ['a', null] }, 'l[1]', 'null'],
  ['a hole in a list', { l: Object.assign([], { length: 1 }) }, 'l[0]', 'undefined'],
])('%s is an error that names the output and its type', (_case, outputs, name, type) => {
  expect(() => flatten(outputs)).toThrow(`"${name}"`);
  expect(() => flatten(outputs)).toThrow(type);
});

test('a circular object is an error that names the circular reference', () => {
  const outputs: Record<string, unknown> = { a: {} };
  Object.assign(outputs.a ?? {}, { back: outputs });

  expect(() => flatten(outputs)).toThrow('"a.back"');
});

test('two outputs with the same flattened name are an error', () => {
  expect(() => flatten({ 'a.b': 1, a: { b: 2 } })).toThrow(
    new Error('The output "a.b" occurs twice, because nested names are joined with dots. Rename one of them.'),
  );
});

test.each([[[1, 2]], ['ok'], [null], [7], [new Map()], [Promise.resolve()]])(
  'outputs that are %p are an error',
  (outputs) => {
    expect(() => flatten(outputs)).toThrow(
      new Error(`The outputs must be a plain object such as { name: value }, but got ${describeType(outputs)}.`),
    );
  },
);

test.each([
  [{ '': 1 }, ''],
  [{ 'a.': 1 }, 'a.'],
  [{ '.a': 1 }, '.a'],
  [{ 'a..b': 1 }, 'a..b'],
  [{ a: { '': 1 } }, 'a.'],
  [{ '': { a: 1 } }, '.a'],
])('%p: an empty name is an error', (outputs, key) => {
  expect(() => flatten(outputs)).toThrow(
    new Error(`The output "${key}" has an empty name, or an empty part between dots. Rename it.`),
  );
});
