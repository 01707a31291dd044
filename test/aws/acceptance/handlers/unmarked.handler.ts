/** Manages an object without a mark, whose content is the version. Every `host` leads to the same object. */
import { S3 } from '@aws-sdk/client-s3';
import { defineNamedHandler } from 'cdk-custom-resource-kit/runtime';

const s3 = new S3();

export const handler = defineNamedHandler({
  replaceOn: ['host', 'key'],
  hasMark: false,
  find: async ({ properties: { bucket, key } }) =>
    (await s3.listObjectsV2({ Bucket: String(bucket), Prefix: String(key) })).Contents?.[0],
  apply: async ({ properties: { bucket, key, version }, retryWhileDenied }) => {
    await retryWhileDenied(() => s3.putObject({ Bucket: String(bucket), Key: String(key), Body: String(version) }));
  },
  delete: async ({ properties: { bucket, key } }) => s3.deleteObject({ Bucket: String(bucket), Key: String(key) }),
});
