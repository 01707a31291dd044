/** Derives an object's content and headers from the resource's properties. */
import { createHash } from 'node:crypto';
import { StorageClass, type CopyObjectCommandInput } from '@aws-sdk/client-s3';
import mime from 'mime';
import type { ObjectProperties } from './contract';
import { encodeKey } from './object-url';
import { canonicalJson } from '../../../src/wire/hash';
import { DIGEST_METADATA } from '../../../src/wire/s3';
import { formatOwnership, type Takeover } from '../shared/ownership';

/** Bytes to put, or an object to copy. */
export type Content = { readonly bytes: Buffer; readonly checksumSha256: string } | { readonly copySource: string };

/** The parameters that `PutObject` and `CopyObject` have in common. */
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

/** @throws if the properties have no content */
export function toContent({ text, json, assetBucketName, assetKey }: ObjectProperties): Content {
  if (assetBucketName !== undefined && assetKey !== undefined) {
    return { copySource: `${assetBucketName}/${encodeKey(assetKey)}` };
  }
  const content = text ?? JSON.stringify(json);
  if (content === undefined) {
    throw new Error('The object has no content. Set text, json, or assetBucketName and assetKey.');
  }
  const bytes = Buffer.from(content, 'utf8');
  return { bytes, checksumSha256: createHash('sha256').update(bytes).digest('base64') };
}

/**
 * Hashes the properties that determine the object's content and headers. Its location and the options for overwriting,
 * deleting and invalidating it are left out.
 */
export function hashProperties({
  bucketName,
  region,
  key,
  keyIsEscaped,
  overwrite,
  deleteVersions,
  distributionId,
  distributionPaths,
  json,
  ...written
}: ObjectProperties): string {
  // JSON is hashed as a string, because a different field order is different content.
  return createHash('sha256')
    .update(canonicalJson({ ...written, json: JSON.stringify(json) }))
    .digest('hex');
}

/** The desired state of an object, and its owner. */
export interface Wanted {
  readonly properties: ObjectProperties;
  /** The physical ID of the resource. */
  readonly id: string;
  readonly takeover?: Takeover;
}

export function toHeaders({ properties, id, takeover }: Wanted): Headers {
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
      [DIGEST_METADATA]: hashProperties(properties),
    },
    StorageClass: parseStorageClass(properties.storageClass),
    ...(tagging === '' ? {} : { Tagging: tagging }),
    ...(encryptionKeyArn === undefined ? {} : { ServerSideEncryption: 'aws:kms', SSEKMSKeyId: encryptionKeyArn }),
  };
}

function parseStorageClass(given: string | undefined): StorageClass | undefined {
  if (given === undefined) return undefined;
  const known = Object.values(StorageClass).find((name) => name === given);
  if (known === undefined) {
    throw new Error(
      `storageClass must be one of ${Object.values(StorageClass).join(', ')}, but it is ${JSON.stringify(given)}.`,
    );
  }
  return known;
}
