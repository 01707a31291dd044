/** Which secrets the function of a job may read and decrypt. */
import * as path from 'path';
import { Stack } from 'aws-cdk-lib';
import * as ec2 from 'aws-cdk-lib/aws-ec2';
import * as kms from 'aws-cdk-lib/aws-kms';
import * as rds from 'aws-cdk-lib/aws-rds';
import { ISecret, Secret } from 'aws-cdk-lib/aws-secretsmanager';
import { toRecord } from '../../../lambda/shared/values';
import { DeployTask, HandlerJobOptions, Job, JobDatabase, ProviderHandler } from '../../../src';
import { listDeployedPolicies } from '../composition/iam-rules';
import { aFolder, anApp, removeTemporaryFolders } from '../support';

afterAll(removeTemporaryFolders);

const PREFIX = 'arn:aws:secretsmanager:eu-west-1:111111111111:secret:';
const KEY_ARN = 'arn:aws:kms:eu-west-1:111111111111:key/1';

/** Secrets Manager appends a hyphen and six random characters to the name. */
const toArn = (name: string): string => `${PREFIX}${name}-Ab12Cd`;
const NAMES = ['shop', 'shop2', 'shop-admin', 'shop-backup', 'shop/admin', 'workshop'];

/** Lists the names of the secrets that a statement's patterns match, as IAM reads `*` and `?`. */
function listMatched(patterns: unknown): string[] {
  const sources = [patterns].flat().map((pattern) => String(pattern).replace(/\?/g, '.').replace(/\*/g, '.*'));
  return NAMES.filter((name) => new RegExp(`^(${sources.join('|')})$`).test(toArn(name)));
}

/** Synthesizes a job, and lists the statements that allow an action. */
function listStatements(action: string, createOptions: (stack: Stack) => HandlerJobOptions): Record<string, any>[] {
  const app = anApp();
  const stack = new Stack(app, 'Stack', { env: { account: '111111111111', region: 'eu-west-1' } });
  const folder = aFolder({ 'migrate.js': 'exports.handler = async () => {};' });
  const handler = ProviderHandler.fromEntry(path.join(folder, 'migrate.js'));
  new DeployTask(stack, 'Task', { job: Job.fromHandler(handler, createOptions(stack)) });

  return listDeployedPolicies(app)
    .flatMap(({ document }) => toRecord(document).Statement)
    .map(toRecord)
    .filter(({ Action }) => [Action].flat().includes(action));
}

function asDatabase(stack: Stack, secret: ISecret): HandlerJobOptions {
  const vpc = new ec2.Vpc(stack, 'Vpc', { maxAzs: 2, restrictDefaultSecurityGroup: false });
  const instance = new rds.DatabaseInstance(stack, 'Database', { engine: rds.DatabaseInstanceEngine.POSTGRES, vpc });
  return { vpc, database: JobDatabase.fromInstance(instance, { secret }) };
}

describe.each([
  ['database', asDatabase],
  ['secretArns', (_: Stack, secret: ISecret) => ({ secretArns: { KEY: secret } })],
])('with %s, a job may read its secret, but none with a longer name', (_option, createOptions) => {
  test.each([
    ['name', (stack: Stack) => Secret.fromSecretNameV2(stack, 'Secret', 'shop')],
    ['partial ARN', (stack: Stack) => Secret.fromSecretPartialArn(stack, 'Secret', `${PREFIX}shop`)],
    ['complete ARN', (stack: Stack) => Secret.fromSecretCompleteArn(stack, 'Secret', toArn('shop'))],
  ])('if it is imported by its %s', (_, importSecret) => {
    const statements = listStatements('secretsmanager:GetSecretValue', (stack) =>
      createOptions(stack, importSecret(stack)),
    );

    expect(statements.flatMap(({ Resource }) => listMatched(Resource))).toEqual(['shop']);
  });
});

test.each([
  ['ARN', (stack: Stack) => kms.Key.fromKeyArn(stack, 'Key', KEY_ARN), KEY_ARN],
  ['alias', (stack: Stack) => kms.Alias.fromAliasName(stack, 'Key', 'alias/shop'), '*'],
])("a key that is given by its %s decrypts the database's secret, but none with a longer name", (_, importKey, key) => {
  const statements = listStatements('kms:Decrypt', (stack) => {
    const attributes = { secretPartialArn: `${PREFIX}shop`, encryptionKey: importKey(stack) };
    return asDatabase(stack, Secret.fromSecretAttributes(stack, 'Secret', attributes));
  });

  expect(statements).toMatchObject([{ Resource: key }]);
  expect(listMatched(statements[0]?.Condition.StringLike['kms:EncryptionContext:SecretARN'])).toEqual(['shop']);
});
