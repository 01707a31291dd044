/** What AWS's own types do here, besides being there: functions, topics and state machines run. */
import { LocalType } from './aws-resource';
import { FunctionSettings, lambdaFunction } from './lambda-function';
import { functionArn } from './names';
import { ResourceRequest } from './resource-provider';
import { waitConditions, WaitSettings } from './wait-conditions';
import { DEFAULT_ASYNC_CONFIGURATION } from '../../lambda/async-invocation';
import { AsyncInvokeConfiguration } from '../../lambda/function-definition';
import { Topics } from '../../sns/topics';
import { Functions, StateMachines } from '../protocol/ports';
import { isList, membersOf, ValueObject } from '../template/value';

export interface LocalTypeSettings extends FunctionSettings, WaitSettings {
  readonly stateMachines: StateMachines;
  readonly topics: Topics;
}

export function localTypes(settings: LocalTypeSettings): ReadonlyMap<string, LocalType> {
  const { functions, stateMachines, topics } = settings;
  const { condition, handle } = waitConditions(settings);
  return new Map<string, LocalType>([
    ['AWS::CloudFormation::WaitCondition', condition],
    ['AWS::CloudFormation::WaitConditionHandle', handle],
    ['AWS::Lambda::Function', lambdaFunction(settings)],
    ['AWS::Lambda::EventInvokeConfig', eventInvokeConfig(functions)],
    // `Ref` is the qualified ARN. Every qualifier runs the function's newest code.
    ['AWS::Lambda::Alias', { identity: aliasArn, newId: aliasArn }],
    ['AWS::Lambda::Version', version()],
    [
      'AWS::Lambda::EventSourceMapping',
      {
        result: async () => ({ standIn: 'event source mappings do not run here: nothing calls its function' }),
      },
    ],
    // Other protocols than that of functions receive nothing.
    [
      'AWS::SNS::Topic',
      {
        put: ({ physicalId, properties: { Subscription: own = [] } }) => {
          const functionArns = isList(own) ? own.flatMap((entry) => subscriber(membersOf(entry)) ?? []) : [];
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
          if (typeof topic !== 'string') throw new Error('TopicArn: expected the ARN of a topic');
          const endpoint = subscriber(properties);
          return endpoint === undefined ? `${topic}:${String(protocol)}` : topics.subscribe(topic, endpoint);
        },
        put: ({ physicalId, properties }) => {
          const subscribed = subscriber(properties);
          if (subscribed !== undefined) topics.subscribe(String(properties.TopicArn), subscribed, physicalId);
        },
        remove: ({ physicalId }) => topics.unsubscribe(physicalId),
      },
    ],
    [
      'AWS::StepFunctions::StateMachine',
      {
        // Definitions that lie elsewhere belong to state machines that nobody starts here.
        put: ({ physicalId, properties: { DefinitionString: definition } }) => {
          if (typeof definition === 'string') stateMachines.put(physicalId, definition);
        },
        remove: ({ physicalId }) => stateMachines.remove(physicalId),
      },
    ],
  ]);
}

/** The function that a subscription is for. */
function subscriber({ Protocol: protocol, Endpoint: endpoint }: ValueObject): string | undefined {
  return protocol === 'lambda' && typeof endpoint === 'string' ? endpoint : undefined;
}

/** ARN of the function that a `FunctionName` property means. */
function namedFunction({ properties: { FunctionName: name }, stack }: ResourceRequest): string {
  if (typeof name !== 'string') throw new Error('FunctionName: expected a name or an ARN');
  return functionArn(name, stack);
}

function aliasArn(request: ResourceRequest): string {
  return `${namedFunction(request)}:${String(request.properties.Name)}`;
}

function version(): LocalType {
  /** Newest versions, by function. */
  const published = new Map<string, number>();
  return {
    identity: namedFunction,
    newId: (request) => `${namedFunction(request)}:${(published.get(namedFunction(request)) ?? 0) + 1}`,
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
function eventInvokeConfig(functions: Functions): LocalType {
  const qualifiedArn = (request: ResourceRequest): string => {
    const { Qualifier: qualifier } = request.properties;
    const arn = namedFunction(request);
    return typeof qualifier === 'string' && qualifier !== '$LATEST' ? `${arn}:${qualifier}` : arn;
  };
  return {
    identity: qualifiedArn,
    put: (thing) => {
      functions.putAsyncConfiguration(qualifiedArn(thing), asyncConfiguration(thing.properties));
    },
    remove: (thing) => functions.removeAsyncConfiguration(qualifiedArn(thing)),
  };
}

function asyncConfiguration(properties: ValueObject): AsyncInvokeConfiguration {
  const destination = (key: 'OnSuccess' | 'OnFailure'): string | undefined => {
    const { Destination: arn } = membersOf(membersOf(properties.DestinationConfig)[key]);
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
