/**
 * The field names of a result. A handler's methods use this library's names, and relayed functions use
 * CloudFormation's. The two are easy to mix up.
 */

interface MemberNames {
  readonly physicalResourceId: string;
  readonly outputs: string;
  readonly noEcho: string;
  readonly pending: string;
}

export const METHOD_RESULT_FIELDS: MemberNames = {
  physicalResourceId: 'physicalResourceId',
  outputs: 'outputs',
  noEcho: 'noEcho',
  pending: 'pending',
};

export const RELAYED_RESULT_FIELDS: MemberNames = {
  physicalResourceId: 'PhysicalResourceId',
  outputs: 'Data',
  noEcho: 'NoEcho',
  pending: 'Pending',
};

/**
 * Suggests what to return instead of fields that a result cannot have.
 *
 * @param names the fields that the result can have
 */
export function suggestFields(unknown: readonly string[], names: MemberNames): string {
  if (names === METHOD_RESULT_FIELDS && unknown.includes('Status')) return 'To fail the request, throw an error.';
  const others = names === METHOD_RESULT_FIELDS ? RELAYED_RESULT_FIELDS : METHOD_RESULT_FIELDS;
  const meant = Object.entries(others)
    .filter(([, name]) => unknown.includes(name))
    .map(([member]) => Reflect.get(names, member));
  if (meant.length > 0) return `Did you mean ${meant.join(', ')}?`;
  return `Put the values that the stack reads into ${names.outputs}.`;
}
