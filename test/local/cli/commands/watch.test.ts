import { spawn, type ChildProcess } from 'node:child_process';
import { chmodSync, cpSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const SUPPORT = join(__dirname, '..', 'support');
const MAIN = join(__dirname, '..', '..', '..', '..', 'local', 'cli', 'main.ts');
const TSX = require.resolve('tsx/cjs');

let project: string;
let cli: ChildProcess | undefined;
let printed = '';

beforeEach(() => {
  project = mkdtempSync(join(tmpdir(), 'watched-'));
  cpSync(join(SUPPORT, 'handlers', 'loud'), join(project, 'handler'), { recursive: true });
  mkdirSync(join(project, 'node_modules', '.bin'), { recursive: true });
  const cdk = join(project, 'node_modules', '.bin', 'cdk');
  writeFileSync(cdk, `#!/bin/sh\nexec '${process.execPath}' --require '${TSX}' '${join(SUPPORT, 'cdk.ts')}' "$@"\n`);
  chmodSync(cdk, 0o755);
});
afterEach(() => {
  for (const stream of [cli?.stdout, cli?.stderr]) stream?.removeAllListeners('data');
  cli?.kill('SIGINT');
});

async function printedOnce(text: string): Promise<void> {
  while (!printed.includes(text)) await new Promise((resolve) => void setTimeout(resolve, 50));
  printed = printed.slice(printed.indexOf(text) + text.length);
}

function startWatching(): void {
  printed = '';
  cli = spawn(process.execPath, ['--require', TSX, MAIN, 'deploy', 'cdk.out', '--watch'], { cwd: project });
  for (const stream of [cli.stdout, cli.stderr])
    stream?.on('data', (data) => {
      printed += String(data);
    });
}

function replaceInHandler(before: string, after: string): void {
  const file = join(project, 'handler', 'index.js');
  writeFileSync(file, readFileSync(file, 'utf8').replace(before, after));
}

test('with --watch, new code of a handler is deployed and called, an app with an error is waited for, and a stack that is added is deployed, too', async () => {
  startWatching();
  await printedOnce('Demo.Arn = arn:thing-small');
  await printedOnce('waiting for a change of the app');

  replaceInHandler('arn:thing-', 'arn:other-');
  await printedOnce(`${join('handler', 'index.js')} changed`);
  await printedOnce('Demo.Arn = arn:other-small');
  await printedOnce('waiting for a change of the app');

  replaceInHandler('arn:other-', 'SYNTAX ERROR');
  await printedOnce('the app has a syntax error');
  await printedOnce('waiting for a change of the app');

  replaceInHandler('SYNTAX ERROR', 'arn:last-');
  await printedOnce('Demo.Arn = arn:last-small');
  await printedOnce('waiting for a change of the app');

  replaceInHandler('arn:last-', 'arn:with queues-');
  await printedOnce('Queues: CREATE_COMPLETE, complete');
});

test('with --watch, nothing is deployed before the app has been synthesized once', async () => {
  replaceInHandler('arn:thing-', 'SYNTAX ERROR');
  startWatching();
  await printedOnce('waiting for a change of the app');

  replaceInHandler('SYNTAX ERROR', 'arn:first-');

  await printedOnce('Demo.Arn = arn:first-small');
});
