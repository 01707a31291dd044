/** What a handler learns from Lambda's API about a local function. */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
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

function writeApi(others: object = {}): string {
  const Properties = { ...DECLARED, Timeout: '30', Layers: ['arn:layer'], Code: { ZipFile: '' }, ...others };
  const template = { Resources: { Api: { Type: 'AWS::Lambda::Function', Properties } } };
  return writeAssembly({ stacks: { Shop: { template } } });
}

function createClient({ lambda }: LocalCloudFormation): Lambda {
  const endpoint = lambda.findDefinition('api')?.environment.AWS_ENDPOINT_URL_LAMBDA;
  if (endpoint === undefined) throw new Error('The function has no endpoint.');
  return new Lambda({ endpoint, region: 'us-east-1', credentials: { accessKeyId: 'a', secretAccessKey: 'b' } });
}

async function withApi(test: (lambda: Lambda, forwarded: readonly string[]) => Promise<void>): Promise<void> {
  const { url, others } = await startEmulator();
  const cloudFormation = new LocalCloudFormation(writeApi(), { emulator: url });
  await cloudFormation.deploy();
  const lambda = createClient(cloudFormation);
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
        'exists only in the simulator, where only Invoke, GetFunction, GetFunctionConfiguration and ListTags work',
      ),
    });
    // The fake's response is not Lambda's.
    await change('other').catch(() => undefined);

    expect(forwarded.filter((body) => body.includes('about'))).toEqual(['{"Description":"about other"}']);
  });
});

test.each<[string, (lambda: Lambda) => Promise<unknown>]>([
  ['TagResource', async (lambda) => lambda.tagResource({ Resource: ARN, Tags: { tenant: 'blue' } })],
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

// `TestLambdaTag` in https://github.com/localstack/localstack/blob/main/tests/aws/services/lambda_/test_lambda_api.py
describe('ListTags', () => {
  const opened: LocalCloudFormation[] = [];
  afterEach(async () => Promise.all(opened.splice(0).map(async (each) => each.close())));

  async function deploy(assembly: string): Promise<LocalCloudFormation> {
    const cloudFormation = new LocalCloudFormation(assembly);
    opened.push(cloudFormation);
    await cloudFormation.deploy();
    return cloudFormation;
  }

  async function listTags(cloudFormation: LocalCloudFormation, Resource = ARN): Promise<unknown> {
    const lambda = createClient(cloudFormation);
    const { Tags } = await lambda.listTags({ Resource }).finally(() => lambda.destroy());
    return Tags;
  }

  test("returns the template's tags as strings, and follows an update", async () => {
    const Tags = [{ Key: 'stack', Value: { Ref: 'AWS::StackName' } }, { Key: 'tier', Value: 1 }, { Key: 'flag' }];
    const cloudFormation = await deploy(writeApi({ Tags }));
    expect(await listTags(cloudFormation)).toEqual({ stack: 'Shop', tier: '1', flag: '' });

    await cloudFormation.deploy('Shop', { assembly: writeApi() });
    expect(await listTags(cloudFormation)).toEqual({});
  });

  test('returns the tags of a function from a saved state', async () => {
    const file = join(mkdtempSync(join(tmpdir(), 'state-')), 'local.json');
    const saved = await deploy(writeApi({ Tags: [{ Key: 'tenant', Value: 'blue' }] }));
    await saved.save(file);

    const loaded = await LocalCloudFormation.load(file);
    opened.push(loaded);

    expect(await listTags(loaded)).toEqual({ tenant: 'blue' });
  });

  test('fails for a function that does not exist', async () => {
    const cloudFormation = await deploy(writeApi());

    await expect(listTags(cloudFormation, `${ARN}-other`)).rejects.toMatchObject({ name: 'ResourceNotFoundException' });
  });
});
