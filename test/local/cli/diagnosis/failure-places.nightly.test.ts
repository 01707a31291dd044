/** A failure shows where the author's code threw, without `--logs`. */
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { App, aws_lambda as lambda, CustomResource, Stack } from 'aws-cdk-lib';
import { FailurePlaces } from '../../../../local/cli/diagnosis/failure-places';
import { ProviderHandler, ResourceProvider, TypedCustomResource } from '../../../../src';
import { runCli } from '../support/run-cli';

const FILES = {
  'shelf.ts': `import { defineHandler } from 'cdk-custom-resource-kit/runtime';
import { descend } from 'deep';
import { connect } from './database';
export const handler = defineHandler({
  async apply({ properties: { how }, mask }) {
    if (how === 'helper') connect(mask('s3cret-password'));
    if (how === 'package') await (async () => void (await descend(15)))();
    console.log(new Error('This one is harmless.'));
    return { outputs: { invalid: () => 1 } };
  },
});`,
  'database.ts': `export function connect(password: string): void {
  throw new Error('rejected ' + password);
}`,
  'loading.js': `const { defineHandler } = require('cdk-custom-resource-kit/runtime');
if (process.env.AWS_LAMBDA_LOG_GROUP_NAME?.length) process.env.MISSING.trim();
exports.handler = defineHandler({ apply() {} });`,
  'node_modules/deep/index.js': `exports.descend = async (depth) => {
  await null;
  if (depth === 0) throw new Error('too deep');
  await exports.descend(depth - 1);
};`,
};

const INLINE = `const response = require('cfn-response');
exports.handler = (event, context) => {
  try { event.no.member; } catch (error) { console.log(error); response.send(event, context, response.FAILED); }
};`;

describe('in Node.js', () => {
  const folder = mkdtempSync(join(tmpdir(), 'places-'));
  let printed: readonly string[];
  afterAll(() => rmSync(folder, { recursive: true }));

  beforeAll(async () => {
    mkdirSync(join(folder, 'node_modules/deep'), { recursive: true });
    symlinkSync(join(__dirname, '../../../..'), join(folder, 'node_modules/cdk-custom-resource-kit'));
    for (const [name, source] of Object.entries(FILES)) writeFileSync(join(folder, name), source);
    const app = new App();
    const stack = new Stack(app, 'Shop');
    for (const [file, ways] of [
      ['shelf.ts', ['helper', 'package', 'outputs']],
      ['loading.js', ['loading']],
    ] as const) {
      const provider = new ResourceProvider(stack, file, { handler: ProviderHandler.fromEntry(join(folder, file)) });
      for (const how of ways) {
        new TypedCustomResource(stack, how, { provider, resourceType: 'Custom::Shelf', properties: { how } });
      }
    }
    const code = lambda.Code.fromInline(INLINE);
    const inline = new lambda.Function(stack, 'Function', {
      code,
      runtime: lambda.Runtime.NODEJS_22_X,
      handler: 'index.handler',
    });
    new CustomResource(stack, 'inline', { serviceToken: inline.functionArn });
    const { stdout } = await runCli(['deploy', app.synth().directory, '--no-rollback']);
    printed = stdout.split(/\n(?! )/);
  }, 60_000);

  test.each([
    [
      'helper',
      'each own frame, and no secret',
      /rejected \*{3}\n +Thrown at connect \(\S*database.ts:2:9\), from \S+ \(\S*shelf.ts:6:\d+\)\.$/,
    ],
    [
      'package',
      'the call of the package',
      /too deep\n +Thrown at \S*shelf.ts:7:\d+, from \S+ \(\S*shelf.ts:7:\d+\)\.$/,
    ],
    ['outputs', 'no trace that belongs to another error', /unsupported type[^\n]*$/],
    [
      'loading',
      'the source, not the bundle',
      /\(TypeError\)\. The error was thrown while the code was loading\.\n +Thrown at [^,]*loading.js:2:/,
    ],
    [
      'inline',
      'the trace in the log stream that the reason names',
      /\n +Thrown at exports.handler \(index.js:3:\d+\)\.$/,
    ],
  ])('a failure of "%s" shows %s', (logicalId, _, expected) => {
    expect(printed.find((entry) => entry.includes('CREATE_FAILED') && entry.includes(`| ${logicalId} (`))).toMatch(
      expected,
    );
  });
});

describe('in Python', () => {
  const traceback = (file: string) => [
    'Traceback (most recent call last):',
    '  File "/asset/crhelper/resource_helper.py", line 204, in _wrap_function',
    `  File "/asset/${file}", line 9, in create`,
    '    connect("s3cret-password")',
    '  File "/asset/pg8000/core.py", line 3, in connect',
    "KeyError: 'host'",
  ];

  function findPlace(reason: string, logs: Readonly<Record<string, readonly string[]>>): string | undefined {
    const places = new FailurePlaces(() => ({ codePath: '/asset', handler: 'index.handler', runtime: 'python3.13' }));
    const time = new Date();
    for (const [functionName, messages] of Object.entries(logs)) {
      const source = { functionName, logStreamName: `stream of ${functionName}`, stream: 'stdout', time } as const;
      for (const message of messages) places.observe({ ...source, message });
    }
    const resource = { stackName: 'Shop', stackId: 'shop', logicalId: 'Shelf', type: 'Custom::Shelf' };
    return places.find({ ...resource, timestamp: time, status: 'CREATE_FAILED', reason });
  }

  test.each([
    ['line by line', traceback('index.py')],
    ['as JSON', [JSON.stringify({ level: 'ERROR', exception: traceback('index.py').join('\n') })]],
  ])('a traceback that is logged %s gives the frame between those of packages', (_, messages) => {
    expect(findPlace("'host'", { users: messages })).toBe('create (index.py:9)');
  });

  test('if two functions have logged the message, the reason must name one', () => {
    const logs = { users: traceback('users.py'), groups: traceback('groups.py') };

    expect(findPlace("Error: 'host'", logs)).toBeUndefined();
    expect(findPlace("Error: 'host'\n\nLogs: /aws/lambda/users", logs)).toBe('create (users.py:9)');
  });
});
