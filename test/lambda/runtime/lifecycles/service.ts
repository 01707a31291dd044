/** A service that holds things, and the handlers that people write for it. */
import { DEFAULT_ZONE, type Version } from './contracts';
import type { PhysicalResourceRequest, Properties } from '../../../../lambda/runtime';
import type { Methods } from '../../../../lambda/runtime/methods/definition';

export interface Thing {
  readonly id: string;
  key: string;
  zone: string;
  size: string;
  /** An update in place has changed its key or zone, so its ID no longer shows them. */
  isMoved?: boolean;
  /** The ownership mark. */
  readonly mark: string;
  /** Differs for a thing that was created again, and so has lost its data. */
  readonly data: number;
}

export const STRANGER = 'another owner';

export const NAMINGS = ['service', 'key', 'default ID'] as const;

export const READS = [
  // As docs/write/assigned-ids.md teaches: by ID, with `properties`, and only the resource's own things.
  'complete',
  'by ID',
  // As 8cd59d2 taught: by ID, and only if the thing has the request's `replaceOn` values.
  'compares',
  'compares, with properties',
  'by name',
  'finds any ID',
  'hides errors',
  'none',
] as const;

export interface Author {
  /** Who chooses a thing's ID. */
  readonly naming: (typeof NAMINGS)[number];
  readonly read: (typeof READS)[number];
  /** `delete` looks the thing up by its properties. */
  readonly deletesByName?: boolean;
  /** `create` adopts a thing by its mark. Otherwise it rejects a taken name, and has a checkpoint. */
  readonly adopts?: boolean;
  /** `deleteUnknown: 'delete'`. */
  readonly deletesUnknown?: boolean;
  readonly recreateIfMissing?: boolean;
  /** `create` and `update` only begin the work, and `poll` reports its end. */
  readonly isSlow?: boolean;
}

export const FAULTS = [
  'create fails',
  'create fails half-way',
  'create is killed',
  'create times out',
  'update fails',
  'update is killed',
  'read fails',
  'update and read fail',
  'poll fails',
  'poll is killed',
  'delete fails',
  'sibling fails',
  'parallel sibling fails',
] as const;
/** These strike after `create` has returned. */
export const LATE_FAULTS = ['poll fails', 'polling times out', 'outputs are too large'] as const;
export type Fault = (typeof FAULTS)[number] | (typeof LATE_FAULTS)[number];

/** The process that runs a handler. */
export interface Process {
  isAlive: boolean;
}

/** Whether the service allows each key only once. Otherwise a lookup by name would make no sense. */
export function hasUniqueNames({ naming, read, deletesByName }: Author): boolean {
  return naming === 'key' || read === 'by name' || deletesByName === true;
}

/** Whether `read` reports a thing's actual values during a fault. */
export function reportsValues({ read }: Author, fault: Fault | undefined): boolean {
  const hasValues = ['complete', 'compares, with properties', 'by name', 'hides errors'].includes(read);
  return hasValues && fault !== 'read fails' && fault !== 'update and read fail';
}

export class Service {
  readonly things = new Map<string, Thing>();
  /** The things that `create` adopted, or that `update` changed. */
  readonly used = new Set<Thing>();
  /** `create` has rejected a taken name. */
  hasConflict = false;
  /** The things that the runtime has deleted on its own, although they were older than the request. */
  readonly lost: Thing[] = [];
  fault?: Fault;
  #count = 0;
  #countBeforeRequest = 0;

  constructor(private readonly author: Author) {}

  add(thing: Omit<Thing, 'data'>): Thing {
    const added = { ...thing, data: (this.#count += 1) };
    this.things.set(added.id, added);
    return added;
  }

  beginRequest(): void {
    this.#countBeforeRequest = this.#count;
  }

  /** @param isAsked CloudFormation has sent a Delete, or the handler has `deleteUnknown: 'delete'` */
  remove(thing: Thing, isAsked: boolean): void {
    this.things.delete(thing.id);
    if (!isAsked && thing.data <= this.#countBeforeRequest) this.lost.push(thing);
  }

  findByName(key: unknown): Thing | undefined {
    return [...this.things.values()].find((thing) => thing.key === key);
  }

  /** @param process ends in the middle of a method, so that what would follow never happens */
  createMethods(process: Process, version: Version): Methods {
    const { read, deletesUnknown, recreateIfMissing } = this.author;
    const handler = new Handler(this, this.author, version, process);
    return {
      create: async (request) => handler.create(request, () => `db-${this.#count + 1}`),
      update: (request) => handler.update(request),
      poll: (request) => handler.poll(request),
      delete: (request) => handler.delete(request),
      ...(read !== 'none' && { read: (request: PhysicalResourceRequest) => handler.read(request) }),
      ...(deletesUnknown && { deleteUnknown: 'delete' as const }),
      recreateIfMissing,
    };
  }
}

class Handler {
  constructor(
    private readonly service: Service,
    private readonly author: Author,
    private readonly version: Version,
    private readonly process: Process,
  ) {}

  async create(request: Parameters<Methods['create']>[0], nextId: () => string): Promise<unknown> {
    const {
      service,
      author: { naming, adopts },
    } = this;
    const { owner, defaultPhysicalResourceId: defaultId } = request;
    this.#failAt('create fails');
    const wanted = parse(request.properties);
    const name = this.#replacesOn('Zone') ? `${wanted.key}-${wanted.zone}` : wanted.key;
    const id = { service: nextId(), key: name, 'default ID': defaultId }[naming];
    const mark = naming === 'key' ? owner : `${owner} ${defaultId}`;
    const marked = [...service.things.values()].find((thing) => thing.mark === mark);
    const existing =
      service.things.get(id) ??
      (naming !== 'key' && hasUniqueNames(this.author) ? service.findByName(wanted.key) : undefined) ??
      (naming === 'service' && adopts ? marked : undefined);
    if (existing && !(adopts && existing.mark === mark)) {
      service.hasConflict = true;
      throw new Error(`"${wanted.key}" exists`);
    }
    const thing = existing ? this.#apply(existing, request.properties) : service.add({ ...wanted, id, mark });
    this.#dieAt('create is killed');
    if (service.fault === 'create times out') await new Promise(() => {});
    if (!adopts) await request.checkpoint(undefined, () => thing.id);
    this.#failAt('create fails half-way');
    return { physicalResourceId: thing.id, ...this.#result(thing) };
  }

  update(request: PhysicalResourceRequest): unknown {
    this.#failAt('update fails', 'update and read fail');
    const thing = this.#apply(this.#expect(request), request.properties);
    this.#dieAt('update is killed');
    return this.#result(thing);
  }

  poll(request: PhysicalResourceRequest): unknown {
    this.#failAt('poll fails');
    this.#dieAt('poll is killed');
    return this.service.fault === 'polling times out' ? { pending: true } : this.#report(this.#expect(request));
  }

  delete(request: PhysicalResourceRequest): void {
    const thing = this.#find(request, this.author.deletesByName);
    if (!this.process.isAlive || !thing) return;
    this.#failAt('delete fails');
    this.service.remove(thing, request.requestType === 'Delete' || this.author.deletesUnknown === true);
  }

  read(request: PhysicalResourceRequest): unknown {
    const {
      author: { read },
      version: { keyName, hasZones },
    } = this;
    const wanted = parse(request.properties);
    if (read === 'finds any ID') return { outputs: { size: wanted.size } };
    try {
      this.#failAt('read fails', 'update and read fail');
    } catch (error) {
      if (read === 'hides errors') return undefined;
      throw error;
    }
    const thing = this.#find(request, read === 'by name');
    if (!thing || (read === 'complete' && thing.mark === STRANGER)) return undefined;
    const differs =
      (this.#replacesOn(keyName) && thing.key !== wanted.key) ||
      (this.#replacesOn('Zone') && thing.zone !== wanted.zone);
    if (read.startsWith('compares') && differs) return undefined;
    const properties = { [keyName]: thing.key, ...(hasZones && { Zone: thing.zone }) };
    return { outputs: { size: thing.size }, ...(read !== 'by ID' && read !== 'compares' && { properties }) };
  }

  #find({ physicalResourceId, properties }: PhysicalResourceRequest, byName = false): Thing | undefined {
    const { service } = this;
    return byName ? service.findByName(parse(properties).key) : service.things.get(physicalResourceId);
  }

  #expect(request: PhysicalResourceRequest): Thing {
    const thing = this.#find(request, this.author.read === 'by name');
    if (!thing) throw new Error(`"${request.physicalResourceId}" not found`);
    return thing;
  }

  /** Changes what this version of the contract changes in place. */
  #apply(thing: Thing, properties: Properties): Thing {
    const { hasZones, keyName } = this.version;
    const wanted = parse(properties);
    const zone = hasZones && !this.#replacesOn('Zone') ? wanted.zone : thing.zone;
    const key = this.#replacesOn(keyName) ? thing.key : wanted.key;
    const isMoved = thing.isMoved === true || zone !== thing.zone || key !== thing.key;
    this.service.used.add(thing);
    return Object.assign(thing, { size: wanted.size, zone, key, isMoved });
  }

  #result(thing: Thing): object {
    return this.author.isSlow ? { pending: true } : this.#report(thing);
  }

  #report({ size }: Thing): object {
    return { outputs: { size: this.service.fault === 'outputs are too large' ? 'x'.repeat(5000) : size } };
  }

  #replacesOn(name: string): boolean {
    return this.version.contract.replaceOn.includes(name);
  }

  #failAt(...faults: readonly Fault[]): void {
    if (faults.some((fault) => fault === this.service.fault)) throw new Error('the service is unavailable');
  }

  #dieAt(fault: Fault): void {
    if (this.service.fault !== fault) return;
    this.process.isAlive = false;
    throw new Error('killed');
  }
}

/** Handlers also get the properties of older contracts. */
function parse({ Key, Name, Size, Zone = DEFAULT_ZONE }: Properties): Pick<Thing, 'key' | 'size' | 'zone'> {
  return { key: String(Key ?? Name), size: String(Size), zone: String(Zone) };
}
