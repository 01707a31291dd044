import * as fs from 'node:fs';
import * as path from 'node:path';
import * as ts from 'typescript';
import { aPackage, bundle, invoke, listWarnings, returning } from './support';
import { aFolder, removeTemporaryFolders } from '../support';

afterAll(removeTemporaryFolders);

const SOURCE = { compilerOptions: { customConditions: ['source'] } };
const OTHER = { compilerOptions: { customConditions: ['other'] } };
const EXPORTS = { source: './src/index.ts', default: './dist/index.js' };

/** A workspace whose package `db` exports the name of the folder that it was loaded from. */
function aWorkspace(files: Record<string, string | object>): string {
  const all = {
    'packages/db/package.json': { name: 'db', type: 'module', exports: EXPORTS },
    'packages/db/src/index.ts': "export default 'src';",
    'packages/db/dist/index.js': "export default 'dist';",
    'app/handler.ts': returning('db'),
    ...files,
  };
  const toText = (value: string | object): string => (typeof value === 'string' ? value : JSON.stringify(value));
  const root = aFolder(Object.fromEntries(Object.entries(all).map(([name, value]) => [name, toText(value)])));
  fs.mkdirSync(path.join(root, 'node_modules'), { recursive: true });
  fs.symlinkSync(path.join(root, 'packages/db'), path.join(root, 'node_modules/db'));
  return path.join(root, 'app');
}

/** The name of the folder in which the TypeScript compiler finds `db`. */
function resolveWithTsc(app: string, tsconfig = ts.findConfigFile(app, fs.existsSync) ?? ''): string {
  const host = { ...ts.sys, onUnRecoverableConfigFileDiagnostic: () => {} };
  const { options = {} } =
    ts.getParsedCommandLineOfConfigFile(tsconfig, { module: ts.ModuleKind.NodeNext }, host) ?? {};
  const { resolvedModule } = ts.resolveModuleName('db', path.join(app, 'handler.ts'), options, ts.sys);
  return path.basename(path.dirname(resolvedModule?.resolvedFileName ?? ''));
}

test.each<[string, string, Record<string, string | object>]>([
  ['no conditions', 'dist', { 'tsconfig.json': {} }],
  ['a condition above the entry', 'src', { 'tsconfig.json': SOURCE }],
  [
    'a package that was never built',
    'src',
    { 'tsconfig.json': SOURCE, 'packages/db/package.json': { exports: { ...EXPORTS, default: './gone.js' } } },
  ],
  ['a nearer file without it', 'dist', { 'tsconfig.json': SOURCE, 'app/tsconfig.json': {} }],
  [
    'a BOM, comments and trailing commas',
    'src',
    { 'tsconfig.json': '\uFEFF{ // a\r\n"compilerOptions": { /* b */ "customConditions": ["source",], },\r\n}' },
  ],
  ['a chain', 'src', { 'app/tsconfig.json': { extends: '../a' }, 'a.json': { extends: './b.json' }, 'b.json': SOURCE }],
  ['a base beside a script', 'src', { 'tsconfig.json': { extends: './a' }, 'a.js': '', 'a.json': SOURCE }],
  [
    'a list of bases',
    'src',
    { 'tsconfig.json': { extends: ['./a', './b', './c'] }, 'a.json': OTHER, 'b.json': SOURCE, 'c.json': {} },
  ],
  ['an overridden base', 'dist', { 'tsconfig.json': { extends: './a', ...OTHER }, 'a.json': SOURCE }],
  [
    'a reset',
    'dist',
    { 'tsconfig.json': { extends: './a', compilerOptions: { customConditions: null } }, 'a.json': SOURCE },
  ],
  ['a missing base', 'src', { 'tsconfig.json': { extends: '@tsconfig/missing', ...SOURCE } }],
  ['a circular base', 'src', { 'tsconfig.json': { extends: './a', ...SOURCE }, 'a.json': { extends: './tsconfig' } }],
  [
    'a base in a package',
    'src',
    {
      'tsconfig.json': { extends: 'base' },
      ...aPackage('base', {}, { 'index.js': '', 'tsconfig.json': JSON.stringify(SOURCE) }),
    },
  ],
  [
    "a base in a package's tsconfig field",
    'src',
    {
      'tsconfig.json': { extends: 'base' },
      ...aPackage('base', { tsconfig: 'a.json' }, { 'a.json': JSON.stringify(SOURCE) }),
    },
  ],
  [
    'a condition whose file is missing',
    'dist',
    { 'tsconfig.json': SOURCE, 'packages/db/package.json': { exports: { ...EXPORTS, source: './gone.ts' } } },
  ],
])('the bundle has the file that tsc checks, with %s', (_, expected, files) => {
  const app = aWorkspace(files);

  expect([resolveWithTsc(app), invoke(bundle(app))]).toEqual([expected, expected]);
});

test('a JavaScript entry, or conditions in a referenced project, need the option tsconfig', () => {
  const compiled = aWorkspace({ 'tsconfig.json': SOURCE });
  fs.renameSync(path.join(compiled, 'handler.ts'), path.join(compiled, 'handler.js'));
  const app = aWorkspace({ 'tsconfig.json': { references: [{ path: './a.json' }] }, 'a.json': SOURCE });
  const tsconfig = path.join(app, '../a.json');

  expect([invoke(bundle(compiled)), invoke(bundle(compiled, { tsconfig }))]).toEqual(['dist', 'src']);
  expect([resolveWithTsc(app, tsconfig), invoke(bundle(app, { tsconfig }))]).toEqual(['src', 'src']);
});

test('an error in the source fails synthesis, although the old build could be bundled', () => {
  const app = aWorkspace({ 'tsconfig.json': SOURCE, 'packages/db/src/index.ts': 'export default (;' });

  expect(() => bundle(app)).toThrow('src/index.ts:1');
});

test('conditions that cause errors only in installed JavaScript are not applied, with a warning', () => {
  const exports = { source: './native.js', default: './index.js' };
  const code = { 'index.js': "export default 'usual';", 'native.js': "import typeof A from './a';" };
  const files = { ...aPackage('installed', { exports }, code), 'app/handler.ts': returning('installed') };

  const provider = bundle(aWorkspace({ ...files, 'tsconfig.json': SOURCE }));

  expect(provider.handlerHash).toBe(bundle(aWorkspace(files)).handlerHash);
  expect(listWarnings(provider)).toEqual([expect.stringContaining('come from their dist folders')]);
});

describe.each([
  ['a development build', 'other', { source: './other.js', default: './index.js' }],
  ['a source that was not published', 'usual', { source: './src/index.ts', default: './index.js' }],
  ["esbuild's condition module", 'usual', { module: './index.js', default: './other.js' }],
])('an installed package with %s', (_, expected, exports) => {
  // The default import of CommonJS depends on the importer's `type`, which esbuild drops for a path from a plugin.
  const code = {
    'index.js': "import common from './common.cjs';\nexport default common.default ?? common;",
    'common.cjs': "exports.__esModule = true;\nexports.default = 'usual';",
    'other.js': "export default 'other';",
  };
  const installed = aPackage('installed', { type: 'module', exports }, code);

  test('keeps the hash that it has without conditions', () => {
    const files = { ...installed, 'app/handler.ts': returning('installed') };

    expect(bundle(aWorkspace({ ...files, 'tsconfig.json': SOURCE })).handlerHash).toBe(
      bundle(aWorkspace(files)).handlerHash,
    );
  });

  test("does not keep the workspace's source out of the bundle", () => {
    const source = "import value from 'installed';\nexport default `src ${value}`;";
    const app = aWorkspace({ ...installed, 'tsconfig.json': SOURCE, 'packages/db/src/index.ts': source });

    expect(invoke(bundle(app))).toBe(`src ${expected}`);
  });
});
