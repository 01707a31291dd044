/** A grant gives this library's grantees what it gives a plain function. */
import { Stack } from 'aws-cdk-lib';
import * as dynamodb from 'aws-cdk-lib/aws-dynamodb';
import * as ecr from 'aws-cdk-lib/aws-ecr';
import * as events from 'aws-cdk-lib/aws-events';
import * as iam from 'aws-cdk-lib/aws-iam';
import * as kinesis from 'aws-cdk-lib/aws-kinesis';
import * as kms from 'aws-cdk-lib/aws-kms';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import * as s3 from 'aws-cdk-lib/aws-s3';
import * as secretsmanager from 'aws-cdk-lib/aws-secretsmanager';
import * as sns from 'aws-cdk-lib/aws-sns';
import * as sqs from 'aws-cdk-lib/aws-sqs';
import * as ssm from 'aws-cdk-lib/aws-ssm';
import * as sfn from 'aws-cdk-lib/aws-stepfunctions';
import { aCall, formatPermission, Grantee, listPermissions } from './support';
import { AwsCall, DeployTask, Job, RelayProvider, ResourceProvider, TypedCustomResource } from '../../../src';
import { aFunction } from '../deploy-task/support';
import { aHandler, aProvider, aStack, getResources, removeTemporaryFolders } from '../support';

afterAll(removeTemporaryFolders);

function grantCommonPermissions(stack: Stack, grantees: readonly iam.IGrantable[]): void {
  const bucket = new s3.Bucket(stack, 'Bucket');
  const bus = new events.EventBus(stack, 'Bus');
  const fn = aFunction(stack, 'Invoked');
  const alias = fn.addAlias('live');
  const key = new kms.Key(stack, 'Key');
  const machine = sfn.StateMachine.fromStateMachineName(stack, 'Machine', 'orders');
  const parameter = new ssm.StringParameter(stack, 'Parameter', { stringValue: 'on' });
  const queue = new sqs.Queue(stack, 'Queue');
  const repository = new ecr.Repository(stack, 'Repository');
  const secret = new secretsmanager.Secret(stack, 'Secret');
  const stream = new kinesis.Stream(stack, 'Stream');
  const table = new dynamodb.Table(stack, 'Table', {
    partitionKey: { name: 'id', type: dynamodb.AttributeType.STRING },
  });
  const topic = new sns.Topic(stack, 'Topic');

  for (const grantee of grantees) {
    alias.grantInvoke(grantee);
    bucket.grantReadWrite(grantee);
    bus.grantPutEventsTo(grantee);
    fn.grantInvoke(grantee);
    fn.grantInvokeLatestVersion(grantee);
    fn.grantInvokeUrl(grantee);
    key.grantEncryptDecrypt(grantee);
    machine.grantStartExecution(grantee);
    parameter.grantRead(grantee);
    queue.grantSendMessages(grantee);
    repository.grantPull(grantee);
    secret.grantRead(grantee);
    stream.grantReadWrite(grantee);
    table.grantReadWriteData(grantee);
    topic.grantPublish(grantee);
  }
}

const aRelay = (stack: Stack, id: string): RelayProvider =>
  new RelayProvider(stack, id, { handler: aFunction(stack, `${id}Handler`) });

const aResource = (stack: Stack, id: string, provider: RelayProvider | ResourceProvider): TypedCustomResource =>
  new TypedCustomResource(stack, id, { provider, resourceType: 'Custom::User' });

const onUpdate = { service: 'SQS', action: 'listQueues' };

// Each has its own role, so that none can rely on a grant to another.
test.each<[string, (stack: Stack, id: string) => Grantee]>([
  ['providers', (stack, id) => new ResourceProvider(stack, id, { handler: aHandler() })],
  ["providers' functions", (stack, id) => new ResourceProvider(stack, id, { handler: aHandler() }).handlerFunction],
  ['relays', aRelay],
  ['resources', (stack, id) => aResource(stack, id, aRelay(stack, `${id}Provider`))],
  ['calls', (stack, id) => new AwsCall(stack, id, { onUpdate, resources: ['*'], functionId: id })],
  ['tasks', (stack, id) => new DeployTask(stack, id, { job: Job.fromHandler(aHandler()) })],
])('two %s get every permission that a plain function gets', (_, createGrantee) => {
  const stack = aStack();
  const plain = aFunction(stack, 'Plain');
  const grantees = [createGrantee(stack, 'First'), createGrantee(stack, 'Second')];

  grantCommonPermissions(stack, [plain, ...grantees]);

  const expected = listPermissions(plain);
  expect(new Set(expected.map((permission) => permission.split(':')[0])).size).toBe(12);
  for (const granted of grantees.map(listPermissions)) {
    expect(expected.filter((permission) => !granted.includes(permission))).toEqual([]);
  }
});

test('each resource of one provider waits for its grant to invoke a function', () => {
  const stack = aStack();
  const provider = aProvider(stack);
  const fn = aFunction(stack);
  const users = [aResource(stack, 'Alice', provider), aResource(stack, 'Bob', provider)];

  for (const user of users) fn.grantInvoke(user);

  for (const user of users) {
    expect(listPermissions(user)).toContain(formatPermission(user, 'lambda:InvokeFunction', fn.functionArn));
  }
});

describe("a function that reads its second grantee's output", () => {
  function defineReader(): { stack: Stack; fn: lambda.Function; second: AwsCall } {
    const stack = aStack();
    const second = aCall(stack, 'Second');
    const fn = aFunction(stack, 'Reader', { environment: { TOKEN: second.getAttString('NextToken') } });
    fn.grantInvoke(aCall(stack, 'First'));
    return { stack, fn, second };
  }

  test('forms a cycle with that grant', () => {
    const { stack, fn, second } = defineReader();

    fn.grantInvoke(second);

    expect(() => getResources(stack)).toThrow('dependency cycle');
  });

  test('forms no cycle once that grant is removed', () => {
    expect(() => getResources(defineReader().stack)).not.toThrow();
  });
});
