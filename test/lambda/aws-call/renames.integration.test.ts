/** Renamed constructs, with their real templates and the bundle that ships, judged by the rows that exist afterwards. */
import { App, CfnCondition, CfnParameter, CfnResource, Fn, NestedStack, RemovalPolicy, Stack } from 'aws-cdk-lib';
import { PhysicalResourceId, PhysicalResourceIdReference } from 'aws-cdk-lib/custom-resources';
import { LocalCloudFormation } from '../../../local';
import { AwsCall, type AwsCallProps } from '../../../src';
import { acknowledge } from '../../support/acknowledge';
import { SimulatedAws } from '../../support/fakes/simulated-aws';

let aws: SimulatedAws;
let cloudFormation: LocalCloudFormation | undefined;
/** The plan of each row, by its key. */
const rows = new Map<string, string>();
let deleted: string[];

beforeAll(async () => {
  aws = await SimulatedAws.start();
  aws.respond = ({ action, parameters: { Item, Key, SecretId, Statement, RequestItems = {} } }) => {
    for (const { PutRequest, DeleteRequest } of Object.values<any>(RequestItems).flat()) {
      if (PutRequest) rows.set(PutRequest.Item.id.S, 'small');
      else if (rows.delete(DeleteRequest.Key.id.S)) deleted.push(DeleteRequest.Key.id.S);
    }
    if (Statement === 'upsert bob') rows.set('bob', 'user');
    if (Statement === 'drop bob' && rows.delete('bob')) deleted.push('bob');
    if (action === 'PutItem') rows.set(Item.id.S, Item.plan.S);
    if (action.startsWith('Delete') && rows.delete(SecretId ?? Key.id.S)) deleted.push(SecretId ?? Key.id.S);
    if (action !== 'CreateSecret') return {};
    rows.set(`secret-${rows.size}`, 'new');
    return { Name: `secret-${rows.size - 1}` };
  };
});
afterAll(async () => aws.close());
beforeEach(() => rows.clear());
afterEach(async () => {
  await cloudFormation?.close();
  cloudFormation = undefined;
});

/** @returns the rows that the deployment has deleted */
async function deploy(declare: (stack: Stack) => unknown, forceRollback = false): Promise<readonly string[]> {
  const app = new App();
  const stack = new Stack(app, 'Shop');
  acknowledge(stack, 'mayTakeOver');
  new CfnResource(stack, 'Other', { type: 'AWS::CloudFormation::WaitConditionHandle' });
  declare(stack);
  const assembly = app.synth();
  deleted = [];
  cloudFormation ??= new LocalCloudFormation(assembly, { lambda: { environment: { AWS_ENDPOINT_URL: aws.endpoint } } });
  const { status } = await cloudFormation.deploy('Shop', { assembly, forceRollback });
  expect(status).toMatch(forceRollback ? /^UPDATE_ROLLBACK_COMPLETE$/ : /^(?:CREATE|UPDATE)_COMPLETE$/);
  return deleted;
}

interface Row extends Partial<AwsCallProps> {
  readonly plan?: string;
  readonly table?: string;
}

function addRow(
  scope: Stack,
  id: string,
  name: string,
  { plan = 'small', table = 'tenants', ...props }: Row = {},
): AwsCall {
  const call = (action: string, parameters: object) => ({
    service: 'DynamoDB',
    action,
    parameters: { TableName: table, ...parameters },
  });
  return new AwsCall(scope, id, {
    identity: [name],
    onUpdate: call('putItem', { Item: { id: { S: name }, plan: { S: plan } } }),
    onDelete: call('deleteItem', { Key: { id: { S: name } } }),
    resources: ['*'],
    ...props,
  });
}

const aTable = (stack: Stack): CfnResource => new CfnResource(stack, 'Table', { type: 'AWS::DynamoDB::Table' });

test('tenants of a numbered list survive an insertion at the front, its rollback, and a removal', async () => {
  const list =
    (...names: string[]) =>
    (stack: Stack) => {
      const table = aTable(stack).ref;
      names.forEach((name, index) => addRow(stack, `Tenant${index}`, name, { table }));
    };
  await deploy(list('blue', 'grün'));

  expect(await deploy(list('red', 'blue', 'grün'), true)).toEqual(['red']);
  expect(await deploy(list('red', 'blue', 'grün'))).toEqual([]);
  expect(await deploy(list('blue', 'grün'))).toEqual(['red']);

  await cloudFormation?.destroy();
  expect([...rows]).toEqual([]);
});

test('after the rollback of a rename with an edit that no guard has seen, rerunOn restores the values', async () => {
  const unguarded = (id: string, row: Row) => (stack: Stack) =>
    addRow(stack, id, 'blue', { neverShared: true, ...row });
  await deploy(unguarded('Tenant', {}));

  await deploy(unguarded('Customer', { plan: 'large' }), true);
  expect([...rows]).toEqual([['blue', 'large']]);

  await deploy(unguarded('Tenant', { rerunOn: ['1'] }));
  expect([...rows]).toEqual([['blue', 'small']]);
});

test('an attribute in onDelete counts for a resource that was created with it in identity', async () => {
  const declare = (id: string, isListed: boolean) => (stack: Stack) => {
    const table = aTable(stack).getAtt('Arn').toString();
    addRow(stack, id, 'blue', { table, identity: isListed ? ['blue', table] : ['blue'] });
  };
  await deploy(declare('Tenant', false));

  expect(await deploy(declare('Tenant', true))).toEqual([]);
  expect(await deploy(declare('Customer', true))).toEqual([]);
  expect(await deploy(declare('Client', true), true)).toEqual([]);
  expect(await deploy(() => {})).toEqual(['blue']);
});

test('with an attribute outside identity, a numbered list keeps its rows, and loses only a removed one', async () => {
  const list =
    (...names: string[]) =>
    (stack: Stack) => {
      const table = aTable(stack).getAtt('Arn').toString();
      names.forEach((name, index) => addRow(stack, `Tenant${index}`, name, { table }));
    };
  await deploy(list('blue', 'green'));

  expect(await deploy(list('red', 'blue', 'green'), true)).toEqual(['red']);
  expect(await deploy(list('red', 'blue', 'green'))).toEqual([]);
  expect(await deploy(list('blue', 'green'))).toEqual(['red']);

  await cloudFormation?.destroy();
  expect([...rows]).toEqual([]);
});

test('of two calls with one identity and different attributes, one is deleted once identity has what differs', async () => {
  const declare = (ids: string[], isDistinct: boolean) => (stack: Stack) => {
    for (const id of ids) {
      const table = new CfnResource(stack, `${id}Table`, { type: 'AWS::DynamoDB::Table' }).getAtt('Arn').toString();
      addRow(stack, id, 'blue', { table, identity: isDistinct ? ['blue', table] : ['blue'] });
    }
  };
  await deploy(declare(['First', 'Second', 'Third'], false));
  expect(await deploy(declare(['First', 'Second'], false))).toEqual([]);

  expect(await deploy(declare(['First', 'Second'], true))).toEqual([]);
  expect(await deploy(declare(['First'], true))).toEqual(['blue']);
});

describe.each([[[]], [undefined]])('with the identity %j', (identity) => {
  const NAMES = ['Blue', 'Green', 'Red'];
  const declare =
    (prefix: string, names: readonly string[], props: Row = {}) =>
    (stack: Stack) => {
      acknowledge(stack, 'identityIsMissing');
      for (const name of NAMES) {
        const arn = new CfnResource(stack, name, { type: 'AWS::SQS::Queue' }).getAtt('Arn').toString();
        if (names.includes(name)) addRow(stack, prefix + name, arn, { identity, ...props });
      }
    };

  test('rows that attributes name survive a rename and its rollback, and a removed one is deleted', async () => {
    await deploy(declare('Row', ['Blue', 'Green']));

    expect(await deploy(declare('Renamed', ['Blue', 'Green']), true)).toEqual([]);
    expect(await deploy(declare('Renamed', ['Blue', 'Green'], { rerunOn: ['2'] }))).toEqual([]);
    expect(await deploy(declare('Renamed', NAMES), true)).toEqual([expect.stringContaining('Red')]);
    expect(await deploy(declare('Renamed', ['Blue']))).toEqual([expect.stringContaining('Green')]);

    await cloudFormation?.destroy();
    expect([...rows]).toEqual([]);
  });

  test('rows whose names GetTemplate garbles alike survive a rename, and a removed one is deleted', async () => {
    const list = (prefix: string, names: readonly string[]) => (stack: Stack) => {
      acknowledge(stack, 'identityIsMissing');
      names.forEach((name, index) => addRow(stack, `${prefix}${index}`, name, { identity }));
    };
    await deploy(list('Row', ['東京', '大阪']));

    expect(await deploy(list('Renamed', ['東京']))).toEqual(['大阪']);
  });
});

test('calls with onRead keep their rows in doubt, until each has its attribute in identity', async () => {
  const declare = (prefix: string, names: readonly string[], isDistinct: boolean) => (stack: Stack) => {
    for (const name of ['Blue', 'Green', 'Red']) {
      const arn = new CfnResource(stack, name, { type: 'AWS::SQS::Queue' }).getAtt('Arn').toString();
      const onRead = { service: 'DynamoDB', action: 'describeTable', parameters: { TableName: 'tenants' } };
      if (names.includes(name)) addRow(stack, prefix + name, arn, { identity: isDistinct ? [arn] : [], onRead });
    }
  };
  await deploy(declare('Row', ['Blue', 'Green', 'Red'], false));
  expect(await deploy(declare('Renamed', ['Blue', 'Green'], false))).toEqual([]);

  expect(await deploy(declare('Renamed', ['Blue', 'Green'], true))).toEqual([]);
  expect(await deploy(declare('Renamed', ['Blue'], true))).toEqual([expect.stringContaining('Green')]);
});

test('a row survives the rollback of a rename after an attribute has joined its identity', async () => {
  const declare = (id: string, isListed: boolean) => (stack: Stack) => {
    const table = aTable(stack).getAtt('Arn').toString();
    addRow(stack, id, 'blue', { table, identity: isListed ? ['blue', table] : ['blue'] });
  };
  await deploy(declare('Tenant', false));
  await deploy(declare('Tenant', true));

  expect(await deploy(declare('Customer', true), true)).toEqual([]);
});

describe('a secret that the call merely uses', () => {
  const declare = (id: string, secretId: string, listed: readonly string[]) => (stack: Stack) => {
    const secret = new CfnResource(stack, secretId, { type: 'AWS::SecretsManager::Secret' }).getAtt('Arn').toString();
    // It stands for the Data API of RDS, which logs in with the secret.
    const run = (Statement: string) => ({
      service: 'DynamoDB',
      action: 'executeStatement',
      parameters: { Statement, Parameters: [{ S: secret }] },
    });
    const identity = listed.map((value) => (value === 'secret' ? secret : value));
    new AwsCall(stack, id, { identity, onUpdate: run('upsert bob'), onDelete: run('drop bob'), resources: ['*'] });
  };

  test('deletes the thing if it changes in identity', async () => {
    await deploy(declare('User', 'Secret', ['bob', 'secret']));

    expect(await deploy(declare('User', 'OtherSecret', ['bob', 'secret']))).toEqual(['bob']);
  });

  test('can change once the name has joined identity and the secret has left it, in two deployments', async () => {
    await deploy(declare('User', 'Secret', ['secret']));

    expect(await deploy(declare('User', 'Secret', ['bob', 'secret']))).toEqual([]);
    expect(await deploy(declare('User', 'Secret', ['bob']))).toEqual([]);

    expect(await deploy(declare('User', 'OtherSecret', ['bob']))).toEqual([]);
    expect(await deploy(declare('Renamed', 'OtherSecret', ['bob']), true)).toEqual([]);
    expect(await deploy(() => {})).toEqual(['bob']);
  });

  test('can change once it has left the identity that the thing was created with', async () => {
    await deploy(declare('User', 'Secret', ['bob', 'secret']));

    expect(await deploy(declare('User', 'Secret', ['bob']))).toEqual([]);

    expect(await deploy(declare('User', 'OtherSecret', ['bob']))).toEqual([]);
    expect([...rows.keys()]).toEqual(['bob']);
  });
});

test('a rename inside a nested stack keeps its row, with values from the parent', async () => {
  const declare = (id: string) => (stack: Stack) => {
    const name = new CfnParameter(stack, 'Name', { default: 'blue' }).valueAsString;
    addRow(new NestedStack(stack, 'Tenants'), id, name, { table: aTable(stack).getAtt('Arn').toString() });
  };
  await deploy(declare('Tenant'));

  expect(await deploy(declare('Customer'), true)).toEqual([]);
  expect(await deploy(declare('Customer'))).toEqual([]);
});

test('a row passes between two conditions, and is deleted when both are false', async () => {
  const declare =
    (...active: string[]) =>
    (stack: Stack) => {
      for (const id of ['First', 'Second']) {
        const expression = Fn.conditionEquals(active.includes(id), true);
        addRow(stack, id, 'blue', { condition: new CfnCondition(stack, `Has${id}`, { expression }) });
      }
    };
  await deploy(declare('First'));

  expect(await deploy(declare('Second'))).toEqual([]);
  expect(await deploy(declare('First', 'Second'))).toEqual([]);
  expect(await deploy(declare())).toEqual(['blue']);
});

test('a call that deletes by its assigned ID cannot be renamed, and of two, each deletes its own thing', async () => {
  const declare =
    (...ids: string[]) =>
    (stack: Stack) => {
      const call = (action: string, parameters: object) => ({ service: 'SecretsManager', action, parameters });
      const physicalResourceId = PhysicalResourceId.fromResponse('Name');
      for (const id of ids) {
        new AwsCall(stack, id, {
          identity: [],
          onCreate: { ...call('createSecret', { Name: 'any' }), physicalResourceId },
          onDelete: call('deleteSecret', { SecretId: new PhysicalResourceIdReference() }),
          resources: ['*'],
        });
      }
    };
  await deploy(declare('First'));
  await expect(deploy(declare('Renamed'))).rejects.toThrow('UPDATE_ROLLBACK_COMPLETE');
  expect([...rows.keys()]).toEqual(['secret-0']);

  await deploy(declare('First', 'Second'));

  expect(await deploy(declare('Second'))).toEqual(['secret-0']);
  expect([...rows.keys()]).toEqual(['secret-1']);
});

test.each([undefined, ['cache']])(
  'an identical onDelete that runs something is sent for each resource, once each has added a value to the identity %j',
  async (identity) => {
    const declare = (ids: string[], hasOwn: boolean) => (stack: Stack) => {
      acknowledge(stack, 'identityIsMissing');
      const [onUpdate, onDelete] = ['upsert bob', 'drop bob'].map((Statement) => ({
        service: 'DynamoDB',
        action: 'executeStatement',
        parameters: { Statement },
      }));
      for (const id of ids) {
        addRow(stack, id, 'bob', { onUpdate, onDelete, identity: hasOwn ? [...(identity ?? []), id] : identity });
      }
    };
    await deploy(declare(['First', 'Second'], false));

    expect(await deploy(declare(['First', 'Second'], true))).toEqual([]);
    expect(await deploy(declare(['Second'], true))).toEqual(['bob']);
  },
);

test('a shorter list in batches keeps its rows in a table whose name is an attribute, also in a rollback', async () => {
  const list =
    (...names: string[]) =>
    (stack: Stack) => {
      const table = aTable(stack).getAtt('Arn').toString();
      for (const batch of [names.slice(0, 3), names.slice(3)].filter(({ length }) => length > 0)) {
        const write = (toRequest: (key: object) => object) => ({
          service: 'DynamoDB',
          action: 'batchWriteItem',
          parameters: { RequestItems: { [table]: batch.map((S) => toRequest({ id: { S } })) } },
        });
        addRow(stack, batch.join('-'), '', {
          identity: [table, batch.join()],
          onUpdate: write((Item) => ({ PutRequest: { Item } })),
          onDelete: write((Key) => ({ DeleteRequest: { Key } })),
          overwrite: true,
        });
      }
    };
  await deploy(list('at', 'be', 'ch', 'de'));

  expect(await deploy(list('at', 'ch', 'de'), true)).toEqual([]);
  expect(await deploy(list('at', 'be', 'ch'))).toEqual(['de']);
  expect(await deploy(list('at', 'ch', 'de'))).toEqual([]);

  await cloudFormation?.destroy();
  expect([...rows.keys()]).toEqual(['be']);
});

test('a rename that reorders identity keeps its row, with an attribute in onDelete', async () => {
  const declare = (id: string, order: (values: string[]) => string[]) => (stack: Stack) => {
    const table = aTable(stack).getAtt('Arn').toString();
    addRow(stack, id, 'blue', { table, identity: order(['tenants', 'blue']), overwrite: true });
  };
  await deploy(declare('Tenant', (values) => values));

  expect(await deploy(declare('Customer', (values) => values.reverse()))).toEqual([]);
});

test('a rename keeps rows with an empty or a secret parameter, and with names that GetTemplate garbles', async () => {
  const declare = (prefix: string, names: string[]) => (stack: Stack) => {
    const suffix = new CfnParameter(stack, 'Suffix', { default: '' }).valueAsString;
    addRow(stack, `${prefix}Empty`, 'blue', { table: `tenants${suffix}` });
    addRow(stack, `${prefix}Secret`, new CfnParameter(stack, 'Name', { default: 'red', noEcho: true }).valueAsString);
    for (const [index, name] of names.entries()) {
      addRow(stack, `${prefix}${index}`, `${name}/営業`, { identity: [name, '営業'] });
    }
  };
  await deploy(declare('Tenant', ['東京', '大阪']));

  expect(await deploy(declare('Customer', ['東京']))).toEqual(['大阪/営業']);
});

test.each([
  [RemovalPolicy.RETAIN, []],
  [RemovalPolicy.DESTROY, ['blue']],
])(
  'a call that moves to a nested stack after a deployment with the policy %s deletes %j',
  async (removalPolicy, lost) => {
    await deploy((stack) => addRow(stack, 'Tenant', 'blue'));
    await deploy((stack) => addRow(stack, 'Tenant', 'blue', { removalPolicy }));

    expect(await deploy((stack) => addRow(new NestedStack(stack, 'Tenants'), 'Tenant', 'blue'))).toEqual(lost);
  },
);
