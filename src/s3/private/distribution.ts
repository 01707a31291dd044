/** The CloudFront distribution of a `BucketFolder` or a `BucketObject`: its props, and the permission to invalidate it. */
import { Stack, Token } from 'aws-cdk-lib';
import * as iam from 'aws-cdk-lib/aws-iam';
import { Construct } from 'constructs';
import { checkIs, Expected, misuse, spellName } from '../../private/checks';
import type { BucketFolderProps } from '../bucket-folder-props';

type DistributionProps = Pick<BucketFolderProps, 'distribution' | 'distributionPaths'>;

const DISTRIBUTION: Expected = {
  name: 'distribution',
  member: 'distributionId',
  allowed: 'a CloudFront distribution',
  fix: 'To use an existing distribution, pass Distribution.fromDistributionAttributes(…).',
};

/** @see https://docs.aws.amazon.com/AmazonCloudFront/latest/DeveloperGuide/invalidation-specifying-objects.html */
export function checkDistribution(scope: Construct, props: DistributionProps): void {
  const { distribution, distributionPaths } = props;
  if (distribution !== undefined) checkIs(scope, distribution, DISTRIBUTION);
  if (distributionPaths === undefined) return;

  const name = spellName('distributionPaths');
  if (distribution === undefined) throw misuse(scope, `${name} requires distribution.`);
  if (Token.isUnresolved(distributionPaths)) return;
  if (distributionPaths.length === 0) {
    throw misuse(scope, `${name} is empty. To invalidate nothing, remove distribution.`);
  }

  const invalid = distributionPaths.find((path) => !Token.isUnresolved(path) && !/^[/#][!-}]*$/.test(path));
  if (invalid === undefined) return;
  throw misuse(
    scope,
    `CloudFront would reject ${JSON.stringify(invalid)} in ${name}. Begin the path with a ` +
      'slash, URL-encode spaces and non-ASCII characters, and end it with "*" before any "~".',
  );
}

export function allowOnDistribution(
  scope: Construct,
  { distribution }: DistributionProps,
  names: readonly string[],
): iam.PolicyStatement[] {
  if (distribution === undefined) return [];

  const actions = names.map((name) => `cloudfront:${name}`);
  const arn = {
    service: 'cloudfront',
    region: '',
    resource: 'distribution',
    resourceName: distribution.distributionId,
  };
  return [new iam.PolicyStatement({ actions, resources: [Stack.of(scope).formatArn(arn)] })];
}
