/**
 * Names and values that the constructs (src/) share with the runtime and the responder (lambda/).
 *
 * They are frozen, because a rollback runs an older bundle on newer resources: you may add to them, but never
 * change what exists. This file imports nothing.
 */

/** Version of this wire format. The log shows it with each answer. */
export const WIRE_VERSION = 1;

/**
 * Environment variable of a function. With `DELIVERY_RETURN`, the function returns its answers, and the
 * responder delivers them.
 */
export const DELIVERY_VARIABLE = 'CUSTOM_RESOURCE_KIT_DELIVERY';

/** For functions in a VPC, because a VPC may have no route to S3. */
export const DELIVERY_RETURN = 'return';

/**
 * Environment variable of a function. With `SENDERS_FOREIGN`, the function answers only at URLs that match
 * `CLOUDFORMATION_URL`.
 */
export const SENDERS_VARIABLE = 'CUSTOM_RESOURCE_KIT_SENDERS';

/** For functions that get requests of other accounts. */
export const SENDERS_FOREIGN = 'foreign';

/** Domains of AWS, in all partitions. */
const DOMAINS = [
  'amazonaws.com',
  'amazonaws.com.cn',
  'amazonaws.eu',
  'c2s.ic.gov',
  'sc2s.sgov.gov',
  'cloud.adc-e.uk',
  'csp.hci.ic.gov',
];

/**
 * Where CloudFormation waits for answers: a bucket at S3, with the name of the region without hyphens.
 *
 *     https://cloudformation-custom-resource-response-euwest1.s3.eu-west-1.amazonaws.com/…
 */
export const CLOUDFORMATION_URL = new RegExp(
  '^https://cloudformation-custom-resource-response-[a-z]+[0-9]+[.]s3(?:(?:-|[.]|[.]dualstack[.])[a-z]+(?:-[a-z]+)+-[0-9]+)?[.]' +
    `(?:${DOMAINS.join('|').replaceAll('.', '[.]')})(?::443)?/`,
  'i',
);

/**
 * Physical id after a failed Create that made nothing. The runtime acknowledges its Delete without calling
 * the handler.
 */
export const NOTHING_MADE = 'cdk-custom-resource-kit::nothing-made';

/**
 * Physical id after a failed Create that may have made something. Its Delete goes to the handler's
 * `deleteUnknown`.
 */
export const UNKNOWN = 'cdk-custom-resource-kit::unknown';

/** Beginning of such ids in aws-cdk-lib's providers. A stack may have one when it moves to this package. */
const CDK_MARKER = 'AWSCDK::CustomResourceProviderFramework::';

/**
 * Type of the error that the runtime reports before it ends its process. If the error has a member `answer`,
 * the responder delivers it.
 */
export const ENDED_ERROR = 'CustomResourceKit.Ended';

/** The names of this type in all versions. Bundles of 6b3743b use the second one. */
export const ENDED_ERRORS: readonly string[] = [ENDED_ERROR, 'CustomResourceKit.Answer'];

/** CloudFormation's limit for the whole response body, in bytes as encoded. */
export const MAX_RESPONSE_BYTES = 4096;

/** CloudFormation's limit for a physical id ("1 KB"), in bytes as encoded. */
export const MAX_PHYSICAL_ID_BYTES = 1024;

/** CloudFormation's longest `ServiceTimeout`, in seconds, and its default. */
export const MAX_SERVICE_TIMEOUT_SECONDS = 3600;

/**
 * The default `ServiceTimeout` of this package, in seconds: 900 of waiting + 900 of running + 60 for the
 * answer.
 */
export const DEFAULT_SERVICE_TIMEOUT_SECONDS = 1860;

/**
 * Properties that are not the author's: two of CloudFormation, the types of the author's properties
 * (property-types.ts), and the names of the outputs. Because of the names, a new output changes the resource,
 * and CloudFormation sends an Update.
 */
export const RESERVED_PROPERTIES = ['ServiceToken', 'ServiceTimeout', 'PropertyTypes', 'OutputNames'] as const;

/** The name of an output, or of each part of it between dots. */
export const OUTPUT_NAME = /^[A-Za-z0-9_-]+$/;

/** `Custom::Name` or CloudFormation's generic type: at most 60 characters. */
export const RESOURCE_TYPE = /^(?:AWS::CloudFormation::CustomResource|Custom::[A-Za-z0-9_@-]{1,52})$/;

/**
 * Separates the parts of a physical id that holds what a rollback needs: see lambda/runtime/things/thing.ts.
 */
export const ID_SEPARATOR = '~~';

/**
 * Such an id: the handler's own id, a fingerprint, and after a replacement a digest and the id of the old
 * thing.
 */
export const ID_WITH_HISTORY = /^(.*?)~~([0-9a-f]{8})(?:~~([0-9a-f]{8})~~(.+))?$/s;

/** The handler's own id in a physical id. */
export const stripIdSuffix = (physicalId: string): string => ID_WITH_HISTORY.exec(physicalId)?.[1] ?? physicalId;

/** What a failed Create leaves in the place of an id. */
export type PlaceholderId = typeof NOTHING_MADE | typeof UNKNOWN;

/** What a failed Create has left, by its id; undefined for the id of a thing. */
export const parsePlaceholderId = (
  physicalId: string,
  stackId: string,
  logicalId: string,
): PlaceholderId | undefined => {
  if (physicalId.startsWith(CDK_MARKER)) return NOTHING_MADE;
  if (isGeneratedByCloudFormation(physicalId, stackId, logicalId)) return UNKNOWN;
  return physicalId === NOTHING_MADE || physicalId === UNKNOWN ? physicalId : undefined;
};

/**
 * Whether CloudFormation invented the id, because it got no answer to a Create: `<stack name>-<logical id>-`
 * and about 12 letters or digits.
 */
const isGeneratedByCloudFormation = (physicalId: string, stackId: string, logicalId: string): boolean => {
  const stackName = stackId.split('/')[1] ?? '';
  const prefix = `${stackName}-${logicalId}-`;
  return physicalId.startsWith(prefix) && /^[A-Za-z0-9]{11,14}$/.test(physicalId.slice(prefix.length));
};

/** Begins the names of aliases of relayed functions. By it, the responder knows such a function. */
export const RELAY_ALIAS_PREFIX = 'custom-resource-kit-relay-';

/**
 * `Status` of a response for the responder, which then has the function polled. CloudFormation does not get
 * it.
 */
export const PENDING = 'PENDING';

/**
 * Environment variable of the responder: ARN of the state machine that polls. The state machine exists if a
 * provider of the stack has a `totalTimeout`.
 */
export const STATE_MACHINE_VARIABLE = 'CUSTOM_RESOURCE_KIT_STATE_MACHINE';

/**
 * A global function that exists only while synth loads a bundle. `defineHandler` calls it with
 * `{ handlers, contract }`.
 */
export const DEFINE_HANDLER_HOOK = 'cdkCustomResourceKitOnDefineHandler';
