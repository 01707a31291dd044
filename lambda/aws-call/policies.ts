/**
 * Decodes IAM's percent-encoded policy documents for the outputs, because a template cannot. Physical IDs and conditions
 * read the response as IAM sends it, which deployed ones rely on.
 *
 * @see https://docs.aws.amazon.com/IAM/latest/APIReference/API_GetRolePolicy.html
 */
import { unescape } from 'node:querystring';
import type { SentCall } from '../../src/wire/aws-call';
import { isPlain } from '../shared/values';

const DOCUMENT = /^(?:\w*Policy)?Document(?:Template)?$|^AttestationPolicy$/;

export const decodePolicies = ({ service }: SentCall, response: unknown): unknown =>
  service === 'iam' ? decode(response, '') : response;

function decode(value: unknown, name: string): unknown {
  if (Array.isArray(value)) return value.map((element) => decode(element, name));
  if (isPlain(value)) {
    return Object.fromEntries(Object.entries(value).map(([key, member]) => [key, decode(member, key)]));
  }

  // An emulator may return plain JSON, whose own percent signs must stay.
  const isEncoded = DOCUMENT.test(name) && typeof value === 'string' && value.startsWith('%');
  return isEncoded ? unescape(value) : value;
}
