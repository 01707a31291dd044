/** The contract of a row in a DynamoDB table. The construct and the handler both derive their types from it. */
import * as z from 'zod';
import { defineResource } from 'cdk-custom-resource-kit/contract';

export const tableRow = defineResource({
  resourceType: 'Custom::TableRow',
  properties: z.object({
    tableName: z.string().min(1),
    /** The value of the table's partition key, which is named `id`. */
    id: z.string().min(1),
    /** The other attributes. CloudFormation sends values as strings, but the runtime restores numbers and booleans. */
    values: z.record(z.string(), z.union([z.string(), z.number(), z.boolean()])),
  }),
  replaceOn: ['tableName', 'id'], // If the table is replaced, the rows are created in the new one.
});
