import { execFileSync } from 'node:child_process';
import * as fs from 'node:fs';
import * as path from 'node:path';
import { pathToFileURL } from 'node:url';
import { App, Stack } from 'aws-cdk-lib';
import { ProviderHandler, ResourceProvider } from '../../../src';
import { aFolder, aProject, aProvider, aStack, removeTemporaryFolders, temporaryFolder } from '../support';

afterAll(removeTemporaryFolders);

const ENTRY = 'app/hand lers#1/migrate.mjs';
const SQL = 'app/hand lers#1/sql';
const PROJECT = { [ENTRY]: 'export const handler = () => 1;', [`${SQL}/1.sql`]: 'one' };

function provide(project: string, files?: string[], entry = ENTRY): ResourceProvider {
  return aProvider(aStack(), { handler: ProviderHandler.fromEntry(path.join(project, entry), { files }) });
}

const hash = (contents: Record<string, string>, files = ['sql']): string =>
  provide(aFolder(contents), files).handlerHash;

function findAsset(provider: ResourceProvider): string {
  return path.join(App.of(provider)?.outdir ?? '', `asset.${provider.handlerHash}`);
}

function listAsset(provider: ResourceProvider): string[] {
  const asset = findAsset(provider);
  const names = fs.readdirSync(asset, { recursive: true, encoding: 'utf8' });
  return names.filter((name) => fs.lstatSync(path.join(asset, name)).isFile()).sort();
}

function call(file: string): unknown {
  const script = 'import(process.argv[1]).then((module) => console.log(JSON.stringify(module.handler())))';
  return JSON.parse(execFileSync(process.execPath, ['-e', script, pathToFileURL(file).href], { encoding: 'utf8' }));
}

describe.each([
  ['below the entry', 'sql'],
  ['outside its folder', '../../db/sql'],
  ['that is reached by a detour', '../../app/sql'],
])('a folder %s has the same path in the source and in the asset', (_, sql) => {
  const esModule = `import fs from 'node:fs';
    export const handler = () => [
      fs.readFileSync(import.meta.dirname + '/${sql}/1.sql', 'utf8'),
      fs.readFileSync(new URL('${sql}/1.sql', import.meta.url), 'utf8'),
    ];`;
  const commonJs = `const read = (file) => require('fs').readFileSync(file, 'utf8');
    exports.handler = () => [read(require('path').join(__dirname, '${sql}', '1.sql')), read(__dirname + '/${sql}/1.sql')];`;

  test.each([
    ['CommonJS', 'cjs', commonJs, 'index.js'],
    ['an ES module', 'mjs', esModule, 'index.js'],
    ['top-level await', 'mjs', `${esModule} await 0;`, 'index.mjs'],
  ])('with %s', (_format, extension, source, index) => {
    const entry = ENTRY.replace(/mjs$/, extension);
    const project = aFolder({ [entry]: source, [path.join(entry, '..', sql, '1.sql')]: 'one' });
    const asset = findAsset(provide(project, [sql], entry));

    expect(call(path.join(project, entry))).toEqual(['one', 'one']);
    fs.rmSync(project, { recursive: true });
    expect(call(path.join(asset, index))).toEqual(['one', 'one']);
  });
});

describe('the hash', () => {
  test('changes if a file is added, edited or renamed', () => {
    const { [ENTRY]: source } = PROJECT;
    const hashes = [
      hash(PROJECT, []),
      hash(PROJECT),
      hash(PROJECT, ['../hand lers#1/sql']),
      hash({ ...PROJECT, [`${SQL}/2.sql`]: '' }),
      hash({ ...PROJECT, [`${SQL}/1.sql`]: 'two' }),
      hash({ [ENTRY]: source, [`${SQL}/01.sql`]: 'one' }),
      hash({ ...PROJECT, [`${SQL}/world.map`]: 'a' }),
      hash({ ...PROJECT, [`${SQL}/world.map`]: 'b' }),
    ];

    expect(new Set(hashes).size).toBe(hashes.length);
  });

  test('does not depend on how the files are listed', () => {
    const project = aFolder({ ...PROJECT, [`${SQL}/2.sql`]: 'two' });
    const link = path.join(temporaryFolder(), 'link');
    fs.symlinkSync(project, link);
    const lists = [
      ['sql'],
      ['./sql/2.sql', 'sql/1.sql', 'sql/'],
      [path.join(project, SQL)],
      [path.join(link, SQL)],
      [pathToFileURL(path.join(project, SQL)).href],
    ];

    expect(new Set(lists.map((files) => provide(project, files).handlerHash)).size).toBe(1);
  });

  test('does not depend on junk files, empty folders, modes or the names of the folders above the entry', () => {
    const junk = ['.DS_Store', '._1.sql', 'Thumbs.db', '1.sql~', '.1.sql.swp', '#1.sql#', '.git/HEAD'];
    const project = aFolder({
      'clone/migrate.mjs': PROJECT[ENTRY],
      'db/1.sql': 'one',
      ...Object.fromEntries(junk.map((name) => [`db/${name}`, 'junk'])),
    });
    fs.symlinkSync('user@host.123', path.join(project, 'db/.#1.sql'));
    fs.mkdirSync(path.join(project, 'db/empty'));
    fs.chmodSync(path.join(project, 'db/1.sql'), 0o700);
    const provider = provide(project, ['../db'], 'clone/migrate.mjs');

    expect(provider.handlerHash).toBe(hash({ ...PROJECT, 'app/db/1.sql': 'one' }, ['../db']));
    expect(listAsset(provider)).toEqual(['clone/index.js', 'clone/index.js.map', 'db/1.sql', 'index.js']);
  });
});

test('everyone can read the files, and run the programs', () => {
  const project = aFolder({ ...PROJECT, [`${SQL}/run`]: '#!/bin/sh', [`${SQL}/tool`]: '\x7fELF' });
  fs.chmodSync(path.join(project, SQL, '1.sql'), 0o600);
  const asset = findAsset(provide(project, ['sql']));
  const readMode = (name: string): string =>
    fs
      .statSync(path.join(asset, 'sql', name))
      .mode.toString(8)
      .slice(-3);

  expect(['1.sql', 'run', 'tool'].map(readMode)).toEqual(['644', '755', '755']);
});

test('symbolic links are replaced with what they point to', () => {
  const project = aFolder({ ...PROJECT, 'shared/2.sql': 'two' });
  fs.symlinkSync(path.join(project, 'shared'), path.join(project, SQL, 'shared'));
  fs.symlinkSync('1.sql', path.join(project, SQL, 'latest.sql'));

  expect(listAsset(provide(project, ['sql']))).toEqual(expect.arrayContaining(['sql/latest.sql', 'sql/shared/2.sql']));
});

test('an external package can be shipped', () => {
  const project = aFolder({
    'app/migrate.mjs': "import native from 'native'; export const handler = () => native;",
    'node_modules/native/index.js': 'module.exports = 7;',
  });
  const options = { externalModules: ['native'], files: ['../node_modules/native'] };
  const handler = ProviderHandler.fromEntry(path.join(project, 'app/migrate.mjs'), options);

  expect(call(path.join(findAsset(aProvider(aStack(), { handler })), 'index.js'))).toBe(7);
});

describe('the load check', () => {
  const load = (source: string): Stack => {
    const project = aProject({
      'app/migrate.ts': `import * as fs from 'node:fs';
        import * as path from 'node:path';
        import { defineHandler } from 'cdk-custom-resource-kit/runtime';
        ${source}
        export const handler = defineHandler({ create() {}, update() {}, delete() {}, poll() {} });`,
      'db/settings.json': '{ "isReady": true }',
    });
    return Stack.of(provide(project, ['../db'], 'app/migrate.ts'));
  };

  test('gets past a handler that reads its files while it loads', () => {
    const source = `const [name] = fs.readdirSync(path.join(__dirname, '../db'));
      if (!JSON.parse(fs.readFileSync(new URL('../db/' + name, import.meta.url))).isReady) throw new Error();`;

    expect(() => load(source)).toThrow('requires totalTimeout');
  });

  test('reads no other file', () => {
    const other = JSON.stringify(path.join(aFolder({ 'other.txt': 'private' }), 'other.txt'));

    expect(() => load(`if (String(fs.readFileSync(${other})) === 'private') throw new Error();`)).toThrow(
      'totalTimeout',
    );
  });
});

describe('synthesis fails', () => {
  test.each<[string, unknown, RegExp, Record<string, string>?]>([
    ['for a missing path', ['seeds'], /Stack\/Provider: files contains "seeds", but .*seeds does not exist\. Correct/],
    ['for a pattern', ['sql/*.sql'], /Patterns are not supported/],
    ['for backslashes', ['sql\\1.sql'], /forward slashes/],
    ['for a path from the working directory', ['LICENSE'], /so write "\.\.\/.*LICENSE"/],
    ['for a folder without files', ['seeds'], /has no files/, { [`${SQL}/../seeds/.DS_Store`]: '' }],
    ["for the entry's folder", ['.'], /contains the entry itself/],
    ['for a path outside the project', ['/dev/null'], /shares no folder/],
    ['for a string', 'sql', /must be a list/],
    ['for a token', [new Stack().region], /one is a token/],
    ["for the bundle's name", ['Index.js'], /needs the name index\.js/, { [`${SQL}/../Index.js`]: '' }],
    ['for a name that Lambda would load instead', ['../index'], /needs the name index /, { 'app/index/a': '' }],
    ['for a module type', ['../package.json'], /as an ES module/, { 'app/package.json': '{ "type": "module" }' }],
  ])('%s', (...[, files, error, more]) => {
    expect(() => provide(aFolder({ ...PROJECT, ...more }), files as string[])).toThrow(error);
  });

  test.each([
    ['missing.sql', /broken symbolic link/],
    ['..', /sql.link is a symbolic link that leads to a folder above it/],
  ])('for a symbolic link to %s', (target, error) => {
    const project = aFolder(PROJECT);
    fs.symlinkSync(target, path.join(project, SQL, 'link'));

    expect(() => provide(project, ['sql'])).toThrow(error);
  });

  test('for more than Lambda accepts', () => {
    const project = aFolder(PROJECT);
    fs.truncateSync(path.join(project, SQL, '1.sql'), 251 * 1024 * 1024);

    expect(() => provide(project, ['sql'])).toThrow("Lambda's limit");
  });
});
