/**
 * Provides every AWS resource type. The emulator creates the resource, if there is one. Otherwise the resource is a
 * stand-in, whose attributes repeat its properties or are derived from its name.
 *
 * Only the resources that a custom resource needs have to be real. So a resource that the emulator rejects or skips
 * becomes a stand-in, and its event gives the reason.
 *
 * Limits: an emulator deletes a replaced resource immediately, not in the cleanup of the stack's update.
 */
import { emulate, Emulation, toStandIn } from './emulator/emulate';
import { Emulator } from './emulator/emulator';
import { describeRejection } from './emulator/emulator-stack';
import { arn, generateName, findGivenName, toRef } from './names';
import { findRepeatedProperty } from './repeated-property';
import {
  Outcome,
  Phase,
  rejectOperation,
  ResourceDeletion,
  ResourceProvider,
  ResourceRequest,
  ResourceUpdate,
  Success,
} from './resource-provider';
import { getErrorMessage } from '../../shared/json';
import { CREATION_CANCELLED, REPLACEMENT_WITHOUT_ROLLBACK, UPDATE_CANCELLED } from '../protocol/messages';
import { Settings } from '../protocol/ports';
import { ResourceState } from '../stack/stack-state';
import { StackIdentity } from '../template/template-scope';
import { isSameValue, Value, ValueObject } from '../template/value';

/** The local behavior of a resource type, where it differs from a plain stand-in. */
export interface LocalType {
  /**
   * Returns the properties that identify the thing. If they change, the thing is replaced.
   *
   * https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/using-cfn-updating-stacks-update-behaviors.html
   *
   * @default - its name
   */
  readonly identity?: (request: ResourceRequest) => Value | undefined;
  /** @default - the name or the ARN */
  readonly newId?: (request: ResourceRequest) => string;
  /** Creates or updates the thing, or restores it from a loaded state. */
  readonly put?: (thing: ResourceDeletion) => void;
  readonly remove?: (thing: ResourceDeletion) => void;
  /** Waits until the thing is ready, and returns its attributes or the reason that it is a stand-in. */
  readonly result?: (request: ResourceRequest) => Promise<Pick<Partial<Success>, 'attributes' | 'standIn'>>;
}

/**
 * Fails an operation on purpose, so that a test can observe what happens to the stack's custom resources.
 *
 * Return the reason for the failure, or undefined to let the operation succeed. Return a promise to control how long
 * the operation takes.
 *
 * The rule is not called for custom resources, which fail through their own handlers.
 */
export type FailureRule = (operation: ResourceOperation) => string | undefined | Promise<string | undefined>;

/** The operation that a failure rule is called with. */
export interface ResourceOperation {
  readonly operation: 'Create' | 'Update' | 'Delete';
  readonly phase: Phase;
  readonly stackName: string;
  /** @internal */
  readonly nameInEmulator?: string;
  readonly logicalId: string;
  readonly type: string;
  /** Evaluated properties. */
  readonly properties: ValueObject;
}

export interface AwsResourceSettings extends Settings {
  readonly failures: FailureRule;
}

export class AwsResourceProvider implements ResourceProvider {
  /** An emulator has already deleted the replaced thing, so the rollback needs another update. */
  public readonly updatesBackFromReplacement: boolean;
  public readonly returnsOnlyAttributesRead: boolean;

  constructor(
    private readonly settings: AwsResourceSettings,
    private readonly local: LocalType = {},
    private readonly emulator?: Emulator,
  ) {
    this.updatesBackFromReplacement = emulator !== undefined;
    this.returnsOnlyAttributesRead = emulator !== undefined;
  }

  async create(request: ResourceRequest): Promise<Outcome> {
    return this.runWithFailureRule('Create', request, async () =>
      this.put({ request, isInPlace: false, standInId: this.newId(request) }),
    );
  }

  async update(request: ResourceUpdate): Promise<Outcome> {
    return this.runWithFailureRule('Update', request, async () => {
      const before = this.identity({ ...request, properties: request.oldProperties });
      const isSameThing = isSameValue(this.identity(request), before);
      if (!isSameThing && request.disableRollback === true) return rejectOperation(REPLACEMENT_WITHOUT_ROLLBACK);
      const standInId = isSameThing ? request.physicalId : this.newId(request);
      return this.put({ request, isInPlace: isSameThing, standInId });
    });
  }

  async delete(thing: ResourceDeletion): Promise<Outcome> {
    return this.runWithFailureRule('Delete', thing, async () => {
      const rejection = await this.emulator?.remove(thing).then(
        () => undefined,
        (error: unknown) => describeRejection(error, 'deletion'),
      );
      if (rejection !== undefined && this.settings.strict === true) return rejectOperation(rejection);
      if (rejection !== undefined) thing.report?.(`"${thing.physicalId}" may be orphaned. ${rejection}`);

      this.local.remove?.(thing);
      return { ok: true, physicalId: thing.physicalId, attributes: {}, noEcho: false };
    });
  }

  restore(thing: ResourceDeletion): void {
    this.local.put?.(thing);
  }

  missingAttribute({ type, physicalId, properties }: ResourceState, name: string, stack: StackIdentity): Value {
    const repeated = findRepeatedProperty(properties, name);
    if (repeated !== undefined) return repeated;
    if (name.endsWith('Arn')) return arn(type, physicalId, stack);
    const kind = type.split('::').at(-1) ?? type;
    const isName = name === kind || name === `${kind}Name`;
    return isName ? (physicalId.split(/[:/]/).at(-1) ?? physicalId) : `${physicalId}-${name}`;
  }

  /** Consults the failure rule, then runs the operation. An error that the rule throws also fails the resource. */
  private async runWithFailureRule(
    operation: ResourceOperation['operation'],
    request: ResourceRequest,
    work: () => Promise<Outcome>,
  ): Promise<Outcome> {
    const {
      phase,
      stack: { stackName, nameInEmulator },
      logicalId,
      type,
      properties,
      cancelled,
    } = request;
    const { failures } = this.settings;

    const cancellation = new Promise<string>((resolve) => {
      const reason = operation === 'Create' ? CREATION_CANCELLED : UPDATE_CANCELLED;
      cancelled?.addEventListener('abort', () => resolve(reason), { once: true });
    });

    try {
      const ruleResult = failures({ operation, phase, stackName, nameInEmulator, logicalId, type, properties });
      const reason = await Promise.race([ruleResult, cancellation]);
      if (reason !== undefined) return rejectOperation(reason);
      return await work();
    } catch (error) {
      return rejectOperation(getErrorMessage(error));
    }
  }

  private async put(emulation: Emulation): Promise<Outcome> {
    const { local, emulator } = this;
    const { request, standInId } = emulation;
    const attributes = 'attributes' in request ? request.attributes : {};

    const result = await local.result?.(request);
    const real = emulator && (await emulate(emulation, emulator).catch(toStandIn));
    const success: Success = { ok: true, physicalId: standInId, attributes, noEcho: false, ...result, ...real };
    local.put?.({ ...request, physicalId: success.physicalId });

    // A rollback meets the same gap in the emulator again, and its failure would get the stack stuck.
    if (success.standIn === undefined || this.settings.strict !== true || request.phase === 'rollback') return success;

    // With the ID, the rollback undoes what the emulator has done.
    const physicalId = real?.physicalId;
    return physicalId === undefined
      ? rejectOperation(success.standIn)
      : { ok: false, reason: success.standIn, physicalId, takenOver: success.takenOver };
  }

  private identity(request: ResourceRequest): Value | undefined {
    const { identity = ({ type, properties }) => findGivenName(type, properties) } = this.local;
    return identity(request);
  }

  private newId(request: ResourceRequest): string {
    if (this.local.newId !== undefined) return this.local.newId(request);
    const { type, properties, stack, logicalId } = request;
    const name = findGivenName(type, properties) ?? generateName(stack, logicalId, this.settings.ids.suffix());
    return toRef(type, name, stack);
  }
}
