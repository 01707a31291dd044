/** Manages an object whose key is its ID, whose content is the version, and whose metadata has the ownership mark. */
import { NotFound, S3 } from '@aws-sdk/client-s3';
import { defineHandler, type ResourceRequest } from 'cdk-custom-resource-kit/runtime';

const s3 = new S3();

export const handler = defineHandler({
  neverShared: true,
  create: async (request) => put(request, `${request.properties.key}-${request.idempotencyToken}`),
  update: async (request) => put(request, request.physicalResourceId),
  read: async ({ properties: { bucket }, physicalResourceId: Key, retryWhileDenied }) => {
    try {
      const { Metadata } = await retryWhileDenied(() => s3.headObject({ Bucket: String(bucket), Key }));
      return { mark: Metadata?.owner };
    } catch (error) {
      if (error instanceof NotFound) return undefined;
      throw error;
    }
  },
  delete: async ({ properties: { bucket }, physicalResourceId: Key }) =>
    s3.deleteObject({ Bucket: String(bucket), Key }),
});

async function put({ properties: { bucket, version }, owner, retryWhileDenied }: ResourceRequest, Key: string) {
  const object = { Bucket: String(bucket), Key, Body: String(version), Metadata: { owner } };
  await retryWhileDenied(() => s3.putObject(object));
  return { physicalResourceId: Key };
}
