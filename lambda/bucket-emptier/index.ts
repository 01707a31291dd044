/** The function behind `BucketEmptier`: empties buckets that are about to be deleted. */
import { bucketEmptier } from './contract';
import { createMethods } from './methods';
import { defineHandler } from '../runtime';
import { realDeps } from '../s3/deps';
import { stackReader } from '../s3/stack-status';

export const handler = defineHandler(bucketEmptier, createMethods({ ...realDeps, ...stackReader }));
