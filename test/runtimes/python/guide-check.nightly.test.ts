/** The Python handlers of docs/write, deployed with `fromPython`, pass the CLI's check. */
import { copyFileSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { App, CfnOutput, Duration, Stack } from 'aws-cdk-lib';
import { PYTHON } from './support';
import { OutputType, ProviderHandler, ResourceProvider, TypedCustomResource } from '../../../src';
import { parseCodeBlocks } from '../../docs/readme/code-blocks';
import { records, runCli } from '../../local/cli/support/run-cli';

const folder = mkdtempSync(join(tmpdir(), 'python-guide-'));
afterAll(() => rmSync(folder, { recursive: true }));

const BLOCKS = ['python-handlers.md', 'polling.md'].flatMap((page) =>
  parseCodeBlocks(readFileSync(join(__dirname, '../../../docs/write', page), 'utf8')),
);

const CASES = [
  {
    what: 'whose stack chooses the name',
    file: 'topic.py',
    service: 'broker.py',
    output: 'url',
    properties: { name: 'orders', retention_days: 30 },
    examples: [{ retention_days: null }, { name: 'sales' }],
  },
  {
    what: 'whose service assigns IDs',
    file: 'oauth_client.py',
    service: 'oauth.py',
    output: 'client_id',
    properties: { realm: 'shop', name: 'web', scopes: ['read'] },
    examples: [{ scopes: ['read', 'write'] }, { realm: 'blog' }],
  },
  {
    what: 'that is polled',
    file: 'search_index.py',
    service: 'search.py',
    output: 'name',
    properties: { dimension: 256, replicas: 2 },
    examples: [{ replicas: null }, { dimension: 512 }],
  },
];

function synthesize({ file, service, output, properties }: (typeof CASES)[number], root: string): string {
  const code = join(root, 'handler');
  mkdirSync(code);
  writeFileSync(join(code, file), BLOCKS.find((block) => block.code.startsWith(`# ${file}\n`))?.code ?? '');
  copyFileSync(join(__dirname, 'handlers', 'service.py'), join(code, service));
  const app = new App({ outdir: join(root, 'cdk.out') });
  const stack = new Stack(app, 'Guide');
  const handler = ProviderHandler.fromPython(join(code, file));
  const thing = new TypedCustomResource(stack, 'Thing', {
    provider: new ResourceProvider(stack, 'Provider', { handler, totalTimeout: Duration.minutes(45) }),
    resourceType: 'Custom::Thing',
    properties,
    neverShared: file !== 'topic.py', // as each page says
    outputs: { [output]: OutputType.STRING },
  });
  new CfnOutput(stack, 'Output', { value: thing.getAttString(output) });
  return app.synth().directory;
}

test.each(CASES)(
  'the handler $what breaks no rule, and leaves nothing',
  async (sample) => {
    const root = mkdtempSync(join(folder, 'case-'));
    const things = join(root, 'things');
    mkdirSync(things);

    const { code, stdout } = await runCli([
      ...['check', synthesize(sample, root), '--python', PYTHON, '--json', '--env', `FOLDER=${things}`],
      ...['--observe', 'cat "$FOLDER/$PHYSICAL_ID"'],
      ...sample.examples.map((example) => `--example=${JSON.stringify(example)}`),
    ]);

    const passed = expect.arrayContaining(['update', 'rollback', 'failed-update', 'interrupted-create', 'ownership']);
    expect({ code, result: records(stdout).at(-1) }).toMatchObject({ code: 0, result: { broken: [], passed } });
    expect(readdirSync(things)).toEqual([]);
  },
  240_000,
);
