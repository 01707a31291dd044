/** The handler of `BucketEmptier`. It empties buckets that are about to be deleted. */
import { bucketEmptier } from './contract';
import { createMethods } from './methods';
import { defineHandler } from '../../runtime';
import { realDeps } from '../shared/deps';
import { stackHasBucket, stackReader } from '../shared/stack-status';

const deps = { ...realDeps, ...stackReader, stackHasBucket };

export const handler = defineHandler(bucketEmptier, createMethods(deps));
