/** What docs/test/debugging.md and `--inspect` advise for a Python handler. */
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { Stack } from 'aws-cdk-lib';
import { PYTHON } from './support';
import { formatAddress, listenOnLoopback } from '../../../local/shared/loopback';
import { ProviderHandler, ResourceProvider, TypedCustomResource } from '../../../src';
import { parseCodeBlocks } from '../../docs/readme/code-blocks';
import { synthesize } from '../../examples/support';
import { runCli } from '../../local/cli/support/run-cli';
import { aFolder, removeTemporaryFolders } from '../../src/support';

afterAll(removeTemporaryFolders);

const ROOT = join(__dirname, '..', '..', '..');
const HANDLER = `from custom_resource_kit import Handler
handler = Handler()
@handler.apply
def apply(request):
    pass`;
const ENVIRONMENT = { PYTHONPATH: join(ROOT, 'python'), PYTHONDONTWRITEBYTECODE: '1' };

function readSample(page: string, firstLine: string): string {
  const blocks = parseCodeBlocks(readFileSync(join(ROOT, 'docs', 'test', page), 'utf8'));
  return blocks.find(({ code }) => code.startsWith(firstLine))?.code ?? '';
}

test('--inspect runs a Python function without waiting, and names LocalResource once', async () => {
  const assembly = synthesize((app) => {
    const stack = new Stack(app, 'Shop');
    const handler = ProviderHandler.fromPython(join(aFolder({ 'topic.py': HANDLER }), 'topic.py'));
    const provider = new ResourceProvider(stack, 'Provider', { handler });
    for (const id of ['Orders', 'Sales']) {
      new TypedCustomResource(stack, id, { provider, resourceType: 'Custom::Topic' });
    }
  });
  const server = createServer();
  await listenOnLoopback(server);
  const [, port = ''] = formatAddress(server).split(':');
  await once(server.close(), 'close');

  const { code, stdout } = await runCli(['deploy', assembly, '--python', PYTHON, '--inspect', port]);

  expect(code).toBe(0);
  expect(stdout.match(/--inspect does not apply to Python.*LocalResource/g)).toHaveLength(1);
});

test("the guide's script stops at a breakpoint in the handler", () => {
  const script = readSample('debugging.md', '# debug.py');
  const cwd = aFolder({ 'debug.py': script, 'topic.py': HANDLER.replace('pass', 'breakpoint()\n    pass') });
  const input = 'p request.properties\ncontinue\n';

  const output = execFileSync(PYTHON, ['debug.py'], { cwd, env: ENVIRONMENT, input, encoding: 'utf8' });

  expect(output).toMatch(/topic\.py\(\d\)apply.*'name': 'orders'/s);
});

test("after the lines for conftest.py, the script's client has the emulator's endpoint, and not the shell's key", () => {
  const script = [readSample('unit-tests.md', 'import os'), readSample('debugging.md', '# debug.py')].join('\n');
  // The handler sends no request, because the sample's port is not this test's.
  const topic = `import boto3
client = boto3.client("sns")
print(client.meta.endpoint_url, boto3.Session().get_credentials().access_key)
${HANDLER}`;
  const cwd = aFolder({ 'debug.py': script, 'topic.py': topic });
  const env = { ...ENVIRONMENT, HOME: cwd, AWS_ACCESS_KEY_ID: 'shell', AWS_SECRET_ACCESS_KEY: 'shell' };

  const output = execFileSync(PYTHON, ['debug.py'], { cwd, env, encoding: 'utf8' });

  expect(output).toContain('http://127.0.0.1:4566 test\n');
});
