/**
 * AWS's quotas that this package checks or relies on, each with the page that states it.
 *
 * All were read on 2026-12-24, in these pages and in the service models of `@aws-sdk` 3.1184 to 3.1194.
 * docs/limits.md tells what they mean for an app.
 */

/**
 * Quotas of CloudFormation that the runtime needs, too: bytes of an answer and of a physical id, and the
 * longest `ServiceTimeout`, which is also CloudFormation's default.
 *
 * @see https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/crpg-ref-responses.html
 * @see
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-cloudformation-customresource.html
 */
export { MAX_PHYSICAL_ID_BYTES, MAX_RESPONSE_BYTES, MAX_SERVICE_TIMEOUT_SECONDS } from '../wire';

/**
 * Characters of a logical id:
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/cloudformation-limits.html
 */
export const MAX_LOGICAL_ID = 255;

// What carries a request

/**
 * Bytes of an event that Lambda is invoked with asynchronously: "1 MB".
 *
 * No page says how much CloudFormation sends at most, nor how much Lambda's own encoding adds
 * (`SerializedRequestEntityTooLargeException`).
 *
 * @see https://docs.aws.amazon.com/lambda/latest/api/API_Invoke.html
 */
export const MAX_EVENT_BYTES = 1_048_576;

/**
 * Bytes of a message of SNS, unless the topic's `MaximumMessageSize` allows more, up to 1 MiB.
 *
 * @see https://docs.aws.amazon.com/sns/latest/api/API_Publish.html
 */
export const MAX_MESSAGE_BYTES = 262_144;

/**
 * Bytes that a state of Step Functions takes or gives:
 * https://docs.aws.amazon.com/step-functions/latest/dg/service-quotas.html
 */
export const MAX_STATE_BYTES = 262_144;

/**
 * Bytes of event and result in the record of an invocation. Lambda leaves larger ones out.
 *
 * The page states this for records that go to SNS. No page tells whether a function may get more.
 *
 * @see https://docs.aws.amazon.com/lambda/latest/api/API_OnFailure.html
 */
export const MAX_RECORD_BYTES = 262_144;

// Lambda's functions: https://docs.aws.amazon.com/lambda/latest/dg/gettingstarted-limits.html

/**
 * How long a function may run.
 *
 * AWS's pages contradict each other. The API's reference says 1,800 seconds
 * (https://docs.aws.amazon.com/lambda/latest/api/API_CreateFunction.html). The developer guide says 900, and
 * so does the rule E3717 of cfn-lint and of the CDK, which an app can acknowledge. Functions on Lambda
 * Managed Instances may run for 5,400 seconds.
 */
export const MAX_FUNCTION_TIMEOUT_SECONDS = 1800;

/** MB of memory. */
export const MIN_MEMORY = 128;
export const MAX_MEMORY = 10_240;

/** MB of `/tmp`: https://docs.aws.amazon.com/lambda/latest/api/API_EphemeralStorage.html */
export const MIN_EPHEMERAL_STORAGE = 512;
export const MAX_EPHEMERAL_STORAGE = 10_240;

/**
 * Bytes of all environment variables. The error of Lambda shows what it measures: JSON of names and values.
 */
export const MAX_ENVIRONMENT_BYTES = 4096;

export const MAX_LAYERS = 5;

/** Characters, by https://docs.aws.amazon.com/lambda/latest/api/API_CreateFunction.html */
export const MAX_FUNCTION_NAME = 64;
export const MAX_FUNCTION_DESCRIPTION = 256;

// IAM: https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_iam-quotas.html

/** Characters of a managed policy, without white space. */
export const MAX_MANAGED_POLICY_CHARACTERS = 6144;

/** Characters of all inline policies of a role, without white space. */
export const MAX_INLINE_POLICY_CHARACTERS = 10_240;

/** Managed policies of a role, unless the account has a higher quota. */
const MAX_POLICIES_OF_ROLE = 10;

/**
 * Managed policies with the rights of a provider's resources: half of a role's, because a deployment keeps
 * the old policies until the old things are deleted.
 */
export const MAX_POLICIES_OF_RIGHTS = MAX_POLICIES_OF_ROLE / 2;

/**
 * Characters of the inline policies that take the grants for which no managed policy is left: again half of
 * a role's, after 2,048 characters for the function's own permissions.
 */
export const MAX_INLINE_GRANT_CHARACTERS = (MAX_INLINE_POLICY_CHARACTERS - 2048) / 2;

/**
 * Characters that policies cannot hold:
 * https://docs.aws.amazon.com/IAM/latest/APIReference/API_PutRolePolicy.html
 */
export const NOT_IN_POLICIES = /[^\t\n\r\u0020-\u00ff]/gu;

// Objects of S3

/** Bytes of a key, as UTF-8: https://docs.aws.amazon.com/AmazonS3/latest/userguide/object-keys.html */
export const MAX_KEY_BYTES = 1024;

/**
 * Bytes of all headers of a PUT; of user metadata among them; and of system metadata, such as
 * `Cache-Control`: https://docs.aws.amazon.com/AmazonS3/latest/userguide/UsingMetadata.html
 */
export const MAX_HEADER_BYTES = 8192;
export const MAX_METADATA_BYTES = 2048;
export const MAX_SYSTEM_METADATA_BYTES = 2048;

/**
 * Tags, and characters of their keys and values:
 * https://docs.aws.amazon.com/AmazonS3/latest/userguide/object-tagging.html
 */
export const MAX_TAGS = 10;
export const MAX_TAG_KEY = 128;
export const MAX_TAG_VALUE = 256;
