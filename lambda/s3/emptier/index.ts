/** The function behind `BucketEmptier`: empties buckets that are about to be deleted. */
import { bucketEmptier } from './contract';
import { createMethods } from './methods';
import { defineHandler } from '../../runtime';
import { realDeps } from '../shared/deps';
import { stackReader } from '../shared/stack-status';

export const handler = defineHandler(bucketEmptier, createMethods({ ...realDeps, ...stackReader }));
