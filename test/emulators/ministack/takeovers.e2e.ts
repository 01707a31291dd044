/** A deployment that fails never deletes what an earlier one, without its state, has left in the emulator. */
import { randomUUID } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { CloudWatchLogs } from '@aws-sdk/client-cloudwatch-logs';
import { DynamoDB } from '@aws-sdk/client-dynamodb';
import { S3 } from '@aws-sdk/client-s3';
import { CfnOutput, CfnResource, CfnWaitConditionHandle, NestedStack, RemovalPolicy, Stack } from 'aws-cdk-lib';
import { AttributeType, Table } from 'aws-cdk-lib/aws-dynamodb';
import { LogGroup, LogRetention } from 'aws-cdk-lib/aws-logs';
import { Bucket } from 'aws-cdk-lib/aws-s3';
import { settled } from './support/emulator';
import { UserProject } from '../../docs/readme/user-project';
import { synthesize } from '../../examples/support';
import { runCli } from '../../local/cli/support/run-cli';
import { AwsCall, BucketEmptier, BucketObject, ObjectSource } from 'cdk-custom-resource-kit';
import {
  LocalCloudFormation,
  type LocalCloudFormationOptions,
  type StackResult,
  succeeded,
} from 'cdk-custom-resource-kit/local';

const emulator = process.env.AWS_ENDPOINT_URL ?? '';
const [dynamodb, s3] = [new DynamoDB(), new S3({ forcePathStyle: true })];
const removalPolicy = RemovalPolicy.DESTROY;

const project = new UserProject();
afterAll(() => project.remove());

let tests = 0;
/** The name of the test's stack, and of its table or bucket. */
let name: string;
beforeEach(() => {
  tests += 1;
  name = `takeover-${process.pid}-${tests}`;
});

const opened: LocalCloudFormation[] = [];
afterEach(async () => Promise.all(opened.splice(0).map(async (cloudFormation) => cloudFormation.close())));

const anApp = (define: (stack: Stack) => unknown): string => synthesize((app) => void define(new Stack(app, name)));

const addTable = (scope: Stack, id: string, tableName?: string, readCapacity = 1): Table =>
  new Table(scope, id, {
    tableName,
    readCapacity,
    removalPolicy,
    partitionKey: { name: 'id', type: AttributeType.STRING },
  });

/** Each has its own state, like a command without `--state`. */
function open(assembly: string, options: LocalCloudFormationOptions = {}): LocalCloudFormation {
  const cloudFormation = new LocalCloudFormation(assembly, { emulator, pauseScale: 0.02, ...options });
  opened.push(cloudFormation);
  return cloudFormation;
}

/** Deploys the app once, and puts an item into its table. */
async function deployAndFill(assembly: string): Promise<string> {
  const { events } = succeeded(await open(assembly).deploy());
  const TableName = events.find(({ type, physicalId }) => type === 'AWS::DynamoDB::Table' && physicalId)?.physicalId;
  await dynamodb.putItem({ TableName, Item: { id: { S: '1' } } });
  return TableName ?? '';
}

const countItems = async (TableName: string) => (await dynamodb.scan({ TableName })).Count;

const listKept = ({ events }: StackResult) =>
  events.filter(({ reason }) => reason?.includes('An earlier deployment had')).map(({ physicalId }) => physicalId);

describe.each<[string, (stack: Stack) => Table]>([
  ['a named table', (stack) => addTable(stack, 'Orders', name)],
  ['a table without a name', (stack) => addTable(stack, 'Orders')],
  ['a named table in a nested stack', (stack) => addTable(new NestedStack(stack, 'Data'), 'Orders', name)],
  ['a table without a name in a nested stack', (stack) => addTable(new NestedStack(stack, 'Data'), 'Orders')],
])('%s', (_, define) => {
  test('survives the rollback of a later creation, which deletes only what is new', async () => {
    const table = await deployAndFill(anApp(define));
    const second = open(anApp((stack) => [define(stack), addTable(stack, 'Added', `${name}-added`)]));

    const result = await second.deploy(name, { forceRollback: true });

    expect([result.status, listKept(result), await countItems(table)]).toEqual(['ROLLBACK_COMPLETE', [table], 1]);
    await expect(countItems(`${name}-added`)).rejects.toThrow(/not found/i);
  });

  test('survives the rollback of an update that adds it', async () => {
    const assembly = anApp(define);
    const table = await deployAndFill(assembly);
    const second = open(anApp((stack) => addTable(stack, 'Other')));
    succeeded(await second.deploy());

    const { status } = await second.deploy(name, { assembly, forceRollback: true });

    expect([status, await countItems(table)]).toEqual(['UPDATE_ROLLBACK_COMPLETE', 1]);
  });

  test('keeps its items in a deployment that succeeds, and is then deleted with the stack', async () => {
    const assembly = anApp(define);
    const table = await deployAndFill(assembly);
    const second = open(assembly);
    await second.deploy(name, { forceRollback: true });
    succeeded(await second.deploy());
    expect(await countItems(table)).toBe(1);

    succeeded(await second.destroy());

    await expect(countItems(table)).rejects.toThrow(/not found/i);
  });
});

test.each(['rollback', 'destroy'] as const)(
  'a table survives failed attempts without rollback, and then a %s from the state file',
  async (command) => {
    const withCapacity = (capacity: number): string =>
      anApp((stack) => addTable(stack, 'Fails').node.addDependency(addTable(stack, 'Orders', name, capacity)));
    await deployAndFill(anApp((stack) => addTable(stack, 'Orders', name)));
    const second = open(withCapacity(1), {
      failures: ({ logicalId }) => (logicalId.startsWith('Fails') ? 'On purpose.' : undefined),
    });
    await second.deploy(name, { rollback: false });
    await second.deploy(name, { rollback: false, assembly: withCapacity(2) });
    const file = join(project.folder, `${name}.json`);
    await second.save(file);
    const third = await LocalCloudFormation.load(file, { emulator });
    opened.push(third);

    const result = await third[command](name);

    expect([listKept(result), await countItems(name)]).toEqual([[name], 1]);
  },
);

describe.each<[string, (stack: Stack) => unknown]>([
  [
    'autoDeleteObjects',
    (stack) => new Bucket(stack, 'Files', { bucketName: name, removalPolicy, autoDeleteObjects: true }),
  ],
  [
    'BucketEmptier',
    (stack) =>
      new BucketEmptier(stack, 'Emptier', { bucket: new Bucket(stack, 'Files', { bucketName: name, removalPolicy }) }),
  ],
])('%s', (_, define) => {
  test('leaves the objects in a rollback, and deletes them with a stack that has deployed', async () => {
    const assembly = anApp(define);
    succeeded(await open(assembly).deploy());
    await s3.putObject({ Bucket: name, Key: 'invoice.pdf', Body: 'paid' });
    const second = open(assembly);

    const { status } = await second.deploy(name, { forceRollback: true });

    expect([status, (await s3.listObjectsV2({ Bucket: name })).KeyCount]).toEqual(['ROLLBACK_COMPLETE', 1]);
    succeeded(await second.deploy());
    succeeded(await second.destroy());
    await expect(s3.listObjectsV2({ Bucket: name })).rejects.toThrow(/does not exist/);
  });
});

test('an emptier that an update moves to such a bucket leaves its objects in the rollback', async () => {
  const addBucket = (stack: Stack, id: string) => new Bucket(stack, id, { bucketName: `${name}-${id}`, removalPolicy });
  succeeded(await open(anApp((stack) => addBucket(stack, 'files'))).deploy());
  await s3.putObject({ Bucket: `${name}-files`, Key: 'invoice.pdf', Body: 'paid' });
  const second = open(anApp((stack) => new BucketEmptier(stack, 'Emptier', { bucket: addBucket(stack, 'other') })));
  succeeded(await second.deploy());
  const assembly = anApp((stack) => {
    addBucket(stack, 'other');
    new BucketEmptier(stack, 'Emptier', { bucket: addBucket(stack, 'files') });
  });

  await second.deploy(name, { assembly, forceRollback: true });

  expect((await s3.listObjectsV2({ Bucket: `${name}-files` })).KeyCount).toBe(1);
  expect(listKept(succeeded(await second.destroy()))).toEqual([]);
});

test('a helper of aws-cdk-lib does not delete its log group in the rollback', async () => {
  const assembly = anApp((stack) => {
    const { logGroupName } = new LogGroup(stack, 'Logs', { logGroupName: name, removalPolicy });
    new LogRetention(stack, 'Retention', { logGroupName, retention: 1, removalPolicy });
  });
  succeeded(await open(assembly).deploy());

  await open(assembly).deploy(name, { forceRollback: true });

  expect((await new CloudWatchLogs().describeLogGroups({ logGroupNamePrefix: name })).logGroups).toHaveLength(1);
});

test('a table that a new name has created is deleted in the rollback', async () => {
  succeeded(await open(anApp((stack) => addTable(stack, 'Orders', name))).deploy());
  const renamed = open(anApp((stack) => addTable(stack, 'Orders', `${name}-new`)));

  const { reason } = await renamed.deploy(name, { forceRollback: true });

  expect(reason).toContain('the rollback was forced');
  await expect(countItems(`${name}-new`)).rejects.toThrow(/not found/i);
});

test("a retried Create does not take its own first attempt for an earlier deployment's", async () => {
  const assembly = anApp((stack) => {
    const queue = new CfnResource(stack, 'Queue', { type: 'AWS::SQS::Queue' });
    new CfnOutput(stack, 'Missing', { value: queue.getAtt('Missing').toString() });
  });
  const cloudFormation = open(assembly, { strict: true });
  await cloudFormation.deploy(name, { rollback: false });
  expect(await cloudFormation.deploy(name, { rollback: false })).toMatchObject({ failed: true });

  expect(listKept(succeeded(await cloudFormation.destroy()))).toEqual([]);
});

test('an update that is interrupted in its cleanup owns what it has taken over', async () => {
  const assembly = anApp((stack) => addTable(stack, 'Orders', name));
  await deployAndFill(assembly);
  const file = join(project.folder, `${name}.json`);
  const second = open(assembly);
  await second.deploy();
  await second.save(file);
  writeFileSync(file, readFileSync(file, 'utf8').replaceAll('"noEcho":false', '"noEcho":false,"takenOver":true'));
  const third = await LocalCloudFormation.load(file, { emulator });
  opened.push(third);

  succeeded(await third.destroy());

  await expect(countItems(name)).rejects.toThrow(/not found/i);
});

test('a retained table that a paused stack has taken over is not announced as lost', async () => {
  const assembly = anApp((stack) => {
    addTable(stack, 'Orders', name).applyRemovalPolicy(RemovalPolicy.RETAIN);
    addTable(stack, 'Taken', `${name}-taken`);
  });
  await deployAndFill(anApp((stack) => addTable(stack, 'Orders', name)));
  await open(anApp((stack) => addTable(stack, 'Other', `${name}-taken`))).deploy();
  const state = join(project.folder, `${name}.json`);

  const { stdout, stderr } = await runCli([
    'deploy',
    assembly,
    '--endpoint',
    emulator,
    '--state',
    state,
    '--no-rollback',
  ]);

  expect(stdout + stderr).toContain('already exists in the emulator');
  expect(stdout + stderr).not.toContain('Despite RETAIN');
});

describe("a custom resource's thing", () => {
  const withRows = (...ids: string[]): string =>
    anApp((stack) => {
      const table = addTable(stack, 'Orders', name);
      table.applyRemovalPolicy(RemovalPolicy.RETAIN);
      for (const id of ids) {
        const [TableName, Key] = [table.tableName, { id: { S: id } }];
        new AwsCall(stack, id, {
          identity: [id],
          overwrite: true,
          onUpdate: { service: 'DynamoDB', action: 'putItem', parameters: { TableName, Item: Key } },
          onDelete: { service: 'DynamoDB', action: 'deleteItem', parameters: { TableName, Key } },
          resources: [table.tableArn],
        });
      }
    });
  const listRows = async () => (await dynamodb.scan({ TableName: name })).Items?.map(({ id }) => id?.S);

  test('survives the rollback of a later creation, which deletes only the new one', async () => {
    succeeded(await open(withRows('Old')).deploy());

    const { status } = await open(withRows('Old', 'New')).deploy(name, { forceRollback: true });

    expect([status, await listRows()]).toEqual(['ROLLBACK_COMPLETE', ['Old']]);
  });

  const forceRollback = async (assembly: string, ...options: string[]): Promise<string> =>
    (await runCli(['deploy', assembly, '--endpoint', emulator, '--force-rollback', ...options])).stdout;

  test('is named in the result of a forced rollback that has not tried its Delete', async () => {
    succeeded(await open(withRows('Old')).deploy());

    expect(await forceRollback(withRows('Old'))).toMatch(/succeeded, but did not try the Delete of \[Old\w*\]/);
  });

  test('whose Delete fails, fails each forced rollback', async () => {
    const parameters = { TableName: name, Item: { id: { S: '1' } } };
    const assembly = anApp(
      (stack) =>
        new AwsCall(stack, 'Row', {
          identity: ['1'],
          overwrite: true,
          onUpdate: { service: 'DynamoDB', action: 'putItem', parameters },
          onDelete: {
            service: 'DynamoDB',
            action: 'deleteItem',
            parameters: { TableName: name, Key: { wrong: { S: '1' } } },
          },
          resources: [addTable(stack, 'Orders', name).tableArn],
        }),
    );

    expect([await forceRollback(assembly), await forceRollback(assembly)]).toEqual(
      Array(2).fill(expect.stringContaining('the forced rollback failed at Row')),
    );
  });

  test('that takes the place of a stand-in is deleted in each rollback', async () => {
    const withText = (text: string): string =>
      anApp((stack) => {
        const bucket = new Bucket(stack, 'Files', { bucketName: name, removalPolicy });
        const object = new BucketObject(stack, 'Terms', { bucket, key: 'terms', source: ObjectSource.string(text) });
        for (const child of object.node.findAll()) {
          if (CfnResource.isCfnResource(child) && child.cfnResourceType.startsWith('Custom::')) {
            child.overrideLogicalId('Terms');
          }
        }
      });
    const state = ['--state', join(project.folder, `${name}.json`)];
    await runCli(['deploy', withText('one'), '--endpoint', emulator, '--stand-in', 'Terms', ...state]);

    await forceRollback(withText('two'), ...state);

    expect(await forceRollback(withText('two'), ...state)).toContain(
      'UPDATE_ROLLBACK_COMPLETE, the forced rollback succeeded\n',
    );
    expect((await s3.listObjectsV2({ Bucket: name })).KeyCount).toBe(0);
  });

  test('is deleted with a stack that has deployed, and is new again afterwards', async () => {
    const assembly = withRows('Old');
    succeeded(await open(assembly).deploy());
    const second = open(assembly);
    succeeded(await second.deploy());

    succeeded(await second.destroy());
    expect(await listRows()).toEqual([]);

    await second.deploy(name, { forceRollback: true });
    expect(await listRows()).toEqual([]);
  });
});

test('the object of an earlier deployment stays, and the hint leads to deployments that succeed', async () => {
  const deploy = async (...options: string[]) => {
    const assembly = anApp((stack) => {
      const bucket = new Bucket(stack, 'Files', { bucketName: name, removalPolicy, autoDeleteObjects: true });
      new BucketObject(stack, 'Terms', { bucket, key: 'terms.txt', source: ObjectSource.string(randomUUID()) });
    });
    return runCli(['deploy', assembly, '--endpoint', emulator, ...options]);
  };
  await deploy();

  const { stdout, stderr } = await deploy();

  expect(stdout + stderr).toContain('restart the emulator, and always pass --state FILE');
  expect(stdout + stderr).not.toContain('--stand-in');
  expect((await s3.listObjectsV2({ Bucket: name })).KeyCount).toBe(1);

  // Under another name, the emulator is as empty as after a restart.
  name = `${name}-restarted`;
  const state = ['--state', join(project.folder, `${name}.json`)];
  expect([(await deploy(...state)).code, (await deploy(...state)).code]).toEqual([0, 0]);
});

test('a nested stack in a state file from before 0.12.0 keeps its random name in the emulator', async () => {
  const first = open(anApp((stack) => new CfnWaitConditionHandle(new NestedStack(stack, 'Data'), 'Handle')));
  await first.deploy();
  const file = join(project.folder, `${name}.json`);
  await first.save(file);
  writeFileSync(file, readFileSync(file, 'utf8').replace(/"nameInEmulator":"[^"]+",/, ''));
  const assembly = anApp((stack) => addTable(new NestedStack(stack, 'Data'), 'Orders'));
  const second = await LocalCloudFormation.load(file, { emulator, assembly });
  opened.push(second);

  const table = succeeded(await second.deploy()).events.find(({ type }) => type === 'AWS::DynamoDB::Table');

  expect(await settled(`${table?.stackName}-${table?.logicalId}`)).toBe('CREATE_COMPLETE');
});
