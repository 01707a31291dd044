/** One pre-signed URL and what was sent to it: an object of S3 as CloudFormation watches it. */
import { randomBytes } from 'node:crypto';
import { IncomingHttpHeaders } from 'node:http';
import { expired, notImplemented, PRECONDITION_FAILED, Refusal, SIGNATURE_DOES_NOT_MATCH } from './refusal';

const MS_PER_SECOND = 1000;

/** `v4` is Signature Version 4; `v2` the older form, which some regions still hand out. */
export type SignatureVersion = 'v4' | 'v2';

/** How long a URL of CloudFormation's lives, in seconds. */
const URL_LIFETIME_SECONDS = 7200;

const REGION = 'us-east-1';
const ACCESS_KEY_ID = 'AKIALOCALRESPONSES00';

/**
 * Where CloudFormation waits for answers, a bucket in each region.
 *
 * https://github.com/binxio/cfn-secret-provider/issues/3
 */
export const RESPONSE_HOST = `cloudformation-custom-resource-response-useast1.s3.${REGION}.amazonaws.com`;

/** A PUT that was accepted. */
export interface StoredPut {
  readonly body: string;

  /** What was sent, undecoded: CloudFormation's limit counts bytes. */
  readonly bytes: Buffer;
  readonly headers: IncomingHttpHeaders;
  readonly time: Date;
}

/** A request that was refused; a fault that the test ordered counts as well. */
export interface RefusedPut {
  readonly method: string;

  /** The HTTP status; 0 when the connection ended without an answer. */
  readonly status: number;

  /** S3's error code, or what happened to the connection. */
  readonly why: string;
  readonly time: Date;
}

/** The answer that one request waits for. */
export interface PendingResponse {
  /** Whoever holds it can answer: it is never logged. */
  readonly url: string;
  /** Accepted PUTs, in order; each overwrites the one before. */
  readonly puts: readonly StoredPut[];
  readonly refused: readonly RefusedPut[];
  /** Told of every request that is refused. */
  onRefused?: (refused: RefusedPut) => void;
  /** Resolves with the first accepted PUT, at once if there was one. */
  next(): Promise<StoredPut>;
}

export class StoredObject implements PendingResponse {
  public readonly puts: StoredPut[] = [];
  public readonly refused: RefusedPut[] = [];
  public onRefused?: (refused: RefusedPut) => void;

  /** Counted before anything is checked. */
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
   * What the signature and the headers forbid; undefined when the PUT may go on.
   *
   * @see https://docs.aws.amazon.com/AmazonS3/latest/userguide/using-presigned-url.html
   * @see https://docs.aws.amazon.com/AmazonS3/latest/userguide/conditional-writes.html
   */
  public check(headers: IncomingHttpHeaders, now: Date): Refusal | undefined {
    if (now > this.expiresAt) return expired(this.expiresAt, now);
    // The older signature covers the content type, which is empty; Signature Version 4 covers `host` alone.
    if (this.signature === 'v2' && (headers['content-type'] ?? '') !== '') return SIGNATURE_DOES_NOT_MATCH;
    // Conditional writes need Signature Version 4 and know `*` only.
    const { 'if-none-match': ifNoneMatch } = headers;
    if (ifNoneMatch === undefined) return undefined;
    if (this.signature === 'v2' || ifNoneMatch !== '*') return notImplemented('If-None-Match');
    return this.puts.length > 0 ? PRECONDITION_FAILED : undefined;
  }

  public refuse(refused: RefusedPut): void {
    this.refused.push(refused);
    this.onRefused?.(refused);
  }

  public store(put: StoredPut): void {
    this.puts.push(put);
    this.onFirst?.(put);
  }
}

/**
 * `/<account and stack, URL-encoded>?<signature>`
 *
 * The signature is random: the store knows its URLs, and nobody else could check one.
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
