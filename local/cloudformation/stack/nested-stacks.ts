/**
 * `AWS::CloudFormation::Stack`: stacks as resources of another stack.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/using-cfn-nested-stacks.html
 *
 * A nested stack goes forward, back and away when its parent does. What an update leaves to be deleted waits until its root cleans up.
 * Failure rules are not asked about it: it fails by what is in it.
 */
import { createResources } from './create-stack';
import { deleteStack, Retains, retainsByPolicy } from './delete-stack';
import { checkUpdate } from './descriptions';
import { StackOperation } from './operation';
import { refusedOutputs } from './outputs';
import { checkChangedTypes, isSamePlan, Plan, PlanSource } from './plan';
import { cleanUpRollback, restoreResources } from './roll-back-update';
import { planNow, SsmSource } from './ssm-parameters';
import { isPaused, newStack, ResourceState, StackState, UnfinishedUpdate } from './stack-state';
import { StackIdentity } from './template-scope';
import { cleanUpUpdate, updateResources } from './update-stack';
import { messageOf } from '../../json';
import { AssemblyFolder, publishedFiles, readTemplate } from '../assembly/cloud-assembly';
import { Ids } from '../protocol/ports';
import {
  Outcome,
  refused,
  ResourceDeletion,
  ResourceProvider,
  ResourceRequest,
  ResourceUpdate,
} from '../resources/resource-provider';
import { scalarText } from '../template/stringify';
import { isObject, isScalar, UnavailableValueError, ValueObject } from '../template/value';

/** What nested stacks need of the engine, for one operation on a root. */
export interface NestedStackSettings extends SsmSource {
  /** Every stack, by name. */
  readonly stacks: Map<string, StackState>;
  readonly ids: Ids;
  /** Things that a continued rollback leaves as they are, as `NestedStackName.LogicalId`. */
  readonly skipped: readonly string[];
  readonly disableRollback: boolean;
  operation(stack: StackState): StackOperation;
}

/** https://docs.aws.amazon.com/AWSCloudFormation/latest/APIReference/API_CreateStack.html */
const MAX_STACK_NAME_LENGTH = 128;

export class NestedStackProvider implements ResourceProvider {
  public readonly updatesBackFromReplacement = false;
  /** IDs of stacks that are deleted because their creation is rolled back. */
  private readonly uncreated = new Set<string>();

  constructor(private readonly settings: NestedStackSettings) {}

  async create(request: ResourceRequest): Promise<Outcome> {
    const identity = this.newIdentity(request);
    const plan = await this.plan(identity, request).catch(messageOf);
    if (typeof plan === 'string') return refused(plan);
    const child = newStack(identity, plan, request.stack.stackId);
    this.settings.stacks.set(child.stackName, child);
    const operation = this.settings.operation(child);
    const failure = await createResources(operation, request.cancelled);
    if (failure === undefined) return done(child);
    operation.stackStatus('CREATE_FAILED', failure.stackReason);
    // https://github.com/aws-quickstart/quickstart-hashicorp-consul/issues/69
    return {
      ok: false,
      reason: `Embedded stack ${child.stackId} was not successfully created: ${failure.stackReason}`,
      physicalId: child.stackId,
    };
  }

  async update(request: ResourceUpdate): Promise<Outcome> {
    const { cancelled, physicalId, phase } = request;
    const child = this.existing(physicalId);
    if (child === undefined) return refused(`Stack with id ${physicalId} does not exist`);
    if (phase === 'rollback') return child.update === undefined ? done(child) : this.rollBack(child, child.update);
    const plan = await this.plan(child, request, child).catch(messageOf);
    if (typeof plan === 'string') return refused(plan);
    if (!isPaused(child) && isSamePlan(child.plan, plan)) return done(child);
    const operation = this.settings.operation(child);
    const { failure } = await updateResources(operation, plan, cancelled);
    if (failure === undefined) return done(child);
    const status = this.settings.disableRollback ? 'UPDATE_FAILED' : 'UPDATE_ROLLBACK_IN_PROGRESS';
    operation.stackStatus(status, failure.stackReason);
    return notUpdated(child);
  }

  async delete({ physicalId, phase, logicalId, stack }: ResourceDeletion): Promise<Outcome> {
    const child = this.existing(physicalId);
    const gone: Outcome = { ok: true, physicalId, attributes: {}, noEcho: false };
    if (child === undefined) return gone;
    const refusal = refusedOutputs(child, this.settings.stacks.values());
    const isNew =
      phase === 'rollback' ||
      this.uncreated.has(stack.stackId) ||
      this.existing(stack.stackId)?.update?.created.has(logicalId) === true;
    if (isNew) this.uncreated.add(physicalId);
    // `RetainExceptOnCreate` keeps nothing that was created since the last stable state.
    const retains: Retains = isNew ? (policy) => policy === 'Retain' : retainsByPolicy;
    const failure = refusal ?? (await deleteStack(this.settings.operation(child), { phase, retains }));
    if (failure === undefined) return gone;
    // https://github.com/aws-ia/taskcat/issues/414
    return {
      ok: false,
      reason: `Embedded stack ${physicalId} was not successfully deleted: ${refusal ?? child.statusReason ?? failure}`,
    };
  }

  missingAttribute({ physicalId }: ResourceState, name: string): never {
    throw new UnavailableValueError(`Output '${name.replace(/^Outputs\./, '')}' not found in stack '${physicalId}'`);
  }

  awaitsCleanUp(stackId: string): boolean {
    return this.existing(stackId)?.status.endsWith('_COMPLETE_CLEANUP_IN_PROGRESS') === true;
  }

  async cleanUp(stackId: string): Promise<void> {
    const child = this.existing(stackId);
    if (child?.update === undefined) return;
    const operation = this.settings.operation(child);
    if (child.status === 'UPDATE_COMPLETE_CLEANUP_IN_PROGRESS') await cleanUpUpdate(operation, child.update);
    else await cleanUpRollback(operation, child.update);
  }

  /** @param before the stack that is updated @throws for what CloudFormation would refuse */
  private async plan(identity: StackIdentity, request: ResourceRequest, before?: StackState): Promise<Plan> {
    if (before !== undefined) checkUpdate(before, this.settings.disableRollback);
    const plan = await planNow(identity, nestedSource(request.properties, request.folder), this.settings);
    if (before !== undefined) checkChangedTypes(before.resources, plan);
    return plan;
  }

  private async rollBack(child: StackState, update: UnfinishedUpdate): Promise<Outcome> {
    const operation = this.settings.operation(child);
    // A nested stack that failed by itself said so already.
    if (child.status !== 'UPDATE_ROLLBACK_IN_PROGRESS') operation.stackStatus('UPDATE_ROLLBACK_IN_PROGRESS');
    const prefix = `${child.stackName}.`;
    const skipped = this.settings.skipped.filter((id) => id.startsWith(prefix)).map((id) => id.slice(prefix.length));
    const failure = await restoreResources(operation, update, skipped);
    return failure === undefined ? done(child) : notUpdated(child);
  }

  private newIdentity({ stack: parent, logicalId }: ResourceRequest): StackIdentity {
    const { region, accountId, stackName: parentName, stackId: parentId } = parent;
    const { ids } = this.settings;
    const suffix = ids.suffix();
    const stackName = `${`${parentName}-${logicalId}`.slice(0, MAX_STACK_NAME_LENGTH - suffix.length - 1)}-${suffix}`;
    return {
      region,
      accountId,
      stackName,
      stackId: `${parentId.slice(0, parentId.indexOf(':stack/'))}:stack/${stackName}/${ids.uuid()}`,
    };
  }

  private existing(stackId: string): StackState | undefined {
    return [...this.settings.stacks.values()].find(
      (stack) => stack.stackId === stackId && stack.status !== 'DELETE_COMPLETE',
    );
  }
}

/** `Fn::GetAtt` reads `Outputs.<name>`. */
function done({ stackId, outputs }: StackState): Outcome {
  const attributes = Object.fromEntries([...outputs].map(([name, { value }]) => [`Outputs.${name}`, value]));
  return { ok: true, physicalId: stackId, attributes, noEcho: false };
}

function notUpdated({ stackId, status, statusReason = '' }: StackState): Outcome {
  return {
    ok: false,
    reason: `Embedded stack ${stackId} was not successfully updated. Currently in ${status} with reason: ${statusReason}`,
    physicalId: stackId,
  };
}

/**
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-cloudformation-stack.html
 *
 * @param properties of the `AWS::CloudFormation::Stack`, evaluated in the parent
 * @param folder of the parent
 * @throws for properties that CloudFormation would refuse
 */
export function nestedSource(
  { TemplateURL: url, Parameters: given = {} }: ValueObject,
  folder: AssemblyFolder,
): PlanSource {
  if (typeof url !== 'string') throw new Error('TemplateURL: expected a string');
  if (!isObject(given)) throw new Error('Parameters: expected an object of strings');
  const parameters = Object.fromEntries(
    Object.entries(given).map(([name, value]) => {
      if (!isScalar(value))
        throw new Error(`Parameters.${name}: expected a string; join the members of a list with commas`);
      return [name, scalarText(value)];
    }),
  );
  return { template: publishedTemplate(url, folder), folder, parameters };
}

/** Bucket and region of the URL do not count, the object key does. @throws for a URL that no asset manifest knows */
function publishedTemplate(url: string, { directory }: AssemblyFolder): unknown {
  const published = publishedFiles(directory).find(({ objectKey }) => url.endsWith(`/${objectKey}`));
  if (published !== undefined) return readTemplate({ directory, templateFile: published.path });
  throw new Error(
    `TemplateURL: no asset manifest in "${directory}" has a file asset that is published as "${url}"; ` +
      'only templates of the assembly itself run locally',
  );
}
