/** Random lifecycles of an `AwsCall` without `identity`, beside the bundle of 0.2.0. `CALL_LIFECYCLES` sets their number. */
import './quick-runtime';
import * as asyncHooks from 'node:async_hooks';
import { readdirSync, readFileSync } from 'node:fs';
import * as path from 'node:path';
import * as fc from 'fast-check';
import { drawLifecycles, fit, shapes } from './arbitraries';
import { editShape, type Lifecycle } from './lifecycle';
import { useFakeClients } from './services';
import type { Shape } from './shapes';
import { Side } from './side';
import { captureResponses } from './stack';
import type { Construct } from './templates';
import type { LambdaHandler } from '../../../../lambda/runtime';
import type { Clock } from '../../../../lambda/shared/clock';
import { SEED } from '../../../support/fuzz';
import { Exceptions } from '../../../support/tally';

const LIFECYCLES = Number(process.env.CALL_LIFECYCLES ?? 60);
const ASSEMBLY = path.join(__dirname, '../../../released/aws-call/deployed/0.2.0/assembly');

useFakeClients();
captureResponses();

const bundle = readdirSync(ASSEMBLY)
  .filter((name) => name.startsWith('asset.'))
  .map((name) => readFileSync(path.join(ASSEMBLY, name, 'index.js'), 'utf8'))
  .find((code) => code.includes('AwsCall plan'));
const load = new Function('module', 'require', '__filename', 'Date', String(bundle));

/** Each start of the bundle adds some, and every promise of the process pays for those that are enabled. */
const storages: asyncHooks.AsyncLocalStorage<unknown>[] = [];
class AsyncLocalStorage extends asyncHooks.AsyncLocalStorage<unknown> {
  constructor() {
    super();
    storages.push(this);
  }
}

/** Runs the bundle as it was released, with the test's clock. */
function startReleased({ now, sleep }: Clock): LambdaHandler {
  const module: { exports: { handler?: LambdaHandler } } = { exports: {} };
  const TestDate = new Proxy(Date, { get: (target, name) => (name === 'now' ? now : Reflect.get(target, name)) });
  const modules: Record<string, unknown> = {
    'node:timers/promises': { setTimeout: sleep },
    'node:async_hooks': { ...asyncHooks, AsyncLocalStorage },
  };
  for (const storage of storages.splice(0)) storage.disable();
  load(module, (name: string) => modules[name] ?? jest.requireActual(name), __filename, TestDate);
  if (module.exports.handler === undefined) throw new Error('The bundle exports no handler.');
  return module.exports.handler;
}

/** Returns whether the two versions have left different things. @throws if this version does worse */
async function play(lifecycle: Lifecycle): Promise<boolean> {
  const { first, steps, migratesAt } = lifecycle;
  const sides = [new Side(lifecycle), new Side(lifecycle, startReleased)] as const;
  const story = [JSON.stringify(lifecycle)];
  const expectThat = (isMet: boolean, rule: string): void => {
    if (!isMet) throw new Error([rule, ...story].join('\n'));
  };
  const deploy = async (side: Side, shape: Shape, construct: Construct, siblingFails?: boolean) => {
    const outcome = await side.observe(async (stack) => stack.deploy(shape, construct, siblingFails));
    const things = JSON.stringify([...side.account.things]);
    story.push(`${side === sides[0] ? 'now' : '0.2.0'}: ${outcome.status} ${things} ${outcome.reason ?? ''}`);
    return outcome;
  };
  const listThings = ({ account }: Side): string => [...account.things.keys()].sort().join();

  for (const side of sides) await deploy(side, first, migratesAt === undefined ? 'AwsCall' : 'AwsCustomResource');
  let differs = false;
  for (const [index, { edit, siblingFails }] of steps.entries()) {
    const step = async (side: Side) => {
      const { shape = first, construct = 'AwsCall' } = side.stack;
      const migrates = construct === 'AwsCustomResource' && index >= Number(migratesAt);
      const next = editShape(shape, { ...(migrates ? {} : edit), hour: index + 1 });
      return deploy(side, next, migrates ? 'migrated AwsCall' : construct, siblingFails);
    };
    const [ours, theirs] = [await step(sides[0]), await step(sides[1])];
    expectThat(ours.lost.length === 0 || theirs.lost.length > 0, 'A thing is lost, but not with 0.2.0.');
    expectThat(ours.status !== 'stuck' || theirs.status === 'stuck', 'The stack is stuck, but not with 0.2.0.');
    differs ||= listThings(sides[0]) !== listThings(sides[1]) || ours.status !== theirs.status;
    if (ours.status === 'stuck' || theirs.status === 'stuck') return differs;
  }
  const [ours, theirs] = [await sides[0].destroy(), await sides[1].destroy()];
  expectThat(ours.status !== 'stuck' || theirs.status === 'stuck', `Only 0.2.0 can delete the stack. ${ours.reason}`);
  return differs;
}

test(
  `none of ${LIFECYCLES} lifecycles loses a thing or gets stuck where 0.2.0 does not`,
  async () => {
    let differences = 0;
    const withReplaceOn = fc.tuple(drawLifecycles(shapes), fc.nat(3)).map(([lifecycle, chance]): Lifecycle => {
      const replaceOn = chance === 0 ? NAME_PARAMETERS[lifecycle.first.family] : undefined;
      return { ...lifecycle, first: { ...lifecycle.first, replaceOn } };
    });

    await fc.assert(
      fc.asyncProperty(withReplaceOn, async (lifecycle) => {
        differences += Number(await play(fit(lifecycle, new Exceptions())));
      }),
      { numRuns: LIFECYCLES, seed: SEED, unbiased: true, endOnFailure: true },
    );

    process.stderr.write(`${differences} of ${LIFECYCLES} lifecycles of an AwsCall differ from 0.2.0.\n`);
    // The inference is frozen. Only its four repairs differ.
    expect(differences).toBeLessThan(LIFECYCLES / 10 + 5);
  },
  Math.max(240_000, LIFECYCLES * 500),
);

const NAME_PARAMETERS: Partial<Record<Shape['family'], string[]>> = {
  secret: ['Name'],
  path: ['Name'],
  item: ['Item'],
  policy: ['PolicyName'],
  user: ['UserName'],
  tags: ['Tags'],
};
