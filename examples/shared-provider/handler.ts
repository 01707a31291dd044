/** The handler that all stacks share. Each method returns a result or throws. */
import { updateRecord, createRecord, deleteRecord, findRecordByComment, findRecordName } from './cloudflare';
import { dnsName } from './contract';
import { defineHandler } from 'cdk-custom-resource-kit/runtime';

export const handler = defineHandler(dnsName, {
  create: async ({ properties, defaultPhysicalResourceId: comment }) => {
    // The comment identifies a record that an earlier attempt orphaned.
    const orphanId = await findRecordByComment(comment);
    if (orphanId !== undefined) await updateRecord(orphanId, properties);
    return { physicalResourceId: orphanId ?? (await createRecord(properties, comment)) };
  },
  read: async ({ physicalResourceId }) => {
    const name = await findRecordName(physicalResourceId);
    return name === undefined ? undefined : { properties: { name } };
  },
  update: async ({ physicalResourceId, properties }) => updateRecord(physicalResourceId, properties),
  delete: async ({ physicalResourceId }) => deleteRecord(physicalResourceId),
});
