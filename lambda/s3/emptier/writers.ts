/**
 * Keeps others from writing into a bucket while it is emptied: a statement in the bucket's policy, beside
 * those that are there.
 */
import { DeleteBucketPolicyCommand, GetBucketPolicyCommand, PutBucketPolicyCommand } from '@aws-sdk/client-s3';
import { isRecord, toRecord } from '../../shared/values';
import { isMissing } from '../shared/errors';
import type { Place } from '../shared/place';

/** Names the statement, so that it is found again. */
const STATEMENT_ID = 'CustomResourceKitEmptiesThisBucket';

/**
 * Without the right to change the policy, the bucket is emptied all the same.
 *
 * @param partition of AWS, such as `aws-cn`
 */
export async function blockWriters(place: Place, partition: string): Promise<void> {
  const statement = {
    Sid: STATEMENT_ID,
    Effect: 'Deny',
    Principal: '*',
    Action: ['s3:PutObject', 's3:ReplicateObject'],
    Resource: `arn:${partition}:s3:::${place.bucket}/*`,
  };
  await changeStatements(place, 'others may still write into the bucket', (others) => [...others, statement]);
}

export async function letWritersIn(place: Place): Promise<void> {
  await changeStatements(place, 'nobody can write into the bucket', (others) => others);
}

/** @param consequence of a failure, for the log */
async function changeStatements(
  place: Place,
  consequence: string,
  change: (others: readonly unknown[]) => readonly unknown[],
): Promise<void> {
  const { s3, bucket, signal, log } = place;
  try {
    const policy = await policyOf(place);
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
    log.warn(`the bucket's policy could not be changed: ${consequence}`, { bucket, error });
  }
}

async function policyOf({ s3, bucket, signal }: Place): Promise<Readonly<Record<string, unknown>>> {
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
