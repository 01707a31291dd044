/** Compares the calls of two deployments. */
import type { SentCall, SentCreate } from '../../src/wire/aws-call';
import { canonicalJson } from '../../src/wire/hash';

type Call = SentCall | undefined;

/** A number and its string are the same value, because CloudFormation and tokens turn one into the other. */
export function isSameValue(one: unknown, other: unknown): boolean {
  const stringify = (_name: string, value: unknown): unknown =>
    typeof value === 'number' || typeof value === 'boolean' ? String(value) : value;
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
  const describe = (call: Call): unknown[] => [
    call?.service,
    call?.action.toLowerCase(),
    call?.parameters ?? {},
    findPlace(call, stackId),
  ];
  return isSameValue(describe(one), describe(other));
}

/**
 * Like `isSameRequest`, but types count inside a payload. The SDK's model gives other parameters their types, whereas
 * a payload becomes JSON as it is. Use this only to decide whether to send a call: `7` and `'7'` may name one thing.
 */
export function isSameTypedRequest(one: Call, other: Call, stackId: string): boolean {
  const encodePayload = (name: string, value: unknown): unknown =>
    name.toLowerCase() === 'payload' && typeof value === 'object' ? canonicalJson(value) : value;
  const [first, second] = [one, other].map((call) => JSON.parse(JSON.stringify(call?.parameters ?? {}, encodePayload)));

  return isSameRequest(one, other, stackId) && isSameValue(first, second);
}

/** Adding or removing `PhysicalResourceId.of(…)` is no change: the thing keeps the ID that it has. */
export function hasNewFixedId(call: SentCreate | undefined, oldCall: SentCreate | undefined): boolean {
  const [id, oldId] = [call?.physicalResourceId, oldCall?.physicalResourceId];
  return id !== undefined && oldId !== undefined && id !== oldId;
}
