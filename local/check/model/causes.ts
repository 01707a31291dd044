/** Groups violations by their cause, because one bug usually breaks several rules. */

/** What a bug does to the user of a resource. */
export type Harm =
  'loses data' | 'gets a stack stuck' | 'ignores a change' | 'loses data to a second owner' | 'orphans a thing';

interface CauseDefinition {
  readonly harm: Harm;
  readonly title: string;
  /** The causes that have this one as a symptom. It is a finding of its own only if none of them is found. */
  readonly symptomOf?: readonly string[];
}

/**
 * The causes in the order of the report, which is that of their harm.
 *
 * `second-owner` is the exception. It loses data, but needs a second resource, and almost every handler without an
 * ownership mark has it. In first place, it would hide the bugs that every user of this one handler meets.
 */
export const CAUSES = {
  'lost-in-update': { harm: 'loses data', title: 'An Update or its rollback deletes the thing that is in use.' },
  recreated: { harm: 'loses data', title: 'A repeated Create deletes the thing that it created.' },
  'deleted-in-rollback': {
    harm: 'loses data',
    title: 'A Create fails because the thing exists, and its rollback then deletes that thing.',
  },
  unfound: { harm: 'loses data', title: '`find` does not return the thing that `apply` has created.' },
  unmarked: { harm: 'gets a stack stuck', title: '`apply` does not leave an ownership mark that `find` shows.' },
  'no-response': {
    harm: 'gets a stack stuck',
    title: 'A request gets no valid response.',
    symptomOf: ['delete-fails', 'delete-needs-thing', 'update-fails', 'retry-fails'],
  },
  'create-fails': { harm: 'gets a stack stuck', title: 'An example cannot be created.' },
  'delete-fails': { harm: 'gets a stack stuck', title: 'The thing cannot be deleted.' },
  'delete-needs-thing': { harm: 'gets a stack stuck', title: 'A Delete fails if the thing does not exist.' },
  'update-fails': { harm: 'gets a stack stuck', title: 'An Update or its rollback fails.', symptomOf: ['unmarked'] },
  'retry-fails': { harm: 'gets a stack stuck', title: 'A repeated Create fails on the thing that it created.' },
  'wrong-read': { harm: 'gets a stack stuck', title: '`read` does not report whether the thing exists.' },
  'missing-await': { harm: 'ignores a change', title: 'A request succeeds before its work is done.' },
  'ignored-change': {
    harm: 'ignores a change',
    title: 'An Update succeeds, but the change is never written, or only in part.',
    symptomOf: ['unmarked'],
  },
  'wrong-outputs': {
    harm: 'ignores a change',
    title: 'An Update returns different outputs than a Create.',
    symptomOf: ['ignored-change'],
  },
  'unnoticed-loss': {
    harm: 'ignores a change',
    title: 'An Update succeeds, although the thing does not exist.',
    symptomOf: ['ignored-change', 'lost-in-update', 'missing-await'],
  },
  'second-owner': {
    harm: 'loses data to a second owner',
    title: 'Another resource with the same properties, such as a renamed construct, can delete the thing.',
    symptomOf: ['deleted-in-rollback'],
  },
  'kept-by-delete': {
    harm: 'orphans a thing',
    title: 'A Delete succeeds, but the thing stays.',
    symptomOf: ['unmarked'],
  },
  'kept-id': { harm: 'orphans a thing', title: 'An Update creates another thing, but keeps the physical ID.' },
  'missed-after-update': {
    harm: 'orphans a thing',
    title: 'After an Update, a Delete does not find the thing.',
    symptomOf: [
      'unmarked',
      'kept-id',
      'ignored-change',
      'lost-in-update',
      'update-fails',
      'deleted-in-rollback',
      'second-owner',
    ],
  },
  'created-twice': { harm: 'orphans a thing', title: 'A repeated Create creates a second thing.' },
} as const satisfies Readonly<Record<string, CauseDefinition>>;

export type Cause = keyof typeof CAUSES;

const ORDER = Object.keys(CAUSES).filter((name): name is Cause => name in CAUSES);

/** @returns the groups, worst first. In each, the members with the cause itself come before its symptoms */
export function groupByCause<T extends { readonly cause: Cause }>(all: readonly T[]): (readonly [T, ...T[]])[] {
  const findRoot = ({ cause }: T): string => {
    const { symptomOf = [] }: CauseDefinition = CAUSES[cause];
    return symptomOf.find((root) => all.some((other) => other.cause === root)) ?? cause;
  };

  return ORDER.flatMap((cause) => {
    const members = all.filter((member) => findRoot(member) === cause);
    const [first, ...others] = members.sort((a, b) => Number(b.cause === cause) - Number(a.cause === cause));
    return first === undefined ? [] : [[first, ...others] as const];
  });
}
