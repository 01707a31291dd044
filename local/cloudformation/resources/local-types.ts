/** The AWS resource types that are more than stand-ins: functions, topics and state machines run locally. */
import { LocalType } from './aws-resource';
import { DATABASE, SECRET_ATTACHMENT } from './databases';
import { Emulator } from './emulator/emulator';
import { FunctionSettings, createFunctionType } from './lambda-function';
import { LayerVersions } from './layer-versions';
import { arn as toResourceArn, functionArn } from './names';
import { ResourceRequest } from './resource-provider';
import { createStateMachineType } from './state-machine';
import { createWaitConditionTypes, WaitSettings } from './wait-conditions';
import { DEFAULT_ASYNC_CONFIGURATION } from '../../lambda/async-invocation';
import { AsyncInvokeConfiguration } from '../../lambda/function-definition';
import { Topics } from '../../sns/topics';
import { Functions, StateMachines } from '../protocol/ports';
import { isList, toMembers, ValueObject } from '../template/value';

export interface LocalTypeSettings extends FunctionSettings, WaitSettings {
  readonly stateMachines: StateMachines;
  readonly topics: Topics;
  readonly emulator?: Emulator;
}

export function createLocalTypes(settings: LocalTypeSettings): ReadonlyMap<string, LocalType> {
  const { functions, stateMachines, topics, emulator } = settings;
  const { condition, handle } = createWaitConditionTypes(settings);
  const layers = new LayerVersions(settings.code);

  return new Map<string, LocalType>([
    ['AWS::CloudFormation::WaitCondition', condition],
    ['AWS::CloudFormation::WaitConditionHandle', handle],
    ['AWS::ECS::TaskDefinition', createTaskDefinitionType()],
    ['AWS::Lambda::Function', createFunctionType(settings, layers)],
    ['AWS::Lambda::LayerVersion', createLayerVersionType(layers)],
    ['AWS::Lambda::EventInvokeConfig', createEventInvokeConfigType(functions)],
    // `Ref` is the qualified ARN. Every qualifier runs the function's newest code.
    ['AWS::Lambda::Alias', { identity: toAliasArn, newId: toAliasArn }],
    ['AWS::Lambda::Version', createNumberedType(resolveFunctionArn, resolveFunctionArn)],
    [
      'AWS::Lambda::EventSourceMapping',
      {
        result: async () => ({ standIn: 'Event source mappings do not run locally, so the function is not invoked.' }),
      },
    ],
    ['AWS::RDS::DBCluster', DATABASE],
    ['AWS::RDS::DBInstance', DATABASE],
    ['AWS::SecretsManager::SecretTargetAttachment', SECRET_ATTACHMENT],
    [
      'AWS::Serverless::Application',
      { result: async () => ({ standIn: "SAM applications, such as a secret's rotation, do not run locally." }) },
    ],
    // Only subscriptions with the `lambda` protocol receive messages.
    [
      'AWS::SNS::Topic',
      {
        put: ({ physicalId, properties: { Subscription: own = [] } }) => {
          const functionArns = isList(own) ? own.flatMap((entry) => findSubscriber(toMembers(entry)) ?? []) : [];
          topics.put(physicalId, functionArns);
        },
        remove: ({ physicalId }) => topics.delete(physicalId),
      },
    ],
    [
      'AWS::SNS::Subscription',
      {
        identity: ({ properties: { TopicArn: topic, Endpoint: endpoint, Protocol: protocol } }) =>
          [topic, endpoint, protocol].map(String),
        newId: ({ properties }) => {
          const { TopicArn: topic, Protocol: protocol } = properties;
          if (typeof topic !== 'string') throw new Error('TopicArn must be the ARN of a topic.');
          const endpoint = findSubscriber(properties);
          return endpoint === undefined ? `${topic}:${String(protocol)}` : topics.subscribe(topic, endpoint);
        },
        put: ({ physicalId, properties }) => {
          const subscribed = findSubscriber(properties);
          if (subscribed !== undefined) topics.subscribe(String(properties.TopicArn), subscribed, physicalId);
        },
        remove: ({ physicalId }) => topics.unsubscribe(physicalId),
        result: async ({ properties }) =>
          emulator === undefined || findSubscriber(properties) !== undefined
            ? {}
            : { standIn: 'Subscriptions are not created in the emulator, so the endpoint receives no messages.' },
      },
    ],
    ['AWS::StepFunctions::StateMachine', createStateMachineType(stateMachines, settings.code)],
  ]);
}

/** Returns the function of a subscription with the `lambda` protocol. */
function findSubscriber({ Protocol: protocol, Endpoint: endpoint }: ValueObject): string | undefined {
  return protocol === 'lambda' && typeof endpoint === 'string' ? endpoint : undefined;
}

/** Returns the ARN of the function that the `FunctionName` property names. */
function resolveFunctionArn({ properties: { FunctionName: name }, stack }: ResourceRequest): string {
  if (typeof name !== 'string') throw new Error('FunctionName must be the name or the ARN of a function.');
  return functionArn(name, stack);
}

function toAliasArn(request: ResourceRequest): string {
  return `${resolveFunctionArn(request)}:${String(request.properties.Name)}`;
}

/**
 * Every change except to the tags registers a new revision, and `Ref` is its ARN.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-ecs-taskdefinition.html
 */
function createTaskDefinitionType(): LocalType {
  const toFamilyArn = ({ properties: { Family: family }, logicalId, stack }: ResourceRequest): string =>
    toResourceArn('AWS::ECS::TaskDefinition', String(family ?? `${stack.stackName}-${logicalId}`), stack);
  return createNumberedType(toFamilyArn, ({ properties }) => ({ ...properties, Tags: [] }));
}

/** Every change publishes a new version, and `Ref` is its ARN. Without a name, the layer has that of its logical ID. */
function createLayerVersionType(layers: LayerVersions): LocalType {
  const toLayerArn = ({ properties: { LayerName: name }, logicalId, stack }: ResourceRequest): string =>
    toResourceArn('AWS::Lambda::LayerVersion', String(name ?? logicalId), stack);
  const numbered = createNumberedType(toLayerArn, ({ properties }) => properties);

  return {
    ...numbered,
    put: (version) => {
      numbered.put?.(version);
      layers.put(version);
    },
  };
}

/** A type whose IDs are an ARN, a colon and a number that counts up. */
function createNumberedType(toArn: (request: ResourceRequest) => string, identity: LocalType['identity']): LocalType {
  /** The latest number for each ARN. */
  const published = new Map<string, number>();
  return {
    identity,
    newId: (request) => {
      const arn = toArn(request);
      // The number is taken at once, because resources with the same name may be created at the same time.
      const number = (published.get(arn) ?? 0) + 1;
      published.set(arn, number);
      return `${arn}:${number}`;
    },
    put: ({ physicalId }) => {
      const [, arn = '', number] = /^(.*):(\d+)$/.exec(physicalId) ?? [];
      published.set(arn, Math.max(published.get(arn) ?? 0, Number(number)));
    },
  };
}

/**
 * Retries and destinations of asynchronous invocations.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-lambda-eventinvokeconfig.html
 */
function createEventInvokeConfigType(functions: Functions): LocalType {
  const toQualifiedArn = (request: ResourceRequest): string => {
    const { Qualifier: qualifier } = request.properties;
    const arn = resolveFunctionArn(request);
    return typeof qualifier === 'string' && qualifier !== '$LATEST' ? `${arn}:${qualifier}` : arn;
  };

  return {
    identity: toQualifiedArn,
    put: (thing) => {
      functions.putAsyncConfiguration(toQualifiedArn(thing), parseAsyncConfiguration(thing.properties));
    },
    remove: (thing) => functions.removeAsyncConfiguration(toQualifiedArn(thing)),
  };
}

function parseAsyncConfiguration(properties: ValueObject): AsyncInvokeConfiguration {
  const destination = (key: 'OnSuccess' | 'OnFailure'): string | undefined => {
    const { Destination: arn } = toMembers(toMembers(properties.DestinationConfig)[key]);
    return typeof arn === 'string' ? arn : undefined;
  };

  const { maximumRetryAttempts, maximumEventAgeSeconds } = DEFAULT_ASYNC_CONFIGURATION;
  return {
    maximumRetryAttempts: Number(properties.MaximumRetryAttempts ?? maximumRetryAttempts),
    maximumEventAgeSeconds: Number(properties.MaximumEventAgeInSeconds ?? maximumEventAgeSeconds),
    onSuccess: destination('OnSuccess'),
    onFailure: destination('OnFailure'),
  };
}
