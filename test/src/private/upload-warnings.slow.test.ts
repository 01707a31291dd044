/** What reads an upload during a deployment sees its new content. deploy-task/options.slow.test.ts has the jobs. */
import * as path from 'node:path';
import * as cdk from 'aws-cdk-lib';
import * as rest from 'aws-cdk-lib/aws-apigateway';
import * as http from 'aws-cdk-lib/aws-apigatewayv2';
import * as appsync from 'aws-cdk-lib/aws-appsync';
import * as iam from 'aws-cdk-lib/aws-iam';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import * as s3 from 'aws-cdk-lib/aws-s3';
import { BucketDeployment, Source } from 'aws-cdk-lib/aws-s3-deployment';
import * as sfn from 'aws-cdk-lib/aws-stepfunctions';
import { Construct } from 'constructs';
import * as kit from '../../../src';
import { acknowledge } from '../../support/acknowledge';
import { aFunction } from '../deploy-task/support';
import { aFolder, anApp, aProject, aProvider, getResources, removeTemporaryFolders, theOne } from '../support';

afterAll(removeTemporaryFolders);

const ID = 'uploadIsNotWatched';
const SITE = aFolder({ 'prices.csv': '1' });

const aShop = (): cdk.Stack => new cdk.Stack(anApp({ context: { 'aws:cdk:bundling-stacks': [] } }), 'Shop');

/** Synthesizes the app, and returns each finding, with its level and its construct. */
function listFindings({ node: { root } }: Construct): string[] {
  if (cdk.App.isApp(root)) root.synth();

  return root.node.findAll().flatMap(({ node }) => {
    const warnings = node.metadata.filter(({ data }) => String(data).endsWith(`:${ID}]`));
    const isError = node.metadata.some(({ type, data }) => type === 'aws:cdk:error' && String(data).includes(ID));
    return warnings.map(({ data }) => `${isError ? 'error' : 'warning'} ${node.path}: ${data}`);
  });
}

const listLevels = (scope: Construct): string[] => listFindings(scope).map((finding) => finding.replace(/ .*/, ''));

function addFolder(stack: cdk.Stack, bucket: s3.IBucket = new s3.Bucket(stack, 'Bucket')) {
  return { bucket, files: new kit.BucketFolder(stack, 'Files', { bucket, path: SITE }) };
}

function addObject(stack: cdk.Stack, { key = 'file', content = 'old', versioned = true } = {}) {
  const bucket = new s3.Bucket(stack, 'Bucket', { versioned });
  const object = new kit.BucketObject(stack, 'Object', { bucket, key, source: kit.ObjectSource.string(content) });
  return { bucket, object };
}

describe('a call', () => {
  const INDEX = { service: 'bedrock-agent', action: 'startIngestionJob', parameters: { knowledgeBaseId: 'KB' } };
  const addCall = (stack: cdk.Stack, props: kit.AwsCallProps) =>
    new kit.AwsCall(stack, 'Call', { identity: [], resources: ['*'], ...props });
  const store = (Value: string) => ({ service: 'SSM', action: 'putParameter', parameters: { Name: 'a', Value } });

  test('that waits for a folder gets an error', () => {
    const stack = aShop();
    addCall(stack, { onUpdate: INDEX }).node.addDependency(addFolder(stack).files);

    expect(listFindings(stack)).toEqual([
      'error Shop/Call: The call waits for Shop/Files, but does not run again when its files change. Add the ' +
        "upload's revision to rerunOn. If the call does not read the files, acknowledge this. " +
        `[ack: cdk-custom-resource-kit:${ID}]`,
    ]);
  });

  test.each<[string, (stack: cdk.Stack) => kit.AwsCallProps, string[]]>([
    ['refers to an object', (stack) => ({ onUpdate: store(addObject(stack).object.s3Uri) }), ['error']],
    ['only stores a URL', (stack) => ({ onUpdate: store(addObject(stack).object.objectUrl) }), ['warning']],
    [
      'has onDelete',
      (stack) => ({ onUpdate: store(addObject(stack).object.s3Uri), onDelete: store('none') }),
      ['warning'],
    ],
    ['has only onCreate', (stack) => ({ onCreate: store(addObject(stack).object.s3Uri) }), []],
    [
      'only looks up',
      (stack) => ({ onUpdate: { ...store(addObject(stack).object.s3Uri), action: 'getParameter' } }),
      [],
    ],
    [
      'has the checksum in rerunOn',
      (stack) => {
        const { object } = addObject(stack);
        return { onUpdate: store(object.s3Uri), rerunOn: [object.checksumSha256] };
      },
      [],
    ],
  ])('that %s', (_, getProps, levels) => {
    const stack = aShop();
    addCall(stack, getProps(stack));

    expect(listLevels(stack)).toEqual(levels);
  });

  test('that waits for a BucketDeployment is told to add its objectKeys', () => {
    const stack = aShop();
    const destinationBucket = new s3.Bucket(stack, 'Bucket');
    const upload = new BucketDeployment(stack, 'Upload', { destinationBucket, sources: [Source.asset(SITE)] });
    addCall(stack, { onUpdate: INDEX }).node.addDependency(upload);

    expect(listFindings(stack)).toEqual([expect.stringMatching(/^error .* objectKeys to rerunOn/)]);
  });

  test('in a nested stack can watch the revision', () => {
    const stack = aShop();
    const { files } = addFolder(stack);
    addCall(new cdk.NestedStack(stack, 'Nested'), { onUpdate: INDEX, rerunOn: [files.revision] });

    expect(listFindings(stack)).toEqual([]);
  });

  test('in another stack is told to add a fingerprint, which changes its template', () => {
    const synth = (content: string, isFixed: boolean) => {
      const shop = aShop();
      const [search, folder] = [new cdk.Stack(shop.node.root, 'Search'), aFolder({ 'prices.csv': content })];
      const files = new kit.BucketFolder(shop, 'Files', { bucket: new s3.Bucket(shop, 'Bucket'), path: folder });
      const rerunOn = [isFixed ? cdk.FileSystem.fingerprint(folder) : files.revision];
      const call = addCall(search, { onUpdate: INDEX, rerunOn });
      call.node.addDependency(files);
      if (isFixed) acknowledge(call, ID);
      return { findings: listFindings(shop), call: theOne(search, 'Custom::AwsCall') };
    };

    const [before, after] = [synth('1', true), synth('2', true)];

    expect(synth('1', false).findings).toEqual([expect.stringMatching(/^error .*\. Add FileSystem.fingerprint of/)]);
    expect(after.findings).toEqual([]);
    expect(after.call).not.toEqual(before.call);
  });
});

describe("a handler's resource", () => {
  const addLoad = (stack: cdk.Stack, provider: kit.IResourceProvider, properties = {}) =>
    new kit.TypedCustomResource(stack, 'Load', { provider, resourceType: 'Custom::Load', properties });
  const readAll = new iam.PolicyStatement({ actions: ['s3:GetObject'], resources: ['*'] });

  interface Scene {
    readonly bucket: s3.IBucket;
    readonly provider: kit.ResourceProvider;
    readonly load: kit.TypedCustomResource;
  }

  describe.each([
    ['own', (stack: cdk.Stack) => new s3.Bucket(stack, 'Bucket')],
    ['imported', (stack: cdk.Stack) => s3.Bucket.fromBucketName(stack, 'Bucket', 'prices')],
  ])('that waits for a folder in an %s bucket', (_, addBucket) => {
    test.each<[string, (scene: Scene) => unknown, string]>([
      ['can read no bucket', () => {}, 'warning'],
      ['has a grant', ({ bucket, load }) => bucket.grantRead(load), 'error'],
      ['has a grant of its provider', ({ bucket, provider }) => bucket.grantRead(provider), 'error'],
      ['has a grant of its function', ({ bucket, provider }) => bucket.grantRead(provider.handlerFunction), 'error'],
      ['can read every bucket', ({ provider }) => provider.addToRolePolicy(readAll), 'error'],
    ])('and %s', (__, grant, level) => {
      const stack = aShop();
      const { bucket, files } = addFolder(stack, addBucket(stack));
      const provider = aProvider(stack);
      const load = addLoad(stack, provider);
      load.node.addDependency(files);
      grant({ bucket, provider, load });

      expect(listLevels(stack)).toEqual([level]);
    });
  });

  test('whose relayed function has the bucket in its environment gets an error', () => {
    const stack = aShop();
    const { bucket, files } = addFolder(stack);
    const handler = aFunction(stack, 'Fn', { environment: { BUCKET: bucket.bucketName } });
    addLoad(stack, new kit.RelayProvider(stack, 'Provider', { handler })).node.addDependency(files);

    expect(listFindings(stack)).toEqual([
      expect.stringMatching(
        /^error Shop\/Load: .* revision to Things.rerunOn or to the properties, .* replaces the thing\./,
      ),
    ]);
  });

  test.each([
    ['s3Uri', 'error'],
    ['objectUrl', 'warning'],
  ] as const)("that has an object's %s gets a(n) %s", (member, level) => {
    const stack = aShop();
    addLoad(stack, aProvider(stack), { location: addObject(stack).object[member] });

    expect(listLevels(stack)).toEqual([level]);
  });

  test("that only stores the bucket's domain gets a warning", () => {
    const stack = aShop();
    const { bucket, files } = addFolder(stack);
    addLoad(stack, aProvider(stack), { target: bucket.bucketWebsiteDomainName }).node.addDependency(files);

    expect(listLevels(stack)).toEqual(['warning']);
  });

  test('can watch the revision with Things.rerunOn', () => {
    const stack = new cdk.Stack(anApp(), 'Shop');
    const code = "exports.handler = require('cdk-custom-resource-kit/runtime').defineHandler({ apply() {} });";
    const entry = path.join(aProject({ 'package.json': '{}', 'load.js': code }), 'load.js');
    const load = addLoad(stack, aProvider(stack, { handler: kit.ProviderHandler.fromEntry(entry) }));
    kit.Things.of(load).rerunOn([addFolder(stack).files.revision]);

    expect(listFindings(stack)).toEqual([]);
  });

  test('keeps what a later aspect adds to a Lazy in its properties', () => {
    const stack = aShop();
    const names: string[] = [];
    const later = new cdk.CfnResource(new cdk.Stack(stack.node.root, 'Later'), 'Later', { type: 'Acme::Any::Thing' });
    const queue = new cdk.aws_sqs.CfnQueue(stack, 'Queue', {
      queueName: cdk.Lazy.string({ produce: () => names.join() }),
    });
    const load = addLoad(stack, aProvider(stack, { environment: { QUEUE: queue.ref } }));
    load.node.defaultChild?.node.addDependency(queue);
    load.node.addDependency(addFolder(stack).files);
    cdk.Aspects.of(later).add({ visit: () => names.push('late') });

    expect(theOne(stack, 'AWS::SQS::Queue')[1].QueueName).toBe('late');
  });
});

test('ready-made resources may wait for an upload', () => {
  const stack = aShop();
  const { bucket, files } = addFolder(stack);
  const source = kit.ObjectSource.json({ files: files.fileCount });
  new kit.BucketObject(stack, 'Object', { bucket, key: 'config.json', source }).node.addDependency(files);

  expect(listFindings(stack)).toEqual([]);
});

describe('a resource that copies an object', () => {
  interface Location {
    readonly bucket: s3.IBucket;
    readonly key: string;
    readonly version?: string;
  }
  type AddReader = (stack: cdk.Stack, location: Location) => Construct;

  const toS3Location = ({ bucket, key, version }: Location) => ({ bucket: bucket.bucketName, key, version });
  const toUri = ({ bucket, key }: Location): string => bucket.s3UrlForObject(key);
  const toCode = ({ bucket, key, version }: Location) =>
    lambda.Code.fromBucketV2(bucket, key, { objectVersion: version });
  const addGraph = (stack: cdk.Stack, definitionS3Location?: string) => {
    const api = new appsync.CfnGraphQLApi(stack, 'Graph', { name: 'shop', authenticationType: 'API_KEY' });
    return new appsync.CfnGraphQLSchema(stack, 'Schema', { apiId: api.attrApiId, definitionS3Location });
  };
  const addResolver = (stack: cdk.Stack, code: appsync.Code) => {
    const api = appsync.GraphqlApi.fromGraphqlApiAttributes(stack, 'Graph', { graphqlApiId: 'shop' });
    const runtime = appsync.FunctionRuntime.JS_1_0_0;
    return new appsync.Resolver(stack, 'Reader', { api, typeName: 'Query', fieldName: 'price', code, runtime });
  };
  const aCertificate = (stack: cdk.Stack) =>
    cdk.aws_certificatemanager.Certificate.fromCertificateArn(stack, 'Tls', 'arn:aws:acm:eu-west-1:1:certificate/a');

  /** The type is that of the resource that CloudFormation must update or replace. */
  const WITH_VERSION: [string, AddReader][] = [
    ['AWS::Lambda::Function', (stack, at) => aFunction(stack, 'Reader', { code: toCode(at) })],
    [
      'AWS::StepFunctions::StateMachine',
      (stack, at) =>
        new sfn.StateMachine(stack, 'Reader', {
          definitionBody: { bind: () => ({ definitionS3Location: toS3Location(at) }) },
        }),
    ],
    ['AWS::ApiGatewayV2::Api', (stack, at) => new http.CfnApi(stack, 'Reader', { bodyS3Location: toS3Location(at) })],
    [
      'AWS::ApiGateway::DomainName',
      (stack, mtls) =>
        new rest.DomainName(stack, 'Reader', { domainName: 'a.com', certificate: aCertificate(stack), mtls }),
    ],
    [
      'AWS::ApiGatewayV2::DomainName',
      (stack, mtls) =>
        new http.DomainName(stack, 'Reader', { domainName: 'a.com', certificate: aCertificate(stack), mtls }),
    ],
  ];
  const WITH_HASH: [string, AddReader][] = [
    [
      'AWS::ApiGateway::Deployment',
      (stack, { bucket, key, version }) =>
        new rest.SpecRestApi(stack, 'Reader', { apiDefinition: rest.ApiDefinition.fromBucket(bucket, key, version) }),
    ],
    [
      'AWS::Lambda::Version',
      (stack, at) => aFunction(stack, 'Reader', { code: toCode(at) }).addAlias('live').version.lambda,
    ],
    ['AWS::Lambda::LayerVersion', (stack, at) => new lambda.LayerVersion(stack, 'Reader', { code: toCode(at) })],
    ['AWS::AppSync::GraphQLSchema', (stack, at) => addGraph(stack, toUri(at))],
    ['AWS::AppSync::Resolver', (stack, at) => addResolver(stack, { bind: () => ({ s3Location: toUri(at) }) })],
  ];
  const PLACES: Record<string, (shop: cdk.Stack) => cdk.Stack> = {
    'its stack': (shop) => shop,
    'a nested stack': (shop) => new cdk.NestedStack(shop, 'Nested'),
    'another stack': (shop) => new cdk.Stack(shop.node.root, 'Other'),
  };

  const toEntries = (stack: cdk.Stack, wanted: string) =>
    Object.entries(getResources(stack))
      .filter(([id, { Type }]) => Type === wanted && /^(?:Reader|Schema)/.test(id))
      .map(([id, { Properties }]) => [id, Properties]);

  function synthWithHash(type: string, addReader: AddReader, content: string, place = (shop: cdk.Stack) => shop) {
    const shop = aShop();
    const key = `${cdk.FileSystem.fingerprint(path.join(aFolder({ file: content }), 'file'))}.json`;
    const { bucket, object } = addObject(shop, { key, content });
    const stack = place(shop);
    addReader(stack, { bucket, key }).node.addDependency(object);
    return { findings: listFindings(shop), entries: toEntries(stack, type) };
  }

  test.each(WITH_VERSION)('%s is told to pass versionId, which then is among its properties', (type, addReader) => {
    const [wrong, fixed] = [false, true].map((isFixed) => {
      const stack = aShop();
      const { bucket, object } = addObject(stack);
      addReader(stack, { bucket, key: object.objectKey, version: isFixed ? object.versionId : undefined });
      return stack;
    });

    expect(listFindings(wrong!)).toEqual([expect.stringMatching(/^error Shop\/Reader.* Shop\/Object, .* versionId/)]);
    expect(listFindings(fixed!)).toEqual([]);
    expect(JSON.stringify(toEntries(fixed!, type))).toContain('"versionId"');
  });

  test.each(WITH_HASH)('%s is told to use a hash, and then changes with the content', (type, addReader) => {
    const stack = aShop();
    const { bucket, object } = addObject(stack);
    addReader(stack, { bucket, key: object.objectKey, version: object.versionId });

    const [before, after] = ['old', 'new'].map((content) => synthWithHash(type, addReader, content));

    expect(listFindings(stack)).toEqual([expect.stringMatching(/^error .* Put a hash/)]);
    expect(after?.findings).toEqual([]);
    expect(after?.entries).not.toEqual(before?.entries);
  });

  const addFunction: AddReader = (stack, at) => aFunction(stack, 'Reader', { code: toCode(at) });

  test.each([
    ['a nested stack', []],
    ['another stack', [expect.stringMatching(/^error Other\/Reader.* Put a hash/)]],
  ])('in %s, versionId is enough only if one deployment has both, and a hash always', (name, findings) => {
    const [shop, place = () => shop] = [aShop(), PLACES[name]];
    const { bucket, object } = addObject(shop);
    addFunction(place(shop), { bucket, key: object.objectKey, version: object.versionId });

    const [before, after] = ['1', '2'].map((one) => synthWithHash('AWS::Lambda::Function', addFunction, one, place));

    expect(listFindings(shop)).toEqual(findings);
    expect(after?.findings).toEqual([]);
    expect(after?.entries).not.toEqual(before?.entries);
  });

  test('a REST API needs the key as a string, because its deployment ignores an attribute', () => {
    const stack = aShop();
    const { bucket, object } = addObject(stack, { key: 'a1'.repeat(32) });
    new rest.SpecRestApi(stack, 'Api', { apiDefinition: rest.ApiDefinition.fromBucket(bucket, object.objectKey) });

    expect(listLevels(stack)).toEqual(['error']);
  });

  test('versionId is not enough in a bucket without versions, where it is always empty', () => {
    const stack = aShop();
    const { bucket, object } = addObject(stack, { versioned: false });
    addFunction(stack, { bucket, key: object.objectKey, version: object.versionId });

    expect(listFindings(stack)).toEqual([expect.stringMatching(/^error .* enable versioning/)]);
  });

  test.each([
    ['file', ['error']],
    ['other-file', []],
  ])('with a dependency on the object, the literal key %s has the findings %j', (key, levels) => {
    const stack = aShop();
    const { bucket, object } = addObject(stack);
    addFunction(stack, { bucket, key }).node.addDependency(object);

    expect(listLevels(stack)).toEqual(levels);
  });

  test('can acknowledge it, which does not cover another reader', () => {
    const stack = aShop();
    const { bucket, object } = addObject(stack);
    acknowledge(addFunction(stack, { bucket, key: object.objectKey }), ID);
    addGraph(stack, object.s3Uri);

    expect(listFindings(stack)).toEqual([expect.stringMatching(/^error Shop\/Schema: /)]);
  });

  test('is found in each stage, even if an earlier one has been synthesized', () => {
    const app = anApp();
    for (const name of ['Test', 'Production']) {
      const stage = new cdk.Stage(app, name);
      const stack = new cdk.Stack(stage, 'Shop');
      addGraph(stack, addObject(stack).object.s3Uri);
      stage.synth();
    }

    expect(listLevels(app)).toEqual(['error', 'error']);
  });

  test('is not one that reads it at run time', () => {
    const stack = aShop();
    const { object } = addObject(stack);
    const code = `fetch('${object.objectUrl}')`;
    aFunction(stack, 'Fn', { code: lambda.Code.fromInline(code), environment: { KEY: object.objectKey } });
    addResolver(stack, appsync.Code.fromInline(code));
    const start = new sfn.Pass(stack, 'Pass', { parameters: { uri: object.s3Uri } });
    new sfn.StateMachine(stack, 'Machine', { definitionBody: sfn.DefinitionBody.fromChainable(start) });
    new rest.RestApi(stack, 'Api').root.addMethod('GET', new rest.HttpIntegration(object.objectUrl));

    expect(listFindings(stack)).toEqual([]);
  });
});
