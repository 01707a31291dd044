/** What a user does with the installed package. Each step continues where the one before it has ended. */
/* oxlint-disable typescript/no-floating-promises -- the runner awaits each test */
const assert = require('node:assert/strict');
const { spawn, spawnSync } = require('node:child_process');
const { once } = require('node:events');
const fs = require('node:fs');
const { tmpdir } = require('node:os');
const { join, resolve } = require('node:path');
const { after, test } = require('node:test');
const { setTimeout: delay } = require('node:timers/promises');
const { LocalCloudFormation } = require('cdk-custom-resource-kit/local');

const IS_WINDOWS = process.platform === 'win32';
const CLI = resolve('node_modules/cdk-custom-resource-kit/lib-node/local/cli/main.js');
const TEMPORARY = fs.mkdtempSync(join(tmpdir(), 'smoke-'));
const SDK_CLIENT = 'node_modules/@aws-sdk/client-example/index.js';
/** The forms of docs/test/check.md and docs/internals/local-deployments.md. */
const OBSERVE = IS_WINDOWS ? 'type "notes\\%PHYSICAL_ID%"' : 'cat "notes/$PHYSICAL_ID"';

const env = {
  ...process.env,
  ...{ TMPDIR: TEMPORARY, TEMP: TEMPORARY, TMP: TEMPORARY },
  VIRTUAL_ENV: resolve('.venv'),
  CDK_VALIDATION: 'false',
  // The user's own cache may have AWS packages.
  XDG_CACHE_HOME: resolve('.cache'),
};

/** @returns what the program has printed */
function run(exitCode, program, ...args) {
  const { status, stdout, stderr, error } = spawnSync(program, args, { env, encoding: 'utf8', timeout: 300_000 });
  assert.equal(status, exitCode, `${error ?? `The exit code is ${status}.`}\n${stdout}${stderr}`);
  return stdout + stderr;
}

const runCli = (exitCode, ...args) => run(exitCode, process.execPath, CLI, ...args);
const deploy = (exitCode, version) =>
  runCli(exitCode, 'deploy', join('versions', version), '--state', 'local.json', '--logs');
const check = (exitCode, resource, observe) =>
  runCli(exitCode, 'check', 'versions/first', 'Notes', resource, '--example', '{"text":"tea"}', '--observe', observe);

const read = (file) => fs.readFileSync(file, 'utf8');
const readNotes = () => fs.readdirSync('notes').map((name) => JSON.parse(read(join('notes', name))).text);
const listFunctionFolders = () => fs.readdirSync(TEMPORARY).filter((name) => name.startsWith('lambda-'));

function write(file, content) {
  fs.mkdirSync(resolve(file, '..'), { recursive: true });
  fs.writeFileSync(file, content, { mode: 0o755 });
}

async function waitUntil(condition) {
  for (const end = Date.now() + 60_000; !condition(); await delay(100)) assert.ok(Date.now() < end, `${condition}`);
}

function hasEnded(pid) {
  try {
    return !process.kill(pid, 0);
  } catch {
    return true;
  }
}

after(() => fs.promises.rm(TEMPORARY, { recursive: true, maxRetries: 5 }));

test('an app with handlers in Node.js and Python is synthesized', () => {
  fs.mkdirSync('notes');
  // Functions get a link to each client of the AWS SDK.
  write(SDK_CLIENT, '');
  run(0, IS_WINDOWS ? 'python' : 'python3', '-m', 'venv', '--without-pip', '.venv');

  run(0, process.execPath, 'app.cjs');
});

test("deploy creates, and prints Python's log as on Linux", () => {
  const output = deploy(0, 'first');

  assert.deepEqual(readNotes(), ['milk', 'milk']);
  assert.match(output, /✓ written in .*\n(?!.*\| *\n)/);
  if (IS_WINDOWS) assert.match(output, /✓ written in .*\.venv/);
});

test('deploy updates, and runs the job again', () => {
  deploy(0, 'second');

  assert.deepEqual([readNotes(), read('journal.txt')], [['bread', 'bread'], 'milk\nbread\n']);
});

for (const language of ['node', 'python']) {
  for (const [fault, reason] of Object.entries({ throw: /is full/, exit: /exit status 7/, hang: /timed out/i })) {
    test(`an update is rolled back after the fault "${fault}" in ${language}`, async () => {
      const output = deploy(1, `${language}-${fault}`);

      assert.match(output, reason);
      assert.match(output, /UPDATE_ROLLBACK_COMPLETE/);
      assert.deepEqual(readNotes(), ['bread', 'bread']);
      if (fault === 'hang') await waitUntil(() => hasEnded(Number(read('child.pid'))));
    });
  }
}

test("destroy deletes, and removes the functions' folders but not the packages that they link to", async () => {
  runCli(0, 'destroy', 'versions/second', '--state', 'local.json');

  assert.deepEqual(readNotes(), []);
  await waitUntil(() => listFunctionFolders().length === 0);
  assert.ok(fs.existsSync(SDK_CLIENT));
});

test('LocalCloudFormation deploys and destroys', async (context) => {
  const cloudFormation = new LocalCloudFormation('versions/first');
  context.after(() => cloudFormation.close());

  assert.equal((await cloudFormation.deploy('Notes')).status, 'CREATE_COMPLETE');
  assert.equal((await cloudFormation.destroy('Notes')).status, 'DELETE_COMPLETE');
});

for (const language of ['node', 'python']) {
  test(`check passes a correct handler in ${language}`, () => {
    assert.match(check(0, language, OBSERVE), /breaks no rule/);
    assert.deepEqual(readNotes(), []);
  });
}

test('check runs a Python file with the module for handlers that the package contains', () => {
  const example = JSON.stringify({ folder: resolve('notes'), name: 'note', text: 'tea', fault: 'none' });

  assert.match(runCli(0, 'check', 'python/index.py', '--example', example, '--observe', OBSERVE), /breaks no rule/);
});

test('check reports a missing program, instead of a missing thing', () => {
  for (const command of ['no-such-program', 'echo note | no-such-program']) {
    assert.match(check(2, 'node', command), /cannot run the --observe command/);
  }
});

test('check finds a response that is not awaited, because the function is frozen', () => {
  const output = runCli(1, 'check', 'unawaited.cjs', '--style', 'direct', '--example', '{}', '--timeout', '5');

  assert.match(output, /Broken rule "create"/);
});

test('--watch starts npx, and a CLI that is killed leaves no folder', async (context) => {
  // This stands for the CDK CLI, and leaves the assembly as it is.
  write('cdk.cjs', "require('fs').writeFileSync('.arguments', JSON.stringify(process.argv.slice(2)));");
  write('node_modules/.bin/cdk', '#!/bin/sh\nexec node cdk.cjs "$@"\n');
  write('node_modules/.bin/cdk.cmd', '@node cdk.cjs %*\r\n');
  fs.renameSync('versions/first', 'the assembly');

  const cli = spawn(process.execPath, [CLI, 'deploy', 'the assembly', '--watch'], { env });
  context.after(() => cli.kill('SIGKILL'));
  let output = '';
  for (const stream of [cli.stdout, cli.stderr]) stream.on('data', (chunk) => (output += chunk));
  await waitUntil(() => output.includes('Watching') || cli.exitCode !== null);

  assert.match(output, /CREATE_COMPLETE/);
  assert.deepEqual(JSON.parse(read('.arguments')), ['synth', '--quiet', '--output', 'the assembly']);
  assert.notDeepEqual(listFunctionFolders(), []);

  cli.kill('SIGKILL');
  await once(cli, 'exit');

  await waitUntil(() => listFunctionFolders().length === 0);
});
