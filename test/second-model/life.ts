/** A life: how it is made, played and shortened. */
import { createHash } from 'node:crypto';
import { Stack, Stuck, Wrong, type Deployment, type Readings } from './stack';
import { STRANGER, World, type Fault, type Thing, type Version } from './world';

export interface Life extends Readings {
  readonly deployments: readonly Deployment[];
}

/** @returns what went wrong, first, and what happened until then */
export async function play({ deployments, ...readings }: Life): Promise<readonly string[] | undefined> {
  const world = new World();
  for (const id of ['c', '/site/c']) {
    const stranger: Thing = { id, born: 0, mark: STRANGER, name: 'c' };
    world.things.set(id, stranger);
    world.kept.set(id, stranger);
  }
  const stack = new Stack(world, readings);
  try {
    for (const deployment of deployments) {
      if (stack.allows(deployment)) await stack.deploy(deployment);
      check(stack, world);
    }
    await stack.destroy();
    check(stack, world);
    return undefined;
  } catch (error) {
    if (error instanceof Stuck) return undefined;
    if (error instanceof Wrong) return [error.message, ...world.words];
    throw error;
  }
}

function check({ resources }: Stack, { things, kept, mayBeOrphaned }: World): void {
  const expected = [...[...resources.values()].flatMap(({ thing }) => thing ?? []), ...kept.values()];
  for (const thing of expected) {
    if (things.get(thing.id) !== thing) throw new Wrong(`lost or changed: ${JSON.stringify(thing)}`);
  }
  for (const thing of things.values()) {
    const owner = /\/(\w+)(?: |$)/.exec(thing.mark)?.[1] ?? '';
    const resource = resources.get(owner);
    // What a failed Create has made is deleted upon the next operation, if there is no rollback.
    if (resource?.hasFailed || expected.includes(thing)) continue;
    if (!mayBeOrphaned.has(thing.born)) throw new Wrong(`orphaned: ${JSON.stringify(thing)}`);
    const { name, region } = resource?.thing ?? {};
    if (owner.startsWith('User') && name === thing.name && region === thing.region) {
      throw new Wrong(`not taken over: ${JSON.stringify(thing)}`);
    }
  }
}

/** Leaves out of a failing life whatever it fails without. */
export async function shortened(life: Life): Promise<Life> {
  for (const shorter of shorterOnes(life)) if (await play(shorter)) return shortened(shorter);
  return life;
}

/** The life without its first member, without its second one, and so on. */
function* shorterOnes(life: Life): Generator<Life> {
  for (let left = 1; ; left += 1) {
    let count = -1;
    const text = JSON.stringify(life, (_key, value: unknown) => {
      count += 1;
      return count === left ? undefined : value;
    });
    if (count < left) return;
    const shorter: Partial<Life> = JSON.parse(text, (_key, value: unknown) =>
      Array.isArray(value) ? value.filter((item) => item !== null) : value,
    );
    if (shorter.deployments) yield { ...shorter, deployments: shorter.deployments };
  }
}

const RESOURCES = ['User', 'User2', 'Record', 'Client', 'Database', 'Database2', 'Cluster', 'BucketObject'];

const FAULTS: readonly Fault[] = [
  'refused',
  'stops half-way',
  'crashes',
  'hangs',
  'cancelled',
  'twice',
  'twice at once',
];

/** A random life, the same for the same seed. Values are few, so that they come back. */
export function aLife(seed: number): Life {
  let draws = 0;
  // A hash, because a linear generator gives neighbouring seeds similar lives.
  const random = () => {
    draws += 1;
    return createHash('sha256').update(`${seed} ${draws}`).digest().readUInt32BE() / 2 ** 32;
  };
  const chance = (probability: number) => random() < probability || undefined;
  const one = <T>(values: readonly T[]): T => values[Math.floor(random() * values.length)]!;
  const some = <T>(names: readonly string[], probability: number, make: () => T): Record<string, T> =>
    Object.fromEntries(names.filter(() => chance(probability)).map((name) => [name, make()]));

  // With one resource, all faults and changes meet the same thing.
  const names = chance(0.5) ? [one(RESOURCES)] : Object.keys(some(RESOURCES, 0.35, () => true)).slice(0, 3);
  // docs/handlers.md, "When the contract changes": the default of a property in `replaceOn` stays.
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
        // Who has the name of a user that is gone, `update` does not ask.
        drift: names.includes('User2') ? undefined : chance(0.1) && one(names),
        faults: some([...'0123456'], 0.2, () => one(FAULTS)),
        siblingFails: chance(0.3),
        noRollback: chance(0.15),
      };
    }),
  };
}
