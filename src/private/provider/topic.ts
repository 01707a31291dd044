/**
 * Requests that come through a topic: makes the topic, subscribes the function, and lets other accounts
 * publish.
 */
import { Annotations, IResource, Stack, Token } from 'aws-cdk-lib';
import * as iam from 'aws-cdk-lib/aws-iam';
import * as kms from 'aws-cdk-lib/aws-kms';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import * as sns from 'aws-cdk-lib/aws-sns';
import { Construct, IConstruct } from 'constructs';
import { keepWhileNamed } from './service-token';
import type { SnsTopicOptions, TransportConfig } from '../../provider-transport';
import { responderOf } from '../../responder';
import { SENDERS_FOREIGN, SENDERS_VARIABLE } from '../../wire';
import { areKnownToDiffer, checkPattern, misuse } from '../checks';

/**
 * AWS's own key for SNS. It costs nothing and needs no right but `sns:Publish`. Other accounts cannot use it.
 */
const AWS_MANAGED_KEY = 'alias/aws/sns';

/** An account, or an organization of AWS Organizations. */
const PUBLISHER = /^(?:\d{12}|o-[a-z0-9]{10,32})$/;

/** The first provider of each topic. SNS gives every request to all subscribers. */
const subscribers = new WeakMap<sns.ITopic, IConstruct>();

/** Subscribes the function to the author's topic, or to a new one. */
export function bindTopic(
  scope: Construct,
  handlerFunction: lambda.Function,
  options: SnsTopicOptions,
): TransportConfig {
  const publishers = [...new Set(options.publishers ?? [])];
  checkOptions(scope, options, publishers);
  const topic = options.topic ?? ownTopic(scope, options.encryptionKey);
  keepWhileNamed(topic);
  warnOfOther(scope, topic);
  const key = options.encryptionKey ?? topic.masterKey;
  if (publishers.length > 0) {
    checkSharedKey(scope, topic, key);
    letPublish(scope, { topic, key }, publishers);
    expectForeignSenders(scope, handlerFunction);
  }
  // `topic.addSubscription` would put both below the function, with ids that depend on where the topic
  // stands.
  const permission = new lambda.CfnPermission(scope, 'Permission', {
    action: 'lambda:InvokeFunction',
    functionName: handlerFunction.functionArn,
    principal: 'sns.amazonaws.com',
    sourceArn: topic.topicArn,
  });
  const subscription = new sns.Subscription(scope, 'Subscription', {
    topic,
    protocol: sns.SubscriptionProtocol.LAMBDA,
    endpoint: handlerFunction.functionArn,
  });
  return {
    serviceToken: topic.topicArn,
    named: options.topic === undefined ? topic : undefined,
    dependables: [topic, permission, subscription],
  };
}

/** Makes a topic that accepts messages over TLS only, and stores them encrypted. */
function ownTopic(scope: Construct, encryptionKey?: kms.IKey): sns.Topic {
  const topic = new sns.Topic(scope, 'Topic', { enforceSSL: true, masterKey: encryptionKey });
  const resource = topic.node.defaultChild;
  // Set on the resource, because the construct would make an ARN of the alias.
  if (encryptionKey === undefined && resource instanceof sns.CfnTopic) {
    resource.kmsMasterKeyId = AWS_MANAGED_KEY;
  }
  return topic;
}

function checkOptions(scope: Construct, { topic, encryptionKey }: SnsTopicOptions, publishers: string[]): void {
  for (const publisher of publishers) {
    checkPattern(scope, publisher, {
      name: 'publishers',
      pattern: PUBLISHER,
      allowed: 'accounts (12 digits) or organizations ("o-" and 10 to 32 letters and digits)',
      fix: 'correct it',
    });
  }
  const { region } = Stack.of(scope);
  const misplaced = (option: string, resource: IResource, arn: string): string =>
    `${option} must be in the stack's own region ${region}, got ${nameOf(resource, arn)} of ` +
    `${resource.env.region}`;
  if (encryptionKey !== undefined && areKnownToDiffer(encryptionKey.env.region, region)) {
    throw misuse(
      scope,
      `${misplaced('encryptionKey', encryptionKey, encryptionKey.keyArn)}; SNS uses no key of another ` +
        `region, so pass a key of ${region}`,
    );
  }
  if (topic === undefined) return;
  if (encryptionKey !== undefined) {
    throw misuse(scope, 'encryptionKey must not come with topic, got both; set it where the topic is made');
  }
  if (topic.fifo) {
    throw misuse(
      scope,
      `topic must be a standard topic, got the FIFO topic ${nameOf(topic, topic.topicArn)}; CloudFormation ` +
        'publishes to none, so pass a standard one',
    );
  }
  if (areKnownToDiffer(topic.env.region, region)) {
    throw misuse(
      scope,
      `${misplaced('topic', topic, topic.topicArn)}; CloudFormation calls no provider elsewhere, so pass a ` +
        `topic of ${region}`,
    );
  }
}

/** The ARN; or the construct's path, if the ARN is only known at deployment. */
function nameOf({ node }: IConstruct, arn: string): string {
  return Token.isUnresolved(arn) ? node.path : arn;
}

/**
 * Throws for a key that AWS manages, because other accounts cannot use it.
 *
 * @see https://docs.aws.amazon.com/sns/latest/dg/sns-key-management.html
 */
function checkSharedKey(scope: Construct, topic: sns.ITopic, key?: kms.IKey): void {
  const resource = topic.node.defaultChild;
  const ofTopic = resource instanceof sns.CfnTopic ? resource.kmsMasterKeyId : undefined;
  const ids: unknown = Stack.of(scope).resolve([ofTopic, key?.keyArn]);
  if (!JSON.stringify(ids).includes('alias/aws/')) return;
  throw misuse(
    scope,
    'publishers must come with a key that other accounts can use, got the AWS managed key ' +
      `${AWS_MANAGED_KEY}; ` +
      'pass encryptionKey (new kms.Key), or encrypt the given topic with such a key',
  );
}

/**
 * Names the publishers in the policies of topic and key. The policies name no service, because CloudFormation
 * publishes with the rights of the identity that deploys the stack.
 */
function letPublish(
  scope: Construct,
  { topic, key }: { readonly topic: sns.ITopic; readonly key?: kms.IKey },
  publishers: string[],
): void {
  for (const publisher of publishers) {
    const principals = [
      publisher.startsWith('o-') ? new iam.OrganizationPrincipal(publisher) : new iam.AccountPrincipal(publisher),
    ];
    const publish = new iam.PolicyStatement({
      principals,
      actions: ['sns:Publish'],
      resources: [topic.topicArn],
    });
    if (!topic.addToResourcePolicy(publish).statementAdded) warnOfMissing(scope, 'topic', publish);
    if (key === undefined) continue;
    const encrypt = new iam.PolicyStatement({
      principals,
      actions: ['kms:GenerateDataKey*', 'kms:Decrypt'],
      resources: ['*'],
      // For requests of SNS only. The name of the service ends in another domain in each partition.
      conditions: { StringLike: { 'kms:ViaService': `sns.${Stack.of(scope).region}.*` } },
    });
    if (!key.addToResourcePolicy(encrypt, true).statementAdded) warnOfMissing(scope, 'key', encrypt);
  }
}

/**
 * Warns of a second provider, because both handlers would work on every request, and CloudFormation would
 * take the first answer.
 */
function warnOfOther(scope: Construct, topic: sns.ITopic): void {
  const other = subscribers.get(topic);
  if (other === undefined) {
    subscribers.set(topic, scope);
    return;
  }
  Annotations.of(scope).addWarningV2(
    'cdk-custom-resource-kit:topicHasOtherProvider',
    `every request to the topic reaches the provider ${other.node.path}, too, and both handlers work on it; ` +
      'give each provider a topic of its own',
  );
}

function warnOfMissing(scope: Construct, what: 'topic' | 'key', statement: iam.PolicyStatement): void {
  Annotations.of(scope).addWarningV2(
    `cdk-custom-resource-kit:${what}PolicyNotChanged`,
    `the policy of the ${what} cannot be changed from here, make sure that it has this statement:\n` +
      JSON.stringify(Stack.of(scope).resolve(statement.toStatementJson()), undefined, 2),
  );
}

/**
 * Has the function and the responder answer at CloudFormation's own hosts only, because a request of another
 * account may name any URL.
 */
function expectForeignSenders(scope: Construct, handlerFunction: lambda.Function): void {
  for (const answering of [handlerFunction, responderOf(scope)]) {
    answering.addEnvironment(SENDERS_VARIABLE, SENDERS_FOREIGN);
  }
}
