/** Follows the manual's advice on a seed in another stack, a plain resource on a topic, and app-wide removal policies. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type App, CfnResource, CustomResource, RemovalPolicies, RemovalPolicy, Stack } from 'aws-cdk-lib';
import { AttributeType, Table } from 'aws-cdk-lib/aws-dynamodb';
import { readPage } from './in-process-stack';
import { LocalCloudFormation, succeeded } from '../../../local';
import {
  AwsCall,
  DeployTask,
  Job,
  ProviderHandler,
  ProviderTransport,
  Things,
  TypedCustomResource,
} from '../../../src';
import {
  aFolder,
  aHandler,
  anApp,
  aProvider,
  aStack,
  getResources,
  listCreatedBefore,
  removeTemporaryFolders,
  temporaryFolder,
  theOne,
} from '../../src/support';
import { SimulatedAws } from '../../support/fakes/simulated-aws';

const aws = new SimulatedAws();
let cloud: LocalCloudFormation | undefined;

beforeAll(async () => aws.listen());
afterEach(async () => {
  await cloud?.close();
  cloud = undefined;
});
afterAll(async () => aws.close());
afterAll(removeTemporaryFolders);

function open(directory: string): LocalCloudFormation {
  const environment = { AWS_ENDPOINT_URL: aws.endpoint, AWS_ACCESS_KEY_ID: 'test', AWS_SECRET_ACCESS_KEY: 'test' };
  return new LocalCloudFormation(directory, { lambda: { environment }, pauseScale: 0.01 });
}

function aJob(expression: string, options = {}): Job {
  const folder = aFolder({ 'index.js': `exports.handler = async (payload) => ${expression};` });
  return Job.fromHandler(ProviderHandler.fromAsset(folder, 'index.handler'), options);
}

const partitionKey = { name: 'id', type: AttributeType.STRING };

describe('a seed for a table that is replaced', () => {
  interface Release {
    readonly tableName: string;
    readonly taskStack: 'Data' | 'Shop';
    readonly passedIn: 'environment' | 'payload';
    /** Changes something else in the stack `Shop`. */
    readonly otherEdit?: string;
  }

  const templates = new Map<string, string>();
  let log: string;

  beforeEach(() => {
    log = join(temporaryFolder(), 'seeded');
    templates.clear();
  });

  function createApp({ tableName, taskStack, passedIn, otherEdit = '' }: Release): App {
    const app = anApp({ outdir: temporaryFolder() });
    const stacks = { Data: new Stack(app, 'Data'), Shop: new Stack(app, 'Shop') };
    const table = new Table(stacks.Data, 'Table', { tableName, partitionKey });
    new CfnResource(stacks.Shop, 'Other', { type: 'AWS::SNS::Topic', properties: { DisplayName: `Shop${otherEdit}` } });

    const seed = `require('fs').appendFileSync(${JSON.stringify(log)}, (payload?.TABLE ?? process.env.TABLE) + ' ')`;
    const job = aJob(seed, { [passedIn]: { TABLE: table.tableName } });
    new DeployTask(stacks[taskStack], 'Seed', { job });
    return app;
  }

  /** Like `cdk deploy`, it skips each stack whose template is unchanged. Returns the tables that were seeded so far. */
  async function deploy(release: Release): Promise<string> {
    const assembly = createApp(release).synth();
    cloud ??= open(assembly.directory);

    for (const name of ['Data', 'Shop']) {
      const template = JSON.stringify(assembly.getStackByName(name).template);
      if (templates.get(name) === template) continue;
      const { reason } = await cloud.deploy(name, { assembly: assembly.directory });
      expect(reason).toBeUndefined();
      templates.set(name, template);
    }
    return existsSync(log) ? readFileSync(log, 'utf8').trim() : '';
  }

  test("misses it from another stack, and runs for each one once it is in the table's stack", async () => {
    const apart = { taskStack: 'Shop', passedIn: 'environment' } as const;
    const together = { ...apart, taskStack: 'Data' } as const;
    await deploy({ ...apart, tableName: 'one' });

    expect(await deploy({ ...apart, tableName: 'two', otherEdit: '2' })).toBe('one');
    expect(await deploy({ ...together, tableName: 'two' })).toBe('one two');
    expect(await deploy({ ...together, tableName: 'three' })).toBe('one two three');
  }, 60_000);

  test("runs when the name moves to payload, and then only in its own stack's next update", async () => {
    const release = { taskStack: 'Shop', passedIn: 'payload' } as const;
    await deploy({ ...release, passedIn: 'environment', tableName: 'one' });

    expect(await deploy({ ...release, tableName: 'one' })).toBe('one one');
    expect(await deploy({ ...release, tableName: 'two' })).toBe('one one');
    expect(await deploy({ ...release, tableName: 'two', otherEdit: '2' })).toBe('one one two');
  }, 60_000);
});

describe("aws-cdk-lib's CustomResource on an SNS provider", () => {
  function waitsForSubscription(statement: string): boolean {
    const stack = aStack();
    const provider = aProvider(stack, { transport: ProviderTransport.snsTopic() });
    const resource = new CustomResource(stack, 'Plain', { serviceToken: provider.serviceToken });
    new Function('resource', 'provider', statement)(resource, provider);

    const earlier = listCreatedBefore(stack, 'Plain');
    return ['AWS::SNS::Subscription', 'AWS::Lambda::Permission'].every((type) =>
      earlier.includes(theOne(stack, type)[0]),
    );
  }

  test('can be sent before the function has subscribed', () => {
    expect(waitsForSubscription('')).toBe(false);
  });

  test('waits with the printed dependency', () => {
    const [, printed = ''] = /`(resource\.node\.addDependency.*?)`/.exec(readPage('providers/providers.md')) ?? [];

    expect(waitsForSubscription(printed)).toBe(true);
  });
});

describe('RemovalPolicies', () => {
  test("overrides a resource's own policy", () => {
    const stack = aStack();
    new TypedCustomResource(stack, 'Bob', {
      provider: aProvider(stack),
      resourceType: 'Custom::User',
      removalPolicy: RemovalPolicy.DESTROY,
    });

    RemovalPolicies.of(stack).retain();

    expect(getResources(stack)[theOne(stack, 'Custom::User')[0]]).toMatchObject({ DeletionPolicy: 'Retain' });
  });

  test.each([
    ['destroy', 'runs', true],
    ['retain', 'does not run', false],
  ] as const)('after its %s(), onDestroy %s', async (policy, _name, runs) => {
    const app = anApp();
    const backup = join(temporaryFolder(), 'backup');
    const job = aJob(`require('fs').writeFileSync(${JSON.stringify(backup)}, '')`);
    new DeployTask(new Stack(app, 'Shop'), 'Backup', { onDestroy: job });
    RemovalPolicies.of(app)[policy]();
    cloud = open(app.synth().directory);

    succeeded(await cloud.deploy());
    succeeded(await cloud.destroy());

    expect(existsSync(backup)).toBe(runs);
  });
});

test('renaming a table that a call and a job use changes no resource if it keeps its logical ID', () => {
  function synthesize(id: string, oldPath?: string): Stack {
    const stack = aStack();
    const table = new Table(stack, id, { partitionKey });
    if (oldPath !== undefined) Things.of(table).keepLogicalIds(oldPath);

    const parameters = { TableName: table.tableName, Item: { id: { S: 'admin' } } };
    new AwsCall(stack, 'Row', {
      identity: [table.tableName],
      onUpdate: { service: 'DynamoDB', action: 'putItem', parameters },
      resources: [table.tableArn],
    });
    table.grantWriteData(new DeployTask(stack, 'Seed', { job: Job.fromHandler(aHandler(), { payload: parameters }) }));
    return stack;
  }
  const deployed = synthesize('Table');

  const renamed = synthesize('Orders', 'Table');

  expect(getResources(renamed)).toEqual(getResources(deployed));
});
