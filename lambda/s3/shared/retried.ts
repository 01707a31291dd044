/** Tries again after a broken connection, or if S3 is busy or another request was faster. */
import { S3ServiceException } from '@aws-sdk/client-s3';
import { isBusy, isConflict, isNoSuchKey } from './errors';
import type { Place } from './place';
import { toRecord } from '../../shared/values';

const MOST_TRIES = 6;

/** Between tries, in milliseconds: doubled each time. */
const FIRST_PAUSE = 100;

/**
 * @param work gets the number of the try, from 1
 * @throws the last failure, and each that another try would not change
 */
export async function retried<T>(place: Place, work: (tries: number) => Promise<T>): Promise<T> {
  for (let tries = 1; ; tries += 1) {
    try {
      return await work(tries);
    } catch (error) {
      const cause = error instanceof Error && error.cause !== undefined ? error.cause : error;
      const isOvertaken = isConflict(cause) || isNoSuchKey(cause);
      if (tries === MOST_TRIES || place.signal.aborted || !(isOvertaken || isPassing(cause))) throw error;
      // The other request is done by now.
      if (isOvertaken) continue;
      const pause = FIRST_PAUSE * 2 ** tries * (0.5 + Math.random());
      const { bucket, key, log } = place;
      log.warn('tried again after a pause', { bucket, key, pause: Math.round(pause), error });
      await place.sleep(pause, place.signal);
    }
  }
}

/** S3 was busy, or a connection broke: its error has a code of Node.js, or is a time-out. */
function isPassing(cause: unknown): boolean {
  if (cause instanceof S3ServiceException) return isBusy(cause) || cause.name === 'RequestTimeout';
  const { code, name } = toRecord(cause);
  return code !== undefined || name === 'TimeoutError';
}
