/** The properties that `BucketEmptier` sends. */
import * as v from 'valibot';
import { defineResource } from '../../../src/contract';
import { BUCKET_EMPTIER_TYPE, type EmptierProperties } from '../../../src/wire/s3';

const properties: v.GenericSchema<EmptierProperties> = v.object({
  bucketName: v.string(),
  region: v.optional(v.string()),
  importedBucketName: v.optional(v.string()),
});

export const bucketEmptier = defineResource({
  resourceType: BUCKET_EMPTIER_TYPE,
  properties,
  outputs: {},
  replaceOn: ['bucketName'],
});
