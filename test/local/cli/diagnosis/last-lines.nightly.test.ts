import { writeAssembly } from '../../support/mini-assembly';
import { oneResource } from '../../support/one-resource';
import { records, runCli } from '../support/run-cli';

/** Runs the statements in a Create, and fails it with the default reason. */
const failAfter = (statements: string): string => `exports.handler = (event, context) => {
  const isCreate = event.RequestType === 'Create';
  if (isCreate) { ${statements} }
  require('cfn-response').send(event, context, isCreate && !event.ResourceProperties.Succeeds ? 'FAILED' : 'SUCCESS');
};`;

async function deploy(assembly: string, ...options: readonly string[]): Promise<readonly string[]> {
  const { stdout } = await runCli(['deploy', assembly, ...options]);
  return [...stdout.matchAll(/^[\d:]+ \| Demo-Handler\S+ \| (.*)/gm)].map(([, line = '']) => line);
}

test('a failure whose reason only points to the log shows the last five lines', async () => {
  const code = failAfter("for (let step = 1; step <= 7; step += 1) console.log('step', step);");

  expect(await deploy(oneResource(code))).toEqual([3, 4, 5, 6, 7].map((step) => `INFO\tstep ${step}`));
});

test('the request and the frames of a trace do not crowd out the error', async () => {
  const code = failAfter(
    "console.log(new Error('no name')); console.log(event); console.log(JSON.stringify(event, null, 2));",
  );

  expect(await deploy(oneResource(code))).toEqual(['INFO\tError: no name']);
});

test.each([[[]], [['--json']]])('a signed URL stays masked with the options %j', async (options) => {
  const code = failAfter("console.log('cannot reach', event.ResponseURL);");

  const { stdout } = await runCli(['deploy', oneResource(code), ...options]);

  expect(stdout).toContain('cannot reach');
  expect(stdout).not.toMatch(/Signature=/i);
});

test('with --json, the lines are log records', async () => {
  const { stdout } = await runCli(['deploy', oneResource(failAfter("console.log('no name');")), '--json']);

  expect(records(stdout)).toContainEqual(expect.objectContaining({ record: 'log', message: 'INFO\tno name' }));
});

test('with --logs, no line is shown twice', async () => {
  const lines = await deploy(oneResource(failAfter("console.log('no name');")), '--logs');

  expect(lines.filter((line) => line.includes('no name'))).toHaveLength(1);
});

test("the lines of an earlier request in the same log stream are not taken for the failure's", async () => {
  const ZipFile = failAfter("if (event.ResourceProperties.Succeeds) console.log('all is well');");
  const Properties = {
    Code: { ZipFile },
    Handler: 'index.handler',
    Runtime: 'nodejs22.x',
    ReservedConcurrentExecutions: 1,
  };
  const ServiceToken = { 'Fn::GetAtt': ['Handler', 'Arn'] };
  const Resources = {
    Handler: { Type: 'AWS::Lambda::Function', Properties: { ...Properties, Timeout: 20 } },
    First: { Type: 'Custom::Thing', Properties: { ServiceToken, Succeeds: true } },
    Second: { Type: 'Custom::Thing', Properties: { ServiceToken }, DependsOn: 'First' },
  };

  expect(await deploy(writeAssembly({ stacks: { Demo: { template: { Resources } } } }))).toEqual([]);
});

test('a reason with words of its own gets no lines', async () => {
  const code = failAfter("console.log('details'); context.logStreamName += ' because the name is taken';");

  expect(await deploy(oneResource(code))).toEqual([]);
});
