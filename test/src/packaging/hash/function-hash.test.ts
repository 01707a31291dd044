import { Aws, CfnCondition, CfnOutput, CfnParameter, CfnResource, Fn, NestedStack, Stack } from 'aws-cdk-lib';
import { Annotations, Match, Template } from 'aws-cdk-lib/assertions';
import * as ecr from 'aws-cdk-lib/aws-ecr';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import * as s3 from 'aws-cdk-lib/aws-s3';
import * as secretsmanager from 'aws-cdk-lib/aws-secretsmanager';
import { RelayProvider, TypedCustomResource } from '../../../../src';
import { FunctionHashOptions, hashFunctionCode } from '../../../../src/packaging/hash/function-hash';
import { aFolder, anApp, aStack, removeTemporaryFolders, theOne } from '../../support';

afterAll(removeTemporaryFolders);

const HASH = /^[0-9a-f]{64}$/;
const WITH_ENVIRONMENT = { isJob: true };

function aFunction(stack: Stack, props: Partial<lambda.FunctionProps> = {}, id = 'Job'): lambda.Function {
  const code = lambda.Code.fromInline('def handler(event, context): pass');
  return new lambda.Function(stack, id, {
    code,
    handler: 'index.handler',
    runtime: lambda.Runtime.PYTHON_3_13,
    ...props,
  });
}

const anAsset = (text: string): lambda.Code => lambda.Code.fromAsset(aFolder({ 'index.py': text }));
const inline = (text: string): Partial<lambda.FunctionProps> => ({ code: lambda.Code.fromInline(text) });
const aBucket = (stack: Stack): s3.IBucket => s3.Bucket.fromBucketName(stack, 'Bucket', 'code');
const aLayer = (stack: Stack, text: string, id = 'Layer'): lambda.ILayerVersion =>
  new lambda.LayerVersion(stack, id, { code: anAsset(text) });

function hash(define: (stack: Stack) => lambda.IFunction, options?: FunctionHashOptions, stack = aStack()): unknown {
  return stack.resolve(hashFunctionCode(define(stack), options));
}

type Define = (stack: Stack, value: string, id: string) => lambda.IFunction;

describe.each<[string, Define]>([
  ['inline code', (stack, value, id) => aFunction(stack, inline(value), id)],
  ['an asset', (stack, value, id) => aFunction(stack, { code: anAsset(value) }, id)],
  ['the handler', (stack, value, id) => aFunction(stack, { handler: `index.f${value}` }, id)],
  [
    'an object key',
    (stack, value, id) => aFunction(stack, { code: lambda.Code.fromBucket(aBucket(stack), value) }, id),
  ],
  [
    'an object version',
    (stack, value, id) => aFunction(stack, { code: lambda.Code.fromBucket(aBucket(stack), 'job.zip', value) }, id),
  ],
  [
    'an image asset',
    (stack, value, id) =>
      new lambda.DockerImageFunction(stack, id, {
        code: lambda.DockerImageCode.fromImageAsset(aFolder({ Dockerfile: `FROM scratch\n# ${value}` })),
      }),
  ],
  [
    "an image's command",
    (stack, value, id) =>
      new lambda.DockerImageFunction(stack, id, {
        code: lambda.DockerImageCode.fromEcr(ecr.Repository.fromRepositoryName(stack, 'Repository', 'jobs'), {
          tagOrDigest: `sha256:${'a'.repeat(64)}`,
          cmd: [value],
        }),
      }),
  ],
  ['a layer', (stack, value, id) => aFunction(stack, { layers: [aLayer(stack, value, `${id}Layer`)] }, id)],
  [
    'an imported layer',
    (stack, value, id) => {
      const arn = `arn:aws:lambda:eu-west-1:123456789012:layer:tools:${value}`;
      return aFunction(stack, { layers: [lambda.LayerVersion.fromLayerVersionArn(stack, 'Layer', arn)] }, id);
    },
  ],
  ['the code behind an alias', (stack, value, id) => aFunction(stack, inline(value), id).addAlias('live')],
  ['the code of the current version', (stack, value, id) => aFunction(stack, inline(value), id).currentVersion],
  ['the code of $LATEST', (stack, value, id) => aFunction(stack, inline(value), id).latestVersion],
  [
    'the number of an imported version',
    (stack, value, id) =>
      lambda.Version.fromVersionArn(stack, id, `arn:aws:lambda:eu-west-1:123456789012:function:job:${value}`),
  ],
  [
    'the code of a singleton',
    (stack, value, id) =>
      new lambda.SingletonFunction(stack, id, {
        uuid: id,
        code: lambda.Code.fromInline(value),
        handler: 'index.handler',
        runtime: lambda.Runtime.PYTHON_3_13,
      }),
  ],
  [
    'the code of a function of this app that is imported by its ARN',
    (stack, value, id) =>
      lambda.Function.fromFunctionArn(stack, 'Import', aFunction(stack, inline(value), id).functionArn),
  ],
  [
    'an override',
    (stack, value, id) => {
      const fn = aFunction(stack, {}, id);
      (fn.node.defaultChild as lambda.CfnFunction).addPropertyOverride('Code.ZipFile', value);
      return fn;
    },
  ],
])('%s', (_, define) => {
  test('changes the hash, but a new logical ID and other constructs do not', () => {
    const first = hash((stack) => define(stack, '1', 'Job'));
    const crowded = aStack();
    aFunction(crowded, { code: anAsset('other') }, 'Other');

    expect(first).toMatch(HASH);
    expect(hash((stack) => define(stack, '1', 'Renamed'), {}, crowded)).toBe(first);
    expect(hash((stack) => define(stack, '2', 'Job'))).not.toBe(first);
  });
});

test('settings, the runtime and the asset bucket do not count', () => {
  const elsewhere = new Stack(anApp(), 'Elsewhere', { env: { account: '210987654321', region: 'us-east-2' } });
  const settings = { memorySize: 512, runtime: lambda.Runtime.PYTHON_3_12, environment: { A: 'b' } };

  expect(hash((stack) => aFunction(stack, { code: anAsset('1'), ...settings }), {}, elsewhere)).toBe(
    hash((stack) => aFunction(stack, { code: anAsset('1') })),
  );
});

test('values that are only known at deployment follow the hash', () => {
  const stack = aStack();
  const [bucketNameParam, objectKeyParam] = ['Bucket', 'Key'].map((id) => new CfnParameter(stack, id));
  const code = lambda.Code.fromCfnParameters({ bucketNameParam, objectKeyParam });

  expect(hash(() => aFunction(stack, { code }), {}, stack)).toEqual({
    'Fn::Join': ['', [expect.stringMatching(/^[0-9a-f]{64} $/), { Ref: 'Bucket' }, ' ', { Ref: 'Key' }]],
  });
});

test('a list and a condition stay valid in a string', () => {
  const stack = aStack();
  const fn = aFunction(stack);
  const resource = fn.node.defaultChild as lambda.CfnFunction;
  const { logicalId } = new CfnCondition(stack, 'IsNew', { expression: Fn.conditionEquals('a', 'b') });
  resource.layers = new CfnParameter(stack, 'Layers', { type: 'CommaDelimitedList' }).valueAsList;
  resource.code = Fn.conditionIf(logicalId, { ZipFile: 'new' }, { ZipFile: 'old' });

  expect(hash(() => fn, {}, stack)).toEqual({
    'Fn::Join': ['', [expect.any(String), { 'Fn::Join': [',', { Ref: 'Layers' }] }]],
  });
});

test('another stack imports nothing that would block a change of the code, and warns of what it misses', () => {
  const app = anApp();
  const [producer, consumer] = [new Stack(app, 'Producer'), new Stack(app, 'Consumer')];
  const fn = aFunction(producer, { code: lambda.Code.fromCfnParameters(), layers: [aLayer(producer, '1')] });
  new CfnOutput(consumer, 'Hash', { value: hashFunctionCode(fn) ?? '' });

  expect(Template.fromStack(consumer).toJSON().Outputs.Hash.Value).toMatch(HASH);
  expect(Template.fromStack(producer).toJSON().Outputs).toBeUndefined();
  Annotations.fromStack(producer).hasWarning('/Producer/Job', Match.stringLikeRegexp('LambdaSourceObjectKeyParameter'));
});

test("a nested stack receives its parent's values", () => {
  const stack = aStack();
  const nested = new NestedStack(stack, 'Nested');
  const fn = aFunction(stack, { code: lambda.Code.fromCfnParameters() });
  new CfnOutput(nested, 'Hash', { value: hashFunctionCode(fn) ?? '' });

  expect(Object.keys(Template.fromStack(nested).toJSON().Parameters)).toHaveLength(2);
});

describe('isJob', () => {
  const hashWith = (environment: Record<string, string>): unknown =>
    hash((stack) => aFunction(stack, { environment }), WITH_ENVIRONMENT);

  test('names and values count, but not their order', () => {
    expect(hashWith({ AA: '1', BB: '2' })).toBe(hashWith({ BB: '2', AA: '1' }));
    expect(new Set([hashWith({}), hashWith({ AA: '1' }), hashWith({ AA: '2' }), hashWith({ BB: '1' })]).size).toBe(4);
  });

  test('references are copied, but secrets are not', () => {
    const stack = aStack();
    const environment = {
      HOST: new CfnParameter(stack, 'Host').valueAsString,
      KEY: new CfnParameter(stack, 'Key', { noEcho: true }).valueAsString,
      PASSWORD: new secretsmanager.Secret(stack, 'Secret').secretValue.unsafeUnwrap(),
      TOKEN: '{{resolve:secretsmanager:token}}',
    };

    expect(hash(() => aFunction(stack, { environment }), WITH_ENVIRONMENT, stack)).toEqual({
      'Fn::Join': ['', [expect.stringMatching(/^[0-9a-f]{64} $/), { Ref: 'Host' }]],
    });
  });
});

describe('RelayProvider.handlerHash', () => {
  function synthesizeHash(change: (fn: lambda.Function, hash: string) => void): unknown {
    const stack = aStack();
    const handler = aFunction(stack);
    const provider = new RelayProvider(stack, 'Relay', { handler });
    const properties = { code: provider.handlerHash };
    new TypedCustomResource(stack, 'Migrate', { provider, resourceType: 'Custom::Migrate', properties });
    change(handler, provider.handlerHash);
    Template.fromStack(stack).resourceCountIs('AWS::Lambda::Version', 0);
    return theOne(stack, 'Custom::Migrate')[1].code;
  }

  test('includes a layer that is added later', () => {
    expect(synthesizeHash((fn) => fn.addLayers(aLayer(fn.stack, '1')))).not.toBe(synthesizeHash(() => {}));
  });

  test("can be in the function's own environment", () => {
    expect(synthesizeHash((fn, own) => fn.addEnvironment('CODE', own))).toBe(synthesizeHash(() => {}));
  });

  test('throws for an imported function', () => {
    const stack = aStack();
    const handler = lambda.Function.fromFunctionName(stack, 'Job', 'job');
    const provider = new RelayProvider(stack, 'Relay', { handler, roleHasPermissions: true });

    expect(() => provider.handlerHash).toThrow(/Relay: handlerHash requires a function that this app defines/);
  });
});

describe('an optional variable that refers to a conditional resource', () => {
  function renderHash(isConditional: boolean, choose = (ref: string) => ref): string {
    const stack = aStack();
    const queue = new CfnResource(stack, 'Queue', { type: 'AWS::SQS::Queue' });
    if (isConditional) queue.cfnOptions.condition = new CfnCondition(stack, 'HasQueue');
    const QUEUE = Fn.conditionIf('IsProd', choose(queue.ref), Aws.NO_VALUE).toString();
    return JSON.stringify(hash(() => aFunction(stack, { environment: { QUEUE } }), WITH_ENVIRONMENT, stack));
  }

  test.each<[string, (ref: string) => string]>([
    ['{"Ref":"Queue"}', (ref) => ref],
    ['{"Ref":"Queue"}', (ref) => `${ref}/audit`],
    ['{"Ref":"Queue"}', (ref) => Fn.conditionIf('IsAudited', ref, Aws.NO_VALUE).toString()],
    ['{"Fn::Select":[4,{"Fn::Split":["/",{"Ref":"Queue"}]}]}', (ref) => Fn.select(4, Fn.split('/', ref))],
  ])("has %s under the resource's condition, and nothing else differs", (value, choose) => {
    const unconditional = renderHash(false, choose);

    expect(unconditional).toContain(value);
    expect(renderHash(true, choose)).toBe(unconditional.replace(value, `{"Fn::If":["HasQueue",${value},""]}`));
  });

  test('keeps a fallback of its own', () => {
    const choose = (ref: string): string => Fn.conditionIf('HasQueue', ref, 'none').toString();

    expect(renderHash(true, choose)).toBe(renderHash(false, choose));
  });
});
