/**
 * References to secrets in a function's environment. AWS resolves them in a resource's properties:
 * `test_resolve_secretsmanager` and `test_resolve_secretsmanager_with_backslashes` in
 * https://github.com/localstack/localstack/blob/main/tests/aws/services/cloudformation/test_template_engine.py
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { records, runCli } from './cli/support/run-cli';
import { oneResource } from './support/one-resource';
import { toRecord, tryParseJson } from '../../local/shared/json';
import { formatAddress, listenOnLoopback } from '../../local/shared/loopback';
import { removeTemporaryFolders, temporaryFolder } from '../src/support';

const ARN = 'arn:aws:secretsmanager:eu-west-1:123456789012:secret:login-a1B2c3';
const PASSWORD = String.raw`hunter2\n\\"$&$1$$`;
const LOGIN = JSON.stringify({ user: 'admin', password: PASSWORD, port: 5432, empty: '' });

/** By Region, ID and version. */
const secrets = new Map<string, string>();
let reads = 0;

const emulator = createServer(async (request, response) => {
  const { SecretId, VersionStage = 'AWSCURRENT', VersionId } = toRecord(tryParseJson(await text(request)));
  if (request.headers['x-amz-target'] !== 'secretsmanager.GetSecretValue') return void response.end();

  reads += 1;
  const region = request.headers.authorization?.split('/')[2];
  const SecretString = secrets.get(`${region} ${SecretId} ${VersionId ?? VersionStage}`);
  if (SecretString === undefined) response.writeHead(400).end('{ "__type": "ResourceNotFoundException" }');
  else response.end(JSON.stringify({ SecretString }));
});

beforeAll(async () => listenOnLoopback(emulator));
beforeEach(() => {
  reads = 0;
  secrets.set('us-east-1 login AWSCURRENT', LOGIN);
  secrets.set('us-east-1 login AWSPREVIOUS', '{ "user": "previous" }');
  secrets.set('us-east-1 login version-1', '{ "user": "first" }');
  secrets.set(`eu-west-1 ${ARN} AWSCURRENT`, '{ "user": "remote" }');
  secrets.set('us-east-1 plain AWSCURRENT', 'hunter2');
  secrets.set('us-east-1 null AWSCURRENT', 'hunter2\0');
});
afterAll(() => {
  emulator.close().closeAllConnections();
  removeTemporaryFolders();
});

const refer = (segments: string): string => `{{resolve:secretsmanager:${segments}}}`;
const withEmulator = (): string[] => ['--endpoint', `http://${formatAddress(emulator)}`];
const listReasons = (stdout: string): unknown[] =>
  records(stdout).flatMap(({ record, reason }) => (record === 'event' ? [reason] : []));

/** The function writes its environment to a file. */
function anApp(variables: Readonly<Record<string, string>>) {
  const SEEN = join(temporaryFolder(), 'seen.json');
  const code = `exports.handler = (event, context) => {
    require('fs').writeFileSync(process.env.SEEN, JSON.stringify(process.env));
    if (event.ResponseURL) require('cfn-response').send(event, context, 'SUCCESS', { Sent: 'yes' }, 'id');
  };`;
  const app = oneResource(code, { Environment: { Variables: { ...variables, SEEN } } });
  return { app, readSeen: (): unknown => JSON.parse(readFileSync(SEEN, 'utf8')) };
}

test('each form of a reference is resolved, and the value arrives unchanged', async () => {
  const { app, readSeen } = anApp({
    WHOLE: refer('login'),
    EMPTY_SEGMENTS: refer('login::::'),
    KEY: refer('login:SecretString:password::'),
    NUMBER: refer('login:SecretString:port'),
    EMPTY: refer('login:SecretString:empty'),
    STAGE: refer('login:SecretString:user:AWSPREVIOUS'),
    VERSION: refer('login:SecretString:user::version-1'),
    BY_ARN: refer(`${ARN}:SecretString:user::`),
    SEVERAL: `{"url":"${refer('login:SecretString:user')}:${refer('login:SecretString:password')}@db","n":${refer('login:SecretString:port')}}`,
  });

  const { stdout } = await runCli(['deploy', app, ...withEmulator()]);

  expect(stdout).not.toContain('not resolved');
  expect(readSeen()).toMatchObject({
    WHOLE: LOGIN,
    EMPTY_SEGMENTS: LOGIN,
    KEY: PASSWORD,
    NUMBER: '5432',
    EMPTY: '',
    STAGE: 'previous',
    VERSION: 'first',
    BY_ARN: 'remote',
    SEVERAL: `{"url":"admin:${PASSWORD}@db","n":5432}`,
  });
});

test('the value is in neither the output, the state file nor the report, and a later command reads it again', async () => {
  const { app, readSeen } = anApp({ TOKEN: refer('plain') });
  const state = join(temporaryFolder(), 'local.json');
  const report = join(temporaryFolder(), 'report.html');
  const words = [app, ...withEmulator(), '--state', state, '--logs'];

  const { stdout, stderr } = await runCli(['deploy', ...words, '--json', '--report', report]);
  expect(readSeen()).toMatchObject({ TOKEN: 'hunter2' });
  expect(stdout + stderr + readFileSync(state, 'utf8') + readFileSync(report, 'utf8')).not.toContain('hunter2');

  secrets.set('us-east-1 plain AWSCURRENT', 'rotated');
  await runCli(['destroy', ...words]);
  expect(readSeen()).toMatchObject({ TOKEN: 'rotated' });
});

test('an event names each variable that cannot be resolved, which keeps its reference', async () => {
  const causes = [
    ['NO_SECRET', 'other', 'The emulator has no secret "other" with a string in the version AWSCURRENT.'],
    ['NO_STAGE', 'plain:::NEXT', 'The emulator has no secret "plain" with a string in the version NEXT.'],
    ['NO_KEY', 'login:SecretString:toString', 'The secret "login" has no JSON key "toString".'],
    ['NO_JSON', 'plain:SecretString:0', 'The secret "plain" has no JSON key "0".'],
    ['BINARY', 'plain:SecretBinary', 'Only SecretString can follow the secret\'s ID, got "SecretBinary".'],
    ['NULL', 'null', 'Its value has a null character.'],
  ] as const;
  const variables = Object.fromEntries(causes.map(([name, segments]) => [name, refer(segments)]));
  const { app, readSeen } = anApp({ ...variables, TOKEN: refer('plain') });

  const { code, stdout } = await runCli(['deploy', app, ...withEmulator(), '--json']);

  expect(code).toBe(0);
  for (const [name, , cause] of causes) {
    expect(listReasons(stdout)).toContain(
      `here: The secret in the variable ${name} is not resolved. ${cause} To set it, pass --env ${name}=VALUE.`,
    );
  }
  expect(stdout.match(/is not resolved/g)).toHaveLength(causes.length);
  expect(stdout).not.toContain('hunter2');
  expect(readSeen()).toMatchObject({ ...variables, TOKEN: 'hunter2' });
});

test('without an emulator, an event names the variable, and --env sets it', async () => {
  const { app, readSeen } = anApp({ TOKEN: refer('plain') });

  const without = await runCli(['deploy', app, '--json']);
  const fixed = await runCli(['deploy', app, '--env', 'TOKEN=mine']);

  expect(listReasons(without.stdout)).toContainEqual(
    expect.stringMatching(/variable TOKEN is not resolved.*--endpoint/),
  );
  expect(fixed.stdout).not.toContain('not resolved');
  expect(readSeen()).toMatchObject({ TOKEN: 'mine' });
});

test('the secret of a variable that --env sets is not read', async () => {
  const { app, readSeen } = anApp({ TOKEN: refer('plain') });

  await runCli(['deploy', app, ...withEmulator(), '--env', 'TOKEN=mine']);

  expect(readSeen()).toMatchObject({ TOKEN: 'mine' });
  expect(reads).toBe(0);
});

test('a secret that is gone when a later command starts the function is named in the output', async () => {
  const { app } = anApp({ TOKEN: refer('plain') });
  const words = [app, ...withEmulator(), '--state', join(temporaryFolder(), 'local.json')];
  await runCli(['deploy', ...words]);

  secrets.clear();

  expect((await runCli(['destroy', ...words])).stdout).toContain('The secret in the variable TOKEN is not resolved.');
});

test('invoke reads from --endpoint without a state file, and names what it cannot read', async () => {
  const { app, readSeen } = anApp({ TOKEN: refer('plain'), OTHER: refer('other') });
  const event = join(temporaryFolder(), 'event.json');
  writeFileSync(event, '{}');

  const { stdout } = await runCli(['invoke', app, 'Demo', 'Handler', '--event', event, ...withEmulator()]);

  expect(stdout).toContain('The secret in the variable OTHER is not resolved.');
  expect(readSeen()).toMatchObject({ TOKEN: 'hunter2' });
});
