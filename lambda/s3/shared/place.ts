/** Where S3 is asked to do something, and all that asking takes. */
import type { S3Client } from '@aws-sdk/client-s3';
import type { Logger } from '../../runtime';

/** Connections and clock, which tests replace. */
export interface Deps {
  /**
   * @param region      the bucket's, if it is not the function's
   * @param maxAttempts times that a request is sent in all
   */
  connect(region?: string, maxAttempts?: number): S3Client;
  now(): number;
  /** @throws when the signal is aborted */
  sleep(ms: number, signal?: AbortSignal): Promise<void>;
}

export interface Place extends Omit<Deps, 'connect'> {
  readonly s3: S3Client;
  readonly bucket: string;
  /** Undefined where the whole bucket is meant. */
  readonly key?: string;
  readonly log: Logger;
  /** Aborted when the time is up. */
  readonly signal: AbortSignal;
  readonly deadline: Date;
}

/** The place of one object. */
export interface ObjectPlace extends Place {
  readonly key: string;
}

/** How messages name it. */
export const nameOf = ({ bucket, key }: Pick<Place, 'bucket' | 'key'>): string =>
  key === undefined ? `s3://${bucket}` : `s3://${bucket}/${key}`;
