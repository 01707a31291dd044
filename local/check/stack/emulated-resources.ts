/** Lets the check create a resource in the emulator only if it does not exist, and deletes exactly those afterwards. */
import { StackEvent, STAND_IN_PREFIX } from '../../cloudformation/events/stack-event';
import { ResourceOperation } from '../../cloudformation/resources/aws-resource';
import { ALREADY_EXISTS } from '../../cloudformation/resources/emulator/adoption';
import { findTakenName } from '../../cloudformation/resources/emulator/emulated-names';
import { Emulator } from '../../cloudformation/resources/emulator/emulator';
import { deriveStackName, EmulatedResource } from '../../cloudformation/resources/emulator/emulator-stack';
import { isEmulated } from '../../cloudformation/resources/registry';
import { getErrorMessage } from '../../shared/json';
import { DELETES_STORES } from '../../shared/phrases';

const FIX = 'Nothing that existed was changed. Start a second, empty emulator for the check.';

const SUPPLY =
  'If the handler needs such a resource, create it in the emulator yourself. Then check a copy of the template that ' +
  "has its name in place of the resource, or check the handler's file.";

/** The resources that handlers commonly keep their things in. */
const STORE_TYPES = ['AWS::DynamoDB::Table', 'AWS::DynamoDB::GlobalTable', 'AWS::S3::Bucket', 'AWS::Cognito::UserPool'];

export class EmulatedResources {
  private readonly emulator: Emulator;
  private readonly regions = new Map<string, string>();
  private readonly created: (EmulatedResource & { readonly type: string })[] = [];
  private readonly rejections: string[] = [];
  private readonly standIns = new Set<string>();
  private conflict: string | undefined;

  constructor(url: string) {
    this.emulator = new Emulator(url, new AbortController().signal);
  }

  /** Why the check must stop, if a resource exists. */
  get obstacle(): string | undefined {
    return this.conflict && `${this.conflict} ${FIX}`;
  }

  onEvent({ stackName, stackId, logicalId, type, reason = '' }: StackEvent): void {
    this.regions.set(stackName, stackId.split(':')[3] ?? '');
    if (!isEmulated(type)) return;
    const resource = `${logicalId} (${type})`;
    if (reason.includes(ALREADY_EXISTS)) this.conflict ??= `${resource} ${ALREADY_EXISTS}`;
    if (!reason.startsWith(STAND_IN_PREFIX)) return;
    this.standIns.add(resource);
    const why = reason.slice(STAND_IN_PREFIX.length);
    // A rejected resource becomes a stand-in with the same name, so the handler would work on the existing one.
    if (/already ?exist/i.test(why)) this.conflict ??= `${resource} already exists in the emulator.`;
    else this.rejections.push(`Using a stand-in for ${resource}. ${why}`);
  }

  /** Names the resources that the handler may need, but that the emulator has rejected or skipped. */
  describeRejections(): readonly string[] {
    return this.rejections.length === 0 ? [] : [...this.rejections, SUPPLY];
  }

  /** Advises on the things that the handler has left. The check cannot see whether they are in one of its resources. */
  describeStores(): readonly string[] {
    const stores = this.created
      .filter(({ type }) => STORE_TYPES.includes(type))
      .map(({ logicalId, type }) => `${logicalId} (${type})`)
      .filter((resource) => !this.standIns.has(resource));
    if (stores.length === 0) return [];

    const advice = 'If the handler has left a thing elsewhere, delete that manually, unless it existed before.';
    return [`${DELETES_STORES} ${stores.join(', ')} from the emulator, with all contents. ${advice}`];
  }

  /** A `FailureRule`, which runs before each operation. */
  async findConflict(request: ResourceOperation): Promise<string | undefined> {
    const { operation, stackName, nameInEmulator, logicalId, type } = request;
    if (operation === 'Update' || !isEmulated(type)) return undefined;

    const stack = { stackName, nameInEmulator, region: this.regions.get(stackName) ?? '' };
    const resource = { stack, logicalId, type };
    if (operation === 'Delete') return this.empty(resource).then(() => undefined);

    const existing =
      (await this.emulator.find(resource)) ?? (await findTakenName(this.emulator, stack.region, request));
    if (existing === undefined) this.created.push(resource);
    else this.conflict ??= `${logicalId} (${type}) already exists in the emulator, as "${existing}".`;
    return existing === undefined ? undefined : this.obstacle;
  }

  /**
   * Deletes what the stacks have retained, because it would stop the next check.
   *
   * @returns a line for each resource that stays
   */
  async deleteRetained(): Promise<readonly string[]> {
    const left: string[] = [];
    for (const resource of [...this.created].reverse()) {
      try {
        const physicalId = await this.emulator.find(resource);
        if (physicalId === undefined) continue;
        await this.empty(resource);
        await this.emulator.remove({ ...resource, physicalId });
      } catch (error) {
        const fix = `Delete the emulator's stack ${deriveStackName(resource)}.`;
        left.push(
          `The check could not delete ${resource.logicalId} (${resource.type}): ${getErrorMessage(error)} ${fix}`,
        );
      }
    }

    return left;
  }

  /** Only an empty bucket can be deleted. All of its objects are newer than the check. */
  private async empty(resource: EmulatedResource & { readonly type: string }): Promise<void> {
    const isOurs = this.created.some((candidate) => deriveStackName(candidate) === deriveStackName(resource));
    const bucket = isOurs && resource.type === 'AWS::S3::Bucket' ? await this.emulator.find(resource) : undefined;
    if (bucket !== undefined) await this.emulator.emptyBucket(bucket, resource.stack.region);
  }
}
