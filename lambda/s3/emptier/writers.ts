/** Blocks writes to a bucket while it is emptied, by adding a statement to the bucket policy. */
import { DeleteBucketPolicyCommand, GetBucketPolicyCommand, PutBucketPolicyCommand } from '@aws-sdk/client-s3';
import { isRecord, toRecord } from '../../shared/values';
import type { S3Context } from '../shared/context';
import { isMissing } from '../shared/errors';

/** Identifies the statement, so that it can be removed later. */
const STATEMENT_ID = 'CustomResourceKitEmptiesThisBucket';

/**
 * Never fails. If the policy cannot be changed, the bucket is emptied anyway.
 *
 * @param partition the AWS partition, such as `aws-cn`
 */
export async function blockWriters(context: S3Context, partition: string): Promise<void> {
  const statement = {
    Sid: STATEMENT_ID,
    Effect: 'Deny',
    Principal: '*',
    Action: ['s3:PutObject', 's3:ReplicateObject'],
    Resource: `arn:${partition}:s3:::${context.bucket}/*`,
  };
  await changeStatements(context, 'writes are not blocked', (others) => [...others, statement]);
}

export async function unblockWriters(context: S3Context): Promise<void> {
  await changeStatements(context, 'writes may still be blocked', (others) => others);
}

/** @param consequence what a failure leads to, as a clause for the log */
async function changeStatements(
  context: S3Context,
  consequence: string,
  change: (others: readonly unknown[]) => readonly unknown[],
): Promise<void> {
  const { s3, bucket, signal, log } = context;
  try {
    const policy = await readPolicy(context);
    const statements = [policy.Statement ?? []].flat();
    const Statement = change(statements.filter((statement) => !isRecord(statement) || statement.Sid !== STATEMENT_ID));
    if (Statement.length === statements.length) return;

    if (Statement.length === 0) {
      await s3.send(new DeleteBucketPolicyCommand({ Bucket: bucket }), { abortSignal: signal });
    } else {
      const Policy = JSON.stringify({ Version: '2012-10-17', ...policy, Statement });
      await s3.send(new PutBucketPolicyCommand({ Bucket: bucket, Policy }), { abortSignal: signal });
    }
  } catch (error) {
    log.warn(`Could not change the bucket policy, so ${consequence}.`, { bucket, error });
  }
}

async function readPolicy({ s3, bucket, signal }: S3Context): Promise<Readonly<Record<string, unknown>>> {
  try {
    const { Policy = '{}' } = await s3.send(new GetBucketPolicyCommand({ Bucket: bucket }), {
      abortSignal: signal,
    });
    return toRecord(JSON.parse(Policy));
  } catch (error) {
    if (isMissing(error)) return {};
    throw error;
  }
}
