/** A finding that would deploy green and wrong is an error, unless the app acknowledges it. */
import { Annotations, type App, NestedStack, Stack, Stage } from 'aws-cdk-lib';
import { PhysicalResourceId, PhysicalResourceIdReference } from 'aws-cdk-lib/custom-resources';
import { Construct } from 'constructs';
import { type Declare, ENV, HARMLESS, SECRET_FIELDS, WRONG } from './apps';
import { AwsCall, BucketFolder, DeployTask, Job, OutputType } from '../../../src';
import { aFunction } from '../deploy-task/support';
import { anApp, removeTemporaryFolders } from '../support';

afterAll(removeTemporaryFolders);

const PREFIX = 'cdk-custom-resource-kit:';
const CONTEXT = {
  '@aws-cdk/core:defaultCrossStackReferences': 'strong',
  'aws:cdk:bundling-stacks': ['Shop', 'Other', 'Production/*'],
};

function createApp(declare: Declare, context = {}): App {
  const app = anApp({ context: { ...CONTEXT, ...context } });
  declare(new Stack(app, 'Shop', { env: ENV, crossRegionReferences: true }));
  return app;
}

/** Reads the assembly, as the CDK's CLI does. */
function synth(declare: Declare) {
  const stacks = createApp(declare).synth().stacksRecursively;
  const list = (wanted: string): string[] =>
    stacks
      .flatMap(({ messages }) => messages.filter(({ level }) => level === wanted))
      .map(({ entry }) => String(entry.data))
      .filter((text) => text.includes(PREFIX));
  return { errors: list('error'), warnings: list('warning'), templates: stacks.map(({ template }) => template) };
}

const acknowledge = (scope: Construct, id: string): void => Annotations.of(scope).acknowledgeWarning(PREFIX + id);

test.each(Object.entries(WRONG))(
  '%s is an error, whose advice to acknowledge it changes no template',
  (id, declare) => {
    const { errors, templates } = synth(declare);
    const [, offered = ''] =
      /call acknowledgeWarning\("cdk-custom-resource-kit:(\w+)"\) on [^.]*\.$/.exec(errors.join()) ?? [];

    const acknowledged = synth((stack) => {
      declare(stack);
      acknowledge(stack, offered);
    });

    expect([errors.length, offered]).toEqual([1, id]);
    expect([acknowledged.errors, acknowledged.templates]).toEqual([[], templates]);
  },
);

describe.each(['identityIsMissing', 'filesExpire'] as const)('the error %s', (id) => {
  const declare = WRONG[id];

  test.each<[string, Declare]>([
    ['the stack, before the construct exists', (stack) => (acknowledge(stack, id), declare(stack))],
    ['the construct', (stack) => (declare(stack), stack.node.children.forEach((child) => acknowledge(child, id)))],
  ])('can be acknowledged on %s', (_, acknowledging) => {
    expect(synth(acknowledging)).toMatchObject({ errors: [], warnings: [] });
  });

  test('stays if the app acknowledges it elsewhere, or another ID', () => {
    const { errors } = synth((stack) => {
      declare(stack);
      acknowledge(new Construct(stack, 'Sibling'), id);
      acknowledge(stack, 'handler');
    });

    expect(errors).toHaveLength(1);
  });

  test.each<[string, Declare]>([
    ['a nested stack', (stack) => declare(new NestedStack(stack, 'Nested'))],
    ['a stage', (stack) => declare(new Stack(new Stage(stack.node.root, 'Production'), 'Stack'))],
  ])('is also added in %s', (_, nested) => {
    expect(synth(nested).errors).toHaveLength(1);
  });
});

test.each(HARMLESS)('%s is only a warning', (_, id, declare) => {
  expect(synth(declare)).toMatchObject({ errors: [], warnings: [expect.stringContaining(PREFIX + id)] });
});

test('a harmless variant does not hide a harmful one on the same construct, nor become an error beside it', () => {
  const { errors, warnings } = synth((stack) => {
    WRONG.unmaskedOutput(stack);
    Reflect.get(stack.node.findChild('Call'), 'getResponseField').call(stack.node.findChild('Call'), 'NextToken');
  });

  expect([errors, warnings.length]).toEqual([[expect.stringContaining('"AccessKey.SecretAccessKey"')], 2]);
});

test('a locked construct gets its error, too', () => {
  const { errors } = synth((stack) => {
    WRONG.filesExpire(stack);
    const folder = stack.node.children.find((child) => child instanceof BucketFolder);
    stack.node.addValidation({ validate: () => (folder?.node.lock(), []) });
  });

  expect(errors).toEqual([expect.stringContaining(`${PREFIX}filesExpire`)]);
});

test.each(SECRET_FIELDS)('%s counts as an unmasked secret', (_, declare) => {
  expect(synth(declare).errors).toEqual([expect.stringContaining(`${PREFIX}unmaskedOutput`)]);
});

test.each([
  ['privateKey', 1],
  ['privateKeyPem', 1],
  ['privateKeyAndroid', 1],
  ['privateKeySecretArn', 0],
  ['private_key_id', 0],
  ['PrivateKeyName', 0],
])("a job's output %s has %d errors", (name, count) => {
  const { errors } = synth((stack) => {
    const job = Job.lambdaFunction(aFunction(stack));
    new DeployTask(stack, 'Task', { job, outputs: { [name]: OutputType.STRING } }).getAttString(name);
  });

  expect(errors).toHaveLength(count);
});

test('a deployed call with secret outputs is not told to add identity, whose Update would rotate its key', () => {
  const physicalResourceId = PhysicalResourceId.fromResponse('AccessKey.AccessKeyId');
  const secret = 'AccessKey.SecretAccessKey';
  const key = { UserName: 'ci', AccessKeyId: new PhysicalResourceIdReference() };
  const calls = {
    onUpdate: { service: 'IAM', action: 'createAccessKey', parameters: { UserName: 'ci' }, physicalResourceId },
    onDelete: { service: 'IAM', action: 'deleteAccessKey', parameters: key },
    resources: ['*'],
  };
  const declare: Declare = (stack) =>
    new AwsCall(stack, 'Key', { ...calls, secretOutputs: [secret] }).getResponseField(secret);

  expect(synth(declare).errors).toEqual([
    expect.stringContaining('If the resource is deployed, acknowledge this until you replace the thing'),
  ]);
});

test('the error for a missing identity offers a name, and never an empty list', () => {
  expect(synth(WRONG.identityIsMissing).errors).toEqual([
    'onDelete has no identity to go by, so an edit can orphan the thing or delete another. List the values that name ' +
      'the thing in identity, such as [name]. If the resource is deployed, change nothing else in that deployment. To ' +
      'deploy it as it is, call acknowledgeWarning("cdk-custom-resource-kit:identityIsMissing") on the Annotations of ' +
      'this construct.',
  ]);
});
