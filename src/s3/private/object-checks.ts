/** Checks the props of a `BucketObject`. Tokens pass. */
import { Token } from 'aws-cdk-lib';
import { Construct } from 'constructs';
import { checkIs, Expected, misuse, Range } from '../../private/checks';
import {
  MAX_HEADER_BYTES,
  MAX_KEY_BYTES,
  MAX_LOGICAL_ID,
  MAX_METADATA_BYTES,
  MAX_SYSTEM_METADATA_BYTES,
  MAX_TAG_KEY,
  MAX_TAG_VALUE,
  MAX_TAGS,
} from '../../private/quotas';
import { DIGEST_METADATA, ID_METADATA } from '../../wire/s3';
import type { BucketObjectProps } from '../bucket-object-props';

/**
 * The resource's own entries: a logical id, a dash and 16 digits for the id, and 64 digits for the digest.
 */
const OWN_METADATA_BYTES = ID_METADATA.length + MAX_LOGICAL_ID + 1 + 16 + DIGEST_METADATA.length + 64;

/** Headers of a PUT that are not the author's, with 1,000 characters for the role's security token. */
const OWN_HEADER_BYTES = 2560;

/** Props that S3 calls system metadata. Each is a header. */
const SYSTEM_METADATA = ['contentType', 'cacheControl', 'contentDisposition', 'contentEncoding'] as const;

/** The characters of a header. */
const PRINTABLE_ASCII = /^[\x20-\x7e]*$/;

export const BUCKET: Expected = {
  name: 'bucket',
  member: 'bucketName',
  allowed: 'a bucket',
  fix: 'pass Bucket.fromBucketName(…) for one that exists',
};

/** Throws for the first value that S3 would refuse. */
export function checkObjectProps(scope: Construct, props: BucketObjectProps): void {
  const { bucket, key, source }: Partial<BucketObjectProps> = Object(props);
  checkIs(scope, bucket, BUCKET);
  checkIs(scope, source, {
    name: 'source',
    member: '_bind',
    allowed: 'an ObjectSource',
    fix: 'pass ObjectSource.string(…), json(…) or asset(…)',
  });
  checkKey(scope, key);
  for (const name of SYSTEM_METADATA) {
    const value = props[name];
    if (value === '') throw misuse(scope, `${name} must not be empty, got ""; leave it out`);
    if (value !== undefined) checkHeader(scope, name, value);
  }
  checkMetadata(scope, props.metadata ?? {});
  checkTags(scope, props.tags ?? {});
  checkHeaders(scope, props);
}

function checkKey(scope: Construct, key = ''): void {
  if (Token.isUnresolved(key)) return;
  const bytes = Buffer.byteLength(key, 'utf8');
  if (bytes < 1 || bytes > MAX_KEY_BYTES) {
    throw misuse(scope, `key must be 1 to ${MAX_KEY_BYTES} bytes, got ${bytes}; choose another one`);
  }
  if (/\p{Surrogate}/u.test(key)) {
    throw misuse(scope, 'key must be text that UTF-8 can hold, got half of a surrogate pair; choose another one');
  }
}

export function checkHeader(scope: Construct, name: string, value: unknown): void {
  if (Token.isUnresolved(value) || (typeof value === 'string' && PRINTABLE_ASCII.test(value))) return;
  throw misuse(
    scope,
    `${name} must be printable US-ASCII, got ${JSON.stringify(value)}; encode other characters, for example ` +
      'as in RFC 8187',
  );
}

function checkMetadata(scope: Construct, metadata: { readonly [name: string]: string }): void {
  const names = new Set([ID_METADATA, DIGEST_METADATA]);
  let bytes = OWN_METADATA_BYTES;
  for (const [name, value] of Object.entries(metadata)) {
    if (!/^[A-Za-z0-9._-]+$/.test(name)) {
      throw misuse(
        scope,
        `metadata must have names of letters, digits, "-", "_" and ".", got ${JSON.stringify(name)}; rename ` + 'it',
      );
    }
    const lower = name.toLowerCase();
    if (names.has(lower)) {
      const why =
        lower === ID_METADATA || lower === DIGEST_METADATA
          ? 'which is kept for the resource'
          : 'which is there twice, since S3 stores names in lower case';
      throw misuse(scope, `metadata must not hold ${JSON.stringify(name)}, ${why}; rename it`);
    }
    names.add(lower);
    checkHeader(scope, `metadata.${name}`, value);
    bytes += name.length + (Token.isUnresolved(value) ? 0 : value.length);
  }
  if (bytes > MAX_METADATA_BYTES) {
    throw misuse(
      scope,
      `metadata must be at most ${MAX_METADATA_BYTES - OWN_METADATA_BYTES} bytes, names and values together, ` +
        `got ${bytes - OWN_METADATA_BYTES}; put it into the content`,
    );
  }
}

/**
 * S3 counts all headers of a request together. In the header of the tags, other characters than US-ASCII have
 * 6 to 12 bytes.
 */
function checkHeaders(scope: Construct, props: BucketObjectProps): void {
  const system = literals(SYSTEM_METADATA.map((name) => props[name]));
  if (system.length > MAX_SYSTEM_METADATA_BYTES) {
    const most = `at most ${MAX_SYSTEM_METADATA_BYTES} bytes together`;
    throw misuse(scope, `${SYSTEM_METADATA.join(', ')} must be ${most}, got ${system.length}; shorten them`);
  }
  const metadata = literals(Object.entries(props.metadata ?? {}).flat());
  const tags = encodeURIComponent(literals(Object.entries(props.tags ?? {}).flat()));
  const [most, { length }] = [MAX_HEADER_BYTES - OWN_HEADER_BYTES, system + metadata + tags];
  if (length <= most) return;
  const all = 'tags, metadata and other headers must';
  throw misuse(scope, `${all} be at most ${most} encoded bytes together, got ${length}; shorten the tags`);
}

/** The texts that are known at synth, joined. */
function literals(texts: readonly (string | undefined)[]): string {
  return texts.filter((text) => !Token.isUnresolved(text)).join('');
}

function checkTags(scope: Construct, tags: { readonly [key: string]: string }): void {
  const entries = Object.entries(tags);
  if (entries.length > MAX_TAGS) {
    throw misuse(scope, `tags must be at most ${MAX_TAGS}, got ${entries.length}; leave some out`);
  }
  for (const [key, value] of entries) {
    checkLength(scope, key, { name: `key ${JSON.stringify(key)} of tags`, min: 1, max: MAX_TAG_KEY });
    checkLength(scope, value, { name: `tags.${key}`, min: 0, max: MAX_TAG_VALUE });
  }
}

function checkLength(
  scope: Construct,
  text: string,
  { name, min, max }: Pick<Range<number>, 'name' | 'min' | 'max'>,
): void {
  if (/\p{Surrogate}/u.test(text)) {
    throw misuse(scope, `${name} must be text that UTF-8 can hold, got half of a surrogate pair; correct it`);
  }
  // S3 counts characters, not UTF-16 units.
  const { length } = Array.from(text);
  if (Token.isUnresolved(text) || (length >= min && length <= max)) return;
  throw misuse(scope, `${name} must be ${min} to ${max} characters, got ${length}; shorten it`);
}
