/** Manages an object whose content is the version, and whose metadata has the ownership mark. */
import { NoSuchKey, S3 } from '@aws-sdk/client-s3';
import { defineNamedHandler } from 'cdk-custom-resource-kit/runtime';

const s3 = new S3();

export const handler = defineNamedHandler({
  replaceOn: ['key'],
  find: async ({ properties: { bucket, key } }) => {
    try {
      const { Body, Metadata } = await s3.getObject({ Bucket: String(bucket), Key: String(key) });
      return { mark: Metadata?.owner, version: await Body?.transformToString() };
    } catch (error) {
      if (error instanceof NoSuchKey) return undefined;
      throw error;
    }
  },
  apply: async ({ properties: { bucket, key, version }, owner, retryWhileDenied }) => {
    const object = { Bucket: String(bucket), Key: String(key), Body: String(version), Metadata: { owner } };
    await retryWhileDenied(() => s3.putObject(object));
  },
  delete: async ({ properties: { bucket, key } }) => s3.deleteObject({ Bucket: String(bucket), Key: String(key) }),
});
