/**
 * Common custom resources. Each is created, updated and destroyed, and listed in docs/internals/local-deployments.md.
 */
import { CustomResource, Duration, RemovalPolicy, Stack } from 'aws-cdk-lib';
import { Vpc } from 'aws-cdk-lib/aws-ec2';
import { Code, Function, FunctionProps, LayerVersion, Runtime } from 'aws-cdk-lib/aws-lambda';
import { LogRetention, RetentionDays } from 'aws-cdk-lib/aws-logs';
import { Bucket } from 'aws-cdk-lib/aws-s3';
import { BucketDeployment, Source } from 'aws-cdk-lib/aws-s3-deployment';
import { AwsCustomResource, AwsCustomResourcePolicy, PhysicalResourceId, Provider } from 'aws-cdk-lib/custom-resources';
import { Trigger } from 'aws-cdk-lib/triggers';

export interface Case {
  readonly name: string;

  /** Adds the resource to the stack. A different version causes an update. */
  readonly add: (stack: Stack, version: number) => void;

  /** Why the resource is a stand-in, or undefined if it runs. */
  readonly standIn?: string;
}

const PYTHON = { runtime: Runtime.PYTHON_3_13 };

/** Locally, the installed package takes the place of this layer. */
export const CRHELPER_LAYER = 'arn:aws:lambda:us-east-1:123456789012:layer:crhelper:1';

function inline(
  stack: Stack,
  id: string,
  code: string,
  props: Pick<FunctionProps, 'runtime' | 'layers'> = { runtime: Runtime.NODEJS_22_X },
): Function {
  return new Function(stack, id, {
    ...props,
    handler: 'index.handler',
    code: Code.fromInline(code),
    timeout: Duration.seconds(30),
  });
}

function customResource(stack: Stack, id: string, serviceToken: string, version: number): void {
  new CustomResource(stack, id, {
    serviceToken,
    resourceType: 'Custom::Thing',
    serviceTimeout: Duration.seconds(30),
    properties: { version },
  });
}

export const OWN_CODE: readonly Case[] = [
  {
    name: '`Provider` with `onEventHandler`',
    add: (stack, version) => {
      const onEventHandler = inline(
        stack,
        'OnEvent',
        'exports.handler = async () => ({ PhysicalResourceId: "thing" });',
      );
      customResource(stack, 'Provided', new Provider(stack, 'Provider', { onEventHandler }).serviceToken, version);
    },
  },
  {
    name: '`Provider` with `isCompleteHandler`',
    add: (stack, version) => {
      const onEventHandler = inline(stack, 'Begin', 'exports.handler = async () => ({ PhysicalResourceId: "thing" });');
      const isCompleteHandler = inline(
        stack,
        'IsComplete',
        'let asked = 0; exports.handler = async () => ({ IsComplete: (asked += 1) % 2 === 0 });',
      );
      const provider = new Provider(stack, 'Waiting', {
        onEventHandler,
        isCompleteHandler,
        queryInterval: Duration.seconds(1),
      });
      customResource(stack, 'Awaited', provider.serviceToken, version);
    },
  },
  {
    name: '`Trigger`',
    add: (stack, version) => {
      new Trigger(stack, 'Trigger', {
        handler: inline(stack, 'Triggered', `exports.handler = async () => ${version};`),
      });
    },
  },
  {
    name: 'inline code with `cfn-response`',
    add: (stack, version) => {
      const handler = inline(
        stack,
        'Inline',
        `const response = require('cfn-response');
        exports.handler = (event, context) => { response.send(event, context, response.SUCCESS, {}, 'thing'); };`,
      );
      customResource(stack, 'Responding', handler.functionArn, version);
    },
  },
];

export const AWS_CALLS: readonly Case[] = [
  {
    name: '`AwsCustomResource`',
    add: (stack, version) => {
      const call = {
        service: 'SSM',
        action: 'putParameter',
        parameters: { Name: '/demo', Value: String(version), Type: 'String', Overwrite: true },
        physicalResourceId: PhysicalResourceId.of('parameter'),
      };
      new AwsCustomResource(stack, 'Call', {
        onCreate: call,
        onUpdate: call,
        onDelete: { service: 'SSM', action: 'deleteParameter', parameters: { Name: '/demo' } },
        policy: AwsCustomResourcePolicy.fromSdkCalls({ resources: AwsCustomResourcePolicy.ANY_RESOURCE }),
        installLatestAwsSdk: false,
      });
    },
  },
  {
    name: '`Bucket` with `autoDeleteObjects`',
    add: (stack) => {
      const bucket = new Bucket(stack, 'Bucket', { removalPolicy: RemovalPolicy.DESTROY, autoDeleteObjects: true });
      new AwsCustomResource(stack, 'Object', {
        onCreate: {
          service: 'S3',
          action: 'putObject',
          parameters: { Bucket: bucket.bucketName, Key: 'left-over', Body: 'x' },
          physicalResourceId: PhysicalResourceId.of('object'),
        },
        policy: AwsCustomResourcePolicy.fromSdkCalls({ resources: AwsCustomResourcePolicy.ANY_RESOURCE }),
        installLatestAwsSdk: false,
      });
    },
  },
  {
    name: '`Vpc` with `restrictDefaultSecurityGroup`',
    add: (stack) => void new Vpc(stack, 'Vpc', { maxAzs: 1, natGateways: 0 }),
  },
  {
    name: '`LogRetention`',
    add: (stack, version) => {
      const retention = version === 1 ? RetentionDays.ONE_DAY : RetentionDays.ONE_WEEK;
      new LogRetention(stack, 'LogRetention', { logGroupName: '/demo', retention });
    },
  },
];

export const IN_PYTHON: readonly Case[] = [
  {
    name: 'inline code with `cfnresponse`, in Python',
    add: (stack, version) => {
      const handler = inline(
        stack,
        'Inline',
        `import cfnresponse
def handler(event, context):
    cfnresponse.send(event, context, cfnresponse.SUCCESS, {}, "thing")`,
        PYTHON,
      );
      customResource(stack, 'Responding', handler.functionArn, version);
    },
  },
  {
    name: '`crhelper`, in Python',
    add: (stack, version) => {
      const handler = inline(
        stack,
        'Helped',
        `from crhelper import CfnResource
helper = CfnResource()
@helper.create
@helper.update
@helper.delete
def work(event, context):
    return "thing"
def handler(event, context):
    helper(event, context)`,
        { ...PYTHON, layers: [LayerVersion.fromLayerVersionArn(stack, 'Layer', CRHELPER_LAYER)] },
      );
      customResource(stack, 'Responding', handler.functionArn, version);
    },
  },
  {
    name: '`BucketDeployment`',
    add: (stack, version) => {
      new BucketDeployment(stack, 'Deployment', {
        sources: [Source.data('a.txt', String(version))],
        destinationBucket: new Bucket(stack, 'Target'),
      });
    },
    standIn: 'the simulator skips both of its handlers',
  },
];

/** Renders the table in docs/internals/local-deployments.md. */
export function table(): string {
  const rows = (cases: readonly Case[], runs: string): readonly string[] =>
    cases.map(({ name, standIn }) =>
      standIn === undefined ? `| ${name} | ${runs} |` : `| ${name} | no, it is a stand-in: ${standIn} |`,
    );
  return [
    '| custom resource | runs locally |',
    '|---|---|',
    ...rows(OWN_CODE, 'yes'),
    ...rows(IN_PYTHON, 'with Python'),
    ...rows(AWS_CALLS.slice(0, 1), 'with `--endpoint`, and the AWS SDK client that it calls'),
    ...rows(
      AWS_CALLS.slice(1),
      'with `--endpoint` and its client. Otherwise it is [a stand-in](#helpers-of-aws-cdk-lib)',
    ),
  ].join('\n');
}
