/**
 * Kills the provider's processes at random moments while stacks are created, updated and deleted. The provider and the
 * responder are bundled as they are for release.
 *
 * `KILL_RUNS` sets the number of deployments. The default is 10, and CI runs 50. `FUZZ_SEED` repeats a run's
 * templates.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { build } from 'esbuild';
import { Bundles, CEILINGS, LifecycleResult, runLifecycle, Random } from './random-kills/doomed-stack';
import { SEED } from '../support/fuzz';
import { Tally } from '../support/tally';

const RUNS = Number(process.env.KILL_RUNS ?? 10);
/** The number of deployments of each stack, and of stacks that run concurrently. */
const DEPLOYMENTS_PER_STACK = 5;
const STACKS_AT_A_TIME = 4;
/** Every killed invocation costs the two seconds that the responder waits. */
const MS_PER_RUN = 60_000;

const ROOT = join(__dirname, '..', '..');
const bundles: Bundles = {
  provider: mkdtempSync(join(tmpdir(), 'provider-')),
  responder: mkdtempSync(join(tmpdir(), 'responder-')),
};
const lifecycles: LifecycleResult[] = [];

beforeAll(async () => {
  await Promise.all([
    bundle(join(__dirname, 'random-kills', 'thing-provider.ts'), bundles.provider),
    bundle(join(ROOT, 'lambda', 'responder', 'index.ts'), bundles.responder),
  ]);
  const seeds = Array.from({ length: Math.ceil(RUNS / DEPLOYMENTS_PER_STACK) }, (_, index) => SEED + index);
  await Promise.all(
    Array.from({ length: STACKS_AT_A_TIME }, async () => {
      for (let seed = seeds.shift(); seed !== undefined; seed = seeds.shift()) {
        lifecycles.push(await runLifecycle(DEPLOYMENTS_PER_STACK, randomFrom(seed), bundles));
      }
    }),
  );
}, RUNS * MS_PER_RUN);

afterAll(() => {
  for (const folder of Object.values(bundles)) rmSync(folder, { recursive: true });
});

test('the provider was killed at least once', () => {
  expect(lifecycles.reduce((sum, { kills }) => sum + kills, 0)).toBeGreaterThan(0);
});

test('every request gets a response', () => {
  const unanswered = lifecycles.flatMap(({ events }) =>
    events.filter(({ reason }) => reason?.startsWith('CloudFormation did not receive a response')),
  );

  expect(unanswered).toEqual([]);
});

test('CloudFormation accepts every response', () => {
  const rejected = lifecycles.flatMap(({ events }) =>
    events.filter(({ reason }) => /^(Invalid |Response object|Value of property)/.test(reason ?? '')),
  );

  expect(rejected).toEqual([]);
});

test('every stack can be deleted in the end', () => {
  expect(lifecycles.map(({ results }) => results.at(-1)?.status)).toEqual(lifecycles.map(() => 'DELETE_COMPLETE'));
});

test('delete is called for everything that a Create has created', () => {
  expect(lifecycles.flatMap(({ forgotten }) => forgotten)).toEqual([]);
});

test('no exception passes its ceiling', () => {
  const tally = new Tally('lifecycles with kills', CEILINGS);
  for (const { exceptions } of lifecycles) tally.add(exceptions);

  tally.check();
});

async function bundle(entry: string, folder: string): Promise<void> {
  await build({
    ...{ entryPoints: [entry], outfile: join(folder, 'index.js'), bundle: true, minify: true, keepNames: true },
    ...{ platform: 'node', target: 'node20', format: 'cjs', logLevel: 'error' },
  });
}

/** The Park-Miller generator, which is small and gives the same numbers everywhere. */
const MULTIPLIER = 48_271;
const MODULUS = 2 ** 31 - 1;

function randomFrom(seed: number): Random {
  let state = seed % MODULUS || 1;
  return () => {
    state = (state * MULTIPLIER) % MODULUS;
    return state / MODULUS;
  };
}
