/** The CLI installs boto3 with the real pip, from a folder that has a small stand-in for it. */
import { execFileSync, execSync, spawnSync } from 'node:child_process';
import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { PYTHON } from './support';
import { oneResource } from '../../local/support/one-resource';
import { aFolder, removeTemporaryFolders, ROOT, temporaryFolder } from '../../src/support';
import { aZip } from '../../support/fakes/zip';

const CLI = join(ROOT, 'lib-node', 'local', 'cli', 'main.js');
const [CTRL_C, CTRL_D] = ['\u0003', '\u0004'];

const CODE = `import boto3, cfnresponse
def handler(event, context):
    cfnresponse.send(event, context, "SUCCESS", {"Sent": boto3.__version__})`;

const WHEEL = aZip({
  'boto3/__init__.py': 'import botocore, six\n__version__ = f"cached, {botocore.ORIGIN} botocore, {six.ORIGIN} six"',
  'botocore.py': 'ORIGIN = "cached"',
  'six.py': 'ORIGIN = "cached"',
  'boto3-1.dist-info/METADATA': 'Metadata-Version: 2.1\nName: boto3\nVersion: 1\n',
  'boto3-1.dist-info/WHEEL': 'Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any\n',
  'boto3-1.dist-info/RECORD': '',
});

const pythons = aFolder({});
const [WITH_PIP, WITHOUT_PIP] = [join(pythons, 'with/bin/python'), join(pythons, 'without/bin/python')];
let env: NodeJS.ProcessEnv;
let caches: string;

beforeAll(() => {
  execFileSync(PYTHON, ['-m', 'venv', join(pythons, 'with')]);
  execFileSync(PYTHON, ['-m', 'venv', '--without-pip', join(pythons, 'without')]);
});
beforeEach(() => {
  const wheels = temporaryFolder();
  writeFileSync(join(wheels, 'boto3-1-py3-none-any.whl'), WHEEL);
  caches = temporaryFolder();
  env = { ...process.env, XDG_CACHE_HOME: caches, PIP_NO_INDEX: '1', PIP_FIND_LINKS: wheels, PIP_NO_CACHE_DIR: '1' };
});
afterAll(removeTemporaryFolders);

/** Deploys on a pseudo-terminal, and types the keys at the question. */
function deploy(keys: string, python = WITH_PIP, ...options: readonly string[]) {
  const cli = [process.execPath, CLI, 'deploy', oneResource(CODE, { Runtime: 'python3.13' }), '--python', python];
  const program = [join(__dirname, 'terminal.py'), keys, ...cli, ...options];
  const { status, stdout } = spawnSync(PYTHON, program, { cwd: temporaryFolder(), env, encoding: 'utf8' });
  return { status, stdout, questions: stdout.split('[y/N]').length - 1 };
}

test('after a yes in a terminal, the request is repeated with boto3, and the next command asks nothing', () => {
  const sent = expect.stringContaining('Demo.Sent = cached');

  expect(deploy('y\n')).toEqual({ status: 0, questions: 1, stdout: sent });
  expect(deploy('')).toEqual({ status: 0, questions: 0, stdout: sent });
  expect(spawnSync(WITH_PIP, ['-c', 'import boto3']).status).toBe(1);
});

test.each([
  ['a no', 'n\n', 1],
  ['the end of the input', CTRL_D, 1],
  ['Ctrl+C', CTRL_C, 130],
])('after %s, nothing is installed, and the stack rolls back', (_, keys, status) => {
  const result = deploy(keys);

  expect(result).toMatchObject({ status, questions: 1 });
  expect(result.stdout).toMatch(/Demo: ROLLBACK_COMPLETE.*pip install boto3.*--install-sdk/s);
  expect(readdirSync(caches)).toEqual([]);
});

test("a Python's own boto3 wins over the cache", () => {
  deploy('', WITH_PIP, '--install-sdk');

  expect(deploy('', PYTHON).stdout).toMatch(/Demo.Sent = 1\.\d+/);
});

test.each([
  ['six', 'cached botocore, own six'],
  ['botocore', 'cached botocore, cached six'],
])('with its own %s, a Python has: %s', (name, origins) => {
  const own = aFolder({ [`${name}.py`]: 'ORIGIN = "own"' });

  expect(deploy('', WITH_PIP, '--install-sdk', `--env=PYTHONPATH=${own}`).stdout).toContain(origins);
});

test("pip's settings against installing in the system's Python do not prevent it", () => {
  Object.assign(env, { PIP_USER: '1', PIP_REQUIRE_VIRTUALENV: '1' });

  expect(deploy('', WITH_PIP, '--install-sdk')).toMatchObject({ status: 0, questions: 0 });
});

test('without pip, the output has a command that adds it, and boto3 can then be installed', () => {
  const { status, stdout } = deploy('', WITHOUT_PIP, '--install-sdk');
  const [, python, options] = /Cannot install boto3: (.*) has no pip\. Run it with (.*?)\./.exec(stdout) ?? [];

  execSync(`"${python}" ${options}`);

  expect(status).toBe(1);
  expect(deploy('', WITHOUT_PIP, '--install-sdk')).toMatchObject({ status: 0 });
});
