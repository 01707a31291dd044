/** Where packages come from, with the real uv and pip. indexes.py serves a private index, and stands in for PyPI. */
import { ChildProcess, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync, renameSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { createInterface } from 'node:readline';
import { App } from 'aws-cdk-lib';
import { buildWheel, PYTHON } from './support';
import { ProviderHandler, ResourceProvider } from '../../../src';
import { aFolder, aStack, removeTemporaryFolders, temporaryFolder } from '../../src/support';

const TOKEN = 's3cret-t0ken';
const UV = join(dirname(PYTHON), 'uv');
const PROJECT = '[project]\nname = "a"\nversion = "1"\nrequires-python = ">=3.10"\ndependencies = ["company-utils"]\n';
const REQUIREMENTS = { 'requirements.txt': 'company-utils==1.0' };

let server: ChildProcess;
let certificates: string;
/** The public index is the proxy that stands in for PyPI, and also a mirror of it. */
let proxy: string;
let privateIndex: string;

beforeAll(async () => {
  certificates = temporaryFolder();
  const child = spawn(PYTHON, [join(__dirname, 'indexes.py'), certificates, TOKEN], {
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  server = child;
  const [publicPort, privatePort] = (await readLine(child.stdout)).split(' ');
  proxy = `http://127.0.0.1:${publicPort}`;
  privateIndex = `http://user:${TOKEN}@127.0.0.1:${privatePort}/simple`;
});
afterEach(() => void jest.restoreAllMocks());
afterAll(() => {
  server.kill();
  removeTemporaryFolders();
});

async function readLine(input: NodeJS.ReadableStream): Promise<string> {
  const [line] = await once(createInterface({ input }), 'line');
  return line;
}

/** Replaces the environment with that of a new machine, and returns the home folder. */
function useMachine(installers: readonly ('uv' | 'pip')[], variables: Record<string, string> = {}): string {
  const home = aFolder({ '.config/pip/pip.conf': '' });
  if (installers.includes('uv')) symlinkSync(UV, join(home, 'uv'));
  const options = installers.includes('pip') ? '' : '-S';
  writeFileSync(join(home, 'python3'), `#!/bin/sh\nexec "${PYTHON}" ${options} "$@"\n`, { mode: 0o755 });
  const ca = join(certificates, 'ca.pem');
  jest.replaceProperty(process, 'env', {
    ...{ PATH: home, HOME: home, XDG_CONFIG_HOME: join(home, '.config'), XDG_CACHE_HOME: join(home, '.cache') },
    ...{ HTTPS_PROXY: proxy, SSL_CERT_FILE: ca, PIP_CERT: ca, UV_PYTHON: PYTHON, UV_PYTHON_DOWNLOADS: 'never' },
    ...variables,
  });
  return home;
}

function configurePip(home: string, settings: string): void {
  writeFileSync(join(home, '.config/pip/pip.conf'), settings);
}

function aHandler(files: Record<string, string>): string {
  return aFolder({ 'index.py': 'from custom_resource_kit import Handler\nhandler = Handler()', ...files });
}

/** Returns the folder of a handler in a workspace. */
function aMember(root: string, files: Record<string, string>): string {
  const workspace = aFolder({ 'pyproject.toml': `${root}\n[tool.uv.workspace]\nmembers = ["u*"]` });
  renameSync(aHandler(files), join(workspace, 'user'));
  return join(workspace, 'user');
}

function runUv(cwd: string, command: string, variables: Record<string, string> = {}): void {
  execFileSync(UV, [...command.split(' '), '--quiet'], { cwd, env: { ...process.env, ...variables } });
}

function assignIndex(): string {
  const index = `[[tool.uv.index]]\nname = "company"\nurl = "${privateIndex}"\nexplicit = true\n`;
  return `${PROJECT}[tool.uv.sources]\ncompany-utils = { index = "company" }\n${index}`;
}

/** Returns which package is deployed and the warnings, or the error. Checks that the token is in none of them. */
function deploy(folder: string): string {
  const outcome = synthesize(folder);
  const cache = process.env.XDG_CACHE_HOME ?? '';
  const names = statSync(cache, { throwIfNoEntry: false }) ? readdirSync(cache, { recursive: true }) : [];
  expect([outcome, ...names].join('\n')).not.toContain(TOKEN);
  return outcome;
}

function synthesize(folder: string): string {
  let provider: ResourceProvider;
  try {
    provider = new ResourceProvider(aStack(), 'Provider', {
      handler: ProviderHandler.fromPython(join(folder, 'index.py')),
    });
  } catch (error) {
    return String(error);
  }
  const asset = join(App.of(provider)?.outdir ?? '', `asset.${provider.handlerHash}`);
  const files = readdirSync(asset, { recursive: true, encoding: 'utf8' }).map((name) => join(asset, name));
  expect(files.filter((file) => statSync(file).isFile() && readFileSync(file).includes(TOKEN))).toEqual([]);
  provider.node.validate();
  const list = (level: string) => provider.node.metadata.filter(({ type }) => type === level).map(({ data }) => data);
  const errors = list('aws:cdk:error').map((error) => `error: ${error}`);
  return [readFileSync(join(asset, 'company_utils.py'), 'utf8'), ...list('aws:cdk:warning'), ...errors].join('\n');
}

describe('the private package is deployed if its index is named in', () => {
  test('PIP_INDEX_URL, once its token is valid', () => {
    useMachine(['uv', 'pip'], { PIP_INDEX_URL: privateIndex.replace(TOKEN, `${TOKEN}-expired`) });
    expect(deploy(aHandler(REQUIREMENTS))).toContain("credentials of pip's index");

    process.env.PIP_INDEX_URL = privateIndex;
    expect(deploy(aHandler(REQUIREMENTS))).toBe('private');
  });

  test('pip.conf and then uv.toml, although the cache has the public one', () => {
    const home = useMachine(['uv', 'pip']);
    expect(deploy(aHandler(REQUIREMENTS))).toBe('public');

    configurePip(home, `[global]\r\nquiet = 1\r\n[install]\r\nindex-url = ${privateIndex}\r\n`);
    expect(deploy(aHandler(REQUIREMENTS))).toBe('private');

    configurePip(home, '');
    expect(deploy(aHandler({ ...REQUIREMENTS, 'uv.toml': `[[index]]\nurl = "${privateIndex}"` }))).toBe('private');
  });

  test('a file that the requirements include', () => {
    useMachine(['uv']);

    expect(deploy(aHandler({ 'requirements.txt': '-r a.txt\ncompany-utils', 'a.txt': `-i ${privateIndex}` }))).toBe(
      'private',
    );
  });

  test('tool.uv.sources, with and without uv.lock', () => {
    useMachine(['uv']);
    const folder = aHandler({ 'pyproject.toml': assignIndex() });
    expect(deploy(folder)).toBe('private');

    runUv(folder, 'lock');
    expect(deploy(folder)).toBe('private');
  });

  test('a member of a locked workspace, which also has a local wheel', () => {
    useMachine(['uv']);
    const project = assignIndex()
      .replace('["company-utils"]', '["company-utils", "shared"]')
      .replace('[tool.uv.sources]', '$&\nshared = { path = "../shared-1-py3-none-any.whl" }');
    const workspace = aFolder({ 'pyproject.toml': '[tool.uv.workspace]\nmembers = ["user"]' });
    renameSync(aHandler({ 'pyproject.toml': project }), join(workspace, 'user'));
    buildWheel(workspace);
    runUv(workspace, 'lock');

    expect(deploy(join(workspace, 'user'))).toBe('private');
  });

  test("tool.uv.sources, and in pip's settings too", () => {
    useMachine(['uv', 'pip'], { PIP_INDEX_URL: privateIndex });

    expect(deploy(aHandler({ 'pyproject.toml': assignIndex() }))).toBe('private');
  });

  test("an inline source of the workspace's root", () => {
    useMachine(['uv', 'pip'], { PIP_INDEX_URL: privateIndex });
    const index = `index = [{ name = "company", url = "${privateIndex}", explicit = true }]`;
    const root = `[tool.uv]\nsources = { company-utils = { index = "company" } }\n${index}`;

    expect(deploy(aMember(root, { 'pyproject.toml': PROJECT }))).toBe('private');
  });

  test.each([
    ['PIP_CONFIG_FILE', '[global]\nindex-url = URL'],
    ['UV_CONFIG_FILE', 'index-url = "URL"'],
  ])('a %s that is relative to the working directory', (name, text) => {
    const file = join(aFolder({ 'settings.toml': text.replace('URL', privateIndex) }), 'settings.toml');
    // From the handler's folder, a path that only leads upward could reach the same file.
    useMachine(['uv', 'pip'], { [name]: `test/../${relative('.', file)}` });

    expect(deploy(aHandler(REQUIREMENTS))).toBe('private');
  });

  test("a source of a workspace's member, without uv.lock", () => {
    useMachine(['uv']);

    expect(deploy(aMember('', { 'pyproject.toml': assignIndex() }))).toBe('private');
  });

  test('only uv.lock, once uv has the credentials', () => {
    useMachine(['uv']);
    const folder = aHandler({ 'pyproject.toml': PROJECT });
    runUv(folder, 'lock --no-cache', { UV_DEFAULT_INDEX: privateIndex });
    expect(deploy(folder)).toMatch(/has denied access.*UV_DEFAULT_INDEX/);

    process.env.UV_DEFAULT_INDEX = privateIndex;
    expect(deploy(folder)).toBe('private');
  });
});

describe('synthesis fails instead of using PyPI, until the fix is applied', () => {
  test('if only uv.toml names the index, and uv is missing', () => {
    useMachine(['pip']);
    const folder = aHandler({ ...REQUIREMENTS, 'uv.toml': `index-url = "${privateIndex}"` });
    expect(deploy(folder)).toMatch(
      /^Error: Stack\/Provider: pip would install \S+ from PyPI, and ignore the index at http:\/\/127\.0\.0\.1:\d+ \(from \S+uv\.toml\)\. A public package could take the place of a private one\. Set PIP_INDEX_URL to the URL of that index\.$/,
    );

    process.env.PIP_INDEX_URL = privateIndex;
    expect(deploy(folder)).toBe('private');
  });

  test('if only pip.conf names the index, and pip is missing', () => {
    configurePip(useMachine(['uv']), `[global]\nextra-index-url =\n  ${privateIndex}`);
    const folder = aHandler(REQUIREMENTS);
    expect(deploy(folder)).toMatch(/uv would install .* from PyPI.*pip\.conf.*UV_INDEX/);

    process.env.UV_INDEX = privateIndex;
    expect(deploy(folder)).toBe('private');
  });

  test('if a pip.conf beside the requirements names the index, where pip does not look', () => {
    useMachine(['uv']);
    const folder = aHandler({ ...REQUIREMENTS, 'pip.conf': `[global]\nindex-url = ${privateIndex}` });
    expect(deploy(folder)).toMatch(/from PyPI.*pip\.conf.*UV_DEFAULT_INDEX/);

    process.env.UV_DEFAULT_INDEX = privateIndex;
    expect(deploy(folder)).toBe('private');
  });

  test('if the requirements name PyPI, as an export of Pipenv does', () => {
    useMachine(['uv', 'pip'], { PIP_INDEX_URL: privateIndex });
    const aPipenvHandler = (url: string): string => aHandler({ 'requirements.txt': `-i ${url}\ncompany-utils` });

    expect(deploy(aPipenvHandler('https://pypi.org/simple'))).toMatch(/from PyPI.*Change --index-url/);
    expect(deploy(aPipenvHandler(privateIndex))).toBe('private');
  });

  test('if an export of uv.lock has lost its index', () => {
    useMachine(['uv']);
    const folder = aHandler({ 'pyproject.toml': assignIndex() });
    runUv(folder, 'export --no-emit-project -o requirements.txt');
    expect(deploy(folder)).toMatch(/from PyPI.*uv\.lock.*UV_DEFAULT_INDEX/);

    process.env.UV_DEFAULT_INDEX = privateIndex;
    expect(deploy(folder)).toBe('private');
  });

  test('if requirements.txt was compiled from a project with an explicit source', () => {
    useMachine(['uv']);
    const folder = aHandler({ ...REQUIREMENTS, 'pyproject.toml': assignIndex() });
    expect(deploy(folder)).toMatch(/from PyPI.*pyproject\.toml.*UV_INDEX/);

    process.env.UV_INDEX = privateIndex;
    expect(deploy(folder)).toBe('private');
  });

  test.each([
    'sources = { other = { path = "other.whl" } }',
    'override-dependencies = ["other==1"]',
    'constraint-dependencies = ["other==1"]',
    'exclude-newer = "2999-01-01T00:00:00Z"',
  ])('if only pip has the index, but only uv applies the workspace setting %s', (setting) => {
    useMachine(['uv', 'pip'], { PIP_INDEX_URL: privateIndex });

    expect(deploy(aMember(`[tool.uv]\n${setting}`, { 'pyproject.toml': PROJECT }))).toMatch(/uv would install/);
  });

  test.each([
    ['requirements.txt', '-i URL\n--extra-index-url https://pypi.org/simple\ncompany-utils'],
    ['uv.toml', 'index-url = "URL"\nextra-index-url = ["https://pypi.org/simple"]'],
  ])('if %s has PyPI as an extra index, which uv searches first', (name, text) => {
    useMachine(['uv']);
    const folder = aHandler({ ...REQUIREMENTS, [name]: text.replace('URL', privateIndex) });
    expect(deploy(folder)).toMatch(/would search PyPI .* before .* first in UV_INDEX/);

    process.env.UV_INDEX = privateIndex;
    expect(deploy(folder)).toBe('private');
  });

  test('if only other packages of an export have hashes', () => {
    useMachine(['uv']);
    const folder = aHandler({
      'requirements.txt': 'company-utils==1.0\nother==1.0 \\\n  --hash=sha256:0',
      'uv.lock': `[[package]]\nname = "company-utils"\nsource = { registry = "${privateIndex}" }`,
    });

    expect(deploy(folder)).toMatch(/from PyPI.*uv\.lock/);
  });

  test('if an export of uv.lock has lost a local index', () => {
    useMachine(['uv']);
    const lock = '[[package]]\nname = "company-utils"\nsource = { registry = "wheels" }';

    expect(deploy(aHandler({ ...REQUIREMENTS, 'uv.lock': lock }))).toMatch(/from PyPI.*file:\S+\/wheels /);
  });

  test.each<[string, (project: string) => string]>([
    ['a uv.toml beside it', (project) => aHandler({ 'pyproject.toml': project, 'uv.toml': 'no-progress = true' })],
    ["the workspace's root", (project) => aMember('', { 'pyproject.toml': project })],
  ])('if uv skips the index of a pyproject.toml because of %s', (_, aProject) => {
    useMachine(['uv']);
    const aProjectWith = (url: string): string =>
      aProject(`${PROJECT}[[tool.uv.index]]\nname = "company"\nurl = "${url}"`);
    expect(deploy(aProjectWith(privateIndex))).toMatch(/from PyPI.*pyproject\.toml.*UV_INDEX/);

    process.env.UV_INDEX = `company=${privateIndex}`;
    expect(deploy(aProjectWith(`${privateIndex}/overridden`))).toBe('private');
  });

  test.each([
    ['pyproject.toml', '[[tool.poetry.source]]'],
    ['pyproject.toml', '[[tool.pdm.source]]'],
    ['Pipfile', '[[source]]'],
    ['poetry.lock', '[[package]]\nname = "company-utils"\nversion = "1.0"\n[package.source]\ntype = "legacy"'],
  ])('if only the %s of another tool names the index (%#)', (name, table) => {
    useMachine(['uv']);
    const folder = aHandler({ ...REQUIREMENTS, [name]: `${table}\nurl = "${privateIndex}"` });
    expect(deploy(folder)).toContain(`(from ${join(folder, name)})`);

    process.env.UV_INDEX = privateIndex;
    expect(deploy(folder)).toBe('private');
  });

  test('if a file of constraints names the index, where uv does not look', () => {
    useMachine(['uv']);
    const folder = aHandler({ 'requirements.txt': '-c a.txt\ncompany-utils', 'a.txt': `--index-url ${privateIndex}` });
    expect(deploy(folder)).toMatch(/uv would install .* from PyPI.*UV_DEFAULT_INDEX/);

    process.env.UV_DEFAULT_INDEX = privateIndex;
    expect(deploy(folder)).toBe('private');
  });

  test('if uv is older than 0.7.0, and would skip an extra index that denies access', () => {
    const home = useMachine([], { UV_INDEX: privateIndex });
    const anOldUv = `#!/bin/sh\n[ "$1" = --version ] && echo uv 0.6.17 || exec "${UV}" "$@"\n`;
    writeFileSync(join(home, 'uv'), anOldUv, { mode: 0o755 });
    expect(deploy(aHandler(REQUIREMENTS))).toContain('Upgrade uv to 0.7.0');

    useMachine(['uv'], { UV_INDEX: privateIndex });
    expect(deploy(aHandler(REQUIREMENTS))).toBe('private');
  });

  test("if uv.lock has the public package, and pip's index has another", () => {
    useMachine(['uv', 'pip'], { PIP_INDEX_URL: privateIndex });
    const folder = aHandler({ 'pyproject.toml': PROJECT });
    runUv(folder, 'lock');
    expect(deploy(folder)).toContain('Lock the versions again');

    process.env.UV_DEFAULT_INDEX = privateIndex;
    runUv(folder, 'lock');
    expect(deploy(folder)).toBe('private');
  });
});

test("a uv.lock of public packages is installed from pip's mirror", () => {
  useMachine(['uv', 'pip'], { PIP_INDEX_URL: `${proxy}/simple` });
  const folder = aHandler({ 'pyproject.toml': PROJECT });
  runUv(folder, 'lock');
  process.env.UV_OFFLINE = '1';

  expect(deploy(folder)).toBe('public');
});

test('if uv and pip have different indexes, a warning names the one that is ignored', () => {
  useMachine(['uv', 'pip'], { UV_DEFAULT_INDEX: privateIndex, PIP_INDEX_URL: `${proxy}/simple` });

  expect(deploy(aHandler(REQUIREMENTS))).toMatch(/^private\nuv installs .* and ignores .* \(from pip's settings\)/);
});

test("pip's extra-index-url is an error, because pip has no order of indexes", () => {
  useMachine(['uv', 'pip'], { PIP_EXTRA_INDEX_URL: privateIndex });

  expect(deploy(aHandler(REQUIREMENTS))).toMatch(/^error: .*takes the highest version from any of them/m);
});

test('a pip that cannot start does not keep uv from installing', () => {
  useMachine(['uv', 'pip'], { PYTHONPATH: aFolder({ 'pip/__init__.py': '__version__ = "22.0"' }) });

  expect(deploy(aHandler(REQUIREMENTS))).toBe('public');
});

test('an explicit index counts only if a source assigns a required package to it', () => {
  useMachine(['pip']);
  const unused = assignIndex().replace('company-utils = ', 'other = ');

  expect(deploy(aMember(unused, REQUIREMENTS))).toBe('public');
  expect(deploy(aMember(assignIndex(), REQUIREMENTS))).toContain('from PyPI');
});

test('a hash that does not match suggests the index that an export has lost', () => {
  useMachine(['uv']);
  const folder = aHandler({ 'requirements.txt': `company-utils==1.0 \\\n  --hash=sha256:${'0'.repeat(64)}` });

  expect(deploy(folder)).toContain('If they are from a private index, set UV_INDEX');
});

test('two indexes on one host are told apart, without their paths', () => {
  useMachine(['uv', 'pip'], { UV_DEFAULT_INDEX: privateIndex, PIP_INDEX_URL: `${privateIndex}/${TOKEN}` });

  expect(deploy(aHandler(REQUIREMENTS))).toContain('ignores the index with another path at');
});

test('a uv.lock is installed from its explicit local index', () => {
  useMachine(['uv']);
  const project = assignIndex()
    .replace('["company-utils"]', '["company-utils", "shared"]')
    .replace('company-utils = ', 'shared = ')
    .replace(`"${privateIndex}"`, '"wheels"\nformat = "flat"');
  const folder = aHandler({ 'pyproject.toml': project, 'wheels/.keep': '' });
  buildWheel(join(folder, 'wheels'));
  runUv(folder, 'lock');

  // The other package is public, and PyPI does not have the local one.
  expect(deploy(folder)).toBe('public');
});

test('a new token does not install the packages again', () => {
  useMachine(['uv']);
  const aLogin = (url: string): string => aHandler({ ...REQUIREMENTS, 'uv.toml': `index-url = "${url}"` });

  expect(deploy(aLogin(privateIndex))).toBe('private');
  expect(deploy(aLogin(privateIndex.replace(TOKEN, 'invalid')))).toBe('private');
});

test('settings that an installer cannot read are reported without their token', () => {
  const home = useMachine(['uv', 'pip']);
  expect(deploy(aHandler({ ...REQUIREMENTS, 'uv.toml': `index-url = ${privateIndex}` }))).toContain('Failed to parse');

  configurePip(home, `index-url = ${privateIndex}`);
  expect(deploy(aHandler(REQUIREMENTS))).toContain('pip cannot read');
});
