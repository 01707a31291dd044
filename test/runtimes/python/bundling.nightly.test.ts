/** `ProviderHandler.fromPython` with the real uv and pip, and how the result runs locally. */
import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { App, Stack } from 'aws-cdk-lib';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { buildWheel, PYTHON, useInstallers } from './support';
import {
  ProviderHandler,
  ProviderTransport,
  ResourceProvider,
  ResourceProviderProps,
  TypedCustomResource,
} from '../../../src';
import { withCloudFormation } from '../../examples/support';
import { aFunction, aHost } from '../../local/lambda/fixture';
import { aFolder, anApp, aStack, removeTemporaryFolders, temporaryFolder } from '../../src/support';

useInstallers();
afterAll(removeTemporaryFolders);

/** Only one of these markers holds in Lambda, and the other one holds for the tests' interpreter or machine. */
const REQUIREMENTS = [
  'psycopg[binary]==3.3.11',
  'six==1.17.0; platform_machine == "aarch64"',
  'idna==3.10; platform_machine != "aarch64"',
].join('\r\n');
const HANDLER = `import psycopg
from custom_resource_kit import Handler
def handler(event, context): return [psycopg.pq.__impl__, psycopg.__file__]`;
const ARM = { architecture: lambda.Architecture.ARM_64 };

/** Returns the staged asset. */
function bundle(files: Record<string, string>, props: Partial<ResourceProviderProps> = {}, stack = aStack()): string {
  const handler = ProviderHandler.fromPython(join(aFolder({ 'index.py': HANDLER, ...files }), 'index.py'));
  const { handlerHash } = new ResourceProvider(stack, 'Provider', { handler, ...props });
  return join(App.of(stack)?.outdir ?? '', `asset.${handlerHash}`);
}

function withVariables<T>(variables: Record<string, string>, work: () => T): T {
  const before = { ...process.env };
  Object.assign(process.env, variables);
  try {
    return work();
  } finally {
    process.env = before;
  }
}

/** Runs without uv, and with a cache of its own. */
function withPip<T>(work: () => T): T {
  const folder = temporaryFolder();
  writeFileSync(join(folder, 'python3'), `#!/bin/sh\nexec "${PYTHON}" "$@"\n`, { mode: 0o755 });
  return withVariables({ PATH: folder, XDG_CACHE_HOME: folder }, work);
}

function listPackages(asset: string): string[] {
  return readdirSync(asset).flatMap((name) => /^(.+)\.dist-info$/.exec(name)?.[1] ?? []);
}

describe('installing', () => {
  test("uv and pip yield the same asset in different folders, with the wheels for the function's platform", () => {
    const withUv = bundle({ 'requirements.txt': REQUIREMENTS }, ARM);
    const byPip = withPip(() => bundle({ 'requirements.txt': REQUIREMENTS }, ARM));

    expect(listPackages(withUv)).toEqual(['psycopg-3.3.11', 'psycopg_binary-3.3.11', 'six-1.17.0']);
    expect(existsSync(join(withUv, 'psycopg_binary/pq.cpython-313-aarch64-linux-gnu.so'))).toBe(true);
    expect(byPip.slice(-64)).toBe(withUv.slice(-64));
  });

  test('unchanged requirements come from the cache, without an installer', () => {
    const first = bundle({ 'requirements.txt': REQUIREMENTS }, ARM);

    withVariables({ PATH: temporaryFolder() }, () => {
      expect(bundle({ 'requirements.txt': REQUIREMENTS }, ARM).slice(-64)).toBe(first.slice(-64));
      expect(() => bundle({ 'requirements.txt': `${REQUIREMENTS}\nrequests` }, ARM)).toThrow('requires uv');
    });
  });

  test('for a runtime on Amazon Linux 2, a missing wheel suggests a later runtime', () => {
    expect(() => bundle({ 'requirements.txt': REQUIREMENTS }, { ...ARM, runtime: lambda.Runtime.PYTHON_3_11 })).toThrow(
      'need python3.12 or later',
    );
  });

  test("a blueprint's architecture decides, and a later override is rejected", () => {
    const inject = (props: object): object => ({ ...ARM, ...props });
    const app = anApp({ propertyInjectors: [{ constructUniqueId: lambda.Function.PROPERTY_INJECTION_ID, inject }] });
    const stack = new Stack(app, 'Stack');
    expect(listPackages(bundle({ 'requirements.txt': REQUIREMENTS }, {}, stack))).toContain('six-1.17.0');

    const [resource] = stack.node
      .findChild('Provider')
      .node.findAll()
      .filter((one) => one instanceof lambda.CfnFunction);
    resource?.addPropertyOverride('Runtime', 'python3.12');

    expect(() => app.synth()).toThrow(/installed for Python 3\.13 on Linux aarch64, but the function's runtime/);
  });

  describe.each([
    ['uv', <T>(work: () => T): T => work()],
    ['pip', withPip],
  ])('with %s', (_, run) => {
    test('a package without a wheel fails with the fix', () => {
      expect(() => run(() => bundle({ 'requirements.txt': 'psycopg2==2.9.10' }))).toThrow(
        /Could not install .* for Python 3\.13 on Linux x86_64\. Each package needs a wheel.*psycopg2-binary/,
      );
    });

    test('an export for other Python versions fails until runtime is one of them', () => {
      // This is what Poetry 2.5 writes for a project that requires Python 3.14.
      const files = { 'requirements.txt': 'six==1.17.0 ; python_version >= "3.14"' };

      expect(() => run(() => bundle(files))).toThrow(/lists no package for Python 3\.13.*set runtime/);
      expect(listPackages(run(() => bundle(files, { runtime: new lambda.Runtime('python3.14') })))).toHaveLength(1);
    });

    test.each([
      ['-r "my base.txt"', 'my base.txt'],
      ["--requirement='my base.txt'", 'my base.txt'],
      ['-r my\\ base.txt', 'my base.txt'],
      [`-r "ann's.txt"`, "ann's.txt"],
    ])('after %s, an edit of that file is installed', (line, name) => {
      const install = (pin: string): string[] => listPackages(bundle({ 'requirements.txt': line, [name]: pin }));

      expect(run(() => [install('six==1.16.0'), install('six==1.17.0')])).toEqual([['six-1.16.0'], ['six-1.17.0']]);
    });

    test("pyproject.toml's dependencies are installed, but not the project or its extras", () => {
      const project = '[project]\nname = "a"\nversion = "1"\ndependencies = ["six==1.17.0"]\n';
      const files = { 'pyproject.toml': `${project}[project.optional-dependencies]\ntest = ["idna"]` };

      expect(listPackages(run(() => bundle(files)))).toEqual(['six-1.17.0']);
    });

    test("source code in pyproject.toml's dependencies is not built", () => {
      const header = (name: string): string =>
        `[project]\nname = "${name}"\nversion = "1"\ndynamic = ["description"]\n`;
      const shared = aFolder({ 'pyproject.toml': header('shared') });
      const files = { 'pyproject.toml': `${header('a')}dependencies = ["shared @ file://${shared}"]` };

      expect(() => run(() => bundle(files))).toThrow('Each package needs a wheel');
    });

    test("a wheel's Requires-Python applies to the function's runtime, not to this machine's Python", () => {
      const folder = temporaryFolder();
      buildWheel(folder, 'Requires-Python: >=3.13\n');
      const files = { 'requirements.txt': join(folder, 'shared-1-py3-none-any.whl') };

      expect(listPackages(run(() => bundle(files)))).toEqual(['shared-1']);
    });

    test('a wheel can be listed by its path, which does not count for the hash', () => {
      const hashes = [1, 2].map(() => {
        const folder = aFolder({ 'requirements.txt': './shared-1-py3-none-any.whl' });
        buildWheel(folder);
        const options = { requirements: join(folder, 'requirements.txt') };
        const handler = ProviderHandler.fromPython(join(aFolder({ 'index.py': HANDLER }), 'index.py'), options);
        const asset = run(() => bundle({}, { handler }));
        expect(existsSync(join(asset, 'shared.py'))).toBe(true);
        return asset.slice(-64);
      });

      expect(hashes[0]).toBe(hashes[1]);
    });
  });

  test('the versions in uv.lock are installed, without the development group', () => {
    const project = '[project]\nname = "a"\nversion = "1"\nrequires-python = ">=3.10"\ndependencies = ["six"]\n';
    const folder = aFolder({ 'index.py': HANDLER, 'pyproject.toml': `${project}[dependency-groups]\ndev = ["idna"]` });
    execFileSync(join(dirname(PYTHON), 'uv'), ['lock', '--quiet', '--upgrade-package', 'six==1.16.0'], { cwd: folder });

    const asset = bundle({}, { handler: ProviderHandler.fromPython(join(folder, 'index.py')) });

    expect(listPackages(asset)).toEqual(['six-1.16.0']);
  });

  test("a member of a uv workspace gets the versions in the workspace's lock", () => {
    const project = (name: string): string =>
      `[project]\nname = "${name}"\nversion = "1"\nrequires-python = ">=3.10"\n`;
    const folder = aFolder({
      'pyproject.toml': `${project('app')}dependencies = ["idna"]\n[tool.uv.workspace]\nmembers = ["user"]`,
      'user/pyproject.toml': `${project('user')}dependencies = ["six"]`,
      'user/index.py': HANDLER,
    });
    execFileSync(join(dirname(PYTHON), 'uv'), ['lock', '--quiet', '--upgrade-package', 'six==1.16.0'], { cwd: folder });

    const asset = bundle({}, { handler: ProviderHandler.fromPython(join(folder, 'user', 'index.py')) });

    expect(listPackages(asset)).toEqual(['six-1.16.0']);
  });

  test("a file of the handler cannot replace a package's, but they can share a folder", () => {
    const requirements = { 'requirements.txt': REQUIREMENTS };

    expect(() => bundle({ ...requirements, 'psycopg.py': '' }, ARM)).toThrow('conflicts with psycopg/__init__.py');
    expect(existsSync(join(bundle({ ...requirements, 'psycopg/env.py': '' }, ARM), 'psycopg/env.py'))).toBe(true);
  });
});

describe('running locally', () => {
  const [minor, machine] = execFileSync(PYTHON, ['-c', 'import sys, os; print(sys.version_info[1], os.uname()[4])'])
    .toString()
    .split(/\s/);
  const [own = '', other = ''] = machine === 'x86_64' ? ['x86_64', 'arm64'] : ['arm64', 'x86_64'];

  /** @param built the architecture that the packages are for */
  async function invoke(built: string, architecture: string, python?: string): Promise<[unknown, string[]]> {
    const runtime = built === own ? `python3.${minor}` : 'python3.13';
    const props = { runtime: new lambda.Runtime(runtime), architecture: lambda.Architecture.custom(built) };
    const codePath = bundle({ 'requirements.txt': REQUIREMENTS }, props);
    const { host, messages } = aHost({ python });
    const definition = aFunction('', { functionName: 'user', codePath, codeVersion: '1', runtime, architecture });
    host.putFunction(definition);
    return [(await host.invoke(definition.functionArn, {})).payload, messages];
  }

  test('packages that load here and in Lambda come from the asset, without a message', async () => {
    expect(await invoke(own, own, PYTHON)).toEqual([['binary', expect.stringContaining('/var/task/psycopg/')], []]);
  });

  test('packages that load only in Lambda come from the active virtual environment, with a message', async () => {
    process.env.VIRTUAL_ENV = dirname(dirname(PYTHON));
    const [result, messages] = await invoke(other, other).finally(() => delete process.env.VIRTUAL_ENV);

    expect(result).toEqual(['binary', expect.stringContaining(dirname(dirname(PYTHON)))]);
    expect(messages.at(-1)).toContain(`It uses the packages of ${PYTHON} instead.`);
    expect(messages.at(-1)).not.toContain('psycopg');
  });

  test('the message lists what that environment lacks', async () => {
    const folder = aFolder({ 'pyvenv.cfg': 'include-system-site-packages = false' });
    symlinkSync(PYTHON, join(folder, 'python'));

    const [, messages] = await invoke(other, other, join(folder, 'python'));

    expect(messages.at(-1)).toContain('psycopg==3.3.11 psycopg-binary==3.3.11');
  });

  test('packages that load only here are reported', async () => {
    const [, messages] = await invoke(own, other, PYTHON);

    expect(messages).toEqual([
      expect.stringMatching(`^Function user: Lambda cannot load psycopg_binary/.* Linux ${own}.* Linux ${other}`),
    ]);
  });

  test('a provider behind an SNS topic creates and deletes', async () => {
    const code = `from custom_resource_kit import Handler, Result
handler = Handler()
handler.apply(lambda request: Result(physical_resource_id=str(request.properties["count"] + 1)))`;
    const stack = aStack();
    const handler = ProviderHandler.fromPython(join(aFolder({ 'index.py': code }), 'index.py'));
    const provider = new ResourceProvider(stack, 'Provider', { handler, transport: ProviderTransport.snsTopic() });
    new TypedCustomResource(stack, 'Thing', { provider, resourceType: 'Custom::Thing', properties: { count: 1 } });

    await withCloudFormation(App.of(stack)?.synth().directory ?? '', { lambda: { python: PYTHON } }, async (local) => {
      expect((await local.deploy()).events).toContainEqual(
        expect.objectContaining({ logicalId: 'Thing', status: 'CREATE_COMPLETE', physicalId: '2' }),
      );
      expect((await local.destroy()).status).toBe('DELETE_COMPLETE');
    });
  });
});
