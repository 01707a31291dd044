/**
 * Checks that a bucket may be emptied: CloudFormation deletes it with the stack, or the author has confirmed
 * its name.
 */
import { CfnDeletionPolicy, Stack, Token } from 'aws-cdk-lib';
import * as s3 from 'aws-cdk-lib/aws-s3';
import { Construct } from 'constructs';
import { BUCKET } from './object-checks';
import { checkIs, misuse } from '../../private/checks';
import type { BucketEmptierProps } from '../bucket-emptier';

/**
 * The bucket's resource, if the stack has one.
 *
 * @throws for a bucket of another stack, and for an imported one whose name is not confirmed
 */
export function ownBucket(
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
      `bucket must be in the emptier's own stack, got one of ${theirs.node.path}; make the emptier there`,
    );
  }
  if (importedBucketName === undefined) return resource;
  throw misuse(
    scope,
    'importedBucketName must be left out for a bucket of the stack, got ' + `${JSON.stringify(importedBucketName)}`,
  );
}

function checkImported(scope: Construct, bucketName: string, again: string | undefined): void {
  if (again === undefined) {
    throw misuse(
      scope,
      'importedBucketName must be the name of the imported bucket, got none; pass it to say that nobody else ' +
        'needs what the bucket holds',
    );
  }
  if (again !== bucketName && !Token.isUnresolved(again) && !Token.isUnresolved(bucketName)) {
    throw misuse(
      scope,
      `importedBucketName must be the name of the bucket, ${JSON.stringify(bucketName)}, got ` +
        `${JSON.stringify(again)}; correct one of them`,
    );
  }
  // CloudFormation deletes a nested stack that is renamed or removed, but others may go on using the bucket.
  if (Stack.of(scope).nestedStackParent === undefined) return;
  throw misuse(
    scope,
    "bucket must be one of the nested stack's own, got an imported one; " + 'make the emptier in the top-level stack',
  );
}

/**
 * The error about a bucket that CloudFormation would not delete, but leave empty.
 *
 * Looks at the final template, because aspects and overrides can change the policies.
 */
export function retentionFaults(bucket: s3.CfnBucket): string[] {
  const { Resources } = bucket.stack.resolve(bucket._toCloudFormation());
  const { DeletionPolicy, UpdateReplacePolicy } = Resources[bucket.stack.resolve(bucket.logicalId)];
  const kept = [DeletionPolicy, UpdateReplacePolicy].find(
    (policy) => policy !== undefined && policy !== CfnDeletionPolicy.DELETE,
  );
  if (kept === undefined) return [];
  const got = typeof kept === 'string' ? kept : JSON.stringify(kept);
  const fix = 'set it, or remove the emptier, in a deployment before the bucket is replaced';
  return [`bucket must have removalPolicy DESTROY to be emptied, got ${got}; ${fix}`];
}
