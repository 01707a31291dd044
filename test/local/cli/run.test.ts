/**
 * Wrong usage, and files that cannot be used: exit code 2, what is wrong on the standard error, nothing on
 * the standard output.
 */
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { anApp } from './support/app';
import { runCli, runProcess } from './support/run-cli';
import { writeAssembly } from '../support/mini-assembly';

const EMPTY = mkdtempSync(join(tmpdir(), 'empty-'));

test('wrong usage ends the process with 2', async () => {
  expect(await runProcess(['deploy'])).toEqual({
    code: 2,
    stdout: '',
    stderr:
      'cdk-custom-resource-kit: expected deploy <cdk.out> [stack], got no arguments\nsee npx cdk-custom-resource-kit deploy --help\n',
  });
});

test('a folder without an assembly ends the process with 2', async () => {
  expect(await runCli(['deploy', EMPTY])).toEqual({
    code: 2,
    stdout: '',
    stderr:
      `cdk-custom-resource-kit: ${EMPTY}: cannot be read as a cloud assembly: assembly: "${EMPTY}" holds no manifest.json; ` +
      'give the folder that cdk synth writes\nsee npx cdk-custom-resource-kit --help\n',
  });
});

test('a manifest that is no JSON is named', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'broken-'));
  writeFileSync(join(folder, 'manifest.json'), '{');

  const { code, stderr } = await runCli(['deploy', folder]);

  expect(code).toBe(2);
  expect(stderr).toContain(`cdk-custom-resource-kit: ${folder}: cannot be read as a cloud assembly: `);
});

describe('what names nothing is answered with what there is', () => {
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

  test.each<[string, readonly string[], string]>([
    ['a stack', ['deploy', app, 'Other'], `${app}: stackName: the assembly has no stack "Other", it holds [Demo]`],
    [
      'no stack of several',
      ['continue-update-rollback', two, '--state', two],
      `${two}: stackName: the assembly holds several stacks, name one of [A, B]`,
    ],
    [
      'a custom resource',
      ['invoke', app, 'Demo', 'Thing', '--event', '-'],
      'logical id: expected a function that Demo holds, one of [Other, Provider], got "Thing"',
    ],
    [
      'a member of every object',
      ['invoke', app, 'Demo', 'toString', '--event', '-'],
      'logical id: expected a function that Demo holds, one of [Other, Provider], got "toString"',
    ],
    [
      'a function that a condition leaves out',
      ['invoke', absent, 'Demo', 'Provider', '--event', '-'],
      'logical id: expected a function that Demo holds, one of [], got "Provider"',
    ],
    [
      'a file',
      ['invoke', app, 'Demo', 'Provider', '--event', '/no/event.json'],
      '--event: "/no/event.json" cannot be read; give a file that holds the event as JSON, or - for the standard input',
    ],
    [
      'an unknown parameter',
      ['deploy', app, '--parameters', 'Colour=red'],
      'Parameters: [Colour] do not exist in the template',
    ],
  ])('%s', async (_, words, message) => {
    const { code, stdout, stderr } = await runCli(words, { stdin: '{}' });

    expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
    expect(stderr.split('\n')[0]).toBe(`cdk-custom-resource-kit: ${message}`);
  });
});

test('deploy without a name deploys all stacks, each after those that it depends on', async () => {
  const template = { Resources: { Queue: { Type: 'AWS::SQS::Queue' } } };
  const app = writeAssembly({ stacks: { Consumer: { template, dependencies: ['Producer'] }, Producer: { template } } });

  const { code, stdout } = await runCli(['deploy', app]);

  expect(code).toBe(0);
  expect(stdout.match(/^[A-Z]\w+: .*$/gm)).toEqual([
    'Producer: CREATE_COMPLETE, complete',
    'Consumer: CREATE_COMPLETE, complete',
  ]);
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
  expect(stdout.match(/^\w+: .*$/gm)).toEqual([
    'Consumer: DELETE_COMPLETE, complete',
    'Producer: DELETE_COMPLETE, complete',
  ]);
});

test('a template that only AWS can complete is refused before anything is touched', async () => {
  const template = {
    Transform: ['AWS::LanguageExtensions', 'NobodysMacro'],
    Resources: { Queue: { Type: 'AWS::SQS::Queue' } },
  };

  const { code, stdout, stderr } = await runCli(['deploy', writeAssembly({ stacks: { Demo: { template } } })]);

  expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
  expect(stderr).toBe('cdk-custom-resource-kit: Demo.template.json: the transform NobodysMacro does not run here\n');
});

test('an event that is no JSON is not repeated: it may hold secrets', async () => {
  const { code, stderr } = await runCli(['invoke', anApp(), 'Demo', 'Provider', '--event', '-'], { stdin: 's3cret' });

  expect(code).toBe(2);
  expect(stderr).toBe(
    'cdk-custom-resource-kit: --event: the standard input holds no JSON; write one JSON value\nsee npx cdk-custom-resource-kit invoke --help\n',
  );
});

describe('help', () => {
  test('lists the commands and the exit codes', async () => {
    const { code, stdout, stderr } = await runCli(['--help']);

    expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
    for (const usage of [
      'deploy <cdk.out> [stack]',
      'destroy <cdk.out> [stack]',
      'continue-update-rollback <cdk.out> [stack] --state FILE',
      'invoke <cdk.out> <stack> <logical id> --event FILE',
    ]) {
      expect(stdout).toContain(`\n  ${usage} `);
    }
    expect(stdout).toContain('\nExit codes:\n  0  complete\n  1  the stack failed');
  });

  test('of a command lists every option that it takes, and no other', async () => {
    const { stdout } = await runCli(['destroy', '--help']);
    const options = [...stdout.matchAll(/^ {2}--([a-z-]+)/gm)].map(([, name]) => name);
    expect(options).toEqual([
      'retain-resources',
      'state',
      'endpoint',
      'env',
      'region',
      'account',
      'node',
      'python',
      'timeout',
      'strict',
      'verbose',
      'logs',
      'report',
      'json',
      'help',
    ]);
  });

  test('no line is wider than a terminal that is split in two', async () => {
    const texts = await Promise.all(
      ['deploy', 'destroy', 'continue-update-rollback', 'invoke'].map(
        async (command) => (await runCli([command, '--help'])).stdout,
      ),
    );
    expect(texts.flatMap((text) => text.split('\n')).filter((line) => line.length > 110)).toEqual([]);
  });
});

test('--version prints the version of the package', async () => {
  const manifest: { version: string } = JSON.parse(
    readFileSync(join(__dirname, '..', '..', '..', 'package.json'), 'utf8'),
  );
  expect(await runCli(['--version'])).toEqual({ code: 0, stdout: `${manifest.version}\n`, stderr: '' });
});
