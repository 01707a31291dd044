/** The providers and the ready-made resources, except for `DeployTask`. Each manages an object in S3. */
import { writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { Annotations, CfnOutput, Duration, NestedStack, RemovalPolicy, type Stack } from 'aws-cdk-lib';
import * as ec2 from 'aws-cdk-lib/aws-ec2';
import { Bucket } from 'aws-cdk-lib/aws-s3';
import { type Case, DATA, OUTPUT, type Place, REPLACED, THING } from './case';
import { createFunction } from './function';
import * as kit from 'cdk-custom-resource-kit';

const ASSIGNED_HANDLER = path.join(__dirname, 'handlers', 'assigned.handler.ts');
const MARKED_HANDLER = path.join(__dirname, 'handlers', 'marked.handler.ts');
const UNMARKED_HANDLER = path.join(__dirname, 'handlers', 'unmarked.handler.ts');
const NODE_HANDLER = path.join(__dirname, 'handlers', 'object.handler.ts');
const POLLED_HANDLER = path.join(__dirname, 'handlers', 'polled.handler.ts');
const REPLACED_HANDLER = path.join(__dirname, 'handlers', 'replaced.handler.ts');
const PYTHON_HANDLER = path.join(__dirname, 'handlers', 'python', 'index.py');

/** A request without a response fails the case after this long, instead of after half an hour. */
const serviceTimeout = Duration.minutes(5);
const timeout = Duration.minutes(1);

/** New accounts reject more than 512 MB, and the default of `BucketFolder` and `BucketEmptier` is 1,024. */
const FOR_NEW_ACCOUNTS: kit.SharedFunctionOptions = { memorySize: 512 };

/** Each Create and Update needs a poll, so its response passes through destinations, Step Functions and the responder. */
const RELAYED = `const s3 = new (require('@aws-sdk/client-s3').S3)();
exports.handler = async (event) => {
  const { bucket: Bucket, key: Key, version } = (event.Request ?? event).ResourceProperties;
  if (event.RequestType === 'Delete') await s3.deleteObject({ Bucket, Key });
  else if (event.RequestType === 'Poll') await s3.putObject({ Bucket, Key, Body: version });
  else return { PhysicalResourceId: Key, Pending: 'begun' };
};`;

type ThingProps = Pick<kit.TypedCustomResourceProps, 'provider' | 'properties' | 'outputs' | 'removalPolicy'>;

function declareThing(
  stack: Stack,
  { bucket, prefix, version }: Place,
  props: ThingProps,
  id = 'Thing',
): kit.TypedCustomResource {
  const properties = { bucket: bucket.bucketName, key: `${prefix}thing`, version, ...props.properties };
  bucket.grantReadWrite(props.provider, `${prefix}*`);
  return new kit.TypedCustomResource(stack, id, { ...props, resourceType: 'Custom::Thing', properties });
}

/** Its handler tests no ownership mark, so only the guard keeps the object in a rename. */
export function declareObject(stack: Stack, place: Place, id: string, key: string): kit.TypedCustomResource {
  const properties = { key: place.prefix + key };
  return declareThing(stack, place, { provider: createProvider(stack, NODE_HANDLER), properties }, id);
}

function declareThingWithOutput(stack: Stack, place: Place, provider: kit.IResourceProvider): kit.TypedCustomResource {
  const thing = declareThing(stack, place, { provider, outputs: { written: kit.OutputType.STRING } });
  new CfnOutput(stack, OUTPUT, { value: thing.getAttString('written') });
  return thing;
}

function createProvider(
  stack: Stack,
  entry: string,
  props: Partial<kit.ResourceProviderProps> = {},
): kit.ResourceProvider {
  // Each case has a bucket of its own.
  Annotations.of(stack).acknowledgeWarning('cdk-custom-resource-kit:mayTakeOver');
  const handler = entry.endsWith('.py') ? kit.ProviderHandler.fromPython(entry) : kit.ProviderHandler.fromEntry(entry);
  return new kit.ResourceProvider(stack, 'Provider', { handler, timeout, serviceTimeout, ...props });
}

const CHEAP = { minutes: 6, cents: 0.1, expected: THING };

export const RESOURCE_CASES: readonly Case[] = [
  {
    id: 'provider',
    ...CHEAP,
    hasOutput: true,
    define: (stack, place) => declareThingWithOutput(stack, place, createProvider(stack, NODE_HANDLER)),
  },
  {
    id: 'replacement',
    ...CHEAP,
    expected: REPLACED,
    getsDataAfter: 'update',
    define: (stack, place) => declareThing(stack, place, { provider: createProvider(stack, REPLACED_HANDLER) }),
  },
  {
    id: 'sns-failed-replacement',
    ...CHEAP,
    expected: REPLACED,
    getsDataAfter: 'update',
    emulatorLacks: 'topics',
    failsWith: /Version 3 is half created/,
    define: (stack, place) => {
      const provider = createProvider(stack, REPLACED_HANDLER, { transport: kit.ProviderTransport.snsTopic() });
      return declareThing(stack, place, { provider, properties: { failOn: '3' } });
    },
  },
  {
    id: 'move',
    ...CHEAP,
    // The rollback of version 3 restores `movedFrom`, which retains the thing.
    expected: { ...THING, delete: ['2'] },
    define: (stack, place) => {
      const scope = place.version === '1' ? stack : new NestedStack(stack, 'Nested');
      const thing = declareThing(scope, place, { provider: createProvider(stack, MARKED_HANDLER) });
      if (place.version === '2') kit.Things.of(thing).movedFrom({ path: 'Thing' });
      return thing;
    },
  },
  {
    id: 'new-name',
    ...CHEAP,
    // The rollback of version 3 restores `adopt`, which retains the thing.
    expected: { ...THING, delete: ['2'] },
    define: (stack, place) => {
      const properties = { host: place.version === '1' ? 'old' : 'new' };
      const thing = declareThing(stack, place, { provider: createProvider(stack, UNMARKED_HANDLER), properties });
      if (place.version === '2') kit.Things.of(thing).adopt();
      return thing;
    },
  },
  {
    id: 'adoption',
    ...CHEAP,
    // The rollback of version 3 restores `adopt`, which retains the thing.
    expected: { ...THING, delete: ['2'] },
    define: (stack, place) => {
      // Version 1 leaves an object without a mark, as a person would.
      if (place.version === '1') {
        const props = { provider: createProvider(stack, NODE_HANDLER), removalPolicy: RemovalPolicy.RETAIN };
        return declareThing(stack, place, props, 'HandMade');
      }

      const thing = declareThing(stack, place, { provider: createProvider(stack, ASSIGNED_HANDLER) });
      if (place.version === '2') kit.Things.of(thing).adopt({ id: `${place.prefix}thing` });
      return thing;
    },
  },
  {
    id: 'vpc',
    ...CHEAP,
    // CloudFormation waits until Lambda has deleted the function's network interfaces. The estimate allows 20 minutes.
    // https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-properties-lambda-function-vpcconfig.html
    minutes: 30,
    hasOutput: true,
    emulatorLacks: 'networks',
    define: (stack, place) => {
      // The handler reaches S3 through a gateway endpoint, which is free, unlike a NAT gateway.
      const vpc = new ec2.Vpc(stack, 'Vpc', {
        maxAzs: 1,
        subnetConfiguration: [{ name: 'Isolated', subnetType: ec2.SubnetType.PRIVATE_ISOLATED }],
        gatewayEndpoints: { S3: { service: ec2.GatewayVpcEndpointAwsService.S3 } },
      });
      return declareThingWithOutput(stack, place, createProvider(stack, NODE_HANDLER, { vpc }));
    },
  },
  {
    id: 'responder',
    ...CHEAP,
    emulatorLacks: 'destinations',
    // Without the responder, the reason would be that CloudFormation has received no response.
    failsWith: /Message returned: .*(?:Runtime\.|killed)/s,
    define: (stack, place) => {
      const provider = createProvider(stack, POLLED_HANDLER, {
        serviceTimeout: undefined,
        totalTimeout: serviceTimeout,
      });
      return declareThing(stack, place, { provider, properties: { killOn: '3' } });
    },
  },
  {
    id: 'python',
    ...CHEAP,
    emulatorLacks: 'destinations',
    define: (stack, place) => declareThing(stack, place, { provider: createProvider(stack, PYTHON_HANDLER) }),
  },
  {
    id: 'relay',
    ...CHEAP,
    emulatorLacks: 'destinations',
    define: (stack, place) => {
      const handler = createFunction(stack, 'Function', RELAYED);
      const provider = new kit.RelayProvider(stack, 'Provider', { handler, totalTimeout: serviceTimeout });
      return declareThing(stack, place, { provider });
    },
  },
  {
    id: 'aws-call',
    ...CHEAP,
    emulatorLacks: 'destinations',
    define: (stack, { bucket, prefix, version }) => {
      const object = { Bucket: bucket.bucketName, Key: `${prefix}thing` };
      return new kit.AwsCall(stack, 'Thing', {
        overwrite: true,
        identity: [object.Key],
        onUpdate: {
          service: 'S3',
          action: 'PutObject',
          parameters: { ...object, Body: version, Metadata: { version } },
          waitFor: {
            service: 'S3',
            action: 'HeadObject',
            parameters: object,
            path: 'Metadata.version',
            values: [version],
          },
        },
        onDelete: { service: 'S3', action: 'DeleteObject', parameters: object },
        resources: [bucket.arnForObjects(object.Key)],
        timeout: serviceTimeout,
      });
    },
  },
  {
    id: 'bucket-object',
    ...CHEAP,
    define: (stack, { bucket, prefix, version }) => {
      const source = kit.ObjectSource.string(version);
      return new kit.BucketObject(stack, 'Thing', { bucket, key: `${prefix}thing`, source, timeout: serviceTimeout });
    },
  },
  {
    id: 'bucket-folder',
    ...CHEAP,
    define: (stack, { bucket, prefix, version, folder }) => {
      kit.ResourceProvider.configureSharedFunctions(stack, FOR_NEW_ACCOUNTS);
      writeFileSync(path.join(folder, 'index.html'), version);
      return new kit.BucketFolder(stack, 'Thing', { bucket, prefix, path: folder, timeout: serviceTimeout });
    },
  },
  {
    id: 'bucket-emptier',
    ...CHEAP,
    hasOwnBucket: true,
    getsDataAfter: 'create',
    emulatorLacks: 'bucketTags',
    expected: { create: [], update: [DATA], rollback: [DATA], delete: undefined },
    define: (stack, { version }) => {
      kit.ResourceProvider.configureSharedFunctions(stack, FOR_NEW_ACCOUNTS);
      const bucket = new Bucket(stack, 'Bucket', { bucketName: stack.stackName, removalPolicy: RemovalPolicy.DESTROY });
      // Another time limit sends an Update.
      return new kit.BucketEmptier(stack, 'Thing', { bucket, timeout: Duration.minutes(5 + Number(version)) });
    },
  },
];
