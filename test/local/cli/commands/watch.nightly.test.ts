import { spawn, type ChildProcess } from 'node:child_process';
import { EventEmitter, once } from 'node:events';
import { chmodSync, cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const SUPPORT = join(__dirname, '..', 'support');
const MAIN = join(__dirname, '..', '..', '..', '..', 'local', 'cli', 'main.ts');
const TSX = require.resolve('tsx/cjs');

const WATCHING = 'Watching for changes.';

/** The bound only turns a hang into a useful error, so it is far longer than any step takes. */
const MAX_STEP_MS = 60_000;
jest.setTimeout(5 * MAX_STEP_MS);

let project: string;
let cli: ChildProcess;
let closed: Promise<unknown>;
let printed = '';
const output = new EventEmitter();

beforeEach(() => {
  project = mkdtempSync(join(tmpdir(), 'watched-'));
  cpSync(join(SUPPORT, 'handlers', 'loud'), join(project, 'handler'), { recursive: true });
  mkdirSync(join(project, 'node_modules', '.bin'), { recursive: true });
  const cdk = join(project, 'node_modules', '.bin', 'cdk');
  writeFileSync(cdk, `#!/bin/sh\nexec '${process.execPath}' --require '${TSX}' '${join(SUPPORT, 'cdk.ts')}' "$@"\n`);
  chmodSync(cdk, 0o755);
});
afterEach(async () => {
  // Ctrl+C in the middle of a deployment would start a rollback.
  cli.kill('SIGKILL');
  await closed;
  rmSync(project, { recursive: true });
});

/** Consumes the output up to `expected`. Fails with the remaining output if the CLI exits or hangs first. */
async function printedOnce(expected: string): Promise<void> {
  const signal = AbortSignal.timeout(MAX_STEP_MS);
  while (!printed.includes(expected)) {
    const more = once(output, 'data', { signal }).then(
      () => true,
      () => false,
    );
    if (!(await Promise.race([more, closed.then(() => false)]))) {
      throw new Error(`The CLI did not print "${expected}". It printed:\n${printed}`);
    }
  }
  printed = printed.slice(printed.indexOf(expected) + expected.length);
}

function startWatching(): void {
  printed = '';
  cli = spawn(process.execPath, ['--require', TSX, MAIN, 'deploy', 'cdk.out', '--watch'], { cwd: project });
  closed = once(cli, 'close');
  for (const stream of [cli.stdout, cli.stderr]) {
    stream?.on('data', (data) => {
      printed += String(data);
      output.emit('data');
    });
  }
}

function replaceInHandler(before: string, after: string): void {
  const file = join(project, 'handler', 'index.js');
  writeFileSync(file, readFileSync(file, 'utf8').replace(before, after));
}

test('--watch deploys and runs new handler code, survives an error in the app, and deploys an added stack', async () => {
  startWatching();
  await printedOnce('Demo.Arn = arn:thing-small');
  await printedOnce(WATCHING);

  replaceInHandler('arn:thing-', 'arn:other-');
  await printedOnce(`${join('handler', 'index.js')} changed`);
  await printedOnce('Demo.Arn = arn:other-small');
  await printedOnce(WATCHING);

  replaceInHandler('arn:other-', 'SYNTAX ERROR');
  await printedOnce('the app has a syntax error');
  await printedOnce(WATCHING);

  replaceInHandler('SYNTAX ERROR', 'arn:last-');
  await printedOnce('Demo.Arn = arn:last-small');
  await printedOnce(WATCHING);

  replaceInHandler('arn:last-', 'arn:with queues-');
  await printedOnce('Queues: CREATE_COMPLETE\n');
});

test('with --watch, nothing is deployed before the app has been synthesized once', async () => {
  replaceInHandler('arn:thing-', 'SYNTAX ERROR');
  startWatching();
  await printedOnce(WATCHING);

  replaceInHandler('SYNTAX ERROR', 'arn:first-');

  await printedOnce('Demo.Arn = arn:first-small');
});
