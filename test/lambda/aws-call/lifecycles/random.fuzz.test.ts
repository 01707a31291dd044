/**
 * Random lifecycles of `AwsCall`, beside aws-cdk-lib's own handler. `CALL_LIFECYCLES=2000` sets their number, and
 * `CALL_COUNTS=1` prints what happened in them.
 */
import './quick-runtime';
import { App, CfnResource, Stack } from 'aws-cdk-lib';
import { AwsCustomResource, AwsCustomResourcePolicy } from 'aws-cdk-lib/custom-resources';
import * as fc from 'fast-check';
import { CEILINGS, type Exception } from './exceptions';
import { play, type Counts, type Lifecycle, type Step } from './lifecycle';
import { useFakeClients } from './services';
import { BAD_SETTING, buildCalls, FAMILIES, findFamily, IDS, SECRET, type Shape } from './shapes';
import { captureResponses } from './stack';
import { renderProperties } from './templates';
import * as planner from '../../../../lambda/aws-call/update/plan';
import { AwsCall } from '../../../../src';
import { resolveResource } from '../../../../src/private/template-graph';
import { SEED } from '../../../support/fuzz';
import { checkReach, Exceptions, Tally, watchRules } from '../../../support/tally';

const LIFECYCLES = Number(process.env.CALL_LIFECYCLES ?? 60);
/** Together with `RARE`, this many lifecycles reach the planner's rules. */
const REACHING_LIFECYCLES = 400;
/** Only the stories of rules.test.ts reach these. */
const OUT_OF_REACH = [
  'nothing-to-compare',
  'overwritten-in-place',
  'moved',
  'id-is-a-name',
  'invalid-call',
  'secrets-unavailable',
  'lookup',
  'rerun',
  'new-output',
];

/** Lifecycles for the rules that only about one in 500 random ones reaches. */
const RARE: Readonly<Record<string, Lifecycle>> = {
  'id-has-old-thing': {
    first: { ...SECRET, id: 'returned name' },
    steps: [{ edit: { names: ['green'] } }],
    access: 'unreachable',
  },
  'missing-in-rollback': {
    first: { ...SECRET, calls: 'create and update', ignoresMissing: true },
    steps: [{ edit: { setting: BAD_SETTING } }, { edit: {} }, { edit: { setting: 'large' } }],
    migratesAt: 1,
    isCold: true,
  },
};

const unreached = watchRules(Object.values(planner));

useFakeClients();
captureResponses();

const keysOf = <T extends object>(table: T) => fc.constantFrom(...(Object.keys(table) as (keyof T)[]));
const sometimes = (percent: number) => fc.nat(99).map((number) => number >= 100 - percent);
const names = fc.shuffledSubarray(['blue', 'green', 'blue2', 'red'], { minLength: 1, maxLength: 2 });
const setting = fc.constantFrom('small', 'large', '10', '20');

const shapes: fc.Arbitrary<Shape> = fc
  .record({
    family: fc.oneof(keysOf(FAMILIES), fc.constantFrom('tenant' as const, 'secret' as const, 'item' as const)),
    calls: fc.constantFrom<Shape['calls'][]>('onCreate', 'onCreate', 'onUpdate', 'upsert', 'create and update'),
    id: fc.oneof({ arbitrary: keysOf(IDS), weight: 4 }, fc.constant('name' as const)),
    idOn: fc.constantFrom<Shape['idOn'][]>('onCreate', 'both', 'onUpdate'),
    deletesBy: fc.constantFrom<Shape['deletesBy'][]>('name', 'name', 'id', undefined),
    ignoresMissing: fc.boolean(),
    names,
    setting,
    sendsSetting: fc.boolean(),
  })
  .map(({ sendsSetting, ...shape }) => {
    const { isUpsert, isOpaque, fields } = findFamily(shape);
    const isReturned = { 'returned name': fields?.name, 'returned version': fields?.version };
    const id = shape.id in isReturned && !Object(isReturned)[shape.id] ? 'name' : shape.id;
    const isAddress = (id === 'name' || id === 'returned name') && shape.idOn !== 'onUpdate' && !isOpaque;
    return {
      ...shape,
      id,
      calls: isUpsert || shape.calls === 'onCreate' ? shape.calls : 'create and update',
      deletesBy: shape.deletesBy === 'id' && !isAddress ? 'name' : shape.deletesBy,
      settingOnDelete: sendsSetting ? shape.setting : undefined,
    };
  });

const steps: fc.Arbitrary<Step> = fc.record({
  edit: fc.oneof(
    { arbitrary: fc.record({ names }), weight: 4 },
    { arbitrary: fc.record({ setting }), weight: 4 },
    fc.record({ names, setting }),
    fc.record({ names, setting: fc.constant(BAD_SETTING) }, { requiredKeys: ['setting'] }),
    fc.record({ option: fc.boolean() }),
    fc.record({ version: fc.integer({ min: 2, max: 3 }) }),
  ),
  siblingFails: sometimes(25),
  prefersOnUpdate: fc.boolean(),
});

/** A list is a list only for tags, and a setting that the service rejects is never deployed. */
function fit(lifecycle: Lifecycle, exceptions: Exceptions<Exception>): Lifecycle {
  const { first } = lifecycle;
  const trim = <T extends Partial<Shape>>(shape: T): T =>
    first.family === 'tags' || !shape.names ? shape : { ...shape, names: shape.names.slice(0, 1) };
  const isSent = ({ edit }: Step): boolean =>
    edit.setting !== BAD_SETTING ||
    !exceptions.applyIf('bad-setting-unsent', first.calls === 'onCreate' && !('names' in edit));
  return {
    ...lifecycle,
    first: trim(first),
    steps: lifecycle.steps.filter(isSent).map((step) => ({ ...step, edit: trim(step.edit) })),
  };
}

const lifecycles: fc.Arbitrary<Lifecycle> = fc.record({
  first: shapes,
  steps: fc.array(steps, { minLength: 2, maxLength: 5 }),
  migratesAt: fc.constantFrom(undefined, undefined, undefined, 0, 1),
  access: fc.constantFrom<Lifecycle['access'][]>('granted', 'granted', 'granted', 'denied', 'unreachable'),
  isCold: fc.boolean(),
});

test(
  `in ${LIFECYCLES} lifecycles, AwsCall keeps what AwsCustomResource keeps, is stuck only where that is, and its advice works`,
  async () => {
    const counts: Counts = new Map();
    const tally = new Tally('lifecycles of an AwsCall', CEILINGS);

    await fc.assert(
      fc.asyncProperty(lifecycles, async (lifecycle) => {
        const exceptions = new Exceptions<Exception>();
        await play(fit(lifecycle, exceptions), counts, exceptions);
        tally.add(exceptions);
      }),
      { numRuns: LIFECYCLES, seed: SEED, unbiased: true },
    );

    if (process.env.CALL_COUNTS)
      process.stderr.write(`${JSON.stringify(Object.fromEntries([...counts].sort()), null, 2)}\n`);
    tally.check();
    expect(counts.get('migrations')).toBeGreaterThan(0);
    expect(counts.get('AwsCustomResource deletes a declared thing')).toBeGreaterThan(0);
    // At least five pieces of advice come up in every long run, and sooner under the default seed.
    if (LIFECYCLES >= (process.env.FUZZ_SEED === undefined ? REACHING_LIFECYCLES : 2_000))
      expect([...counts.keys()].filter((name) => name.startsWith('advice')).length).toBeGreaterThan(4);
  },
  Math.max(240_000, LIFECYCLES * 500),
);

test.each(Object.entries(RARE))('the same holds in a lifecycle that reaches %s', async (rule, lifecycle) => {
  await play(lifecycle, new Map(), new Exceptions());

  expect(unreached).not.toContain(rule);
});

test('the rare advice to change onDelete first works', async () => {
  const counts: Counts = new Map();
  const first: Shape = { ...SECRET, family: 'tenant', id: 'constant', settingOnDelete: 'small' };

  await play({ first, steps: [{ edit: { setting: 'large' } }] }, counts, new Exceptions());

  expect(counts.get('advice: change onDelete first')).toBe(1);
});

if (LIFECYCLES >= REACHING_LIFECYCLES)
  test('those lifecycles reach the rules of the planner', () => checkReach(unreached, OUT_OF_REACH));

test('the lifecycles deploy the properties that the constructs put in their templates', () => {
  const stack = new Stack(new App(), 'Stack');
  const policy = AwsCustomResourcePolicy.fromSdkCalls({ resources: ['*'] });
  const parseCalls = (properties: object) =>
    ['Create', 'Update', 'Delete'].map((name) => JSON.parse(Object(properties)[name] ?? 'null'));
  const valid = fc.sample(shapes, { numRuns: 20, seed: SEED });

  for (const [index, shape] of valid.entries()) {
    const props = { ...buildCalls(shape), policy };
    const [theirs = {}, ours] = [
      new AwsCustomResource(stack, `Theirs${index}`, { ...props, installLatestAwsSdk: false }),
      new AwsCall(stack, `Ours${index}`, { ...props, migratedFromAwsCustomResource: true }),
    ].map(({ node }) => resolveResource(node.defaultChild?.node.defaultChild as CfnResource).Properties);

    expect(parseCalls(theirs)).toEqual(parseCalls(renderProperties(shape, 'AwsCustomResource')));
    expect(ours).toMatchObject(renderProperties(shape, 'migrated AwsCall'));
  }
});
