/** An app that has installed only this package and its peers deploys at the first try, and is told what would run more. */
import { exec } from 'node:child_process';
import { copyFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { promisify } from 'node:util';
import { CloudWatchLogs } from '@aws-sdk/client-cloudwatch-logs';
import { GetBucketNotificationConfigurationCommand, HeadBucketCommand, PutObjectCommand } from '@aws-sdk/client-s3';
import { s3 } from './support/emulator';
import { installClients } from './support/sdk-clients';
import { formatAddress, listenOnLoopback } from '../../../local/shared/loopback';
import { oneResource } from '../../local/support/one-resource';

const ROOT = join(__dirname, '../../..');
const app = mkdtempSync(join(tmpdir(), 'first-try-'));

/** Runs a command in the app, with its virtual environment activated. */
async function run(command: string): Promise<string> {
  const env = { ...process.env, PATH: `${join(app, '.venv/bin')}${delimiter}${process.env.PATH}`, APP: app, ROOT };
  const { stdout } = await promisify(exec)(command, { cwd: app, env }).catch((error: Error & { stdout: string }) => {
    throw new Error(`${error.message}\n${error.stdout}`);
  });
  return stdout;
}

const runCli = async (command: string): Promise<string> =>
  run(
    `npx --no cdk-custom-resource-kit ${command} cdk.out --state local.json --endpoint "$AWS_ENDPOINT_URL" --python .venv/bin/python`,
  );

const listStandIns = (output: string): string[] =>
  [...output.matchAll(/\| (Custom::\w+) .*\n +here: Using a stand-in/g)].map(([, type = '']) => type).sort();

const findOutput = (output: string, name: string): string =>
  new RegExp(`^FirstTry.${name} = (.*)$`, 'm').exec(output)?.[1] ?? '';

beforeAll(async () => {
  writeFileSync(join(app, 'package.json'), '{ "private": true }');
  copyFileSync(join(__dirname, 'apps/first-try.cjs'), join(app, 'app.cjs'));
  await run('cd "$ROOT" && npm pack --ignore-scripts --silent --pack-destination "$APP"');
  // npm links these folders, which takes less time than unpacking the peers again.
  const peers = '"$ROOT/node_modules/aws-cdk-lib" "$ROOT/node_modules/constructs"';
  await Promise.all([run(`npm install ./*.tgz ${peers}`), run('python3 -m venv .venv')]);
  await run('node app.cjs');
});
afterAll(() => rmSync(app, { recursive: true }));

test('helpers without their clients are stand-ins, and run after destroy and the hinted commands', async () => {
  const first = await runCli('deploy');

  expect(first).toContain('FirstTry: CREATE_COMPLETE');
  expect(first).toMatch(/CREATE_COMPLETE +\| Custom::DeployTask /);
  expect(listStandIns(first)).toEqual([
    'Custom::CDKBucketDeployment',
    'Custom::LogRetention',
    'Custom::S3AutoDeleteObjects',
    'Custom::S3BucketNotifications',
    'Custom::VpcRestrictDefaultSG',
  ]);
  const hint = first.slice(first.lastIndexOf('hint:'));
  const commands = hint.match(/(?<=^ {2}).*/gm) ?? [];
  expect(hint).toContain('run destroy first');
  expect(commands).toEqual([
    'npm install --save-dev @aws-sdk/client-cloudwatch-logs @aws-sdk/client-ec2 @aws-sdk/client-s3',
    'pip install boto3',
  ]);

  expect(await runCli('destroy')).toContain('FirstTry: DELETE_COMPLETE');
  await Promise.all(commands.map(run));
  const second = await runCli('deploy');

  expect(listStandIns(second)).toEqual(['Custom::CDKBucketDeployment']);
  expect(second).not.toContain('install');
  const Bucket = findOutput(second, 'Bucket');
  const logGroupNamePrefix = `/aws/lambda/${findOutput(second, 'Function')}`;
  const { logGroups } = await new CloudWatchLogs().describeLogGroups({ logGroupNamePrefix });
  expect(logGroups).toMatchObject([{ retentionInDays: 7 }]);
  expect(await s3.send(new GetBucketNotificationConfigurationCommand({ Bucket }))).toHaveProperty(
    'EventBridgeConfiguration',
  );

  await s3.send(new PutObjectCommand({ Bucket, Key: 'upload', Body: 'data' }));
  expect(await runCli('destroy')).toContain('FirstTry: DELETE_COMPLETE');
  await expect(s3.send(new HeadBucketCommand({ Bucket }))).rejects.toMatchObject({ name: 'NotFound' });
});

test.each([
  [
    'nodejs22.x',
    "exports.handler = () => new (require('@aws-sdk/client-service-catalog').ServiceCatalog)().listPortfolios();",
  ],
  ['python3.13', 'import boto3\ndef handler(event, context):\n    boto3.client("servicecatalog").list_portfolios()'],
])(
  'in %s, a service that the emulator lacks is named, with the variable that reaches another server',
  async (Runtime, ZipFile) => {
    await installClients(app, ['service-catalog']);
    await run('pip install boto3');
    writeFileSync(join(app, 'event.json'), '{}');
    // The emulator's first response for such a service takes several seconds.
    const assembly = oneResource(ZipFile, { Runtime, Timeout: 120, MemorySize: 512 });
    const invoke = `npx --no cdk-custom-resource-kit invoke "${assembly}" Demo Handler --event event.json --endpoint "$AWS_ENDPOINT_URL" --python .venv/bin/python`;
    const server = createServer((request, response) => request.resume().on('end', () => response.end('{}')));
    await listenOnLoopback(server);

    const output = await run(`${invoke} || true`);
    const variable = 'AWS_ENDPOINT_URL_SERVICE_CATALOG';

    expect(output).toMatch(
      new RegExp(`The emulator does not support the service service-catalog.* pass --env ${variable}=URL`),
    );
    await run(`${invoke} --env ${variable}=http://${formatAddress(server)}`).finally(() => server.close());
  },
);

test('a Python without pip has the module and the command after the hinted command', async () => {
  const code = 'import pip, cfnresponse\ndef handler(e, c):\n    cfnresponse.send(e, c, "SUCCESS", {"Sent": "yes"})';
  const assembly = oneResource(code, { Runtime: 'python3.13' });
  const deploy = `npx --no cdk-custom-resource-kit deploy "${assembly}" --python bare/bin/python`;
  await run('python3 -m venv --without-pip bare');

  const [, command] = /To use it locally, run (python .*)\./.exec(await run(`${deploy} || true`)) ?? [];
  await run(`bare/bin/${command}`);

  expect(await run(deploy)).toContain('Demo.Sent = yes');
  expect(await run('bare/bin/pip --version')).toContain('bare');
});
