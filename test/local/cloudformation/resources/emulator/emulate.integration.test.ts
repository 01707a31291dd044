/** What an emulator does not really do is named. test/emulators/ordinary-stack has the same rules on real emulators. */
import { LocalCloudFormation, LocalCloudFormationOptions, StackResult } from '../../../../../local';
import { aShop, Provide, startEmulator } from '../../../support/fake-emulator';
import { writeAssembly } from '../../../support/mini-assembly';

const TABLE = 'AWS::DynamoDB::Table';

const opened: LocalCloudFormation[] = [];
afterEach(async () => Promise.all(opened.splice(0).map(async (cloudFormation) => cloudFormation.close())));

async function open(provide?: Provide, options: LocalCloudFormationOptions = {}) {
  const emulator = await startEmulator(provide);
  const cloudFormation = new LocalCloudFormation(aShop(TABLE), { emulator: emulator.url, ...options });
  opened.push(cloudFormation);
  const deploy = async (...args: Parameters<typeof aShop>) =>
    cloudFormation.deploy('Shop', { assembly: aShop(...args) });
  return { ...emulator, cloudFormation, deploy };
}

const listNotes = ({ events }: StackResult): readonly string[] =>
  events.flatMap(({ reason }) => (reason?.startsWith('here: ') ? reason : []));

const skipsType: Provide = () => ({});
const skipsUpdate: Provide = (_, __, before) => (before ? {} : { Ref: 'orders', Arn: 'arn:orders' });
const replaces: Provide = (_, __, before) => ({ Ref: `${before?.Ref ?? 'orders'}+` });

test('a type that the emulator skips is a named stand-in with an ID of the right form, and leaves no stack', async () => {
  const { deploy, stacks } = await open(skipsType);

  const result = await deploy('AWS::SNS::Topic');

  expect(result.outputs.Ref).toMatch(/^arn:aws:sns:/);
  expect(listNotes(result)).toEqual(['here: Using a stand-in. The emulator skips the type AWS::SNS::Topic.']);
  expect([...stacks.keys()]).toEqual([]);
});

test('an attribute that the emulator omits is a named stand-in, and the others are real', async () => {
  const { deploy } = await open(() => ({ Ref: 'orders', Arn: 'arn:orders' }));

  const result = await deploy(TABLE, {}, 'Arn', 'StreamArn');

  expect(result.outputs).toEqual({ Ref: 'orders', Arn: 'arn:orders', StreamArn: expect.stringMatching(/^arn:aws:/) });
  expect(listNotes(result)).toEqual([expect.stringMatching(/stand-in.*\[StreamArn\]/)]);
});

test('an attribute that only a later template reads comes from the emulator', async () => {
  const { deploy } = await open(skipsUpdate, { strict: true });
  await deploy(TABLE);

  const { outputs } = await deploy(TABLE, {}, 'Arn');

  expect(outputs).toEqual({ Ref: 'orders', Arn: 'arn:orders' });
});

test('after updates that the emulator skips, the resource keeps its ID and attributes, and is named as an orphan', async () => {
  const { deploy, cloudFormation, stacks } = await open(skipsUpdate);
  const { outputs } = await deploy(TABLE, { Size: 1 }, 'Arn');

  const updates = [await deploy(TABLE, { Size: 2 }, 'Arn'), await deploy(TABLE, { Size: 3 }, 'Arn')];
  const destroyed = await cloudFormation.destroy();

  for (const update of updates) {
    expect(update.outputs).toEqual(outputs);
    expect(listNotes(update)).toEqual([expect.stringMatching(/stand-in.*skipped the update/)]);
  }
  expect(listNotes(destroyed)).toEqual([expect.stringContaining('"orders" may be orphaned')]);
  expect([...stacks.keys()]).toEqual([]);
});

test('a new stack keeps the resource of an earlier one, and names an update that the emulator has skipped', async () => {
  const { deploy, url } = await open(skipsUpdate);
  await deploy(TABLE, { Size: 1 });
  await deploy(TABLE, { Size: 2 });

  const again = await (await open(undefined, { emulator: url })).deploy(TABLE, { Size: 2 });

  expect([again.outputs, listNotes(again)]).toEqual([{ Ref: 'orders' }, [expect.stringMatching(/skipped the update/)]]);
});

test('an update that the emulator turns into a replacement is named, and the cleanup keeps the new resource', async () => {
  const { deploy, stacks } = await open(replaces);
  await deploy(TABLE, { Size: 1 });

  const result = await deploy(TABLE, { Size: 2 });

  expect(result.outputs).toEqual({ Ref: 'orders++' });
  expect(listNotes(result)).toEqual([expect.stringMatching(/stand-in.*emulator replaced "orders\+"/)]);
  expect([...stacks.keys()]).toEqual(['Shop-It']);
});

test('the replacement of a renamed queue is no stand-in, and notes the loss of its data', async () => {
  const { deploy } = await open(replaces, { strict: true });
  await deploy('AWS::SQS::Queue', { QueueName: 'a' });

  const result = await deploy('AWS::SQS::Queue', { QueueName: 'b' });

  expect(result.status).toBe('UPDATE_COMPLETE');
  expect(listNotes(result)).toEqual([expect.stringMatching(/^here: The emulator deleted the old resource/)]);
});

test.each(['AWS::ECS::TaskDefinition', 'AWS::IAM::Role'])(
  'a replaced %s has no data, and gets no note',
  async (type) => {
    const { deploy } = await open(replaces);
    await deploy(type, { Name: 'a' });

    const result = await deploy(type, { Name: 'b' });

    expect([result.outputs.Ref, listNotes(result)]).toEqual(['orders++', []]);
  },
);

test('a resource that the emulator has rejected is created once it is corrected', async () => {
  const { deploy } = await open(({ Properties }, _, before) => {
    if (Properties.Size === 0) throw new Error('Too small.');
    return before ?? { Ref: 'orders' };
  });
  await deploy(TABLE, { Size: 0 });

  const result = await deploy(TABLE, { Size: 1 });

  expect([result.outputs, listNotes(result)]).toEqual([{ Ref: 'orders' }, []]);
});

test.each([
  ['AWS::SNS::Subscription', { TopicArn: 'arn:topic', Protocol: 'sqs', Endpoint: 'arn:queue' }, 1],
  ['AWS::Lambda::Url', {}, 1],
  ['AWS::StepFunctions::Activity', {}, 1],
  ['AWS::Lambda::Permission', {}, 0],
  ['AWS::CDK::Metadata', {}, 0],
])('%s is never sent to the emulator, and is named if a handler could miss it', async (type, properties, count) => {
  const { deploy, stacks } = await open();

  const result = await deploy(type, properties);

  expect([result.failed, listNotes(result).length, stacks.size]).toEqual([false, count, 0]);
});

test('a renamed construct whose queue keeps its name fails, as on AWS, and the queue stays', async () => {
  const { cloudFormation, stacks } = await open();
  const deploy = async (logicalId: string) => {
    const Resources = { [logicalId]: { Type: 'AWS::SQS::Queue', Properties: { QueueName: 'jobs' } } };
    return cloudFormation.deploy('Shop', {
      assembly: writeAssembly({ stacks: { Shop: { template: { Resources } } } }),
    });
  };
  await deploy('Jobs');

  const { status, reason } = await deploy('Tasks');

  expect([status, reason]).toEqual(['UPDATE_ROLLBACK_COMPLETE', 'jobs already exists in stack Shop, as Jobs.']);
  expect([...stacks.keys()]).toEqual(['Shop-Jobs']);
});

describe('with strict', () => {
  test.each([
    ['a skipped type', skipsType],
    ['an omitted attribute', () => ({ Ref: 'orders' })],
  ])('%s fails the creation, and its rollback leaves nothing in the emulator', async (_, provide) => {
    const { deploy, stacks } = await open(provide, { strict: true });

    const { status } = await deploy(TABLE, {}, 'Arn');

    expect([status, [...stacks.keys()]]).toEqual(['ROLLBACK_COMPLETE', []]);
  });

  test.each([
    ['a skipped update', skipsUpdate],
    ['a replacement', replaces],
  ])('%s fails the update, and the stack rolls back to the resource that exists', async (_, provide) => {
    const { deploy, stacks, cloudFormation } = await open(provide, { strict: true });
    await deploy(TABLE, { Size: 1 });

    const { status } = await deploy(TABLE, { Size: 2 });

    expect(status).toBe('UPDATE_ROLLBACK_COMPLETE');
    const { It: resource } = (await cloudFormation.stack()).resources;
    expect(resource?.physicalId).toBe(stacks.get('Shop-It')?.values.Ref ?? 'orders');
  });
});

test('a replacement in a rollback is named, too', async () => {
  const { deploy, cloudFormation } = await open(replaces);
  await deploy(TABLE, { Size: 1 });

  const result = await cloudFormation.deploy('Shop', { assembly: aShop(TABLE, { Size: 2 }), forceRollback: true });

  expect(listNotes(result)).toEqual([expect.stringContaining('"orders+"'), expect.stringContaining('"orders++"')]);
});

test('a tag that an update removes is removed in the emulator, too', async () => {
  const { deploy, others } = await open();
  const tag = (...keys: string[]) => ({ Tags: keys.map((Key) => ({ Key, Value: 'x' })) });
  await deploy('AWS::S3::Bucket', tag('kept', 'removed'));

  await deploy('AWS::S3::Bucket', tag('kept'));

  expect(others.filter((body) => body.includes('TagKeys')).map((body) => JSON.parse(body))).toEqual([
    { ResourceARNList: ['arn:aws:s3:::Shop-It'], TagKeys: ['removed'] },
  ]);
});

test("a secret's attachment has the ID of the secret, even if the emulator skips its type", async () => {
  const { deploy } = await open(skipsType);

  const { outputs } = await deploy('AWS::SecretsManager::SecretTargetAttachment', { SecretId: 'admin' });

  expect(outputs).toEqual({ Ref: 'admin' });
});

describe('known differences', () => {
  const SECRET = 'AWS::SecretsManager::Secret';
  const likeMinistack: Provide = ({ Properties: { Name = 'Shop-It-Resource-1' } }) => ({
    Ref: String(Name),
    Id: `arn:aws:secretsmanager:us-east-1:123456789012:secret:${Name}-a1b2c3`,
  });

  test("a secret's ID is its ARN, whose name has one hyphen, and the secret is deleted by that ID", async () => {
    const { deploy, cloudFormation, stacks } = await open(likeMinistack);

    const { outputs } = await deploy(SECRET);
    await cloudFormation.destroy();

    expect(outputs.Ref).toMatch(/:secret:It-\w{12}-a1b2c3$/);
    expect([...stacks.keys()]).toEqual([]);
  });

  test('a secret that an earlier version has created keeps its name, its ID and its value', async () => {
    const { deploy, stacks } = await open(likeMinistack, { strict: true });
    stacks.set('Shop-It', {
      Resources: { Resource: { Type: SECRET, Properties: {} } },
      Outputs: { Ref: { Value: { Ref: 'Resource' } } },
      values: { Ref: 'Shop-It-Resource-1' },
    });

    const results = [await deploy(SECRET), await deploy(SECRET, { GenerateSecretString: {} })];

    expect(results).toMatchObject(Array(2).fill({ failed: false, outputs: { Ref: 'Shop-It-Resource-1' } }));
    expect(stacks.get('Shop-It')?.Resources.Resource.Properties).toEqual({ GenerateSecretString: {} });
  });

  test("a queue's URL leads to the emulator, and the queue is deleted by that URL", async () => {
    const Ref = 'https://sqs.eu-west-1.amazonaws.com/123456789012/jobs';
    const { deploy, cloudFormation, stacks, url } = await open(() => ({ Ref, QueueUrl: Ref }));

    const { outputs } = await deploy('AWS::SQS::Queue', {}, 'QueueUrl');
    await cloudFormation.destroy();

    expect(outputs).toEqual({ Ref: `${url}/123456789012/jobs`, QueueUrl: `${url}/123456789012/jobs` });
    expect([...stacks.keys()]).toEqual([]);
  });

  test('a Python object in place of an ID is a named stand-in, and the resource is still deleted', async () => {
    const { deploy, cloudFormation, stacks } = await open(() => ({ Ref: '<moto.iot.models.Thing object at 0x7f>' }));

    const result = await deploy('AWS::IoT::Thing', { ThingName: 'lamp' });
    await cloudFormation.destroy();

    expect([result.outputs, listNotes(result)]).toEqual([{ Ref: 'lamp' }, [expect.stringMatching(/stand-in.* ID/)]]);
    expect([...stacks.keys()]).toEqual([]);
  });
});
