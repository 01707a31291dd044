/** Handlers share one build of the AWS SDK only if that changes nothing. `minify: true` always gives one bundle. */
import * as fs from 'node:fs';
import * as path from 'node:path';
import { App, Stack } from 'aws-cdk-lib';
import { Template } from 'aws-cdk-lib/assertions';
import { aPackage, bundle, findStaged, invoke, listNotes, listWarnings } from './support';
import {
  DeployTask,
  EntryHandlerOptions,
  Job,
  ProviderHandler,
  ResourceProvider,
  TypedCustomResource,
} from '../../../src';
import { aFolder, aProject, aStack, removeTemporaryFolders } from '../support';

afterAll(removeTemporaryFolders);

const SDK_FILE = 'node_modules/bundled-aws-sdk.js';
const WHOLE: EntryHandlerOptions = { minify: true };
const RUNTIME = "import { defineHandler } from 'cdk-custom-resource-kit/runtime';";

const aClient = (location: string, code: string, manifest: object = {}): Record<string, string> =>
  aPackage(location, { main: 'main.js', sideEffects: false, ...manifest }, { 'main.js': code });

const PACKAGES = {
  ...aClient('@smithy/core', 'exports.Base = class {};'),
  ...aClient('@aws-sdk/client-a', "exports.a = 'a 1'; exports.A = class extends require('@smithy/core').Base {};"),
  ...aClient('@aws-sdk/client-b', "exports.b = 'unused client';"),
};

const A = "import { a, A } from '@aws-sdk/client-a';";

/** A handler that imports this library, and returns a value when it is called without a request. */
const returning = (value: string): string =>
  `${RUNTIME} globalThis.kept = defineHandler; export const handler = async () => ${value};`;

const aSource = (handler: string, files: Record<string, string> = {}): string =>
  aFolder({ ...PACKAGES, 'handler.ts': handler, ...files });

const sharesSdk = (provider: ResourceProvider): boolean => fs.existsSync(path.join(findStaged(provider), SDK_FILE));
const readSdk = (provider: ResourceProvider): string =>
  fs.readFileSync(path.join(findStaged(provider), SDK_FILE), 'utf8');

describe('handlers of one app', () => {
  function provide(folder: string, names: readonly string[], stack = aStack()): ResourceProvider[] {
    return names.map(
      (name) => new ResourceProvider(stack, name, { handler: ProviderHandler.fromEntry(path.join(folder, name, 'x')) }),
    );
  }

  const patchClient = (folder: string): void =>
    fs.appendFileSync(path.join(folder, 'node_modules/@aws-sdk/client-a/main.js'), "exports.a = 'patched';");

  const FILES = {
    'one/x.ts': A + returning('[1, a]'),
    'one/tsconfig.json': '{ "compilerOptions": { "strict": true } }',
    'two/x.ts': A + returning('[2, a]'),
    'three/x.ts': `${A} import { b } from '@aws-sdk/client-b';${returning('[a, b]')}`,
  };

  test('share a build if they import the same packages, from any folder', () => {
    const [folder, stack] = [aSource('', FILES), aStack()];
    const first = provide(folder, ['one'], stack);
    patchClient(folder);

    const later = provide(folder, ['two', 'three'], stack);

    expect([...first, ...later].map(invoke)).toEqual([
      [1, 'a 1'],
      [2, 'a 1'],
      ['patched', 'unused client'],
    ]);
  });

  test('have the assets that they have alone, in another checkout', () => {
    const [, , together] = provide(aSource('', FILES), ['three', 'one', 'two']);
    const [alone] = provide(aSource('', FILES), ['two']);

    expect(together?.handlerHash).toBe(alone?.handlerHash);
  });

  test('share nothing with the next app, which sees a patched package', () => {
    const folder = aSource(A + returning('a'));
    const before = bundle(folder);
    patchClient(folder);

    const after = bundle(folder);

    expect([before, after].map(invoke)).toEqual(['a 1', 'patched']);
    expect(after.handlerHash).not.toBe(before.handlerHash);
  });
});

describe('the shared file', () => {
  const withUnusedClient = (files: Record<string, string>): ResourceProvider =>
    bundle(
      aSource(`import { a } from './clients';${returning('a')}`, {
        'clients.ts': "export { a } from '@aws-sdk/client-a'; export { b } from '@aws-sdk/client-b';",
        ...files,
      }),
    );

  test('lacks a client that only unused code imports', () => {
    expect(readSdk(withUnusedClient({}))).not.toContain('unused client');
  });

  test('has such a package if it does not declare that it has no side effects', () => {
    const withEffects = aClient('@aws-sdk/client-b', "exports.b = 'unused client';", { sideEffects: undefined });

    expect(readSdk(withUnusedClient(withEffects))).toContain('unused client');
  });

  test('leaves no other file in the cloud assembly', () => {
    const provider = bundle(aSource(A + returning('a')));

    const names = fs.readdirSync(path.dirname(findStaged(provider)));

    expect(names.filter((name) => !name.startsWith('asset.'))).toEqual([]);
  });

  test('leaves a string that looks like an import as it is', () => {
    const provider = bundle(aSource(A + returning(`[a, 'require("@aws-sdk/client-a")']`)));

    expect([sharesSdk(provider), invoke(provider)]).toEqual([true, ['a 1', 'require("@aws-sdk/client-a")']]);
  });
});

describe('a handler gets one bundle', () => {
  const withHelper = (code: string): Record<string, string> => aPackage('helper', {}, { 'index.js': code });
  const HELPER = "import { value } from 'helper';";

  type Row = [name: string, handler: string, files: Record<string, string>, result: unknown];

  test.each<Row>([
    ['for top-level await', `${A} await 0;${returning('a')}`, {}, 'a 1'],
    ['for a dynamic import', returning("(await import('@aws-sdk/client-a')).a"), {}, 'a 1'],
    ['without an import of this library', `${A} export const handler = async () => a;`, {}, 'a 1'],
    [
      'if it imports a module that the SDK has, too',
      `${A} import { Base } from '@smithy/core';${returning('new A() instanceof Base')}`,
      {},
      true,
    ],
    [
      'if they have any other package in common',
      `${A} import { Base } from 'base';${returning('new A() instanceof Base')}`,
      {
        ...aClient('base', 'exports.Base = class {};'),
        ...aClient('@aws-sdk/client-a', "exports.A = class extends require('base').Base {};"),
      },
      true,
    ],
    [
      'if a package has its own version of a client',
      A + HELPER + returning('[a, value]'),
      {
        ...withHelper("export { a as value } from '@aws-sdk/client-a';"),
        ...aClient('helper/node_modules/@aws-sdk/client-a', "exports.a = 'a 2';"),
      },
      ['a 1', 'a 2'],
    ],
    [
      'if a package tries to load a client that is missing',
      A + HELPER + returning('[a, value]'),
      withHelper("try { require('@aws-sdk/client-c'); } catch { exports.value = 'missing'; }"),
      ['a 1', 'missing'],
    ],
    [
      'if it imports a file of a client',
      `import { version } from '@aws-sdk/client-a/package.json';${returning('version')}`,
      {},
      '1.0.0',
    ],
    [
      'if a package tries to load a file of a client',
      HELPER + returning('value'),
      withHelper("try { exports.value = require('@aws-sdk/client-a/package.json').version; } catch {}"),
      '1.0.0',
    ],
    ...['tsconfig.json', 'jsconfig.json'].map(
      (config): Row => [
        `if ${config} replaces a client`,
        A + returning('a'),
        {
          [config]: JSON.stringify({ compilerOptions: { paths: { '@aws-sdk/client-a': ['./fake.ts'] } } }),
          'fake.ts': "export const a = 'replaced';",
        },
        'replaced',
      ],
    ),
    ['if a client is an ES module', A + returning('a'), aClient('@aws-sdk/client-a', "export const a = 'es';"), 'es'],
  ])('%s', (_name, handler, files, result) => {
    const folder = aSource(handler, files);

    const provider = bundle(folder);

    expect(invoke(provider)).toEqual(result);
    expect(provider.handlerHash).toBe(bundle(folder, WHOLE).handlerHash);
  });

  test('without a warning about the settings above the cloud assembly', () => {
    const outdir = path.join(aFolder({ 'tsconfig.json': '{ "extends": "./missing.json" }' }), 'cdk.out');

    const provider = bundle(aSource(A + returning('a')), {}, {}, new Stack(new App({ outdir })));

    expect(listWarnings(provider).filter((warning) => warning.includes('esbuild'))).toEqual([]);
  });

  test('if it is a job', () => {
    const handler = ProviderHandler.fromEntry(path.join(aSource(A + returning('a')), 'handler'));

    const task = new DeployTask(aStack(), 'Seed', { job: Job.fromHandler(handler) });

    expect(fs.readdirSync(findStaged(task))).toEqual(['index.js', 'index.js.map']);
  });
});

// S3's client loads among stubs, and STS's does not.
describe.each(['S3', 'STS'])('with the real client for %s', (client) => {
  const PRELUDE = `import { ${client} } from '@aws-sdk/client-${client.toLowerCase()}';${RUNTIME}
    const client = new ${client}();
    const create = async () => client.destroy();
    const methods = { create, update: create, read: create, delete: create };`;

  function synthesize(provider: ResourceProvider): unknown {
    const stack = Stack.of(provider);
    new TypedCustomResource(stack, 'Key', {
      provider,
      resourceType: 'Custom::Key',
      properties: { name: 'a', size: 1 },
    });
    const template = JSON.stringify(Template.fromStack(stack, { skipCyclicalDependenciesCheck: true }));
    return [template.replaceAll(provider.handlerHash, ''), listWarnings(provider), listNotes(provider)];
  }

  test.each([
    "{ ...methods, replaceOn: ['name'] }",
    "{ ...methods, replaceOn: 'name,size'.split(',') }",
    "{ create, update: 'replace', delete: create }",
    "process.env.STRICT ? { ...methods, replaceOn: ['name'] } : methods",
  ])('%s has the template and the warnings of one bundle', (methods) => {
    const folder = aProject({ 'handler.ts': `${PRELUDE} export const handler = defineHandler(${methods});` });

    const [shared, whole] = [bundle(folder), bundle(folder, WHOLE)];

    expect([shared, whole].map(sharesSdk)).toEqual([true, false]);
    expect(synthesize(shared)).toEqual(synthesize(whole));
  });
});
