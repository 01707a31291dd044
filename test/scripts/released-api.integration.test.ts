/** The API comparison in test/released reports each kind of breaking change, and nothing else. */
import { spawnSync } from 'node:child_process';
import * as path from 'node:path';
import { compareAssemblies, type Assembly } from '../released/compare-jsii';
import { compareReports } from '../released/compare-typescript';
import { aFolder, removeTemporaryFolders } from '../src/support';

afterAll(removeTemporaryFolders);

const REQUEST = 'export interface Request { readonly id: string; readonly note?: string }';
const HIDDEN = 'export function serve(provider: Provider): void; interface Provider { readonly token: string }';

describe('TypeScript', () => {
  test.each<[string, string, string, string[]]>([
    [
      'a new required member',
      REQUEST,
      REQUEST.replace('}', '; owns(): boolean }'),
      ['Request.owns: required, and new'],
    ],
    [
      'one that is inherited',
      REQUEST,
      `${REQUEST.replace('{', 'extends Base {')} interface Base { readonly sentAt: Date }`,
      ['Request.sentAt: required, and new'],
    ],
    [
      'one of a type that is not exported',
      HIDDEN,
      HIDDEN.replace('}', '; attach(): void }'),
      ['Provider.attach: required, and new'],
    ],
    [
      'one of a type alias',
      'export type Options = { a: 1 };',
      'export type Options = { a: 1 } & { b: 1 };',
      ['Options.b: required, and new'],
    ],
    ['a member that became required', REQUEST, REQUEST.replace('?', ''), ['Request.note: required now']],
    ['a member that became optional', REQUEST, REQUEST.replace('id', 'id?'), ['Request.id: may be undefined now']],
    ['a removed member', REQUEST, REQUEST.replace('readonly id: string;', ''), ['Request.id: gone']],
    ['a removed export', REQUEST, REQUEST.replace('export ', ''), ['Request: gone']],
    ['a new parameter', HIDDEN, HIDDEN.replace(')', ', port: number)'), ['serve: takes more arguments']],
    [
      'a new parameter of a constructor',
      'export class Host { constructor(a?: 1); }',
      'export class Host { constructor(a: 1); }',
      ['Host: takes more arguments'],
    ],
  ])('%s is a breaking change', (_, before, now, faults) => {
    expect(compareReports(before, now)).toEqual(faults);
  });

  test.each([
    ['a new optional member', REQUEST, REQUEST.replace('{', 'extends Partial<{ owner: string }> {')],
    ['a new method of a class', 'export class Host { a(): void; }', 'export class Host { a(): void; b(): void; }'],
  ])('%s is not a breaking change', (_, before, now) => {
    expect(compareReports(before, now)).toEqual([]);
  });
});

const anAssembly = (provider: object = {}): Assembly => ({
  types: {
    'kit.IBase': { name: 'IBase', kind: 'interface', methods: [{ name: 'grant', abstract: true }] },
    'kit.IProvider': { name: 'IProvider', kind: 'interface', ...provider },
  },
});
const WITH_ATTACH = anAssembly({ methods: [{ name: 'attach', abstract: true }] });

test.each<[string, Assembly, string[]]>([
  ['a method', WITH_ATTACH, ['attach']],
  ['a property', anAssembly({ properties: [{ name: 'token', abstract: true }] }), ['token']],
  ['a base', anAssembly({ interfaces: ['kit.IBase', 'cdk.IResource'] }), ['grant', '(cdk.IResource)']],
  ['an optional property', anAssembly({ properties: [{ name: 'note', abstract: true, optional: true }] }), []],
])('jsii: if an interface gains %s, the members that implementations lack are reported', (_, now, names) => {
  expect(compareAssemblies(anAssembly(), now)).toEqual(names.map((name) => `IProvider.${name}: required, and new`));
});

test('the command reports each breaking change with its version, except those in gone.txt and new members of results', () => {
  const folder = aFolder({
    '0.1.0/api/local.d.ts.txt': `${REQUEST} export interface StackResult { a: 1 } export const old: 1;`,
    '0.1.0/api/gone.txt': 'local old: gone | on purpose\n',
    '0.1.0/api/jsii.json': JSON.stringify(anAssembly()),
    '0.2.0/api/local.d.ts.txt': 'export const old: 1;',
    '0.2.0/api/jsii.json': JSON.stringify(WITH_ATTACH),
    '0.3.0/api/jsii.json': JSON.stringify(WITH_ATTACH),
    'now/local.d.ts.txt': `${REQUEST.replace('}', '; b: 1 }')} export interface StackResult { a: 1; b: 1 }`,
    'now/jsii.json': JSON.stringify(WITH_ATTACH),
  });
  const files = ['now', 'now/jsii.json', '0.1.0/api', '0.2.0/api', '0.3.0/api'].map((name) => path.join(folder, name));

  const { status, stdout } = spawnSync(
    process.execPath,
    ['--import', 'tsx', path.join(__dirname, '../released/compare-api.ts'), ...files],
    { encoding: 'utf8' },
  );

  expect(status).toBe(1);
  expect(stdout.trimEnd().split('\n')).toEqual([
    '✗ 0.1.0: local Request.b: required, and new',
    '✗ 0.1.0: jsii IProvider.attach: required, and new',
    '✗ 0.2.0: local old: gone',
  ]);
});
