/** The TypeScript handlers of docs/write pass the check as printed. handler-list.test.ts names the tests of the others. */
import { randomBytes, randomUUID } from 'node:crypto';
import { aResource, InProcessStack } from './in-process-stack';
import { loadHandler, loadModule, readSample } from './samples';
import { checkHandler, type CheckHandlerOptions, type LambdaFunction } from '../../../local';
import { HttpService, type ServiceRequest, type ServiceResponse } from '../../support/fakes/http-service';
import { watchPromises } from '../../support/promise-watch';

watchPromises();

type Fields = Readonly<Record<string, unknown>>;

/** A service's things. Like real ones, they have fields that no handler needs, and that cannot be outputs. */
class Things extends Map<string, Fields> {
  put(id: string, fields: Fields): Fields {
    const extras = { updatedAt: new Date().toISOString(), expiresAt: null, links: [{ rel: 'docs' }] };
    const thing = { ...this.get(id), ...fields, ...extras };
    this.set(id, thing);
    return thing;
  }

  change(id: string, fields: Fields): Fields {
    if (!this.has(id)) throw new Error(`${id} was not found.`);
    return this.put(id, fields);
  }
}

const things = new Things();
const find = async (id: string) => things.get(id);
const remove = async (id: string) => ({ deleted: things.delete(id), requestId: randomUUID() });

beforeEach(() => things.clear());

/** Rejects if the handler breaks a rule, or changes a secret. Returns the rules that did not apply. */
async function check(handler: LambdaFunction, options: CheckHandlerOptions): Promise<string[]> {
  const { skipped, warnings } = await checkHandler(handler, {
    onReport: () => {},
    ...options,
  });
  expect(warnings.join()).not.toContain('secret output');
  return skipped.map(({ rule }) => rule);
}

test.each([
  ['sessions.handler.ts', 'write/apply.md'],
  ['cache.handler.ts', 'write/contracts-and-outputs.md'],
])('%s passes the check', async (file, page) => {
  const handler = loadHandler(readSample(page, file), {
    './cache.contract': loadModule(readSample('write/contracts-and-outputs.md', 'cache.contract.ts')),
    './cache-api': {
      putCache: async (name: string, megabytes: number) => {
        return things.put(name, { megabytes, host: `${name}.example.com`, port: 6379 });
      },
      deleteCache: remove,
    },
  });

  const skipped = await check(handler, {
    examples: [{ megabytes: 64 }, { megabytes: 512 }],
    observe: (id) => [...things].find(([name]) => name.endsWith(id.slice(-17)))?.[1],
  });

  expect(skipped).toEqual(['read']);
});

test('dns-record.handler.ts passes the check', async () => {
  const handler = loadHandler(readSample('write/handlers.md', 'dns-record.handler.ts'), {
    './dns-api': {
      findRecord: find,
      putRecord: async (name: string, record: Fields) => things.put(name, record),
      deleteRecord: remove,
    },
  });
  const www = { name: 'www', value: '192.0.2.1' };
  const examples = [www, { ...www, value: '192.0.2.2' }, { ...www, name: 'shop' }];

  expect(await check(handler, { examples, observe: find })).toEqual([]);
});

test('broker-topic.handler.ts passes the check', async () => {
  const handler = loadHandler(readSample('write/handlers.md', 'broker-topic.handler.ts'), {
    './broker-api': {
      findTopic: find,
      createTopic: async (name: string) => things.put(name, {}),
      setRetention: async (name: string, days: number) => things.put(name, { days }),
      deleteTopic: remove,
    },
  });
  const orders = { name: 'orders', days: 7 };
  const examples = [orders, { ...orders, days: 30 }, { ...orders, name: 'refunds' }];

  const skipped = await check(handler, { examples, observe: find });

  expect(skipped).toEqual(['repeated-create', 'interrupted-create', 'recreated-stack', 'late-delete']);
});

test('oauth-client.handler.ts passes the check', async () => {
  const handler = loadHandler(readSample('write/assigned-ids.md', 'oauth-client.handler.ts'), {
    './oauth-client.contract': loadModule(readSample('write/secrets.md', 'oauth-client.contract.ts')),
    './oauth-api': {
      listClients: async () => [...things.values()],
      findClient: find,
      createClient: async (settings: Fields, description: string) => {
        const clientId = randomUUID();
        return things.put(clientId, { ...settings, description, clientId, clientSecret: randomUUID() });
      },
      updateClient: async (id: string, settings: Fields, description: string) =>
        things.change(id, { ...settings, description }),
      grant: async (id: string, scope: string) => things.change(id, { scope }),
      deleteClient: remove,
    },
  });
  const examples = [{ redirectUri: 'https://example.com' }, { redirectUri: 'https://example.org' }];

  expect(await check(handler, { examples, observe: find })).toEqual([]);
});

describe('broker-user.handler.ts', () => {
  const printed = readSample('write/secrets.md', 'broker-user.handler.ts');
  const careless = printed.replace('found?.password ?? ', '');
  const api = {
    findUser: find,
    putUser: async (name: string, user: Fields) => things.put(name, user),
    deleteUser: remove,
  };
  const load = (code: string) => loadHandler(code, { './broker-api': api, 'node:crypto': { randomBytes } });
  const reader = { name: 'ann', role: 'reader' };
  const writer = { ...reader, role: 'writer' };

  test.each([
    ['as printed gets no warning', printed, []],
    [
      'with a new password in each apply gets a warning',
      careless,
      [expect.stringMatching(/"password".*write.secrets/)],
    ],
  ])('%s', async (_name, code, warnings) => {
    const examples = [reader, writer, { ...writer, name: 'ben' }];

    const result = await checkHandler(load(code), {
      examples,
      observe: find,
      onReport: () => {},
    });

    expect(result).toMatchObject({ verdict: 'no-bug', skipped: [], warnings });
  });

  test.each([
    ['as printed keeps', printed, true],
    ['with a new password in each apply breaks', careless, false],
  ])("%s another resource's copy of the password in a rollback", async (_name, code, works) => {
    const stack = new InProcessStack(load(code));
    let copy: unknown;
    stack.onOperation = (logicalId, _operation, { Value }) => {
      if (logicalId === 'Copy') copy = Value;
    };
    const Copy = {
      Type: 'AWS::SSM::Parameter',
      Properties: { Type: 'String', Value: { 'Fn::GetAtt': ['User', 'password'] } },
    };
    await stack.deploy({ User: aResource(reader), Copy });

    const status = await stack.deploy({ User: aResource(writer), Copy }, { siblingFails: true });

    expect([status, things.get('ann')?.role]).toEqual(['UPDATE_ROLLBACK_COMPLETE', 'reader']);
    expect(copy === things.get('ann')?.password).toBe(works);
  });
});

test('restored-database.handler.ts passes the check', async () => {
  const handler = loadHandler(readSample('write/polling.md', 'restored-database.handler.ts'), {
    './restored-databases': {
      // The work ends after one lookup.
      find: async (id: string) => {
        const database = things.get(id);
        if (database) things.change(id, { status: 'available' });
        return database;
      },
      restore: async (id: string, snapshot: string, size = 10) =>
        things.put(id, { snapshot, size, status: 'restoring', host: `${id}.example.com` }),
      resize: async (id: string, size: number) => things.change(id, { size, status: 'resizing' }),
      drop: remove,
    },
  });
  const monday = { snapshot: 'monday', size: 20 };
  const examples = [monday, { ...monday, size: 40 }, { ...monday, snapshot: 'friday' }];

  expect(await check(handler, { examples, observe: find })).toEqual([]);
});

describe('with only apply', () => {
  class Shop extends HttpService {
    protected respond({ url, body }: ServiceRequest): ServiceResponse {
      return { status: 200, headers: { etag: randomUUID() }, body: things.put(url.pathname, body) };
    }
  }
  const shop = new Shop();
  beforeAll(async () => shop.start());
  afterAll(async () => shop.close());
  // The check announces that it cannot delete anything.
  beforeEach(() => jest.spyOn(console, 'warn').mockReturnValue());

  test('settings.handler.ts passes the check', async () => {
    const handler = loadHandler(readSample('write/apply.md', 'settings.handler.ts'));
    const examples = ['dark', 'light'].map((theme) => ({ url: `${shop.url}/settings`, settings: { theme } }));

    const skipped = await check(handler, { examples, observe: async () => find('/settings') });

    expect(skipped).not.toContain('update');
  });

  test('ping.handler.ts passes the check', async () => {
    class SecretsManager {
      getSecretValue = async () => ({ Name: 'shop/token', SecretString: 's3cr3t', CreatedDate: new Date() });
    }
    const handler = loadHandler(readSample('write/secrets.md', 'ping.handler.ts'), {
      '@aws-sdk/client-secrets-manager': { SecretsManager },
    });
    const examples = ['ping', 'pong'].map((path) => ({ url: `${shop.url}/${path}`, tokenSecret: 'shop/token' }));

    await check(handler, { examples });

    expect([...things.keys()]).toEqual(['/ping', '/pong']);
  });
});
