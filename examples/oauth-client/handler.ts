/** The provider's handler. Each method returns a result or throws, and the runtime responds to CloudFormation. */
import { updateClient, createClient, deleteClient, type Client } from './auth0';
import { oauthClient } from './contract';
import { defineHandler } from 'cdk-custom-resource-kit/runtime';

export const handler = defineHandler(oauthClient, {
  create: async ({ properties, signal }) => {
    const client = await createClient(properties, signal);
    return { physicalResourceId: client.client_id, outputs: toOutputs(client) };
  },

  // Every update must return all outputs, and Auth0 returns the secret each time. If a service reveals a secret only
  // once, store it in Secrets Manager and return the ARN.
  update: async ({ physicalResourceId, properties, signal }) => ({
    outputs: toOutputs(await updateClient(physicalResourceId, properties, signal)),
  }),

  delete: async ({ physicalResourceId, signal }) => deleteClient(physicalResourceId, signal),
});

function toOutputs(client: Client) {
  return { clientId: client.client_id, clientSecret: client.client_secret };
}
