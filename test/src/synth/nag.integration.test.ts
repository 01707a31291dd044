import { join } from 'node:path';
import { App, Duration, Stack, Validations } from 'aws-cdk-lib';
import * as iam from 'aws-cdk-lib/aws-iam';
import { Alias } from 'aws-cdk-lib/aws-kms';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { DatabaseInstance } from 'aws-cdk-lib/aws-rds';
import { Bucket } from 'aws-cdk-lib/aws-s3';
import { Secret } from 'aws-cdk-lib/aws-secretsmanager';
import { CfnStateMachine } from 'aws-cdk-lib/aws-stepfunctions';
import { AwsSolutionsChecks, HIPAASecurityChecks, NagPack, NIST80053R5Checks, ServerlessChecks } from 'cdk-nag';
import {
  aVpc,
  awsCalls,
  blueprint,
  bucketEmptiers,
  bucketFolders,
  bucketObjects,
  defaults,
  deployTasks,
  inVpc,
  loggedStateMachines,
  manyPolling,
  oneKey,
  polling,
  recommendedFlags,
  relay,
  relayInVpc,
  sns,
  snsInVpc,
  snsShared,
} from './apps';
import {
  BucketEmptier,
  BucketFolder,
  BucketObject,
  DeployTask,
  Job,
  JobDatabase,
  ObjectSource,
  ProviderHandler,
  ResourceProvider,
} from '../../../src';
import { ACKNOWLEDGED_RULES } from '../../../src/private/acknowledge-rules';
import { aFolder, aHandler, removeTemporaryFolders } from '../support';

afterAll(removeTemporaryFolders);

// Each release of aws-cdk-lib may list a runtime that is newer than its default. The constructor adds it to the list.
new lambda.Runtime('nodejs98.x', lambda.RuntimeFamily.NODEJS);

/** Lists the AwsSolutions findings in the stacks, as rule and construct path. */
function listFindings(...definitions: readonly ((app: App) => Stack)[]): string[] {
  const app = new App({ context: recommendedFlags() });
  for (const define of definitions) define(app);
  // The runtime of a relayed function is the app's choice.
  for (const stack of app.node.children.filter(({ node }) => node.id.startsWith('Relay'))) {
    Validations.of(stack.node.findChild('Function')).acknowledge({ id: 'AwsSolutions-L1', reason: 'not ours' });
  }
  // Some policies are only created when the app is complete.
  app.synth();
  const { violations } = new AwsSolutionsChecks().validateScope(app);
  return violations.flatMap((violation) =>
    violation.violatingResources.map((resource) => `${violation.ruleName} ${resource.constructPath}`),
  );
}

test('cdk-nag accepts a provider with the default version of Python', () => {
  const folder = aFolder({ 'index.py': 'from custom_resource_kit import Handler\nhandler = Handler()\n' });
  const python = (app: App): Stack => {
    const stack = new Stack(app, 'Python');
    new ResourceProvider(stack, 'Provider', { handler: ProviderHandler.fromPython(join(folder, 'index.py')) });
    return stack;
  };

  expect(listFindings(python)).toEqual([]);
});

test('cdk-nag has no unacknowledged findings in any kind of provider, or in the ready-made resources', () => {
  expect(
    listFindings(
      defaults,
      deployTasks,
      inVpc,
      polling,
      manyPolling,
      oneKey,
      blueprint,
      sns,
      snsInVpc,
      snsShared,
      relay,
      relayInVpc,
      bucketObjects,
    ),
  ).toEqual([]);
});

test('BucketEmptier acknowledges its statement for all objects in a bucket', () => {
  expect(listFindings(bucketEmptiers)).toEqual([]);
});

test("BucketFolder acknowledges its wildcards, also where the asset bucket's name is an Fn::Sub", () => {
  expect(listFindings(bucketFolders)).toEqual([]);
});

test('AwsCall acknowledges a "*" that the app passes', () => {
  expect(listFindings(awsCalls)).toEqual([]);
});

test('state machines with logs and traces pass their rules without an acknowledgement', () => {
  const app = new App({ context: recommendedFlags() });
  const stateMachines = loggedStateMachines(app)
    .node.findAll()
    .filter((construct) => construct instanceof CfnStateMachine);
  app.synth();

  const listRules = (pack: NagPack): string[] => pack.validateScope(app).violations.map(({ ruleName }) => ruleName);

  expect(stateMachines).toHaveLength(3);
  expect(stateMachines.flatMap(({ node }) => node.metadata.filter(({ type }) => type === ACKNOWLEDGED_RULES))).toEqual(
    [],
  );
  expect(listRules(new AwsSolutionsChecks())).toEqual([]);
  expect(listRules(new ServerlessChecks()).filter((rule) => /StepFunction|LogGroup/.test(rule))).toEqual([]);
});

test("the key of a database's secret can be an alias, and a wildcard that the app grants is still reported", () => {
  const found = listFindings((app) => {
    const stack = new Stack(app, 'Alias');
    const database = DatabaseInstance.fromDatabaseInstanceAttributes(stack, 'Database', {
      instanceIdentifier: 'shop',
      instanceEndpointAddress: 'shop.example',
      port: 5432,
      securityGroups: [],
    });
    const secret = Secret.fromSecretAttributes(stack, 'Secret', {
      secretCompleteArn: 'arn:aws:secretsmanager:eu-west-1:123456789012:secret:shop-AbCdEf',
      encryptionKey: Alias.fromAliasName(stack, 'Key', 'alias/shop'),
    });
    const options = {
      vpc: aVpc(stack),
      database: JobDatabase.fromInstance(database, { secret, databaseName: 'shop' }),
    };
    const job = Job.fromHandler(ProviderHandler.fromEntry(join(__dirname, 'handlers', 'migrate')), options);
    new DeployTask(stack, 'Plain', { job });
    new DeployTask(stack, 'Granted', { job }).grantPrincipal.addToPrincipalPolicy(
      new iam.PolicyStatement({ actions: ['s3:ListAllMyBuckets'], resources: ['*'] }),
    );
    return stack;
  });

  expect(found).toEqual(['AwsSolutions-IAM5[Resource::*] Alias/Granted/JobRole/DefaultPolicy/Resource']);
});

test('an outdated runtime is still reported if the app has chosen it', () => {
  const found = listFindings((app) => {
    const stack = new Stack(app, 'Chosen');
    new ResourceProvider(stack, 'Provider', { handler: aHandler(), runtime: lambda.Runtime.NODEJS_22_X });
    return stack;
  });

  expect(found).toEqual(['AwsSolutions-L1 Chosen/Provider/Function/Resource']);
});

describe('listSharedFunctions', () => {
  test.each([NIST80053R5Checks, HIPAASecurityChecks, ServerlessChecks])(
    "acknowledges the findings of %p on shared functions, and not those on the app's own",
    (Checks) => {
      const app = new App({ context: recommendedFlags() });
      const stack = new Stack(app, 'Stack');
      const bucket = Bucket.fromBucketName(stack, 'Bucket', 'site');
      new BucketEmptier(stack, 'Emptier', { bucket, importedBucketName: 'site' });
      new BucketObject(stack, 'Object', { bucket, key: 'a', source: ObjectSource.string('a') });
      new ResourceProvider(stack, 'Own', { handler: aHandler() });
      app.synth();
      const listPaths = () =>
        new Checks()
          .validateScope(app)
          .violations.flatMap(({ violatingResources }) => violatingResources.map((each) => each.constructPath));
      const rules = new Checks().validateScope(app).violations.map(({ ruleName }) => ruleName);
      const before = listPaths();

      for (const shared of ResourceProvider.listSharedFunctions(app)) {
        Validations.of(shared).acknowledge(...rules.map((id) => ({ id, reason: 'Runs only during deployments' })));
      }

      const own = before.filter((path) => path?.startsWith('Stack/Own/'));
      expect([own.length > 0, before.length > own.length]).toEqual([true, true]);
      expect(listPaths()).toEqual(own);
    },
  );

  test('rejects a scope that cannot hold them', () => {
    const provider = new ResourceProvider(new Stack(), 'Own', { handler: aHandler() });

    expect(() => ResourceProvider.listSharedFunctions(provider)).toThrow('Pass the stack to listSharedFunctions');
  });
});

test("wildcards in the author's statements are still reported", () => {
  const found = listFindings((app) => {
    const stack = inVpc(app);
    const provider = stack.node.findChild('Provider');
    if (provider instanceof ResourceProvider) {
      provider.grantPrincipal.addToPrincipalPolicy(
        new iam.PolicyStatement({ actions: ['s3:ListAllMyBuckets'], resources: ['*'] }),
      );
    }
    return stack;
  });

  expect(found).toEqual([
    expect.stringMatching(/^AwsSolutions-IAM5\[Resource::\*\] InVpc\/Provider\/Rights\w+\/Resource$/),
  ]);
});

test("the finding for a folder's bucket in another stack can be acknowledged with its ID", () => {
  const withFolder = (ids: readonly string[]) => (app: App) => {
    const bucket = new Bucket(new Stack(app, 'Storage'), 'Files', { enforceSSL: true });
    const stack = new Stack(app, 'Site');
    new BucketFolder(stack, 'Pages', { bucket, path: __dirname });
    for (const shared of ResourceProvider.listSharedFunctions(stack)) {
      for (const id of ids) Validations.of(shared).acknowledge({ id, reason: "The folder's prefix" });
    }
    return stack;
  };
  const listIds = (acknowledged: readonly string[]): string[] =>
    listFindings(withFolder(acknowledged)).flatMap((finding) => /^(\S+) Site\//.exec(finding)?.[1] ?? []);

  const ids = listIds([]);

  expect(ids).toEqual([expect.stringMatching(/^AwsSolutions-IAM5\[Resource::.*Storage/)]);
  expect(listIds(ids)).toEqual([]);
});

test("synthesis passes with cdk-nag as a plugin and with the CDK's own validation", () => {
  const app = new App({ context: recommendedFlags() });
  defaults(app);
  inVpc(app);
  bucketFolders(app);
  Validations.of(app).addPlugins(new AwsSolutionsChecks());
  // All other tests disable this validation to save time.
  delete process.env.CDK_VALIDATION;

  expect(() => app.synth()).not.toThrow();
});

test("a job of 30 minutes passes the CDK's own validation once E3717 is acknowledged", () => {
  const app = new App({ context: recommendedFlags() });
  const stack = new Stack(app, 'Shop');
  new DeployTask(stack, 'Migrate', { job: Job.fromHandler(aHandler(), { timeout: Duration.minutes(30) }) });
  delete process.env.CDK_VALIDATION;

  Validations.of(stack).acknowledge({ id: 'CloudFormation-Validate::E3717', reason: 'Lambda allows 30 minutes' });

  expect(() => app.synth()).not.toThrow();
});
