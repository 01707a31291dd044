/** The report hides secrets and generated values, but not the values that show a bug. */
import { randomUUID } from 'node:crypto';
import { ShownValues } from '../../../../local/check/values/shown-values';
import { createPlainHandler } from '../support/plain';
import { check, skipAllBut } from '../support/run';

type Properties = Readonly<Record<string, unknown>>;

/** Returns the report on a handler that ignores every Update. */
async function report(examples: readonly Properties[], toThing = (properties: Properties): object => properties) {
  const things = new Map<string, object>();
  const handler = createPlainHandler((event) => {
    if (event.RequestType === 'Delete') return void things.delete(event.PhysicalResourceId);
    if (event.RequestType === 'Update') return undefined;
    things.set(event.RequestId, toThing(event.ResourceProperties));
    return { PhysicalResourceId: event.RequestId };
  });
  return (await check(handler, { examples, observe: (id) => things.get(id), skip: skipAllBut('update') })).report;
}

describe('a list with a generated member', () => {
  const withKey = ({ hosts }: Properties) => ({ hosts: [hosts, `key-${randomUUID()}`].flat() });

  test('shows the wrong values', async () => {
    const shown = await report([{ hosts: ['a', 'b'] }, { hosts: ['c', 'd'] }], withKey);

    expect(shown).toContain('thing.hosts has ["a","b"], but ["c","d"] after a direct Create');
  });

  test('shows the wrong values of objects, and hides the generated one', async () => {
    const withTags = ({ team }: Properties) => ({ tags: [{ value: team, id: randomUUID() }, { value: randomUUID() }] });

    const shown = await report([{ team: 'red' }, { team: 'blue' }], withTags);

    expect(shown).toContain('has [{"value":"red","id":"<varies>"}], but [{"value":"blue","id":"<varies>"}]');
  });

  test('hides a surplus generated value', async () => {
    const withKeys = ({ count }: Properties) => ({ keys: Array.from({ length: Number(count) }, () => randomUUID()) });

    expect(await report([{ count: 2 }, { count: 1 }], withKeys)).toContain('thing.keys has ["<varies>"], which');
  });

  test('hides a wrong value that is secret', async () => {
    const examples = ['hunter2', 'hunter3'].map((password) => ({ password }));

    const shown = await report(examples, ({ password }) => withKey({ hosts: password }));

    expect(shown).toContain('thing.hosts has ["***"], but ["***"]');
  });
});

describe('a boolean whose name sounds secret', () => {
  test('masks no other value, and is shown itself', async () => {
    const examples = [true, false].map((flag) => ({ AllowUsersToChangePassword: flag, RequireSymbols: flag }));

    const shown = await report(examples);

    expect(shown).toContain('thing.RequireSymbols is "true", but "false"');
    expect(shown).toContain('thing.AllowUsersToChangePassword is "true", but "false"');
  });

  test('masks no other value as a NoEcho output, but stays hidden itself', () => {
    const values = new ShownValues([]);

    values.hideOutputs({ outputs: { isAdmin: 'True', pin: '4711' }, noEcho: true }, 'id');

    expect(values.mask('True 4711')).toBe('True ***');
    expect(values.describe({ path: ['outputs', 'isAdmin'], actual: 'True', expected: 'False' }, 'before')).toBe(
      'outputs.isAdmin differs from its value before.',
    );
  });

  test('does not reveal a secret beside it, or in its place', () => {
    const values = new ShownValues([]);
    const actual = { hasPassword: true, password: 'true story' };

    expect(values.describe({ path: ['thing'], actual, expected: {} }, 'before')).toContain(
      '{"hasPassword":true,"password":"***"}',
    );
    expect(values.describe({ path: ['thing', 'password'], actual: false, expected: 'hunter2' }, 'before')).toBe(
      'thing.password differs from its value before.',
    );
  });
});
