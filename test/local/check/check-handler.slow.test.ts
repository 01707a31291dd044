import { createNaiveHandler, type Things } from './support/in-memory';
import { createPlainHandler } from './support/plain';
import { check, skipAllBut } from './support/run';
import { defineHandler } from '../../../lambda/runtime';
import { checkHandler } from '../../../local';

const NAMES = [{ name: 'bob' }, { name: 'alice' }];

test('the error names each broken rule, its requests and the fix', async () => {
  let exists = false;
  const handler = defineHandler({
    create: async () => {
      exists = true;
      return { physicalResourceId: 'bob' };
    },
    update: async () => {},
    delete: async ({ physicalResourceId }) => {
      if (!exists) throw new Error(`${physicalResourceId} does not exist`);
      exists = false;
    },
  });

  const { report } = await check(handler, {
    examples: [{}],
    observe: () => exists,
    skip: skipAllBut('repeated-delete'),
  });

  expect(report).toBe(`The handler breaks 1 rule (2 passed, 12 skipped): 1 cause.

GETS A STACK STUCK: A Delete fails if the thing does not exist.
  Broken rule "repeated-delete": A second Delete succeeds.
  1. Create examples[0] -> SUCCESS, ID "bob"
  2. Delete "bob" -> SUCCESS
  3. Delete "bob" -> FAILED: bob does not exist
  Problem: The Delete failed for a thing that is already gone.
  Fix: On Delete, treat "not found" as success. Otherwise, a thing that is already gone blocks the stack's deletion.

Skipped:
  read: The check has no \`read\` method to call.
  update, rollback, failed-update, missing-thing, repeated-create, cancelled-create, interrupted-create, recreated-stack, ownership, late-delete, await: to save time

If a rule cannot hold for this service, opt out: skip: { 'repeated-delete': 'the reason' }
Checked 3 of 15 rules. 12 are opted out or not applicable.`);
});

test('a handler without this runtime is checked for the rollbacks that the runtime would handle', async () => {
  const users: Things = new Map();

  const { rules } = await check(createNaiveHandler(users), { examples: NAMES, observe: (id) => users.get(id) });

  expect(rules).toEqual([
    'repeated-delete',
    'failed-update',
    'repeated-create',
    'cancelled-create',
    'interrupted-create',
  ]);
  expect(users.size).toBe(0);
});

test('a Create that fails ends the check, and secrets are masked', async () => {
  const handler = createPlainHandler(({ RequestType, ResourceProperties, ResponseURL }) => {
    if (RequestType === 'Create') throw new Error(`denied: ${JSON.stringify(ResourceProperties)} ${ResponseURL}`);
  });

  const { verdict, passed, report } = await check(handler, { examples: [{ login: { password: 'hunter22' } }] });

  expect([verdict, passed]).toEqual(['unchecked', []]);
  expect(report).toContain('denied');
  expect(report).not.toMatch(/hunter22|X-Amz/);
});

test('a thing that cannot be deleted is named, even if the rule is skipped', async () => {
  const handler = createPlainHandler(({ RequestType }) => {
    if (RequestType === 'Delete') throw new Error('in use');
    return { PhysicalResourceId: 'bob' };
  });
  jest.spyOn(console, 'warn').mockImplementationOnce(() => {});

  await expect(checkHandler(handler, { examples: NAMES, skip: { delete: 'later' } })).rejects.toThrow(
    /"bob": Error: in use/,
  );
});

test('a thing that a failed request created is deleted', async () => {
  const users = new Set<string>();
  const handler = createPlainHandler((event) => {
    if (event.RequestType === 'Delete') return void users.delete(event.PhysicalResourceId);
    const name = String(event.ResourceProperties.name);
    users.add(name);
    if (event.RequestType === 'Update') throw new Error('half done');
    return { PhysicalResourceId: name };
  });

  const { rules } = await check(handler, {
    examples: NAMES,
    observe: (id) => users.has(id),
    skip: skipAllBut('update'),
  });

  expect([rules, users.size]).toEqual([['update'], 0]);
});

test('a thing that outlives its Delete after a rename is reported, and deleted by its first properties', async () => {
  const users = new Set<string>();
  const handler = createPlainHandler(({ RequestType, ResourceProperties }) => {
    const name = String(ResourceProperties.name);
    if (RequestType === 'Delete') users.delete(name);
    if (RequestType !== 'Create') return undefined;
    users.add(name);
    return { PhysicalResourceId: name };
  });

  const result = await check(handler, { examples: NAMES, observe: (id) => users.has(id), skip: skipAllBut('update') });

  expect([result.rules, result.leftovers, users.size]).toEqual([['delete'], [], 0]);
});

describe('a handler that finds its thing by name, and has no replaceOn', () => {
  const flags = new Set<unknown>();
  const handler = defineHandler({
    apply: async ({ properties }) => void flags.add(properties.name),
    delete: async ({ properties }) => flags.delete(properties.name),
  });
  const options = { examples: NAMES, skip: skipAllBut('update', 'rollback') };

  test('orphans the old thing in a rename, which the check reports and deletes', async () => {
    const { broken, leftovers } = await check(handler, { ...options, observe: (_id, { name }) => flags.has(name) });

    expect(broken).toMatchObject([
      { rule: 'update', problem: expect.stringContaining('is orphaned'), fix: expect.stringContaining('replaceOn') },
    ]);
    expect([leftovers, flags.size]).toEqual([[], 0]);
  });

  test('gets a Delete for each name, even if the check cannot see things', async () => {
    const { rules } = await check(handler, options);

    expect([rules, flags.size]).toEqual([[], 0]);
  });
});

test('each change that breaks the rule "update" is reported', async () => {
  const handler = createPlainHandler(({ RequestType, ResourceProperties: { name } }) => {
    if (RequestType === 'Update') throw new Error(`cannot become ${name}`);
  });

  const { broken } = await check(handler, { examples: [...NAMES, { name: 'eve' }], skip: skipAllBut('update') });

  expect(broken[0]?.problem).toMatch(/cannot become alice\nAlso from examples\[1\] to examples\[2\]: .*become eve/);
});

test('an ownership mark without the account breaks a rule', async () => {
  let mark: string | undefined;
  const handler = createPlainHandler(({ RequestType, StackId, LogicalResourceId }) => {
    const own = `${StackId.split('/')[1]}/${LogicalResourceId}`;
    const isFree = mark === undefined || mark === own;
    if (isFree) mark = RequestType === 'Delete' ? undefined : own;
    else if (RequestType !== 'Delete') throw new Error('taken');
  });

  const { broken } = await check(handler, {
    examples: [{}],
    observe: () => mark,
    skip: skipAllBut('ownership'),
    require: ['ownership'],
  });

  expect(broken).toMatchObject([{ rule: 'ownership' }]);
  expect(broken[0]?.steps[1]).toContain('in another account');
});

test("the runtime's warning of a missing read is repeated", async () => {
  jest.spyOn(console, 'warn').mockReturnValueOnce();
  const handler = defineHandler({ replaceOn: ['name'], apply: async () => {}, delete: async () => {} });

  const { warnings } = await check(handler, { examples: NAMES, skip: skipAllBut() });

  expect(warnings).toEqual([expect.stringContaining('so it needs read')]);
});

test("the report omits the stack trace of aws-cdk-lib's Provider", async () => {
  const handler = createPlainHandler(() => {
    throw new Error('denied\n\nLogs: /aws/lambda/f\n\n    at handler (index.js:8:1)\n    at main (bootstrap.js:2:9)');
  });

  const { obstacles } = await check(handler, { examples: NAMES });

  expect(obstacles[0]?.steps[0]).toBe('Create examples[0] -> FAILED: Error: denied');
});

test('an observe that throws rejects the check, after the cleanup', async () => {
  const users: Things = new Map();
  let looks = 0;
  const observe = (id: string) => {
    if (users.get(id)?.name === 'alice' && looks++ > 0) throw new Error('connection refused');
    return users.get(id);
  };
  const handler = createNaiveHandler(users);

  await expect(checkHandler(handler, { examples: NAMES, observe })).rejects.toThrow('connection refused');
  expect([...users.values()]).toEqual([]);
});

test('if observe throws before it has shown a new thing, that thing is named, but not deleted', async () => {
  const users: Things = new Map();
  const observe = (id: string) => {
    if (users.get(id)?.name === 'alice') throw new Error('connection refused');
    return users.get(id);
  };

  const error = await checkHandler(createNaiveHandler(users), { examples: NAMES, observe }).catch(String);

  expect([...users.values()]).toEqual([{ name: 'alice' }]);
  expect(error).toMatch(new RegExp(`connection refused[^]*"${[...users.keys()].join()}": .*no Delete`));
});

test('ignore exempts an output from the comparison', async () => {
  const handler = defineHandler({
    apply: async ({ requestType }) => ({ outputs: { isNew: requestType === 'Create' } }),
  });
  const options = { examples: NAMES, skip: skipAllBut('update') };

  expect((await check(handler, options)).rules).toEqual(['update']);
  expect((await check(handler, { ...options, ignore: ['isNew'] })).rules).toEqual([]);
});

test('an Update that drops noEcho breaks a rule, and the outputs are not shown', async () => {
  const handler = defineHandler({
    create: async () => ({ outputs: { value: 'first-value' }, noEcho: true }),
    update: async () => ({ outputs: { value: 'other-value' } }),
    delete: async () => {},
  });

  const { report } = await check(handler, { examples: NAMES, skip: skipAllBut('update') });

  expect(report).toContain('noEcho is false');
  expect(report).not.toMatch(/first-value|other-value/);
});

test.each<[object, RegExp]>([
  [{ examples: [] }, /at least one/],
  [{ examples: ['bob'] }, /examples\[0\] must be an object/],
  [{ examples: [{ at: new Date() }] }, /examples\[0\]: properties.at/],
  [{ examples: NAMES, observer: () => {} }, /no option "observer"/],
  [{ examples: NAMES, skip: { owner: 'why' } }, /cannot name "owner"/],
  [{ examples: NAMES, skip: { ownership: true } }, /requires a reason/],
  [{ examples: NAMES, require: 'ownership' }, /require must be a list/],
  [{ examples: NAMES, require: ['update'] }, /require cannot name "update"/],
  [{ examples: NAMES, require: ['ownership'], skip: { ownership: 'no tags' } }, /also skipped/],
  [{ examples: NAMES, timeout: 0 }, /checkHandler: timeout/],
])('invalid options are rejected before the handler runs: %j', async (options, message) => {
  const handler = jest.fn();

  await expect(checkHandler(handler, options as never)).rejects.toThrow(message);
  expect(handler).not.toHaveBeenCalled();
});
