/**
 * The names of a result's members: ours in the methods of a handler, CloudFormation's in relayed functions.
 *
 * Authors mix them up.
 */

interface MemberNames {
  readonly physicalResourceId: string;
  readonly outputs: string;
  readonly noEcho: string;
  readonly pending: string;
}

export const OF_METHODS: MemberNames = {
  physicalResourceId: 'physicalResourceId',
  outputs: 'outputs',
  noEcho: 'noEcho',
  pending: 'pending',
};

export const OF_RELAYED_FUNCTIONS: MemberNames = {
  physicalResourceId: 'PhysicalResourceId',
  outputs: 'Data',
  noEcho: 'NoEcho',
  pending: 'Pending',
};

/**
 * What the author should write instead of members that a result cannot have.
 *
 * @param names the names that a result can have
 */
export function fixForMembers(unknown: readonly string[], names: MemberNames): string {
  if (names === OF_METHODS && unknown.includes('Status')) return 'throw an error to fail';
  const others = names === OF_METHODS ? OF_RELAYED_FUNCTIONS : OF_METHODS;
  const meant = Object.entries(others)
    .filter(([, name]) => unknown.includes(name))
    .map(([member]) => Reflect.get(names, member));
  if (meant.length > 0) return `did you mean ${meant.join(', ')}?`;
  return `put what the stack reads into ${names.outputs}`;
}
