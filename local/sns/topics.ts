/**
 * Topics on this machine: what is published to one is handed to every function that is subscribed.
 *
 * https://docs.aws.amazon.com/sns/latest/api/API_Publish.html
 */
import { messageOf } from '../json';

/** Most bytes of a message. */
const MAX_MESSAGE_BYTES = 262_144;

/** A message on its way to a subscribed function, as a fault may look at it. */
export interface TopicDelivery {
  readonly topicArn: string;
  readonly subscriptionArn: string;
  readonly functionArn: string;

  /** The same for every subscription, and every delivery, of one message. */
  readonly messageId: string;

  /** The message; a request of CloudFormation holds a `ResponseURL`, which is a secret. */
  readonly message: string;
}

/** What goes wrong between a topic and a function. */
export interface TopicFaults {
  /**
   * When a message is delivered besides the first time, each in milliseconds after it: SNS delivers at least
   * once. Every delivery carries the same message id, and is an invocation of its own.
   *
   * @default - once is enough
   * @see https://docs.aws.amazon.com/sns/latest/dg/http-notification-json.html (`MessageId`)
   */
  readonly redeliveries?: (delivery: TopicDelivery) => readonly number[];

  /**
   * How an attempt to hand the message to Lambda fails. `server-error` = Lambda is not available: SNS tries
   * again, in its own time. `client-error` = the function is gone, or SNS may not invoke it any more: SNS
   * gives the message up. `attempt` is 1 at first.
   *
   * @default - Lambda takes every message, except for a function that does not exist, which is a client error
   * @see https://docs.aws.amazon.com/sns/latest/dg/sns-dead-letter-queues.html
   */
  readonly failure?: (delivery: TopicDelivery, attempt: number) => 'client-error' | 'server-error' | undefined;
}

/** How topics are played. */
export interface TopicOptions {
  /**
   * How long a message waits after each server error, in milliseconds; it is given up when they are used up.
   *
   * @default - SNS's own policy for Lambda: three times at once, twice after a second, ten times after 1 to
   * 20 seconds, then every 20 seconds for 23 days
   * @see https://docs.aws.amazon.com/sns/latest/dg/sns-message-delivery-retries.html
   */
  readonly retryDelaysMs?: Iterable<number>;

  /**
   * What goes wrong between topics and functions on purpose.
   *
   * @default - nothing
   */
  readonly faults?: TopicFaults;

  /**
   * Told of every message that is given up, and why. Who waits for its effect waits in vain: there is no
   * dead-letter queue.
   *
   * @default - nobody is told
   */
  readonly onGivenUp?: (delivery: TopicDelivery, reason: string) => void;
}

/** What topics need of their surroundings. */
export interface TopicDependencies {
  readonly options: TopicOptions;
  now(): Date;
  uuid(): string;

  /** Queues an event for a function. @throws when there is no such function */
  invokeAsync(functionArn: string, event: unknown): void;

  /** Rejects when everything closes. */
  sleep(ms: number): Promise<void>;
}

export class Topics {
  /** Subscriptions that are part of the topic itself, by its ARN: their ARNs by function. */
  private readonly topics = new Map<string, ReadonlyMap<string, string>>();
  /** Function ARN by subscription ARN. */
  private readonly subscriptions = new Map<string, string>();

  constructor(private readonly deps: TopicDependencies) {}

  /** Makes the topic, or changes which functions it subscribes by itself. */
  put(topicArn: string, functionArns: readonly string[] = []): void {
    const before = this.topics.get(topicArn) ?? new Map<string, string>();
    const now = new Map(
      functionArns.map((functionArn) => [
        functionArn,
        before.get(functionArn) ?? this.subscribe(topicArn, functionArn),
      ]),
    );
    for (const [functionArn, subscriptionArn] of before) {
      if (!now.has(functionArn)) this.unsubscribe(subscriptionArn);
    }
    this.topics.set(topicArn, now);
  }

  /** Every subscription goes with it. */
  delete(topicArn: string): void {
    this.topics.delete(topicArn);
    for (const [subscriptionArn] of this.subscribedTo(topicArn)) this.unsubscribe(subscriptionArn);
  }

  /** @param arn that the subscription has in a loaded state @returns the one that it has */
  subscribe(topicArn: string, functionArn: string, arn = `${topicArn}:${this.deps.uuid()}`): string {
    this.subscriptions.set(arn, functionArn);
    return arn;
  }

  unsubscribe(subscriptionArn: string): void {
    this.subscriptions.delete(subscriptionArn);
  }

  /**
   * Hands the message to every function that is subscribed; without one it is lost, as in AWS.
   *
   * @throws what SNS refuses: a topic that does not exist, a FIFO topic, a message that is too long
   */
  publish(topicArn: string, subject: string, message: string): void {
    const subscribed = this.subscribedTo(topicArn);
    // A topic that was made elsewhere is known by its subscriptions.
    if (!this.topics.has(topicArn) && subscribed.length === 0) throw new Error('NotFound: Topic does not exist');
    if (topicArn.endsWith('.fifo'))
      throw new Error('InvalidParameter: Invalid parameter: The MessageGroupId parameter is required for FIFO topics');
    if (Buffer.byteLength(message) > MAX_MESSAGE_BYTES)
      throw new Error('InvalidParameter: Invalid parameter: Message too long');
    const [messageId, publishedAt] = [this.deps.uuid(), this.deps.now()];
    for (const [subscriptionArn, functionArn] of subscribed) {
      const delivery: TopicDelivery = { topicArn, subscriptionArn, functionArn, messageId, message };
      const invoke = () => this.deps.invokeAsync(functionArn, notification(delivery, subject, publishedAt));
      // What still waits when everything closes is dropped.
      deliver(delivery, { ...this.deps.options, invoke, sleep: this.deps.sleep }).catch(() => undefined);
    }
  }

  private subscribedTo(topicArn: string): readonly (readonly [subscriptionArn: string, functionArn: string])[] {
    // The ARN of a subscription is that of its topic, and an id.
    return [...this.subscriptions].filter(([arn]) => arn.slice(0, arn.lastIndexOf(':')) === topicArn);
  }
}

export interface DeliveryDependencies extends TopicOptions, Pick<TopicDependencies, 'sleep'> {
  /** Hands the message to Lambda. @throws when the function does not exist */
  invoke(delivery: TopicDelivery): void;
}

/**
 * Every delivery of a message to a function: the first one, and those that come again. Resolves when all are
 * done with.
 *
 * https://docs.aws.amazon.com/sns/latest/dg/sns-message-delivery-retries.html
 */
export async function deliver(delivery: TopicDelivery, deps: DeliveryDependencies): Promise<void> {
  const again = deps.faults?.redeliveries?.(delivery) ?? [];
  const later = async (ms: number): Promise<void> => deps.sleep(ms).then(async () => attempt(delivery, deps));
  await Promise.all([attempt(delivery, deps), ...again.map(later)]);
}

/** The first try is made at once, within this call. */
async function attempt(delivery: TopicDelivery, deps: DeliveryDependencies): Promise<void> {
  const delays = (deps.retryDelaysMs ?? policyForLambda())[Symbol.iterator]();
  for (let tries = 1; ; tries += 1) {
    const failure = deps.faults?.failure?.(delivery, tries) ?? handOver(delivery, deps);
    if (failure === undefined) return;
    if (failure !== 'server-error') return deps.onGivenUp?.(delivery, failure);
    const next = delays.next();
    if (next.done === true) return deps.onGivenUp?.(delivery, `${failure} ${tries} times`);
    await deps.sleep(next.value);
  }
}

/** @returns why Lambda does not take the message: the error is the sender's, and would be the same again */
function handOver(delivery: TopicDelivery, { invoke }: DeliveryDependencies): string | undefined {
  try {
    invoke(delivery);
    return undefined;
  } catch (error) {
    return `client-error: ${messageOf(error)}`;
  }
}

/** What SNS waits between tries, without its jitter, in milliseconds. */
export function* policyForLambda(): Generator<number, void> {
  yield* [0, 0, 0, 1000, 1000];
  // From 1 to 20 seconds, each longer by the same factor.
  for (let tries = 0; tries < 10; tries += 1) yield Math.round(1000 * 20 ** (tries / 9));
  for (let tries = 0; tries < 100_000; tries += 1) yield 20_000;
}

/**
 * What a subscribed function gets: one record, since SNS hands messages over one by one.
 *
 * https://docs.aws.amazon.com/lambda/latest/dg/with-sns.html (the event),
 * https://docs.aws.amazon.com/sns/latest/dg/http-notification-json.html (its members)
 */
function notification(delivery: TopicDelivery, subject: string, publishedAt: Date): object {
  const { topicArn, subscriptionArn, messageId, message } = delivery;
  const [, partition = 'aws', , region = ''] = topicArn.split(':');
  const endpoint = `https://sns.${region}.amazonaws.com${partition === 'aws-cn' ? '.cn' : ''}`;
  return {
    Records: [
      {
        EventVersion: '1.0',
        EventSubscriptionArn: subscriptionArn,
        EventSource: 'aws:sns',
        Sns: {
          SignatureVersion: '1',
          Timestamp: publishedAt.toISOString(),
          // There is no key of SNS on this machine.
          Signature: 'EXAMPLE',
          SigningCertUrl: `${endpoint}/SimpleNotificationService-00000000000000000000000000000000.pem`,
          MessageId: messageId,
          Message: message,
          MessageAttributes: {},
          Type: 'Notification',
          UnsubscribeUrl: `${endpoint}/?Action=Unsubscribe&SubscriptionArn=${subscriptionArn}`,
          TopicArn: topicArn,
          Subject: subject,
        },
      },
    ],
  };
}
