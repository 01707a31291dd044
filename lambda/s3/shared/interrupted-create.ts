/** Decides what an error from S3 means for the Delete of a Create that was cancelled, or has crashed. */
import { findRegion, isInOtherRegion, isLocked, isS3AccessDenied } from './errors';
import type { ResourceRequest } from '../../runtime';

/** @see https://docs.aws.amazon.com/AWSCloudFormation/latest/APIReference/API_DeleteStack.html */
const RETAIN_FIX =
  "Or, once the stack's deletion has failed, delete it with --retain-resources and this resource's logical ID " +
  '(on AWS, with aws cloudformation delete-stack). That orphans any objects that its interrupted Create has written.';

/**
 * | the bucket's response            | the Delete             | because                                    |
 * |----------------------------------|------------------------|--------------------------------------------|
 * | it is in another region          | succeeds               | the Create has had the same response       |
 * | access is denied                 | fails, with both fixes | the Create may have written objects before |
 * | any other error, including a 307 | fails                  | the same                                   |
 *
 * @param deleteObjects must not throw the errors of another bucket, such as that of the assets
 */
export async function cleanUpInterruptedCreate<T>(
  { properties, log }: ResourceRequest<{ readonly region?: string }>,
  deleteObjects: () => Promise<T>,
): Promise<T | undefined> {
  try {
    return await deleteObjects();
  } catch (error) {
    if (!(error instanceof Error)) throw error;

    const { cause } = error;
    const requestedRegion = properties.region ?? process.env.AWS_REGION;
    // An error that names the requested region has another cause, which the Create may not have met.
    if (isInOtherRegion(cause) && findRegion(cause) !== requestedRegion) {
      log.info('There is nothing to delete, because the Create could not reach the bucket either.', { error });
      return undefined;
    }

    if (isS3AccessDenied(cause) && !isLocked(cause)) throw new Error(`${error.message} ${RETAIN_FIX}`, { cause });
    throw error;
  }
}
