import type { CheckHandlerOptions } from '../../../../local';
import { createPlainHandler } from '../support/plain';
import { check } from '../support/run';

interface Habits {
  /** When the handler saves the current value. */
  readonly saves: 'once' | 'in each Create' | 'in each request' | 'never';
  /** What its Delete writes instead of the saved value. */
  readonly resetsTo?: string;
  /** The version at which the service stops. */
  readonly stopsAt?: number;
}

const EXAMPLES = ['ON', 'OPTIONAL'].map((mfa) => ({ poolId: 'pool-1', mfa }));
const RESTORED = 'Each Delete restored the setting';

let pool: { mfa: string; version: number; modified: string };
beforeEach(() => {
  pool = { mfa: 'AUDIT', version: 1, modified: '2020-01-01' };
});

async function checkSetting({ saves, resetsTo, stopsAt }: Habits, options: Partial<CheckHandlerOptions> = {}) {
  let saved: string | undefined;
  const write = (mfa: string): void => {
    if (pool.version === stopsAt) throw new Error('Service Unavailable');
    pool = { mfa, version: pool.version + 1, modified: new Date().toISOString() };
  };
  const handler = createPlainHandler(({ RequestType, ResourceProperties }) => {
    if (RequestType === 'Delete') {
      write(resetsTo ?? saved ?? pool.mfa);
      saved = undefined;
      return undefined;
    }
    if (saves === 'once') saved ??= pool.mfa;
    if (saves === 'in each request' || (saves === 'in each Create' && RequestType === 'Create')) saved = pool.mfa;
    write(String(ResourceProperties.mfa));
    return { PhysicalResourceId: 'pool-1' };
  });
  return check(handler, { examples: EXAMPLES, observe: () => pool, skip: { delete: 'it always exists' }, ...options });
}

describe.each<[string, CheckHandlerOptions['observe']]>([
  ['its properties', () => pool],
  ['its ID', async (id) => (id === 'pool-1' ? pool : Promise.reject(new Error('Invalid ID')))],
])('a setting that observe finds by %s', (_name, observe) => {
  test('is reported as restored, except for its version', async () => {
    const { verdict, warnings, report } = await checkSetting({ saves: 'once' }, { observe });

    expect([verdict, warnings, pool.mfa]).toEqual(['no-bug', [], 'AUDIT']);
    expect(report).toContain(`${RESTORED}, except for what differs after each Create: thing.version.`);
    expect(report).not.toMatch(/does not delete|stays/);
  });

  test('passes with a warning if the Delete leaves it changed', async () => {
    const { verdict, warnings, report } = await checkSetting({ saves: 'never' }, { observe });

    expect(verdict).toBe('no-bug');
    expect(warnings).toEqual([
      `The Delete does not restore the setting.
1. Create examples[0] -> SUCCESS, ID "pool-1"
2. Delete "pool-1" -> SUCCESS
thing.mfa differs from its earlier value.
To restore it, save its earlier value before the first change, as docs/recipes/restored-setting.md shows.`,
    ]);
    expect(report).not.toContain(RESTORED);
  });
});

test.each<[string, Habits, string]>([
  ['resets it to a default', { saves: 'once', resetsTo: 'OFF' }, 'thing.mfa differs'],
  ['saves its own value in an Update', { saves: 'in each request' }, '2. Update'],
  ['saves its own value in a repeated Create', { saves: 'in each Create' }, '2. The same Create'],
])('a handler that %s gets the warning, with the requests that show it', async (_name, habits, shown) => {
  const { verdict, warnings } = await checkSetting(habits);

  expect([verdict, warnings]).toEqual(['no-bug', [expect.stringContaining(shown)]]);
});

test('a handler gets the warning if an Update turns to another setting, and keeps the physical ID', async () => {
  const days = new Map(Object.entries({ a: '7', b: '14' }));
  const saved = new Map<string, string | undefined>();
  const handler = createPlainHandler(({ RequestType, ResourceProperties }) => {
    const group = String(ResourceProperties.group);
    if (!saved.has(group)) saved.set(group, days.get(group));
    days.set(group, String(RequestType === 'Delete' ? saved.get(group) : ResourceProperties.days));
    if (RequestType === 'Delete') saved.delete(group);
    return { PhysicalResourceId: 'retention' };
  });

  const { warnings } = await check(handler, {
    examples: ['a', 'b'].map((group) => ({ group, days: 90 })),
    observe: (_id, { group }) => ({ days: days.get(group) }),
    skip: { delete: 'it always exists' },
  });

  expect(warnings).toEqual([expect.stringMatching(/does not restore.*Update "retention" from examples\[0\]/s)]);
});

test('a setting without a field that varies is reported as restored', async () => {
  const { report } = await checkSetting({ saves: 'once' }, { observe: () => ({ mfa: pool.mfa }) });

  expect(report).toContain(`${RESTORED}, as far as observe shows it.`);
});

test('a setting that the first example leaves as it is, is judged by the others', async () => {
  pool.mfa = 'ON';

  expect((await checkSetting({ saves: 'never' })).warnings).toEqual([expect.stringContaining('Create examples[1]')]);
});

test.each<[string, Partial<CheckHandlerOptions>]>([
  ['observe does not show what the examples change', { observe: () => ({ version: pool.version }) }],
  ['the changed field is in `ignore`', { ignore: ['mfa'] }],
  ['there is no observe', { observe: undefined }],
])('the report claims nothing about a setting if %s', async (_name, options) => {
  const { report } = await checkSetting({ saves: 'never' }, options);

  expect(report).not.toMatch(/restore/);
});

test('the report claims nothing about a setting whose service has stopped', async () => {
  const { verdict, report } = await checkSetting({ saves: 'once', stopsAt: 16 });

  expect([verdict, pool.mfa, report]).toEqual(['unchecked', 'OPTIONAL', expect.not.stringMatching(/restore/)]);
});

test('a thing that is kept on purpose is no setting', async () => {
  const { warnings } = await checkSetting({ saves: 'never' }, { observe: () => pool.version > 1 && pool });

  expect(warnings).toEqual([expect.stringContaining('does not delete anything')]);
});

test('the warning does not show the earlier value, which may be secret under any name', async () => {
  expect((await checkSetting({ saves: 'never' })).report).not.toContain('AUDIT');
});
