/**
 * Adds the event source mappings of an extract's queues to it, so that the check knows of them.
 *
 * A mapping does not run locally. So it keeps only its source, and brings in no function, parameter or condition.
 */
import { listNames, listObjects } from './extract';
import { SAM_FUNCTION_TYPE } from './functions';
import { MAPPING_TYPE } from '../../check/stack/queue-mappings';
import { toMembers, Value, ValueObject } from '../../cloudformation/template/value';

type Mapping = readonly [logicalId: string, source: Value | undefined];

export function addQueueMappings(extract: ValueObject, template: ValueObject): ValueObject {
  const resources: Record<string, Value> = { ...toMembers(extract.Resources) };
  const mappings = Object.entries(toMembers(template.Resources)).flatMap(([id, value]) =>
    listMappings(id, toMembers(value)),
  );

  for (const [id, source] of mappings) {
    for (const name of listObjects(source).flatMap(listNames)) {
      const { Type, Condition } = toMembers(resources[name]);
      if (Type !== 'AWS::SQS::Queue' && Type !== 'AWS::SNS::Topic') continue;

      const EventSourceArn: Value = Type === 'AWS::SQS::Queue' ? { 'Fn::GetAtt': [name, 'Arn'] } : { Ref: name };
      resources[id] ??= { Type: MAPPING_TYPE, ...(Condition ? { Condition } : {}), Properties: { EventSourceArn } };
    }
  }

  return { ...extract, Resources: resources };
}

/** https://docs.aws.amazon.com/serverless-application-model/latest/developerguide/sam-property-function-eventsource.html */
function listMappings(id: string, { Type, Properties }: ValueObject): readonly Mapping[] {
  const { EventSourceArn, Events } = toMembers(Properties);
  if (Type === MAPPING_TYPE) return [[id, EventSourceArn]];
  if (Type !== SAM_FUNCTION_TYPE) return [];

  return Object.entries(toMembers(Events)).flatMap(([name, event]): readonly Mapping[] => {
    const { Queue, Topic, SqsSubscription = false } = toMembers(toMembers(event).Properties);
    if (toMembers(event).Type === 'SQS') return [[id + name, Queue]];
    return SqsSubscription === false ? [] : [[`${id}${name}EventSourceMapping`, Topic]];
  });
}
