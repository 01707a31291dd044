/**
 * Requests to a custom resource's provider, and its responses.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/crpg-ref.html
 */
import { failedText, INVALID_PHYSICAL_ID, RESPONSE_TOO_LONG } from './texts';
import { isNonEmptyString } from '../../../lambda/shared/values';
import { MAX_PHYSICAL_ID_BYTES, MAX_RESPONSE_BYTES, MAX_SERVICE_TIMEOUT_SECONDS } from '../../../src/wire';
import { isRecord, jsonOrText } from '../../json';
import { Outcome } from '../resources/resource-provider';
import { toValueObject, ValueObject } from '../template/value';

interface CommonFields {
  readonly ServiceToken: string;
  readonly RequestId: string;
  readonly StackId: string;
  /** Whoever holds it can answer: it stands in the request and nowhere else. */
  readonly ResponseURL: string;
  readonly ResourceType: string;
  readonly LogicalResourceId: string;
  readonly ResourceProperties: ValueObject;
}

export interface CreateRequest extends CommonFields {
  readonly RequestType: 'Create';
}

export interface UpdateRequest extends CommonFields {
  readonly RequestType: 'Update';
  readonly PhysicalResourceId: string;
  readonly OldResourceProperties: ValueObject;
}

export interface DeleteRequest extends CommonFields {
  readonly RequestType: 'Delete';
  readonly PhysicalResourceId: string;
}

export type CustomResourceRequest = CreateRequest | UpdateRequest | DeleteRequest;

/** A request before it is sent: the exchange adds the id and the URL. */
export type UnsentRequest =
  | Omit<CreateRequest, 'RequestId' | 'ResponseURL'>
  | Omit<UpdateRequest, 'RequestId' | 'ResponseURL'>
  | Omit<DeleteRequest, 'RequestId' | 'ResponseURL'>;

/**
 * How long a resource may take, in seconds; undefined = its `ServiceTimeout` is no whole number from 1 to 3600.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-cloudformation-customresource.html
 */
export function serviceTimeoutSeconds({
  ServiceTimeout: given = MAX_SERVICE_TIMEOUT_SECONDS,
}: ValueObject): number | undefined {
  const seconds = Number(given);
  return Number.isInteger(seconds) && seconds >= 1 && seconds <= MAX_SERVICE_TIMEOUT_SECONDS ? seconds : undefined;
}

/**
 * Reads a provider's response as CloudFormation does: at most 4,096 bytes, with a limit of the physical id.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/crpg-ref-responses.html
 *
 * @returns without a physical id when CloudFormation does not take the body: then nothing in it counts
 */
export function readResponse(body: string, request: CustomResourceRequest): Outcome {
  if (Buffer.byteLength(body) > MAX_RESPONSE_BYTES) return refused(RESPONSE_TOO_LONG);
  const response = jsonOrText(body);
  if (!isRecord(response)) return refused('Invalid response: the body is not a JSON object');
  for (const field of ['RequestId', 'StackId', 'LogicalResourceId'] as const) {
    if (response[field] !== request[field]) return refused(`Invalid ${field}: the response must repeat the request's`);
  }
  const { Status: status, PhysicalResourceId: physicalId, Reason: reason } = response;
  if (status !== 'SUCCESS' && status !== 'FAILED') return refused('Invalid Status: must be SUCCESS or FAILED');
  const isId = isNonEmptyString(physicalId) && Buffer.byteLength(physicalId) <= MAX_PHYSICAL_ID_BYTES;
  if (!isId) return refused(INVALID_PHYSICAL_ID);
  if (status === 'FAILED') {
    if (typeof reason !== 'string') return refused('Invalid Reason: a FAILED response must give one');
    return { ok: false, physicalId, reason: failedText(reason, request.RequestId) };
  }
  const { Data: data = {}, NoEcho: noEcho = false } = response;
  // Wording seen in public for a list or a text.
  if (!isRecord(data))
    return refused('Value of property Data must be an object with String (or simple type) properties');
  if (typeof noEcho !== 'boolean') return refused('Invalid NoEcho: must be a boolean');
  return { ok: true, physicalId, attributes: toValueObject(withoutNulls(data)), noEcho };
}

function refused(reason: string): Outcome {
  return { ok: false, reason };
}

/** A key whose value is null counts as missing. */
function withoutNulls(value: unknown): unknown {
  if (Array.isArray(value)) return value.filter((member) => member !== null).map(withoutNulls);
  if (!isRecord(value)) return value;
  return Object.fromEntries(
    Object.entries(value)
      .filter(([, member]) => member !== null)
      .map(([key, member]) => [key, withoutNulls(member)]),
  );
}
