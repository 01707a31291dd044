import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { writeAssembly } from '../../support/mini-assembly';
import { records, runCli } from '../support/run-cli';

const Resources = { Queue: { Type: 'AWS::SQS::Queue' } };
const named = { Parameters: { Name: { Type: 'String' } }, Resources, Outputs: { Name: { Value: { Ref: 'Name' } } } };

function anApp(last: unknown = named): string {
  return writeAssembly({
    stacks: {
      First: { template: { Resources } },
      Second: { template: named, dependencies: ['First'] },
      Third: { template: last, dependencies: ['Second'], displayName: 'Stage/Third' },
    },
  });
}

async function deploy(app: string, parameters: readonly string[], ...others: readonly string[]) {
  return runCli(['deploy', app, '--json', ...parameters.flatMap((each) => ['--parameters', each]), ...others]);
}

test('a parameter goes to every stack that declares it, unless a stack has its own value', async () => {
  const { code, stdout } = await deploy(anApp(), ['Stage/Third:Name=own', 'Name=a:b=c']);

  expect(code).toBe(0);
  expect(records(stdout).flatMap(({ outputs }) => outputs ?? [])).toEqual([{}, { Name: 'a:b=c' }, { Name: 'own' }]);
});

test('stacks keep the parameters of their last deployment', async () => {
  const state = join(mkdtempSync(join(tmpdir(), 'parameters-')), 'local.json');
  await deploy(anApp(), ['Name=x'], '--state', state);

  expect((await deploy(anApp(), [], '--state', state)).code).toBe(0);
});

test.each([
  ['is missing', ['Second:Name=x'], 'Third: Parameters: [Name] must have values. Pass --parameters Third:NAME=VALUE.'],
  [
    'is in no stack',
    ['Name=x', 'Nmae=x'],
    '[Nmae] do not exist in the template. The selected stacks have [Second:Name,',
  ],
  ['is not in its stack', ['Name=x', 'First:Name=x'], '[First:Name] do not exist'],
])('if a parameter %s, no stack is touched, and the exit code is 2', async (_, parameters, message) => {
  expect(await deploy(anApp(), parameters)).toEqual({ code: 2, stdout: '', stderr: expect.stringContaining(message) });
});

test('if a template is rejected after another stack was deployed, the exit code is 1', async () => {
  const invalid = { Resources: { Queue: { Type: 'AWS::SQS::Queue', DependsOn: 'Nothing' } } };

  expect(await deploy(anApp(invalid), ['Name=x'])).toEqual({
    code: 1,
    stdout: expect.stringContaining('CREATE_COMPLETE'),
    stderr: expect.stringContaining('Nothing'),
  });
});
