import * as fs from 'fs';
import os from 'os';
import * as path from 'path';
import { PropertyInjectors, Stack } from 'aws-cdk-lib';
import { Template } from 'aws-cdk-lib/assertions';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { startRegistry } from './registry';
import { aPackage, bundle, findStaged, invoke, listWarnings, returning } from './support';
import { readJson } from '../../../src/packaging/node/packages';
import { getDefaultChild } from '../../support/default-child';
import { aFolder, aStack, removeTemporaryFolders } from '../support';

afterAll(removeTemporaryFolders);

/** The start of a Linux library for x64. */
const ADDON = `${'\x7fELF'.padEnd(18, '\0')}>\0`;
const OPTIONS = { nodeModules: ['image'] };

const exporting = (value: string) => ({ 'index.js': `module.exports = ${value};` });
const listPackages = (staged: string): string[] => fs.readdirSync(path.join(staged, 'node_modules'));

test('a package is deployed with its files, and each package finds the version that it has in the project', () => {
  const folder = aFolder({
    'lib/handler.ts': returning('image'),
    'seeds/1.sql': '',
    ...aPackage(
      'image',
      { dependencies: { color: '1', font: '1' }, devDependencies: { linter: '1' } },
      {
        ...exporting("[require('fs').readFileSync(`${__dirname}/data`, 'utf8'), require('color'), require('font')]"),
        data: 'data',
      },
    ),
    ...aPackage('color', {}, exporting('"color 1"')),
    ...aPackage('font', { dependencies: { color: '2', image: '1' } }, exporting("require('color')")),
    ...aPackage('font/node_modules/color', { version: '2.0.0' }, exporting('"color 2"')),
    ...aPackage('linter', {}, {}),
  });

  const provider = bundle(path.join(folder, 'lib'), { ...OPTIONS, files: ['../seeds'] });

  expect(invoke(provider)).toEqual(['data', 'color 1', 'color 2']);
  expect(listPackages(findStaged(provider))).toEqual(['color', 'font', 'image']);
});

test("this library's manual is not deployed, and that of another package is", () => {
  const files = { ...exporting('1'), 'API.md': '', 'docs/README.md': '' };
  const folder = aFolder({
    'handler.ts': returning('image'),
    ...aPackage('image', { dependencies: { 'cdk-custom-resource-kit': '1' } }, files),
    ...aPackage('cdk-custom-resource-kit', {}, files),
  });

  const packages = path.join(findStaged(bundle(folder, OPTIONS)), 'node_modules');

  expect(fs.readdirSync(path.join(packages, 'cdk-custom-resource-kit'))).toEqual(['index.js', 'package.json']);
  expect(fs.readdirSync(path.join(packages, 'image'))).toEqual(['API.md', 'docs', 'index.js', 'package.json']);
});

test("the hash is the same with pnpm's links as with npm's folders, and changes with a package's file", () => {
  const createFiles = (prefix: string, color: string) => ({
    'handler.ts': returning('image'),
    ...aPackage(`${prefix}image`, { dependencies: { color: '1' } }, exporting("require('color')")),
    ...aPackage(`${prefix}color`, {}, exporting(color)),
  });
  const linked = aFolder(createFiles('.pnpm/image@1/node_modules/', '1'));
  fs.symlinkSync('.pnpm/image@1/node_modules/image', path.join(linked, 'node_modules/image'));

  const { handlerHash } = bundle(linked, OPTIONS);

  expect(handlerHash).toBe(bundle(aFolder(createFiles('', '1')), OPTIONS).handlerHash);
  expect(handlerHash).not.toBe(bundle(aFolder(createFiles('', '2')), OPTIONS).handlerHash);
});

describe('a package that a workspace has in several versions', () => {
  /** Each key is a folder that has a version. The handler returns those that its imports get. */
  function deploy(versions: Record<string, string>, importers: readonly string[]): [unknown, string[]] {
    const installed = Object.entries(versions).flatMap(([folder, version]) =>
      Object.entries(aPackage('image', { version }, exporting(`'${version}'`))).map(([name, code]) => [
        `${folder}/${name}`,
        code,
      ]),
    );
    const values = importers.map((one) => `require('../${one}/use.js')`);
    const root = aFolder({
      ...Object.fromEntries(installed),
      ...Object.fromEntries(importers.map((one) => [`${one}/use.js`, "module.exports = require('image');"])),
      'job/handler.ts': `export const handler = async (name = 'image') => [${values.join() || 'require(name)'}];`,
    });
    const provider = bundle(path.join(root, 'job'), OPTIONS);
    return [invoke(provider), listWarnings(provider)];
  }

  test.each<[string, Record<string, string>, string[], string]>([
    ["its importer's, if npm has hoisted another", { '.': '1.0.0', a: '2.0.0' }, ['a'], '2.0.0'],
    ["its importer's, if pnpm hides it from the entry", { a: '2.0.0' }, ['a'], '2.0.0'],
    ["the entry's, without an importer", { job: '1.0.0', a: '2.0.0' }, [], '1.0.0'],
    ["the entry's, if its importer finds none", { job: '1.0.0' }, ['a'], '1.0.0'],
  ])('has one version: %s', (_which, versions, importers, expected) => {
    expect(deploy(versions, importers)).toEqual([[expected], []]);
  });

  test.each([
    ["the entry's", '9.0.0', '9.0.0'],
    ['the highest, if none uses that of the entry', '1.0.0', '10.0.0'],
  ])('causes a warning if its importers disagree, and has %s', (_which, ofEntry, expected) => {
    expect(deploy({ job: ofEntry, a: '9.0.0', b: '10.0.0' }, ['a', 'b'])).toEqual([
      [expected, expected],
      [
        `nodeModules deploys "image" ${expected} for the whole bundle, but its importers disagree: ../a/use.js uses ` +
          '9.0.0, ../b/use.js uses 10.0.0. Install the same version for all of them, or use import type ' +
          'where a file needs only its types. ' +
          '[ack: cdk-custom-resource-kit:packageVersionsDiffer]',
      ],
    ]);
  });
});

describe('a package with a build for each platform', () => {
  const aBuild = (system: string, cpu: string) =>
    aPackage(`image-${system}-${cpu}`, { os: [system], cpu: [cpu] }, { 'index.js': '' });

  /** It was installed on macOS. npm gets the other builds from a folder instead of a registry. */
  function aMacProject(registry: string, extension = ''): string {
    const names = ['darwin-arm64', 'linux-arm64', 'linux-arm64-musl', 'linux-x64'].map((one) => `image-${one}`);
    const optionalDependencies = Object.fromEntries(names.map((one) => [one, `file:${registry}/${one}${extension}`]));
    return aFolder({
      'handler.ts': returning('image'),
      ...aPackage('image', { optionalDependencies }, exporting('1')),
      ...aBuild('darwin', 'arm64'),
    });
  }

  test("npm gets the build for the function's architecture, even if a blueprint sets that", () => {
    const stack = aStack();
    PropertyInjectors.of(stack).add({
      constructUniqueId: lambda.Function.PROPERTY_INJECTION_ID,
      inject: (props) => ({ architecture: lambda.Architecture.ARM_64, ...props }),
    });
    const registry = path.join(aFolder(aBuild('linux', 'arm64')), 'node_modules');

    const provider = bundle(aMacProject(registry), OPTIONS, {}, stack);

    expect(listPackages(findStaged(provider))).toEqual(['image', 'image-linux-arm64']);
  });

  test('a build that cannot be downloaded is an error', () => {
    expect(() => bundle(aMacProject(aFolder({}), '.tgz'), OPTIONS)).toThrow(
      /requires image-linux-x64@.* npm could not download it/,
    );
  });
});

describe("a build from the project's registry", () => {
  const NAME = '@images/linux-x64';
  let registry: Awaited<ReturnType<typeof startRegistry>>;
  beforeAll(async () => (registry = await startRegistry()));
  afterAll(() => registry.stop());
  afterEach(() => jest.restoreAllMocks());

  function listBuilds(version: string): string[] {
    const folder = aFolder({
      '.npmrc': `@images:registry=${registry.url}\nnoproxy=127.0.0.1\ncache=${registry.cache}\n`,
      'handler.ts': returning('image'),
      ...aPackage('image', { optionalDependencies: { [NAME]: version } }, exporting('1')),
    });
    const builds = path.join(findStaged(bundle(folder, OPTIONS)), 'node_modules/@images');
    return fs.readdirSync(builds).map((name) => `${name}@${readJson(path.join(builds, name, 'package.json')).version}`);
  }

  test("is found if it is newer than npm's cache, and runs no script", () => {
    const scripts = { install: 'exit 1' };
    registry.publish({ name: NAME, version: '1.0.0', scripts });
    expect(listBuilds('1.0.0')).toEqual(['linux-x64@1.0.0']);

    registry.publish({ name: NAME, version: '2.0.0', scripts });

    expect(listBuilds('2.0.0')).toEqual(['linux-x64@2.0.0']);
  });

  test("takes no dependency from the system's temporary folder, where other users can write", () => {
    registry.publish({ name: NAME, version: '3.0.0', optionalDependencies: { '@images/extra': '1' } });
    jest.spyOn(os, 'tmpdir').mockReturnValue(aFolder(aPackage('@images/extra', {}, {})));

    expect(listBuilds('3.0.0')).toEqual(['linux-x64@3.0.0']);
  });
});

describe('a package that was compiled during its installation', () => {
  const aNativeProject = (): string =>
    aFolder({
      'handler.ts': returning('image'),
      ...aPackage('image', {}, { ...exporting("() => require('./image.node')"), 'image.node': ADDON }),
    });

  test('cannot be bundled, and the error names the option that deploys it', () => {
    const folder = aNativeProject();

    expect(() => bundle(folder)).toThrow(
      'The package "image" has native code, which a bundle cannot contain. List it in nodeModules, or in ' +
        'externalModules if a layer provides it or the handler does not use it.',
    );
    expect(fs.existsSync(path.join(findStaged(bundle(folder, OPTIONS)), 'node_modules/image/image.node'))).toBe(true);
  });

  test('is rejected for another architecture', () => {
    expect(() => bundle(aNativeProject(), OPTIONS, { architecture: lambda.Architecture.ARM_64 })).toThrow(
      /is not built for Linux on arm64\. Synthesize on that platform, or put the package in a layer/,
    );
  });

  test('is rejected if the architecture is overridden later', () => {
    const { handlerFunction } = bundle(aNativeProject(), OPTIONS);

    getDefaultChild(handlerFunction, lambda.CfnFunction).addPropertyOverride('Architectures', ['arm64']);

    expect(() => Template.fromStack(Stack.of(handlerFunction))).toThrow('Set architecture as a prop instead.');
  });
});

test.each([
  [['image'], 'requires "image", but it is in no node_modules folder'],
  [['image@1'], 'must be the name of a package, but one is "image@1"'],
  [['@img/*'], 'must be the name of a package'],
  [['../image'], 'must be the name of a package'],
  ['image', 'must be a list of packages'],
])('nodeModules: %j is an error', (nodeModules, message) => {
  const folder = aFolder({ 'handler.ts': 'export const handler = () => 1;' });

  // @ts-expect-error JavaScript can pass a string
  expect(() => bundle(folder, { nodeModules })).toThrow(message);
});
