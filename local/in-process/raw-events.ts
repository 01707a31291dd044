/**
 * CloudFormation's requests as events, for tests that call a handler by hand.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/crpg-ref-requests.html
 */
import { randomUUID } from 'node:crypto';
import { isPlain } from '../../src/contract/values';
import { typesOf } from '../../src/wire/property-types';
import { CreateRequest, DeleteRequest, UpdateRequest } from '../cloudformation/protocol/request';
import { stringifyObject } from '../cloudformation/template/stringify';
import { toValueObject, ValueObject } from '../cloudformation/template/value';
import { presignedPath } from '../store/pending-response';

/** Reserved for names that never resolve: no test answers to a bucket of somebody. https://www.rfc-editor.org/rfc/rfc2606 */
const NO_HOST = 'cloudformation-custom-resource-response-useast1.invalid';
const PHYSICAL_ID = 'Resource-1';
export const SERVICE_TOKEN = 'arn:aws:lambda:us-east-1:123456789012:function:LocalResource';

export type CreateEvent = CreateRequest & { readonly ResourceProperties: SentProperties };
export type UpdateEvent = UpdateRequest & {
  readonly ResourceProperties: SentProperties;
  readonly OldResourceProperties: SentProperties;
};
export type DeleteEvent = DeleteRequest & { readonly ResourceProperties: SentProperties };

interface Declared {
  readonly ResourceProperties?: object;
  readonly OldResourceProperties?: object;
}

/** Fields of an event that a test decides itself. Numbers and booleans in its properties become text, as CloudFormation sends them. */
export type EventOverrides<Event = CreateEvent> = Partial<Omit<Event, 'RequestType' | keyof Declared>> &
  Pick<Declared, keyof Declared & keyof Event>;

/**
 * The event of a Create; fields that are not given are plausible ones.
 *
 * Give it the `ResponseURL` of a `ResponseStore` to get the answer: its own names a host that does not exist.
 */
export function createEvent(overrides: EventOverrides<CreateEvent> = {}): CreateEvent {
  return { ...common(overrides), RequestType: 'Create' };
}

/** The event of an Update. */
export function updateEvent({
  OldResourceProperties = {},
  ...overrides
}: EventOverrides<UpdateEvent> = {}): UpdateEvent {
  const fields = common(overrides);
  return {
    PhysicalResourceId: PHYSICAL_ID,
    ...fields,
    RequestType: 'Update',
    OldResourceProperties: sentProperties(OldResourceProperties, fields.ServiceToken),
  };
}

/** The event of a Delete. */
export function deleteEvent(overrides: EventOverrides<DeleteEvent> = {}): DeleteEvent {
  return { PhysicalResourceId: PHYSICAL_ID, ...common(overrides), RequestType: 'Delete' };
}

function common({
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
    ResourceProperties: sentProperties(ResourceProperties, ServiceToken),
  };
}

/** Properties as CloudFormation sends them to a function. */
export type SentProperties = ValueObject & { readonly ServiceToken: string };

/**
 * Every scalar as text, and their types, as `TypedCustomResource` tells them; members that are undefined are
 * left out.
 *
 * @throws for what a template cannot hold: functions, instances of classes, NaN
 */
export function sentProperties(properties: object, serviceToken: string): SentProperties {
  const types = typesOf(properties);
  return {
    ...stringifyObject(toValueObject(plain(properties, 'properties'), '/properties')),
    ...(types === undefined ? {} : { PropertyTypes: types }),
    ServiceToken: serviceToken,
  };
}

function plain(value: unknown, path: string): unknown {
  if (typeof value === 'number' && !Number.isFinite(value)) {
    throw new Error(`${path}: ${value} cannot stand in a template`);
  }
  if (Array.isArray(value)) return value.map((member: unknown, index) => plain(member, `${path}[${index}]`));
  if (value === null) return 'null';
  if (typeof value !== 'object') return value;
  if (!isPlain(value)) {
    const got = `an instance of ${value.constructor.name}`;
    throw new Error(`${path}: expected text, numbers, booleans, lists or plain objects, got ${got}`);
  }
  return Object.fromEntries(
    Object.entries(value)
      .filter(([, member]) => member !== undefined)
      .map(([key, member]) => [key, plain(member, `${path}.${key}`)]),
  );
}
