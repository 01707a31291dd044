/**
 * Random lifecycles of `AwsCall`, beside aws-cdk-lib's own handler. `CALL_LIFECYCLES=2000` sets their number, and
 * `CALL_COUNTS=1` prints what happened in them.
 */
import './quick-runtime';
import { App, CfnResource, Stack } from 'aws-cdk-lib';
import { AwsCustomResource, AwsCustomResourcePolicy } from 'aws-cdk-lib/custom-resources';
import * as fc from 'fast-check';
import { drawLifecycles, fit, peerShapes, shapes } from './arbitraries';
import { CEILINGS, type Exception } from './exceptions';
import { play, type Counts, type Lifecycle } from './lifecycle';
import { useFakeClients } from './services';
import { BAD_SETTING, buildCalls, SECRET } from './shapes';
import { captureResponses } from './stack';
import { listTables } from './tables';
import { renderProperties } from './templates';
import { INFERRED } from '../../../../lambda/aws-call/inference/planner';
import { FAIL_OR_FORGIVE } from '../../../../lambda/aws-call/update/forgiveness';
import { toRecord } from '../../../../lambda/shared/values';
import { AwsCall } from '../../../../src';
import { resolveResource } from '../../../../src/private/template-graph';
import { SEED } from '../../../support/fuzz';
import { checkReach, Exceptions, Tally, watchRules } from '../../../support/tally';

const LIFECYCLES = Number(process.env.CALL_LIFECYCLES ?? 60);
/** Together with `RARE`, this many lifecycles reach the planner's rules. */
const REACHING_LIFECYCLES = 400;
/** Only the stories of rules.slow.test.ts reach these. */
const OUT_OF_REACH = [
  'nothing-to-compare',
  'overwritten-in-place',
  'unsafe-replacement',
  'moved',
  'runs-again',
  'id-is-a-name',
  'invalid-call',
  'secrets-unavailable',
  'new-check',
  'gate-in-rollback',
  'lookup-in-rollback',
  'part-in-rollback',
  'lookup',
  'rerun',
  'new-output',
];

/** aws-cdk-lib's code has deleted the thing before the migration. */
const UPDATES_MISSING_THING: Lifecycle = {
  first: { ...SECRET, calls: 'create and update', ignoresMissing: true },
  steps: [{ edit: { setting: BAD_SETTING } }, { edit: {} }, { edit: { setting: 'large' } }],
  migratesAt: 1,
};

/** Lifecycles for the rules that at most one in 500 random ones reaches. */
const RARE: Readonly<Record<string, Lifecycle>> = {
  'added-update': {
    first: { ...SECRET, family: 'item' },
    steps: [{ edit: { setting: 'large' } }, { edit: { calls: 'upsert', idOn: 'both' } }],
  },
  'id-has-old-thing': {
    first: { ...SECRET, id: 'returned name' },
    steps: [{ edit: { names: ['green'] } }],
    access: 'unreachable',
  },
  'missing-in-rollback': { ...UPDATES_MISSING_THING, isCold: true },
  'undoes-rejected-call': UPDATES_MISSING_THING,
};

const unreached = watchRules([...listTables(INFERRED), FAIL_OR_FORGIVE]);

useFakeClients();
captureResponses();

test(
  `in ${LIFECYCLES} lifecycles, AwsCall keeps what AwsCustomResource keeps, is stuck only where that is, and its advice works`,
  async () => {
    const counts: Counts = new Map();
    const tally = new Tally('lifecycles of an AwsCall', CEILINGS);

    await fc.assert(
      fc.asyncProperty(drawLifecycles(peerShapes), async (lifecycle) => {
        const exceptions = new Exceptions<Exception>();
        await play(fit(lifecycle, exceptions), counts, exceptions);
        tally.add(exceptions);
      }),
      { numRuns: LIFECYCLES, seed: SEED, unbiased: true },
    );

    if (process.env.CALL_COUNTS) {
      process.stderr.write(`${JSON.stringify(Object.fromEntries([...counts].sort()), null, 2)}\n`);
    }
    tally.check();
    expect(counts.get('migrations')).toBeGreaterThan(0);
    expect(counts.get('AwsCustomResource deletes a declared thing')).toBeGreaterThan(0);
    expect(counts.get('advice: declare the identity')).toBeGreaterThan(0);
  },
  Math.max(240_000, LIFECYCLES * 500),
);

test.each(Object.entries(RARE))('the same holds in a lifecycle that reaches %s', async (rule, lifecycle) => {
  await play(lifecycle, new Map(), new Exceptions());

  expect(unreached).not.toContain(rule);
});

if (LIFECYCLES >= REACHING_LIFECYCLES) {
  test('those lifecycles reach the rules of the planner', () => checkReach(unreached, OUT_OF_REACH));
}

test('the lifecycles deploy the properties that the constructs put in their templates', () => {
  const stack = new Stack(new App(), 'Stack');
  const policy = AwsCustomResourcePolicy.fromSdkCalls({ resources: ['*'] });
  const parseCalls = (properties: object) =>
    ['Create', 'Update', 'Delete'].map((name) => JSON.parse(String(toRecord(properties)[name] ?? 'null')));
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
