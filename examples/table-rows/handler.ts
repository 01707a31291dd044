/** The provider's function: it only returns or throws. */
import { tableRow } from './contract';
import { deleteRow, ownerOfRow, putRow, type Key } from './table';
import { defineHandler } from 'cdk-custom-resource-kit/runtime';

export const handler = defineHandler(tableRow, {
  create: async ({ properties, owner }) => {
    // A row that an earlier try has left behind is the owner's: it is written once more.
    await putRow(properties, owner);
    return { physicalResourceId: `${properties.tableName}/${properties.id}` };
  },
  read: async ({ physicalResourceId, owner }) => {
    const key = keyIn(physicalResourceId);
    return (await ownerOfRow(key)) === owner ? { properties: key } : undefined;
  },
  update: async ({ properties, owner }) => putRow(properties, owner),
  delete: async ({ physicalResourceId, owner }) => deleteRow(keyIn(physicalResourceId), owner),
});

/** Names of tables hold no slash. */
function keyIn(physicalResourceId: string): Key {
  const [tableName = '', ...id] = physicalResourceId.split('/');
  return { tableName, id: id.join('/') };
}
