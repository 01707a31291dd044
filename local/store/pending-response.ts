/** A presigned URL and the requests that were sent to it. It represents the S3 object that CloudFormation watches. */
import { randomBytes } from 'node:crypto';
import { IncomingHttpHeaders } from 'node:http';
import { expired, notImplemented, PRECONDITION_FAILED, S3Error, SIGNATURE_DOES_NOT_MATCH } from './s3-error';

const MS_PER_SECOND = 1000;

/** `v4` is Signature Version 4. `v2` is the older format, which some regions still issue. */
export type SignatureVersion = 'v4' | 'v2';

/** How long CloudFormation's URLs are valid. */
const URL_LIFETIME_SECONDS = 7200;

const REGION = 'us-east-1';
const ACCESS_KEY_ID = 'AKIALOCALRESPONSES00';

/**
 * The host of the bucket in which CloudFormation expects responses. Each region has one.
 *
 * https://github.com/binxio/cfn-secret-provider/issues/3
 */
export const RESPONSE_HOST = `cloudformation-custom-resource-response-useast1.s3.${REGION}.amazonaws.com`;

/** A PUT that was accepted. */
export interface StoredPut {
  readonly body: string;

  /** The raw body. CloudFormation's size limit counts bytes. */
  readonly bytes: Buffer;
  readonly headers: IncomingHttpHeaders;
  readonly time: Date;
}

/** A request that was rejected, including by an injected fault. */
export interface RefusedPut {
  readonly method: string;

  /** The HTTP status, or 0 if the connection ended without a response. */
  readonly status: number;

  /** S3's error code, or what happened to the connection. */
  readonly why: string;
  readonly time: Date;
}

/** The destination for the response to one request. */
export interface PendingResponse {
  /** The presigned URL. Anyone who has it can respond, so it is never logged. */
  readonly url: string;
  /** The accepted PUTs, in order. Each one overwrites the previous one. */
  readonly puts: readonly StoredPut[];
  /** The rejected requests, in order. */
  readonly refused: readonly RefusedPut[];
  /** Called for every rejected request. */
  onRefused?: (refused: RefusedPut) => void;
  /** Resolves with the first accepted PUT, immediately if there already is one. */
  next(): Promise<StoredPut>;
}

export class StoredObject implements PendingResponse {
  public readonly puts: StoredPut[] = [];
  public readonly refused: RefusedPut[] = [];
  public onRefused?: (refused: RefusedPut) => void;

  /** The number of requests, including invalid ones. */
  public attempts = 0;

  private readonly expiresAt: Date;
  private onFirst?: (put: StoredPut) => void;
  private readonly first = new Promise<StoredPut>((resolve) => {
    this.onFirst = resolve;
  });

  public constructor(
    public readonly url: string,
    private readonly signature: SignatureVersion,
    issuedAt: Date,
  ) {
    this.expiresAt = new Date(issuedAt.getTime() + URL_LIFETIME_SECONDS * MS_PER_SECOND);
  }

  public next(): Promise<StoredPut> {
    return this.first;
  }

  /**
   * Checks the signature and the headers. Returns the error, or undefined if the PUT is allowed.
   *
   * @see https://docs.aws.amazon.com/AmazonS3/latest/userguide/using-presigned-url.html
   * @see https://docs.aws.amazon.com/AmazonS3/latest/userguide/conditional-writes.html
   */
  public check(headers: IncomingHttpHeaders, now: Date): S3Error | undefined {
    if (now > this.expiresAt) return expired(this.expiresAt, now);
    // The older signature covers the content type, which is empty. Signature Version 4 covers only `host`.
    if (this.signature === 'v2' && (headers['content-type'] ?? '') !== '') return SIGNATURE_DOES_NOT_MATCH;
    // Conditional writes require Signature Version 4, and support only `*`.
    const { 'if-none-match': ifNoneMatch } = headers;
    if (ifNoneMatch === undefined) return undefined;
    if (this.signature === 'v2' || ifNoneMatch !== '*') return notImplemented('If-None-Match');
    return this.puts.length > 0 ? PRECONDITION_FAILED : undefined;
  }

  public reject(refused: RefusedPut): void {
    this.refused.push(refused);
    this.onRefused?.(refused);
  }

  public store(put: StoredPut): void {
    this.puts.push(put);
    this.onFirst?.(put);
  }
}

/**
 * Builds a path of the form `/<account and stack, URL-encoded>?<signature>`.
 *
 * The signature is random. The store recognizes its own URLs, and nothing else verifies them.
 *
 * @see https://docs.aws.amazon.com/AmazonS3/latest/API/sigv4-query-string-auth.html
 * @see https://docs.aws.amazon.com/AmazonS3/latest/API/RESTAuthentication.html
 */
export function presignedPath(signature: SignatureVersion, issuedAt: Date): string {
  const id = `stack/local/${randomBytes(16).toString('hex')}|Response|${randomBytes(8).toString('hex')}`;
  const object = encodeURIComponent(`arn:aws:cloudformation:${REGION}:111122223333:${id}`);

  const timestamp = issuedAt.toISOString().replace(/[-:]|\.\d{3}/g, '');
  const query: Readonly<Record<string, string>> =
    signature === 'v2'
      ? {
          AWSAccessKeyId: ACCESS_KEY_ID,
          Expires: String(Math.floor(issuedAt.getTime() / MS_PER_SECOND) + URL_LIFETIME_SECONDS),
          Signature: randomBytes(20).toString('base64'),
        }
      : {
          'X-Amz-Algorithm': 'AWS4-HMAC-SHA256',
          'X-Amz-Credential': `${ACCESS_KEY_ID}/${timestamp.slice(0, 8)}/${REGION}/s3/aws4_request`,
          'X-Amz-Date': timestamp,
          'X-Amz-Expires': String(URL_LIFETIME_SECONDS),
          'X-Amz-Security-Token': randomBytes(48).toString('base64'),
          'X-Amz-SignedHeaders': 'host',
          'X-Amz-Signature': randomBytes(32).toString('hex'),
        };

  return `/${object}?${new URLSearchParams(query).toString()}`;
}
