/**
 * Lives of a small stack, by a second model of CloudFormation. It shares nothing with local/, so that it
 * finds what that has missed.
 *
 * `SECOND_LIVES=20000 npx jest test/second-model` plays more of them. One that fails is shortened and
 * printed: `SECOND_LIFE='{"deployments":…}'` plays it again.
 */
import { aLife, play, shortened } from './life';
import { Stack, type Deployment } from './stack';
import { World } from './world';

const { SECOND_LIVES = '150', SECOND_FROM = '1', SECOND_LIFE } = process.env;

// Time-outs pass at once.
beforeAll(() => void jest.useFakeTimers({ doNotFake: ['setImmediate', 'nextTick'] }));

const [regions, renamed, fixed] = [{ regions: true }, { renamed: true }, { fixed: true }] as const;
const siblingFails = true;

function twoTries(deployment: Deployment): Deployment[] {
  return [
    { ...deployment, faults: { 0: 'cancelled' } },
    { ...deployment, siblingFails },
  ];
}

test.each<[string, Deployment[]]>([
  [
    'a contract changes, and the first thing under it is cut off',
    [{}, { version: regions, template: { Database: {} }, faults: { 0: 'crashes' } }],
  ],
  [
    'a property is renamed while another one replaces',
    [
      { version: renamed, template: { User: {} } },
      { version: regions, template: { User: { region: 'us' } }, siblingFails },
    ],
  ],
  [
    'a property is renamed, and tells things apart from then on',
    [
      { template: { Client: { size: '5' } } },
      { version: { ...renamed, ...fixed }, template: { Client: { size: '9' } } },
    ],
  ],
  [
    'a replacement under a new contract is cut off',
    [{ template: { User: {} } }, { version: regions, template: { User: { region: 'us' } }, faults: { 0: 'crashes' } }],
  ],
  [
    'a lost thing is made again, and the rollback takes that over',
    [{ template: { Record: {} } }, { template: { Record: { size: '1' } }, drift: 'Record', siblingFails }],
  ],
  [
    'a lost thing is made again, and cut off',
    [{ template: { Client: {} } }, { template: { Client: { size: '5' } }, drift: 'Client', faults: { 0: 'crashes' } }],
  ],
  [
    'a stricter contract has a new key, whose default is written',
    [
      { template: { Database: { size: '9' } } },
      { version: { ...regions, strict: true }, template: { Database: { region: 'eu' } } },
    ],
  ],
  [
    'a retained object is declared again, and S3 does not take the write',
    [
      { template: { BucketObject: { retain: true } } },
      {},
      { template: { BucketObject: { size: '9' } }, faults: { 0: 'refused' } },
    ],
  ],
  [
    'a replacement is rolled back to a default, and to a contract that refuses it',
    [
      { version: { ...regions, strict: true }, template: { Database: {} } },
      { version: regions, template: { Database: { size: '9', region: 'us' } }, siblingFails },
    ],
  ],
  [
    'the same, while another key of the replacement has its default',
    [
      { version: { ...regions, ...fixed, strict: true }, template: { Database: {} } },
      { version: { ...regions, ...fixed }, template: { Database: { size: '9' } }, siblingFails },
    ],
  ],
  [
    'a contract gains a key, and a second try takes over the cancelled replacement and is rolled back',
    [{ template: { Database: {} } }, ...twoTries({ version: fixed, template: { Database: { size: '9' } } })],
  ],
  [
    'the same, while the contract refuses the old properties',
    [
      { template: { Database: { size: '9' } } },
      ...twoTries({ version: { ...fixed, strict: true }, template: { Database: { size: '5' } } }),
    ],
  ],
  [
    'the same, while the contract also has a new key with a default',
    [
      { template: { Database: { size: '9' } } },
      ...twoTries({ version: { ...regions, strict: true }, template: { Database: { region: 'us' } } }),
    ],
  ],
  [
    'the same, long after the contract has changed',
    [
      { template: { Database: {} } },
      { version: renamed, template: { Database: {} } },
      ...twoTries({ version: renamed, template: { Database: { name: 'b' } } }),
    ],
  ],
  [
    'a retained replacement is rolled back, and the old contract then makes the same change in place',
    [
      { template: { Client: {} } },
      { version: fixed, template: { Client: { size: '9', retain: true } }, siblingFails },
      { template: { Client: { size: '9' } } },
    ],
  ],
  [
    'two Creates under two contracts hang, and deleteUnknown finds what the first has made',
    [
      {},
      { template: { Database: { retain: true } }, faults: { 0: 'hangs' } },
      { version: regions, template: { Database: {} }, faults: { 0: 'hangs' } },
    ],
  ],
  [
    'a retained replacement is tried again, and two processes get the request',
    [
      { template: { Client: {} } },
      { template: { Client: { name: 'b', retain: true } }, siblingFails },
      { template: { Client: { name: 'b' } }, faults: { 0: 'twice at once' } },
    ],
  ],
])('%s', async (_what, deployments) => {
  for (const reverseUpdate of [undefined, 'new', 'old'] as const) {
    expect(await play({ reverseUpdate, deployments })).toBeUndefined();
    expect(await play({ reverseUpdate, deployments, isCold: true })).toBeUndefined();
  }
});

test('a rollback answers with the original id, also if read omits a key that has its default', async () => {
  const stack = new Stack(new World(), {});
  const version = { ...regions, ...fixed, hidesRegion: true } as const;
  await stack.deploy({ version: { ...version, strict: true }, template: { Database: {} } });
  const original = stack.resources.get('Database')!.physicalId;

  await stack.deploy({ version, template: { Database: { size: '9' } }, siblingFails });

  expect(stack.resources.get('Database')?.physicalId).toBe(original);
});

describe('a contract gets back the key that a thing was made under, and a replacement is rolled back', () => {
  const lifeOf = (name: string): Deployment[] => [
    { version: regions, template: { [name]: {} } },
    { template: { [name]: {} } },
    { version: regions, template: { [name]: { name: 'b' } }, siblingFails },
  ];

  test.each(['Cluster', 'User', 'Record', 'Client'])('a %s, which has an id of its own, stays', async (name) => {
    expect(await play({ deployments: lifeOf(name), isCold: true, reverseUpdate: 'new' })).toBeUndefined();
  });

  test('a thing whose id is the default id stays if the rollback is only a Delete', async () => {
    expect(await play({ deployments: lifeOf('Database'), isCold: true })).toBeUndefined();
  });

  // docs/faults.md, "Limits". A long id would hold all earlier ids, and 1,024 bytes hold about 16 of them.
  // The replacement that overflows it could not be rolled back, so a default id stays short.
  test('known limit of the reverse Update: a thing whose id is the default id is lost', async () => {
    const stack = new Stack(new World(), { reverseUpdate: 'new' });
    const [first = {}, second = {}, replacing = {}] = lifeOf('Database');
    await stack.deploy(first);
    await stack.deploy(second);

    expect(stack.allows(replacing)).toBe(false);
    await expect(stack.deploy(replacing)).rejects.toThrow(/^Database was made again/);
  });

  test('that thing stays if the contract is deployed first', async () => {
    const [first = {}, second = {}, replacing = {}] = lifeOf('Database');

    const deployments = [first, second, first, replacing];

    expect(await play({ deployments, isCold: true, reverseUpdate: 'new' })).toBeUndefined();
  });
});

// The same request could be the rollback of a replacement, which would have to respond with the old ID.
test.each<[string, Deployment[]]>([
  [
    'in place',
    [
      { template: { Client: { retain: true } } },
      { version: fixed, template: { Client: { size: '9', retain: true } } },
      { template: { Client: { size: '9' } } },
      { template: { Client: {} } },
    ],
  ],
  [
    'by a replacement that is rolled back',
    [
      { template: { User: { retain: true } } },
      { version: regions, template: { User: { name: 'b', retain: true } } },
      { template: { User: { name: 'b' } } },
      { template: { User: {} }, siblingFails },
    ],
  ],
])('after a change of the contract, going back to a retained thing %s loses nothing', async (_how, deployments) => {
  const world = new World();
  const stack = new Stack(world, { isCold: true });

  for (const deployment of deployments) await stack.deploy(deployment);

  expect(world.things.size).toBe(2);
});

test(`${SECOND_LIFE ?? `${SECOND_LIVES} lives`}: nothing is lost, or orphaned or stuck without a cause`, async () => {
  for (let seed = Number(SECOND_FROM); seed < Number(SECOND_FROM) + Number(SECOND_LIVES); seed += 1) {
    const life = SECOND_LIFE === undefined ? aLife(seed) : JSON.parse(SECOND_LIFE);
    if (!(await play(life))) continue;
    const shortest = await shortened(life);
    throw new Error([JSON.stringify(shortest), ...((await play(shortest)) ?? [])].join('\n'));
  }
}, 3_600_000);
