/** A function's environment refers to secrets with the CDK's tokens. The function runs locally, and the emulator has them. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { PutSecretValueCommand, CreateSecretCommand, SecretsManagerClient } from '@aws-sdk/client-secrets-manager';
import { Duration, SecretValue, Stack } from 'aws-cdk-lib';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { Secret } from 'aws-cdk-lib/aws-secretsmanager';
import { Trigger } from 'aws-cdk-lib/triggers';
import { runCli } from '../../local/cli/support/run-cli';
import { anApp, removeTemporaryFolders, temporaryFolder } from '../../src/support';

const NAME = 'secret-variables/token';
const TOKEN = String.raw`a\b\\c$&"`;

afterAll(removeTemporaryFolders);

test("a function gets the values of the stack's secret and of an imported one", async () => {
  const client = new SecretsManagerClient();
  const { VersionId: versionId } = await client.send(new CreateSecretCommand({ Name: NAME, SecretString: 'first' }));
  await client.send(new PutSecretValueCommand({ SecretId: NAME, SecretString: TOKEN }));
  client.destroy();

  const seen = join(temporaryFolder(), 'seen.json');
  const app = anApp({ outdir: temporaryFolder() });
  const stack = new Stack(app, 'SecretVariables');
  const login = new Secret(stack, 'Login', {
    generateSecretString: { secretStringTemplate: '{"user":"admin"}', generateStringKey: 'password' },
  });
  const read = (key: string): string => login.secretValueFromJson(key).unsafeUnwrap();
  const handler = new lambda.Function(stack, 'Function', {
    runtime: lambda.Runtime.NODEJS_22_X,
    handler: 'index.handler',
    timeout: Duration.seconds(30),
    code: lambda.Code.fromInline(
      "exports.handler = async () => require('fs').writeFileSync(process.env.SEEN, JSON.stringify(process.env));",
    ),
    environment: {
      SEEN: seen,
      LOGIN: `${read('user')}:${read('password')}`,
      BY_NAME: SecretValue.secretsManager(NAME).unsafeUnwrap(),
      BY_PARTIAL_ARN: Secret.fromSecretNameV2(stack, 'Token', NAME).secretValue.unsafeUnwrap(),
      BY_STAGE: SecretValue.secretsManager(NAME, { versionStage: 'AWSPREVIOUS' }).unsafeUnwrap(),
      BY_VERSION: SecretValue.secretsManager(NAME, { versionId }).unsafeUnwrap(),
    },
  });
  new Trigger(stack, 'Run', { handler });

  const { code, stdout } = await runCli([
    'deploy',
    app.synth().directory,
    '--endpoint',
    String(process.env.AWS_ENDPOINT_URL),
  ]);

  expect({ code, stdout }).toEqual({ code: 0, stdout: expect.not.stringContaining('not resolved') });
  expect(JSON.parse(readFileSync(seen, 'utf8'))).toMatchObject({
    LOGIN: expect.stringMatching(/^admin:.{32}$/),
    BY_NAME: TOKEN,
    BY_PARTIAL_ARN: TOKEN,
    BY_STAGE: 'first',
    BY_VERSION: 'first',
  });
});
