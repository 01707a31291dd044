/**
 * The exceptions of the random lifecycles, and in how many of 1,000 lifecycles each may apply.
 *
 * UG is https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide.
 */

export const CEILINGS = {
  // Accepted: a stuck stack.
  // UG/using-cfn-updating-stacks-continueupdaterollback.html: it can be continued when the cause is gone.
  'stuck-during-fault': 23,
  // docs/internals/runtime.md: the thing was deleted outside the stack, and the note in `/tmp` does not show the rollback.
  'stuck-missing': 4,
  // docs/internals/rollback-requests.md: a reverse Update cannot safely respond with the original ID.
  'stuck-reverse': 4,

  // Accepted: a deployment fails without a fault.
  // Only a thing whose ID cannot be predicted is not created again. A default ID depends on `replaceOn`.
  'fails-missing': 3.5,
  // docs/internals/planner.md: the rules for the reverse Update reject a return to a thing that was let go.
  'fails-ambiguous': 0.2,

  // Accepted: an orphan.
  // docs/operate/lost-things.md: after these faults, CloudFormation may not learn the ID of a new thing.
  'orphan-interrupted': 210,
  // CloudFormation has given up deleting it.
  'orphan-delete-failed': 0.2,
  // docs/internals/rare-losses.md: one process skips the rollback of a missing thing, and the other creates it.
  'orphan-split-rollback': 0.2,

  // Accepted: other outcomes.
  // The rollback of an Update that found the thing missing has nothing to restore.
  'nothing-to-restore': 5.5,
  // The manual's limits: a rollback may not find the way from an older thing to the newer one.
  'reverse-recreated': 0.3,
  // docs/internals/rollback-requests.md: `create` adopts the newer thing, but cannot restore its physical ID.
  'reverse-other-id': 0.3,
  // The manual's limits: a retained object is deleted if an interrupted Create was about to overwrite it.
  'retained-object': 0.2,

  // Not played.
  // UG/stack-failure-options.html: without a rollback, nothing can be replaced.
  'replacement-without-rollback': 86,
  // docs/write/contracts-and-outputs.md, "When the contract changes", and the manual's limits: the contract does not
  // change without a rollback, while a thing is missing, or together with a value that leaves `replaceOn`.
  'contract-without-rollback': 68,
  'contract-while-missing': 37,
  'value-with-contract': 110,
  // The same: a template does not stop setting a `replaceOn` property.
  'value-omitted': 67,
  // The manual's limits: a thing with the default ID is not replaced in the deployment that restores the `replaceOn`
  // that it was created under.
  'reverse-default-id': 0.2,
  // `update` does not check who has taken the name of a deleted user.
  'drift-of-renamed-user': 79,
};

export type Exception = keyof typeof CEILINGS;
