import { change, has, make, remove } from '../service';
import { databaseUser } from './contract';
import { defineHandler } from 'cdk-custom-resource-kit/runtime';

const outputs = { host: 'db.example.com', port: 5432 };

export const handler = defineHandler(databaseUser, {
  create: async ({ properties, owner, checkpoint }) => {
    await checkpoint(make(properties.name, owner, properties.connections), () => properties.name);
    return { outputs };
  },
  update: async ({ physicalResourceId, properties: { connections, crash } }) => {
    if (crash) process.kill(process.pid, 'SIGKILL');
    change(physicalResourceId, connections);
    return { outputs };
  },
  delete: async ({ physicalResourceId }) => remove(physicalResourceId),
  read: async ({ physicalResourceId: name }) => (has(name) ? { outputs, properties: { name } } : undefined),
});
