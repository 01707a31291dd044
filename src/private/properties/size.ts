/** Checks the size of a request. The limit depends on the services that carry the request and its answer. */
import { IConstruct } from 'constructs';
import { isIntrinsic } from './secrets';
import { misuse, Where } from '../checks';
import { MAX_EVENT_BYTES, MAX_MESSAGE_BYTES, MAX_RECORD_BYTES, MAX_STATE_BYTES } from '../quotas';

/** A service that carries requests, and how many bytes it allows. */
interface Carrier {
  readonly name: string;
  readonly bytes: number;
}

/** 4 KB for the answer, and 16 KB that the responder keeps free (lambda/responder/next-poll.ts). */
const BESIDE_REQUEST_BYTES = 20 * 1024;

const EVENT: Carrier = { name: 'an event of Lambda', bytes: MAX_EVENT_BYTES };
const MESSAGE: Carrier = { name: 'a message of SNS', bytes: MAX_MESSAGE_BYTES };
/** The responder gets the answers that it delivers in such records. */
const RECORD: Carrier = {
  name: 'a record of Lambda, by which the answer comes back,',
  bytes: MAX_RECORD_BYTES - BESIDE_REQUEST_BYTES,
};
const STATE: Carrier = {
  name: 'an execution of Step Functions',
  bytes: MAX_STATE_BYTES - BESIDE_REQUEST_BYTES,
};

/** Bytes of a request besides the properties: URL, ids and names. */
const FIELDS_BYTES = 2 * 1024;

/** The service with the lowest limit, by provider. */
const carriers = new WeakMap<IConstruct, Carrier>();

/** How requests and answers travel, besides Lambda's events. */
export interface Ways {
  readonly isPublished?: boolean;
  /** Whether the function returns its answers, for the responder to deliver. */
  readonly isReturned?: boolean;
  readonly isPolled?: boolean;
}

/** Notes how a provider's requests and answers travel. */
export function setWays(provider: IConstruct, { isPublished, isReturned, isPolled }: Ways): void {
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
 * The error about properties that are too large for a request. An Update holds the old ones, too.
 *
 * @param properties as they are in the template
 */
export function faultsOfSize(properties: unknown, provider: IConstruct): string[] {
  const { name, bytes } = carriers.get(provider) ?? EVENT;
  const [most, got] = [(bytes - FIELDS_BYTES) / 2, bytesSent(properties)];
  if (got <= most) return [];
  return [
    `properties must be at most ${most} bytes, since ${name} holds them twice in an Update, got ${got}; ` +
      'put large values into an asset and pass where it is',
  ];
}

/** Throws for properties that are too large. */
export function checkSize(where: Where, properties: unknown, provider: IConstruct): void {
  for (const fault of faultsOfSize(properties, provider)) throw misuse(where, fault);
}

/**
 * Bytes of a value in the JSON that CloudFormation sends, where numbers and booleans are text. Values that
 * only CloudFormation knows do not count.
 */
export function bytesSent(value: unknown): number {
  return Buffer.byteLength(
    JSON.stringify(value, (_key, part: unknown) => {
      if (typeof part === 'number' || typeof part === 'boolean') return String(part);
      return isIntrinsic(part) ? literalIn(part) : part;
    }) ?? '',
  );
}

/** The text of a `Fn::Join` between the values that only CloudFormation knows. */
function literalIn(intrinsic: unknown): string {
  const { 'Fn::Join': join } = Object(intrinsic);
  const parts: unknown[] = [join].flat(2);
  return parts.filter((part) => typeof part === 'string').join('');
}
