/**
 * The contract of a table that is restored from an archive. The construct and the handler both derive their types from
 * it.
 */
import * as z from 'zod';
import { defineResource } from 'cdk-custom-resource-kit/contract';

export const restoredTable = defineResource({
  resourceType: 'Custom::RestoredTable',
  properties: z.object({
    /** The name of the table, both in the `archive` schema and after the restore. */
    name: z.string().min(1),
    /** The batch size. The function must be able to copy this many rows before its timeout. */
    rowsAtATime: z.int().positive().default(5_000_000),
  }),
  outputs: { newestId: 'number' },
  replaceOn: ['name'],
});
