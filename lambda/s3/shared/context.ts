/** The bucket or object that a handler works on, and everything that a call to S3 needs. */
import type { S3Client } from '@aws-sdk/client-s3';
import type { Logger, ResourceRequest } from '../../runtime';

/** The client factory and the clock, which tests replace. */
export interface Deps {
  /**
   * @param region the bucket's region, if it differs from the function's
   * @param maxAttempts how often the SDK may send a request, including the first attempt
   */
  connect(region?: string, maxAttempts?: number): S3Client;
  now(): number;
  /** @throws when the signal is aborted */
  sleep(ms: number, signal?: AbortSignal): Promise<void>;
}

export interface S3Context extends Omit<Deps, 'connect'> {
  readonly s3: S3Client;
  readonly bucket: string;
  /** Undefined for operations on the whole bucket. */
  readonly key?: string;
  readonly log: Logger;
  /** Aborted when the time is up. */
  readonly signal: AbortSignal;
  readonly deadline: Date;
}

export interface ObjectContext extends S3Context {
  readonly key: string;
}

interface Connection {
  readonly bucket: string;
  readonly region?: string;
  readonly maxAttempts?: number;
}

/** Runs `work` with its own client, and closes the client's connections afterwards. */
export async function withS3<T>(
  { log, signal, deadline }: Pick<ResourceRequest, 'log' | 'signal' | 'deadline'>,
  deps: Deps,
  { bucket, region, maxAttempts }: Connection,
  work: (context: S3Context) => Promise<T>,
): Promise<T> {
  const s3 = deps.connect(region, maxAttempts);
  try {
    return await work({ s3, bucket, log, signal, deadline, now: deps.now, sleep: deps.sleep });
  } finally {
    s3.destroy();
  }
}

/** Formats the bucket or object for a message. */
export const toS3Uri = ({ bucket, key }: Pick<S3Context, 'bucket' | 'key'>): string =>
  key === undefined ? `s3://${bucket}` : `s3://${bucket}/${key}`;
