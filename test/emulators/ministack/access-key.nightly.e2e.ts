/** The handler of docs/recipes/secret-shown-once.md whose secret is its ownership mark, with the emulator's IAM. */
import { join } from 'node:path';
import { IAM } from '@aws-sdk/client-iam';
import { SecretsManager } from '@aws-sdk/client-secrets-manager';
import { Stack } from 'aws-cdk-lib';
import { PolicyStatement } from 'aws-cdk-lib/aws-iam';
import { type AuthorizingEmulator, ROOT_CREDENTIALS, startAuthorizingEmulator } from './support/authorizing-emulator';
import { checkHandler } from '../../../local';
import { parseCodeBlocks } from '../../docs/readme/code-blocks';
import { aResource, InProcessStack, loadSample, readPage } from '../../docs/readme/in-process-stack';
import { UserProject } from '../../docs/readme/user-project';
import { synthesize } from '../../examples/support';
import { runCli } from '../../local/cli/support/run-cli';
import { ProviderHandler, ResourceProvider, TypedCustomResource } from 'cdk-custom-resource-kit';

const PAGE = 'recipes/secret-shown-once.md';
const FILE = 'access-key.handler.ts';

const project = new UserProject();
let emulator: AuthorizingEmulator;
let iam: IAM;
let secrets: SecretsManager;
let users = 0;
let user: string;

beforeAll(async () => {
  emulator = await startAuthorizingEmulator();
  iam = new IAM({ endpoint: emulator.endpoint, credentials: ROOT_CREDENTIALS });
  secrets = new SecretsManager({ endpoint: emulator.endpoint, credentials: ROOT_CREDENTIALS });
});

beforeEach(async () => {
  user = `user${(users += 1)}`;
  await iam.createUser({ UserName: user });
});

afterEach(() => jest.restoreAllMocks());

afterAll(async () => {
  await emulator.stop();
  project.remove();
});

/** Lists the IDs of the user's keys, and of those that are in a secret. */
async function listKeys() {
  const { AccessKeyMetadata = [] } = await iam.listAccessKeys({ UserName: user });
  const { SecretList = [] } = await secrets.listSecrets({ IncludePlannedDeletion: true });
  const values = await Promise.all(SecretList.map(async ({ Name }) => secrets.getSecretValue({ SecretId: Name })));
  const stored = values.map(({ SecretString = '' }) => JSON.parse(SecretString)).filter((key) => key.UserName === user);
  return {
    active: AccessKeyMetadata.map(({ AccessKeyId }) => AccessKeyId),
    stored: stored.map(({ AccessKeyId }) => AccessKeyId),
  };
}

async function expectOneStoredKey(): Promise<string> {
  const { active, stored } = await listKeys();
  expect([active.length, stored]).toEqual([1, active]);
  return stored[0];
}

test('with the listed grants and --deliver-twice, the key survives a rollback, is replaced, and is deleted', async () => {
  project.write(FILE, parseCodeBlocks(readPage(PAGE)).find(({ code }) => code.startsWith(`// ${FILE}`))?.code ?? '');
  const [first = '', second = ''] = [1, 2].map((generation) =>
    synthesize((app) => {
      const stack = new Stack(app, 'Keys');
      const handler = ProviderHandler.fromEntry(join(project.folder, FILE));
      const provider = new ResourceProvider(stack, 'Provider', { handler });
      const grant = (actions: string[], arn: string) =>
        provider.grantPrincipal.addToPrincipalPolicy(new PolicyStatement({ actions, resources: [arn] }));
      grant(['iam:CreateAccessKey', 'iam:DeleteAccessKey'], `arn:aws:iam::${stack.account}:user/${user}`);
      grant(
        ['CreateSecret', 'GetSecretValue', 'DeleteSecret'].map((action) => `secretsmanager:${action}`),
        `arn:aws:secretsmanager:${stack.region}:${stack.account}:secret:keys/*`,
      );
      new TypedCustomResource(stack, 'Key', {
        provider,
        resourceType: 'Custom::Key',
        properties: { user, generation },
      });
    }),
  );
  const options = ['--state', join(project.folder, 'local.json'), '--endpoint', emulator.endpoint, '--deliver-twice'];
  const run = async (...words: string[]): Promise<string> => {
    const { stdout, stderr } = await runCli([...words, ...options]);
    return stdout + stderr;
  };

  const created = await run('deploy', first);
  expect(created).toMatch(/^Keys: CREATE_COMPLETE/m);
  expect(created).not.toContain('unrestricted');
  const original = await expectOneStoredKey();

  expect(await run('deploy', second, '--force-rollback')).toMatch(/^Keys: UPDATE_ROLLBACK_COMPLETE/m);
  expect(await expectOneStoredKey()).toBe(original);

  expect(await run('deploy', second)).toMatch(/^Keys: UPDATE_COMPLETE/m);
  expect(await expectOneStoredKey()).not.toBe(original);

  expect(await run('destroy', second)).toMatch(/^Keys: DELETE_COMPLETE/m);
  expect(await listKeys()).toEqual({ active: [], stored: [] });
});

const key = (generation = 1) => ({ Key: aResource({ user, generation }) });

function loadHandler() {
  // `new` returns the object that its function returns.
  const giving = (client: object) =>
    function () {
      return client;
    };
  return loadSample(PAGE, FILE, { IAM: giving(iam), SecretsManager: giving(secrets) });
}

async function aStack(): Promise<InProcessStack> {
  const stack = new InProcessStack(loadHandler());
  await stack.deploy({});
  return stack;
}

test('the handler passes every rule of the check, and leaves no key', async () => {
  const examples = [1, 2].map((generation) => ({ user, generation }));

  const { skipped } = await checkHandler(loadHandler(), { examples, onReport: () => {} });

  expect(skipped).toEqual([]);
  expect(await listKeys()).toEqual({ active: [], stored: [] });
});

test('a stored key that no longer exists is replaced by increasing generation', async () => {
  const stack = await aStack();
  await stack.deploy(key());
  await iam.deleteAccessKey({ UserName: user, AccessKeyId: await expectOneStoredKey() });

  expect(await stack.deploy(key(2))).toBe('UPDATE_COMPLETE');

  await expectOneStoredKey();
});

test('a secret that was deleted manually fails the Delete until it is restored', async () => {
  const stack = await aStack();
  const createSecret = jest.spyOn(secrets, 'createSecret');
  await stack.deploy(key());
  const SecretId = createSecret.mock.lastCall?.[0].Name;
  await secrets.deleteSecret({ SecretId });
  expect((await stack.cloud.destroy()).status).toBe('DELETE_FAILED');

  await secrets.restoreSecret({ SecretId });

  expect((await stack.cloud.destroy()).status).toBe('DELETE_COMPLETE');
  expect(await listKeys()).toEqual({ active: [], stored: [] });
});

describe('between its two calls', () => {
  test('a crash orphans one key, and the next deployment creates another', async () => {
    const stack = await aStack();
    jest.spyOn(iam, 'createAccessKey').mockImplementationOnce(async () => {
      await iam.createAccessKey({ UserName: user });
      stack.kill();
    });
    expect(await stack.deploy(key())).toBe('UPDATE_ROLLBACK_COMPLETE');
    const { active: orphans, stored } = await listKeys();
    expect([orphans.length, stored]).toEqual([1, []]);

    expect(await stack.deploy(key())).toBe('UPDATE_COMPLETE');
    await iam.deleteAccessKey({ UserName: user, AccessKeyId: orphans[0] });

    await expectOneStoredKey();
  });

  test('an error leaves no key', async () => {
    const stack = await aStack();
    jest.spyOn(secrets, 'createSecret').mockImplementationOnce(async () => Promise.reject(new Error('Denied.')));

    expect(await stack.deploy(key())).toBe('UPDATE_ROLLBACK_COMPLETE');

    expect(await listKeys()).toEqual({ active: [], stored: [] });
  });

  test('another delivery stores its key first, and only that key stays', async () => {
    const stack = await aStack();
    jest.spyOn(secrets, 'createSecret').mockImplementationOnce(async (input) => {
      const { AccessKey } = await iam.createAccessKey({ UserName: user });
      await secrets.createSecret({ Name: input.Name, SecretString: JSON.stringify(AccessKey) });
      await secrets.createSecret(input);
    });

    expect(await stack.deploy(key())).toBe('UPDATE_COMPLETE');

    await expectOneStoredKey();
  });
});
