/** Creates the S3 client, with the credentials of the function's role and in the bucket's region. */
import { S3Client } from '@aws-sdk/client-s3';
import { defaultProvider } from './environment-credentials';

/** The SDK retries a connection that takes longer than this to open. */
const CONNECTION_TIMEOUT_MS = 5_000;

/** How often the SDK sends a request if S3 is busy or the connection breaks, including the first attempt. */
const MAX_ATTEMPTS = 5;

/**
 * The SDK derives the endpoint from the region, in every partition. `AWS_ENDPOINT_URL_S3` or `AWS_ENDPOINT_URL`
 * overrides it. Such an endpoint has no host name for each bucket, so it needs path-style URLs.
 *
 * @param region the bucket's region, if it differs from the function's
 */
export function createClient(region?: string, maxAttempts = MAX_ATTEMPTS): S3Client {
  const endpoint = process.env.AWS_ENDPOINT_URL_S3 || process.env.AWS_ENDPOINT_URL;
  return new S3Client({
    ...(region === undefined ? {} : { region }),
    ...(endpoint ? { endpoint, forcePathStyle: true } : {}),
    credentials: defaultProvider(),
    maxAttempts,
    // Uploads provide their own checksum. Otherwise, the SDK would send a stream in an encoding that few servers other
    // than AWS can decode.
    requestChecksumCalculation: 'WHEN_REQUIRED',
    requestHandler: { connectionTimeout: CONNECTION_TIMEOUT_MS },
  });
}
