/** A secret without its token gets no mark, and a job's version would have a copy of it. */
import { CfnParameter, Fn, NestedStack, Stack, Stage } from 'aws-cdk-lib';
import { CfnAccessKey } from 'aws-cdk-lib/aws-iam';
import { Bucket } from 'aws-cdk-lib/aws-s3';
import * as kit from '../../../src';
import { acknowledge } from '../../support/acknowledge';
import { aFunction, theTask } from '../deploy-task/support';
import { aProvider, aStack, removeTemporaryFolders, theOne } from '../support';

afterAll(removeTemporaryFolders);

type Use = (stack: Stack, value: string) => void;

const inProperty: Use = (stack, key) =>
  new kit.TypedCustomResource(stack, 'Hook', {
    provider: aProvider(stack),
    resourceType: 'Custom::Hook',
    properties: { key },
  });
const inCall: Use = (stack, Value) =>
  new kit.AwsCall(stack, 'Call', {
    resources: ['*'],
    onUpdate: { service: 'SSM', action: 'putParameter', parameters: { Name: 'pin', Value, Overwrite: true } },
  });
const inEnvironment: Use = (stack, KEY) =>
  new kit.DeployTask(stack, 'Task', { job: kit.Job.lambdaFunction(aFunction(stack, 'Fn', { environment: { KEY } })) });
const inPayload: Use = (stack, key) =>
  new kit.DeployTask(stack, 'Task', { job: kit.Job.lambdaFunction(aFunction(stack), { payload: { key } }) });

function declareSecrets(stack: Stack): CfnParameter {
  new CfnAccessKey(stack, 'Key', { userName: 'mailer' });
  new CfnParameter(stack, 'Host');
  return new CfnParameter(stack, 'Pin', { noEcho: true });
}

function listErrors(stack: Stack): string[] {
  Stage.of(stack)?.synth();
  const entries = stack.node.findAll().flatMap(({ node }) => node.metadata);
  return entries.filter(({ type }) => type === 'aws:cdk:error').map(({ data }) => String(data));
}

describe.each<[string, Use]>([
  ['a property', inProperty],
  ["a call's parameter", inCall],
  ["a job's environment", inEnvironment],
  ["a job's payload", inPayload],
])('in %s', (_, use) => {
  test.each([
    ['Fn.ref', 'Pin', Fn.ref('Pin')],
    ['Fn.sub', 'Pin', Fn.sub('amqp://shop:${Pin}@${Host}')],
    ['a variable of Fn.sub', 'Pin', Fn.sub('amqp://shop:${pin}@${Host}', { pin: Fn.ref('Pin') })],
    ['Fn.getAtt', 'Key.SecretAccessKey', Fn.getAtt('Key', 'SecretAccessKey').toString()],
    ['an attribute in Fn.sub', 'Key.SecretAccessKey', Fn.base64(Fn.sub('${Key}:${Key.SecretAccessKey}'))],
  ])('a secret through %s is an error', (_name, secret, value) => {
    const stack = aStack();
    declareSecrets(stack);
    use(stack, value);

    expect(listErrors(stack)).toEqual([expect.stringMatching(`secret ${secret} by its logical ID.*unmaskedProperty`)]);
  });

  test('other names, and text that only looks like a secret, are no error', () => {
    const stack = aStack();
    declareSecrets(stack);
    use(stack, `echo \${Pin} ${Fn.ref('Key')} ${Fn.sub('${!Pin} ${Host} ${AWS::Region}')}`);

    expect(listErrors(stack)).toEqual([]);
  });
});

test("a logical ID counts in the resource's own stack", () => {
  const stack = aStack();
  const [open, secret] = [new NestedStack(stack, 'Open'), new NestedStack(stack, 'Secret')];
  declareSecrets(stack);
  new CfnParameter(open, 'Pin');
  declareSecrets(secret);
  for (const nested of [open, secret]) inEnvironment(nested, Fn.ref('Pin'));

  expect([open, secret].map((nested) => listErrors(nested).length)).toEqual([0, 1]);
});

test('an object in S3 may have one, because its errors show no content', () => {
  const stack = aStack();
  declareSecrets(stack);
  const source = kit.ObjectSource.string(Fn.ref('Pin'));
  new kit.BucketObject(stack, 'Object', { bucket: new Bucket(stack, 'Bucket'), key: 'pin', source });

  expect(listErrors(stack)).toEqual([]);
});

describe('with the token as a variable of Fn.sub', () => {
  const aUrl = (stack: Stack): string =>
    Fn.sub('amqp://shop:${Pin}@${Host}', { Pin: declareSecrets(stack).valueAsString });

  test('the property is marked', () => {
    const stack = aStack();
    inProperty(stack, aUrl(stack));

    expect(listErrors(stack)).toEqual([]);
    expect(theOne(stack, 'Custom::Hook')[1].PropertyTypes).toBe('{"key":"secret"}');
  });

  test("the job's version has no secret", () => {
    const stack = aStack();
    acknowledge(stack, 'codeChangeNotDetected');
    inEnvironment(stack, aUrl(stack));

    expect(listErrors(stack)).toEqual([]);
    expect(theTask(stack)[1].version).toMatch(/^[\da-f]{64}$/);
  });
});
