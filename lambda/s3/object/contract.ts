/** What the construct sends and what it reads. */
import * as v from 'valibot';
import { defineResource, type ContractOutputs, type ContractProperties } from '../../../src/contract';
import { BUCKET_OBJECT_TYPE } from '../../../src/wire/s3';

const texts = v.record(v.string(), v.string());

export const bucketObject = defineResource({
  resourceType: BUCKET_OBJECT_TYPE,
  properties: v.object({
    bucketName: v.string(),
    /** The bucket's region, if it is not the function's. */
    region: v.optional(v.string()),
    key: v.string(),
    /** The key was known at synthesis, and its wildcards have no meaning in the policy. */
    keyIsEscaped: v.optional(v.boolean()),

    /** One of three contents: text as it is, a value to write as JSON, or an object to copy. */
    text: v.optional(v.string()),
    json: v.optional(v.unknown()),
    assetBucketName: v.optional(v.string()),
    assetKey: v.optional(v.string()),

    contentType: v.optional(v.string()),
    /** The type of an object whose key does not tell it. */
    defaultContentType: v.optional(v.string()),
    cacheControl: v.optional(v.string()),
    contentDisposition: v.optional(v.string()),
    contentEncoding: v.optional(v.string()),
    metadata: v.optional(texts),
    tags: v.optional(texts),
    encryptionKeyArn: v.optional(v.string()),
    storageClass: v.optional(v.string()),

    overwrite: v.optional(v.boolean()),
    deleteVersions: v.optional(v.boolean()),
  }),
  outputs: {
    bucketName: 'string',
    objectKey: 'string',
    eTag: 'string',
    versionId: 'string',
    checksumSha256: 'string',
    size: 'number',
    objectUrl: 'string',
  },
  replaceOn: ['bucketName', 'key'],
});

/** The properties of a Create or an Update. */
export type ObjectProperties = ContractProperties<typeof bucketObject>;

/** What the stack reads. */
export type ObjectOutputs = ContractOutputs<typeof bucketObject>;
