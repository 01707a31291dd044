/** The handler of docs/recipes/secret-shown-once.md whose secret is its ownership mark, with the emulator's IAM. */
import { AsyncLocalStorage } from 'node:async_hooks';
import { EventEmitter, once } from 'node:events';
import { join } from 'node:path';
import { IAM } from '@aws-sdk/client-iam';
import { type PutSecretValueRequest, SecretsManager } from '@aws-sdk/client-secrets-manager';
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

async function readSecret(SecretId?: string, VersionId?: string): Promise<string | undefined> {
  return (await secrets.getSecretValue({ SecretId, VersionId }).catch(() => undefined))?.SecretString;
}

/** Unlike AWS, ministack overwrites a version: https://docs.aws.amazon.com/secretsmanager/latest/apireference/API_PutSecretValue.html */
async function putSecretValue(input: PutSecretValueRequest) {
  const existing = await readSecret(input.SecretId, input.ClientRequestToken);
  if (existing === undefined || existing === input.SecretString) return secrets.putSecretValue(input);
  throw Object.assign(new Error('You cannot modify an existing version.'), { name: 'ResourceExistsException' });
}

const countSecrets = async () => (await secrets.listSecrets({ IncludePlannedDeletion: true })).SecretList?.length;

/** Lists the IDs of the user's keys, and of those that are in a secret. */
async function listKeys() {
  const { AccessKeyMetadata = [] } = await iam.listAccessKeys({ UserName: user });
  const { SecretList = [] } = await secrets.listSecrets({ IncludePlannedDeletion: true });
  const values = await Promise.all(SecretList.map(async ({ Name }) => readSecret(Name)));
  const stored = values.map((value = 'null') => JSON.parse(value)).filter((key) => key?.UserName === user);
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

test('with the listed grants, the key survives a rollback, is replaced, and is deleted', async () => {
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
        ['CreateSecret', 'GetSecretValue', 'PutSecretValue', 'DeleteSecret'].map(
          (action) => `secretsmanager:${action}`,
        ),
        `arn:aws:secretsmanager:${stack.region}:${stack.account}:secret:keys/*`,
      );
      new TypedCustomResource(stack, 'Key', {
        provider,
        resourceType: 'Custom::Key',
        properties: { user, generation },
      });
    }),
  );
  const options = ['--state', join(project.folder, 'local.json'), '--endpoint', emulator.endpoint];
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

/** Runs each of the handler's calls to AWS, and may delay it or replace it. */
type Intercept = (action: string, send: () => Promise<unknown>, input: any) => Promise<unknown>;

function loadHandler(intercept: Intercept = async (_, send) => send()) {
  // `new` returns the object that its function returns.
  const giving = (client: any) =>
    function () {
      const send = (action: string, input: any) =>
        action === 'putSecretValue' ? putSecretValue(input) : client[action](input);
      const get = (_: object, action: string) => (input: object) => intercept(action, () => send(action, input), input);
      return new Proxy({}, { get });
    };
  return loadSample(PAGE, FILE, { IAM: giving(iam), SecretsManager: giving(secrets) });
}

async function aStack(intercept?: Intercept): Promise<InProcessStack> {
  const stack = new InProcessStack(loadHandler(intercept));
  await stack.deploy({});
  return stack;
}

/** Replaces only the first call of an action. */
function onFirst(wanted: string, replace: (send: () => Promise<unknown>, input: any) => Promise<unknown>): Intercept {
  let isDone = false;
  return async (action, send, input) => {
    if (isDone || action !== wanted) return send();
    isDone = true;
    return replace(send, input);
  };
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

test('a key that was stored along with the creation of its secret is kept by an Update, and deleted', async () => {
  const stack = await aStack(
    onFirst('createSecret', async (_, { Name }) => {
      const { AccessKey } = await iam.createAccessKey({ UserName: user });
      return secrets.createSecret({ Name, SecretString: JSON.stringify(AccessKey) });
    }),
  );
  await stack.deploy(key());
  const original = await expectOneStoredKey();

  expect(await stack.deploy({ Key: aResource({ user, generation: 1, note: 'new' }) })).toBe('UPDATE_COMPLETE');
  expect(await expectOneStoredKey()).toBe(original);

  await stack.cloud.destroy();
  expect(await listKeys()).toEqual({ active: [], stored: [] });
});

describe('while it stores the key', () => {
  const deny = async () => Promise.reject(new Error('Denied.'));

  test('a crash orphans one key, and the next deployment creates another', async () => {
    const stack: InProcessStack = await aStack(
      onFirst('createAccessKey', async (send) => send().then(() => stack.kill())),
    );
    expect(await stack.deploy(key())).toBe('UPDATE_ROLLBACK_COMPLETE');
    const { active: orphans, stored } = await listKeys();
    expect([orphans.length, stored]).toEqual([1, []]);

    expect(await stack.deploy(key())).toBe('UPDATE_COMPLETE');
    await iam.deleteAccessKey({ UserName: user, AccessKeyId: orphans[0] });

    await expectOneStoredKey();
  });

  test('an error leaves no key, and the next attempt uses the empty secret', async () => {
    const stack = await aStack(onFirst('putSecretValue', deny));

    expect(await stack.deploy(key())).toBe('UPDATE_ROLLBACK_COMPLETE');
    expect([stack.reason, await listKeys()]).toEqual([expect.stringContaining('Denied.'), { active: [], stored: [] }]);

    const count = await countSecrets();
    expect([await stack.deploy(key()), await countSecrets()]).toEqual(['UPDATE_COMPLETE', count]);
    await expectOneStoredKey();
  });

  test('an outage of Secrets Manager leaves no key', async () => {
    let isDown = false;
    const stack = await aStack(async (action, send) => {
      isDown ||= action === 'putSecretValue';
      return isDown && action.includes('Secret') ? deny() : send();
    });

    expect(await stack.deploy(key())).toBe('UPDATE_ROLLBACK_COMPLETE');

    expect(await listKeys()).toEqual({ active: [], stored: [] });
  });

  test('an error in a replacement keeps the old key', async () => {
    let isDenied = false;
    const stack = await aStack(async (action, send) => (isDenied && action === 'putSecretValue' ? deny() : send()));
    await stack.deploy(key());
    const original = await expectOneStoredKey();
    isDenied = true;

    expect(await stack.deploy(key(2))).toBe('UPDATE_ROLLBACK_COMPLETE');

    expect(await expectOneStoredKey()).toBe(original);
  });

  test('a lost response keeps the stored key', async () => {
    const stack = await aStack(onFirst('putSecretValue', async (send) => send().then(deny)));

    expect(await stack.deploy(key())).toBe('UPDATE_COMPLETE');

    await expectOneStoredKey();
  });

  test('an outage that follows keeps the stored key', async () => {
    let isDown = false;
    const stack = await aStack(async (action, send) => {
      if (isDown && action.includes('Secret')) return deny();
      isDown ||= action === 'putSecretValue';
      return send();
    });

    expect(await stack.deploy(key())).toBe('UPDATE_COMPLETE');

    await expectOneStoredKey();
  });

  test('another delivery stores its key first, and only that key stays', async () => {
    let first: string | undefined;
    const stack = await aStack(
      onFirst('putSecretValue', async (send, input) => {
        const { AccessKey } = await iam.createAccessKey({ UserName: user });
        first = AccessKey?.AccessKeyId;
        await putSecretValue({ ...input, SecretString: JSON.stringify(AccessKey) });
        return send();
      }),
    );

    expect(await stack.deploy(key())).toBe('UPDATE_COMPLETE');

    expect(await expectOneStoredKey()).toBe(first);
  });
});

test('the retry of a killed Create without rollback loses its key, which increasing generation replaces', async () => {
  const stack: InProcessStack = await aStack(onFirst('createAccessKey', async () => stack.kill()));
  expect(await stack.deploy(key(), { noRollback: true })).toBe('UPDATE_FAILED');
  expect(await stack.deploy(key(), { noRollback: true })).toBe('UPDATE_COMPLETE');
  expect(await listKeys()).toEqual({ active: [], stored: [] });

  expect(await stack.deploy(key(2))).toBe('UPDATE_COMPLETE');

  await expectOneStoredKey();
});

describe('if another resource fails during the Create', () => {
  /** The Create sends some calls, and then the rollback's Delete does. Next, the Create finishes, and then the Delete. */
  async function cancelCreate(turns: Record<string, number>): Promise<InProcessStack> {
    const requestType = new AsyncLocalStorage<string>();
    const events = new EventEmitter();
    const [createPaused, deletePaused, createEnded] = ['Create paused', 'Delete paused', 'Create ended'].map(
      async (name) => once(events, name),
    );
    const stack = await aStack(async (_, send) => {
      const type = requestType.getStore() ?? '';
      if (type === 'Delete') await createPaused;
      turns[type] = (turns[type] ?? 0) - 1;
      if (turns[type] === -1) {
        events.emit(`${type} paused`);
        await (type === 'Create' ? deletePaused : createEnded);
      }
      return send();
    });

    const { cloud } = stack;
    const [script, respond] = [cloud.script, cloud.respond.bind(cloud)];
    cloud.script = (request) => requestType.run(request.RequestType, script, request);
    cloud.respond = (request, response) => {
      for (const state of response === undefined ? [] : ['paused', 'ended']) {
        events.emit(`${request?.RequestType} ${state}`);
      }
      respond(request, response);
    };

    const parameter = (Value: string) => ({ Type: 'AWS::SSM::Parameter', Properties: { Type: 'String', Value } });
    const Sibling = { ...parameter('fails'), DependsOn: ['Code'] };
    const { status } = await cloud.deploy({ Resources: { Code: parameter('0'), ...key(), Sibling } });
    await createEnded;

    expect(status).toBe('UPDATE_ROLLBACK_COMPLETE');
    expect(cloud.events.map(({ reason }) => reason)).toContain('Resource creation cancelled');
    return stack;
  }

  test.each([1, 2, 3, 4].flatMap((created) => [0, 1, 2, 3, 4, 5].map((deleted) => [created, deleted])))(
    'after %i of its calls and %i of the Delete, no key and no secret stays',
    async (Create, Delete) => {
      const count = await countSecrets();

      await cancelCreate({ Create, Delete });

      expect([await listKeys(), await countSecrets()]).toEqual([{ active: [], stored: [] }, count]);
    },
  );

  test('before its first call, the stored key outlasts the rollback, and the next attempt uses it', async () => {
    const stack = await cancelCreate({ Create: 0, Delete: 5 });
    const original = await expectOneStoredKey();

    expect(await stack.deploy(key())).toBe('UPDATE_COMPLETE');

    expect(await expectOneStoredKey()).toBe(original);
  });
});
