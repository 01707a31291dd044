/** The things in external services, and handlers for them that follow docs/ and examples/. */
import * as z from 'zod';
import type { Exception } from './exceptions';
import type { HandlerDefinition, Methods } from '../../../lambda/runtime/methods/definition';
import { defineResource } from '../../../src/contract';
import { Exceptions } from '../../support/tally';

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
  /** Distinguishes a thing from one that was created again under its ID: the length of the history at its creation. */
  readonly born: number;
}

export type Fault =
  | 'rejected' // The service rejects the first change.
  | 'stops half-way' // The service rejects the second change.
  | 'crashes' // The process is killed after the first change.
  | 'hangs' // The method hangs after the first change, until time runs out.
  | 'cancelled' // Another resource fails meanwhile, and CloudFormation does not wait for the response.
  | 'twice' // Lambda delivers the request again, after the response.
  | 'twice at once'; // Lambda delivers the request to two processes.

/** The mark of things that are not the stack's. */
export const STRANGER = 'another owner';

/** The size of a database that is still being restored. */
const UNFINISHED = 'restoring';

export class World {
  /** What has happened, for the report of a failing lifecycle. No verdict depends on it. */
  readonly words: string[] = [];
  readonly things = new Map<string, Thing>();
  /** Things that must not be deleted: those of other owners, and those that CloudFormation has retained. */
  readonly kept = new Map<string, Thing>();
  /** Things that may exist without a resource, by `born`: the exception that allows it, or else the template. */
  readonly mayBeOrphaned = new Map<number, Exception | 'retained'>();
  readonly exceptions = new Exceptions<Exception>();
  fault?: Fault;
  /** Whether a handler has failed because a name belongs to another owner. */
  hasConflict = false;
  /** Kills the process that is handling the request. */
  crash = () => {};

  async create(thing: Omit<Thing, 'born'>): Promise<Thing> {
    return this.change(() => {
      const other = this.things.get(thing.id);
      // A service creates one thing for each client token.
      if (other && thing.id.includes('token')) return other;
      if (other) {
        this.hasConflict = true;
        throw new Error(`"${thing.id}" exists`);
      }
      const created = { ...thing, born: this.words.push(`(${thing.id} is created)`) };
      this.things.set(thing.id, created);
      return created;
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

  /** The thing that a physical ID stands for. */
  find(physicalId: string): Thing | undefined {
    const [id = ''] = physicalId.split('~~'); // docs/internals/physical-ids.md: the handler's ID comes first.
    return this.things.get(id) ?? [...this.things.values()].find(({ mark }) => mark.endsWith(` ${id}`));
  }

  async remove(id: string): Promise<void> {
    return this.change(() => void this.things.delete(id));
  }

  async change<T>(work: () => T): Promise<T> {
    const { fault } = this;
    if (fault === 'twice at once') await new Promise((resolve) => void setImmediate(resolve));
    if (fault === 'rejected') throw new Error('the service is not available');
    const result = work();
    if (fault === 'stops half-way') this.fault = 'rejected';
    if (fault === 'crashes') this.crash();
    if (fault === 'hangs') setImmediate(() => jest.advanceTimersByTime(60_000));
    if (fault === 'crashes' || fault === 'hangs') await new Promise(() => {});
    return result;
  }
}

/** A version of the app's contracts. Each member is a difference from the basic version. */
export interface Version {
  /** The properties `name` and `size` are called `login` and `limit`. */
  readonly renamed?: true;
  /** The size may be 1 or 5, but not 9. */
  readonly strict?: true;
  /** The default size is 5 instead of 1. */
  readonly larger?: true;
  /** The size is in `replaceOn`, except for users. */
  readonly fixed?: true;
  /** There is a `region` property, which is in `replaceOn`. */
  readonly regions?: true;
  /** `read` does not return the region. */
  readonly hidesRegion?: true;
}

export type Properties = Readonly<
  Partial<Record<'name' | 'login' | 'key' | 'size' | 'limit' | 'text' | 'region' | 'bucketName', string>>
>;

export function toProperties(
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

/** Converts properties to the thing that they describe, whatever the contract calls them. */
export function toWanted({ name, login, key, size, limit, text, region = 'eu' }: Properties): Wanted {
  return { name: String(name ?? login ?? key), size: size ?? limit ?? text, region };
}

/** The contract's `replaceOn`. */
export function listKeys(type: string, { renamed, fixed, regions }: Version): readonly (keyof Properties)[] {
  if (type === 'BucketObject') return ['key'];
  const [name, size] = renamed ? (['login', 'limit'] as const) : (['name', 'size'] as const);
  return [name, ...(fixed && type !== 'User' ? [size] : []), ...(regions ? ['region' as const] : [])];
}

/** Contracts and handlers by resource type. */
export type Definitions = ReadonlyMap<string, HandlerDefinition>;

export function defineHandlers(version: Version, world: World): Definitions {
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
  const toOutputs = ({ size }: Wanted) => ({ outputs: { size } });
  // A thing may be larger than the contract allows today.
  const reported = { ...version, strict: undefined, regions: version.hidesRegion ? undefined : version.regions };
  const found = (thing?: Thing) => thing && { ...toOutputs(thing), properties: toProperties(thing, reported) };
  const define = (type: string, methods: Pick<Methods, 'create'> & Partial<Methods>): [string, HandlerDefinition] => [
    `Custom::${type}`,
    {
      contract: defineResource({
        resourceType: `Custom::${type}`,
        properties,
        outputs: { size: 'string' },
        replaceOn: listKeys(type, version),
      }),
      handlers: {
        update: async (request) => {
          const wanted = toWanted(request.properties);
          await world.resize(request.physicalResourceId, wanted.size);
          return toOutputs(wanted);
        },
        delete: async ({ physicalResourceId }) => world.remove(physicalResourceId),
        read: ({ physicalResourceId }) => found(things.get(physicalResourceId)),
        ...methods,
      },
    },
  ];
  // docs/write/polling.md: the default ID also identifies the thing of an interrupted Create.
  const restoring = (toId: (defaultId: string) => string): Pick<Methods, 'create' | 'deleteUnknown'> => ({
    create: async ({ properties: given, owner, defaultPhysicalResourceId }) => {
      const [wanted, id] = [toWanted(given), toId(defaultPhysicalResourceId)];
      if (!things.has(id)) await world.create({ ...wanted, size: UNFINISHED, id, mark: owner });
      await world.resize(id, wanted.size);
      return { physicalResourceId: id, ...toOutputs(wanted) };
    },
    deleteUnknown: async ({ defaultPhysicalResourceId, log }) => {
      const id = toId(defaultPhysicalResourceId);
      if (things.get(id)?.size === UNFINISHED) await world.remove(id);
      else log.warn('A finished database, if there is one, is orphaned.');
    },
  });

  return new Map([
    // docs/start/getting-started.md: the stack chooses the name, and an ownership mark identifies the owner.
    define('User', {
      create: async ({ properties: given, owner, owns }) => {
        const wanted = toWanted(given);
        const id = wanted.region === 'eu' ? wanted.name : `${wanted.region}/${wanted.name}`;
        if (!owns(things.get(id)?.mark)) await world.create({ ...wanted, id, mark: owner });
        await world.resize(id, wanted.size);
        return { physicalResourceId: id, ...toOutputs(wanted) };
      },
      delete: async ({ physicalResourceId: id, owns }) => {
        if (owns(things.get(id)?.mark)) await world.remove(id);
      },
      read: ({ physicalResourceId: id, owns }) => {
        const thing = things.get(id);
        return owns(thing?.mark) ? found(thing) : undefined;
      },
    }),
    // examples/shared-provider: the service chooses the ID, and a comment identifies the thing of an earlier attempt.
    define('Record', {
      create: async ({ properties: given, owner, defaultPhysicalResourceId, idempotencyToken }) => {
        const wanted = toWanted(given);
        const mark = `${owner} ${defaultPhysicalResourceId}`;
        const left = [...things.values()].find((thing) => thing.mark === mark);
        if (left) await world.resize(left.id, wanted.size);
        const { id } = left ?? (await world.create({ ...wanted, id: `token-${idempotencyToken}`, mark }));
        return { physicalResourceId: id, ...toOutputs(wanted) };
      },
    }),
    // docs/write/assigned-ids.md, on `checkpoint`: a checkpoint, followed by a second step.
    define('Client', {
      recreateIfMissing: true,
      create: async ({ properties: given, owner, checkpoint, idempotencyToken }) => {
        const wanted = toWanted(given);
        const creating = world.create({ ...wanted, id: `token-${idempotencyToken}`, mark: owner });
        const { id } = await checkpoint(creating, (created) => created.id);
        await world.resize(id, wanted.size);
        return { physicalResourceId: id, ...toOutputs(wanted) };
      },
    }),
    define(
      'Database',
      restoring((defaultId) => defaultId),
    ),
    // docs/write/contracts-and-outputs.md, "When the contract changes": the handler chooses its own ID.
    define(
      'Cluster',
      restoring((defaultId) => `cluster-${defaultId}`),
    ),
  ]);
}
