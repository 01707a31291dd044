/** Decides what an error from S3 means for the Delete of a Create that was cancelled, or has crashed. */
import { findRegion, isInOtherRegion } from './errors';
import type { ResourceRequest } from '../../runtime';

/**
 * | the bucket's response            | the Delete | because                                    |
 * |----------------------------------|------------|--------------------------------------------|
 * | it is in another region          | succeeds   | the Create has had the same response       |
 * | any other error, including a 307 | fails      | the Create may have written objects before |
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
    throw error;
  }
}
