/**
 * Every type of AWS's own. The emulator makes it, if there is one; else it is a stand-in, with a name and
 * attributes that stay the same for the thing's life.
 *
 * Only what a custom resource needs has to be real: whatever the emulator refuses becomes a stand-in, and the
 * event says why.
 *
 * Limits: what an emulator replaces is gone at once, not when the stack's update is over.
 */
import { Emulator, EmulatorRefusal } from './emulator';
import { arn, generatedName, givenName, refOf } from './names';
import {
  Outcome, Phase, refused, ResourceDeletion, ResourceProvider, ResourceRequest, ResourceUpdate, Success,
} from './resource-provider';
import { messageOf } from '../../json';
import { Settings } from '../protocol/ports';
import { CREATION_CANCELLED, REPLACEMENT_WITHOUT_ROLLBACK, UPDATE_CANCELLED } from '../protocol/texts';
import { ResourceState } from '../stack/stack-state';
import { StackIdentity } from '../stack/template-scope';
import { isList, membersOf, sameValue, Value, ValueObject } from '../template/value';

/** What a type does on this machine, and where it is not like the others. */
export interface LocalType {
  /**
   * What of the properties makes the thing what it is: when it changes, the thing is replaced.
   *
   * https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/using-cfn-updating-stacks-update-behaviors.html
   *
   * @default - its name
   */
  readonly identity?: (request: ResourceRequest) => Value | undefined;
  /** @default - the name or the ARN */
  readonly newId?: (request: ResourceRequest) => string;
  /** Makes the thing, changes it, or lets one of a loaded state exist again. */
  readonly put?: (thing: ResourceDeletion) => void;
  readonly remove?: (thing: ResourceDeletion) => void;
  /** What there is to say of the thing, when all it waits for is there. */
  readonly result?: (request: ResourceRequest) => Promise<Pick<Partial<Success>, 'attributes' | 'standIn'>>;
}

/**
 * Makes an operation fail on purpose, so that a test sees what becomes of the custom resources beside it.
 * Returns the reason, or undefined to let it be; a promise takes as long as the operation shall.
 *
 * Custom resources are not asked: they fail by their own handlers.
 */
export type FailureRule = (operation: ResourceOperation) => string | undefined | Promise<string | undefined>;

/** What a failure rule is asked about. */
export interface ResourceOperation {
  readonly operation: 'Create' | 'Update' | 'Delete';
  readonly phase: Phase;
  readonly stackName: string;
  readonly logicalId: string;
  readonly type: string;
  /** Evaluated properties. */
  readonly properties: ValueObject;
}

export interface AwsResourceSettings extends Settings {
  readonly failures: FailureRule;
}

export class AwsResourceProvider implements ResourceProvider {
  /** The emulator has replaced the thing for good: the way back is another update. */
  public readonly updatesBackFromReplacement: boolean;

  constructor(
    private readonly settings: AwsResourceSettings,
    private readonly local: LocalType = {},
    private readonly emulator?: Emulator,
  ) {
    this.updatesBackFromReplacement = emulator !== undefined;
  }

  async create(request: ResourceRequest): Promise<Outcome> {
    return this.guarded('Create', request, async () => this.make(request, this.newId(request)));
  }

  async update(request: ResourceUpdate): Promise<Outcome> {
    return this.guarded('Update', request, async () => {
      const before = this.identity({ ...request, properties: request.oldProperties });
      const isTheSame = sameValue(this.identity(request), before);
      if (!isTheSame && request.disableRollback === true) return refused(REPLACEMENT_WITHOUT_ROLLBACK);
      return this.make(request, isTheSame ? request.physicalId : this.newId(request));
    });
  }

  async delete(thing: ResourceDeletion): Promise<Outcome> {
    return this.guarded('Delete', thing, async () => {
      const standIn = await this.emulator?.remove(thing).then(() => undefined, refusalText);
      this.local.remove?.(thing);
      return { ok: true, physicalId: thing.physicalId, attributes: {}, noEcho: false, standIn };
    });
  }

  restore(thing: ResourceDeletion): void {
    this.local.put?.(thing);
  }

  missingAttribute({ type, physicalId }: ResourceState, name: string, stack: StackIdentity): Value {
    if (name.endsWith('Arn')) return arn(type, physicalId, stack);
    const kind = type.split('::').at(-1) ?? type;
    const isName = name === kind || name === `${kind}Name`;
    return isName ? physicalId.split(/[:/]/).at(-1) ?? physicalId : `${physicalId}-${name}`;
  }

  /** The rule is asked first; what it throws fails the resource, too. */
  private async guarded(
    operation: ResourceOperation['operation'], request: ResourceRequest, work: () => Promise<Outcome>,
  ): Promise<Outcome> {
    const { phase, stack: { stackName }, logicalId, type, properties, cancelled } = request;
    const { failures, strict = false } = this.settings;
    const cancellation = new Promise<string>((resolve) => {
      const text = operation === 'Create' ? CREATION_CANCELLED : UPDATE_CANCELLED;
      cancelled?.addEventListener('abort', () => resolve(text), { once: true });
    });
    try {
      const asked = failures({ operation, phase, stackName, logicalId, type, properties });
      const reason = await Promise.race([asked, cancellation]);
      if (reason !== undefined) return refused(reason);
      const outcome = await work();
      return strict && outcome.ok && outcome.standIn !== undefined ? refused(outcome.standIn) : outcome;
    } catch (error) {
      return refused(messageOf(error));
    }
  }

  /** @param standInId the thing's id where the emulator gives it none */
  private async make(request: ResourceRequest | ResourceUpdate, standInId: string): Promise<Outcome> {
    const { local, emulator } = this;
    const attributes = 'attributes' in request ? request.attributes : {};
    const result = await local.result?.(request);
    const asStandIn = (error: unknown): Partial<Success> => ({ standIn: refusalText(error) });
    const real = emulator && await emulate(request, emulator).catch(asStandIn);
    const made: Success = { ok: true, physicalId: standInId, attributes, noEcho: false, ...result, ...real };
    local.put?.({ ...request, physicalId: made.physicalId });
    return made;
  }

  private identity(request: ResourceRequest): Value | undefined {
    const { identity = ({ type, properties }) => givenName(type, properties) } = this.local;
    return identity(request);
  }

  private newId(request: ResourceRequest): string {
    if (this.local.newId !== undefined) return this.local.newId(request);
    const { type, properties, stack, logicalId } = request;
    const name = givenName(type, properties) ?? generatedName(stack, logicalId, this.settings.ids.suffix());
    return refOf(type, name, stack);
  }
}

/** @throws any error that is no refusal of the emulator */
function refusalText(error: unknown): string {
  if (error instanceof EmulatorRefusal) return `the emulator refuses it: ${error.message}`;
  throw error;
}

/** Reads the `Tags` of most types, which are a list. */
function readTags({ Tags: given = [] }: ValueObject): Record<string, string> {
  const tags = (isList(given) ? given : []).map(membersOf);
  return Object.fromEntries(tags.map(({ Key: key, Value: value }) => [String(key), String(value)]));
}

async function emulate(
  request: ResourceRequest | ResourceUpdate, emulator: Emulator,
): Promise<Partial<Success>> {
  const { stack, type, properties, attributesRead } = request;
  const made = await emulator.put(request);
  const tags = readTags(properties);
  const oldTags = 'oldProperties' in request ? readTags(request.oldProperties) : {};
  const removed = Object.keys(oldTags).filter((key) => !Object.hasOwn(tags, key));
  const id = arn(type, made.physicalId, stack);
  if (Object.keys(tags).length > 0) await emulator.tag(id, stack.region, tags);
  if (removed.length > 0) await emulator.untag(id, stack.region, removed);
  const madeUp = attributesRead.filter((name) => made.attributes[name] === undefined);
  if (madeUp.length === 0) return made;
  return { ...made, standIn: `the emulator does not know its [${madeUp.join(', ')}]` };
}
