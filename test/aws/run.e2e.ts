/** `npm run test:aws` against the engine that `test/e2e/run.sh` started. */
import { spawn } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import * as path from 'node:path';
import { CloudFormationClient, DescribeStacksCommand } from '@aws-sdk/client-cloudformation';
import { DynamoDBClient, ListTablesCommand } from '@aws-sdk/client-dynamodb';
import { IAMClient, ListRolesCommand } from '@aws-sdk/client-iam';
import { LambdaClient, ListFunctionsCommand } from '@aws-sdk/client-lambda';
import { ListBucketsCommand, S3Client } from '@aws-sdk/client-s3';
import { eventually } from '../e2e/support/engine';
import { logGroups } from '../e2e/support/logs';

const ENDPOINT = process.env.AWS_ENDPOINT_URL ?? '';

/** Loaded into every process of a run: notes where it connects to, and refuses what is not the endpoint. */
const GUARD = `const { Socket } = require('node:net');
const { connect } = Socket.prototype;
Socket.prototype.connect = function (...args) {
  const [{ host, port, path }] = [args[0]].flat();
  if (path) return connect.apply(this, args);
  const url = 'http://' + host + ':' + port;
  const name = require('node:path').basename(process.argv[1]);
  require('node:fs').appendFileSync(process.env.LOG, name + ' ' + url + '\\n');
  if (url !== process.env.ONLY) throw new Error('no connection to ' + url);
  return connect.apply(this, args);
};`;

const workspace = mkdtempSync(path.join(tmpdir(), 'aws-'));
const guard = path.join(workspace, 'guard.cjs');
writeFileSync(guard, GUARD);
afterAll(() => rmSync(workspace, { recursive: true }));

/** Starts the command with an environment that leads to somebody's account. */
function start(...args: string[]) {
  const others = Object.entries(process.env).filter(([name]) => !name.startsWith('AWS_'));
  const log = path.join(workspace, `${args.length}.log`);
  const env = {
    ...Object.fromEntries(others),
    AWS_PROFILE: 'somebody',
    AWS_REGION: 'eu-west-1',
    NODE_OPTIONS: `--require=${guard}`,
    ONLY: ENDPOINT,
    LOG: log,
  };
  const all = ['--import', 'tsx', 'test/aws/run.ts', '--endpoint', ENDPOINT, ...args];
  const command = spawn(process.execPath, all, { env, detached: true });
  let printed = '';
  for (const stream of [command.stdout, command.stderr]) stream.on('data', (data) => (printed += String(data)));
  return {
    ended: new Promise<number | null>((resolve) => command.on('close', resolve)),
    printed: () => printed,
    connections: () => new Set(readFileSync(log, 'utf8').trim().split('\n')),
    /** What the names of all that it makes begin with. */
    run: async () => eventually(async () => /resource-kit-test-[0-9a-f]{6}/.exec(printed)?.[0]),
    /** As Ctrl-C does it: the processes that it started get the signal, too. */
    kill: (signal: NodeJS.Signals) => process.kill(-(command.pid ?? 0), signal),
  };
}

/** Every name on the engine that tells this run. */
async function namesOf(run: string): Promise<readonly string[]> {
  const { Stacks = [] } = await new CloudFormationClient().send(new DescribeStacksCommand({}));
  const { Buckets = [] } = await new S3Client().send(new ListBucketsCommand({}));
  const { Functions = [] } = await new LambdaClient().send(new ListFunctionsCommand({}));
  const { Roles = [] } = await new IAMClient().send(new ListRolesCommand({}));
  const { TableNames = [] } = await new DynamoDBClient().send(new ListTablesCommand({}));
  const there = Stacks.filter(({ StackStatus }) => StackStatus !== 'DELETE_COMPLETE');
  const names = [
    ...there.map(({ StackName }) => StackName),
    ...Buckets.map(({ Name }) => Name),
    ...Functions.map(({ FunctionName }) => FunctionName),
    ...Roles.map(({ RoleName }) => RoleName),
    ...TableNames,
    ...(await logGroups()),
  ];
  return names.filter((name) => name !== undefined).filter((name) => name.includes(run));
}

async function inTheMiddle(run: string): Promise<void> {
  await eventually(async () => ((await namesOf(run)).length > 20 ? true : undefined));
}

test.concurrent('answers what the engine can answer, and goes nowhere else', async () => {
  const pins = path.join(workspace, 'seen.ts');
  const { run, ended, printed, connections } = start('--pins', pins);

  expect([await ended, printed()]).toEqual([0, expect.stringContaining('Nothing is left behind.')]);

  for (const line of [
    '| Does the example table-rows deploy? | created its stack | works: yes | works |',
    '| Does the example website-config deploy? | created its stack | works: yes | works |',
    '| sent {"list":[],"map":{},"text":""} | kept: as they are | kept |',
  ])
    expect(printed()).toContain(line);
  // The engine calls no destinations for custom resources.
  expect(printed()).toMatch(/\| called no destination at all: .* \| not answered here \| cut \|/);
  expect(readFileSync(pins, 'utf8')).toContain("  emptyValues: 'kept',\n");
  expect(connections()).toEqual(new Set([`run.ts ${ENDPOINT}`, `cdk ${ENDPOINT}`]));
  expect(await namesOf(await run())).toEqual([]);
});

test.concurrent.each(['SIGINT', 'SIGTERM'] as const)('after %s it deletes all that it made', async (signal) => {
  const { run, kill, ended, printed } = start();
  const name = await run();
  await inTheMiddle(name);

  kill(signal);

  expect([await ended, printed()]).toEqual([130, expect.stringContaining('Nothing is left behind.')]);
  expect(await namesOf(name)).toEqual([]);
});

let killed = '';
test.concurrent('a killed run can delete nothing', async () => {
  const { run, kill, ended } = start();
  killed = await run();
  await inTheMiddle(killed);

  kill('SIGKILL');

  await ended;
  expect(await namesOf(killed)).not.toEqual([]);
});

test('--clean deletes what a killed run left', async () => {
  const { ended, printed } = start('--clean');

  expect([await ended, printed()]).toEqual([0, expect.stringContaining(killed)]);

  expect(await namesOf(killed)).toEqual([]);
});

test.each(['', 'localhost:4566'])('clients could not use the endpoint "%s": it is refused', async (endpoint) => {
  const { ended, printed } = start('--endpoint', endpoint);

  const message = `--endpoint: expected http://…, got "${endpoint}"`;
  expect([await ended, printed()]).toEqual([1, expect.stringContaining(message)]);
});
