/** Compares the calls of two deployments. */
import { createClient, loadService } from './sdk';
import { ID_REFERENCE, type SentCall, type SentCreate } from '../../src/aws-call/wire';
import { canonicalJson } from '../runtime/text/hash';

type Call = SentCall | undefined;

/** A number and its string are the same value, because CloudFormation and tokens turn one into the other. */
export function isSameValue(one: unknown, other: unknown): boolean {
  const stringify = (_name: string, value: unknown): unknown =>
    (typeof value === 'number' || typeof value === 'boolean' ? String(value) : value);
  const [first, second] = [one, other].map((value) => JSON.parse(JSON.stringify({ value }, stringify)));
  return canonicalJson(first) === canonicalJson(second);
}

/** Where a call acts. Another role in the same account acts on the same things. */
export function findPlace(call: Call, stackId: string): { region?: string; account?: string } {
  const [, , , region, account] = stackId.split(':');
  return { region: call?.region ?? region, account: call?.assumedRoleArn?.split(':')[4] ?? account };
}

/** Whether two calls send the same request to the same place. Error handling and waits do not count. */
export function isSameRequest(one: Call, other: Call, stackId: string): boolean {
  return isSameValue(...both(one, other, (call) => [describeRequest(call), findPlace(call, stackId)]));
}

/** Adding or removing `PhysicalResourceId.of(…)` is no change: the thing keeps the ID that it has. */
export function hasNewFixedId(call: SentCreate | undefined, oldCall: SentCreate | undefined): boolean {
  const [id, oldId] = [call?.physicalResourceId, oldCall?.physicalResourceId];
  return id !== undefined && oldId !== undefined && id !== oldId;
}

/** An `onDelete`, and the physical ID that it would be sent with. */
export interface Deletion {
  readonly call: Call;
  readonly id: string;
}

/**
 * Names that mean the same thing to every caller: ARNs, URLs, account IDs, and IDs such as `subnet-0123abcd`.
 * The names of buckets do, too.
 */
const ABSOLUTE_NAME = /arn:aws|https:\/\/|\b\d{12}\b|\b[a-z]+-(?:[0-9a-f]{8}|[0-9a-f]{17})\b/;

/**
 * Whether deleting the old thing may delete the new one. A replacement must never be reported then, because
 * CloudFormation would send that Delete.
 */
export function mayDeleteSameThing(old: Deletion, next: Deletion, stackId: string): boolean {
  if (old.call === undefined || next.call === undefined) return false;
  const requests = both(old, next, ({ call, id }) => JSON.stringify(describeRequest(call))
    .replaceAll(ID_REFERENCE, () => JSON.stringify(id).slice(1, -1)));
  if (!isSameValue(JSON.parse(requests[0]), JSON.parse(requests[1]))) return false;
  if (old.call.service === 's3' || ABSOLUTE_NAME.test(requests[0])) return true;
  const [from, to] = both(old.call, next.call, (call) => findPlace(call, stackId));
  if (from.account !== to.account) return false;
  return from.region === to.region || hasOneEndpoint(old.call.service, from.region, to.region);
}

/** A global service, such as IAM or Route 53, has the same things in every region. */
function hasOneEndpoint(service: string, region?: string, otherRegion?: string): boolean {
  const client = createClient(loadService(service), { region });
  const [one, other] = both(region, otherRegion, (Region) =>
    client.config.endpointProvider?.({ Region, UseFIPS: false, UseDualStack: false }).url.host);
  client.destroy();
  return one === other;
}

function describeRequest(call: Call): unknown[] {
  return [call?.service, call?.action.toLowerCase(), call?.parameters ?? {}];
}

function both<From, To>(one: From, other: From, convert: (from: From) => To): [To, To] {
  return [convert(one), convert(other)];
}
