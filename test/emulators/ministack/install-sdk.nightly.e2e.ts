/** An app that has installed only the tarball and its peers gets AWS's real packages with `--install-sdk`. */
import { exec } from 'node:child_process';
import { copyFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';

const ROOT = join(__dirname, '../../..');
const app = mkdtempSync(join(tmpdir(), 'install-sdk-'));
const outside = mkdtempSync(join(tmpdir(), 'install-sdk-outside-'));
afterAll(() => [app, outside].forEach((folder) => rmSync(folder, { recursive: true })));

async function run(command: string): Promise<string> {
  const env = { ...process.env, APP: app, ROOT, OUTSIDE: outside, XDG_CACHE_HOME: join(outside, 'cache') };
  const { stdout } = await promisify(exec)(command, { cwd: app, env }).catch((error: Error & { stdout: string }) => {
    throw new Error(`${error.message}\n${error.stdout}`);
  });
  return stdout;
}

const runCli = async (command: string): Promise<string> =>
  run(
    `npx --no cdk-custom-resource-kit ${command} cdk.out --install-sdk --state "$OUTSIDE/local.json" --endpoint "$AWS_ENDPOINT_URL" --python .venv/bin/python`,
  );

/** Hashes each file's path, its size and the time of its last change, apart from bytecode. */
const hashFiles = async (folder: string): Promise<string> =>
  run(`find "${folder}" -name __pycache__ -prune -o ! -type d -printf '%p %s %C@\\n' | sort | cksum`);

/** The repository has no client for SSM. */
async function listValues(): Promise<readonly string[]> {
  const response = await fetch(String(process.env.AWS_ENDPOINT_URL), {
    method: 'POST',
    headers: { 'Content-Type': 'application/x-amz-json-1.1', 'X-Amz-Target': 'AmazonSSM.GetParametersByPath' },
    body: JSON.stringify({ Path: '/install-sdk' }),
  });
  const { Parameters }: { Parameters: { Value: string }[] } = JSON.parse(await response.text());
  return Parameters.map(({ Value }) => Value).sort();
}

test('its AwsCall and its Python handler work at the first try, nothing in it changes, and the next command downloads nothing', async () => {
  writeFileSync(join(app, 'package.json'), '{ "private": true }');
  copyFileSync(join(__dirname, 'apps/install-sdk.cjs'), join(app, 'app.cjs'));
  await run('cd "$ROOT" && npm pack --ignore-scripts --silent --pack-destination "$APP"');
  // npm links these folders, which takes less time than unpacking the peers again.
  const peers = '"$ROOT/node_modules/aws-cdk-lib" "$ROOT/node_modules/constructs"';
  await Promise.all([run(`npm install ./*.tgz ${peers}`), run('python3 -m venv .venv')]);
  await run('node app.cjs');
  const before = await hashFiles('$APP');

  const deployed = await runCli('deploy');

  expect(deployed.match(/^Installing \S+/gm)?.sort()).toEqual(['Installing @aws-sdk/client-ssm', 'Installing boto3']);
  expect(deployed).not.toMatch(/FAILED|stand-in/);
  expect(await listValues()).toEqual(['node', 'python']);
  const cached = await hashFiles('$XDG_CACHE_HOME');

  expect(await runCli('destroy')).not.toContain('Installing');

  expect(await listValues()).toEqual([]);
  expect(await hashFiles('$XDG_CACHE_HOME')).toBe(cached);
  expect(await hashFiles('$APP')).toBe(before);
});
