/**
 * Runs a `DeployTask` if its job can run locally. Otherwise the resource is a stand-in, with placeholders as outputs.
 *
 * | the job                | runs if                                                                 |
 * |------------------------|-------------------------------------------------------------------------|
 * | a function             | it is in a local stack, has no layers, and its runtime runs locally     |
 * | a state machine        | it is in a local stack, and all of its states and functions run locally |
 * | an ECS task or a build | its service has an endpoint of its own                                  |
 *
 * An emulator for all services is not enough, because one without a container engine may never end a task or a build.
 */
import {
  Outcome,
  rejectOperation,
  ResourceDeletion,
  ResourceProvider,
  ResourceRequest,
  ResourceUpdate,
} from './resource-provider';
import { FunctionDefinition } from '../../lambda/function-definition';
import { findReasonNotToRun } from '../../lambda/runtimes/programs';
import { StateMachineDefinition } from '../../step-functions/execution';
import { listFunctions, listUnsupported } from '../../step-functions/unsupported';
import { ResourceState } from '../stack/stack-state';
import { StackIdentity } from '../template/template-scope';
import { toMembers, Value, ValueObject } from '../template/value';

export interface JobSettings {
  /** The variables that the user has set for every function. */
  readonly environment?: Readonly<Record<string, string>>;
  readonly strict?: boolean;
  findFunction(name: string): FunctionDefinition | undefined;
  findDefinition(stateMachineArn: string): StateMachineDefinition | undefined;
}

/** Marks the physical ID of a job that has never run, so that its next Update becomes a Create. */
export const JOB_STAND_IN = 'stand-in-for-job:';

const SERVICES: ReadonlyMap<unknown, { readonly jobs: string; readonly variable: string }> = new Map([
  ['container', { jobs: 'ECS tasks', variable: 'AWS_ENDPOINT_URL_ECS' }],
  ['build', { jobs: 'Builds', variable: 'AWS_ENDPOINT_URL_CODEBUILD' }],
]);

export class DeployTaskProvider implements ResourceProvider {
  public readonly updatesBackFromReplacement: boolean;

  constructor(
    private readonly real: ResourceProvider,
    private readonly settings: JobSettings,
  ) {
    this.updatesBackFromReplacement = real.updatesBackFromReplacement;
  }

  async create(request: ResourceRequest): Promise<Outcome> {
    const reason = this.checkJob(request);
    if (reason === undefined) return this.real.create(request);
    return this.useStandIn(request, JOB_STAND_IN + request.logicalId, reason);
  }

  async update(request: ResourceUpdate): Promise<Outcome> {
    const reason = this.checkJob(request);
    if (reason !== undefined) return this.useStandIn(request, request.physicalId, reason);
    return request.physicalId.startsWith(JOB_STAND_IN) ? this.real.create(request) : this.real.update(request);
  }

  async delete(request: ResourceDeletion): Promise<Outcome> {
    const { physicalId, properties } = request;
    const reason = this.checkJob(request);
    if (reason === undefined && !physicalId.startsWith(JOB_STAND_IN)) return this.real.delete(request);
    if (reason !== undefined && properties.runs === 'destroy') return this.useStandIn(request, physicalId, reason);
    return { ok: true, physicalId, attributes: {}, noEcho: false };
  }

  missingAttribute(resource: ResourceState, name: string, stack: StackIdentity): Value {
    return this.real.missingAttribute(resource, name, stack);
  }

  private useStandIn(request: ResourceRequest, physicalId: string, reason: string): Outcome {
    const standIn = `The job does not run. ${reason}`;
    if (this.settings.strict === true) return rejectOperation(standIn);
    return { ok: true, physicalId, attributes: createJobPlaceholders(request), noEcho: false, standIn };
  }

  /** Follows the table at the top of this file, and returns why the job cannot run. */
  private checkJob({ properties }: ResourceRequest): string | undefined {
    const { kind, functionArn, stateMachineArn } = toMembers(properties.job);
    if (typeof functionArn === 'string') return this.checkFunction(functionArn);
    if (typeof stateMachineArn === 'string') return this.checkStateMachine(stateMachineArn);
    const service = SERVICES.get(kind);
    if (service === undefined || service.variable in (this.settings.environment ?? {})) return undefined;
    return `${service.jobs} are not simulated. To send them to your own server, pass --env ${service.variable}=URL.`;
  }

  private checkFunction(name: string): string | undefined {
    const definition = this.settings.findFunction(name);
    if (definition === undefined) return `The function ${name} is not in a local stack.`;
    // Without the files below /opt, a job may find nothing to do, and succeed.
    const layers = `Function ${definition.functionName}: It has layers, and only their modules are loaded locally.`;
    return findReasonNotToRun(definition) ?? (definition.hasLayers === true ? layers : undefined);
  }

  private checkStateMachine(arn: string): string | undefined {
    const definition = this.settings.findDefinition(arn);
    if (definition === undefined) return `The state machine ${arn} is not in a local stack, or is a stand-in.`;
    const parts = listUnsupported(definition);
    if (parts.length > 0) return `These parts of its state machine are not supported locally: ${parts.join(', ')}.`;
    return listFunctions(definition).flatMap((name) => this.checkFunction(name) ?? [])[0];
  }
}

/** Returns the outputs of a job that does not run, each with its declared type. */
export function createJobPlaceholders({ logicalId, properties }: ResourceRequest): ValueObject {
  const outputs = Object.entries(toMembers(properties.outputTypes));
  return Object.fromEntries(outputs.map(([path, type]) => [path, createPlaceholder(`${logicalId}-${path}`, type)]));
}

/** @param type an `OutputType`. A response has numbers and booleans as strings, too. */
function createPlaceholder(name: string, type: Value): Value {
  if (type === 'number') return '1';
  if (type === 'boolean') return 'false';
  return type === 'string list' ? [name] : name;
}
