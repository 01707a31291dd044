import * as fs from 'fs';
import * as path from 'path';
import { aPackage, bundle, invoke, listWarnings, returning } from './support';
import { DeployTask, EntryHandlerOptions, Job, ProviderHandler } from '../../../src';
import { aFolder, aProject, aStack, removeTemporaryFolders } from '../support';

afterAll(removeTemporaryFolders);

describe('compiled files beside their sources', () => {
  test('a TypeScript file imports the sources, at every depth and through paths', () => {
    const folder = aFolder({
      'tsconfig.json': '{ "compilerOptions": { "paths": { "~/*": ["./lib/*"] } } }',
      'handler.ts': returning('./a.js'),
      'a.js': 'export default "stale";',
      'a.ts': "import b from './b.mjs';\nimport c from '~/c.js';\nexport default `a ${b} ${c}`;",
      'b.mjs': 'export default "stale";',
      'b.mts': 'export default "b";',
      'lib/c.js': 'export default "stale";',
      'lib/c.ts': 'export default "c";',
    });

    expect(invoke(bundle(folder))).toBe('a b c');
  });

  test('a compiled file that lacks a new export is no error, and does not change the hash', () => {
    const sources = { 'handler.ts': returning('./a.js'), 'a.ts': 'export default "a";' };

    const withCompiled = bundle(aFolder({ ...sources, 'a.js': 'export const old = 1;' }));

    expect(withCompiled.handlerHash).toBe(bundle(aFolder(sources)).handlerHash);
  });

  test('a JavaScript file imports the file that it names, with a warning if the source is newer', () => {
    const folder = aFolder({ 'handler.mjs': returning('./a.js'), 'a.ts': '', 'a.js': 'export default "compiled";' });
    expect(listWarnings(bundle(folder))).toEqual([]);
    fs.utimesSync(path.join(folder, 'a.js'), 0, 0);

    const provider = bundle(folder);

    expect(invoke(provider)).toBe('compiled');
    expect(listWarnings(provider)).toEqual([expect.stringContaining('contains a.js, which is older than a.ts')]);
  });
});

describe("a package's imports", () => {
  const aBuilder = (manifest: object, code: string, others: object = {}): string =>
    aFolder({ 'handler.ts': returning('builder'), ...aPackage('builder', manifest, { 'index.js': code }), ...others });
  const DRIVERS = "const drivers = [() => require('mysql'), () => import('oracledb'), () => require('driver')];";
  const DRIVER = aPackage('driver', {}, { 'index.js': 'module.exports = "connected";' });

  test.each<EntryHandlerOptions>([{}, { externalModules: ['mysql', 'oracledb'] }])(
    'optional ones that are not installed cause no error or warning: %j',
    (options) => {
      const manifest = { peerDependencies: { mysql: '*' }, peerDependenciesMeta: { mysql: { optional: true } } };

      const provider = bundle(aBuilder(manifest, `${DRIVERS} module.exports = drivers.at(-1)();`, DRIVER), options);

      expect([invoke(provider), listWarnings(provider)]).toEqual(['connected', []]);
    },
  );

  test.each([
    ['a dependency', { dependencies: { mysql: '*' } }, "module.exports = () => require('mysql');"],
    ['a static import', {}, "export { default } from 'mysql';"],
  ])('%s that is not installed is an error', (_what, manifest, code) => {
    expect(() => bundle(aBuilder(manifest, code))).toThrow(/Install the missing package.*\n.*"mysql"/);
  });

  test('a file that it loads with createRequire is bundled', () => {
    const code = "import { createRequire } from 'module';\nexport default createRequire(import.meta.url)('./big.cjs');";

    const provider = bundle(aBuilder({}, code, { 'node_modules/builder/big.cjs': 'module.exports = "big";' }));

    expect(invoke(provider)).toBe('big');
  });
});

describe("a job's handler", () => {
  const aTask = (folder: string, options?: EntryHandlerOptions): DeployTask =>
    new DeployTask(aStack(), 'Task', {
      job: Job.fromHandler(ProviderHandler.fromEntry(path.join(folder, 'handler'), options)),
    });

  test.each([
    ["new Error('Failed query', { cause: new Error('no such table') })", 'no such table: Failed query'],
    ["new Error('1.sql: no such table', { cause: new Error('no such table') })", '1.sql: no such table'],
    ["new AggregateError([new Error('ECONNREFUSED')])", 'ECONNREFUSED'],
    ["((error) => Object.assign(error, { cause: error }))(new Error('loop'))", 'loop'],
  ])('%s is reported with its cause, once', (error, message) => {
    expect(invoke(aTask(aFolder({ 'handler.ts': `export const handler = async () => { throw ${error}; };` })))).toBe(
      message,
    );
  });

  test('its files are ES modules if they are in the project', () => {
    const folder = aFolder({
      'package.json': '{ "type": "module" }',
      'lib/handler.ts':
        'const file = `${import.meta.dirname}/../steps/1.js`;\nexport const handler = async () => (await import(file)).up;',
      'steps/1.js': 'export const up = "up";',
    });

    expect(invoke(aTask(path.join(folder, 'lib'), { files: ['../steps'] }))).toBe('up');
  });

  test('a handler from defineHandler is rejected', () => {
    const folder = aProject({
      'handler.ts': `import { defineHandler } from 'cdk-custom-resource-kit/runtime';
        export const handler = defineHandler({ apply: async () => {} });`,
    });

    expect(() => aTask(folder)).toThrow(/^Stack\/Task\/Job: .* uses defineHandler, but a job receives its payload/);
  });

  test.each([
    ['handler.ts', 'export const main = async () => {};'],
    ['handler.js', 'exports.main = async () => {};'],
  ])('a missing export of %s is rejected', (name, code) => {
    expect(() => aTask(aFolder({ [name]: code }))).toThrow('Add that export, or set exportName.');
  });
});

test('an external @smithy package gets a warning, and loads once it is removed from externalModules', () => {
  const folder = aFolder({
    'handler.ts': returning('@smithy/signer'),
    ...aPackage('@smithy/signer', {}, { 'index.js': 'module.exports = "found";' }),
  });

  const external = bundle(folder, { externalModules: ['@aws-sdk/*', '@smithy/*'] });
  const bundled = bundle(folder, { externalModules: ['@aws-sdk/*'] });

  expect(listWarnings(external)).toEqual([expect.stringContaining('"@smithy/signer" is not in the Lambda runtime')]);
  expect([listWarnings(bundled), invoke(bundled)]).toEqual([[], 'found']);
});
