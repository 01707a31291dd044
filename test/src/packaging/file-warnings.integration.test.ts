import { execFileSync } from 'node:child_process';
import * as fs from 'node:fs';
import * as path from 'node:path';
import { aPackage, bundle, findStaged, listWarnings, returning } from './support';
import { DeployTask, EntryHandlerOptions, Job, ProviderHandler, ResourceProvider } from '../../../src';
import { aFolder, aStack, removeTemporaryFolders, ROOT, temporaryFolder, theOne } from '../support';

afterAll(removeTemporaryFolders);

const HANDLER = { 'handler.ts': 'export const handler = async () => `a\nb`;\n' };
const SQL = { 'sql/1.sql': 'select\n1;\n', 'sql/2.sql': 'select\n2;\n' };
const IMPORTER = { ...SQL, 'handler.ts': "import sql from './sql/1.sql';\nexport const handler = async () => sql;\n" };

const toCrlf = (files: Record<string, string>): Record<string, string> =>
  Object.fromEntries(Object.entries(files).map(([name, text]) => [name, text.replaceAll('\n', '\r\n')]));

const fromEntry = (options: EntryHandlerOptions) => (folder: string) =>
  ProviderHandler.fromEntry(path.join(folder, 'handler.ts'), options);

function declareJob(handler: ProviderHandler): { readonly version: unknown; readonly warnings: string[] } {
  const stack = aStack();
  const task = new DeployTask(stack, 'Task', { job: Job.fromHandler(handler) });
  const { version } = theOne(stack, 'Custom::DeployTask')[1];
  return { version, warnings: task.node.findAll().flatMap(listWarnings) };
}

describe('CRLF in a job', () => {
  test.each<[string, Record<string, string>, (folder: string) => ProviderHandler]>([
    ['files', { ...HANDLER, ...SQL }, fromEntry({ files: ['sql'] })],
    ['an imported text file', IMPORTER, fromEntry({ loader: { '.sql': 'text' } })],
    ['the sources of a source map', HANDLER, fromEntry({ sourceMap: true })],
    [
      'Python',
      { ...SQL, 'index.py': 'def handler(event, context):\n    pass\n' },
      (folder) => ProviderHandler.fromPython(path.join(folder, 'index.py')),
    ],
  ])('causes one warning if it changes the version: %s', (_, files, toHandler) => {
    const [lf, crlf] = [declareJob(toHandler(aFolder(files))), declareJob(toHandler(aFolder(toCrlf(files))))];

    expect(crlf.version).not.toEqual(lf.version);
    expect([lf.warnings, crlf.warnings]).toEqual([[], [expect.stringMatching(/CRLF.*The job runs again/)]]);
  });

  test('causes no warning in code, JSON, binary files or installed packages, which give the same version', () => {
    const converted = {
      'handler.ts': `import a from './a.json';\nconsole.log(a);\n${HANDLER['handler.ts']}`,
      'a.json': '{\n}\n',
    };
    const fixed = {
      'data/nul': '\0\r\n',
      'data/cr': '\r\r\n',
      ...aPackage('tool', {}, { 'index.js': '#!/usr/bin/env node\r\n' }),
    };
    const toHandler = fromEntry({ files: ['data'], nodeModules: ['tool'], minify: false });

    const crlf = declareJob(toHandler(aFolder({ ...toCrlf(converted), ...fixed })));

    expect(crlf).toEqual({ ...declareJob(toHandler(aFolder({ ...converted, ...fixed }))), warnings: [] });
  });

  test.each([
    ['Git converted the files', SQL],
    ['the files were committed with CRLF', toCrlf(SQL)],
  ])("the warning's steps give a checkout on Windows the version of Linux, if %s", (_, sql) => {
    const env = { ...process.env, GIT_CONFIG_GLOBAL: path.join(temporaryFolder(), 'none'), GIT_CONFIG_NOSYSTEM: '1' };
    const git = (cwd: string, ...args: string[]): unknown =>
      execFileSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@example.com', ...args], {
        cwd,
        env,
        stdio: 'pipe',
      });
    const cloneAsOnWindows = (repository: string): string => {
      const clone = temporaryFolder();
      git(clone, 'clone', '--config=core.autocrlf=true', repository, '.');
      return clone;
    };
    const declare = (folder: string) => declareJob(fromEntry({ files: ['sql'] })(folder));
    const origin = aFolder({ ...HANDLER, ...sql });
    for (const command of ['init', 'add .', 'commit -m first']) git(origin, ...command.split(' '));
    const checkout = cloneAsOnWindows(origin);
    const [warning = ''] = declare(checkout).warnings;
    const [line, ...commands] = [...warning.matchAll(/"(?:git )?(.*?)"/g)].map(([, quoted = '']) => quoted);

    fs.writeFileSync(path.join(checkout, '.gitattributes'), `${line}\r\n`);
    for (const step of [...commands, 'commit -m LF']) git(checkout, ...step.split(' '));

    expect(declare(cloneAsOnWindows(checkout))).toEqual(declare(aFolder({ ...HANDLER, ...SQL })));
    expect(fs.readFileSync(path.join(ROOT, 'docs/internals/packaging.md'), 'utf8')).toContain(`\n${line}\n`);
  });
});

test('CRLF in a provider causes a warning only for scripts', () => {
  const folder = aFolder(toCrlf({ ...HANDLER, ...SQL, 'bin/run': '#!/bin/sh\n', 'bin/seed.sh': 'true\n' }));
  const findCrlf = (files: string[]): string[] =>
    listWarnings(bundle(folder, { files })).filter((warning) => warning.includes('CRLF'));

  expect(findCrlf(['sql'])).toEqual([]);
  expect(findCrlf(['sql', 'bin'])).toEqual([
    expect.stringContaining(
      '2 files, such as bin/run, have CRLF line endings. Linux cannot run a script that has them. Add',
    ),
  ]);
});

test('a folder that often holds secrets is reported once', () => {
  const folder = aFolder({ ...HANDLER, 'db/.aws/config': '', 'db/.aws/credentials': '' });

  expect(listWarnings(bundle(folder, { files: ['db'] }))).toEqual([expect.stringContaining('code includes db/.aws,')]);
});

test('files that often hold secrets cause a warning, until only the others are listed', () => {
  const secret = ['db/.env', 'db/.env.local', 'db/.npmrc', 'db/id_rsa'];
  const others = ['db/.env.example', 'db/.env.test.sample', 'db/.environment', 'db/1.sql'];
  const folder = aFolder({ ...HANDLER, ...Object.fromEntries([...secret, ...others].map((name) => [name, ''])) });

  expect(listWarnings(bundle(folder, { files: ['db'] }))).toEqual(
    secret.map((name) => expect.stringContaining(`code includes ${name}, which often holds secrets`)),
  );
  expect(listWarnings(bundle(folder, { files: others }))).toEqual([]);
});

describe('a package in nodeModules', () => {
  const HIDDEN = { '.env': '', '.npmrc': '', '.aws/credentials': '' };
  const JOB = { 'handler.ts': returning('@shop/db') };
  const options = { nodeModules: ['@shop/db'] };

  function aWorkspace(files: Record<string, string>): string {
    const folder = aFolder(JOB);
    const linked = aFolder({ 'package.json': '{ "version": "1.0.0" }', 'index.js': '', ...files });
    fs.mkdirSync(path.join(folder, 'node_modules/@shop'), { recursive: true });
    fs.symlinkSync(linked, path.join(folder, 'node_modules/@shop/db'));
    return folder;
  }

  test('of the workspace is reported for such files, until they are moved or the package is bundled', () => {
    expect(listWarnings(bundle(aWorkspace(HIDDEN), options))).toEqual(
      ['.aws', '.env', '.npmrc'].map((name) => expect.stringContaining(`code includes node_modules/@shop/db/${name},`)),
    );
    expect(listWarnings(bundle(aWorkspace({}), options))).toEqual([]);

    const bundled = bundle(aWorkspace(HIDDEN));
    expect([listWarnings(bundled), fs.readdirSync(findStaged(bundled))]).toEqual([[], ['index.js', 'index.js.map']]);
  });

  test('from a registry stays whole, without a finding', () => {
    const provider = bundle(aFolder({ ...JOB, ...aPackage('@shop/db', {}, { 'index.js': '', ...HIDDEN }) }), options);

    expect(listWarnings(provider)).toEqual([]);
    expect(fs.readdirSync(path.join(findStaged(provider), 'node_modules/@shop/db'))).toContain('.env');
  });
});

test("a private key in a Python function's folder is reported, until it is excluded", () => {
  const entry = path.join(aFolder({ 'index.py': 'def handler(event, context): pass', 'keys/id_rsa': '' }), 'index.py');
  const addProvider = (exclude: string[]) =>
    new ResourceProvider(aStack(), 'Provider', { handler: ProviderHandler.fromPython(entry, { exclude }) });

  expect(listWarnings(addProvider([]))).toEqual([expect.stringMatching(/includes keys\/id_rsa,.*Add it to exclude/)]);

  const excluded = addProvider(['keys/id_rsa']);
  expect([listWarnings(excluded), fs.existsSync(path.join(findStaged(excluded), 'keys'))]).toEqual([[], false]);
});
