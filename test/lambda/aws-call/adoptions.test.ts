/** A creation that ignores "already exists", judged by the secrets that exist afterwards. */
import { Account, useFakeClients } from './lifecycles/services';
import { buildCalls, SECRET, type Shape } from './lifecycles/shapes';
import { captureResponses, SmallStack } from './lifecycles/stack';
import type { AwsCallProps, AwsChangeCall } from '../../../src';

useFakeClients();
captureResponses();

function anAdopter(name: string, call: Partial<AwsChangeCall> = {}, props: Partial<AwsCallProps> = {}): Shape {
  const shape = { ...SECRET, names: [name] };
  const { onCreate } = buildCalls(shape);
  return {
    ...shape,
    props: { onCreate: onCreate && { ...onCreate, ignoreErrorCodesMatching: 'Exists', ...call }, ...props },
  };
}

/** Another owner has the secret `taken`. */
function anAccount(name = 'taken', access?: Account['access']): Account {
  Account.current = new Account(access);
  Account.current.create(name, 'theirs');
  return Account.current;
}

const listNames = (): string[] => [...Account.current.things.keys()].sort();

const WITHOUT_ID = { physicalResourceId: undefined };
const declare = (shape: Shape): Shape => ({ ...shape, isDeclared: true });

/** Deployments from `blue` to another name. */
const CHANGES: [string, (name: string) => [Shape, Shape]][] = [
  ['a rename', (name) => [anAdopter('blue'), anAdopter(name)]],
  ['a new identity', (name) => [declare(anAdopter('blue', WITHOUT_ID)), declare(anAdopter(name, WITHOUT_ID))]],
  ['a new resource', (name) => [SECRET, { ...anAdopter(name), constructId: 'Second' }]],
];

describe.each([
  ['the same', false],
  ['a new', true],
])('in %s execution environment', (_environment, isCold) => {
  test.each(CHANGES)('the rollback of %s keeps the thing that it has adopted', async (_change, listShapes) => {
    anAccount();
    const stack = new SmallStack(isCold);
    const [first, second] = listShapes('taken');
    await stack.deploy(first, 'AwsCall');

    expect(await stack.deploy(second, 'AwsCall', true)).toEqual({ status: 'rolled back' });
    expect(listNames()).toEqual(['blue', 'taken']);
  });

  test('an adopted thing is deleted once it is replaced, and so is the next one with its stack', async () => {
    anAccount().create('next', 'theirs');
    const stack = new SmallStack(isCold);
    await stack.deploy(anAdopter('taken'), 'AwsCall');

    await stack.deploy(anAdopter('next'), 'AwsCall');
    expect(listNames()).toEqual(['next']);

    await stack.destroy();
    expect(listNames()).toEqual([]);
  });

  test('with deleteUnknown, a rollback deletes the new thing', async () => {
    anAccount();
    const stack = new SmallStack(isCold);
    await stack.deploy(anAdopter('blue'), 'AwsCall');

    await stack.deploy(anAdopter('green', {}, { deleteUnknown: true }), 'AwsCall', true);

    expect(listNames()).toEqual(['blue', 'taken']);
  });

  test('the rollback of a first deployment deletes the thing that it has created', async () => {
    anAccount();

    await new SmallStack(isCold).deploy(anAdopter('blue'), 'AwsCall', true);

    expect(listNames()).toEqual(['taken']);
  });
});

describe('the execution environment that has sent the creation', () => {
  test.each(CHANGES)('deletes the thing that %s has created, in its rollback', async (_change, listShapes) => {
    anAccount('taken', 'unreachable');
    const stack = new SmallStack();
    const [first, second] = listShapes('green');
    await stack.deploy(first, 'AwsCall');

    await stack.deploy(second, 'AwsCall', true);

    expect(listNames()).toEqual(['blue', 'taken']);
  });

  test.each(['granted', 'denied', 'unreachable'] as const)(
    'keeps an adopted thing in the rollback of a first deployment, if CloudFormation is %s',
    async (access) => {
      anAccount('taken', access);

      expect(await new SmallStack().deploy(anAdopter('taken'), 'AwsCall', true)).toEqual({ status: 'rolled back' });
      expect(listNames()).toEqual(['taken']);
    },
  );

  test.each([
    ['unreachable', ['taken']],
    ['granted', []],
  ] as const)('deletes an adopted thing with its stack only if it can ask: %s leaves %j', async (access, left) => {
    anAccount('taken', access);
    const stack = new SmallStack();
    await stack.deploy(anAdopter('taken'), 'AwsCall');

    expect(await stack.destroy()).toEqual({ status: 'deployed' });
    expect(listNames()).toEqual(left);
  });

  test('keeps an adopted thing if a later step of the replacement fails', async () => {
    anAccount();
    const stack = new SmallStack();
    const onRead = { service: 'SecretsManager', action: 'updateSecret', parameters: { SecretId: 'missing' } };
    await stack.deploy(anAdopter('blue'), 'AwsCall');

    const result = await stack.deploy({ ...anAdopter('taken', {}, { onRead }), outputPaths: ['Name'] }, 'AwsCall');

    expect(result).toMatchObject({ reason: expect.stringContaining('ResourceNotFoundException') });
    expect(listNames()).toEqual(['blue', 'taken']);
  });

  test('keeps a thing that a move has found in the other region', async () => {
    anAccount('eu-west-1/blue');
    const stack = new SmallStack();
    const { onDelete } = buildCalls(SECRET);
    const inRegion = (region: string) =>
      anAdopter('blue', { region }, { onDelete: onDelete && { ...onDelete, region } });
    await stack.deploy(inRegion('sa-east-1'), 'AwsCall');

    await stack.deploy(inRegion('eu-west-1'), 'AwsCall', true);

    expect(listNames()).toEqual(['eu-west-1/blue', 'sa-east-1/blue']);
  });

  test('keeps a thing that onUpdate has adopted under a new ID', async () => {
    anAccount();
    const stack = new SmallStack();
    const withNewId = (name: string): Shape => {
      const shape: Shape = { ...SECRET, names: [name], calls: 'upsert', idOn: 'onUpdate' };
      const { onUpdate } = buildCalls(shape);
      return { ...shape, props: { onUpdate: onUpdate && { ...onUpdate, ignoreErrorCodesMatching: 'Exists' } } };
    };
    await stack.deploy(withNewId('blue'), 'AwsCall');

    await stack.deploy(withNewId('taken'), 'AwsCall', true);

    expect(listNames()).toEqual(['blue', 'taken']);
  });
});

test('a new execution environment logs the thing that it may orphan, and the next deployment adopts it', async () => {
  anAccount();
  const logged: unknown[] = [];
  Object.assign(process.stdout, { write: (line: unknown) => logged.push(line) > 0 });
  const stack = new SmallStack(true);
  await stack.deploy(anAdopter('blue'), 'AwsCall');

  await stack.deploy(anAdopter('green'), 'AwsCall', true);
  expect(logged.join()).toMatch(/onDelete was skipped, because \\"green\\" may have existed .* set deleteUnknown/);

  expect(await stack.deploy(anAdopter('green'), 'AwsCall')).toEqual({ status: 'deployed' });
  await stack.destroy();
  expect(listNames()).toEqual(['taken']);
});

test('a new execution environment that cannot ask CloudFormation still deletes the thing with its stack', async () => {
  anAccount('taken', 'unreachable');
  const stack = new SmallStack(true);
  await stack.deploy(anAdopter('blue'), 'AwsCall');

  await stack.destroy();

  expect(listNames()).toEqual(['taken']);
});

test('an adopted thing stays adopted if another resource creates a thing with the same ID', async () => {
  anAccount('taken', 'unreachable');
  const stack = new SmallStack();
  const { physicalResourceId } = buildCalls({ ...SECRET, names: ['taken'] }).onCreate ?? {};
  await stack.deploy(anAdopter('taken'), 'AwsCall');

  await stack.deploy({ ...anAdopter('other', { physicalResourceId }), constructId: 'Second' }, 'AwsCall');

  expect(listNames()).toEqual(['other', 'taken']);
});
