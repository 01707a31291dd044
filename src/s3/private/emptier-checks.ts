/**
 * Checks that a bucket may be emptied: CloudFormation deletes it with the stack, or the author has confirmed
 * its name.
 */
import { CfnDeletionPolicy, Stack, Token } from 'aws-cdk-lib';
import * as s3 from 'aws-cdk-lib/aws-s3';
import { Construct } from 'constructs';
import { BUCKET } from './object-checks';
import { checkIs, misuse, spellName, spellNames } from '../../private/checks';
import { resolveResource } from '../../private/template-graph';
import type { BucketEmptierProps } from '../bucket-emptier-props';

/**
 * Returns the bucket's resource, or undefined if the bucket is imported.
 *
 * @throws if the bucket is in another stack, or is imported and its name is not confirmed
 */
export function findOwnBucket(
  scope: Construct,
  { bucket, importedBucketName }: BucketEmptierProps,
): s3.CfnBucket | undefined {
  checkIs(scope, bucket, BUCKET);
  const resource = bucket.node.defaultChild;
  if (!(resource instanceof s3.CfnBucket)) {
    checkImported(scope, bucket.bucketName, importedBucketName);
    return undefined;
  }

  const [own, theirs] = [Stack.of(scope), Stack.of(resource)];
  if (own !== theirs) {
    throw misuse(
      scope,
      `bucket must be in the same stack as the emptier, but it is in ${theirs.node.path}. Create the emptier there.`,
    );
  }

  if (importedBucketName === undefined) return resource;
  throw misuse(
    scope,
    spellNames('importedBucketName is only for imported buckets, but this bucket is in the stack. Remove it.'),
  );
}

function checkImported(scope: Construct, bucketName: string, confirmedName: string | undefined): void {
  const prop = spellName('importedBucketName');
  if (confirmedName === undefined) {
    throw misuse(
      scope,
      `An imported bucket requires ${prop}. Set it to the name of the bucket to confirm that all of its ` +
        'objects may be deleted.',
    );
  }
  if (confirmedName !== bucketName && !Token.isUnresolved(confirmedName) && !Token.isUnresolved(bucketName)) {
    throw misuse(
      scope,
      `${prop} must be the bucket's name, ${JSON.stringify(bucketName)}, but it is ` +
        `${JSON.stringify(confirmedName)}. Correct one of them.`,
    );
  }

  // CloudFormation deletes a nested stack that is renamed or removed, but others may still be using the bucket.
  if (Stack.of(scope).nestedStackParent === undefined) return;
  throw misuse(
    scope,
    'An imported bucket cannot be emptied from a nested stack. Create the emptier in the top-level stack.',
  );
}

/**
 * Returns an error if CloudFormation would retain the bucket after it has been emptied.
 *
 * This checks the final template, because aspects and overrides can change the policies.
 */
export function validateRemovalPolicy(bucket: s3.CfnBucket): string[] {
  const { DeletionPolicy, UpdateReplacePolicy } = resolveResource(bucket);
  const kept = [DeletionPolicy, UpdateReplacePolicy].find(
    (policy) => policy !== undefined && policy !== CfnDeletionPolicy.DELETE,
  );
  if (kept === undefined) return [];

  const policy = typeof kept === 'string' ? kept : JSON.stringify(kept);
  return [
    `bucket must have ${spellName('removalPolicy')} DESTROY to be emptied, but its policy is ${policy}. Set DESTROY, ` +
      'or remove the emptier. If you also want to replace the bucket, do that in a later deployment.',
  ];
}
