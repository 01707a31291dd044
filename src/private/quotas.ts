/**
 * The AWS quotas that this library checks or relies on, each with the page that documents it.
 *
 * All were read on 2026-12-24, from these pages and from the service models of `@aws-sdk` 3.1184 to 3.1194.
 * docs/operate/quotas.md and docs/internals/providers.md explain what they mean for an app.
 */

/**
 * CloudFormation quotas that the runtime also needs: the size of a response and of a physical ID, and the maximum
 * `ServiceTimeout`, which is also CloudFormation's default.
 *
 * @see https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/crpg-ref-responses.html
 * @see
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-cloudformation-customresource.html
 */
export { MAX_PHYSICAL_ID_BYTES, MAX_RESPONSE_BYTES, MAX_SERVICE_TIMEOUT_SECONDS } from '../wire';

/**
 * Characters of a logical ID: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/cloudformation-limits.html
 */
export const MAX_LOGICAL_ID = 255;

/** The same page has "1 MB". aws-cdk-lib and cfn-lint use this number. */
export const MAX_TEMPLATE_BYTES = 1_000_000;

// Payloads that contain a request

/**
 * The size of an asynchronous Lambda event, documented as "1 MB".
 *
 * AWS does not document the largest request that CloudFormation sends, or how much Lambda's own encoding adds
 * (`SerializedRequestEntityTooLargeException`).
 *
 * @see https://docs.aws.amazon.com/lambda/latest/api/API_Invoke.html
 */
export const MAX_EVENT_BYTES = 1_048_576;

/**
 * The size of an SNS message, unless the topic's `MaximumMessageSize` raises it, up to 1 MiB.
 *
 * @see https://docs.aws.amazon.com/sns/latest/api/API_Publish.html
 */
export const MAX_MESSAGE_BYTES = 262_144;

/**
 * The size of the input or output of a Step Functions state.
 *
 * @see https://docs.aws.amazon.com/step-functions/latest/dg/service-quotas.html
 */
export const MAX_STATE_BYTES = 262_144;

/**
 * The combined size of the event and result in an invocation record. Lambda omits larger payloads.
 *
 * The page states this for records sent to SNS. AWS does not document whether a function can receive more.
 *
 * @see https://docs.aws.amazon.com/lambda/latest/api/API_OnFailure.html
 */
export const MAX_RECORD_BYTES = 262_144;

// Lambda functions: https://docs.aws.amazon.com/lambda/latest/dg/gettingstarted-limits.html

/**
 * The maximum timeout of a function.
 *
 * Lambda raised it from 900 seconds in November 2026, in the commercial Regions
 * (https://docs.aws.amazon.com/lambda/latest/api/API_CreateFunction.html). Rule E3717 of cfn-lint and the CDK still has
 * 900, which an app can acknowledge. Functions on Lambda Managed Instances can run for 5,400 seconds.
 */
export const MAX_FUNCTION_TIMEOUT_SECONDS = 1800;

/** MB of memory. */
export const MIN_MEMORY = 128;
export const MAX_MEMORY = 10_240;

/** The total size of the environment variables. Lambda's error shows that it measures them as a JSON object. */
export const MAX_ENVIRONMENT_BYTES = 4096;

/** For a function's code and layers together. */
export const MAX_UNZIPPED_CODE_BYTES = 250 * 1024 * 1024;

// IAM: https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_iam-quotas.html

/** Characters of a managed policy, without white space. */
export const MAX_MANAGED_POLICY_CHARACTERS = 6144;

/** Characters of all inline policies of a role, without white space. */
export const MAX_INLINE_POLICY_CHARACTERS = 10_240;

/** Managed policies of a role, unless the account has a higher quota. */
const MAX_POLICIES_PER_ROLE = 10;

/**
 * The managed policies available for grants to a provider's resources. This is half of a role's quota, because a
 * deployment keeps the old policies until the old things are deleted.
 */
export const MAX_MANAGED_GRANT_POLICIES = MAX_POLICIES_PER_ROLE / 2;

/**
 * The total length of the inline policies for grants that do not fit in managed policies. Again this is half of a
 * role's quota, after reserving 2,048 characters for the function's own permissions.
 */
export const MAX_INLINE_GRANT_CHARACTERS = (MAX_INLINE_POLICY_CHARACTERS - 2048) / 2;

/**
 * Matches the characters that a policy cannot contain.
 *
 * @see https://docs.aws.amazon.com/IAM/latest/APIReference/API_PutRolePolicy.html
 */
export const NOT_IN_POLICIES = /[^\t\n\r\u0020-\u00ff]/gu;

// S3 objects

/** Bytes of a key, as UTF-8: https://docs.aws.amazon.com/AmazonS3/latest/userguide/object-keys.html */
export const MAX_KEY_BYTES = 1024;

/**
 * The size limits for all headers of a PUT, for the user metadata among them, and for system metadata such as
 * `Cache-Control`.
 *
 * @see https://docs.aws.amazon.com/AmazonS3/latest/userguide/UsingMetadata.html
 */
export const MAX_HEADER_BYTES = 8192;
export const MAX_METADATA_BYTES = 2048;
export const MAX_SYSTEM_METADATA_BYTES = 2048;

/**
 * The number of tags, and the length of their keys and values.
 *
 * @see https://docs.aws.amazon.com/AmazonS3/latest/userguide/object-tagging.html
 */
export const MAX_TAGS = 10;
export const MAX_TAG_KEY = 128;
export const MAX_TAG_VALUE = 256;
