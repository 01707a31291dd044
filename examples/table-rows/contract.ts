/** The contract of a file's rows in a DynamoDB table. The construct and the handler both derive their types from it. */
import * as z from 'zod';
import { defineResource } from 'cdk-custom-resource-kit/contract';

export const tableRows = defineResource({
  resourceType: 'Custom::TableRows',
  properties: z.object({
    /** A table whose only key is the string `id`. */
    tableName: z.string().min(1),
    /** The S3 bucket of the file. */
    bucket: z.string().min(1),
    /** The file's key. That of an asset is a hash of its content, so every edit causes an Update. */
    key: z.string().min(1),
  }),
  replaceOn: ['tableName'], // If the table is replaced, the rows are created in the new one.
  failsIfExists: true, // The handler rejects a row that lacks this resource's mark.
});
