/**
 * The partitions of AWS. The ISO partitions count as `aws`, because the guard against calls to AWS lacks their hosts.
 *
 * https://docs.aws.amazon.com/IAM/latest/UserGuide/reference-arns.html
 */
const PARTITIONS = [
  { name: 'aws-cn', regionPrefix: 'cn-', urlSuffix: 'amazonaws.com.cn' },
  { name: 'aws-eusc', regionPrefix: 'eusc-', urlSuffix: 'amazonaws.eu' },
  { name: 'aws-us-gov', regionPrefix: 'us-gov-', urlSuffix: 'amazonaws.com' },
];

/** Returns the partition of a new stack. */
export function findPartition(region: string): string {
  return PARTITIONS.find(({ regionPrefix }) => region.startsWith(regionPrefix))?.name ?? 'aws';
}

/**
 * Returns the partition of an ARN. That of a stack's ID decides for the whole stack, because versions before 0.9.0 put
 * the European Sovereign Cloud into `aws`, and a changed ARN could replace a thing or run a job again.
 */
export function readPartition(arn: string): string {
  return arn.split(':')[1] ?? 'aws';
}

export function findUrlSuffix(partition: string): string {
  return PARTITIONS.find(({ name }) => name === partition)?.urlSuffix ?? 'amazonaws.com';
}
