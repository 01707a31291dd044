/** Handlers in a uv workspace, set up with the real uv as a user would. */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { App } from 'aws-cdk-lib';
import { LayerVersion } from 'aws-cdk-lib/aws-lambda';
import { buildWheel, PYTHON, useInstallers } from './support';
import { ProviderHandler, type PythonHandlerOptions, ResourceProvider } from '../../../src';
import { aFolder, aStack, removeTemporaryFolders, temporaryFolder } from '../../src/support';

useInstallers();
afterEach(() => void jest.restoreAllMocks());
afterAll(removeTemporaryFolders);

const WHEEL = 'shared-1-py3-none-any.whl';

function runUv(cwd: string, ...args: string[]): void {
  const env = { ...process.env, UV_PYTHON: PYTHON, UV_NO_SYNC: '1' };
  execFileSync(join(dirname(PYTHON), 'uv'), [...args, '--quiet'], { cwd, env });
}

/** Returns the folder of a uv project, with an entry in the folder `handler`. */
function anApp(handler = 'handler'): string {
  const app = join(aFolder({ [join('shop', handler, 'index.py')]: 'def handler(event, context): pass' }), 'shop');
  runUv(app, 'init', '--bare');
  return app;
}

/** Returns the wheel's path. */
function aWheel(folder: string, metadata?: string): string {
  mkdirSync(folder, { recursive: true });
  buildWheel(folder, metadata);
  return join(folder, WHEEL);
}

/** Returns an app whose member `handler` requires a wheel by a relative path. */
function anAppWithWheel(member: string, wheels: string, ...options: string[]): string {
  const app = anApp(member);
  aWheel(join(app, wheels));
  runUv(app, 'init', '--bare', member);
  runUv(app, 'add', '--package', 'handler', `${wheels}/${WHEEL}`, ...options);
  return app;
}

/** Returns the staged asset. */
function bundle(folder: string, options?: PythonHandlerOptions): string {
  const stack = aStack();
  const handler = ProviderHandler.fromPython(join(folder, 'index.py'), options);
  const { handlerHash } = new ResourceProvider(stack, 'Provider', { handler });
  return join(App.of(stack)?.outdir ?? '', `asset.${handlerHash}`);
}

const hasWheel = (asset: string): boolean => existsSync(join(asset, 'shared.py'));

describe('a member gets its local wheel', () => {
  test.each([
    ['handler', '../dist'],
    ['handler', '.'],
    ['handler', 'handler/wheels'],
    ['my functions/handler', '../my wheels'],
  ])('with and without uv.lock, if it is in "%s" and the wheel in "%s"', (member, wheels) => {
    const app = anAppWithWheel(member, wheels);
    expect(hasWheel(bundle(join(app, member)))).toBe(true);

    rmSync(join(app, 'uv.lock'));
    expect(hasWheel(bundle(join(app, member)))).toBe(true);
  });

  test.each([
    ['linux', true],
    ['win32', false],
  ])('only if its marker holds in Lambda: %s', (platform, isInstalled) => {
    const app = anAppWithWheel('handler', '../dist', `--marker=sys_platform == '${platform}'`);

    expect(hasWheel(bundle(join(app, 'handler')))).toBe(isInstalled);
  });

  test('if pip installs it, because only pip has links', () => {
    const app = anAppWithWheel('handler', '../my wheels');
    jest.replaceProperty(process, 'env', { ...process.env, PIP_FIND_LINKS: temporaryFolder() });

    expect(hasWheel(bundle(join(app, 'handler')))).toBe(true);
  });

  test('through a symbolic link to the workspace', () => {
    const link = join(temporaryFolder(), 'link');
    symlinkSync(anAppWithWheel('handler', '../dist'), link);

    expect(hasWheel(bundle(join(link, 'handler')))).toBe(true);
  });
});

test("the workspace's root gets its local wheel", () => {
  const app = anApp('.');
  aWheel(join(app, '../dist'));
  runUv(app, 'init', '--bare', 'other');
  runUv(app, 'add', `../dist/${WHEEL}`);

  expect(hasWheel(bundle(app))).toBe(true);
});

test('a locked member that requires another member is rejected, because that is source code', () => {
  const app = anAppWithWheel('handler', '../dist');
  runUv(app, 'init', '--bare', 'common');
  runUv(app, 'add', '--package', 'handler', 'common');

  expect(() => bundle(join(app, 'handler'))).toThrow('requires "./common", which is source code');
});

describe('without uv.lock, a member that requires another member', () => {
  const REJECTED = /requires "common", which is source code.*ln -s/;
  const BACKENDS = { uv_build: 'uv_build', hatchling: 'hatchling.build', setuptools: 'setuptools.build_meta' };

  /** Returns the handler's folder. */
  function aMember(code: string, backend: keyof typeof BACKENDS = 'uv_build', name = 'common'): string {
    const root = aFolder({
      'pyproject.toml': '[tool.uv.workspace]\nmembers = ["handler", "common"]',
      'handler/index.py': `${code}\ndef handler(event, context): pass`,
      'handler/pyproject.toml': `[project]\nname = "for-${backend}"\nversion = "1"\ndependencies = ["${name}"]
        [tool.uv.sources]\n${name} = { workspace = true }`,
      'common/pyproject.toml': `[project]\nname = "${name}"\nversion = "1"
        [build-system]\nrequires = ["${backend}"]\nbuild-backend = "${BACKENDS[backend]}"
        [tool.uv.build-backend]\nmodule-name = "common"`,
      [`common/${backend === 'uv_build' ? 'src/' : ''}common/__init__.py`]: '',
    });
    return join(root, 'handler');
  }

  /** Returns the staged asset. */
  function synthesize(folder: string, layerArn?: string): string {
    const stack = aStack();
    const handler = ProviderHandler.fromPython(join(folder, 'index.py'));
    const layers = layerArn === undefined ? [] : [LayerVersion.fromLayerVersionArn(stack, 'Layer', layerArn)];
    const { handlerHash } = new ResourceProvider(stack, 'Provider', { handler, layers });
    return join(App.of(stack)?.synth().directory ?? '', `asset.${handlerHash}`);
  }

  const load = (cwd: string): string => execFileSync(PYTHON, ['-SBc', 'import index'], { cwd, encoding: 'utf8' });

  test.each<[keyof typeof BACKENDS, string, string]>([
    ['uv_build', 'shop-library', 'import os, common'],
    ['hatchling', 'common', 'from common import *'],
    ['setuptools', 'common', 'def run():\n    import common'],
  ])('is rejected if %s links to the code of %s', (backend, name, code) => {
    expect(() => synthesize(aMember(code, backend, name))).toThrow(REJECTED);
  });

  test('is rejected if the cached link is to a checkout that no longer exists', () => {
    const earlier = aMember('');
    synthesize(earlier);
    rmSync(dirname(earlier), { recursive: true });

    expect(() => synthesize(aMember('import common'))).toThrow(REJECTED);
  });

  test("loads with the error's symbolic link, with or without a requirements.txt", () => {
    const handler = aMember('import common');
    symlinkSync('../common/src/common', join(handler, 'common'));
    expect(load(synthesize(handler))).toBe('');

    writeFileSync(join(handler, 'requirements.txt'), '');
    expect(load(synthesize(handler))).toBe('');
  });

  test('is rejected if the code is deployed in a folder that Python does not search, until it is linked', () => {
    const handler = aMember('import common');
    symlinkSync('../common/src', join(handler, 'packages'));
    expect(() => synthesize(handler)).toThrow(REJECTED);

    symlinkSync('packages/common', join(handler, 'common'));
    expect(load(synthesize(handler))).toBe('');
  });

  test('loads if it adds a deployed folder to sys.path', () => {
    const handler = aMember('import sys\nsys.path.append("vendor")\nimport common');
    symlinkSync('../common/src', join(handler, 'vendor'));

    expect(load(synthesize(handler))).toBe('');
  });

  test.each([
    'import os',
    'try:\n    import common\nexcept ImportError:\n    pass',
    'import typing\nif typing.TYPE_CHECKING:\n    import common',
  ])('loads if it does not need the code: %j', (code) => {
    expect(load(synthesize(aMember(code)))).toBe('');
  });

  test('is accepted if a layer may have the code', () => {
    const layerArn = 'arn:aws:lambda:us-east-1:123456789012:layer:common:1';

    expect(() => synthesize(aMember('import common'), layerArn)).not.toThrow();
  });
});

test("without uv.lock, the asset follows the content of a wheel whose path only the workspace's root has", () => {
  const [first, second] = ['first', 'second'].map((summary) => {
    const app = anApp();
    aWheel(join(app, 'dist'), `Summary: ${summary}\n`);
    runUv(app, 'add', `dist/${WHEEL}`);
    runUv(app, 'init', '--bare', 'handler');
    runUv(app, 'add', '--package', 'handler', 'shared');
    rmSync(join(app, 'uv.lock'));
    return basename(bundle(join(app, 'handler')));
  });

  expect(second).not.toBe(first);
});

test("with uv.lock, a changed wheel is rejected, and the asset follows it after the error's command", () => {
  const app = anAppWithWheel('handler', '../dist');

  aWheel(join(app, '../dist'), 'Summary: changed\n');
  expect(() => bundle(join(app, 'handler'))).toThrow(
    'If a local wheel has changed, run: uv lock --upgrade-package NAME',
  );

  runUv(app, 'lock', '--upgrade-package', 'shared');
  const metadata = join(bundle(join(app, 'handler')), 'shared-1.dist-info/METADATA');
  expect(readFileSync(metadata, 'utf8')).toContain('changed');
});

test("after uv add in the app, the error's commands give the handler the package", () => {
  const app = anApp();
  const handler = join(app, 'handler');
  const wheel = aWheel(join(app, 'dist'));
  runUv(app, 'add', wheel, aStandInForCdk());
  expect(() => bundle(handler, { requirements: join(app, 'pyproject.toml') })).toThrow(
    'In a uv project, if that folder is "handler", run "uv init --bare handler" and "uv add --package handler NAME" ' +
      'instead, and set requirements to "handler/pyproject.toml".',
  );

  runUv(app, 'init', '--bare', 'handler');
  runUv(app, 'add', '--package', 'handler', wheel);

  expect(hasWheel(bundle(handler, { requirements: join(handler, 'pyproject.toml') }))).toBe(true);
  expect(hasWheel(bundle(handler))).toBe(true);
});

/** Returns the path of a wheel with the CDK's module, which is too large to download for a test. */
function aStandInForCdk(): string {
  const file = join(temporaryFolder(), 'aws_cdk_lib-2-py3-none-any.whl');
  const contents = aFolder({
    'aws_cdk/__init__.py': '',
    'aws_cdk_lib-2.dist-info/METADATA': 'Metadata-Version: 2.1\nName: aws-cdk-lib\nVersion: 2\n',
    'aws_cdk_lib-2.dist-info/WHEEL': 'Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any\n',
    'aws_cdk_lib-2.dist-info/RECORD': '',
  });
  execFileSync(PYTHON, ['-m', 'zipfile', '-c', file, 'aws_cdk', 'aws_cdk_lib-2.dist-info'], { cwd: contents });
  return file;
}
