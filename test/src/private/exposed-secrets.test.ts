/** Secret outputs in other Regions, and those known by name. define-construct.test.ts has those of a contract. */
import * as cdk from 'aws-cdk-lib';
import { Annotations, Match } from 'aws-cdk-lib/assertions';
import { Secret } from 'aws-cdk-lib/aws-secretsmanager';
import { Construct } from 'constructs';
import * as z from 'zod';
import { AwsCall, OutputType, TypedCustomResource } from '../../../src';
import { defineResource } from '../../../src/contract';
import { defineConstruct } from '../../../src/typed';
import { acknowledge } from '../../support/acknowledge';
import { anApp, aProvider, listTypes, removeTemporaryFolders, theOne } from '../support';

afterAll(removeTemporaryFolders);

const WRITER = 'Custom::CrossRegionExportWriter';

const Key = defineConstruct(
  defineResource({
    resourceType: 'Custom::Key',
    properties: z.object({}),
    outputs: { value: 'string', valueId: 'string', pin: 'number', codes: 'string[]', previous: 'string?' },
    secretOutputs: ['value', 'pin', 'codes', 'previous'],
  }),
);

function addStack(scope: Construct, id: string, region: string): cdk.Stack {
  return new cdk.Stack(scope, id, { env: { account: '111122223333', region }, crossRegionReferences: true });
}

function createStacks(strength = 'strong') {
  const app = anApp({ context: { '@aws-cdk/core:defaultCrossStackReferences': strength } });
  return { app, shop: addStack(app, 'Shop', 'eu-west-1'), edge: addStack(app, 'Edge', 'us-east-1') };
}

const addKey = (stack: cdk.Stack) => new Key(stack, 'Key', { provider: aProvider(stack) });

function addCall(stack: cdk.Stack, when: 'onRead' | 'onUpdate', path: string, type = OutputType.STRING): AwsCall {
  return new AwsCall(stack, 'Key', {
    identity: [],
    [when]: { service: 'APIGateway', action: 'getApiKeys', parameters: { includeValues: true } },
    outputs: { [path]: type },
    secretOutputs: [path],
    resources: ['*'],
  });
}

function addReader(stack: cdk.Stack, value: unknown): void {
  new cdk.CfnResource(stack, 'Reader', { type: 'Acme::Edge::Reader', properties: { value } });
}

function listWarnings(stack: cdk.Stack): string[] {
  return Annotations.fromStack(stack)
    .findWarning('*', Match.stringLikeRegexp('secretCrossesRegions'))
    .map(({ id, entry }) => `${id}: ${entry.data}`);
}

test('synthesis warns of a secret output that another Region reads', () => {
  const { shop, edge } = createStacks();
  addReader(edge, addKey(shop).value);

  expect(listWarnings(shop)).toEqual([
    '/Shop/Key: The output "value" is secret, but a stack in us-east-1 reads it, so aws-cdk-lib copies it into an ' +
      'unencrypted SSM parameter. Store it in a Secret in this stack, with a secretName and with us-east-1 in ' +
      'replicaRegions. Let the other stack depend on this one, and read that name with Secret.fromSecretNameV2. The ' +
      'name must not end in a hyphen and six characters. ' +
      'If the parameter is already deployed, acknowledge this, and deploy the Secret first. Then change the other stack, deploy it with ' +
      '--exclusively, deploy this one again, and rotate the secret. [ack: cdk-custom-resource-kit:secretCrossesRegions]',
  ]);
});

test.each<[string, (stack: cdk.Stack) => unknown]>([
  ['part of a string', (stack) => `Bearer ${addKey(stack).value}`],
  ['a number', (stack) => addKey(stack).pin],
  ['a list', (stack) => addKey(stack).codes],
  ['optional', (stack) => addKey(stack).getAttString('previous')],
  ['from onRead', (stack) => addCall(stack, 'onRead', 'items.0.value').getAttString('items.0.value')],
  ['from onUpdate', (stack) => addCall(stack, 'onUpdate', 'items.0.value').getResponseField('items.0.value')],
  [
    'a path with *',
    (stack) => addCall(stack, 'onRead', 'items.*.value', OutputType.STRING_LIST).getAttStringList('items.*.value'),
  ],
])('synthesis also warns if the secret output is %s', (_kind, addSecretOutput) => {
  const { shop, edge } = createStacks();
  addReader(edge, addSecretOutput(shop));

  expect(listWarnings(shop)).toHaveLength(1);
});

test('each Region that reads a secret output has one warning, even if only a nested stack reads it', () => {
  const { app, shop, edge } = createStacks();
  const key = addKey(shop);
  addReader(edge, key.value);
  addReader(addStack(app, 'SecondEdge', 'us-east-1'), key.value);
  addReader(new cdk.NestedStack(addStack(app, 'Asia', 'ap-south-1'), 'Nested'), key.value);

  expect(listWarnings(shop)).toEqual([expect.stringContaining('us-east-1'), expect.stringContaining('ap-south-1')]);
});

test("synthesis rejects a nested stack's secret output that another Region reads, because it needs an Output", () => {
  const { app, shop, edge } = createStacks();
  addReader(edge, addKey(new cdk.NestedStack(shop, 'Nested')).value);

  expect(() => app.synth()).toThrow('"value" is secret, but the Output Shop/Nested/');
});

// The oldest aws-cdk-lib has only strong references.
const testIfWeak = 'ReferenceStrength' in cdk ? test : test.skip;

testIfWeak.each(['weak', 'both'])('synthesis rejects the strength "%s", because it needs an Output', (strength) => {
  const { app, shop, edge } = createStacks(strength);
  addReader(edge, addKey(shop).value);

  expect(() => app.synth()).toThrow('"value" is secret, but the Output Shop/');
});

test('another Region may read the outputs that are not secret', () => {
  const { shop, edge } = createStacks();
  const key = addKey(shop);
  addReader(shop, key.value);
  addReader(edge, [key.valueId, key.ref]);

  expect(listWarnings(shop)).toEqual([]);
  expect(listTypes(shop)).toContain(WRITER);
});

test('a resource with the same logical ID in an inner stack causes no warning', () => {
  const { shop, edge } = createStacks();
  addKey(shop);
  const namesake = new cdk.CfnResource(addStack(shop, 'Inner', 'eu-west-1'), 'Key', { type: 'Acme::Shop::Key' });
  addReader(edge, namesake.getAtt('value'));

  expect(listWarnings(shop)).toEqual([]);
});

test('an AwsCall can acknowledge the warning', () => {
  const { shop, edge } = createStacks();
  const call = addCall(shop, 'onRead', 'items.0.value');
  addReader(edge, call.getAttString('items.0.value'));

  cdk.Annotations.of(call).acknowledgeWarning('cdk-custom-resource-kit:secretCrossesRegions');

  expect(listWarnings(shop)).toEqual([]);
});

test.each(['strong', 'weak'])('with the advice and %s references, the other Region reads a replica', (strength) => {
  const { app, shop, edge } = createStacks(strength);

  new Secret(shop, 'Stored', {
    secretName: 'shop/key',
    secretStringValue: cdk.SecretValue.resourceAttribute(addKey(shop).value),
    replicaRegions: [{ region: 'us-east-1' }],
  });
  edge.node.addDependency(shop);
  addReader(edge, Secret.fromSecretNameV2(edge, 'Replica', 'shop/key').secretValue.unsafeUnwrap());

  expect(listWarnings(shop)).toEqual([]);
  expect(listTypes(shop)).not.toContain(WRITER);
  expect(theOne(shop, 'AWS::SecretsManager::Secret')[1]).toEqual({
    Name: 'shop/key',
    SecretString: { 'Fn::GetAtt': ['Key', 'value'] },
    ReplicaRegions: [{ Region: 'us-east-1' }],
  });
  expect(theOne(edge, 'Acme::Edge::Reader')[1]).toEqual({
    value: '{{resolve:secretsmanager:arn:aws:secretsmanager:us-east-1:111122223333:secret:shop/key:SecretString:::}}',
  });
  expect(app.synth().getStackByName('Edge').manifest.dependencies).toContain('Shop');
});

describe('an output with the name of a secret', () => {
  function addUser(stack: cdk.Stack): TypedCustomResource {
    const outputs = { password: OutputType.STRING, login: OutputType.STRING };
    return new TypedCustomResource(stack, 'User', {
      provider: aProvider(stack),
      resourceType: 'Custom::User',
      outputs,
    });
  }

  const listErrors = (stack: cdk.Stack): unknown[] =>
    Annotations.fromStack(stack)
      .findError('*', Match.anyValue())
      .map(({ entry }) => entry.data);

  test.each(['strong', 'weak'])('is an error in a %s reference from another stack', (strength) => {
    const { app, shop } = createStacks(strength);
    addReader(addStack(app, 'Other', 'eu-west-1'), addUser(shop).getAttString('password'));

    expect(listErrors(shop)).toEqual([
      expect.stringMatching(/^The output "password" is secret, .* store it in a Secret in this one.*:unmaskedOutput/),
    ]);
  });

  test('is an error in another Region', () => {
    const { shop, edge } = createStacks();
    addReader(edge, addUser(shop).getAttString('password'));

    expect(listErrors(shop)).toEqual([expect.stringContaining(':secretCrossesRegions')]);
  });

  test('reaches another stack in a Secret, and a nested one as a parameter, and neither exports it', () => {
    const { app, shop } = createStacks();
    const user = addUser(shop);
    const secretStringValue = cdk.SecretValue.resourceAttribute(user.getAttString('password'));
    const { secretArn } = new Secret(shop, 'Password', { secretStringValue });
    addReader(addStack(app, 'Other', 'eu-west-1'), [secretArn, user.getAttString('login')]);
    addReader(new cdk.NestedStack(shop, 'Nested'), user.getAttString('password'));

    expect(listErrors(shop)).toEqual([]);
    expect(JSON.stringify(app.synth().getStackByName('Shop').template.Outputs)).not.toContain('password');
  });

  test.each([false, true])('in an Output can be acknowledged (%s)', (isAcknowledged) => {
    const { shop } = createStacks();
    const user = addUser(shop);
    new cdk.CfnOutput(shop, 'Password', { value: user.getAttString('password') });
    if (isAcknowledged) acknowledge(user, 'unmaskedOutput');

    expect(listErrors(shop)).toHaveLength(isAcknowledged ? 0 : 1);
  });
});
