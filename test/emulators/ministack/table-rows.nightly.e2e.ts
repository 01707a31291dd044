/** Deploys and checks examples/table-rows. Its functions run locally, and its table and files are in the emulator. */
import assert from 'node:assert';
import { execFile } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { CreateTableCommand, DeleteTableCommand, DynamoDBClient } from '@aws-sdk/client-dynamodb';
import { CreateBucketCommand, DeleteObjectCommand, PutObjectCommand } from '@aws-sdk/client-s3';
import { DeleteCommand, DynamoDBDocumentClient, paginateScan, PutCommand } from '@aws-sdk/lib-dynamodb';
import { CfnOutput } from 'aws-cdk-lib';
import { Asset } from 'aws-cdk-lib/aws-s3-assets';
import { s3 } from './support/emulator';
import { handler } from '../../../examples/table-rows/handler';
import type { Row } from '../../../examples/table-rows/rows';
import { PlansStack } from '../../../examples/table-rows/stack';
import { synthesize, withCloudFormation } from '../../examples/support';
import { aFolder, removeTemporaryFolders, ROOT } from '../../src/support';
import { LocalResource, succeeded } from 'cdk-custom-resource-kit/local';

afterAll(removeTemporaryFolders);

const FREE = { id: 'free', projects: 3, support: false };
const PRO = { id: 'pro', projects: 50, support: true };
const THEIRS = { id: 'partner', projects: 7 };
/** DynamoDB rejects an item above 400 KB. */
const TOO_LARGE = { id: 'large', note: 'x'.repeat(410_000) };

const dynamodb = DynamoDBDocumentClient.from(new DynamoDBClient());

const createRows = (count: number): Row[] =>
  Array.from({ length: count }, (_, index) => ({ id: `plan-${index}`, projects: index }));

const byId = (rows: readonly Row[]) => Object.fromEntries(rows.map((row) => [row.id, row]));

async function readRows(TableName: string | undefined): Promise<Record<string, unknown>> {
  const rows: Record<string, unknown> = {};
  for await (const { Items = [] } of paginateScan({ client: dynamodb }, { TableName })) {
    for (const { managedBy: _, ...row } of Items) rows[row.id] = row;
  }
  return rows;
}

function synthesizePlans(rows: readonly Row[], stackName = 'Plans'): string {
  const plansFile = join(aFolder({ 'plans.json': JSON.stringify(rows) }), 'plans.json');
  return synthesize((app) => {
    const stack = new PlansStack(app, stackName, { plansFile });
    const file = stack.node.findChild('File');
    assert(file instanceof Asset);
    new CfnOutput(stack, 'Bucket', { value: file.s3BucketName });
    new CfnOutput(stack, 'Key', { value: file.s3ObjectKey });
  });
}

test("a stack's table follows its file through a rollback and an update, and another owner's row stays", async () => {
  const many = createRows(500);
  const first = [...many, FREE, PRO];
  const second = [...many.slice(1), { id: 'free', projects: 5 }, { id: 'team' }];

  await withCloudFormation(synthesizePlans(first), { emulator: process.env.AWS_ENDPOINT_URL }, async (stacks) => {
    const { TableName } = succeeded(await stacks.deploy()).outputs;
    expect(await readRows(TableName)).toEqual(byId(first));
    await dynamodb.send(new PutCommand({ TableName, Item: THEIRS }));

    const assembly = synthesizePlans(second);
    const { status, events } = await stacks.deploy('Plans', { assembly, forceRollback: true });
    expect(status).toBe('UPDATE_ROLLBACK_COMPLETE');
    expect(events.filter((one) => one.logicalId === 'Rows' && one.status === 'UPDATE_COMPLETE')).toHaveLength(2);
    expect(await readRows(TableName)).toEqual(byId([...first, THEIRS]));

    succeeded(await stacks.deploy('Plans', { assembly }));
    expect(await readRows(TableName)).toEqual(byId([...second, THEIRS]));

    expect(await stacks.deploy('Plans', { assembly: synthesizePlans([FREE, { id: 'partner' }]) })).toMatchObject({
      status: 'UPDATE_ROLLBACK_COMPLETE',
      reason: expect.stringMatching(
        /The row "partner" in \S+ has another owner\. Remove it from the file or the table\./,
      ),
    });
    expect(await readRows(TableName)).toEqual(byId([...second, THEIRS]));

    succeeded(await stacks.destroy());
    // The table is retained, which is the CDK's default.
    expect(await readRows(TableName)).toEqual(byId([THEIRS]));
  });
});

test('a rollback whose file is gone gets stuck, and the next deployment after a skip repairs the rows', async () => {
  const build = (rows: readonly Row[]) => synthesizePlans(rows, 'Lost');

  await withCloudFormation(build([FREE, PRO]), { emulator: process.env.AWS_ENDPOINT_URL }, async (stacks) => {
    const { outputs } = succeeded(await stacks.deploy());
    await s3.send(new DeleteObjectCommand({ Bucket: outputs.Bucket, Key: outputs.Key }));

    const stuck = await stacks.deploy('Lost', { assembly: build([FREE]), forceRollback: true });
    expect(stuck.status).toBe('UPDATE_ROLLBACK_FAILED');
    expect(await readRows(outputs.TableName)).toEqual(byId([FREE]));

    await stacks.continueUpdateRollback('Lost', { resourcesToSkip: ['Rows'] });
    succeeded(await stacks.deploy('Lost', { assembly: build([PRO]) }));
    expect(await readRows(outputs.TableName)).toEqual(byId([PRO]));
  });
});

describe('the handler', () => {
  const bucket = `rows-${randomUUID()}`;
  let tableName: string;
  let resource: LocalResource;
  beforeAll(async () => s3.send(new CreateBucketCommand({ Bucket: bucket })));
  beforeEach(async () => {
    tableName = await createTable();
    resource = new LocalResource(handler);
  });

  async function createTable(): Promise<string> {
    const TableName = randomUUID();
    await dynamodb.send(
      new CreateTableCommand({
        TableName,
        KeySchema: [{ AttributeName: 'id', KeyType: 'HASH' }],
        AttributeDefinitions: [{ AttributeName: 'id', AttributeType: 'S' }],
        BillingMode: 'PAY_PER_REQUEST',
      }),
    );
    return TableName;
  }

  /** Uploads a file, and returns the resource's properties. */
  async function upload(rows: readonly Row[]) {
    const key = randomUUID();
    await s3.send(new PutObjectCommand({ Bucket: bucket, Key: key, Body: JSON.stringify(rows) }));
    return { tableName, bucket, key };
  }

  const removeFile = async ({ key }: { readonly key: string }) =>
    s3.send(new DeleteObjectCommand({ Bucket: bucket, Key: key }));

  const rolledBack = (cause: string) => ({
    status: 'FAILED',
    reason: expect.stringContaining(cause),
    rollback: { status: 'SUCCESS' },
  });

  test.each([
    ['fails halfway', [{ ...FREE, projects: 4 }, ...createRows(30), TOO_LARGE], 'Cannot write the row "large"'],
    ['has an invalid file', [{ id: 'team' }, FREE, FREE], 'two rows with the ID "free"'],
  ])('leaves the rows as they were if a Create or an Update %s', async (_, rows, cause) => {
    const failing = await upload(rows);

    expect(await resource.create(failing)).toMatchObject(rolledBack(cause));
    expect(await readRows(tableName)).toEqual({});

    succeeded(await resource.create(await upload([FREE, PRO])));
    expect(await resource.update(failing)).toMatchObject(rolledBack(cause));
    expect(await readRows(tableName)).toEqual(byId([FREE, PRO]));
  });

  test('needs no old file to update the rows, to move them to another table, or to delete them', async () => {
    const [first, second, third] = [await upload([FREE, PRO]), await upload([PRO]), await upload([FREE])];
    const other = await createTable();
    succeeded(await resource.create(first));

    await removeFile(first);
    succeeded(await resource.update(second));
    expect(await readRows(tableName)).toEqual(byId([PRO]));

    await removeFile(second);
    succeeded(await resource.update({ ...third, tableName: other }));
    expect([await readRows(tableName), await readRows(other)]).toEqual([{}, byId([FREE])]);

    await removeFile(third);
    succeeded(await resource.delete());
    expect(await readRows(other)).toEqual({});
  });

  test('rolls back if an application has overwritten a row, and updates once that row is deleted', async () => {
    succeeded(await resource.create(await upload([FREE, PRO])));
    await dynamodb.send(new PutCommand({ TableName: tableName, Item: { id: 'pro' } }));
    const next = await upload([PRO]);

    expect(await resource.update(next)).toMatchObject(rolledBack('"pro"'));
    expect(await readRows(tableName)).toEqual(byId([FREE, { id: 'pro' }]));

    await dynamodb.send(new DeleteCommand({ TableName: tableName, Key: { id: 'pro' } }));
    succeeded(await resource.update(next));
    expect(await readRows(tableName)).toEqual(byId([PRO]));
  });

  test('writes only the rows that differ', async () => {
    succeeded(await resource.create(await upload([FREE, PRO])));
    const send = jest.spyOn(DynamoDBDocumentClient.prototype, 'send');

    succeeded(await resource.update(await upload([FREE, { ...PRO, projects: 51 }])));

    const puts = send.mock.calls.filter(([command]) => command instanceof PutCommand);
    send.mockRestore();
    expect(puts).toMatchObject([[{ input: { Item: { id: 'pro', projects: 51 } } }, expect.anything()]]);
  });

  test('finds its rows beyond the first page of a scan, which holds 1 MB', async () => {
    const rows = createRows(5).map((row) => ({ ...row, note: 'x'.repeat(390_000) }));
    succeeded(await resource.create(await upload(rows)));

    succeeded(await resource.update(await upload([FREE])));

    expect(Object.keys(await readRows(tableName))).toEqual(['free']);
  });

  test('rolls back and deletes if the table is gone', async () => {
    succeeded(await resource.create(await upload([FREE])));
    await dynamodb.send(new DeleteTableCommand({ TableName: tableName }));

    expect(await resource.update(await upload([PRO]))).toMatchObject(rolledBack('does not exist'));
    expect(await resource.delete()).toMatchObject({ status: 'SUCCESS' });
  });
});

test("the example's check passes every rule, without a report", async () => {
  const { stdout } = await promisify(execFile)('npx', ['tsx', 'check.ts'], {
    cwd: join(ROOT, 'examples/table-rows'),
  });

  expect(stdout).toBe('Checked 15 of 15 rules.\n');
});
