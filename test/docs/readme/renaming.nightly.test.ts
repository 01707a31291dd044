/** Follows docs/operate/renaming.md, and the advice in the messages about a taken name or a call of `Things`. */
import { Fn, NestedStack, RemovalPolicy, Stack } from 'aws-cdk-lib';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { Secret } from 'aws-cdk-lib/aws-secretsmanager';
import { Queue } from 'aws-cdk-lib/aws-sqs';
import { Construct } from 'constructs';
import { readPage } from './in-process-stack';
import {
  aUser,
  aUserProvider,
  follow,
  KEPT,
  type Kind,
  type Stacks,
  synthesize,
  type UserProps,
  World,
} from './renaming-support';
import { succeeded } from '../../../local';
import { RelayProvider, Things, TypedCustomResource, type TypedCustomResourceProps } from '../../../src';
import { removeTemporaryFolders } from '../../src/support';
import { acknowledge } from '../../support/acknowledge';

jest.setTimeout(180_000);

let world: World;
beforeEach(() => void (world = new World()));
afterEach(async () => world.close());
afterAll(removeTemporaryFolders);

const ADD_ADOPT = 'add Things.of(resource).adopt()';
const RETAINED = { removalPolicy: RemovalPolicy.RETAIN };
const NAMED: Kind[] = ['marked', 'unmarked'];

function addBob(stack: Stack, props?: UserProps, scope: Construct = stack) {
  if (props?.kind === 'plain') acknowledge(stack, 'mayTakeOver');
  return aUser(scope, 'Bob', props);
}

const bob = (props?: UserProps) => (stack: Stack) => addBob(stack, props);
const adopting = (props?: UserProps) => (stack: Stack) => follow('adopt()', { orders: addBob(stack, props) });
const fromShop = (props?: UserProps) => (stack: Stack) =>
  Things.of(addBob(stack, props)).movedFrom({ stackName: 'Shop' });
const empty = (kind?: Kind) => (stack: Stack) => aUserProvider(stack, kind);

describe('rename or wrap a construct', () => {
  test.each<Kind>([...NAMED, 'plain'])('a renamed %s resource fails, and then gets no request', async (kind) => {
    const rename = (stack: Stack) => {
      acknowledge(stack, 'mayTakeOver');
      return aUser(stack, 'Robert', { kind });
    };
    const kept = { Shop: (stack: Stack) => follow('keepLogicalIds', { robert: rename(stack) }) };
    await world.start({ Shop: (stack) => addBob(stack, { kind }, new Construct(stack, 'Users')) });
    world.edit({ role: 'untouched' });
    expect(await world.fail({ Shop: rename })).toContain('call Things.of(construct).keepLogicalIds');

    await world.deploy(kept);

    expect(world.read()?.role).toBe('untouched');
    await world.expectOwner('Shop');
  });

  test('a new parent keeps the logical ID of every resource, including a nested stack', () => {
    const fill = (scope: Construct): void => {
      aUser(scope, 'Bob');
      new Queue(new NestedStack(scope, 'Data'), 'Inner');
      new Queue(scope, 'Queue');
    };
    const wrap = (stack: Stack): void => {
      const broker = new Construct(stack, 'Broker');
      fill(broker);
      follow('keepLogicalIds', { broker });
    };

    expect(listLogicalIds({ Shop: wrap })).toEqual(listLogicalIds({ Shop: fill }));
  });

  test('a renamed nested stack keeps its own logical ID', () => {
    const add = (stack: Stack, id: string) => Stack.of(new Queue(new NestedStack(stack, id), 'Queue'));

    const renamed = listLogicalIds({ Shop: (stack) => Things.of(add(stack, 'Storage')).keepLogicalIds('Data') });

    expect(renamed).toEqual(listLogicalIds({ Shop: (stack) => add(stack, 'Data') }));
  });

  function listLogicalIds(stacks: Stacks): string[] {
    return Object.keys(synthesize(stacks).getStackByName('Shop').template.Resources).sort();
  }
});

describe('split a stack', () => {
  test('the second deployment may begin with the new stack', async () => {
    await world.start({ Shop: bob() });
    expect(() => synthesize({ Shop: empty(), Data: fromShop() })).toThrow('Keep the old resource until');

    await world.deploy({ Shop: bob(), Data: fromShop() });
    await world.rollBack({ Shop: empty(), Data: bob() });
    await world.deploy({ Shop: bob({ role: 'writer' }) });
    await world.deploy({ Shop: empty(), Data: bob() }, ['Data', 'Shop']);

    await world.expectOwner('Data');
  });

  test('a handler that stores its mark only once fails, until it does so in every apply', async () => {
    const once = { kind: 'marksOnce' } as const;
    await world.start({ Shop: bob(once) });
    expect(await world.fail({ Shop: bob(once), Data: fromShop(once) })).toContain('Store the mark in every apply');

    await world.deploy({ Shop: bob(), Data: fromShop() });
    await world.deploy({ Shop: empty(), Data: bob() });

    await world.expectOwner('Data');
  });

  test('troubleshooting.md: a resource follows its provider to another stack under a new ID', async () => {
    const withProvider = (isMoving: boolean): Stacks => {
      let provider: UserProps['provider'];
      const Shop = (stack: Stack): void => {
        const user = aUser(stack, 'Robert', { provider });
        if (isMoving) Things.of(user).movedFrom({ path: 'Bob' });
      };
      return { Providers: (stack) => (provider = aUserProvider(stack)), Shop };
    };
    await world.start({ Shop: bob() });

    await world.deploy(withProvider(true));
    await world.deploy(withProvider(false));

    await world.expectOwner('Shop');
  });
});

test('a renamed stack takes over, and the old one is deleted', async () => {
  const Store = (store: Stack): void => {
    addBob(store);
    follow('was Shop', { store });
  };
  await world.start({ Shop: bob() });

  await world.rollBack({ Store });
  await world.deploy({ Store });
  succeeded(await world.cloud.destroy('Shop'));
  await world.deploy({ Store: bob() });

  await world.expectOwner('Store');
});

test('a new environment fails with movedFrom, and deploys without it', async () => {
  expect(await world.fail({ Data: fromShop() })).toContain('need a deployment without movedFrom');
  expect(world.read()).toBeUndefined();

  await world.start({ Data: bob() });

  await world.expectOwner('Data');
});

test('a thing that is named after its stack moves with the old name as a literal', async () => {
  const named = (name?: string) => (stack: Stack) =>
    Things.of(addBob(stack, { name: name ?? stack.stackName })).movedFrom({ stackName: 'bob' });
  await world.deploy({ bob: (stack) => addBob(stack, { name: stack.stackName }) });
  world.edit(KEPT);
  expect(await world.fail({ Store: named() })).toContain('To move a thing, keep its old name.');

  await world.deploy({ Store: named('bob') });
  succeeded(await world.cloud.destroy('bob'));
  await world.deploy({ Store: bob() });

  await world.expectOwner('Store');
});

describe('a generated secret', () => {
  const generate = (stack: Stack): UserProps => ({ role: new Secret(stack, 'Password').secretArn });

  test('stays in the old stack in a split, so that a rollback changes nothing', async () => {
    let props: UserProps = {};
    const Shop = (stack: Stack) => addBob(stack, (props = generate(stack)));
    await world.start({ Shop });
    const { role } = world.read() ?? {};
    expect(() => synthesize({ Shop, Data: (stack) => fromShop(generate(stack))(stack) })).toThrow('pass its resource');

    const moving = { Shop, Data: (stack: Stack) => fromShop(props)(stack) };
    await world.deploy(moving, ['Shop']);
    await world.rollBack(moving);

    expect(world.read()?.role).toBe(role);
  });

  test('is restored by rerunOn after the rollback of a renamed stack', async () => {
    const Store = (stack: Stack) => (follow('was Shop', { store: stack }), addBob(stack, generate(stack)));
    await world.start({ Shop: (stack) => addBob(stack, generate(stack)) });
    const { role } = world.read() ?? {};
    expect(() => synthesize({ Store })).toThrow('after a rollback, call rerunOn on the old resource');

    await world.rollBack({ Store: (stack) => follow('valueNotMoved', { bob: Store(stack) }) });
    expect(world.read()?.role).not.toBe(role);
    await world.deploy({ Shop: (stack) => follow('rerunOn', { bob: addBob(stack, generate(stack)) }) });

    expect(world.read()).toMatchObject({ ...KEPT, role });
  });
});

describe('a nested stack', () => {
  const nest = (stack: Stack, id = 'Bob', props?: UserProps) => aUser(new NestedStack(stack, 'Data'), id, props);

  test('that reads an output of the moved resource gives it up by its generated name', async () => {
    const leave = (isMoving: boolean, name?: string) => (stack: Stack) => {
      const nested = new NestedStack(stack, 'Data');
      const user = addBob(stack);
      new Queue(nested, 'Queue', { queueName: Fn.select(1, Fn.split('/', user.ref)) });
      if (isMoving) Things.of(user).movedFrom({ stackName: name ?? nested.stackName });
    };
    await world.start({ Shop: (stack) => nest(stack) });
    expect(() => synthesize({ Shop: leave(true) })).toThrow('Pass its generated name instead');
    const [, name] = world.read()?.mark?.split('/') ?? [];

    await world.deploy({ Shop: leave(true, name) });
    await world.deploy({ Shop: leave(false) });

    await world.expectOwner('Shop');
  });

  test('gets a resource in one deployment, with its own call', async () => {
    const moving = { Shop: (stack: Stack) => follow('nested.stackName', { bob: nest(stack) }) };
    await world.start({ Shop: bob() });
    const onParent = (stack: Stack) => (nest(stack), Things.of(stack).movedFrom());
    expect(() => synthesize({ Shop: onParent })).toThrow("Also call it on this resource's nested stack");

    await world.rollBack(moving);
    await world.deploy(moving);
    await world.deploy({ Shop: nest });

    await world.expectOwner('Shop');
  });

  test('gives up a resource by its stackName', async () => {
    const leave = (stack: Stack) => {
      const nested = new NestedStack(stack, 'Data');
      aUserProvider(nested);
      return { nested, alice: aUser(stack, 'Alice') };
    };
    const moving = { Shop: (stack: Stack) => follow('nested.stackName', leave(stack)) };
    await world.start({ Shop: (stack) => nest(stack, 'Alice') });

    await world.rollBack(moving);
    await world.deploy(moving);
    await world.deploy({ Shop: leave });

    await world.expectOwner('Shop');
  });

  test.each([
    ['is removed', false],
    ['has retained it, and is created again', true],
  ])('that %s gives up a resource by the name in the error', async (_name, isCreatedAgain) => {
    const add = (stack: Stack) => (isCreatedAgain ? nest(stack) : addBob(stack));
    await world.start({ Shop: (stack) => nest(stack, 'Bob', isCreatedAgain ? RETAINED : {}) });
    if (isCreatedAgain) succeeded(await world.cloud.destroy('Shop'));
    await world.fail({ Shop: add });
    const [, stackName] = /in the stack (Shop-DataNestedStack[\w-]+)\./.exec(JSON.stringify(world.cloud.events)) ?? [];

    await world.deploy({ Shop: (stack) => Things.of(add(stack)).movedFrom({ stackName }) });
    await world.deploy({ Shop: add });

    await world.expectOwner('Shop');
  });
});

describe('a thing without a mark', () => {
  const kind = 'unmarked';

  test('moves to another stack from a retained resource', async () => {
    const moving = { Shop: bob({ kind, ...RETAINED }), Data: fromShop({ kind }) };
    await world.start({ Shop: bob({ kind }) });
    expect(await world.fail({ Data: bob({ kind }) })).toContain('call movedFrom, and keep the old resource with');

    await world.deploy(moving, ['Shop']);
    await world.rollBack(moving);
    await world.deploy(moving);
    await world.deploy({ Shop: empty(kind), Data: bob({ kind }) });

    await world.expectOwner('Data');
  });

  test('moves into a nested stack in the same steps', async () => {
    const nest = (stack: Stack) => aUser(new NestedStack(stack, 'Data'), 'Bob', { kind });
    const Shop = (stack: Stack): void => {
      addBob(stack, { kind, ...RETAINED });
      follow('nested.stackName', { bob: nest(stack) });
    };
    await world.start({ Shop: bob({ kind }) });

    await world.rollBack({ Shop });
    await world.deploy({ Shop });
    await world.deploy({ Shop: nest });

    await world.expectOwner('Shop');
  });

  test('is adopted in a Create only with handMade', async () => {
    const handMade = { Shop: (stack: Stack) => follow('handMade', { membership: addBob(stack, { kind }) }) };
    world.edit(KEPT);
    expect(await world.fail({ Shop: adopting({ kind }) })).toContain('call adopt({ handMade: true })');

    await world.rollBack(handMade);
    await world.deploy(handMade);
    await world.deploy({ Shop: bob({ kind }) });

    await world.expectOwner('Shop');
  });

  test('that was missing is kept under a new host name, and then adopted', async () => {
    const renamed = { kind, host: 'alias' } as const;
    await world.start({ Shop: bob({ kind }) });
    world.drop();
    expect(await world.fail({ Shop: bob(renamed) })).toMatch(/was missing, and may now be .*adopt\(\)/);
    world.edit(KEPT);

    await world.deploy({ Shop: adopting(renamed) });
    await world.deploy({ Shop: bob(renamed) });

    await world.expectOwner('Shop');
  });

  test('rollbacks.md: that was retained is adopted when its name comes back', async () => {
    await world.start({ Shop: bob({ kind, ...RETAINED }) });
    await world.deploy({ Shop: bob({ kind, name: 'alice', ...RETAINED }) });

    await world.deploy({ Shop: adopting({ kind }) });
    await world.deploy({ Shop: bob({ kind }) });

    await world.expectOwner('Shop');
  });
});

describe('adopt', () => {
  test('takes a hand-made thing along with its name', async () => {
    await world.deploy({ Shop: bob({ name: 'alice' }) });
    world.edit(KEPT);
    expect(await world.fail({ Shop: bob() })).toContain(`${ADD_ADOPT} along with its name`);

    await world.deploy({ Shop: adopting() });
    await world.deploy({ Shop: bob() });

    await world.expectOwner('Shop');
  });

  test("does not take another resource's thing, and another name succeeds", async () => {
    await world.start({ Shop: bob() });
    const before = world.read();

    expect(await world.fail({ Data: adopting({ role: 'admin' }) })).toContain('Choose another name');
    await world.deploy({ Data: bob({ name: 'alice' }) });

    expect(world.read()).toEqual(before);
  });

  test('restores an edited mark, after the stuck rollback has skipped the resource', async () => {
    const role = 'writer';
    await world.start({ Shop: bob() });
    world.edit({ mark: 'Ask Ann.' });
    // New code starts another execution environment, which does not know that the Update has changed nothing.
    const { status, reason } = await world.attempt({ Shop: bob({ role, kind: 'marksOnce' }) });
    expect([status, reason]).toEqual(['UPDATE_ROLLBACK_FAILED', expect.stringContaining(ADD_ADOPT)]);

    await world.cloud.continueUpdateRollback('Shop', { resourcesToSkip: ['Bob'] });
    await world.deploy({ Shop: adopting({ role }) });
    await world.deploy({ Shop: bob({ role }) });

    expect(world.read()?.role).toBe(role);
    await world.expectOwner('Shop');
  });

  test('physical-ids.md: goes back to a retained thing with a plain mark', async () => {
    const alice = { name: 'alice', ...RETAINED };
    await world.start({ Shop: bob({ kind: 'plain', ...RETAINED }) });
    await world.deploy({ Shop: bob({ kind: 'plain', ...alice }) });
    await world.deploy({ Shop: bob(alice) });
    expect(await world.fail({ Shop: bob(RETAINED) })).toMatch(/may be this resource's current thing.*adopt\(\)/);

    await world.deploy({ Shop: adopting() });
    await world.deploy({ Shop: bob() });

    await world.expectOwner('Shop');
    expect(world.read('db1/alice')).toBeDefined();
  });
});

describe.each(NAMED)('a %s thing', (kind) => {
  test('gets a new host name of its server', async () => {
    const renamed = { kind, host: 'alias' };
    await world.start({ Shop: bob({ kind }) });
    expect(await world.fail({ Shop: bob(renamed) })).toMatch(/already exists.*adopt\(\)/);

    await world.rollBack({ Shop: adopting(renamed) });
    await world.deploy({ Shop: adopting(renamed) });
    await world.deploy({ Shop: bob(renamed) });

    await world.expectOwner('Shop');
  });

  test('stays with its old host name if that change is given up', async () => {
    await world.start({ Shop: bob({ kind }) });
    await world.rollBack({ Shop: adopting({ kind, host: 'alias' }) });

    await world.deploy({ Shop: adopting({ kind }) });
    await world.deploy({ Shop: bob({ kind }) });

    await world.expectOwner('Shop');
  });

  test('is adopted on a restored copy, and stays on the old server', async () => {
    const restored = { kind, host: 'db2', role: 'writer' };
    await world.start({ Shop: bob({ kind }) });
    world.edit({ ...world.read() }, 'db2/bob');

    await world.deploy({ Shop: adopting(restored) });
    await world.deploy({ Shop: bob(restored) });
    expect(world.read('db2/bob')).toMatchObject({ ...KEPT, role: 'writer' });

    succeeded(await world.cloud.destroy('Shop'));
    expect([world.read(), world.read('db2/bob')]).toMatchObject([{ ...KEPT, role: 'reader' }, undefined]);
  });
});

test('a new number rotates the password and undoes a manual change, and a rollback keeps the new password', async () => {
  const withVersion = (version: number): Stacks => ({
    Shop: (stack) => follow('rerunOn', { bob: addBob(stack) }, (code) => code.replace('= 2', `= ${version}`)),
  });
  await world.start(withVersion(1));
  world.setSecret('second');
  await world.deploy(withVersion(1));
  expect(world.read()?.password).toBe('first');

  await world.rollBack(withVersion(2));
  expect(world.read()?.password).toBe('second');

  world.edit({ role: 'admin' });
  await world.deploy(withVersion(2));
  expect(world.read()).toMatchObject({ ...KEPT, role: 'reader', password: 'second' });
});

describe('after a rolled-back move', () => {
  beforeEach(async () => {
    await world.start({ Shop: bob() });
    await world.rollBack({ Shop: bob(), Data: fromShop({ role: 'admin' }) });
  });

  test('the thing has the new values, and the old resource updates it, but does not delete it', async () => {
    expect(world.read()?.role).toBe('admin');

    await world.deploy({ Shop: bob({ role: 'writer' }) });
    succeeded(await world.cloud.destroy('Shop'));

    expect(world.read()).toMatchObject({ ...KEPT, role: 'writer' });
    expect(world.log).toContainEqual(expect.stringMatching(/db1\/bob\W+ was kept because of movedFrom/));
  });

  test('the old resource owns the thing again with adopt', async () => {
    await world.deploy({ Shop: adopting() });
    await world.deploy({ Shop: bob() });

    expect(world.read()?.role).toBe('reader');
    await world.expectOwner('Shop');
  });
});

test('a thing with a plain mark does not move, and is adopted once that mark is cleared', async () => {
  await world.start({ Shop: bob({ kind: 'plain' }) });
  await world.deploy({ Shop: bob() });
  expect(await world.fail({ Shop: bob(), Data: fromShop() })).toContain("another owner's mark");

  await world.deploy({ Shop: bob(RETAINED) });
  await world.deploy({ Shop: empty() });
  world.edit({ mark: undefined });
  await world.deploy({ Data: adopting() });
  await world.deploy({ Data: bob() });

  await world.expectOwner('Data');
});

describe('an error of synthesis', () => {
  test('for RETAIN_ON_UPDATE_OR_DELETE advises RETAIN, with which a re-created stack keeps its thing', async () => {
    const unsafe = bob({ removalPolicy: RemovalPolicy.RETAIN_ON_UPDATE_OR_DELETE });
    expect(() => synthesize({ Shop: unsafe })).toThrow('Use RemovalPolicy.RETAIN.');
    await world.start({ Shop: (stack) => (acknowledge(stack, 'rollbackDeletesRetained'), unsafe(stack)) });
    world.edit({ role: 'untouched' });

    await world.deploy({ Shop: bob(RETAINED) });
    expect(world.read()?.role).toBe('untouched');

    succeeded(await world.cloud.destroy('Shop'));
    await world.rollBack({ Shop: bob(RETAINED) });
  });

  test('for adopt on another form of handler ends with a named one', () => {
    expect(() => synthesize({ Shop: adopting({ kind: 'plain' }) })).toThrow('adopt needs a named handler');

    expect(() => synthesize({ Shop: adopting() })).not.toThrow();
  });
});

test('rerunOn on a stack repairs its resources', async () => {
  await world.start({ Shop: bob() });
  world.edit({ role: 'admin' });

  await world.deploy({ Shop: (stack) => (follow('rerunOn', { bob: stack }), addBob(stack)) });

  expect(world.read()).toMatchObject({ ...KEPT, role: 'reader' });
});

test('a relayed function adopts a thing in its Create, as the error of adopt advises', async () => {
  const code = `const fs = require('node:fs');
    exports.handler = async ({ RequestType, PhysicalResourceId, ResourceProperties: { existingId } }) => {
      const id = PhysicalResourceId ?? existingId;
      const file = process.env.SERVERS + '/db1/' + id;
      if (RequestType === 'Delete') fs.rmSync(file);
      else fs.accessSync(file);
      return { PhysicalResourceId: id };
    };`;
  const relay = (props: Partial<TypedCustomResourceProps>) => (stack: Stack) => {
    const source = {
      runtime: lambda.Runtime.NODEJS_22_X,
      handler: 'index.handler',
      code: lambda.Code.fromInline(code),
    };
    const provider = new RelayProvider(stack, 'Relay', { handler: new lambda.Function(stack, 'Function', source) });
    return new TypedCustomResource(stack, 'Bob', {
      provider,
      resourceType: 'Custom::User',
      neverShared: true,
      ...props,
    });
  };
  const taking = { Shop: relay({ properties: { existingId: 'bob' }, ...RETAINED }) };
  world.edit(KEPT);
  expect(() => synthesize({ Shop: (stack) => Things.of(relay({})(stack)).adopt({ id: 'bob' }) })).toThrow(
    "pass the thing's ID as a property",
  );

  await world.rollBack(taking);
  await world.deploy(taking);
  await world.deploy({ Shop: relay({}) });

  await world.expectOwner('Shop');
});

test("the page quotes the guard's reason", async () => {
  const add = (id: string) => (stack: Stack) => (
    acknowledge(stack, 'mayTakeOver'), aUser(stack, id, { kind: 'plain' })
  );
  const [, quoted = 'a quotation'] = /"(ShopTheme [^"]+)"/.exec(readPage('operate/renaming.md')) ?? [];
  await world.start({ Shop: add('Theme') });

  expect(await world.fail({ Shop: add('ShopTheme') })).toContain(quoted);
});
