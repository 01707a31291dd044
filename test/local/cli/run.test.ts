/** Invalid arguments and files. The CLI exits with 2, and prints the error to standard error only. */
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { anApp } from './support/app';
import { runCli, runProcess } from './support/run-cli';
import { COMMANDS } from '../../../local/cli/arguments/options';
import { writeAssembly } from '../support/mini-assembly';

const EMPTY = mkdtempSync(join(tmpdir(), 'empty-'));

test('a usage error exits with 2', async () => {
  expect(await runProcess(['deploy'])).toEqual({
    code: 2,
    stdout: '',
    stderr:
      "cdk-custom-resource-kit: missing required argument 'cdk.out'\nFor usage, run npx cdk-custom-resource-kit deploy --help\n",
  });
});

test('a folder without an assembly exits with 2', async () => {
  expect(await runCli(['deploy', EMPTY])).toEqual({
    code: 2,
    stdout: '',
    stderr: expect.stringMatching(/manifest\.json.*\nFor usage, run npx cdk-custom-resource-kit --help\n$/),
  });
});

test('an assembly with an invalid manifest is named in the error', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'broken-'));
  writeFileSync(join(folder, 'manifest.json'), '{');

  const { code, stderr } = await runCli(['deploy', folder]);

  expect(code).toBe(2);
  expect(stderr).toContain(`cdk-custom-resource-kit: Cannot read the cloud assembly ${folder}: `);
});

describe('an unknown name is rejected, and the error lists the alternatives', () => {
  const app = anApp();
  const two = writeAssembly({
    stacks: { A: { template: { Resources: {} } }, B: { template: { Resources: {} } } },
  });
  const absent = writeAssembly({
    stacks: {
      Demo: {
        template: {
          Parameters: { With: { Type: 'String', Default: 'no' } },
          Conditions: { Wanted: { 'Fn::Equals': [{ Ref: 'With' }, 'yes'] } },
          Resources: {
            Provider: {
              Type: 'AWS::Lambda::Function',
              Condition: 'Wanted',
              Properties: { Code: { ZipFile: '' }, Handler: 'index.handler', Runtime: 'nodejs22.x' },
            },
          },
        },
      },
    },
  });

  test.each<[string, readonly string[], string | RegExp]>([
    ['a stack', ['deploy', app, 'Other'], /"Other".*\[Demo\]/],
    ['no stack of several', ['continue-update-rollback', two, '--state', two], '[A, B]'],
    [
      'a custom resource',
      ['invoke', app, 'Demo', 'Thing', '--event', '-'],
      'Demo has no function with the logical ID "Thing". Its functions are [Other, Provider].',
    ],
    [
      'a name from Object.prototype',
      ['invoke', app, 'Demo', 'toString', '--event', '-'],
      /"toString".*\[Other, Provider\]/,
    ],
    [
      'a function that a condition leaves out',
      ['invoke', absent, 'Demo', 'Provider', '--event', '-'],
      /"Provider".*\[\]/,
    ],
    [
      'a file',
      ['invoke', app, 'Demo', 'Provider', '--event', '/no/event.json'],
      '--event: Cannot read "/no/event.json". Pass a JSON file, or - to read standard input.',
    ],
    [
      'an unknown parameter',
      ['deploy', app, '--parameters', 'Colour=red'],
      'Parameters: [Colour] do not exist in the template',
    ],
  ])('%s', async (_, words, message) => {
    const { code, stdout, stderr } = await runCli(words, { stdin: '{}' });

    expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
    expect(stderr.split('\n')[0]).toMatch(message);
  });
});

test('deploy without a name deploys all stacks, each after those that it depends on', async () => {
  const template = { Resources: { Queue: { Type: 'AWS::SQS::Queue' } } };
  const app = writeAssembly({ stacks: { Consumer: { template, dependencies: ['Producer'] }, Producer: { template } } });

  const { code, stdout } = await runCli(['deploy', app]);

  expect(code).toBe(0);
  expect(stdout.match(/^[A-Z]\w+: .*$/gm)).toEqual(['Producer: CREATE_COMPLETE', 'Consumer: CREATE_COMPLETE']);
});

test('destroy without a name deletes all stacks, each before those that it depends on', async () => {
  const template = {
    Resources: { Queue: { Type: 'AWS::SQS::Queue' } },
    Outputs: { Name: { Value: { Ref: 'Queue' }, Export: { Name: 'queue' } } },
  };
  const consumer = {
    Resources: { Queue: { Type: 'AWS::SQS::Queue', Properties: { Name: { 'Fn::ImportValue': 'queue' } } } },
  };
  const app = writeAssembly({
    stacks: { Consumer: { template: consumer, dependencies: ['Producer'] }, Producer: { template } },
  });
  const state = join(app, 'state.json');
  await runCli(['deploy', app, '--state', state]);

  const { code, stdout } = await runCli(['destroy', app, '--state', state]);

  expect(code).toBe(0);
  expect(stdout.match(/^\w+: .*$/gm)).toEqual(['Consumer: DELETE_COMPLETE', 'Producer: DELETE_COMPLETE']);
});

test('a template with a macro is rejected before anything changes', async () => {
  const template = {
    Transform: ['AWS::LanguageExtensions', 'UnknownMacro'],
    Resources: { Queue: { Type: 'AWS::SQS::Queue' } },
  };

  const { code, stdout, stderr } = await runCli(['deploy', writeAssembly({ stacks: { Demo: { template } } })]);

  expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
  expect(stderr).toMatch(/^cdk-custom-resource-kit: .*Demo\.template\.json.*UnknownMacro.*\n$/);
});

describe('a template with the SAM transform', () => {
  const deploy = async (Transform: readonly string[], types: readonly string[], ...options: readonly string[]) => {
    const template = { Transform, Resources: Object.fromEntries(types.map((Type, index) => [`R${index}`, { Type }])) };
    return runCli(['deploy', writeAssembly({ stacks: { Demo: { template } } }), ...options]);
  };
  const SAM = 'AWS::Serverless-2016-10-31';
  const APPLICATION = 'AWS::Serverless::Application';

  test('deploys its applications as named stand-ins, which --strict fails', async () => {
    const { code, stdout } = await deploy([SAM], [APPLICATION, 'AWS::SQS::Queue']);

    expect(code).toBe(0);
    expect(stdout).toMatch(/R0 .*\n +here: Using a stand-in. SAM applications/);
    expect((await deploy([SAM], [APPLICATION], '--strict')).code).toBe(1);
  });

  test.each([
    ['another resource of SAM', [SAM], [APPLICATION, 'AWS::Serverless::Function'], SAM],
    ['no application', [SAM], ['AWS::SQS::Queue'], SAM],
    ['another transform', [SAM, 'Count'], [APPLICATION], 'Count'],
  ])('is rejected if it has %s', async (_, transforms, types, name) => {
    const { code, stderr } = await deploy(transforms, types);

    expect(code).toBe(2);
    expect(stderr).toContain(`The transform ${name} cannot run locally.`);
  });
});

test('an event that is not JSON is not printed, because it may contain secrets', async () => {
  const { code, stderr } = await runCli(['invoke', anApp(), 'Demo', 'Provider', '--event', '-'], { stdin: 's3cret' });

  expect(code).toBe(2);
  expect(stderr).toBe(
    "cdk-custom-resource-kit: --event: Standard input is not valid JSON (Unexpected token 's'). Provide a single JSON value.\nFor usage, run npx cdk-custom-resource-kit invoke --help\n",
  );
});

describe('help', () => {
  test('lists the commands and the exit codes', async () => {
    const { code, stdout, stderr } = await runCli(['--help']);

    expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
    for (const usage of [
      'deploy [options] <cdk.out> [stack]',
      'destroy [options] <cdk.out> [stack]',
      'continue-update-rollback [options] <cdk.out> [stack]',
      'invoke [options] <cdk.out> <stack> <logical-id>',
    ]) {
      expect(stdout).toContain(`\n  ${usage} `);
    }
    expect(stdout).toContain('\nExit codes:\n  0    The command succeeded.\n  1    A stack failed');
  });

  test('for a command lists exactly the options that it accepts', async () => {
    const { stdout } = await runCli(['destroy', '--help']);
    const options = [...stdout.matchAll(/^ {2}(?:-h, )?--([a-z-]+)/gm)].map(([, name]) => name);
    expect(options).toEqual([
      'retain-resources',
      'state',
      'endpoint',
      'env',
      'region',
      'account',
      'node',
      'python',
      'install-sdk',
      'inspect',
      'timeout',
      'strict',
      'deliver-twice',
      'verbose',
      'logs',
      'report',
      'json',
      'help',
    ]);
  });

  test.each([
    ['deploy', /\bcheck\b|invoked/],
    ['destroy', /\bcheck\b|invoked|Without it|roll|creat/],
    ['rollback', /\bcheck\b|invoked|Without it/],
    ['continue-update-rollback', /\bcheck\b|invoked|Without it/],
    ['list', /\bcheck\b|invoked|Without it|failed/],
    ['invoke', /\bcheck\b|rolled back|forgotten/],
    ['check', /state file|invoked|rolled back/],
  ])('for %s has no option that matches %s, which belongs to another command', async (command, foreign) => {
    const { stdout } = await runCli([command, '--help']);

    const [options, exitCodes] = stdout.split('\nExit codes:\n');
    expect(exitCodes).toMatch(/^ {2}0 /);
    expect(options).not.toMatch(foreign);
  });

  test('has no line wider than 110 columns', async () => {
    const helps = await Promise.all(COMMANDS.map(async ([command]) => (await runCli([command, '--help'])).stdout));
    expect(helps.flatMap((help) => help.split('\n')).filter((line) => line.length > 110)).toEqual([]);
  });
});

test('--version prints the version of the package', async () => {
  const manifest: { version: string } = JSON.parse(
    readFileSync(join(__dirname, '..', '..', '..', 'package.json'), 'utf8'),
  );
  expect(await runCli(['--version'])).toEqual({ code: 0, stdout: `${manifest.version}\n`, stderr: '' });
});
