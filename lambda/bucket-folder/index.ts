/** The function behind `BucketFolder`: keeps the objects under a prefix in line with zip archives. */
import { bucketFolder } from './contract';
import { connectToCloudFront } from './invalidation';
import { createMethods } from './methods';
import { previousAssetHandler } from './old-versions';
import { defineHandler, defineHandlers } from '../runtime';
import { realDeps } from '../s3/deps';
import { stackReader } from '../s3/stack-status';

export const handler = defineHandlers(
  defineHandler(bucketFolder, createMethods({ ...realDeps, ...stackReader, connectToCloudFront })),
  previousAssetHandler,
);
