/**
 * Runs the example's whole lifecycle with the real CDK CLI on the emulator. Each test continues from the previous one.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import * as path from 'node:path';
import { DescribeStackResourcesCommand } from '@aws-sdk/client-cloudformation';
import { app, cdk } from './support/cdk';
import { cloudFormation, describeStack, events, outputs, reasons, statuses } from './support/emulator';
import { EmbeddedDatabase } from '../../support/fakes/embedded-database';

const STACK = 'DatabaseUser';
const APP = { name: 'app', connections: 10, database: 'app' };
const SHOP = { name: 'shop', connections: 10, database: 'shop' };

let workspace: string;
let database: EmbeddedDatabase;

beforeAll(async () => {
  workspace = mkdtempSync(path.join(tmpdir(), 'e2e-'));
  database = await EmbeddedDatabase.start();
});

afterAll(async () => {
  await database.stop();
  rmSync(workspace, { recursive: true, force: true });
});

async function run(
  args: readonly string[],
  context: Readonly<Record<string, string>>,
  exitStatus?: number,
): Promise<void> {
  const values = Object.entries(context).flatMap(([key, value]) => ['--context', `${key}=${value}`]);
  await cdk([...args, ...app('database-user', path.join(workspace, 'cdk.out')), ...values], {
    environment: database.environment,
    exitStatus,
  });
}

/** Deploys the stack, and reads the outcome from the emulator. */
async function deploy(context: Readonly<Record<string, string>>, exitStatus?: number) {
  await run(['deploy', '--require-approval', 'never'], context, exitStatus);
  return { status: (await describeStack(STACK)).StackStatus, events: await events(STACK) };
}

async function findPhysicalId(): Promise<string | undefined> {
  const { StackResources } = await cloudFormation.send(new DescribeStackResourcesCommand({ StackName: STACK }));
  return StackResources?.find(({ LogicalResourceId }) => LogicalResourceId === 'User')?.PhysicalResourceId;
}

test('cdk bootstrap prepares the environment', async () => {
  await cdk(['bootstrap', 'aws://000000000000/us-east-1']);

  expect((await describeStack('CDKToolkit')).StackStatus).toBe('CREATE_COMPLETE');
});

test('cdk deploy creates the role and its database, and the outputs come from the handler', async () => {
  const deployed = await deploy({ userName: 'app', connections: '5' });

  expect(deployed.status).toBe('CREATE_COMPLETE');
  expect(await database.roles()).toEqual([{ ...APP, connections: 5 }]);
  const { PGHOST, PGPORT } = database.environment;
  expect((await outputs(STACK)).Endpoint).toBe(`${PGHOST}:${PGPORT}`);
});

test('an update in place alters the role and keeps its physical ID', async () => {
  const deployed = await deploy({ userName: 'app', connections: '10' });

  expect(deployed.status).toBe('UPDATE_COMPLETE');
  expect(await findPhysicalId()).toBe('app');
  expect(await database.roles()).toEqual([APP]);
});

test('a replacement creates the new role and deletes the old one, and the physical ID records both', async () => {
  const deployed = await deploy({ userName: 'shop', connections: '10' });

  expect(deployed.status).toBe('UPDATE_COMPLETE');
  expect(await findPhysicalId()).toMatch(/^shop~~[0-9a-f]{8}~~[0-9a-f]{8}~~app$/);
  expect(await database.roles()).toEqual([SHOP]);
});

test('an update that PostgreSQL rejects rolls back with its reason, and the role is unchanged', async () => {
  const deployed = await deploy({ userName: 'shop', connections: '-5' }, 1);

  expect(deployed.status).toBe('UPDATE_ROLLBACK_COMPLETE');
  expect(reasons(deployed.events, 'User')).toEqual([expect.stringMatching(/invalid connection limit: -5/)]);
  expect(await findPhysicalId()).toMatch(/^shop~~[0-9a-f]{8}~~[0-9a-f]{8}~~app$/);
  expect(await database.roles()).toEqual([SHOP]);
});

test('when a sibling fails after a replacement, the new role is deleted and the old one is kept', async () => {
  const deployed = await deploy({ userName: 'billing', connections: '10', sibling: 'throw' }, 1);

  expect(deployed.status).toBe('UPDATE_ROLLBACK_COMPLETE');
  expect(reasons(deployed.events, 'Sibling')).toEqual([expect.stringMatching(/the sibling could not be created/)]);
  expect(await findPhysicalId()).toMatch(/^shop~~[0-9a-f]{8}~~[0-9a-f]{8}~~app$/);
  expect(await database.roles()).toEqual([SHOP]);
});

test('cdk destroy deletes everything', async () => {
  const { StackId = '' } = await describeStack(STACK);

  await run(['destroy', '--force'], { userName: 'shop', connections: '10' });

  expect((await describeStack(StackId)).StackStatus).toBe('DELETE_COMPLETE');
  expect(statuses(await events(StackId), 'User').slice(-2)).toEqual(['DELETE_IN_PROGRESS', 'DELETE_COMPLETE']);
  expect(await database.roles()).toEqual([]);
});
