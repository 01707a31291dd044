/**
 * Parses the request in an invocation's event. The runtime and the responder each do this once, and all later code
 * works with the result.
 *
 * The event is CloudFormation's request, an SNS event that wraps the request, or a poll event (poll.ts).
 */
import { isPollEvent, type Poll } from './poll';
import type { Properties, RequestType } from '../types';
import { isRecord, isNonEmptyString, toRecord, describeType, parseJson } from '../values';

/** The first sentence of the error for an event that fails validation. */
export const INVALID_REQUEST = 'The event is not a valid CloudFormation request.';

/**
 * A request as it was received, with CloudFormation's field names. Missing strings are empty.
 *
 * The event may not be a valid request at all. In that case, `problems` is not empty.
 */
export interface ReceivedRequest {
  readonly RequestType?: RequestType;
  readonly RequestId: string;
  readonly StackId: string;
  /** A secret, because anyone who has it can respond to the request. Empty if the URL is unusable. */
  readonly ResponseURL: string;
  readonly ResourceType: string;
  readonly LogicalResourceId: string;
  /** Empty in a Create. */
  readonly PhysicalResourceId: string;
  readonly ResourceProperties: Properties;
  readonly OldResourceProperties: Properties;
  /** Set if the event is a poll: what the responder knows about the request. */
  readonly poll?: Poll;
  /** When the request was published to SNS. Undefined if CloudFormation invoked Lambda directly. */
  readonly publishedAt?: string;
  /** The event that CloudFormation sent. */
  readonly asSent: Readonly<Record<string, unknown>>;
  /** One sentence for each invalid field. */
  readonly problems: readonly string[];
}

/** A valid request. */
export interface CustomResourceRequest extends ReceivedRequest {
  readonly RequestType: RequestType;
}

/** @see https://docs.aws.amazon.com/lambda/latest/dg/with-sns.html */
export function parseRequest(event: unknown): ReceivedRequest {
  if (isPollEvent(event)) return { ...parseFields(event.Request), poll: event.Poll };
  const { Records } = toRecord(event);
  if (!Array.isArray(Records)) return parseFields(event);
  // SNS sends one message in each event.
  const { Message, Timestamp } = toRecord(toRecord(Records[0]).Sns);
  const publishedAt = isNonEmptyString(Timestamp) ? Timestamp : undefined;
  return { ...parseFields(parseJson(String(Message))), publishedAt };
}

const REQUEST_TYPES: readonly RequestType[] = ['Create', 'Update', 'Delete'];

function parseFields(event: unknown): ReceivedRequest {
  const asSent = toRecord(event);
  const problems: string[] = [];

  const expect = (isValid: boolean, field: string, expected: string): void => {
    if (!isValid) problems.push(`${field} must be ${expected}, but got ${describeType(asSent[field])}.`);
  };

  const readString = (field: string): string => {
    const value = asSent[field];
    expect(isNonEmptyString(value), field, 'a non-empty string');
    return isNonEmptyString(value) ? value : '';
  };

  const RequestType = REQUEST_TYPES.find((known) => known === asSent.RequestType);
  expect(RequestType !== undefined, 'RequestType', 'Create, Update or Delete');
  const request = {
    RequestType,
    RequestId: readString('RequestId'),
    StackId: readString('StackId'),
    LogicalResourceId: readString('LogicalResourceId'),
    ResourceType: readString('ResourceType'),
    PhysicalResourceId: RequestType === 'Create' ? '' : readString('PhysicalResourceId'),
    ResponseURL: isUsableUrl(asSent.ResponseURL) ? asSent.ResponseURL : '',
    ResourceProperties: toRecord(asSent.ResourceProperties),
    OldResourceProperties: toRecord(asSent.OldResourceProperties),
  };

  // Invalid properties in a Delete must never prevent a stack from being deleted.
  if (RequestType !== 'Delete') {
    for (const field of ['ResourceProperties', 'OldResourceProperties']) {
      expect(isRecord(asSent[field] ?? {}), field, 'an object');
    }
  }

  return { ...request, asSent, problems };
}

/** Whether a response can be sent to the URL verbatim. Parsing rewrites some URLs, which breaks their signature. */
function isUsableUrl(value: unknown): value is string {
  return isNonEmptyString(value) && /^https?:\/\/[\w.:[\]-]+[!-~]*$/i.test(value) && URL.canParse(value);
}

/** @throws an error that names every invalid field */
export function expectRequest(request: ReceivedRequest): asserts request is CustomResourceRequest {
  if (request.problems.length === 0) return;
  throw new Error([INVALID_REQUEST, ...request.problems].join(' '));
}
