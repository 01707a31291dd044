/** The properties that `BucketFolder` sends, and the outputs that it reads. */
import * as v from 'valibot';
import { defineResource } from '../../../src/contract';
import { BUCKET_FOLDER_TYPE, type FolderProperties } from '../../../src/wire/s3';

const optionalString = v.optional(v.string());
const strings = v.optional(v.array(v.string()));

const properties: v.GenericSchema<FolderProperties> = v.object({
  bucketName: v.string(),
  region: optionalString,
  prefix: v.string(),
  asset: v.string(),
  moreAssets: strings,
  exclude: strings,
  objectNames: strings,
  keepPrevious: v.optional(v.boolean()),
  prune: v.optional(v.boolean()),
  headers: v.optional(
    v.array(
      v.object({
        files: v.string(),
        contentType: optionalString,
        cacheControl: optionalString,
        contentDisposition: optionalString,
        contentEncoding: optionalString,
      }),
    ),
  ),
  overwrite: v.optional(v.boolean()),
  distributionId: optionalString,
  distributionPaths: strings,
});

export const bucketFolder = defineResource({
  resourceType: BUCKET_FOLDER_TYPE,
  properties,
  outputs: { revision: 'string', fileCount: 'number' },
  replaceOn: ['bucketName', 'prefix'],
});
