/** Checks the size of a request. The limit depends on the services that carry the request and its response. */
import { IConstruct } from 'constructs';
import { isIntrinsic } from './secrets';
import { misuse, Where } from '../checks';
import { MAX_EVENT_BYTES, MAX_MESSAGE_BYTES, MAX_RECORD_BYTES, MAX_STATE_BYTES } from '../quotas';

/** A payload that contains the request, and its size limit. */
interface Carrier {
  readonly name: string;
  readonly bytes: number;
}

/** 4 KB for the response, plus 16 KB that the responder reserves (lambda/responder/next-poll.ts). */
const RESERVED_BYTES = 20 * 1024;

const EVENT: Carrier = { name: "Lambda's event", bytes: MAX_EVENT_BYTES };
const MESSAGE: Carrier = { name: 'an SNS message', bytes: MAX_MESSAGE_BYTES };
/** The responder receives the responses that it delivers in these records. */
const RECORD: Carrier = {
  name: "Lambda's invocation record",
  bytes: MAX_RECORD_BYTES - RESERVED_BYTES,
};
const STATE: Carrier = {
  name: 'the input of a Step Functions execution',
  bytes: MAX_STATE_BYTES - RESERVED_BYTES,
};

/** The bytes that a request needs in addition to the properties, for the URL, IDs and names. */
const FIELDS_BYTES = 2 * 1024;

/** The payload with the lowest limit, by provider. */
const carriers = new WeakMap<IConstruct, Carrier>();

/** How requests and responses travel, in addition to Lambda's events. */
export interface RequestRoute {
  readonly isPublished?: boolean;
  /** Whether the function returns its responses for the responder to deliver. */
  readonly isReturned?: boolean;
  readonly isPolled?: boolean;
}

/** Records a provider's request size limit, which follows from how its requests and responses travel. */
export function setRequestSizeLimit(provider: IConstruct, { isPublished, isReturned, isPolled }: RequestRoute): void {
  const used = [EVENT];
  if (isPublished === true) used.push(MESSAGE);
  if (isReturned === true) used.push(RECORD);
  if (isPolled === true) used.push(STATE);
  carriers.set(
    provider,
    used.reduce((narrowest, one) => (one.bytes < narrowest.bytes ? one : narrowest)),
  );
}

/**
 * Returns an error if the properties are too large for an Update, which contains both the old and the new ones.
 *
 * @param properties as they appear in the template
 */
export function validateSize(properties: unknown, provider: IConstruct): string[] {
  const { name, bytes } = carriers.get(provider) ?? EVENT;
  const [limit, size] = [(bytes - FIELDS_BYTES) / 2, measureSentBytes(properties)];
  if (size <= limit) return [];
  return [
    `The properties are ${size} bytes, but the limit is ${limit}, because old and new properties must both ` +
      `fit in ${name}. Store large values in an asset, and pass its location.`,
  ];
}

/** Throws for properties that are too large. */
export function checkSize(where: Where, properties: unknown, provider: IConstruct): void {
  for (const error of validateSize(properties, provider)) throw misuse(where, error);
}

/**
 * Measures a value in the JSON that CloudFormation sends, where numbers and booleans are strings. Values that are only
 * known at deployment are not counted.
 */
export function measureSentBytes(value: unknown): number {
  return Buffer.byteLength(
    JSON.stringify(value, (_key, part: unknown) => {
      if (typeof part === 'number' || typeof part === 'boolean') return String(part);
      return isIntrinsic(part) ? extractLiterals(part) : part;
    }) ?? '',
  );
}

/** Concatenates the literal parts of an `Fn::Join`. */
function extractLiterals(intrinsic: unknown): string {
  const { 'Fn::Join': join } = Object(intrinsic);
  const parts: unknown[] = [join].flat(2);
  return parts.filter((part) => typeof part === 'string').join('');
}
