/** Turns the steps of a story into deployments, as a user who makes mistakes would. world.ts judges each. */
import type { Addition, Change, Fate, Step, Story } from './story';
import type { Edit, Resource, World } from './world';
import { addUser } from '../scenarios/handlers';

export class Lifecycle {
  /** The additions and changes that have been deployed. */
  readonly deployed = new Set<string>();
  /** A resource that was not deployed leaves its logical ID to the next, which then has the same ownership mark. */
  #resources = 0;

  constructor(
    private readonly story: Story,
    private readonly world: World,
  ) {}

  async play(): Promise<void> {
    const { world } = this;
    await world.createStacks();

    for (const step of this.story.steps) {
      const name = 'addition' in step ? step.addition : step.change;
      world.trace.push(name);
      if (await this.#playStep(step)) this.deployed.add(name);
    }

    // Every thing that a resource still has must now go with it.
    for (const resource of world.resources.filter(({ takes }) => takes !== undefined)) {
      await this.#removeCall(resource, 'succeeds');
    }
    for (const resource of world.resources) await this.#remove(resource, 'succeeds');
  }

  async #playStep(step: Step): Promise<boolean> {
    if ('addition' in step) return this.#add(step.addition, step);

    const resource = choose(this.world.resources, step.choice);
    return resource !== undefined && this.#change(step.change, resource, step.fate);
  }

  async #add(addition: Addition, { choice, fate }: Step): Promise<boolean> {
    const stack = choice % 2 === 0 ? 'Demo' : 'Old';
    const added: Resource = { stack, logicalId: `User${this.#resources}`, pool: 'a', name: 'bob', size: '1' };
    const reject = async (wrong: Partial<Resource>) => this.#insert({ ...added, ...wrong }, { fate, isRejected: true });

    switch (addition) {
      case 'add':
        return this.#insert(added, { fate });
      case 'adopt':
        return this.#insert({ ...added, takes: this.#createByHand('bob') }, { fate });
      case "adopt a stranger's thing":
        return reject({ takes: this.#createByHand('payroll') });
      case 'adopt a missing ID':
        return reject({ takes: 'u-0' });
      case 'adopt an empty ID':
        return reject({ takes: '' });
      case "adopt another resource's thing": {
        const other = choose(this.world.resources, choice);
        if (other === undefined) return false;

        // Only a handler that shows its marks can tell an equal thing from the right one.
        const { marks, readsMark } = this.story.shape;
        const showsMarks = marks !== undefined && (marks !== 'stored' || readsMark);
        const { pool, size } = this.world.service.users.find(({ id }) => id === this.world.findId(other)) ?? other;
        return reject({ takes: this.world.findId(other), pool, size, name: showsMarks ? 'bob' : 'ann' });
      }
    }
  }

  async #change(change: Change, resource: Resource, fate: Fate): Promise<boolean> {
    const hasCall = resource.takes !== undefined;
    const pool = `${resource.pool}a`;
    // The user leaves a predecessor as it is, apart from its values.
    if (resource.isRetained && !change.startsWith('resize')) return false;

    switch (change) {
      case 'resize':
        return this.#edit(resource, { size: `${resource.size}0` }, { fate });
      case 'resize badly':
        return this.#edit(resource, { size: 'bad' }, { fate, isRejected: true });
      case 'replace':
        // The lifecycles of ../second-model play ordinary replacements without rollback.
        if (!hasCall) return this.#edit(resource, { pool }, { fate: fate === 'succeeds' ? fate : 'is rolled back' });
        return this.#edit(resource, { pool }, { fate, isRejected: true });
      case 'declare another ID':
        return this.#edit(resource, { takes: this.#createByHand('bob') }, { fate, isRejected: true });
      case 'declare its own ID':
        return !hasCall && this.#edit(resource, { takes: this.world.findId(resource) }, { fate });
      case 'move to the other stack':
        return this.#move(resource, { stack: resource.stack === 'Old' ? 'Demo' : 'Old' }, { fate });
      case 'move within the stack':
        return this.#move(resource, { size: '7' }, { fate });
      case 'move badly':
        return this.#move(resource, resource.size === '1' ? { pool } : { size: 'bad' }, { fate, isRejected: true });
      case 'remove the call':
        return hasCall && this.#removeCall(resource, fate);
      case 'remove the call and replace':
        return hasCall && this.#edit(resource, { pool, takes: undefined, from: undefined }, { fate, isRejected: true });
      case 'remove':
        return this.#remove(resource, fate);
    }
  }

  async #move(resource: Resource, changes: Partial<Resource>, how: How): Promise<boolean> {
    if (resource.from !== undefined) return false;
    const { stack, logicalId } = resource;
    const declared = { logicalId: `User${this.#resources}`, takes: this.world.findRef(resource) };
    const moved = { ...resource, ...changes, ...declared, from: { stack, logicalId } };

    const retained = { ...resource, isRetained: true };
    if (moved.stack === stack) return this.#insert(moved, how, this.#swap(resource, retained));

    await this.#edit(resource, retained, { fate: 'succeeds' });
    const isDeployed = await this.#insert(moved, how);
    if (!isDeployed) await this.#giveUpMove(moved);
    return isDeployed;
  }

  /** The second step of a move also removes the predecessor, and deploys the new stack first. */
  async #removeCall(resource: Resource, fate: Fate): Promise<boolean> {
    const { world } = this;
    if (!world.resources.some((one) => isSame(one, resource) && !one.isRetained)) return false;

    const finished = this.#swap(resource, { ...resource, takes: undefined, from: undefined });
    const resources = finished.filter((one) => !isSame(one, resource.from));
    const stack = resource.from?.stack ?? resource.stack;
    if (stack === resource.stack) return world.deploy({ stack, resources, fate });

    const isDeployed = await world.deploy({ stack: resource.stack, resources: finished, fate });
    return isDeployed && world.deploy({ stack, resources, fate: 'succeeds' });
  }

  async #remove(resource: Resource, fate: Fate): Promise<boolean> {
    const resources = this.world.resources.filter((one) => !isSame(one, resource));
    const isDeployed = await this.world.deploy({ stack: resource.stack, resources, fate });
    if (isDeployed) await this.#giveUpMove(resource);
    return isDeployed;
  }

  async #giveUpMove({ from }: Resource): Promise<void> {
    const predecessor = this.world.resources.find((one) => isSame(one, from));
    if (predecessor !== undefined) await this.#edit(predecessor, { isRetained: false }, { fate: 'succeeds' });
  }

  async #insert(resource: Resource, how: How, others = this.world.resources): Promise<boolean> {
    const isDeployed = await this.world.deploy({ stack: resource.stack, resources: [...others, resource], ...how });
    if (isDeployed) this.#resources += 1;
    return isDeployed;
  }

  async #edit(resource: Resource, changes: Partial<Resource>, how: How): Promise<boolean> {
    const resources = this.#swap(resource, { ...resource, ...changes });
    return this.world.deploy({ stack: resource.stack, resources, ...how });
  }

  #swap(resource: Resource, next: Resource): Resource[] {
    return this.world.resources.map((one) => (isSame(one, resource) ? next : one));
  }

  /** @returns the thing's ID */
  #createByHand(name: string): string {
    const { service } = this.world;
    const user = addUser(service, `u-${service.created + 1}`, { pool: 'a', name }, '');
    user.size = '1';
    return user.id;
  }
}

type How = Pick<Edit, 'fate' | 'isRejected'>;

function choose<T>(all: readonly T[], choice: number): T | undefined {
  return all[choice % all.length];
}

/** No two stacks use one logical ID. */
function isSame(one: Resource, other: Pick<Resource, 'logicalId'> | undefined): boolean {
  return one.logicalId === other?.logicalId;
}
