/** Each line of `Things`, in two stacks that are in the first step of a move. Only `Shop` had a guard in 0.13.0. */
import * as path from 'node:path';
import { Annotations, App, CfnResource, Duration, RemovalPolicy, Stack } from 'aws-cdk-lib';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { PhysicalResourceId, PhysicalResourceIdReference } from 'aws-cdk-lib/custom-resources';
import { Construct } from 'constructs';
import {
  AwsCall,
  DeployTask,
  type IResourceProvider,
  Job,
  ProviderHandler,
  RelayProvider,
  ResourceProvider,
  Runs,
  Things,
  TypedCustomResource,
  type TypedCustomResourceProps,
} from 'cdk-custom-resource-kit';

export interface Variation {
  /** Removes the old resources, `movedFrom` and `adopt`. */
  readonly isFinished?: boolean;
  /** The value of `rerunOn`. */
  readonly version?: number;
  /** The construct ID of the queue that names the things of two calls. */
  readonly queue?: string;
  readonly last?: string;
}

const locate = (file: string): string => path.join(__dirname, file);

export function synth(outdir: string, variation: Variation = {}): string {
  const { isFinished = false, version = 1, queue = 'Orders', last = 'first' } = variation;
  const app = new App({ outdir, stackTraces: false });
  const shop = new Stack(app, 'Shop', { stackName: 'prod-shop' });
  const store = new Stack(app, 'Store');
  const [inShop, inStore] = [addProviders(shop), addProviders(store)];

  const moved = {
    Web: addHost(store, 'Web', inStore.typeScript),
    Mail: addHost(store, 'Mail', inStore.python),
    Wiki: addHost(store, 'Wiki', inStore.unmarked),
  };
  const adopted = [addHost(shop, 'Docs', inShop.typeScript), addHost(shop, 'Blog', inShop.python)];

  if (!isFinished) {
    addHost(shop, 'Web', inShop.typeScript);
    addHost(shop, 'Mail', inShop.python);
    addHost(shop, 'Wiki', inShop.unmarked, { removalPolicy: RemovalPolicy.RETAIN });
    Things.of(moved.Web).movedFrom({ stackName: shop.stackName });
    Things.of(moved.Mail).movedFrom({ stackName: shop.stackName });
    // 0.13.0 declared the construct ID as it was passed, which only a thing without a mark accepts.
    Things.of(moved.Wiki).movedFrom({ stackName: 'Shop' });
    for (const host of adopted) Things.of(host).adopt();
  }

  Things.of(addHost(shop, 'Cron', inShop.typeScript)).rerunOn([version]);
  Things.of(addHost(shop, 'Backup', inShop.python)).rerunOn([version, shop.region]);
  addHost(shop, 'Hashed', inShop.typeScript, { properties: { code: inShop.typeScript.handlerHash } });

  const wrapper = new Construct(shop, 'Wrapper');
  Things.of(wrapper).keepLogicalIds('');
  addHost(wrapper, 'Chat', inShop.typeScript);
  addHost(wrapper, 'Proxy', addRelay(wrapper));
  addUnshared(wrapper);
  addUnshared(store);
  addCalls(shop, queue);

  for (const stack of [shop, store]) {
    new CfnResource(stack, 'Last', { type: 'AWS::SNS::Topic', properties: { DisplayName: last } });
  }
  return app.synth().directory;
}

function addProviders(stack: Stack) {
  const add = (id: string, handler: ProviderHandler) => new ResourceProvider(stack, id, { handler });
  const python = locate('../named/python/index.py');

  return {
    typeScript: add('TypeScript', ProviderHandler.fromEntry(locate('../named/handler.ts'))),
    python: add('Python', ProviderHandler.fromPython(python)),
    unmarked: add('Unmarked', ProviderHandler.fromPython(python, { handlerName: 'unmarked' })),
  };
}

function addRelay(scope: Construct): RelayProvider {
  const handler = new lambda.Function(scope, 'Relayed', {
    code: lambda.Code.fromAsset(locate('../named/relayed')),
    handler: 'index.handler',
    runtime: lambda.Runtime.NODEJS_22_X,
    timeout: Duration.seconds(30),
  });
  return new RelayProvider(scope, 'Relay', { handler });
}

function addHost(
  scope: Construct,
  name: string,
  provider: IResourceProvider,
  props: Partial<TypedCustomResourceProps> = {},
): TypedCustomResource {
  const properties = { zone: 'blue', name, size: 1, ...props.properties };
  return new TypedCustomResource(scope, name, { provider, resourceType: 'Custom::Host', ...props, properties });
}

/** The guard of 0.13.0 lists none of these. */
function addUnshared(scope: Construct): void {
  const provider = new ResourceProvider(scope, 'Keys', { handler: ProviderHandler.fromEntry(locate('key.ts')) });
  new TypedCustomResource(scope, 'Key', { provider, resourceType: 'Custom::Key', properties: { size: 1 } });

  new AwsCall(scope, 'Snapshot', {
    resources: ['*'],
    identity: [],
    neverShared: true,
    onCreate: {
      service: 'DynamoDB',
      action: 'createBackup',
      parameters: { TableName: 'routes', BackupName: 'first' },
      physicalResourceId: PhysicalResourceId.fromResponse('BackupDetails.BackupArn'),
    },
    onDelete: {
      service: 'DynamoDB',
      action: 'deleteBackup',
      parameters: { BackupArn: new PhysicalResourceIdReference() },
    },
  });

  new DeployTask(scope, 'Seed', {
    job: Job.fromHandler(ProviderHandler.fromEntry(locate('seed.ts'))),
    runs: Runs.ONCE,
  });
}

/** Only `byAttribute` shows that another queue has another tag, and only `creation` that it has another route. */
function addCalls(stack: Stack, id: string): void {
  const queue = new CfnResource(stack, id, { type: 'AWS::SQS::Queue' });
  const [arn, url] = [queue.getAtt('Arn').toString(), queue.getAtt('QueueUrl').toString()];

  const ResourceArn = stack.formatArn({ service: 'dynamodb', resource: 'table/routes' });
  const call = new AwsCall(stack, `${id}Tag`, {
    resources: ['*'],
    identity: [arn],
    onUpdate: {
      service: 'DynamoDB',
      action: 'tagResource',
      parameters: { ResourceArn, Tags: [{ Key: arn, Value: '' }] },
    },
    onDelete: { service: 'DynamoDB', action: 'untagResource', parameters: { ResourceArn, TagKeys: [arn] } },
  });
  Annotations.of(call).acknowledgeWarning('cdk-custom-resource-kit:mayTakeOver');

  const [TableName, Key] = ['routes', { id: { S: url } }];
  const parameters = { TableName, Item: Key, ConditionExpression: 'attribute_not_exists(id)' };
  new AwsCall(stack, `${id}Route`, {
    resources: ['*'],
    identity: [url],
    onCreate: { service: 'DynamoDB', action: 'putItem', parameters },
    onDelete: { service: 'DynamoDB', action: 'deleteItem', parameters: { TableName, Key } },
  });
}
