/** `findConflicts` agrees with a second, independent reading of the table in conflicts.ts. */
import fc from 'fast-check';
import { findConflicts } from '../../../lambda/responder/conflicts';
import type { Claim, GuardProperties } from '../../../src/wire/rename-guard';
import { RUNS, SEED } from '../../support/fuzz';

type Claims = GuardProperties['Claims'];
type Move = Claim & { readonly address: string; readonly stays: boolean; readonly isEdited: boolean };

/** Few values, so that many are equal. */
const optional = <Value>(...values: Value[]) => fc.constantFrom(undefined, undefined, ...values);
const aDigest = fc.constantFrom('f:1:1', 'f:2:2', 'f:3:3', 'f:4:1', 'g:1:1', 'g:5:5');
const anEnd = fc.constantFrom('', '', 'a', 'ab', 'b', 'ba', 'a'.repeat(20));
const aName = fc.tuple(aDigest, anEnd, anEnd).map((parts) => parts.join(':'));
const someNames = fc.dictionary(fc.constantFrom('/user', '/zone', '/name'), aName, { maxKeys: 2 });

const aClaim: fc.Arbitrary<Claim> = fc.record({
  kinds: fc.constantFrom(['User', 'provider'], ['Zone', 'provider'], ['Zone', 'provider'], ['User'], ['Font']),
  names: someNames,
  byAttribute: someNames,
  content: optional('one', 'two'),
  handover: optional('one', 'two', 'three'),
  policy: optional(undefined, 'Retain' as const),
  creation: optional(undefined, 'Conditional' as const),
});
const aList = fc.dictionary(fc.constantFrom('/A', '/B', '/C', '/Data/A', '/Data/B'), aClaim, {
  size: 'max',
  maxKeys: 5,
});

const listNames = ({ names = {} }: Claim): string[] => Object.keys(names);
const listCommonNames = (one: Claim, other: Claim) => listNames(one).filter((name) => listNames(other).includes(name));
const haveCommonKind = (one: Claim, other: Claim): boolean => one.kinds.some((kind) => other.kinds.includes(kind));

function listMoves(claims: Claims, others: Claims): Move[] {
  return Object.entries(claims).flatMap(([address, claim]): Move[] => {
    const other = others[address];
    if (other === undefined) return [{ ...claim, address, stays: false, isEdited: false }];

    const keepsNames = listCommonNames(claim, other).every((name) => claim.names?.[name] === other.names?.[name]);
    const isEdited = haveCommonKind(claim, other) && keepsNames;
    if (isEdited && claim.content === other.content) return [];
    return [{ ...claim, address, stays: true, isEdited, policy: other.policy && claim.policy }];
  });
}

function differ(one: Move, other: Move, [ours, theirs]: readonly [string, string]): boolean {
  const differByDigests = (first = '', second = '', inAnyForm = false): boolean => {
    const [[form, byId, byName], others] = [first.split(':'), second.split(':')];
    return byId !== undefined && (inAnyForm || form === others[0]) && byId !== others[1] && byName !== others[2];
  };
  const [start = '', end = ''] = one.names?.[ours]?.split(':').slice(3) ?? [];
  const [otherStart = '', otherEnd = ''] = other.names?.[theirs]?.split(':').slice(3) ?? [];
  const areStayingCalls = [one, other].every(({ stays, isEdited, handover }) => stays && !isEdited && handover);
  const areInOneTemplate = one.address.startsWith('/Data') === other.address.startsWith('/Data');

  return (
    (!start.startsWith(otherStart) && !otherStart.startsWith(start)) ||
    (!end.endsWith(otherEnd) && !otherEnd.endsWith(end)) ||
    differByDigests(one.names?.[ours], other.names?.[theirs], areStayingCalls && areInOneTemplate) ||
    differByDigests(one.byAttribute?.[ours], other.byAttribute?.[theirs])
  );
}

function isConflict(one: Move, other: Move): boolean {
  if (!haveCommonKind(one, other) || one.address === other.address) return false;
  if ((one.policy && other.policy) || (one.creation && other.creation)) return false;
  if ((one.isEdited || other.isEdited) && (one.content === undefined || one.content !== other.content)) return false;

  const common = listCommonNames(one, other);
  if (common.length > 0) return !common.some((name) => differ(one, other, [name, name]));

  const haveNewNames = [one, other].every(
    (move) => move.stays && !move.isEdited && move.handover === undefined && listNames(move).length > 0,
  );
  if (!haveNewNames || one.kinds[0] === other.kinds[0]) return true;
  return !listNames(one).every((ours) => listNames(other).every((theirs) => differ(one, other, [ours, theirs])));
}

function listPairs(before: Claims, after: Claims): string[][] {
  const sides = [listMoves(before, after), listMoves(after, before)];
  const [givenUp = [], takenUp = []] = sides.map((moves, side) =>
    moves
      .filter(({ handover }) => !handover || !sides[1 - side]?.some((other) => other.handover === handover))
      .sort((one, other) => (one.address < other.address ? -1 : 1)),
  );

  return givenUp.flatMap((move) => {
    const rival = takenUp.find((other) => isConflict(move, other));
    return rival === undefined ? [] : [[move.address.slice(1), rival.address.slice(1)]];
  });
}

/** Gives each resource other values for its names, so that it stays and changes. */
const aListWithNewNames = fc.tuple(aList, fc.infiniteStream(aName)).map(([before, values]): [Claims, Claims] => {
  const after = Object.entries(before).map(([address, claim]) => {
    const names = Object.fromEntries(listNames(claim).map((name) => [name, values.next().value]));
    return [address, { ...claim, names, handover: claim.handover && `new ${claim.handover}` }];
  });
  return [before, Object.fromEntries(after)];
});

test.each([
  ['any two lists', fc.tuple(aList, aList)],
  ['a list whose names change', aListWithNewNames],
])('for %s, the conflicts are those of the table, and a rollback gets the same verdict', (_, lists) => {
  const property = fc.property(lists, ([before, after]) => {
    const conflicts = findConflicts(before, after);

    expect(conflicts?.pairs ?? []).toEqual(listPairs(before, after));
    expect(findConflicts(after, before) === undefined).toBe(conflicts === undefined);
  });

  fc.assert(property, { numRuns: RUNS, seed: SEED });
});
