/** What docs/test/debugging.md and `--inspect` advise for a Python handler. */
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { Stack } from 'aws-cdk-lib';
import { PYTHON } from './support';
import { formatAddress, listenOnLoopback } from '../../local/loopback';
import { ProviderHandler, ResourceProvider, TypedCustomResource } from '../../src';
import { synthesize } from '../examples/support';
import { runCli } from '../local/cli/support/run-cli';
import { parseCodeBlocks } from '../readme/code-blocks';
import { aFolder, removeTemporaryFolders } from '../src/support';

afterAll(removeTemporaryFolders);

const ROOT = join(__dirname, '..', '..');
const HANDLER = `from custom_resource_kit import Handler
handler = Handler()
@handler.apply
def apply(request):
    pass`;

test('--inspect runs a Python function without waiting, and names LocalResource once', async () => {
  const assembly = synthesize((app) => {
    const stack = new Stack(app, 'Shop');
    const handler = ProviderHandler.fromPython(join(aFolder({ 'topic.py': HANDLER }), 'topic.py'));
    const provider = new ResourceProvider(stack, 'Provider', { handler });
    for (const id of ['Orders', 'Sales'])
      new TypedCustomResource(stack, id, { provider, resourceType: 'Custom::Topic' });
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
  const blocks = parseCodeBlocks(readFileSync(join(ROOT, 'docs', 'test', 'debugging.md'), 'utf8'));
  const script = blocks.find(({ language }) => language === 'py')?.code ?? '';
  const cwd = aFolder({ 'debug.py': script, 'topic.py': HANDLER.replace('pass', 'breakpoint()\n    pass') });
  const env = { PYTHONPATH: join(ROOT, 'python'), PYTHONDONTWRITEBYTECODE: '1' };
  const input = 'p request.properties\ncontinue\n';

  const output = execFileSync(PYTHON, ['debug.py'], { cwd, env, input, encoding: 'utf8' });

  expect(output).toMatch(/topic\.py\(\d\)apply.*'name': 'orders'/s);
});
