/**
 * `ProviderHandler.fromPython`, as far as it needs no Python. test/runtimes/python/bundling.nightly.test.ts installs packages.
 */
import * as fs from 'fs';
import * as os from 'os';
import * as path from 'path';
import { App, Stack, Token } from 'aws-cdk-lib';
import { Annotations, Match, Template } from 'aws-cdk-lib/assertions';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import {
  DeployTask,
  Job,
  ProviderHandler,
  PythonHandlerOptions,
  ResourceProvider,
  ResourceProviderProps,
  TypedCustomResource,
} from '../../../src';
import { aFolder, anApp, aStack, removeTemporaryFolders, temporaryFolder } from '../support';

const HANDLER = 'from custom_resource_kit import Handler\nhandler = Handler()\n';

const { PATH } = process.env;
// No test may find an installer.
beforeAll(() => void (process.env.PATH = temporaryFolder()));
afterAll(() => {
  process.env.PATH = PATH;
  removeTemporaryFolders();
});

function aProvider(
  entry: string,
  options: PythonHandlerOptions = {},
  props: Partial<ResourceProviderProps> = {},
  stack = aStack(),
): ResourceProvider {
  return new ResourceProvider(stack, 'Provider', { handler: ProviderHandler.fromPython(entry, options), ...props });
}

function anEntry(files: Record<string, string> = {}): string {
  return path.join(aFolder({ 'index.py': HANDLER, ...files }), 'index.py');
}

function listAsset(provider: ResourceProvider): string[] {
  const folder = path.join(App.of(provider)?.outdir ?? '', `asset.${provider.handlerHash}`);
  return fs
    .readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => fs.statSync(path.join(folder, name)).isFile())
    .sort();
}

function listOwnFiles(provider: ResourceProvider): string[] {
  return listAsset(provider).filter((name) => !name.startsWith('custom_resource_kit/'));
}

describe('the asset', () => {
  test("holds the entry's folder and the module, without the module's parts for apps and tests", () => {
    const provider = aProvider(anEntry({ 'sql/001.sql': '', 'custom_resource_kit/stale.py': '' }));

    expect(listOwnFiles(provider)).toEqual(['index.py', 'sql/001.sql']);
    expect(listAsset(provider)).toContain('custom_resource_kit/__init__.py');
    expect(listAsset(provider).filter((name) => /cdk|testing|stale/.test(name))).toEqual([]);
  });

  test('has the same hash in another checkout, whatever tools have left there', () => {
    const junk = ['.env', '.git/HEAD', '__pycache__/a.pyc', 'env/pyvenv.cfg', 'env/a.py', 'cdk.out/a', 'index.py~'];
    const used = anEntry(Object.fromEntries(junk.map((name) => [name, 'x'])));
    fs.chmodSync(used, 0o600);

    expect(aProvider(used).handlerHash).toBe(aProvider(anEntry()).handlerHash);
    expect(aProvider(anEntry({ 'a.py': '' })).handlerHash).not.toBe(aProvider(anEntry()).handlerHash);
  });

  test('omits the cloud assembly, whatever its name is', () => {
    const entry = anEntry({ 'build/manifest.json': '{}' });
    const stack = new Stack(anApp({ outdir: path.join(path.dirname(entry), 'build') }), 'Stack');

    expect(listOwnFiles(aProvider(entry, {}, {}, stack))).toEqual(['index.py']);
  });

  test('omits a conda environment, and the cloud assembly of an earlier synthesis', () => {
    const entry = anEntry({ 'env/conda-meta/history': '', 'prod/cdk.out': '{}', 'lib/cdk.out/a': '', 'lib/a.py': '' });

    expect(listOwnFiles(aProvider(entry))).toEqual(['index.py', 'lib/a.py']);
  });

  test("omits the installers' files, which may hold the token of a private index", () => {
    const names = ['requirements.txt', 'requirements-dev.in', 'Pipfile.lock', 'uv.toml', 'pip.conf', 'lambda.txt'];
    const entry = anEntry({ ...Object.fromEntries(names.map((name) => [name, '# token'])), 'data/uv.toml': '' });
    const requirements = path.join(entry, '..', 'lambda.txt');

    expect(listOwnFiles(aProvider(entry, { requirements }))).toEqual(['data/uv.toml', 'index.py']);
  });

  test('follows exclude, which can also include a hidden file', () => {
    const entry = anEntry({ 'tests/test_a.py': '', 'docs/a.md': '', '.config': '' });

    expect(listOwnFiles(aProvider(entry, { exclude: ['tests/', '*.md', '!.config'] }))).toEqual([
      '.config',
      'index.py',
    ]);
  });

  test('follows a pattern that matches only folders, as Git does', () => {
    const entry = anEntry({ 'shop/models.py': '', 'shop/prod.env': '' });

    expect(listOwnFiles(aProvider(entry, { exclude: ['*', '!*/', '!*.py'] }))).toEqual(['index.py', 'shop/models.py']);
  });

  test('causes a warning if it holds the CDK app, until exclude lists what the handler needs', () => {
    const entry = anEntry({ 'cdk.json': '{}', 'local.json': '{}', 'shared/models.py': '' });
    const findWarnings = (provider: ResourceProvider): unknown[] =>
      Annotations.fromStack(Stack.of(provider))
        .findWarning('*', Match.stringLikeRegexp('whole CDK app'))
        .map(({ entry: { data } }) => data);
    const [warning] = findWarnings(aProvider(entry));

    const provider = aProvider(entry, { exclude: JSON.parse(/exclude: (\[.*?])/.exec(String(warning))?.[1] ?? '') });

    expect([listOwnFiles(provider), findWarnings(provider)]).toEqual([['index.py', 'shared/models.py'], []]);
  });

  test('holds the target of a symbolic link, and rejects a loop', () => {
    const entry = anEntry();
    fs.symlinkSync(aFolder({ 'models.py': '' }), path.join(path.dirname(entry), 'shared'));
    expect(listOwnFiles(aProvider(entry))).toEqual(['index.py', 'shared/models.py']);

    fs.symlinkSync('.', path.join(path.dirname(entry), 'loop'));
    expect(() => aProvider(entry)).toThrow(/loop is a symbolic link that leads to a folder above it/);
    expect(listOwnFiles(aProvider(entry, { exclude: ['loop'] }))).toHaveLength(2);
  });

  test('starts at root, so that the entry can be part of a package', () => {
    const root = aFolder({ 'shop/models.py': '', 'shop/user.py': 'from .models import on_event' });
    const entry = path.join(root, 'shop', 'user.py');
    expect(() => aProvider(entry, { handlerName: 'on_event' })).toThrow(/relative import.*Set root/);

    const provider = aProvider(entry, { root, handlerName: 'on_event' });

    expect(listOwnFiles(provider)).toEqual(['shop/models.py', 'shop/user.py']);
    Template.fromStack(Stack.of(provider)).hasResourceProperties('AWS::Lambda::Function', {
      Handler: 'shop.user.on_event',
    });
  });
});

describe('the function', () => {
  test('runs Python 3.13 by default', () => {
    const provider = aProvider(anEntry());

    expect(provider.handlerFunction.runtime.name).toBe('python3.13');
  });

  test("takes the handler's runtime or the provider's", () => {
    const runtime = lambda.Runtime.PYTHON_3_12;

    expect(aProvider(anEntry(), { runtime }).handlerFunction.runtime).toBe(runtime);
    expect(aProvider(anEntry(), {}, { runtime }).handlerFunction.runtime).toBe(runtime);
  });

  test.each([lambda.Runtime.NODEJS_22_X, lambda.Runtime.PYTHON_3_9])('rejects the runtime $name', (runtime) => {
    expect(() => aProvider(anEntry(), {}, { runtime })).toThrow(
      `Stack/Provider: A Python handler requires the runtime python3.10 or later, but runtime is ${runtime.name}.`,
    );
  });

  test("limits properties to what fits in an invocation record, which carries the handler's result", () => {
    const provider = aProvider(anEntry());
    const props = { provider, resourceType: 'Custom::Thing', properties: { text: 'x'.repeat(200_000) } };

    expect(() => new TypedCustomResource(Stack.of(provider), 'Thing', props)).toThrow("Lambda's invocation record");
  });

  test("the version of a job changes with its own files, and is that of 0.2.0 whatever the module's are", () => {
    const released = '874961fa98fd7e0881f582d580645bf69b062c082ed0da0d3450cbc6783fcadb';
    const readVersion = (code: string): unknown => {
      const stack = aStack();
      new DeployTask(stack, 'Task', {
        job: Job.fromHandler(ProviderHandler.fromPython(anEntry({ 'index.py': code }))),
      });
      return Object.values(Template.fromStack(stack).findResources('Custom::DeployTask'))[0]?.Properties.version;
    };

    expect(readVersion('def handler(event, context): pass')).toBe(released);
    expect(readVersion('def handler(event, context): return 1')).not.toBe(released);
  });
});

describe('synthesis fails with the cause', () => {
  test.each<[string, string, PythonHandlerOptions, RegExp]>([
    ['a missing entry', 'other.py', {}, /other\.py was not found/],
    ['a folder', '.', {}, /is not a Python file/],
    ['a name that cannot be imported', 'user.handler.py', {}, /cannot be imported/],
    ['a missing handler', 'other/index.py', {}, /does not define "handler". Define it, or set handlerName/],
    ['an invalid name', 'index.py', { handlerName: 'index.handler' }, /handlerName must be a name in the entry/],
    ['a token', 'index.py', { handlerName: Token.asString({ Ref: 'Name' }) }, /handlerName is a token/],
    ['another root', 'index.py', { root: __dirname }, /is outside root/],
    ['an excluded entry', 'index.py', { exclude: ['*.py'] }, /exclude matches the handler entry index\.py/],
    ['missing requirements', 'index.py', { requirements: 'none.txt' }, /requirements must be the path of a file/],
  ])('%s', (_, name, options, message) => {
    const files = { 'user.handler.py': HANDLER, 'other/index.py': '# The handler\ndef lambda_handler(e, c): pass' };

    expect(() => aProvider(path.join(anEntry(files), '..', name), options)).toThrow(message);
  });

  test.each<[Record<string, string>, RegExp]>([
    [{ 'requirements.txt': 'requests' }, /requires uv, or Python with pip 20\.3 or later, but neither is on the PATH/],
    [{ 'requirements.txt': '-r app.txt', 'app.txt': '\uFEFFaws-cdk-lib>=2\r\n' }, /belongs to the CDK app/],
    [{ 'requirements.txt': '-e ../shared' }, /requires "-e \.\.\/shared", which is source code.*ln -s/],
    [{ 'requirements.txt': 'six\n../shared' }, /requires "\.\.\/shared", which is source code/],
    [{ 'requirements.txt': 'libs/shared' }, /requires "libs\/shared", which is source code/],
    [{ 'requirements.txt': 'shared-1.tar.gz' }, /which is source code/],
    [{ 'requirements.txt': 'a @ git+https://token@git.example/a@v1' }, /"a @ git\+https:\/\/git\.example.*pip wheel/],
    [{ 'requirements.txt': '-i https://index.example/a\nsix==1 \\\n --hash=sha256:0\nlibs/a.whl' }, /requires uv/],
    [{ 'pyproject.toml': '[project]\nname = "a"', 'uv.lock': '' }, /has a uv\.lock, but uv is not on the PATH/],
    [{ 'pyproject.toml': '[project]', 'poetry.lock': '' }, /poetry self add poetry-plugin-export && poetry export/],
    [{ 'pyproject.toml': '[tool.poetry.dependencies]' }, /poetry export/],
    [{ 'pyproject.toml': '[project]', 'pdm.lock': '' }, /pdm export/],
    [{ 'pyproject.toml': '[project]\ndynamic = ["dependencies"]' }, /has dynamic dependencies/],
    [{ Pipfile: '' }, /run: pipenv lock && pipenv requirements/],
    [{ Pipfile: '', 'Pipfile.lock': '' }, /run: pipenv requirements/],
  ])('%j', (files, message) => {
    expect(() => aProvider(anEntry(files))).toThrow(message);
  });
});

test.each<Record<string, string>>([
  { 'requirements.txt': '# None yet\n' },
  { 'pyproject.toml': '[tool.ruff]' },
  { 'pyproject.toml': '[project.urls]' },
])('no installer is needed for %j', (files) => {
  expect(listOwnFiles(aProvider(anEntry(files)))).toEqual([
    'index.py',
    ...Object.keys(files).filter((name) => name !== 'requirements.txt'),
  ]);
});

describe('the cache of packages', () => {
  /** Stands in for uv. It installs one empty file, which is named after the platform. */
  const UV = `#!/bin/sh
for argument; do
  case $argument in
    --target=*) file=\${argument#*=}/ ;;
    --python-version=*) file=$file\${argument#*=} ;;
    --python-platform=*) : >"$file-\${argument#*=}.dist" ;;
  esac
done`;
  const PROJECT = '[project]\ndependencies = ["psycopg[binary]"]';

  beforeEach(() => {
    const tools = aFolder({ uv: UV });
    fs.chmodSync(path.join(tools, 'uv'), 0o755);
    jest.replaceProperty(process, 'env', {
      PATH: tools,
      PIP_CONFIG_FILE: os.devNull,
      XDG_CACHE_HOME: temporaryFolder(),
    });
  });
  afterEach(() => void jest.restoreAllMocks());

  function listKeys(): string[] {
    return fs.readdirSync(path.join(process.env.XDG_CACHE_HOME ?? '', 'cdk-custom-resource-kit', 'python'));
  }

  test('never serves those of another architecture or version of Python', () => {
    const entry = anEntry({ 'pyproject.toml': PROJECT });
    const platforms = [{}, { architecture: lambda.Architecture.ARM_64 }, { runtime: lambda.Runtime.PYTHON_3_12 }];

    const installed = platforms.map((props) => listOwnFiles(aProvider(entry, {}, props))[0]);

    expect(installed).toEqual([
      '3.13-x86_64-manylinux_2_34.dist',
      '3.13-aarch64-manylinux_2_34.dist',
      '3.12-x86_64-manylinux_2_34.dist',
    ]);
  });

  test('never serves those that were installed with other settings, even if the indexes are the same', () => {
    const entry = anEntry({ 'pyproject.toml': PROJECT });
    const changes = [
      () => undefined,
      () => (process.env.UV_EXCLUDE_NEWER = '2025-01-01'),
      () => (process.env.PIP_CONSTRAINT = 'constraints.txt'),
      () => fs.writeFileSync(path.join(entry, '..', 'uv.toml'), 'resolution = "lowest"'),
    ];

    for (const change of changes) {
      change();
      aProvider(entry);
    }

    expect(listKeys()).toHaveLength(changes.length);
  });

  test('keeps the key of 0.3.0, because installing unpinned packages again could run a job again', () => {
    const settings = '[tool.ruff]\nfix = true\n\n[tool.uv] # Pinned\nindex-url = "https://a:b@index.example"\n';
    // With this variable, no file of this machine counts.
    process.env.UV_CONFIG_FILE = path.join(aFolder({ 'pyproject.toml': settings }), 'pyproject.toml');

    aProvider(anEntry({ 'pyproject.toml': PROJECT }));

    expect(listKeys()).toEqual(['29f5d5cf6eabb14a5aeb8a78a32a0283']);
  });
});

test('nothing is installed for a stack that is not selected', () => {
  const stack = new Stack(anApp({ context: { 'aws:cdk:bundling-stacks': [] } }), 'Stack');

  aProvider(anEntry({ 'requirements.txt': 'requests' }), {}, {}, stack);

  Template.fromStack(stack).hasResourceProperties('AWS::Lambda::Function', { Runtime: 'python3.13' });
});

test('fromEntry points to fromPython', () => {
  const handler = ProviderHandler.fromEntry(anEntry());

  expect(() => new ResourceProvider(aStack(), 'Provider', { handler })).toThrow('Use ProviderHandler.fromPython.');
});
