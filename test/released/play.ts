/**
 * The life of a stack that an earlier version has deployed: `tsx play.ts FOLDER`. `tsx play.ts store FOLDER` deploys
 * it in the first place.
 */
import { deepStrictEqual } from 'node:assert';
import { readdirSync, readFileSync } from 'node:fs';
import * as path from 'node:path';
import { LocalCloudFormation } from 'cdk-custom-resource-kit/local';

/** The responder answers within seconds; without it, the deployment would fail after this time. */
const LONGEST_WAIT_SECONDS = 60;
const MOST_SECONDS = 20;

interface Thing {
  readonly size: number;
  /** Another one when the thing was made again. */
  readonly data: string;
}

function thingsIn(folder: string): Readonly<Record<string, Thing>> {
  const read = (name: string): Thing => JSON.parse(readFileSync(path.join(folder, name), 'utf8'));
  return Object.fromEntries(readdirSync(folder).map((name) => [name, read(name)]));
}

async function store(folder: string): Promise<void> {
  const environment = { THINGS: path.resolve(folder, 'things') };
  const cloudFormation = new LocalCloudFormation(path.resolve(folder, 'assembly'), { lambda: { environment } });
  try {
    deepStrictEqual((await cloudFormation.deploy()).status, 'CREATE_COMPLETE');
    await cloudFormation.save(path.join(folder, 'state.json'));
  } finally {
    await cloudFormation.close();
  }
}

async function goOn(folder: string): Promise<void> {
  const THINGS = path.resolve(folder, 'deployed/things');
  let isLastToFail = true;
  const cloudFormation = await LocalCloudFormation.load(path.join(folder, 'deployed/state.json'), {
    lambda: { environment: { THINGS } },
    longestWaitSeconds: LONGEST_WAIT_SECONDS,
    failures: ({ logicalId, operation }) =>
      isLastToFail && logicalId.startsWith('Last') && operation === 'Update' ? 'no capacity' : undefined,
  });
  /** Deploys, and compares what is there then. */
  const deploy = async (assembly: string, status: string, things: object, rule: string): Promise<void> => {
    const begin = Date.now();
    const result = await cloudFormation.deploy(undefined, { assembly: path.resolve(folder, assembly) });
    const seconds = (Date.now() - begin) / 1000;
    console.log([folder, rule, `${seconds.toFixed(1)} s`, result.status, result.reason].join(' | '));
    deepStrictEqual([result.status, thingsIn(THINGS)], [status, things], rule);
    deepStrictEqual(seconds < MOST_SECONDS, true, `${rule}, within ${MOST_SECONDS} seconds`);
  };
  const { bob, ...others } = thingsIn(THINGS);
  const stored = { bob, ...others };
  try {
    await deploy('same', 'UPDATE_ROLLBACK_COMPLETE', stored, 'when the upgrade fails, every thing is still there');
    isLastToFail = false;
    await deploy('same', 'UPDATE_COMPLETE', stored, 'the upgrade changes no thing');
    await deploy('crash', 'UPDATE_ROLLBACK_COMPLETE', stored, 'a function that is killed is answered');
    await deploy('changed', 'UPDATE_COMPLETE', { bob: { ...bob, size: 9 }, ...others }, 'a thing changes in place');
    const { status } = await cloudFormation.destroy();
    deepStrictEqual([status, thingsIn(THINGS)], ['DELETE_COMPLETE', {}], 'nothing is left behind');
  } finally {
    await cloudFormation.close();
  }
}

const [command = '', folder = ''] = process.argv.slice(2);
(command === 'store' ? store(path.join(folder, 'deployed')) : goOn(command)).catch((error: unknown) => {
  console.error(error);
  process.exitCode = 1;
});
