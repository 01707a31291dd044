/**
 * Decides whether the job of a `DeployTask` can run locally. Otherwise it is a stand-in, with placeholders as outputs.
 *
 * | the job                | runs if                                                                 |
 * |------------------------|-------------------------------------------------------------------------|
 * | a function             | it is in a local stack, has no layers, and its runtime runs locally     |
 * | a state machine        | it is in a local stack, and all of its states and functions run locally |
 * | an ECS task or a build | its service has an endpoint of its own                                  |
 *
 * An emulator for all services is not enough, because one without a container engine may never end a task or a build.
 */
import { ResourceRequest } from './resource-provider';
import { FunctionDefinition } from '../../lambda/function-definition';
import { findReasonNotToRun } from '../../lambda/runtimes/programs';
import { StateMachineDefinition } from '../../step-functions/execution';
import { listFunctions, listUnsupported } from '../../step-functions/unsupported';
import { toMembers, Value, ValueObject } from '../template/value';

export interface JobSettings {
  /** The variables that the user has set for every function. */
  readonly environment?: Readonly<Record<string, string>>;
  findFunction(name: string): FunctionDefinition | undefined;
  findDefinition(stateMachineArn: string): StateMachineDefinition | undefined;
}

const SERVICES: ReadonlyMap<unknown, { readonly jobs: string; readonly variable: string }> = new Map([
  ['container', { jobs: 'ECS tasks', variable: 'AWS_ENDPOINT_URL_ECS' }],
  ['build', { jobs: 'Builds', variable: 'AWS_ENDPOINT_URL_CODEBUILD' }],
]);

/** Follows the table at the top of this file, and returns why the job cannot run. */
export function findJobObstacle({ properties }: ResourceRequest, settings: JobSettings): string | undefined {
  const { kind, functionArn, stateMachineArn } = toMembers(properties.job);
  if (typeof functionArn === 'string') return checkFunction(functionArn, settings);
  if (typeof stateMachineArn === 'string') return checkStateMachine(stateMachineArn, settings);

  const service = SERVICES.get(kind);
  if (service === undefined || service.variable in (settings.environment ?? {})) return undefined;
  return `${service.jobs} are not simulated. To send them to your own server, pass --env ${service.variable}=URL.`;
}

function checkFunction(name: string, settings: JobSettings): string | undefined {
  const definition = settings.findFunction(name);
  if (definition === undefined) return `The function ${name} is not in a local stack.`;

  // Without the files below /opt, a job may find nothing to do, and succeed.
  const layers = `Function ${definition.functionName}: It has layers, and only their modules are loaded locally.`;
  return findReasonNotToRun(definition) ?? (definition.hasLayers === true ? layers : undefined);
}

function checkStateMachine(arn: string, settings: JobSettings): string | undefined {
  const definition = settings.findDefinition(arn);
  if (definition === undefined) return `The state machine ${arn} is not in a local stack, or is a stand-in.`;

  const parts = listUnsupported(definition);
  if (parts.length > 0) return `These parts of its state machine are not supported locally: ${parts.join(', ')}.`;
  return listFunctions(definition).flatMap((name) => checkFunction(name, settings) ?? [])[0];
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
