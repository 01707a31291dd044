/** The function behind `BucketObject`: puts objects into buckets, and deletes those that it put there. */
import { bucketObject } from './contract';
import { createMethods } from './methods';
import { defineHandler } from '../../runtime';
import { realDeps } from '../shared/deps';
import { stackReader } from '../shared/stack-status';

export const handler = defineHandler(bucketObject, createMethods({ ...realDeps, ...stackReader }));
