/** What a handler learns from Lambda's API about a local function. */
import { Lambda } from '@aws-sdk/client-lambda';
import { startEmulator } from './support/fake-emulator';
import { writeAssembly } from './support/mini-assembly';
import { LocalCloudFormation } from '../../local';

const ARN = 'arn:aws:lambda:us-east-1:123456789012:function:api';

const DECLARED = {
  FunctionName: 'api',
  Description: 'The API',
  Handler: 'index.handler',
  Role: 'arn:aws:iam::123456789012:role/api',
  Runtime: 'nodejs22.x',
  Environment: { Variables: { STAGE: 'beta' } },
};

async function withApi(test: (lambda: Lambda, forwarded: readonly string[]) => Promise<void>): Promise<void> {
  const Properties = { ...DECLARED, Timeout: '30', Layers: ['arn:layer'], Code: { ZipFile: '' } };
  const template = { Resources: { Api: { Type: 'AWS::Lambda::Function', Properties } } };
  const { url, others } = await startEmulator();
  const cloudFormation = new LocalCloudFormation(writeAssembly({ stacks: { Shop: { template } } }), { emulator: url });
  await cloudFormation.deploy();
  const endpoint = cloudFormation.lambda.findDefinition('api')?.environment.AWS_ENDPOINT_URL_LAMBDA;
  if (endpoint === undefined) throw new Error('The function has no endpoint.');
  const lambda = new Lambda({ endpoint, region: 'us-east-1', credentials: { accessKeyId: 'a', secretAccessKey: 'b' } });
  await test(lambda, others).finally(async () => {
    lambda.destroy();
    await cloudFormation.close();
  });
}

test("a local function is described as its template declares it, without the simulator's variables", async () => {
  await withApi(async (lambda) => {
    const { $metadata: _, ...configuration } = await lambda.getFunctionConfiguration({ FunctionName: 'api' });
    const { Configuration } = await lambda.getFunction({ FunctionName: 'api' });

    expect(configuration).toMatchObject({ ...DECLARED, Timeout: 30, MemorySize: 128, Layers: [{ Arn: 'arn:layer' }] });
    expect(configuration.Environment).toEqual(DECLARED.Environment);
    expect(Configuration).toEqual(configuration);
  });
});

test("a change of a local function fails with the reason, and one of the emulator's functions is forwarded", async () => {
  await withApi(async (lambda, forwarded) => {
    const change = async (FunctionName: string) =>
      lambda.updateFunctionConfiguration({ FunctionName, Description: `about ${FunctionName}` });

    await expect(change('api')).rejects.toMatchObject({
      name: 'ResourceNotFoundException',
      message: expect.stringContaining(
        'exists only in the simulator, where only Invoke, GetFunction and GetFunctionConfiguration work',
      ),
    });
    // The fake's response is not Lambda's.
    await change('other').catch(() => undefined);

    expect(forwarded.filter((body) => body.includes('about'))).toEqual(['{"Description":"about other"}']);
  });
});

test.each<[string, (lambda: Lambda) => Promise<unknown>]>([
  ['TagResource', async (lambda) => lambda.tagResource({ Resource: ARN, Tags: { tenant: 'blue' } })],
  ['ListTags', async (lambda) => lambda.listTags({ Resource: ARN })],
  ['CreateEventSourceMapping', async (lambda) => lambda.createEventSourceMapping({ FunctionName: 'api' })],
])('%s, whose path does not begin with the function, also fails with the reason', async (_, call) => {
  await withApi(async (lambda) => {
    await expect(call(lambda)).rejects.toThrow('exists only in the simulator');
  });
});

test("CreateFunction is forwarded, even with a local function's name in its body", async () => {
  await withApi(async (lambda, forwarded) => {
    // The fake's response is not Lambda's.
    await lambda.createFunction({ FunctionName: 'api', Role: 'created', Code: {} }).catch(() => undefined);

    expect(forwarded.filter((body) => body.includes('"Role":"created"'))).toHaveLength(1);
  });
});
