/** What an object is to hold, and how: read from the properties. */
import { createHash } from 'node:crypto';
import { StorageClass, type CopyObjectCommandInput } from '@aws-sdk/client-s3';
import mime from 'mime';
import type { ObjectProperties } from './contract';
import { encodedKey } from './object-url';
import { canonicalJson } from '../../../src/wire/hash';
import { DIGEST_METADATA } from '../../../src/wire/s3';
import { formatOwnership, type Takeover } from '../shared/ownership';

/** Bytes to put, or an object to copy. */
export type Content = { readonly bytes: Buffer; readonly checksumSha256: string } | { readonly copySource: string };

/** The part of the request that puts and copies have in common. */
export type Headers = Pick<
  CopyObjectCommandInput,
  | 'CacheControl'
  | 'ContentDisposition'
  | 'ContentEncoding'
  | 'ContentType'
  | 'Metadata'
  | 'ServerSideEncryption'
  | 'SSEKMSKeyId'
  | 'StorageClass'
  | 'Tagging'
>;

/** @throws when there is none */
export function contentOf({ text, json, assetBucketName, assetKey }: ObjectProperties): Content {
  if (assetBucketName !== undefined && assetKey !== undefined) {
    return { copySource: `${assetBucketName}/${encodedKey(assetKey)}` };
  }
  const content = text ?? JSON.stringify(json);
  if (content === undefined) throw new Error('content: expected text, JSON or an asset, got none');
  const bytes = Buffer.from(content, 'utf8');
  return { bytes, checksumSha256: createHash('sha256').update(bytes).digest('base64') };
}

/**
 * Tells contents and headers apart: a digest of all properties that say what the object is, and not where, or
 * what becomes of it.
 */
export function digestOf({
  bucketName,
  region,
  key,
  keyIsEscaped,
  overwrite,
  deleteVersions,
  json,
  ...written
}: ObjectProperties): string {
  // JSON is digested as text, since another order of its members is another content.
  return createHash('sha256')
    .update(canonicalJson({ ...written, json: JSON.stringify(json) }))
    .digest('hex');
}

/** What an object is to hold, and whose it is. */
export interface Wanted {
  readonly properties: ObjectProperties;
  /** The physical id of the resource. */
  readonly id: string;
  readonly takeover?: Takeover;
}

export function headersOf({ properties, id, takeover }: Wanted): Headers {
  const { key, contentType, defaultContentType = 'application/octet-stream', encryptionKeyArn, tags = {} } = properties;
  const tagging = Object.entries(tags)
    .map(([name, value]) => `${encodeURIComponent(name)}=${encodeURIComponent(value)}`)
    .join('&');
  return {
    ContentType: contentType ?? mime.getType(key) ?? defaultContentType,
    CacheControl: properties.cacheControl,
    ContentDisposition: properties.contentDisposition,
    ContentEncoding: properties.contentEncoding,
    Metadata: {
      ...properties.metadata,
      ...formatOwnership({ owner: id, takeover }),
      [DIGEST_METADATA]: digestOf(properties),
    },
    StorageClass: storageClassOf(properties.storageClass),
    ...(tagging === '' ? {} : { Tagging: tagging }),
    ...(encryptionKeyArn === undefined ? {} : { ServerSideEncryption: 'aws:kms', SSEKMSKeyId: encryptionKeyArn }),
  };
}

function storageClassOf(given: string | undefined): StorageClass | undefined {
  if (given === undefined) return undefined;
  const known = Object.values(StorageClass).find((name) => name === given);
  if (known === undefined) {
    throw new Error(
      `storageClass: expected one of ${Object.values(StorageClass).join(', ')}, got ${JSON.stringify(given)}`,
    );
  }
  return known;
}
