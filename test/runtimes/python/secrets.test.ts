/** The promises of docs/write/secrets.md, with the unchanged handlers of the Python tutorial and of the examples. */
import { readFileSync } from 'node:fs';
import * as path from 'node:path';
import type { Stack } from 'aws-cdk-lib';
import { globSync } from 'tinyglobby';
import { useInstallers } from './support';
import { parseCodeBlocks } from '../../docs/readme/code-blocks';
import { expectMaskedProperty, type Receiver, withStack } from '../../docs/secrets/deployment';
import { aFolder, removeTemporaryFolders, ROOT } from '../../src/support';
import { HttpService, type ServiceResponse } from '../../support/fakes/http-service';
import { OutputType, ProviderHandler, ResourceProvider, TypedCustomResource } from 'cdk-custom-resource-kit';

afterAll(removeTemporaryFolders);

useInstallers();

const read = (file: string): string => readFileSync(path.join(ROOT, file), 'utf8');
const PSYCOPG = read('examples/database-user-python/handler/requirements.txt');
const listSamples = (page: string): string[] =>
  parseCodeBlocks(read(`docs/${page}`)).flatMap(({ language, code }) => (language === 'py' ? code : []));

test("the tutorial's handler masks a secret property", async () => {
  const [model = '', index = ''] = listSamples('start/getting-started-python.md');
  const root = aFolder({ 'handler/model.py': model, 'handler/index.py': index, 'requirements.txt': PSYCOPG });

  await expectMaskedProperty({
    handler: ProviderHandler.fromPython(path.join(root, 'handler/index.py'), { root }),
    resourceType: 'Custom::DatabaseUser',
    secret: 'password_secret',
    others: { host: '127.0.0.1', admin_secret: 'admin', name: 'bob' },
  });
});

const EXAMPLES: Readonly<Record<string, Pick<Receiver, 'secret' | 'others'>>> = {
  'database-user-python': { secret: 'password_secret', others: { name: 'bob' } },
  'log-retention': { secret: 'log_group_name', others: { days: 7 } },
  'python-handler': { secret: 'Name', others: { Enabled: true } },
};

test.each(Object.entries(EXAMPLES))('the handler of examples/%s masks a secret property', async (name, declared) => {
  const handler = ProviderHandler.fromPython(path.join(ROOT, 'examples', name, 'handler/index.py'));

  await expectMaskedProperty({ ...declared, handler, resourceType: 'Custom::Thing' });
});

test('those are all examples with a handler in Python', () => {
  const entries = globSync('*/handler/index.py', { cwd: path.join(ROOT, 'examples') });

  expect(entries.map((file) => file.split('/')[0]).sort()).toEqual(Object.keys(EXAMPLES));
});

test("the page's lines hide a password, also in the reply that holds it, and no_echo hides an output", async () => {
  class SecretsManager extends HttpService {
    protected respond(): ServiceResponse {
      return { status: 200, body: { SecretString: JSON.stringify({ password: `k7Qm"7' é` }) } };
    }
  }
  const [lines = ''] = listSamples('write/secrets.md');
  const code = `
import json, logging
from dataclasses import dataclass
import boto3
from custom_resource_kit import Handler, Result

@dataclass
class Ping:
    token_secret: str

handler = Handler(Ping)
secrets = boto3.client("secretsmanager")

@handler.apply
def apply(request):
${lines.replace(/^/gm, '    ')}
    print("printed", token, secret)
    logging.warning("logged %r", json.loads(token)["password"])
    return Result(outputs={"value": "walnut"}, no_echo=True)
`;
  const handler = ProviderHandler.fromPython(path.join(aFolder({ 'index.py': code }), 'index.py'));
  const declare = (stack: Stack) =>
    new TypedCustomResource(stack, 'Thing', {
      provider: new ResourceProvider(stack, 'Provider', { handler }),
      resourceType: 'Custom::Ping',
      properties: { token_secret: 'shop/token' },
      outputs: { value: OutputType.STRING },
    });

  await withStack(declare, new SecretsManager(), async ({ cloudFormation, read: readOutput }) => {
    const { status } = await cloudFormation.deploy();
    const { resources } = await cloudFormation.stack('Shop');

    expect([status, resources.Thing?.attributes]).toEqual(['CREATE_COMPLETE', { value: '*****' }]);
    expect(readOutput().log).toMatch(/printed \*\*\*/);
    expect(readOutput().log).toMatch(/logged '\*\*\*'/);
    expect(JSON.stringify(readOutput())).not.toMatch(/k7Qm|walnut/);
  });
});
