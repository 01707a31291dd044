/** Runs `npm run test:aws` in a test, against the emulator that `test/emulators/ministack/run.sh` started. */
import { spawn } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import * as path from 'node:path';
import { CloudFormationClient, paginateDescribeStacks } from '@aws-sdk/client-cloudformation';
import { DynamoDBClient, paginateListTables } from '@aws-sdk/client-dynamodb';
import { IAMClient, paginateListRoles } from '@aws-sdk/client-iam';
import { LambdaClient, paginateListFunctions } from '@aws-sdk/client-lambda';
import { ListBucketsCommand, S3Client } from '@aws-sdk/client-s3';
import { eventually } from '../emulators/ministack/support/emulator';
import { logGroups } from '../emulators/ministack/support/logs';
import { readPages } from '../emulators/ministack/support/pages';

export const ENDPOINT = process.env.AWS_ENDPOINT_URL ?? '';

/** Loaded into every process of a run. It records each connection, and rejects all but those to the endpoint. */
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

export const workspace = mkdtempSync(path.join(tmpdir(), 'aws-'));
const guard = path.join(workspace, 'guard.cjs');
writeFileSync(guard, GUARD);
let started = 0;
afterAll(() => rmSync(workspace, { recursive: true }));

/** Starts the command with an environment that points at an unrelated account. */
export function start(...args: string[]) {
  const others = Object.entries(process.env).filter(([name]) => !name.startsWith('AWS_'));
  const log = path.join(workspace, `${started++}.log`);
  const env = {
    ...Object.fromEntries(others),
    AWS_PROFILE: 'unrelated',
    AWS_REGION: 'eu-west-1',
    NODE_OPTIONS: `--require=${guard}`,
    ONLY: ENDPOINT,
    // The emulator's Python has botocore, as Lambda's does.
    PATH: [path.join(__dirname, '../emulators/ministack/.venv/bin'), process.env.PATH].join(path.delimiter),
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
    /** The prefix of the names of all resources that the run creates. */
    run: async () => eventually(async () => /resource-kit-test-[0-9a-f]{6}/.exec(printed)?.[0]),
    /** Signals the whole process group, as Ctrl-C does. */
    kill: (signal: NodeJS.Signals) => process.kill(-(command.pid ?? 0), signal),
  };
}

/** The names of all resources in the emulator that belong to this run. */
export async function listResourceNames(run: string): Promise<readonly string[]> {
  const stackPages = await readPages(paginateDescribeStacks({ client: new CloudFormationClient() }, {}));
  const functionPages = await readPages(paginateListFunctions({ client: new LambdaClient() }, {}));
  const rolePages = await readPages(paginateListRoles({ client: new IAMClient() }, {}));
  const tablePages = await readPages(paginateListTables({ client: new DynamoDBClient() }, {}));
  const { Buckets = [] } = await new S3Client().send(new ListBucketsCommand({}));

  const stacks = stackPages.flatMap(({ Stacks = [] }) => Stacks);
  const existing = stacks.filter(({ StackStatus }) => StackStatus !== 'DELETE_COMPLETE');
  const names = [
    ...existing.map(({ StackName }) => StackName),
    ...Buckets.map(({ Name }) => Name),
    ...functionPages.flatMap(({ Functions = [] }) => Functions.map(({ FunctionName }) => FunctionName)),
    ...rolePages.flatMap(({ Roles = [] }) => Roles.map(({ RoleName }) => RoleName)),
    ...tablePages.flatMap(({ TableNames = [] }) => TableNames),
    ...(await logGroups()),
  ];
  return names.filter((name) => name !== undefined).filter((name) => name.includes(run));
}
