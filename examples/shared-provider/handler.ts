/** The provider's function, for all stacks: it only returns or throws. */
import { changeRecord, createRecord, deleteRecord, findRecordByComment, nameOfRecord } from './cloudflare';
import { dnsName } from './contract';
import { defineHandler } from 'cdk-custom-resource-kit/runtime';

export const handler = defineHandler(dnsName, {
  create: async ({ properties, defaultPhysicalResourceId: comment }) => {
    // The comment tells a record that an earlier try has left behind.
    const left = await findRecordByComment(comment);
    if (left !== undefined) await changeRecord(left, properties);
    return { physicalResourceId: left ?? (await createRecord(properties, comment)) };
  },
  read: async ({ physicalResourceId }) => {
    const name = await nameOfRecord(physicalResourceId);
    return name === undefined ? undefined : { properties: { name } };
  },
  update: async ({ physicalResourceId, properties }) => changeRecord(physicalResourceId, properties),
  delete: async ({ physicalResourceId }) => deleteRecord(physicalResourceId),
});
