/**
 * Two stacks and a service, with the rules that hold after every deployment. None has an exception:
 *
 * - It ends as the user expects, so no rollback gets stuck.
 * - It deletes a thing if, and only if, it has removed or replaced a resource that is not retained.
 * - It leaves a new thing only for a new or replaced resource that declares no ID.
 * - It changes no thing that the stack has no right to, not even the mark.
 * - Each resource has an existing thing, and the one that it declares.
 *
 * A paused deployment ends before the next edit. If the call were removed while its Create is paused, `cdk rollback`
 * would send an ordinary Delete.
 */
import type { Fate, Story } from './story';
import { stripIdSuffix } from '../../../src/wire';
import { aResource, InProcessStack, RETAIN } from '../../docs/readme/in-process-stack';
import type { Kind } from '../scenarios/handlers';
import { asStack, SERVICE_TIMEOUT_SECONDS } from '../scenarios/invocations';
import { PLAIN, startEnvironment, STATUSES } from '../scenarios/play';
import type { Service, Shape, User } from '../scenarios/scenario';

export type StackName = 'Demo' | 'Old';

export interface Resource {
  readonly stack: StackName;
  readonly logicalId: string;
  readonly pool: string;
  readonly name: string;
  readonly size: string;
  /** The ID of `adopt` or `movedFrom`. It makes the resource retained. */
  readonly takes?: string;
  readonly from?: Pick<Resource, 'stack' | 'logicalId'>;
  /** Whether it is retained as a predecessor. */
  readonly isRetained?: boolean;
}

export interface Edit {
  readonly stack: StackName;
  /** The resources of both stacks afterwards. */
  readonly resources: readonly Resource[];
  readonly fate: Fate;
  /** Whether the runtime or the service must reject it. */
  readonly isRejected?: boolean;
}

export class World {
  readonly service: Service = { foldsNames: false, created: 0, users: [] };
  readonly trace: string[] = [];
  resources: readonly Resource[] = [];
  readonly #stacks: Readonly<Record<StackName, InProcessStack>>;
  #queue: Promise<unknown> = Promise.resolve();

  constructor(story: Story, kind: Kind) {
    const shape: Shape = { ...PLAIN, id: 'assigned', replaceOn: ['pool'], ...story.shape };
    const open = (name: StackName): InProcessStack => {
      const start = () => {
        const process = asStack(
          name,
          startEnvironment(story, (note) => kind.start(shape, this.service, this.trace, note)),
        );
        return async (request: Parameters<typeof process>[0]) => this.#enqueue(async () => process(request));
      };
      return new InProcessStack({ startEnvironment: start }, story.variants);
    };
    this.#stacks = { Demo: open('Demo'), Old: open('Old') };
  }

  /** A stack whose creation has failed could not be updated. */
  async createStacks(): Promise<void> {
    for (const stack of Object.values(this.#stacks)) await stack.deploy({});
  }

  findRef({ stack, logicalId }: Resource): string {
    return this.#stacks[stack].cloud.stacks[0]?.resources.get(logicalId)?.physicalId ?? '';
  }

  findId(resource: Resource): string {
    return stripIdSuffix(this.findRef(resource));
  }

  /** @returns whether the edit is deployed */
  async deploy(edit: Edit): Promise<boolean> {
    const before = this.resources.filter(({ stack }) => stack === edit.stack);
    const after = edit.resources.filter(({ stack }) => stack === edit.stack);
    const oldIds = new Map(before.map((one) => [one, this.findId(one)]));
    const oldUsers = structuredClone(this.service.users);
    this.trace.push(`${edit.stack} ${edit.fate}: ${JSON.stringify(after)}`);

    const isDeployed = await this.#play(edit, before, after);
    if (isDeployed) this.resources = edit.resources;

    this.#judge(oldIds, oldUsers, { after, isDeployed, isRejected: edit.isRejected === true });
    return isDeployed;
  }

  async #play({ stack: name, fate, isRejected }: Edit, before: readonly Resource[], after: readonly Resource[]) {
    const stack = this.#stacks[name];
    const noRollback = fate.startsWith('pauses');

    let status = await stack.deploy(render(after), { siblingFails: fate !== 'succeeds', noRollback });
    this.trace.push(`  ${status} ${stack.reason ?? ''}`);
    if (fate === 'pauses for a retry') status = await stack.deploy(render(after), { noRollback });
    if (fate === 'pauses to go back') status = await stack.deploy(render(before), { noRollback });
    // It ignores the removal policy of a new resource.
    if (status === 'UPDATE_FAILED') status = (await stack.cloud.rollback()).status;

    const isDeployed = !isRejected && (fate === 'succeeds' || fate === 'pauses for a retry');
    expect(STATUSES[status]).toBe(isDeployed || fate === 'pauses to go back' ? 'ok' : 'rolled back');
    return isDeployed;
  }

  #judge(
    oldIds: ReadonlyMap<Resource, string>,
    oldUsers: readonly User[],
    { after, isDeployed, isRejected }: { after: readonly Resource[]; isDeployed: boolean; isRejected: boolean },
  ): void {
    const before = [...oldIds.keys()];
    const lacksThing = (one: Resource, others: readonly Resource[]): boolean =>
      !others.some(({ logicalId, pool }) => logicalId === one.logicalId && pool === one.pool);
    const released = before.filter((one) => isDeployed && !isRetained(one) && lacksThing(one, after));
    const created = after.filter((one) => isDeployed && one.takes === undefined && lacksThing(one, before));

    const kept = oldUsers.map(({ id }) => id).filter((id) => !released.some((one) => oldIds.get(one) === id));
    const ids = this.service.users.map(({ id }) => id);
    expect({ ids }).toEqual({ ids: [...kept, ...created.map((one) => this.findId(one))] });

    const taken = isRejected ? [] : after.map(({ takes = '' }) => stripIdSuffix(takes));
    const others = oldUsers.filter(({ id }) => ![...oldIds.values(), ...taken].includes(id));
    expect(this.service.users).toEqual(expect.arrayContaining(others));

    for (const resource of this.resources) {
      expect(ids).toContain(this.findId(resource));
      if (resource.takes !== undefined) expect(this.findId(resource)).toBe(stripIdSuffix(resource.takes));
    }
  }

  /** One interpreter serves all Python handlers, so it gets one request at a time. */
  async #enqueue(handle: () => Promise<string>): Promise<string> {
    const response = this.#queue.then(handle);
    this.#queue = response;
    return response;
  }
}

function isRetained(resource: Resource): boolean {
  return resource.isRetained === true || resource.takes !== undefined;
}

/** Renders the resources as the constructs do. */
function render(resources: readonly Resource[]): Record<string, unknown> {
  const entries = resources.map((resource) => {
    const { stack, logicalId, pool, name, size, takes, from } = resource;
    const move = from ? [`#from=${from.stack}/${from.logicalId}`, '#retained'] : [];
    const OutputNames = ['size', ...move, ...(takes === undefined ? [] : [`#id=${takes}`])].join();
    const properties = { pool, name, size, OutputNames, ServiceTimeout: String(SERVICE_TIMEOUT_SECONDS) };

    const DependsOn = from?.stack === stack ? ['Code', from.logicalId] : ['Code'];
    return [logicalId, aResource(properties, { DependsOn, ...(isRetained(resource) && RETAIN) })];
  });
  return Object.fromEntries(entries);
}
