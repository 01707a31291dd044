import { Stack, Token } from 'aws-cdk-lib';
import * as s3 from 'aws-cdk-lib/aws-s3';
import { Construct } from 'constructs';

/** Returns the bucket's region if it differs from the stack's. */
export function findBucketRegion(scope: Construct, bucket: s3.IBucket): string | undefined {
  const { region } = bucket.env;
  return Token.isUnresolved(region) || region === Stack.of(scope).region ? undefined : region;
}
