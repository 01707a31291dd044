/** Things elsewhere, and handlers for them, written as docs/ and examples/ teach. */
import * as z from 'zod';
import type { HandlerDefinition, Methods } from '../../lambda/runtime/work/kind';
import { defineResource } from '../../src/contract';

/** What a stack wants a thing to be. */
export interface Wanted {
  readonly name: string;
  readonly size?: string;
  readonly region?: string;
}

export interface Thing extends Wanted {
  readonly id: string;
  /** The resource that it belongs to. */
  readonly mark: string;
  /** Tells a thing from one that was made anew under its id: how many words there were by then. */
  readonly born: number;
}

export type Fault =
  | 'refused' // the service refuses the first change
  | 'stops half-way' // it refuses the second one
  | 'crashes' // the process is killed after the first change
  | 'hangs' // after the first change, until time is up
  | 'cancelled' // another resource fails meanwhile, and CloudFormation does not wait for the answer
  | 'twice' // Lambda delivers the request again, after the answer
  | 'twice at once'; // Lambda delivers it to two processes

/** The mark of things that are not the stack's. */
export const STRANGER = 'somebody else';

/** The size of a database that is still being restored. */
const UNFINISHED = 'restoring';

export class World {
  /** What has happened, for the report of a failing lifecycle. No verdict depends on it. */
  readonly words: string[] = [];
  readonly things = new Map<string, Thing>();
  /** Things that nobody may delete: those of others, and those that CloudFormation retained. */
  readonly kept = new Map<string, Thing>();
  /** Things that may exist without a resource, by `born`. */
  readonly mayBeOrphaned = new Set<number>();
  fault?: Fault;
  /** A handler refused to take what is somebody else's. */
  hasConflict = false;
  /** Ends the process that is at work. */
  crash = () => {};

  async make(thing: Omit<Thing, 'born'>): Promise<Thing> {
    return this.change(() => {
      const other = this.things.get(thing.id);
      // A service makes one thing for each client token.
      if (other && thing.id.includes('token')) return other;
      if (other) {
        this.hasConflict = true;
        throw new Error(`"${thing.id}" exists`);
      }
      const made = { ...thing, born: this.words.push(`(${thing.id} is made)`) };
      this.things.set(thing.id, made);
      return made;
    });
  }

  async resize(id: string, size?: string): Promise<void> {
    return this.change(() => {
      const thing = this.things.get(id);
      if (!thing) throw new Error(`"${id}" does not exist`);
      this.things.set(id, { ...thing, size });
      if (thing.mark !== STRANGER) this.kept.delete(id);
    });
  }

  /** The thing that a physical id stands for. */
  find(physicalId: string): Thing | undefined {
    const [id = ''] = physicalId.split('~~'); // docs/rollbacks.md: the author's id comes first
    return this.things.get(id) ?? [...this.things.values()].find(({ mark }) => mark.endsWith(` ${id}`));
  }

  async remove(id: string): Promise<void> {
    return this.change(() => void this.things.delete(id));
  }

  async change<T>(work: () => T): Promise<T> {
    const { fault } = this;
    if (fault === 'twice at once') await new Promise((resolve) => void setImmediate(resolve));
    if (fault === 'refused') throw new Error('the service is not available');
    const result = work();
    if (fault === 'stops half-way') this.fault = 'refused';
    if (fault === 'crashes') this.crash();
    if (fault === 'hangs') setImmediate(() => jest.advanceTimersByTime(60_000));
    if (fault === 'crashes' || fault === 'hangs') await new Promise(() => {});
    return result;
  }
}

/** What versions of an app differ in: its contracts. Each member makes a difference. */
export interface Version {
  /** The properties `name` and `size` are called `login` and `limit`. */
  readonly renamed?: true;
  /** It is 1 or 5, not 9. */
  readonly strict?: true;
  /** It is 5 by default, not 1. */
  readonly larger?: true;
  /** Another size is another thing, except for users. */
  readonly fixed?: true;
  /** There is a property `region`, and another region is another thing. */
  readonly regions?: true;
  /** `read` does not return the region. */
  readonly hidesRegion?: true;
}

export type Properties = Readonly<
  Partial<Record<'name' | 'login' | 'key' | 'size' | 'limit' | 'text' | 'region' | 'bucketName', string>>
>;

export function propertiesOf(
  { name, size, region }: Wanted,
  { renamed, strict, regions }: Version,
  type = '',
): Properties {
  if (type === 'BucketObject') return { bucketName: 'site', key: name, text: size ?? '1' };
  return {
    [renamed ? 'login' : 'name']: name,
    ...(size === undefined ? {} : { [renamed ? 'limit' : 'size']: strict && size === '9' ? '5' : size }),
    ...(regions && region !== undefined ? { region } : {}),
  };
}

/** What properties say, whatever the contract calls them. */
export function saidBy({ name, login, key, size, limit, text, region = 'eu' }: Properties): Wanted {
  return { name: String(name ?? login ?? key), size: size ?? limit ?? text, region };
}

/** The contract's `replaceOn`. */
export function keysOf(type: string, { renamed, fixed, regions }: Version): readonly (keyof Properties)[] {
  if (type === 'BucketObject') return ['key'];
  const [name, size] = renamed ? (['login', 'limit'] as const) : (['name', 'size'] as const);
  return [name, ...(fixed && type !== 'User' ? [size] : []), ...(regions ? ['region' as const] : [])];
}

/** Contracts and handlers by resource type. */
export type Kinds = ReadonlyMap<string, HandlerDefinition>;

export function kindsOf(version: Version, world: World): Kinds {
  const { things } = world;
  const shape: Record<string, z.ZodType<string, string | undefined>> = {
    [version.renamed ? 'login' : 'name']: z.string(),
    [version.renamed ? 'limit' : 'size']: z
      .string()
      .regex(version.strict ? /^[15]$/ : /^[159]$/)
      .default(version.larger ? '5' : '1'),
    ...(version.regions ? { region: z.string().default('eu') } : {}),
  };
  const properties: z.ZodType<Properties, Properties> = z.object(shape);
  const outputsOf = ({ size }: Wanted) => ({ outputs: { size } });
  // A thing may be larger than the contract allows today.
  const told = { ...version, strict: undefined, regions: version.hidesRegion ? undefined : version.regions };
  const found = (thing?: Thing) => thing && { ...outputsOf(thing), properties: propertiesOf(thing, told) };
  const kind = (type: string, methods: Pick<Methods, 'create'> & Partial<Methods>): [string, HandlerDefinition] => [
    `Custom::${type}`,
    {
      contract: defineResource({
        resourceType: `Custom::${type}`,
        properties,
        outputs: { size: 'string' },
        replaceOn: keysOf(type, version),
      }),
      handlers: {
        update: async (request) => {
          const wanted = saidBy(request.properties);
          await world.resize(request.physicalResourceId, wanted.size);
          return outputsOf(wanted);
        },
        delete: async ({ physicalResourceId }) => world.remove(physicalResourceId),
        read: ({ physicalResourceId }) => found(things.get(physicalResourceId)),
        ...methods,
      },
    },
  ];
  // docs/polling.md: the default id also tells what a cut-off Create has made.
  const restoring = (idOf: (defaultId: string) => string): Pick<Methods, 'create' | 'deleteUnknown'> => ({
    create: async ({ properties: given, owner, defaultPhysicalResourceId }) => {
      const [wanted, id] = [saidBy(given), idOf(defaultPhysicalResourceId)];
      if (!things.has(id)) await world.make({ ...wanted, size: UNFINISHED, id, mark: owner });
      await world.resize(id, wanted.size);
      return { physicalResourceId: id, ...outputsOf(wanted) };
    },
    deleteUnknown: async ({ defaultPhysicalResourceId, log }) => {
      const id = idOf(defaultPhysicalResourceId);
      if (things.get(id)?.size === UNFINISHED) await world.remove(id);
      else log.warn('a finished database, if there is one, is left behind');
    },
  });

  return new Map([
    // docs/first-contract.md: the stack chooses the name, and a mark tells whose it is.
    kind('User', {
      create: async ({ properties: given, owner, owns }) => {
        const wanted = saidBy(given);
        const id = wanted.region === 'eu' ? wanted.name : `${wanted.region}/${wanted.name}`;
        if (!owns(things.get(id)?.mark)) await world.make({ ...wanted, id, mark: owner });
        await world.resize(id, wanted.size);
        return { physicalResourceId: id, ...outputsOf(wanted) };
      },
      delete: async ({ physicalResourceId: id, owns }) => {
        if (owns(things.get(id)?.mark)) await world.remove(id);
      },
      read: ({ physicalResourceId: id, owns }) => {
        const thing = things.get(id);
        return owns(thing?.mark) ? found(thing) : undefined;
      },
    }),
    // examples/shared-provider: the service chooses the id, and a comment tells what an earlier try has left.
    kind('Record', {
      create: async ({ properties: given, owner, defaultPhysicalResourceId, idempotencyToken }) => {
        const wanted = saidBy(given);
        const mark = `${owner} ${defaultPhysicalResourceId}`;
        const left = [...things.values()].find((thing) => thing.mark === mark);
        if (left) await world.resize(left.id, wanted.size);
        const { id } = left ?? (await world.make({ ...wanted, id: `token-${idempotencyToken}`, mark }));
        return { physicalResourceId: id, ...outputsOf(wanted) };
      },
    }),
    // docs/handlers.md, "Make things that can be found again": a checkpoint, and a second step.
    kind('Client', {
      recreateIfMissing: true,
      create: async ({ properties: given, owner, checkpoint, idempotencyToken }) => {
        const wanted = saidBy(given);
        const making = world.make({ ...wanted, id: `token-${idempotencyToken}`, mark: owner });
        const { id } = await checkpoint(making, (made) => made.id);
        await world.resize(id, wanted.size);
        return { physicalResourceId: id, ...outputsOf(wanted) };
      },
    }),
    kind(
      'Database',
      restoring((defaultId) => defaultId),
    ),
    // docs/handlers.md, "When the contract changes": an id of the handler's own.
    kind(
      'Cluster',
      restoring((defaultId) => `cluster-${defaultId}`),
    ),
  ]);
}
