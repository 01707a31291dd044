/** The folder's tables, without a bucket. */
import {
  planFiles,
  planForeignObject,
  planRemoval,
  planUndo,
  type Removal,
  type RemovalFacts,
  type WriteFacts,
} from '../../../../lambda/s3/folder/plan';
import type { Version } from '../../../../lambda/s3/folder/release';
import type { Ownership } from '../../../../lambda/s3/shared/ownership';
import { NO_OWNER } from '../../../../src/wire/s3';

const MANUAL: Ownership = { owner: NO_OWNER };
const FOREIGN: Ownership = { owner: 'Other' };
const takenFrom = (from: string, isForced = false): Ownership => ({
  ...FOREIGN,
  takeover: { from, isForced, hasBackup: false },
});

/** A file without an archive, which the plan does not need. */
class UnreadVersion implements Version {
  readonly eTag = '';

  constructor(
    readonly sha256: string,
    readonly headers: Version['headers'],
  ) {}

  get file(): never {
    throw new Error('The plan must not read the archive.');
  }

  digest(): string {
    return this.sha256;
  }
}

describe('the files of a release', () => {
  const aVersion = (sha256: string, ContentType?: string): Version => new UnreadVersion(sha256, { ContentType });
  const plan = (wanted: Record<string, Version>, previous: Record<string, Version> = {}): string[][] =>
    planFiles(new Map(Object.entries(wanted)), new Map(Object.entries(previous))).map((group) =>
      group.map(({ name, change }) => `${name} ${change}`),
    );

  test('are changed if their content or their headers differ, and then come before unchanged ones', () => {
    const [one, two, typed] = [aVersion('1'), aVersion('2'), aVersion('1', 'text/css')];

    const [files] = plan({ a: one, b: two, c: one, d: typed, e: one }, { a: one, b: one, c: one, d: one });

    expect(files).toEqual(['b changed', 'd changed', 'e added', 'a unchanged', 'c unchanged']);
  });

  test.each(['text/html', 'Text/HTML; charset=utf-8', 'application/xhtml+xml'])(
    'come before the pages that load them: %s',
    (type) => {
      const wanted = { page: aVersion('1', type), script: aVersion('2', 'text/javascript; from=text/html') };

      expect(plan(wanted)).toEqual([['script added'], ['page added']]);
    },
  );
});

describe("another owner's object at the key of a file", () => {
  test.each<[string, Ownership, Partial<WriteFacts>, ReturnType<typeof planForeignObject>]>([
    ['is a conflict for an added file', MANUAL, { change: 'added' }, 'conflict'],
    ['is taken over with overwrite', FOREIGN, { change: 'added', overwrite: true }, 'take over'],
    ['is taken over within the stack', FOREIGN, { change: 'added', isOwnerInStack: true }, 'take over'],
    ['is taken back if it was taken without overwrite', takenFrom('Site'), { change: 'unchanged' }, 'write'],
    ['stays if it was taken with overwrite', takenFrom('Site', true), {}, 'leave'],
    ['stays if it was taken from a third owner', takenFrom('Third'), {}, 'leave'],
    ['is written if it is a manual edit, and the file has changed', MANUAL, {}, 'write'],
    ['stays if it is a manual edit, and the file is unchanged', MANUAL, { change: 'unchanged' }, 'leave'],
    ['stays if the file is not new, even with overwrite', FOREIGN, { overwrite: true, isOwnerInStack: true }, 'leave'],
  ])('%s', (_rule, object, overrides, result) => {
    const facts: WriteFacts = { id: 'Site', overwrite: false, change: 'changed', isOwnerInStack: false, ...overrides };

    expect(planForeignObject(object, facts)).toBe(result);
  });
});

describe("a folder's object that is not in the release", () => {
  const PRUNED: RemovalFacts = {
    isRolledBack: false,
    isYielded: false,
    isExcluded: false,
    prune: true,
    keepPrevious: false,
    isPrevious: false,
  };

  test.each<[string, Partial<RemovalFacts>, Removal]>([
    ['is deleted', {}, 'delete'],
    ['is undone by the rollback of the Update that added it', { isRolledBack: true, isYielded: true }, 'undo'],
    ['stays for a BucketObject, even if it is excluded', { isYielded: true, isExcluded: true }, 'keep'],
    ['is deleted if it is excluded, even without prune', { isExcluded: true, prune: false }, 'delete'],
    ['stays without prune', { prune: false }, 'keep'],
    ['stays with keepPrevious if it is in the previous release', { keepPrevious: true, isPrevious: true }, 'keep'],
    ['is deleted with keepPrevious if it is older', { keepPrevious: true }, 'delete'],
    ['is deleted without keepPrevious if it is in the previous release', { isPrevious: true }, 'delete'],
  ])('%s', (_rule, overrides, removal) => {
    expect(planRemoval({ ...PRUNED, ...overrides })).toBe(removal);
  });
});

describe('an undone file', () => {
  test.each<[string, Ownership, string | undefined, Removal]>([
    ['goes back to its former owner, even if there is a next owner', takenFrom('Former'), 'NextOwner', 'undo'],
    ['goes to the next owner if it had no former owner', FOREIGN, 'NextOwner', { nextOwner: 'NextOwner' }],
    ['is deleted if there is neither', FOREIGN, undefined, 'undo'],
  ])('%s', (_rule, object, nextOwner, removal) => {
    expect(planUndo(object, nextOwner)).toEqual(removal);
  });
});
