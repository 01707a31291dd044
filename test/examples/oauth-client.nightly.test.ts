/** Deploys examples/oauth-client against a fake Auth0, and lets its handler meet that service's faults. */
import { randomUUID } from 'node:crypto';
import { synthesize, withCloudFormation } from './support';
import { ShopStack } from '../../examples/oauth-client/stack';
import { Auth0, type Fault } from '../support/fakes/auth0';
import {
  checkHandler,
  LocalResource,
  type LambdaFunction,
  type LocalCloudFormationOptions,
  type LocalResourceOptions,
} from 'cdk-custom-resource-kit/local';
import { defineHandler } from 'cdk-custom-resource-kit/runtime';

jest.setTimeout(120_000);

const HOME = 'https://shop.example.com/callback';
const SHOP = { name: 'Shop' };
const CREATE = 'POST /api/v2/clients';

let auth0: Auth0;
let handler: LambdaFunction;
beforeAll(async () => {
  auth0 = await new Auth0().start();
  Object.assign(process.env, {
    AWS_REGION: 'us-east-1',
    AWS_ACCESS_KEY_ID: 'test',
    AWS_SECRET_ACCESS_KEY: 'test',
    AWS_PROFILE: '',
    AWS_ENDPOINT_URL_SECRETS_MANAGER: auth0.url,
    AUTH0_URL: auth0.url,
    AUTH0_SECRET: 'auth0/management',
  });
  ({ handler } = jest.requireActual<{ handler: LambdaFunction }>('../../examples/oauth-client/handler'));
});
afterAll(async () => auth0.close());
beforeEach(() => {
  for (const name of listSecrets()) auth0.secrets.values.delete(name);
  auth0.clients.clear();
  auth0.faults.clear();
});

const aResource = (options?: LocalResourceOptions) => new LocalResource(handler, options);
const listSecrets = () => [...auth0.secrets.values.keys()].filter((name) => name !== 'auth0/management');
const throttle = (seconds: number) => ({ status: 429, headers: { 'retry-after': String(seconds) } });

/** There is one client and one secret, and that secret has the client's credentials. */
function expectOnlyLogin(secretName: unknown): void {
  expect([auth0.clients.size, listSecrets(), auth0.canLogIn(secretName)]).toEqual([1, [secretName], true]);
}

test('a client is created, updated, replaced, rolled back and deleted, and only its secret holds the client secret', async () => {
  const shop = (callback: string, generation = 1) => ({
    assembly: synthesize(
      (app) => new ShopStack(app, 'Shop', { auth0Url: auth0.url, callbacks: [callback], generation }),
    ),
  });
  const logged: string[] = [];
  const options: LocalCloudFormationOptions = {
    lambda: {
      environment: { AWS_ENDPOINT_URL_SECRETS_MANAGER: auth0.url },
      log: ({ message }) => void logged.push(message),
    },
  };
  await withCloudFormation(shop('http://localhost:3000').assembly, options, async (cloudFormation) => {
    const created = await cloudFormation.deploy();
    expectOnlyLogin(created.outputs.LoginSecret);
    const [first] = auth0.clients.values();

    const changed = await cloudFormation.deploy('Shop', shop(HOME));
    expect(changed).toMatchObject({ status: 'UPDATE_COMPLETE', outputs: created.outputs });

    const rejected = await cloudFormation.deploy('Shop', shop('https://*.example.com'));
    expect(rejected).toMatchObject({
      status: 'UPDATE_ROLLBACK_COMPLETE',
      reason: expect.stringContaining('wildcards'),
    });

    const undone = await cloudFormation.deploy('Shop', { ...shop(HOME, 2), forceRollback: true });
    expect(undone).toMatchObject({ status: 'UPDATE_ROLLBACK_COMPLETE', outputs: created.outputs });
    expect([...auth0.clients.values()]).toEqual([{ ...first, callbacks: [HOME] }]);
    expectOnlyLogin(created.outputs.LoginSecret);

    const replaced = await cloudFormation.deploy('Shop', shop(HOME, 2));
    expect(replaced.outputs.LoginSecret).not.toBe(created.outputs.LoginSecret);
    expectOnlyLogin(replaced.outputs.LoginSecret);

    expect(await cloudFormation.destroy()).toMatchObject({ status: 'DELETE_COMPLETE' });
    expect([auth0.clients.size, listSecrets()]).toEqual([0, []]);
    expect(JSON.stringify([cloudFormation.events, logged])).not.toContain(first?.client_secret);
  });
});

describe('the secret', () => {
  test('that cannot be stored takes its client with it', async () => {
    auth0.faults.set('CreateSecret', () => ({ status: 400, body: { __type: 'EncryptionFailure' } }));

    expect(await aResource().create(SHOP)).toMatchObject({ status: 'FAILED', rollback: { status: 'SUCCESS' } });
    expect([auth0.clients.size, listSecrets()]).toEqual([0, []]);
  });

  test('of a rotation wins if the first delivery stores its own just before', async () => {
    const resource = aResource();
    const { outputs } = await resource.create(SHOP);
    const stored = auth0.secrets.values.get(String(outputs.secretName));
    auth0.faults.set('DescribeSecret', () => ({ status: 400, body: { __type: 'ResourceNotFoundException' } }));

    expect(await aResource().create(SHOP)).toMatchObject({ status: 'SUCCESS', outputs });
    expect(auth0.secrets.values.get(String(outputs.secretName))).not.toBe(stored);
    expectOnlyLogin(outputs.secretName);
  });

  test('of a rotation wins if the first delivery stores its own just after', async () => {
    auth0.faults.set('CreateSecret', (proceed) => {
      const [clientId = ''] = auth0.clients.keys();
      auth0.clients.set(clientId, { ...auth0.clients.get(clientId), client_secret: 'rotated' });
      auth0.secrets.values.set(`auth0/clients/${clientId}`, JSON.stringify({ clientId, clientSecret: 'rotated' }));
      return proceed();
    });

    expectOnlyLogin((await aResource().create(SHOP)).outputs.secretName);
  });

  test('of a retained client stays as it is when the resource is added back', async () => {
    const retained = aResource({ retain: true });
    const { outputs } = await retained.create(SHOP);
    await retained.delete();
    const before = [...auth0.clients.values()];

    expect(await aResource().create(SHOP)).toMatchObject({ status: 'SUCCESS', outputs });
    expect([...auth0.clients.values()]).toEqual(before);
    expectOnlyLogin(outputs.secretName);
  });

  test('in its recovery window fails the adoption of its client, until it is restored', async () => {
    const { outputs } = await aResource().create(SHOP);
    auth0.secrets.scheduled.add(String(outputs.secretName));

    expect(await aResource().create(SHOP)).toMatchObject({ reason: expect.stringContaining('Restore it') });
    auth0.secrets.scheduled.clear();
    expect(await aResource().create(SHOP)).toMatchObject({ status: 'SUCCESS', outputs });
    expectOnlyLogin(outputs.secretName);
  });

  test('of a renamed construct is a new one, which survives the Delete of the old resource', async () => {
    const old = aResource();
    await old.create(SHOP);

    const { outputs } = await aResource({ logicalResourceId: 'Renamed' }).create(SHOP);
    await old.delete();

    expectOnlyLogin(outputs.secretName);
  });

  test('of a client that was deleted manually goes away with the next generation', async () => {
    const resource = aResource();
    await resource.create(SHOP);
    auth0.clients.clear();

    expect(await resource.update({ name: 'Store' })).toMatchObject({
      reason: expect.stringContaining('Increase `generation`'),
      rollback: { status: 'SUCCESS' },
    });
    expectOnlyLogin((await resource.update({ name: 'Store', generation: 2 })).outputs.secretName);
  });
});

describe('the request that creates a client', () => {
  test('is repeated after a 429', async () => {
    auth0.faults.set(CREATE, () => throttle(0));

    expectOnlyLogin((await aResource().create(SHOP)).outputs.secretName);
  });

  test('waits for Retry-After, until the signal fires', async () => {
    const api = jest.requireActual<typeof import('../../examples/oauth-client/auth0')>(
      '../../examples/oauth-client/auth0',
    );
    const controller = new AbortController();
    const { signal } = controller;
    const connection = await api.Auth0.connect({
      signal,
      mask: (secret) => secret,
      retryWhileDenied: async (call) => call(),
    });
    auth0.faults.set(CREATE, () => {
      // Without the header, ky would repeat the request after 300 ms.
      setTimeout(() => controller.abort(new Error('Time is up.')), 600);
      return throttle(3600);
    });

    await expect(connection.createClient({ ...SHOP, callbacks: [], generation: 1 }, 'owner')).rejects.toThrow(
      'Time is up.',
    );
    expect(auth0.clients.size).toBe(0);
  });

  test.each<[string, Fault]>([
    ['a server error', (proceed) => ({ ...proceed(), status: 503, body: {} })],
    ['a lost response', (proceed) => ({ ...proceed(), isLost: true })],
  ])('is not repeated after %s, and the next deployment stores a rotated secret', async (_, fault) => {
    auth0.faults.set(CREATE, fault);

    expect(await aResource().create(SHOP)).toMatchObject({ status: 'FAILED' });
    const [orphanId] = auth0.clients.keys();
    const { outputs } = await aResource().create(SHOP);

    expect(outputs.clientId).toBe(orphanId);
    expectOnlyLogin(outputs.secretName);
  });
});

test('any other request is repeated after a server error', async () => {
  const resource = aResource();
  const { outputs } = await resource.create(SHOP);
  auth0.faults.set(`PATCH /api/v2/clients/${outputs.clientId}`, () => ({ status: 503 }));

  await resource.update({ name: 'Store' });

  expect([...auth0.clients.values()]).toMatchObject([{ name: 'Store' }]);
});

test('the check warns of a handler that returns the client secret as an output, which an Update blanks', async () => {
  const clients = new Map<string, { readonly name: unknown; readonly owner?: string }>();
  const twin = defineHandler({
    create: async ({ properties: { name }, owner, owns }) => {
      const id = [...clients].find(([, client]) => owns(client.owner))?.[0] ?? randomUUID();
      clients.set(id, { name, owner });
      return { physicalResourceId: id, outputs: { clientSecret: randomUUID() }, noEcho: true };
    },
    update: async ({ physicalResourceId: id, properties: { name } }) => {
      if (!clients.has(id)) throw new Error('The client does not exist.');
      clients.set(id, { ...clients.get(id), name });
      return { outputs: { clientSecret: '' }, noEcho: true };
    },
    delete: async ({ physicalResourceId: id }) => clients.delete(id),
  });

  const { warnings } = await checkHandler(twin, {
    examples: [SHOP, { name: 'Store' }],
    observe: (id) => clients.get(id),
    onReport: () => undefined,
  });

  // The second warning is for its missing `read`.
  expect(warnings).toEqual([expect.stringContaining('clientSecret'), expect.stringContaining('Add `read`')]);
});
