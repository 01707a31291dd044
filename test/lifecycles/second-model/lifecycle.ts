/** Generates, plays and shrinks the lifecycle of a stack. */
import { createHash } from 'node:crypto';
import { KnownLimit, Stack, Wrong, type Deployment, type Readings } from './stack';
import { STRANGER, World, type Fault, type Thing, type Version } from './world';
import { SEED } from '../../support/fuzz';

export interface Lifecycle extends Readings {
  readonly deployments: readonly Deployment[];
}

/** @returns undefined if all is well. Otherwise what went wrong, followed by the events that led to it */
export async function play(
  { deployments, ...readings }: Lifecycle,
  world = new World(),
): Promise<readonly string[] | undefined> {
  for (const id of ['c', '/site/c']) {
    const stranger: Thing = { id, born: 0, mark: STRANGER, name: 'c' };
    world.things.set(id, stranger);
    world.kept.set(id, stranger);
  }
  const stack = new Stack(world, readings);
  const hasRenamedUser = deployments.some(({ template = {} }) => 'User2' in template);
  try {
    for (const drawn of deployments) {
      const skipsDrift = world.exceptions.applyIf('drift-of-renamed-user', hasRenamedUser && drawn.drift !== undefined);
      const deployment = skipsDrift ? { ...drawn, drift: undefined } : drawn;
      if (stack.allows(deployment)) await stack.deploy(deployment);
      check(stack, world);
    }
    await stack.destroy();
    check(stack, world);
    return undefined;
  } catch (error) {
    if (error instanceof KnownLimit) return undefined;
    if (error instanceof Wrong) return [error.message, ...world.words];
    throw error;
  }
}

function check({ resources }: Stack, { things, kept, mayBeOrphaned, exceptions }: World): void {
  const expected = [...[...resources.values()].flatMap(({ thing }) => thing ?? []), ...kept.values()];
  for (const thing of expected) {
    if (things.get(thing.id) !== thing) throw new Wrong(`A thing was lost or changed: ${JSON.stringify(thing)}`);
  }
  for (const thing of things.values()) {
    const owner = /\/(\w+)(?: |$)/.exec(thing.mark)?.[1] ?? '';
    const resource = resources.get(owner);
    // Without a rollback, the thing of a failed Create is deleted by the next operation.
    if (resource?.hasFailed || expected.includes(thing)) continue;
    const cause = mayBeOrphaned.get(thing.born);
    if (cause === undefined) throw new Wrong(`A thing is orphaned: ${JSON.stringify(thing)}`);
    if (cause !== 'retained') exceptions.add(cause);
    const { name, region } = resource?.thing ?? {};
    if (owner.startsWith('User') && name === thing.name && region === thing.region) {
      throw new Wrong(`A thing was not adopted: ${JSON.stringify(thing)}`);
    }
  }
}

/** Removes everything from a failing lifecycle that it does not need in order to fail. */
export async function shrink(lifecycle: Lifecycle): Promise<Lifecycle> {
  for (const shorter of listShorter(lifecycle)) if (await play(shorter)) return shrink(shorter);
  return lifecycle;
}

/** Yields the lifecycle without its first member, then without its second one, and so on. */
function* listShorter(lifecycle: Lifecycle): Generator<Lifecycle> {
  for (let left = 1; ; left += 1) {
    let count = -1;
    const json = JSON.stringify(lifecycle, (_key, value: unknown) => {
      count += 1;
      return count === left ? undefined : value;
    });
    if (count < left) return;
    const shorter: Partial<Lifecycle> = JSON.parse(json, (_key, value: unknown) =>
      Array.isArray(value) ? value.filter((item) => item !== null) : value,
    );
    if (shorter.deployments) yield { ...shorter, deployments: shorter.deployments };
  }
}

const RESOURCES = ['User', 'User2', 'Record', 'Client', 'Database', 'Database2', 'Cluster', 'BucketObject'];

const FAULTS: readonly Fault[] = [
  'rejected',
  'stops half-way',
  'crashes',
  'hangs',
  'cancelled',
  'twice',
  'twice at once',
];

/** A random lifecycle, which is the same for the same seed and index. There are few values, so that they recur. */
export function aLifecycle(index: number): Lifecycle {
  let draws = 0;
  // A hash is used because a linear generator produces similar lifecycles for neighboring seeds.
  const random = () => {
    draws += 1;
    return createHash('sha256').update(`${SEED} ${index} ${draws}`).digest().readUInt32BE() / 2 ** 32;
  };
  const chance = (probability: number) => random() < probability || undefined;
  const one = <T>(values: readonly T[]): T => values[Math.floor(random() * values.length)]!;
  const some = <T>(names: readonly string[], probability: number, create: () => T): Record<string, T> =>
    Object.fromEntries(names.filter(() => chance(probability)).map((name) => [name, create()]));

  // With one resource, all faults and changes affect the same thing.
  const names = chance(0.5) ? [one(RESOURCES)] : Object.keys(some(RESOURCES, 0.35, () => true)).slice(0, 3);
  // docs/write/contracts-and-outputs.md, "When the contract changes": the default of a property in `replaceOn` stays.
  const differences = ['renamed', 'strict', 'regions', one(['larger', 'fixed'])];
  let version: Version = some(differences, 0.3, () => true as const);
  let template: Deployment['template'];
  return {
    reverseUpdate: one([undefined, undefined, 'new', 'old'] as const),
    isCold: chance(0.5),
    deployments: Array.from({ length: 1 + Math.floor(random() * 6) }, () => {
      const isTriedAgain = template && chance(0.25);
      if (!isTriedAgain) {
        if (chance(0.3)) version = some(differences, 0.3, () => true as const);
        template = some(names, 0.85, () => ({
          name: one(['a', 'b', 'c']),
          size: one([undefined, '1', '5', '9']),
          region: one([undefined, 'eu', 'us']),
          retain: chance(0.15),
        }));
      }
      return {
        version,
        template,
        drift: chance(0.1) && one(names),
        faults: some([...'0123456'], 0.2, () => one(FAULTS)),
        siblingFails: chance(0.3),
        noRollback: chance(0.15),
      };
    }),
  };
}
