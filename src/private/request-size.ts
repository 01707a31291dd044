/** Checks the size of a request. The limit depends on the services that carry the request and its response. */
import { CfnResource } from 'aws-cdk-lib';
import { IConstruct } from 'constructs';
import { misuse, Where } from './checks';
import { MAX_EVENT_BYTES, MAX_MESSAGE_BYTES, MAX_RECORD_BYTES, MAX_STATE_BYTES } from './quotas';
import { isIntrinsic } from './secrets';
import { addWarning } from './warnings';
import { isPlain, toMembers } from '../contract/values';
import { BUCKET_OBJECT_TYPE } from '../wire/s3';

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

const routes = new WeakMap<IConstruct, RequestRoute>();

/** How requests and responses travel, in addition to Lambda's events. */
export interface RequestRoute {
  readonly isPublished?: boolean;
  /** Whether the function returns its responses for the responder to deliver. */
  readonly isReturned?: boolean;
  readonly isPolled?: boolean;
  /** An imported provider may have no responder. */
  readonly isImported?: boolean;
}

/** Records a provider's request size limit, which follows from how its requests and responses travel. */
export function setRequestSizeLimit(provider: IConstruct, route: RequestRoute): void {
  routes.set(provider, route);
}

/** Returns the payload with the lowest limit. */
function findCarrier({ isPublished, isReturned, isPolled }: RequestRoute = {}): Carrier {
  const used = [EVENT];
  if (isPublished === true) used.push(MESSAGE);
  if (isReturned === true) used.push(RECORD);
  if (isPolled === true) used.push(STATE);
  return used.reduce((narrowest, carrier) => (carrier.bytes < narrowest.bytes ? carrier : narrowest));
}

/** An Update contains both the old and the new properties. */
const toLimit = ({ bytes }: Carrier): number => (bytes - FIELDS_BYTES) / 2;

/**
 * Returns an error if the properties are too large for an Update, which contains both the old and the new ones.
 *
 * @param properties as they appear in the template
 */
export function validateSize(properties: unknown, provider: IConstruct): string[] {
  const carrier = findCarrier(routes.get(provider));
  const [limit, size] = [toLimit(carrier), measureSentBytes(properties)];
  if (size <= limit) return [];
  return [
    `The properties are ${size} bytes, but the limit is ${limit}, because old and new properties must both ` +
      `fit in ${carrier.name}. Store large values in an asset, and pass its location.`,
  ];
}

/** Throws for properties that are too large. */
export function checkSize(where: Where, properties: unknown, provider: IConstruct): void {
  for (const error of validateSize(properties, provider)) throw misuse(where, error);
}

/**
 * Warns of properties that the function can receive, but the responder cannot. After a crash, it takes the
 * `ResponseURL` from Lambda's invocation record, and Lambda may omit a large request from that.
 *
 * @param properties as they appear in the template
 */
export function warnOfSize(resource: IConstruct, properties: unknown, provider: IConstruct): void {
  const route = routes.get(provider);
  if (route === undefined || route.isImported === true) return;

  const json = toSentJson(properties, estimateResult);
  // An SNS event has the request as a string, in which each quote and backslash is escaped.
  const size = Buffer.byteLength(route.isPublished === true ? JSON.stringify(json) : json);
  if (size <= toLimit(RECORD)) return;

  const { defaultChild } = resource.node;
  const fix =
    CfnResource.isCfnResource(defaultChild) && defaultChild.cfnResourceType === BUCKET_OBJECT_TYPE
      ? 'Large content becomes an asset unless it has tokens, so move the tokens to a small object of their own.'
      : 'Store large values in an asset, and pass its location, as docs/recipes/rows-from-a-file.md shows.';
  addWarning(
    resource,
    'largeProperties',
    `The properties are ${size} bytes${route.isPublished === true ? ' in an SNS event' : ''}. Above ` +
      `${toLimit(RECORD)}, the responder may not receive an Update in which the function crashes, and the stack ` +
      `then waits until its ServiceTimeout. ${fix}`,
  );
}

/**
 * Measures a value in the JSON that CloudFormation sends, where numbers and booleans are strings. Values that are only
 * known at deployment are not counted.
 */
export function measureSentBytes(value: unknown): number {
  return Buffer.byteLength(toSentJson(value, extractLiterals));
}

function toSentJson(value: unknown, evaluate: (intrinsic: unknown) => string): string {
  const replace = (_key: string, part: unknown): unknown => {
    if (typeof part === 'number' || typeof part === 'boolean') return String(part);
    return isIntrinsic(part) ? evaluate(part) : part;
  };
  return JSON.stringify(value, replace) ?? '';
}

/** Concatenates the literal parts of an `Fn::Join`. */
function extractLiterals(intrinsic: unknown): string {
  const { 'Fn::Join': join } = toMembers(intrinsic);
  const parts: unknown[] = [join].flat(2);
  return parts.filter((part) => typeof part === 'string').join('');
}

/**
 * Returns a string about as long as the known part of a value, in the larger branch of any `Fn::If`. The result may be
 * longer than the real value, so it never causes an error.
 */
function estimateResult(value: unknown): string {
  if (typeof value !== 'object') return String(value ?? '');
  if (!isPlain(value) || !isIntrinsic(value)) return toSentJson(value, estimateResult);

  const [[name, argument] = []] = Object.entries(value);
  const [first, second, third]: unknown[] = [argument].flat();
  switch (name) {
    case 'Fn::Join':
      return Array.isArray(second) ? second.map(estimateResult).join(String(first)) : '';
    case 'Fn::Sub':
      return estimateResult(first).replace(/\$\{([\w.:]+)\}/g, (_, variable: string) =>
        estimateResult(isPlain(second) ? second[variable] : ''),
      );
    case 'Fn::Base64':
      return Buffer.from(estimateResult(argument)).toString('base64');
    case 'Fn::If':
      return [second, third].map(estimateResult).reduce((one, other) => (other.length > one.length ? other : one));
    default:
      return '';
  }
}
