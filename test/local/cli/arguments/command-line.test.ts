import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseCommandLine } from '../../../../local/cli/arguments/command-line';
import { COMMANDS } from '../../../../local/cli/arguments/options';
import { UsageError } from '../../../../local/cli/usage-error';

const FOLDER = mkdtempSync(join(tmpdir(), 'command-line-'));
const NO_COMMAND =
  'The first argument must be one of: deploy, destroy, rollback, continue-update-rollback, list, check, invoke.';
afterAll(() => rmSync(FOLDER, { recursive: true }));

function captureUsageError(words: readonly string[]): string {
  try {
    return `accepted: ${JSON.stringify(parseCommandLine(words))}`;
  } catch (error) {
    return error instanceof UsageError ? error.message : `not a UsageError: ${String(error)}`;
  }
}

describe('a usage error gives the cause and the fix', () => {
  test.each<[string, readonly string[], string]>([
    ['no command', [], NO_COMMAND],
    ...['0', '65536', '1e3', '0.0.0.0:9229'].map((port): [string, string[], string] => [
      `the port ${port}`,
      ['deploy', 'cdk.out', '--inspect', port],
      `--inspect must be a port from 1 to 65535, such as 9229. Got "${port}".`,
    ]),
    [
      '--inspect with --timeout',
      ['deploy', 'cdk.out', '--inspect', '9229', '--timeout', '20'],
      '--timeout would fail a request that is paused by --inspect. Remove one of them.',
    ],
    ['an unknown command', ['synth'], NO_COMMAND],
    ['a name from Object.prototype', ['toString'], NO_COMMAND],
    ['an option before the command', ['--state', 'x', 'list'], NO_COMMAND],
    ['no assembly', ['deploy'], "missing required argument 'cdk.out'"],
    [
      'one argument too many',
      ['destroy', 'cdk.out', 'A', 'B', '--state', 'x'],
      "too many arguments for 'destroy'. Expected 2 arguments but got 3.",
    ],
    ['an unknown option', ['deploy', 'cdk.out', '--wait'], "unknown option '--wait'"],
    ['an option of another command', ['deploy', 'cdk.out', '--event', 'x'], "unknown option '--event'"],
    ['an option of the program', ['deploy', 'cdk.out', '--version'], "unknown option '--version'"],
    ['an unknown short option', ['deploy', 'cdk.out', '-x'], "unknown option '-x'"],
    ['a missing value', ['deploy', 'cdk.out', '--region'], "option '--region <NAME>' argument missing"],
    [
      'an option instead of a value',
      ['deploy', 'cdk.out', '--region', '--json'],
      "option '--region <NAME>' argument missing",
    ],
    ['an empty value', ['deploy', 'cdk.out', '--region='], "option '--region <NAME>' argument missing"],
    ['a value for a flag', ['deploy', 'cdk.out', '--json=yes'], "option '--json' takes no argument"],
    [
      'an option twice',
      ['deploy', 'cdk.out', '--region', 'eu-west-1', '--region', 'eu-west-2'],
      '--region appears twice. Pass it only once.',
    ],
    [
      'a variable without "=", which is not repeated because it may be a secret',
      ['deploy', 'cdk.out', '--env', 's3cret'],
      '--env must have the form NAME=VALUE. For an empty value, write "NAME=".',
    ],
    [
      'a variable without a name',
      ['deploy', 'cdk.out', '--env', '=x'],
      '--env requires a name that consists of letters, digits and underscores. Got "".',
    ],
    [
      'a variable twice',
      ['deploy', 'cdk.out', '--env', 'A=1', '--env', 'A=2'],
      '--env sets A twice. Set it only once.',
    ],
    [
      'a variable that Lambda reserves',
      ['deploy', 'cdk.out', '--env', 'AWS_LAMBDA_FUNCTION_NAME=x'],
      '--env cannot set AWS_LAMBDA_FUNCTION_NAME, because Lambda reserves that name.',
    ],
    [
      'a parameter with a bad name',
      ['deploy', 'cdk.out', '--parameters', 'My-Size=1'],
      '--parameters requires a name that consists of letters and digits. Got "My-Size".',
    ],
    [
      'an endpoint without a scheme',
      ['deploy', 'cdk.out', '--endpoint', 'localhost:4566'],
      '--endpoint must be a URL that starts with http:// or https://. Got "localhost:4566".',
    ],
    [
      'two endpoints',
      ['deploy', 'cdk.out', '--endpoint', 'http://a', '--env', 'AWS_ENDPOINT_URL=http://b'],
      '--endpoint conflicts with --env AWS_ENDPOINT_URL. Pass only one of them.',
    ],
    [
      'an invalid region',
      ['deploy', 'cdk.out', '--region', 'Ireland'],
      '--region must be the name of a region, such as eu-west-1. Got "Ireland".',
    ],
    ['an invalid account', ['deploy', 'cdk.out', '--account', '42'], '--account must have 12 digits. Got "42".'],
    [
      'an invalid timeout',
      ['deploy', 'cdk.out', '--timeout', '2m'],
      '--timeout must be a whole number of seconds from 1 to 3600. Got "2m".',
    ],
    [
      'a Node.js that does not exist',
      ['deploy', 'cdk.out', '--node', '/no/node'],
      '--node must be the path of a Node.js executable, but "/no/node" cannot be run.',
    ],
    [
      'a program that is not Python',
      ['deploy', 'cdk.out', '--python', '/bin/echo'],
      '--python must be the path of a Python executable, but "/bin/echo" does not print a Python version for --version.',
    ],
    [
      'a program that is not Node.js',
      ['deploy', 'cdk.out', '--node', '/bin/echo'],
      '--node must be the path of a Node.js executable, but "/bin/echo" does not print a Node.js version for --version.',
    ],
    [
      'a report that is not HTML',
      ['deploy', 'cdk.out', '--report', 'out.pdf'],
      '--report must be a file whose name ends in .html. Got "out.pdf".',
    ],
    [
      'a report in a missing folder',
      ['deploy', 'cdk.out', '--report', join(FOLDER, 'no', 'r.html')],
      `--report is in the folder "${join(FOLDER, 'no')}", which does not exist. Create the folder first.`,
    ],
    [
      'resources to retain without a state file',
      ['destroy', 'cdk.out', '--retain-resources', 'Thing'],
      "required option '--state <FILE>' not specified",
    ],
    [
      'no resource to retain',
      ['destroy', 'cdk.out', '--retain-resources', '--state', 'x'],
      "option '--retain-resources <ID...>' argument missing",
    ],
    [
      'a rollback that is both forced and turned off',
      ['deploy', 'cdk.out', '--force-rollback', '--no-rollback'],
      '--force-rollback cannot be combined with --no-rollback. Remove one of them.',
    ],
    [
      'a rollback without a state file',
      ['continue-update-rollback', 'cdk.out'],
      "required option '--state <FILE>' not specified",
    ],
    ['no event', ['invoke', 'cdk.out', 'Demo', 'Provider'], "required option '--event <FILE>' not specified"],
    [
      'a second variable without its option, whose value is not repeated',
      ['deploy', 'cdk.out', '--env', 'A=1', 'B=hunter2'],
      'Each NAME=VALUE needs its own option, as in --env A=1 --env B=2.',
    ],
    ['no file to list', ['list'], "required option '--state <FILE>' not specified"],
    ['no logical ID', ['invoke', 'cdk.out', 'Demo', '--event', '-'], "missing required argument 'logical-id'"],
  ])('%s', (_, words, message) => {
    expect(captureUsageError(words)).toBe(message);
  });
});

test.each([
  'deploy cdk.out --tokn=SECRET',
  'deploy cdk.out --tokn:SECRET',
  'deploy cdk.out --tokn SECRET',
  'deploy cdk.out Demo --tokn SECRET',
  'deploy cdk.out -xSECRET',
  'deploy cdk.out --json=SECRET',
  'deploy cdk.out --state --tokn=SECRET',
  'deploy cdk.out Demo --env A=1 B=SECRET',
  '--tokn=SECRET deploy cdk.out',
  'TOKEN=SECRET deploy cdk.out',
])('the error for "%s" does not repeat the value', (line) => {
  const parse = () => parseCommandLine(line.split(' '));

  expect(parse).toThrow(UsageError);
  expect(parse).not.toThrow('SECRET');
});

describe('an option with one value is rejected if it appears twice', () => {
  const handler = join(FOLDER, 'handler.py');
  beforeAll(() => writeFileSync(handler, ''));

  const valid: Readonly<Record<string, readonly string[]>> = {
    'continue-update-rollback': ['cdk.out', '--state', 'x'],
    destroy: ['cdk.out', '--state', 'x'],
    rollback: ['cdk.out', '--state', 'x'],
    list: [],
    check: [handler],
    invoke: ['cdk.out', 'Demo', 'Provider', '--event', '-'],
  };
  const cases = COMMANDS.flatMap(([command, , , options]) =>
    Object.entries(options)
      .filter(([flags, description]) => /\w>$/.test(flags) && !description.endsWith('Repeatable.'))
      .map(([flags]) => [command, flags.replace(/ .*/, '')] as const),
  );

  test.each(cases)('%s %s', (command, flag) => {
    const words = [command, ...(valid[command] ?? ['cdk.out']), flag, 'a', `${flag}=b`];

    expect(captureUsageError(words)).toBe(`${flag} appears twice. Pass it only once.`);
  });
});

test('a value may start with one dash, and after "=" with two', () => {
  expect(parseCommandLine(['check', 'cdk.out', '--ignore', '-a', '--ignore=--b'])).toMatchObject({
    ignore: ['-a', '--b'],
  });
});

test.each([
  ['destroy', '--retain-resources', 'retainResources'],
  ['continue-update-rollback', '--resources-to-skip', 'resourcesToSkip'],
])('in %s %s=A B, B is not the stack', (command, flag, field) => {
  const line = parseCommandLine([command, 'cdk.out', '--state', 'x', `${flag}=A`, 'B']);

  expect(line).toMatchObject({ stack: undefined, [field]: ['A', 'B'] });
});

test('a list takes every argument up to the next option, and may be repeated', () => {
  expect(
    parseCommandLine([
      'destroy',
      'cdk.out',
      'Demo',
      '--retain-resources',
      'A',
      'B',
      '--state',
      join(FOLDER, 's.json'),
      '--retain-resources=C',
    ]),
  ).toMatchObject({
    command: 'destroy',
    assembly: 'cdk.out',
    stack: 'Demo',
    retainResources: ['A', 'B', 'C'],
  });
  expect(
    parseCommandLine([
      'continue-update-rollback',
      '--resources-to-skip',
      'A',
      'Nested-1.B',
      '--state',
      join(FOLDER, 's.json'),
      'cdk.out',
    ]),
  ).toMatchObject({
    command: 'continue-update-rollback',
    assembly: 'cdk.out',
    stack: undefined,
    resourcesToSkip: ['A', 'Nested-1.B'],
  });
  expect(parseCommandLine(['destroy', 'cdk.out', '--state', 'x'])).toMatchObject({ retainResources: [] });
});

test('deploy accepts all its options, before, between and after its arguments', () => {
  expect(
    parseCommandLine([
      'deploy',
      '--env',
      'A=1',
      'cdk.out',
      '--env=B=x=y',
      '--env',
      'C=',
      'Demo',
      '--endpoint',
      'http://localhost:4566',
      '--parameters',
      'Size=big',
      '--region',
      'us-gov-west-1',
      '--account',
      '111122223333',
      '--node',
      process.execPath,
      '--timeout',
      '90',
      '--install-sdk',
      '--verbose',
      '--logs',
      '--json',
      '--report',
      join(FOLDER, 'r.HTML'),
    ]),
  ).toEqual({
    command: 'deploy',
    assembly: 'cdk.out',
    installsSdk: true,
    stack: 'Demo',
    rollback: true,
    forceRollback: false,
    settings: {
      region: 'us-gov-west-1',
      accountId: '111122223333',
      emulator: 'http://localhost:4566',
      longestWaitSeconds: 90,
      updateUnchanged: false,
      standIns: [],
      vpcRoutes: true,
      installsForHelpers: true,
      strict: false,
      deliverTwice: false,
      lambda: {
        environment: { A: '1', B: 'x=y', C: '', AWS_ENDPOINT_URL: 'http://localhost:4566' },
        node: process.execPath,
      },
    },
    parameters: { Size: 'big' },
    watch: false,
    verbose: true,
    logs: true,
    json: true,
    report: join(FOLDER, 'r.HTML'),
  });
});

test('options have defaults', () => {
  expect(parseCommandLine(['destroy', 'cdk.out', '--state', 'x'])).toEqual({
    command: 'destroy',
    state: 'x',
    assembly: 'cdk.out',
    installsSdk: false,
    settings: {
      lambda: { environment: {} },
      installsForHelpers: false,
      strict: false,
      deliverTwice: false,
      vpcRoutes: true,
    },
    verbose: false,
    logs: false,
    json: false,
    retainResources: [],
  });
});

test('invoke reads its event from standard input or a file', () => {
  const file = join(FOLDER, 'event.json');
  writeFileSync(file, '{}');

  expect(parseCommandLine(['invoke', 'cdk.out', 'Demo', 'Provider', '--event', '-'])).toMatchObject({
    stack: 'Demo',
    logicalId: 'Provider',
    event: '-',
  });
  expect(parseCommandLine(['invoke', 'cdk.out', 'Demo', 'Provider', '--event', file])).toMatchObject({ event: file });
});

test.each<[readonly string[], string]>([
  [['--help'], '[options] [command]'],
  [['-h'], '[options] [command]'],
  [['help'], '[options] [command]'],
  [['help', 'list'], 'list [options]'],
  [['deploy', '--help'], 'deploy [options]'],
  [['invoke', '-h'], 'invoke [options]'],
])('%j asks for the help', (words, usage) => {
  const output = expect.stringContaining(`Usage: cdk-custom-resource-kit ${usage}`);

  expect(parseCommandLine(words)).toEqual({ command: 'print', output });
});

test.each([[['check']], [['list', '--state', 'x']]])('%j rejects --inspect', (words) => {
  expect(captureUsageError([...words, '--inspect', '9229'])).toBe("unknown option '--inspect'");
});
