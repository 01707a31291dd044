/** Deploys examples/oauth-client. Its function runs locally, Auth0 is a fake, and its secrets are in the emulator. */
import { SecretsManager } from '@aws-sdk/client-secrets-manager';
import { ShopStack } from '../../../examples/oauth-client/stack';
import { synthesize, withCloudFormation } from '../../examples/support';
import { Auth0, MANAGEMENT_CREDENTIALS } from '../../support/fakes/auth0';

const secrets = new SecretsManager();

/** Includes the secrets that are in their recovery window, whose value cannot be read. */
async function readStoredCredentials(): Promise<unknown[]> {
  const { SecretList = [] } = await secrets.listSecrets({
    IncludePlannedDeletion: true,
    Filters: [{ Key: 'name', Values: ['auth0/clients/'] }],
  });
  const values = await Promise.all(SecretList.map(async ({ Name }) => secrets.getSecretValue({ SecretId: Name })));
  return values.map(({ SecretString = '' }) => JSON.parse(SecretString));
}

test("Secrets Manager holds the client's credentials through a lost response, a rollback and a replacement, and nothing afterwards", async () => {
  const auth0 = await new Auth0().start();
  await secrets.createSecret({ Name: 'auth0/management', SecretString: JSON.stringify(MANAGEMENT_CREDENTIALS) });
  const shop = (generation: number) =>
    synthesize((app) => new ShopStack(app, 'Shop', { auth0Url: auth0.url, callbacks: [], generation }));
  const listCredentials = () =>
    [...auth0.clients.values()].map((client) => ({ clientId: client.client_id, clientSecret: client.client_secret }));

  await withCloudFormation(shop(1), { emulator: process.env.AWS_ENDPOINT_URL }, async (cloudFormation) => {
    auth0.faults.set('POST /api/v2/clients', (proceed) => ({ ...proceed(), isLost: true }));
    expect(await cloudFormation.deploy()).toMatchObject({ status: 'ROLLBACK_COMPLETE' });
    await cloudFormation.destroy();
    expect(await cloudFormation.deploy()).toMatchObject({ status: 'CREATE_COMPLETE' });
    const first = listCredentials();
    expect(first).toHaveLength(1);
    expect(await readStoredCredentials()).toEqual(first);

    expect(await cloudFormation.deploy('Shop', { assembly: shop(2), forceRollback: true })).toMatchObject({
      status: 'UPDATE_ROLLBACK_COMPLETE',
    });
    expect([listCredentials(), await readStoredCredentials()]).toEqual([first, first]);

    await cloudFormation.deploy('Shop', { assembly: shop(2) });
    expect(listCredentials()).not.toContainEqual(first[0]);
    expect(await readStoredCredentials()).toEqual(listCredentials());

    expect(await cloudFormation.destroy()).toMatchObject({ status: 'DELETE_COMPLETE' });
    expect([listCredentials(), await readStoredCredentials()]).toEqual([[], []]);
  }).finally(async () => auth0.close());
});
