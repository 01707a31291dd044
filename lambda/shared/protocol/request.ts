/**
 * Reads the request in the event of an invocation. Runtime and responder do so once; all after it takes this
 * request.
 *
 * The event is CloudFormation's own, or SNS's with that one inside, or the responder's question whether a
 * request is done (poll.ts).
 */
import { isPollEvent, type Poll } from './poll';
import type { Properties, RequestType } from '../types';
import { isRecord, isNonEmptyString, toRecord, typeName } from '../values';

/**
 * A request as it came, with CloudFormation's own names. A text that is missing is empty.
 *
 * The event may be no request at all: `faults` tells.
 */
export interface ReceivedRequest {
  readonly RequestType?: RequestType;
  readonly RequestId: string;
  readonly StackId: string;
  /** A secret, because anybody who has it can answer. Empty if no answer can be sent there. */
  readonly ResponseURL: string;
  readonly ResourceType: string;
  readonly LogicalResourceId: string;
  /** Empty in a Create. */
  readonly PhysicalResourceId: string;
  readonly ResourceProperties: Properties;
  readonly OldResourceProperties: Properties;
  /** What the responder knows of the request, if it asks whether the request is done. */
  readonly poll?: Poll;
  /** When SNS took the request; undefined if CloudFormation called Lambda directly. */
  readonly publishedAt?: string;
  /** The event that CloudFormation sent. */
  readonly asSent: Readonly<Record<string, unknown>>;
  /** What keeps the event from being a request, for each field. */
  readonly faults: readonly string[];
}

/** A request that can be worked on. */
export interface CustomResourceRequest extends ReceivedRequest {
  readonly RequestType: RequestType;
}

/** @see https://docs.aws.amazon.com/lambda/latest/dg/with-sns.html */
export function parseRequest(event: unknown): ReceivedRequest {
  if (isPollEvent(event)) return { ...parsed(event.Request), poll: event.Poll };
  const { Records } = toRecord(event);
  if (!Array.isArray(Records)) return parsed(event);
  // SNS sends one message in each event.
  const { Message, Timestamp } = toRecord(toRecord(Records[0]).Sns);
  return { ...parsed(parsedJson(Message)), publishedAt: isNonEmptyString(Timestamp) ? Timestamp : undefined };
}

function parsedJson(text: unknown): unknown {
  try {
    return JSON.parse(String(text));
  } catch {
    return undefined;
  }
}

const REQUEST_TYPES: readonly RequestType[] = ['Create', 'Update', 'Delete'];

function parsed(event: unknown): ReceivedRequest {
  const asSent = toRecord(event);
  const faults: string[] = [];
  const expect = (isGood: boolean, field: string, expected: string): void => {
    if (!isGood) faults.push(`${field}: expected ${expected}, got ${typeName(asSent[field])}`);
  };
  const text = (field: string): string => {
    const value = asSent[field];
    expect(isNonEmptyString(value), field, 'a text');
    return isNonEmptyString(value) ? value : '';
  };
  const RequestType = REQUEST_TYPES.find((known) => known === asSent.RequestType);
  expect(RequestType !== undefined, 'RequestType', 'Create, Update or Delete');
  const request = {
    RequestType,
    RequestId: text('RequestId'),
    StackId: text('StackId'),
    LogicalResourceId: text('LogicalResourceId'),
    ResourceType: text('ResourceType'),
    PhysicalResourceId: RequestType === 'Create' ? '' : text('PhysicalResourceId'),
    ResponseURL: isUsableUrl(asSent.ResponseURL) ? asSent.ResponseURL : '',
    ResourceProperties: toRecord(asSent.ResourceProperties),
    OldResourceProperties: toRecord(asSent.OldResourceProperties),
  };
  // Nothing that comes with a Delete may keep a stack from being deleted.
  if (RequestType !== 'Delete') {
    for (const field of ['ResourceProperties', 'OldResourceProperties']) {
      expect(isRecord(asSent[field] ?? {}), field, 'an object');
    }
  }
  return { ...request, asSent, faults };
}

/**
 * Whether an answer can be sent there. Parsing rewrites some URLs, but the signature covers them as they are.
 */
function isUsableUrl(value: unknown): value is string {
  return isNonEmptyString(value) && /^https?:\/\/[\w.:[\]-]+[!-~]*$/i.test(value) && URL.canParse(value);
}

/** @throws an error that names every field that is wrong */
export function expectRequest(request: ReceivedRequest): asserts request is CustomResourceRequest {
  if (request.faults.length === 0) return;
  throw new Error(`not a request of CloudFormation: ${request.faults.join('; ')}`);
}
