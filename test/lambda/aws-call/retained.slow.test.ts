/** What is left of a replacement whose `waitFor` fails. A successful call does not prove that it has created the thing. */
import { aResource, useSimulatedAws } from './support';
import { succeeded } from '../../../local';
import { ID_REFERENCE, type SentCalls } from '../../../src/wire/aws-call';

const aws = useSimulatedAws();

/** The names of the rows and tables that exist. */
const things = new Set<string>();
let tableStatus = '';

beforeEach(() => {
  things.clear();
  tableStatus = 'ACTIVE';
  aws.respond = ({ action, parameters: { TableName, BackupName, Key, Item = Key } }) => {
    const name: string = Item?.id.S ?? BackupName ?? TableName;
    if (action === 'CreateTable' && things.has(name)) return { error: 'ResourceInUseException' };
    if (/^(?:Put|Create)/.test(action)) things.add(name);
    if (action.startsWith('Delete')) things.delete(name);
    if (action === 'GetItem') return things.has(name) ? { Item } : {};
    return { Table: { TableStatus: tableStatus }, TableDescription: { TableName }, BackupDetails: { BackupName } };
  };
});

const call = (action: string, parameters: Record<string, unknown>) => ({ service: 'dynamodb', action, parameters });
const waitFor = {
  ...call('DescribeTable', { TableName: 'tenants' }),
  ...{ path: 'Table.TableStatus', values: ['ACTIVE'], failureValues: ['ARCHIVED'] },
};
const toKey = (S: string) => ({ TableName: 'tenants', Key: { id: { S } } });
const put = (S: string) => ({ ...call('PutItem', { TableName: 'tenants', Item: { id: { S } } }), waitFor });
const row = (name: string) => ({ identity: [name], delete: call('DeleteItem', toKey(name)) });
const read = (name: string) => ({ ...call('GetItem', toKey(name)), path: 'Item' });
/** Here it succeeds for an existing thing, although nothing in its action shows that. */
const upsert = (BackupName: string) => ({ ...call('CreateBackup', { TableName: 'tenants', BackupName }), waitFor });
const table = (TableName: string) => ({
  identity: [TableName],
  create: { ...call('CreateTable', { TableName }), waitFor },
  delete: call('DeleteTable', { TableName }),
});

type Declare = (name: string) => SentCalls;

const WITHOUT_READ: [string, Declare][] = [
  ['onUpdate alone', (name) => ({ ...row(name), update: upsert(name) })],
  ['the same onCreate and onUpdate', (name) => ({ ...row(name), create: upsert(name), update: upsert(name) })],
  [
    'an onCreate that ignores a taken name',
    (name) => ({
      ...table(name),
      create: { ...table(name).create, ignoreErrorCodesMatching: 'InUse' },
      deleteUnknown: true,
    }),
  ],
  [
    'an onRead that needs the assigned ID',
    (name) => ({
      identity: [`size ${name.length}`],
      update: { ...upsert(name), physicalResourceIdPath: 'BackupDetails.BackupName' },
      read: read(ID_REFERENCE),
      delete: call('DeleteItem', toKey(ID_REFERENCE)),
    }),
  ],
  ['putItem as onCreate', (name) => ({ ...row(name), create: put(name) })],
  ['a fixed ID', (name) => ({ ...row(name), update: { ...put(name), physicalResourceId: name } })],
  [
    'no identity',
    (name) => ({ thing: name, update: { ...put(name), physicalResourceId: name }, delete: row(name).delete }),
  ],
];
const WITH_READ: [string, Declare][] = [
  ['onUpdate and onRead', (name) => ({ ...row(name), update: put(name), read: read(name) })],
  ['any onCreate and onRead', (name) => ({ ...row(name), create: upsert(name), read: read(name) })],
  [
    'a fixed ID that onRead refers to',
    (name) => ({ ...row(name), update: { ...put(name), physicalResourceId: name }, read: read(ID_REFERENCE) }),
  ],
];

/** Deploys each name, and fails the wait for the last. */
async function failToRename(declare: Declare, [first = '', ...others]: readonly string[], last: string) {
  const resource = aResource({ retain: true });
  succeeded(await resource.create(declare(first)));
  for (const name of others) succeeded(await resource.update(declare(name)));
  tableStatus = 'ARCHIVED';
  const result = await resource.update(declare(last));
  expect(result).toMatchObject({ status: 'FAILED', reason: expect.stringContaining('"ARCHIVED"') });
  return result.reason;
}

describe.each([...WITHOUT_READ, ...WITH_READ])('with %s', (_name, declare) => {
  test.each([
    [['blue', 'green'], 'blue'],
    [['blue', 'green', 'blue'], 'green'],
  ])('after %j, the retained row %s survives a failed return', async (names, last) => {
    const reason = await failToRename(declare, names, last);

    expect([...things].sort()).toEqual(['blue', 'green']);
    expect(reason).toContain('was not deleted');
  });
});

test.each(WITHOUT_READ)('with %s, a new row stays, and the reason asks for onRead', async (_name, declare) => {
  const reason = await failToRename(declare, ['blue'], 'green');

  expect([...things]).toEqual(['blue', 'green']);
  expect(reason).toContain('To have that done next time, use an onRead that finds the thing by its name');
});

test('with getItem as onRead, but no path, a new row stays, and the reason asks for the path', async () => {
  const declare: Declare = (name) => ({ ...row(name), update: put(name), read: call('GetItem', toKey(name)) });

  const reason = await failToRename(declare, ['blue'], 'green');

  expect([...things]).toEqual(['blue', 'green']);
  expect(reason).toContain('with a path if that call also succeeds for a missing thing.');
});

test.each<[string, Declare]>([...WITH_READ, ['createTable as onCreate', table]])(
  'with %s, a new thing is deleted',
  async (_name, declare) => {
    await failToRename(declare, ['blue'], 'green');

    expect([...things]).toEqual(['blue']);
  },
);

test('a lookup that is throttled does not count as "not found"', async () => {
  const { respond } = aws;
  aws.respond = (sent) => (tableStatus === 'ARCHIVED' && sent.action === 'GetItem' ? { error: 'Busy' } : respond(sent));
  const declare: Declare = (name) => ({
    ...row(name),
    update: put(name),
    read: { ...read(name), retryErrorCodesMatching: 'Busy' },
  });

  await failToRename(declare, ['blue', 'green'], 'blue');

  expect([...things]).toEqual(['blue', 'green']);
});

test('onRead is not sent with an ID that the service has yet to assign', async () => {
  const declare: Declare = (name) => ({
    ...table(name),
    identity: [`size ${name.length}`],
    create: { ...table(name).create, physicalResourceIdPath: 'TableDescription.TableName' },
    delete: call('DeleteTable', { TableName: ID_REFERENCE }),
    read: call('DescribeTable', { TableName: ID_REFERENCE }),
  });

  await failToRename(declare, ['blue'], 'green');

  expect([...things]).toEqual(['blue']);
});
