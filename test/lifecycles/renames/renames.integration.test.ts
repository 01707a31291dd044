/** Renames deployed constructs, follows each way on that a rejection names, and judges by the things that exist. */
import * as fs from 'node:fs';
import * as path from 'node:path';
import {
  CfnCondition,
  CfnParameter,
  CfnResource,
  Fn,
  NestedStack,
  PropertyInjectors,
  RemovalPolicy,
  Stack,
} from 'aws-cdk-lib';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import type { Construct } from 'constructs';
import { type DeployOptions, LocalCloudFormation, succeeded, VARIANTS, type Variants } from '../../../local';
import * as kit from '../../../src';
import { RENAME_GUARD_TYPE, THINGS_DIFFER_KEY } from '../../../src/wire/rename-guard';
import { anApp, aProject, removeTemporaryFolders, temporaryFolder } from '../../src/support';
import { acknowledge } from '../../support/acknowledge';
import { getDefaultChild } from '../../support/default-child';

type Declare = (stack: Stack) => unknown;
type Props = Partial<kit.TypedCustomResourceProps>;

/** Each thing is a file. The handler declares no names, so no two things are known to differ. */
const ENTRY = path.join(
  aProject({
    'thing.js': `
      import * as fs from 'node:fs';
      import { defineHandler } from 'cdk-custom-resource-kit/runtime';
      const locate = ({ name }) => process.env.THINGS + '/' + name;
      export const handler = defineHandler({
        apply: ({ properties }) => fs.appendFileSync(locate(properties), ''),
        delete: ({ properties }) => fs.rmSync(locate(properties), { force: true }),
      });`,
  }),
  'thing.js',
);

const SWITCH = 'cdk-custom-resource-kit:renameGuard';
const RETAIN = { removalPolicy: RemovalPolicy.RETAIN };

const getProvider = (scope: Construct): kit.ResourceProvider =>
  kit.ResourceProvider.getOrCreate(scope, 'Things', { handler: kit.ProviderHandler.fromEntry(ENTRY) });

function addThing(scope: Construct, id: string, name: string, props: Props = {}): CfnResource {
  const root = Stack.of(scope).nestedStackParent ?? scope;
  const common = { provider: props.provider ?? getProvider(root), resourceType: 'Custom::Thing', properties: { name } };
  return getDefaultChild(new kit.TypedCustomResource(scope, id, { ...common, ...props }), CfnResource);
}

function synthesize(declare: Declare, context: Record<string, unknown> = {}) {
  const app = anApp({ context, outdir: temporaryFolder() });
  const stack = new Stack(app, 'Shop');
  // The guard is what protects such an app.
  acknowledge(stack, 'mayTakeOver');
  declare(stack);
  return app.synth();
}

const aTheme = (id: string, props: Props = {}) => synthesize((stack) => addThing(stack, id, 'theme', props));
const addFont: Declare = (stack) => addThing(stack, 'Font', 'font');

const [THEME, RENAMED] = [aTheme('Theme'), aTheme('ShopTheme')];
const [RETAINED, RETAINED_RENAMED] = [aTheme('Theme', RETAIN), aTheme('ShopTheme', RETAIN)];
const SAME_LOGICAL_ID = synthesize((stack) => addThing(stack, 'ShopTheme', 'theme').overrideLogicalId('Theme'));
const FONT = synthesize(addFont);

let cloud: LocalCloudFormation;
let things: string;
afterEach(async () => cloud.close());
afterAll(removeTemporaryFolders);

/** The thing gets data, which no request restores. */
async function start(assembly: typeof THEME, variants: Partial<Variants> = {}): Promise<void> {
  things = temporaryFolder();
  cloud = new LocalCloudFormation(assembly, {
    ...variants,
    pauseScale: 0.02,
    lambda: { environment: { THINGS: things } },
  });
  succeeded(await cloud.deploy());
  fs.appendFileSync(path.join(things, 'theme'), ' with data');
}

const listThings = (): string[] =>
  fs.readdirSync(things).map((name) => name + fs.readFileSync(path.join(things, name), 'utf8'));

const deploy = async (assembly: typeof THEME, options: DeployOptions = {}) =>
  cloud.deploy('Shop', { assembly, ...options });

/** @returns the reason */
async function expectRejection(assembly: typeof THEME, options: DeployOptions = {}): Promise<string> {
  const { status, events } = await deploy(assembly, options);
  const failures = events.filter((event) => event.status.endsWith('_FAILED') && event.type === RENAME_GUARD_TYPE);

  expect(status).toBe(options.rollback === false ? 'UPDATE_FAILED' : 'UPDATE_ROLLBACK_COMPLETE');
  expect(events.filter(({ type }) => type === 'Custom::Thing')).toEqual([]);
  expect(listThings()).toEqual(['theme with data']);
  return failures[0]?.reason ?? '';
}

async function expectCleanDestruction(): Promise<void> {
  succeeded(await cloud.destroy());
  expect(listThings()).toEqual([]);
  expect(cloud.events.filter(({ status }) => status === 'DELETE_FAILED')).toEqual([]);
}

/** Without rollback, nothing is cancelled. No Create fails here, so `retriedCreate` has no effect. */
const READINGS = [
  ...VARIANTS.map((variants) => ({ rollback: true, variants })),
  ...VARIANTS.filter(({ requestsInFlight }) => requestsInFlight === 'cancel').flatMap((variants) =>
    (['reverted', 'kept'] as const).map((failedUpdateWithoutRollback) => ({
      rollback: false,
      variants: { ...variants, failedUpdateWithoutRollback },
    })),
  ),
];

test.each(READINGS)(
  'a rename is rejected twice, and each way on keeps the thing, under %j',
  async ({ rollback, variants }) => {
    await start(THEME, variants);

    expect(await expectRejection(RENAMED, { rollback })).toContain('ShopTheme may take over the thing of Theme');
    await expectRejection(RENAMED, { rollback });
    for (const assembly of [SAME_LOGICAL_ID, RETAINED, RETAINED_RENAMED, RENAMED]) {
      succeeded(await deploy(assembly, { rollback }));
    }
    await expectRejection(THEME, { rollback });
    if (!rollback) expect((await cloud.rollback()).status).toBe('UPDATE_ROLLBACK_COMPLETE');

    const [, digest] = (await expectRejection(FONT, { rollback })).split(`-c ${THINGS_DIFFER_KEY}=`);
    const confirmed = synthesize(addFont, { [THINGS_DIFFER_KEY]: digest?.slice(0, 12) });
    if (!rollback) await cloud.rollback();
    expect((await deploy(confirmed, { forceRollback: true })).status).toBe('UPDATE_ROLLBACK_COMPLETE');
    expect(listThings()).toEqual(['theme with data']);

    succeeded(await deploy(confirmed, { rollback }));
    expect(listThings()).toEqual(['font']);
    await expectCleanDestruction();
  },
);

test('a stack can be destroyed right after a rejection without rollback', async () => {
  await start(THEME, { failedUpdateWithoutRollback: 'kept' });

  await expectRejection(RENAMED, { rollback: false });

  await expectCleanDestruction();
});

test('a move into a nested stack is rejected, and works with RETAIN', async () => {
  const move = (props: Props) =>
    synthesize((stack) => addThing(new NestedStack(stack, 'Data'), 'Theme', 'theme', props));
  await start(THEME);

  expect(await expectRejection(move({}))).toMatch(/Data\w+\/Theme may take over the thing of Theme/);
  for (const assembly of [RETAINED, move(RETAIN), move({})]) succeeded(await deploy(assembly));

  expect(listThings()).toEqual(['theme with data']);
  await expectCleanDestruction();
});

test('a parameter that passes the thing to a resource with another condition is rejected', async () => {
  const alternatives = synthesize((stack) => {
    const size = new CfnParameter(stack, 'Size', { default: 'Small' });
    for (const id of ['Small', 'Large']) {
      const condition = new CfnCondition(stack, `Is${id}`, { expression: Fn.conditionEquals(size, id) });
      addThing(stack, id, 'theme').cfnOptions.condition = condition;
    }
  });
  await start(alternatives);

  expect(await expectRejection(alternatives, { parameters: { Size: 'Large' } })).toContain('Large may take over');
  await expectCleanDestruction();
});

test.each([{ namedBy: ['name'] }, { neverShared: true }])('with %j, a swap needs no confirmation', async (props) => {
  await start(THEME);
  await expectRejection(FONT);

  succeeded(await deploy(aTheme('Theme', props)));
  succeeded(await deploy(synthesize((stack) => addThing(stack, 'Font', 'font', props))));

  expect(listThings()).toEqual(['font']);
  await expectCleanDestruction();
});

test('with neverShared, a rename is rejected, and each way on does what the reason says', async () => {
  const own = { neverShared: true };
  const addOwn =
    (id: string, name = 'theme') =>
    (stack: Stack) =>
      addThing(stack, id, name, own);
  const kept = synthesize((stack) => kit.Things.of(addOwn('ShopTheme')(stack).node.scope!).keepLogicalIds('Theme'));
  await start(aTheme('Theme', own));

  const reason = await expectRejection(aTheme('ShopTheme', own));
  succeeded(await deploy(kept));
  expect(listThings()).toEqual(['theme with data']);

  const [, digest = ''] = /-c [\w:-]+=(\w+)/.exec(reason) ?? [];
  expect(reason.replace(digest, 'DIGEST')).toContain(
    'ShopTheme equals the removed Theme. The deployment would replace its thing with an empty one, or run its job ' +
      'again. If you have renamed or wrapped a construct, call Things.of(construct).keepLogicalIds, or for another ' +
      'nested stack, movedFrom. To get a new ' +
      `thing or run, deploy with -c ${THINGS_DIFFER_KEY}=DIGEST. To rotate it in every release, put the release ` +
      'number into both its construct ID and a property.',
  );
  succeeded(await deploy(synthesize(addOwn('ShopTheme'), { [THINGS_DIFFER_KEY]: digest })));

  for (const release of [1, 2]) succeeded(await deploy(synthesize(addOwn(`Theme${release}`, `theme${release}`))));
  expect(listThings()).toEqual(['theme2']);
  await expectCleanDestruction();
});

test('a renamed task that runs once is rejected, and with its logical ID kept does not run again', async () => {
  const code = "exports.handler = async () => require('fs').writeFileSync(process.env.THINGS + '/theme', '');";
  const aSeed = (id: string, oldId?: string) =>
    synthesize((stack) => {
      const props = { runtime: lambda.Runtime.NODEJS_22_X, handler: 'index.handler' };
      const seed = new lambda.Function(stack, 'Function', { ...props, code: lambda.Code.fromInline(code) });
      const task = new kit.DeployTask(stack, id, { job: kit.Job.lambdaFunction(seed), runs: kit.Runs.ONCE });
      if (oldId !== undefined) kit.Things.of(task).keepLogicalIds(oldId);
    });
  await start(aSeed('Seed'));

  expect(await expectRejection(aSeed('SeedTheme'))).toMatch(/SeedTheme\w+ equals the removed Seed\w+/);
  succeeded(await deploy(aSeed('SeedTheme', 'Seed')));

  expect(listThings()).toEqual(['theme with data']);
});

test('of two deployed resources with one thing, one can leave after both are retained', async () => {
  const named = { namedBy: ['name'] };
  const addTwo = (stack: Stack, props: Props) =>
    ['Theme', 'ShopTheme'].map((id) => addThing(stack, id, 'theme', props));
  await start(synthesize((stack) => [addTwo(stack, named), acknowledge(stack, 'sameThing')]));

  succeeded(await deploy(synthesize((stack) => addTwo(stack, { ...named, ...RETAIN }))));
  succeeded(await deploy(aTheme('ShopTheme', named)));

  expect(listThings()).toEqual(['theme with data']);
  await expectCleanDestruction();
});

test('the switch removes the guard without a request, and the guard can return', async () => {
  const unguarded = synthesize((stack) => addThing(stack, 'Theme', 'theme'), { [SWITCH]: false });
  await start(THEME);

  const { events } = succeeded(await deploy(unguarded));
  succeeded(await deploy(THEME));

  expect(events.filter(({ type }) => type === RENAME_GUARD_TYPE).map(({ status }) => status)).toEqual([
    'DELETE_SKIPPED',
  ]);
  await expectRejection(RENAMED);
  await expectCleanDestruction();
});

test('a provider moves to another stack once its resources are retained, and get new construct IDs', async () => {
  const move = (id: string, props: Props = {}) =>
    synthesize((stack) => {
      const provider = getProvider(new Stack(stack.node.root, 'Platform'));
      addThing(stack, id, 'theme', { provider, ...props });
    });
  const [moved, retained] = [move('Theme'), move('ShopTheme', RETAIN)];
  await start(THEME);
  succeeded(await cloud.deploy('Platform', { assembly: moved }));
  expect((await deploy(moved)).reason).toContain('Modifying service token is not allowed');

  succeeded(await deploy(RETAINED));
  expect((await deploy(retained, { forceRollback: true })).status).toBe('UPDATE_ROLLBACK_COMPLETE');
  for (const assembly of [retained, move('ShopTheme')]) succeeded(await deploy(assembly));

  expect(listThings()).toEqual(['theme with data']);
  succeeded(await cloud.destroy('Shop'));
  expect(listThings()).toEqual([]);
});

test("a responder that has a blueprint's name loses it in a deployment without the guard", async () => {
  const withBlueprint = (isForced: boolean, context = {}) =>
    synthesize((stack) => {
      PropertyInjectors.of(stack).add({
        constructUniqueId: lambda.Function.PROPERTY_INJECTION_ID,
        inject: (props: lambda.FunctionProps, { scope }) => {
          const named = { functionName: `shop-${scope.node.id}` };
          return isForced && scope.node.id.endsWith('Responder') ? { ...props, ...named } : { ...named, ...props };
        },
      });
      addThing(stack, 'Theme', 'theme');
    }, context);
  const [upgraded, unguarded] = [withBlueprint(false), withBlueprint(false, { [SWITCH]: false })];
  await start(withBlueprint(true));
  expect(await expectRejection(upgraded)).toContain('Modifying service token is not allowed');

  expect((await deploy(unguarded, { forceRollback: true })).status).toBe('UPDATE_ROLLBACK_COMPLETE');
  for (const assembly of [unguarded, upgraded]) succeeded(await deploy(assembly));

  await expectRejection(RENAMED);
  expect(cloud.events.filter(({ type, status }) => type === 'Custom::Thing' && /^UPDATE/.test(status))).toEqual([]);
  await expectCleanDestruction();
});
