/** A question gives a reading only for what it asks, and the reading decides its verdict. */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import * as path from 'node:path';
import { ECSClient, RunTaskCommand } from '@aws-sdk/client-ecs';
import { LambdaClient } from '@aws-sdk/client-lambda';
import { SecretsManagerClient } from '@aws-sdk/client-secrets-manager';
import { Stack } from 'aws-cdk-lib';
import { determineLatestNodeRuntime } from 'aws-cdk-lib/aws-lambda';
import { CaseStack } from './acceptance/case-stack';
import { PARTS } from './parts';
import { ProbeStack } from './probe';
import { GAPS, judgeAnswer, type Question } from './question';
import { QUESTIONS } from './questions';
import { formatPins } from './report';
import { SimulatedAccount } from './simulated-account';

afterEach(() => jest.restoreAllMocks());

async function read(id: string, observed: Partial<ProbeStack>): Promise<string | undefined> {
  const account = Object.assign(new SimulatedAccount({}), {
    region: async () => 'eu-west-1',
    wait: async () => undefined,
  });
  const stack = Object.assign(new ProbeStack(account, 'run', id), observed);
  return (await QUESTIONS.find((question) => question.id === id)?.ask(stack, ''))?.reading;
}

describe('a verdict', () => {
  const readings = { new: 'the new code', old: 'the old code' };
  const question: Question = { id: 'code', question: '', readings, refutedBy: ['old'], ask: async () => ({ did: '' }) };

  test.each([
    ['new', 'an account', undefined, 'passed'],
    ['old', 'an account', undefined, 'FAILED'],
    ['another', 'an account', undefined, 'FAILED'],
    [undefined, 'an account', undefined, 'FAILED'],
    [undefined, 'an account', GAPS.express, 'FAILED'],
    [undefined, 'an emulator', undefined, 'FAILED'],
    ['old', 'an emulator', undefined, 'FAILED'],
    [undefined, 'an emulator', GAPS.express, 'not run'],
  ])('for the reading %s from %s, with the gap %s, is %s', (reading, where, emulatorLacks, result) => {
    const verdict = judgeAnswer(
      { ...question, emulatorLacks },
      { did: '', reading },
      { isEmulator: where === 'an emulator' },
    );

    expect(verdict.result).toBe(result);
  });
});

test.each(QUESTIONS)('$id is refuted only by its own readings, and not by what local/ simulates', (question) => {
  expect(Object.keys(question.readings)).toEqual(expect.arrayContaining([...question.refutedBy]));
  expect(question.refutedBy).not.toContain(question.local);
});

test('no two parts have the same stack', () => {
  expect(new Set(PARTS.map(({ id }) => id)).size).toBe(PARTS.length);
});

test('the page of open assumptions lists each question with its refuting readings, or gives a reason', () => {
  const page = readFileSync(path.join(__dirname, '../../docs/internals/open-assumptions.md'), 'utf8');
  const rows = page
    .split('\n')
    .filter((line) => /^\| (?!assumption)/.test(line))
    .map((line) => line.split(' | '));
  const listNames = (cell = '') => cell.match(/(?<=`)[\w-]+(?=`)/g) ?? [];

  const asked = rows.filter(([, , question = '']) => !/^\[not asked\]\(#.+\)$/.test(question));
  const listed = asked.flatMap(([, , ids, refuting]) => listNames(ids).map((id) => [id, listNames(refuting)]));

  expect(asked.filter(([, , ids]) => listNames(ids).length === 0)).toEqual([]);
  expect(Object.fromEntries(listed)).toEqual(Object.fromEntries(QUESTIONS.map(({ id, refutedBy }) => [id, refutedBy])));
});

test('only the answers of probes are recorded, also those that refute the library', () => {
  const verdicts = [
    { id: 'latestAlias', result: 'FAILED', note: '', reading: 'rejected' },
    { id: 'table-rows', result: 'passed', note: '', reading: 'works' },
    { id: 'task-new-id', result: 'passed', note: '', reading: 'accepted' },
  ] as const;

  expect(formatPins(verdicts, 'a run')).toContain("  latestAlias: 'rejected',\n");
  expect(formatPins(verdicts.slice(1), 'a run')).toBeUndefined();
});

test.each([
  [{ text: '', map: {}, list: [] }, 'kept'],
  [{ text: '', map: {} }, 'changed'],
])('empty values that arrive as %j are %s', async (Value, reading) => {
  const probe = async () => ({ Value, statuses: [], received: [], version: '' });

  expect(await read('emptyValues', { probe })).toBe(reading);
});

test.each([
  ['Thing: Invalid service token', 'rejected'],
  ['Role: Rate exceeded', undefined],
])('after "%s", an alias is read as %s', async (failure, reading) => {
  const deploy = async () => ({ StackName: '', CreationTime: new Date(), StackStatus: 'ROLLBACK_COMPLETE' as const });

  expect(await read('latestAlias', { deploy, firstFailure: async () => failure })).toBe(reading);
});

test.each([
  ['{"Value":"no-real-secret"}', 'shown'],
  ['*****', 'masked'],
  ['', undefined],
])('an Output of "%s" after NoEcho is read as %s', async (OutputValue, reading) => {
  const Outputs = [{ OutputKey: 'Thing', OutputValue }];
  const deploy = async () => ({ StackName: '', CreationTime: new Date(), StackStatus: undefined, Outputs });

  expect(await read('noEchoOutputs', { deploy })).toBe(reading);
});

describe('a long ServiceTimeout', () => {
  const deploy = async () => ({ StackName: '', CreationTime: new Date(), StackStatus: undefined });
  const deployed = { deploy, hasCreated: async () => true };

  test.each([
    [7200, 'expires'],
    [14_397, 'lasts'],
    [undefined, undefined],
  ])('with a URL for %s seconds is read as %s', async (urlSeconds, reading) => {
    const probe = async () => ({ urlSeconds, statuses: [], received: [], version: '' });

    expect(await read('longServiceTimeout', { ...deployed, probe })).toBe(reading);
  });

  test.each([
    ['Thing: ServiceTimeout is out of range', 'rejected'],
    ['ValidationError: Template error', 'rejected'],
    ['Thing: Rate exceeded', undefined],
    ['run-longServiceTimeout: no reason', undefined],
  ])('that fails with "%s" is read as %s', async (failure, reading) => {
    const probe = jest.fn().mockRejectedValue(new Error(failure));

    expect(await read('longServiceTimeout', { ...deployed, probe })).toBe(reading);
  });

  test('is not deployed if the function does not respond', async () => {
    const probe = jest.fn();

    const reading = await read('longServiceTimeout', { deploy, hasCreated: async () => false, probe });

    expect(reading).toBeUndefined();
    expect(probe).not.toHaveBeenCalled();
  });
});

test.each([
  [{ status: 'UPDATE_IN_PROGRESS' }, 'unreported'],
  [{ error: 'AccessDenied' }, undefined],
])('a Delete in express mode that has seen %j is read as %s', async (seen, reading) => {
  const Seen = JSON.stringify({ leaving: 'one', ...seen });
  jest.spyOn(ProbeStack.prototype, 'deployTemplate').mockResolvedValue({ Seen });

  expect(await read('cleanupStatusExpress', {})).toBe(reading);
});

test.each([
  ['UPDATE_ROLLBACK_FAILED', "Vendor response doesn't contain Report attribute", 'failed'],
  ['UPDATE_ROLLBACK_FAILED', 'Rate exceeded', undefined],
  ['UPDATE_ROLLBACK_COMPLETE', 'There was no reverse Update', undefined],
] as const)(
  'a rollback that ends in %s after "%s" is read as %s',
  async (StackStatus, ResourceStatusReason, reading) => {
    const deploy = async () => ({ StackName: '', CreationTime: new Date(), StackStatus });
    const events = async () => [
      { StackId: '', StackName: '', EventId: '', Timestamp: new Date(), ResourceStatusReason },
    ];

    expect(await read('rollbackOutputs', { deploy, events })).toBe(reading);
  },
);

test.each([
  [['Plain', 'Deletion'], 'replace'],
  [['Plain', 'Replace'], 'deletion'],
  [['Plain'], 'either'],
  [['Plain', 'Deletion', 'Replace'], 'neither'],
  [[], undefined],
])('a rollback that deletes the new things of %j is read as %s', async (deleted, reading) => {
  const deploy = async () => ({ StackName: '', CreationTime: new Date(), StackStatus: undefined });
  const events: ProbeStack['events'] = async () =>
    ['Plain', 'Deletion', 'Replace'].map((LogicalResourceId) => ({
      StackId: '',
      StackName: '',
      EventId: '',
      Timestamp: new Date(),
      LogicalResourceId,
      PhysicalResourceId: 'two after one',
      ResourceStatus: deleted.some((id) => id === LogicalResourceId) ? 'DELETE_IN_PROGRESS' : 'DELETE_SKIPPED',
    }));

  expect(await read('rollbackRetention', { deploy, events })).toBe(reading);
});

test.each([
  ['task-code-express', 'UPDATE_COMPLETE', ['1', '2'], '', 'new'],
  ['task-code-express', 'UPDATE_COMPLETE', ['1', '1'], '', 'old'],
  ['task-new-id-express', 'UPDATE_FAILED', ['1', '2'], 'Replacement is not supported', 'rejected'],
  ['task-new-id-express', 'UPDATE_FAILED', ['1'], 'Rate exceeded', undefined],
  ['task-permission-express', 'UPDATE_COMPLETE', ['1', '2'], '', 'ready'],
  ['task-permission-express', 'UPDATE_FAILED', ['1'], 'not authorized to perform: s3:PutObject', 'denied'],
  ['task-permission-express', 'UPDATE_FAILED', ['1'], 'Rate exceeded', undefined],
])('%s reads %s with the runs %j and the reason "%s" as %s', async (id, status, runs, reason, reading) => {
  jest.spyOn(CaseStack.prototype, 'synth').mockReturnValue({ directory: '', template: { Resources: {} } });
  const deploy = jest.spyOn(CaseStack.prototype, 'deploy');
  deploy.mockResolvedValueOnce({ status: 'CREATE_COMPLETE' }).mockResolvedValueOnce({ status, reason });
  jest.spyOn(CaseStack.prototype, 'observe').mockResolvedValue(runs);

  expect(await read(id, {})).toBe(reading);
});

describe('a question about Node.js', () => {
  const REJECTED = 'ERR_REQUIRE_ESM';

  test.each([
    [[REJECTED, REJECTED, REJECTED], 'disabled'],
    [[REJECTED, REJECTED, 'loaded'], 'enabled'],
    [['loaded', REJECTED, 'MODULE_NOT_FOUND'], undefined],
  ])('requireEsModules reads the results %j as %s', async (results, reading) => {
    const next = [...results];
    jest
      .spyOn(LambdaClient.prototype, 'send')
      .mockImplementation(async () => ({ Payload: JSON.stringify(next.shift()) }));

    expect(await read('requireEsModules', { deployTemplate: async () => ({}) })).toBe(reading);
  });

  test.each([
    ['--experimental-require-module', 'enabled'],
    ['--no-experimental-require-module', 'disabled'],
  ])('the function of requireEsModules recognizes %s', async (flag, reading) => {
    const deployTemplate = jest.fn().mockResolvedValue({});
    jest.spyOn(LambdaClient.prototype, 'send').mockImplementation(async () => {
      const { ZipFile } = deployTemplate.mock.lastCall[0].Resources.Function.Properties.Code;
      const code = `${ZipFile}\nexports.handler().then((result) => console.log(JSON.stringify(result)));`;
      return { Payload: execFileSync(process.execPath, [flag, '--no-warnings', '--eval', code]) };
    });

    expect(await read('requireEsModules', { deployTemplate })).toBe(reading);
  });

  test("the questions cover aws-cdk-lib's default runtime", () => {
    const { name } = determineLatestNodeRuntime(new Stack(undefined, 'Stack', { env: { region: 'us-east-1' } }));

    const asked = QUESTIONS.filter(({ question }) => question.includes(name)).map(({ id }) => id.replace(/\d+$/, ''));

    expect(asked).toEqual(['crashListeners', 'requireEsModules', 'nodeCertificates', 'wrapperSdk']);
  });
});

describe('a question about another service', () => {
  const deployTemplate = async () => ({});

  /** It only has the subject of the real one for eu-west-1. */
  const ROOT = `-----BEGIN CERTIFICATE-----
MIIBeTCCASugAwIBAgIUHXbKLuApMf0Itf8szfB9D8QgrSgwBQYDK2VwMDIxMDAu
BgNVBAMMJ0FtYXpvbiBSRFMgZXUtd2VzdC0xIFJvb3QgQ0EgUlNBMjA0OCBHMTAe
Fw0yNjEyMjgwNzUyMzRaFw0yNjEyMjkwNzUyMzRaMDIxMDAuBgNVBAMMJ0FtYXpv
biBSRFMgZXUtd2VzdC0xIFJvb3QgQ0EgUlNBMjA0OCBHMTAqMAUGAytlcAMhADli
Pi4972IgIfAu8jMR1S5Be2qnkcp2kyZJoozBMIpmo1MwUTAdBgNVHQ4EFgQUr9eV
fhkTe4QvdujIYeAosJeK8vwwHwYDVR0jBBgwFoAUr9eVfhkTe4QvdujIYeAosJeK
8vwwDwYDVR0TAQH/BAUwAwEB/zAFBgMrZXADQQAbM6rWMqns2Ir/afZX9dLk0CpN
cT9zSeYx3MiA5gmRzZIckXMUzQcoCXtre8Btba0zDWHwsZ/uTp4eJg7I53QM
-----END CERTIFICATE-----`;

  test.each([
    ['nodeCertificates', [ROOT, ROOT, ROOT], 'present'],
    ['nodeCertificates', [ROOT, ROOT, ''], 'missing'],
    ['pythonCertificates', ['', `# a comment\n${ROOT}\n`], 'system'],
    ['pythonCertificates', ['', ''], 'none'],
  ])('%s reads the files of case %# by their certificates', async (id, files, reading) => {
    const next = [...files];
    jest
      .spyOn(LambdaClient.prototype, 'send')
      .mockImplementation(async () => ({ Payload: JSON.stringify(next.shift()) }));

    expect(await read(id, { deployTemplate })).toBe(reading);
  });

  test.each([
    [['rotated'], 'waits'],
    [['first', 'first', 'rotated'], 'races'],
  ])('a secret with the values %j is read as %s', async (values, reading) => {
    const next = [...values];
    jest.spyOn(SecretsManagerClient.prototype, 'send').mockImplementation(async () => ({ SecretString: next.shift() }));

    expect(await read('firstRotation', { deployTemplate })).toBe(reading);
  });

  test.each(['declined', 'started'])('a repeated token that ECS has %s is read as that', async (reading) => {
    const tokens: unknown[] = [];
    jest.spyOn(ECSClient.prototype, 'send').mockImplementation(async (command: unknown) => {
      if (!(command instanceof RunTaskCommand)) return { containerInstanceArns: ['instance'] };
      tokens.push(command.input.clientToken);
      const isDeclined = tokens.length === 1 || (reading === 'declined' && tokens.at(-1) === tokens[0]);
      return { tasks: isDeclined ? [] : [{ taskArn: 'task' }] };
    });

    expect(await read('declinedToken', { deployTemplate })).toBe(reading);
  });
});
