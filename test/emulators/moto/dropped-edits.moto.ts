/** Edits the manual's first `AwsCall` without its `onUpdate`, and judges by the rows that moto has afterwards. */
import { DynamoDB } from '@aws-sdk/client-dynamodb';
import { Stack } from 'aws-cdk-lib';
import { Table } from 'aws-cdk-lib/aws-dynamodb';
import { runSample } from '../../docs/readme/run-sample';
import { synthesize } from '../../examples/support';
import { acknowledge } from '../../support/acknowledge';
import { type Moto, startMoto } from '../../support/moto';
import * as kit from 'cdk-custom-resource-kit';
import { LocalCloudFormation, succeeded } from 'cdk-custom-resource-kit/local';

const TableName = 'tenants';

let moto: Moto;
let dynamoDb: DynamoDB;
let cloud: LocalCloudFormation | undefined;

beforeAll(async () => {
  moto = await startMoto();
  dynamoDb = new DynamoDB({ endpoint: moto.endpoint });
  await dynamoDb.createTable({
    TableName,
    BillingMode: 'PAY_PER_REQUEST',
    KeySchema: [{ AttributeName: 'id', KeyType: 'HASH' }],
    AttributeDefinitions: [{ AttributeName: 'id', AttributeType: 'S' }],
  });
});
afterAll(() => moto.stop());
afterEach(async () => {
  await cloud?.destroy();
  await cloud?.close();
  cloud = undefined;
});

async function listRows(): Promise<string[]> {
  const { Items = [] } = await dynamoDb.scan({ TableName });
  return Items.map(({ id, plan }) => `${id?.S}=${plan?.S}`);
}

interface Version {
  readonly tenant?: string;
  readonly plan?: string;
  readonly hasCondition?: boolean;
  readonly props?: Partial<kit.AwsCallProps>;
}

async function deploy({ tenant = 'blue', plan = 'small', hasCondition = true, props }: Version, forceRollback = false) {
  const edit = (code: string): string =>
    (hasCondition ? code : code.replace(/^ *\w*Expression\w*: .*\n/gm, '').replace('...row, token', '...row'))
      .replace(/const table = .*/, '')
      .replace(/import \{ AwsCall.*/, 'const { AwsCall } = built;')
      .replace("'blue'", `'${tenant}'`)
      .replace("'small'", `'${plan}'`)
      .replace('resources:', '...props, resources:');
  const assembly = synthesize((app) => {
    const stack = new Stack(app, 'Shop');
    const declared = {
      built: kit,
      table: Table.fromTableName(stack, 'Table', TableName),
      props: { onUpdate: undefined, ...props },
    };
    runSample(stack, 'ready-made/aws-call.md', "'Tenant'", { declared, edit });
    if (!hasCondition) acknowledge(stack.node.findChild('Tenant'), 'mayTakeOver');
  });

  const environment = { AWS_ENDPOINT_URL: moto.endpoint };
  cloud ??= new LocalCloudFormation(assembly, { lambda: { environment }, pauseScale: 0.01 });
  return cloud.deploy('Shop', { assembly, forceRollback });
}

const Key = { id: { S: 'blue' } };
const write = {
  service: 'DynamoDB',
  action: 'putItem',
  parameters: { TableName, Item: { ...Key, plan: { S: 'large' } } },
};
const read = { service: 'DynamoDB', action: 'getItem', parameters: { TableName, Key } };

const REJECTED = { status: 'UPDATE_ROLLBACK_COMPLETE', reason: expect.stringContaining('Add an onUpdate that') };

test.each<[string, Version, string]>([
  ['an onUpdate', { props: { onUpdate: write } }, 'blue=large'],
  ['an onUpdate that only reads', { props: { onUpdate: read } }, 'blue=small'],
  ['a new name', { tenant: 'green' }, 'green=large'],
])('a new body fails and rolls back, and deploys with %s', async (_name, remedy, row) => {
  succeeded(await deploy({}));

  expect(await deploy({ plan: 'large' })).toMatchObject(REJECTED);
  expect(await listRows()).toEqual(['blue=small']);

  succeeded(await deploy({ plan: 'large', ...remedy }));
  expect(await listRows()).toEqual([row]);
});

test('the deployment that adds an onUpdate that only reads can be rolled back', async () => {
  succeeded(await deploy({}));

  const { status } = await deploy({ plan: 'large', props: { onUpdate: read } }, true);

  expect([status, await listRows()]).toEqual(['UPDATE_ROLLBACK_COMPLETE', ['blue=small']]);
});

test('a new body also fails beside an identity of another length', async () => {
  succeeded(await deploy({ props: { identity: ['blue'] } }));

  expect(await deploy({ plan: 'large' })).toMatchObject(REJECTED);
});

test('the condition and its token can be added, but not together with a new body', async () => {
  succeeded(await deploy({ hasCondition: false }));

  expect(await deploy({ plan: 'large' })).toMatchObject(REJECTED);

  succeeded(await deploy({}));
  expect(await listRows()).toEqual(['blue=small']);
});

test('a migrated call ignores a new body, as AwsCustomResource does', async () => {
  const props = { migratedFromAwsCustomResource: true };
  succeeded(await deploy({ props }));

  succeeded(await deploy({ plan: 'large', props }));

  expect(await listRows()).toEqual(['blue=small']);
});
