/** The exceptions of the random lifecycles of a named thing, and in how many of 1,000 lifecycles each may apply. */

/** None of these lets a deployment change another owner's thing, or delete the current one. */
export const CEILINGS = {
  // Accepted: a stuck stack.
  // A fault strikes the rollback or the deletion, which succeeds when it is tried again.
  'stuck-during-fault': 194,
  // The same if `find` still misses a thing, because no request has waited for it.
  'stuck-during-lag': 3,
  // The thing under the resource's name has lost its mark, or is another thing.
  'stuck-without-mark': 72,
  // After a switch and an edit of `replaceOn`, a rename fails, and its rollback reaches a new execution environment. Both
  // names lead to a plain mark, or the current thing is gone, so nothing shows that it is a rollback.
  'stuck-after-edits': 3,

  // Accepted: an orphan that a reason, a warning or a failed Delete names.
  'orphan-reported': 70,
  // Accepted: an orphan that nothing names. The first three are new things, whose ID CloudFormation does not keep.
  'silent-killed': 58,
  'silent-cancelled': 32,
  // The user has skipped the resource in a reverse Update.
  'silent-skipped': 3.7,
  // A hand-written handler's thing has lost its mark. That handler skips its Delete, or after a switch and an edit of
  // `replaceOn`, a retained thing with a plain mark passes for it.
  'silent-unmarked': 1.6,
  // After edits of `replaceOn`, two things of the resource share an ID, so a rename counts as a change in place.
  'silent-same-id': 0.2,

  // Accepted: a retained thing is deleted, after a deployment without RETAIN has adopted it.
  // docs/internals/rare-losses.md: CloudFormation's rollback treats the thing as new, and sends a Delete.
  'adopted-rolled-back': 26,
  // The comment on `deleteUnknown`: it is for a thing without data.
  'adopted-delete-unknown': 2,

  // Accepted: a deployment fails without a fault, because its name…
  // …is another owner's.
  'rejected-taken': 180,
  // …is that of a thing without a mark.
  'rejected-unmarked': 48,
  // …leads to a thing with the mark of another spelling.
  'rejected-spelling': 225,
  // …leads to a retained thing with a plain mark, or that of an ID from before a switch or an edit of `replaceOn`.
  'rejected-after-edit': 64,
  // …is free, but after a switch and an edit of `replaceOn`, its ID is that of another thing, the current one.
  'rejected-same-id': 0.1,

  // Not played: the rollback of these replacements, if it is a reverse Update with the new ID. It would get the current
  // thing another physical ID, and so have it deleted. See docs/internals/rollback-requests.md.
  // The deployment returns to an earlier name.
  'reverse-return': 32,
  // It follows a switch or an edit of `replaceOn`.
  'reverse-after-edit': 72,
};

/** Without a mark, the first two are the only ways to change another owner's thing, or to delete the current one. */
export const CEILINGS_WITHOUT_MARK = {
  ...CEILINGS,
  // The resource's thing was deleted by hand, and another thing has taken its name.
  'lost-name-reused': 70,
  // `find` has missed a thing, and `apply` has overwritten it. It is deleted only if that request has succeeded.
  'lost-overwritten': 20,

  // docs/internals/rollback-requests.md: a reverse Update with the new ID finds the original's name taken.
  'stuck-reverse-update': 19,

  // The resource's thing was deleted by hand, and a new spelling creates it again. The cleanup would delete it.
  'rejected-missing-old': 6,

  // These are more frequent. A failure deletes nothing, and nothing is adopted.
  'orphan-reported': 165,
  'rejected-unmarked': 215,
  // After an edit of `replaceOn`, the ID is no longer the name, so an Update in place fails. If the edit is already
  // deployed, so does a rollback.
  'rejected-after-edit': 240,
  'stuck-after-edits': 7,
  // A rollback restores the hand-written handler, which skips the Delete of a new thing without a mark.
  'silent-unmarked': 19,
};

/** Without rollback, CloudFormation holds every physical ID since the last success, and deletes all but the last. */
export const CEILINGS_WITHOUT_ROLLBACK = {
  // A retry returns to the name of a failed attempt, and its thing gets another physical ID.
  'lost-failed-name': 0.8,
  // The same, for the name of the last successful deployment, if…
  // …its thing was deleted by hand. The one that is created again is lost.
  'lost-stable-missing': 1,
  // …it has a plain mark, or an ID from before a switch or an edit of `replaceOn`.
  'lost-stable-after-edit': 7,
  // …a failed attempt has gone back to a still earlier name, and so has cut the history in the physical ID.
  'lost-stable-after-return': 0.4,
  // docs/internals/rare-losses.md: after the retry, the Delete for a killed Create calls `deleteUnknown`.
  'lost-delete-unknown': 0.5,
  // The user has skipped the resource in `cdk rollback`, so the stack keeps the replacement, and deletes the original.
  'lost-skipped': 0.1,
};

/** For moves/. None of these lets a deployment delete a live thing. */
export const CEILINGS_OF_MOVES = {
  // Accepted: a stuck stack, after a fault in its rollback…
  'stuck-during-fault': 165,
  // …or because the thing under the resource's name does not have its mark…
  'stuck-without-mark': 38,
  // …or, without a mark, in a reverse Update as above.
  'stuck-reverse-update': 6,
  // Accepted: the removal of `adopt` fails for a stranger's thing. Its rollback adds `adopt`, and so takes that thing.
  'adopted-in-rollback': 1.5,

  // Not played: as above.
  'reverse-return': 8,
  // Not played: `adopt` for a thing that another resource uses or is creating, if no mark shows that.
  'adopts-live-thing': 76,
};

export type Exception = keyof typeof CEILINGS_WITHOUT_MARK | keyof typeof CEILINGS_WITHOUT_ROLLBACK;
