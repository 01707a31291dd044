/**
 * Builds CloudFormation's requests, for tests that call a handler directly.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/crpg-ref-requests.html
 */
import { randomUUID } from 'node:crypto';
import { isPlain, MAX_DEPTH } from '../../src/contract/values';
import { encodePropertyTypes } from '../../src/wire/property-types';
import { CreateRequest, DeleteRequest, UpdateRequest } from '../cloudformation/protocol/request';
import { stringifyObject } from '../cloudformation/template/stringify';
import { toValueObject, ValueObject } from '../cloudformation/template/value';
import { presignedPath } from '../store/pending-response';

/**
 * `.invalid` never resolves, so a test cannot respond to a real bucket.
 *
 * @see https://www.rfc-editor.org/rfc/rfc2606
 */
const NO_HOST = 'cloudformation-custom-resource-response-useast1.invalid';
const PHYSICAL_ID = 'Resource-1';
export const SERVICE_TOKEN = 'arn:aws:lambda:us-east-1:123456789012:function:LocalResource';

/** A Create request, as a handler receives it. */
export type CreateEvent = CreateRequest & { readonly ResourceProperties: SentProperties };
/** An Update request, as a handler receives it. */
export type UpdateEvent = UpdateRequest & {
  readonly ResourceProperties: SentProperties;
  readonly OldResourceProperties: SentProperties;
};
/** A Delete request, as a handler receives it. */
export type DeleteEvent = DeleteRequest & { readonly ResourceProperties: SentProperties };

interface Declared {
  readonly ResourceProperties?: object;
  readonly OldResourceProperties?: object;
}

/** The event fields that a test sets. Numbers and booleans in properties become strings, as in CloudFormation. */
export type EventOverrides<Event = CreateEvent> = Partial<Omit<Event, 'RequestType' | keyof Declared>> &
  Pick<Declared, keyof Declared & keyof Event>;

/**
 * Builds a Create event. Fields that you omit get plausible values.
 *
 * The default `ResponseURL` names a host that does not exist. To receive the response, pass a URL from a
 * `ResponseStore`.
 */
export function createEvent(overrides: EventOverrides<CreateEvent> = {}): CreateEvent {
  return { ...buildCommonFields(overrides), RequestType: 'Create' };
}

/** Builds an Update event. Fields that you omit get plausible values. */
export function updateEvent({
  OldResourceProperties = {},
  ...overrides
}: EventOverrides<UpdateEvent> = {}): UpdateEvent {
  const fields = buildCommonFields(overrides);
  return {
    PhysicalResourceId: PHYSICAL_ID,
    ...fields,
    RequestType: 'Update',
    OldResourceProperties: toSentProperties(OldResourceProperties, fields.ServiceToken),
  };
}

/** Builds a Delete event. Fields that you omit get plausible values. */
export function deleteEvent(overrides: EventOverrides<DeleteEvent> = {}): DeleteEvent {
  return { PhysicalResourceId: PHYSICAL_ID, ...buildCommonFields(overrides), RequestType: 'Delete' };
}

function buildCommonFields({
  ServiceToken = SERVICE_TOKEN,
  ResourceProperties = {},
  ...given
}: EventOverrides<CreateEvent>): Omit<CreateEvent, 'RequestType'> {
  return {
    RequestId: randomUUID(),
    StackId: `arn:aws:cloudformation:us-east-1:123456789012:stack/LocalStack/${randomUUID()}`,
    ResponseURL: `https://${NO_HOST}${presignedPath('v4', new Date())}`,
    ResourceType: 'Custom::Resource',
    LogicalResourceId: 'Resource',
    ...given,
    ServiceToken,
    ResourceProperties: toSentProperties(ResourceProperties, ServiceToken),
  };
}

/** Properties as CloudFormation sends them to a function. */
export type SentProperties = ValueObject & { readonly ServiceToken: string };

/**
 * Converts every scalar to a string and records its type, as `TypedCustomResource` does. Undefined fields are omitted.
 *
 * @throws if a value cannot appear in a template, such as a function, a class instance or NaN
 */
export function toSentProperties(properties: object, serviceToken: string): SentProperties {
  const plain = toPlain(properties, 'properties');
  const types = encodePropertyTypes(properties);
  return {
    ...stringifyObject(toValueObject(plain, '/properties')),
    ...(types === undefined ? {} : { PropertyTypes: types }),
    ServiceToken: serviceToken,
  };
}

function toPlain(value: unknown, path: string, ancestors: readonly unknown[] = []): unknown {
  if (ancestors.includes(value)) throw new Error(`${path} contains itself. Pass a copy without the cycle.`);
  if (ancestors.length > MAX_DEPTH) {
    throw new Error(`${path.slice(0, 60)}… is nested more than ${MAX_DEPTH} levels deep. Pass it as a string of JSON.`);
  }
  if (typeof value === 'number' && !Number.isFinite(value)) {
    throw new Error(`${path} is ${value}, which a template cannot contain. Use a finite number.`);
  }

  const inside = [...ancestors, value];
  if (Array.isArray(value)) return value.map((member: unknown, index) => toPlain(member, `${path}[${index}]`, inside));
  if (value === null) return 'null';
  if (typeof value !== 'object') return value;

  if (!isPlain(value)) {
    const got = `an instance of ${value.constructor.name}`;
    throw new Error(`${path} must be a string, number, boolean, list or plain object. Got ${got}.`);
  }
  return Object.fromEntries(
    Object.entries(value)
      .filter(([, member]) => member !== undefined)
      .map(([key, member]) => [key, toPlain(member, `${path}.${key}`, inside)]),
  );
}
