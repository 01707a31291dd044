/** The exceptions of the random lifecycles, and in how many of 1,000 lifecycles each may apply. */

export const CEILINGS = {
  // Accepted: a stuck stack. If the peer is stuck, too, the template is at fault.
  'stuck-like-peer': 3.5,
  'undeletable-like-peer': 11,
  // The limit in docs/internals/aws-call.md: `onUpdate` finds no thing in an Update and in its rollback, which reaches
  // a new execution environment, and either the error does not show that or the function cannot ask CloudFormation.
  // The peer responds to a failure with another physical ID, and so gets a Delete instead of a rollback.
  'stuck-unrecognized': 0.6,
  'stuck-without-access': 1,
  // The same: the rollback of a migration always reaches a new environment, which has aws-cdk-lib's code.
  'stuck-migration': 3.3,

  // Accepted: a declared thing is deleted or overwritten, and the peer does not keep it either.
  'lost-like-peer': 2,
  // The rollback of a migration runs aws-cdk-lib's code.
  'lost-in-migration': 7.5,

  // Accepted: the things are not exactly the declared ones.
  // The peer has failed or been inexact before, so it no longer shows what is possible.
  'inexact-like-peer': 460,
  // Without `onDelete`, the new thing of a rename outlasts a rollback. The peer has never created it.
  'inexact-without-delete': 10,
  // If `onUpdate` has another ID than `onCreate`, the peer's first Update deletes the thing, whatever it changes.
  'inexact-by-luck': 2.3,
  // The manual's tenant without `identity`: the name is inside a payload, and the ID of `onUpdate` does not show that
  // it is the name. `AwsCall` keeps the old thing.
  'inexact-like-setting': 12,
  // If it cannot ask CloudFormation, an Update may skip a check or a replacement.
  'inexact-without-access': 4.5,

  // Accepted: advice does not work. An earlier deployment has orphaned a thing of the new name, or never created the
  // old one.
  'advice-when-untidy': 0.5,

  // Not played.
  // Advice cannot help a deployment whose setting the service rejects.
  'advice-with-bad-setting': 17,
  // A list of tags that overlaps the old one cannot be an identity. declared.test.ts follows the advice for that.
  'advice-for-overlapping-list': 8,
  // A setting that the service rejects is never deployed, as it would be if no call sent it.
  'bad-setting-unsent': 20,
  // The rest of a lifecycle in which only the peer is stuck.
  'peer-stuck': 1.1,
};

export type Exception = keyof typeof CEILINGS;
