/**
 * Requests to a custom resource's provider, and its responses.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/crpg-ref.html
 */
import { describeFailedResponse, INVALID_PHYSICAL_ID, RESPONSE_TOO_LONG } from './messages';
import { isNonEmptyString } from '../../../lambda/shared/values';
import { MAX_PHYSICAL_ID_BYTES, MAX_RESPONSE_BYTES, MAX_SERVICE_TIMEOUT_SECONDS } from '../../../src/wire';
import { isRecord, tryParseJson } from '../../shared/json';
import { Outcome } from '../resources/resource-provider';
import { toValueObject, ValueObject } from '../template/value';

interface CommonFields {
  readonly ServiceToken: string;
  readonly RequestId: string;
  readonly StackId: string;
  /** Anyone who has this URL can respond, so it appears only in the request. */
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

/** A request before it is sent. `exchange` adds the request ID and the URL. */
export type UnsentRequest =
  | Omit<CreateRequest, 'RequestId' | 'ResponseURL'>
  | Omit<UpdateRequest, 'RequestId' | 'ResponseURL'>
  | Omit<DeleteRequest, 'RequestId' | 'ResponseURL'>;

/**
 * Returns a resource's `ServiceTimeout` in seconds, or undefined if it is not an integer from 1 to 3600.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-cloudformation-customresource.html
 */
export function parseServiceTimeout({
  ServiceTimeout: given = MAX_SERVICE_TIMEOUT_SECONDS,
}: ValueObject): number | undefined {
  const seconds = Number(given);
  return Number.isInteger(seconds) && seconds >= 1 && seconds <= MAX_SERVICE_TIMEOUT_SECONDS ? seconds : undefined;
}

/**
 * Parses a provider's response as CloudFormation does, with its size limits for the body and the physical ID.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/crpg-ref-responses.html
 *
 * @returns a failure without a physical ID if the body is invalid, because CloudFormation then ignores all of it
 */
export function readResponse(body: string, request: CustomResourceRequest): Outcome {
  if (Buffer.byteLength(body) > MAX_RESPONSE_BYTES) return rejectResponse(RESPONSE_TOO_LONG);
  const response = tryParseJson(body);
  if (!isRecord(response)) return rejectResponse('Invalid response: the body is not a JSON object');
  for (const field of ['RequestId', 'StackId', 'LogicalResourceId'] as const) {
    if (response[field] !== request[field]) {
      return rejectResponse(`Invalid ${field}: the response must repeat the value from the request`);
    }
  }

  const { Status: status, PhysicalResourceId: physicalId, Reason: reason } = response;
  if (status !== 'SUCCESS' && status !== 'FAILED') return rejectResponse('Invalid Status: must be SUCCESS or FAILED');
  const isId = isNonEmptyString(physicalId) && Buffer.byteLength(physicalId) <= MAX_PHYSICAL_ID_BYTES;
  if (!isId) return rejectResponse(INVALID_PHYSICAL_ID);

  if (status === 'FAILED') {
    if (typeof reason !== 'string') return rejectResponse('Invalid Reason: a FAILED response must include a Reason');
    return { ok: false, physicalId, reason: describeFailedResponse(reason, request.RequestId) };
  }

  const { Data: data = {}, NoEcho: noEcho = false } = response;
  // Public reports show this message for `Data` that is a list or a string.
  if (!isRecord(data)) {
    return rejectResponse('Value of property Data must be an object with String (or simple type) properties');
  }
  if (typeof noEcho !== 'boolean') return rejectResponse('Invalid NoEcho: must be a boolean');

  return { ok: true, physicalId, attributes: toValueObject(removeNulls(data)), noEcho };
}

function rejectResponse(reason: string): Outcome {
  return { ok: false, reason };
}

/** A key whose value is null counts as missing. */
function removeNulls(value: unknown): unknown {
  if (Array.isArray(value)) return value.filter((member) => member !== null).map(removeNulls);
  if (!isRecord(value)) return value;
  return Object.fromEntries(
    Object.entries(value)
      .filter(([, member]) => member !== null)
      .map(([key, member]) => [key, removeNulls(member)]),
  );
}
