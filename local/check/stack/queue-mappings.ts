/**
 * Finds the event source mapping that a handler may respond through. None runs locally, so the function that would
 * take the request from its queue is never invoked.
 *
 * https://docs.aws.amazon.com/lambda/latest/dg/with-sqs.html
 */
import { StackEvent } from '../../cloudformation/events/stack-event';
import { ResourceOperation } from '../../cloudformation/resources/aws-resource';
import { toMembers, ValueObject } from '../../cloudformation/template/value';

export const MAPPING_TYPE = 'AWS::Lambda::EventSourceMapping';

/** Captures the name. A template's mapping has a topic as its source if SAM would create the queue between them. */
const QUEUE_OR_TOPIC = /^arn:[^:]+:(?:sqs|sns):[^:]*:[^:]*:([^:]+)$/;

export class QueueMappings {
  /** The resources of all deployed stacks, except custom resources. */
  private readonly resources: ResourceOperation[] = [];

  observe(resource: ResourceOperation): void {
    if (resource.operation === 'Create') this.resources.push(resource);
  }

  /**
   * @param values what the handler gets: the resource's properties, and the variables of its functions
   * @returns the logical ID of a mapping whose queue they name, directly or through a topic
   */
  find(values: readonly object[], events: readonly StackEvent[]): string | undefined {
    // A queue's URL and its ARN both end in its name.
    const words = new Set(JSON.stringify(values).split(/[^\w.-]+/));
    const isNamed = (arn: unknown): boolean => {
      const [, name] = QUEUE_OR_TOPIC.exec(String(arn)) ?? [];
      return name !== undefined && words.has(name);
    };

    const subscriptions = this.resources.flatMap((resource) => listSubscriptions(resource, events));
    const endpoints = subscriptions.filter(({ TopicArn }) => isNamed(TopicArn)).map(({ Endpoint }) => Endpoint);

    const isReached = ({ EventSourceArn: arn }: ValueObject): boolean =>
      arn !== undefined && (isNamed(arn) || endpoints.includes(arn));
    return this.resources.find(({ type, properties }) => type === MAPPING_TYPE && isReached(properties))?.logicalId;
  }
}

function listSubscriptions(resource: ResourceOperation, events: readonly StackEvent[]): readonly ValueObject[] {
  const { type, stackName, logicalId, properties } = resource;
  if (type === 'AWS::SNS::Subscription') return [properties];
  if (type !== 'AWS::SNS::Topic') return [];

  const own = events.filter((event) => event.stackName === stackName && event.logicalId === logicalId);
  const TopicArn = own.at(-1)?.physicalId ?? '';
  return [properties.Subscription ?? []].flat().map((subscription) => ({ ...toMembers(subscription), TopicArn }));
}
