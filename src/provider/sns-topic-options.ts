/** The options of `ProviderTransport.snsTopic`. */
import * as kms from 'aws-cdk-lib/aws-kms';
import * as sns from 'aws-cdk-lib/aws-sns';

/** Options for `ProviderTransport.snsTopic`. */
export interface SnsTopicOptions {
  /**
   * An existing topic to subscribe to.
   *
   * It must be a standard topic in the stack's region, and allow the stack's account `sns:Subscribe`. Configure it to
   * enforce TLS and to encrypt messages at rest. Messages that are not CloudFormation requests fail in the function and
   * change nothing.
   *
   * If other accounts can publish to it, also set `publishers`, at least to your own account. Only that restricts
   * responses to CloudFormation's hosts. It rewrites the topic's policy, unless the topic is imported.
   *
   * Use one provider per topic, because every subscriber receives every request. A subscriber that only reads, such as
   * an audit log, is fine, but it sees the `ResponseURL`.
   *
   * @default - the provider creates a topic that enforces TLS and encrypts messages at rest
   */
  readonly topic?: sns.ITopic;

  /**
   * The key that encrypts messages in the topic that the provider creates.
   *
   * It must be in the stack's region. Omit it if you pass a `topic`.
   *
   * The identity that deploys a stack with resources of this provider needs `kms:GenerateDataKey*` and `kms:Decrypt` on
   * the key, in addition to `sns:Publish` on the topic.
   *
   * @default - the AWS managed key `alias/aws/sns`, which requires only `sns:Publish`, but which other accounts cannot
   * use
   */
  readonly encryptionKey?: kms.IKey;

  /**
   * Other accounts that are allowed to send requests.
   *
   * Each entry is a 12-digit account ID or an AWS Organizations ID, such as `o-a1b2c3d4e5`. A token, such as a stack
   * parameter, is always taken for an account ID.
   *
   * They are added to the policies of the topic and its key. You must also pass an `encryptionKey`, because other
   * accounts cannot use the AWS managed key. If the topic or key is imported, a warning shows the statement to add to
   * its policy. In the other accounts, import the provider by passing the topic's ARN to
   * `ResourceProvider.fromResourceProviderAttributes`.
   *
   * List only accounts that you trust with all of the provider's things, because a message can name any stack and any
   * thing. Responses are sent only to CloudFormation's own hosts.
   *
   * @default - only identities in the stack's account whose policies allow `sns:Publish`
   */
  readonly publishers?: string[];
}
