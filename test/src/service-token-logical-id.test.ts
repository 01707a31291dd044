/**
 * A provider in the place of something that is deployed: its `ServiceToken` keeps the ARN, since the logical
 * id stays.
 */
import { CfnElement, Stack } from 'aws-cdk-lib';
import * as sns from 'aws-cdk-lib/aws-sns';
import { Provider } from 'aws-cdk-lib/custom-resources';
import { anApp, aHandler, aProvider, aStack, messageOf, removeTemporaryFolders, resourcesOf } from './support';
import { ProviderTransport, ResourceProvider, TypedCustomResource } from '../../src';

afterAll(removeTemporaryFolders);

const OLD = 'UserProviderframeworkonEvent2A3B4C5D';

/** What the `ServiceToken` of a resource of the provider is in the template. */
function tokenOf(stack: Stack, provider: ResourceProvider): unknown {
  new TypedCustomResource(stack, 'User', { provider, resourceType: 'Custom::User' });
  return resourcesOf(stack).User?.Properties.ServiceToken;
}

test('the function has the logical id that is given', () => {
  const stack = aStack();

  expect(tokenOf(stack, aProvider(stack, { serviceTokenLogicalId: OLD }))).toEqual({ 'Fn::GetAtt': [OLD, 'Arn'] });
  expect(resourcesOf(stack)[OLD]?.Type).toBe('AWS::Lambda::Function');
});

test('role and settings follow the function, so that a renamed provider keeps its rights to older things, and its responder', () => {
  const ids = (stack: Stack) =>
    Object.entries(resourcesOf(stack))
      .filter(([id]) => id.startsWith('ProviderFunction'))
      .map(([id]) => id)
      .sort();
  const [one, other] = [aStack(), aStack()];
  const { defaultChild } = aProvider(one).handlerFunction.node;
  const serviceTokenLogicalId = CfnElement.isCfnElement(defaultChild)
    ? String(one.resolve(defaultChild.logicalId))
    : '';
  new ResourceProvider(other, 'Renamed', { handler: aHandler(), serviceTokenLogicalId });

  expect(ids(one)).toEqual(['', 'Async', 'Role'].map((part) => serviceTokenLogicalId + part));
  expect(ids(other)).toEqual(ids(one));
});

test('with a topic of its own, that topic has it', () => {
  const stack = aStack();

  expect(
    tokenOf(stack, aProvider(stack, { serviceTokenLogicalId: OLD, transport: ProviderTransport.snsTopic() })),
  ).toEqual({ Ref: OLD });
  expect(resourcesOf(stack)[OLD]?.Type).toBe('AWS::SNS::Topic');
});

test('a topic that is given keeps its own: both are an error', () => {
  const stack = aStack();
  const transport = ProviderTransport.snsTopic({ topic: new sns.Topic(stack, 'Topic') });

  expect(messageOf(() => aProvider(stack, { serviceTokenLogicalId: OLD, transport }))).toBe(
    'Stack/Provider: serviceTokenLogicalId must not come with a topic, which has its own, got both; leave it out, and the topic stays the ServiceToken',
  );
});

test.each([`${OLD}.Arn`, 'arn:aws:lambda:eu-west-1:111122223333:function:old', ''])('%j is an error', (id) => {
  expect(messageOf(() => aProvider(aStack(), { serviceTokenLogicalId: id }))).toBe(
    `Stack/Provider: serviceTokenLogicalId must be letters and digits, got ${JSON.stringify(id)}; copy the logical id that the resources' ServiceToken names in the deployed template`,
  );
});

test('a token is an error: what it names is still in the app', () => {
  const stack = aStack();
  const { defaultChild } = new sns.Topic(stack, 'Topic').node;
  const logicalId = CfnElement.isCfnElement(defaultChild) ? defaultChild.logicalId : '';

  expect(messageOf(() => aProvider(stack, { serviceTokenLogicalId: logicalId }))).toMatch(
    /^Stack\/Provider: serviceTokenLogicalId must be letters and digits, got "\$\{Token/,
  );
});

test('the id of a construct that the app still has is an error that names it', () => {
  const app = anApp();
  const stack = new Stack(app, 'Stack');
  const old = new Provider(stack, 'Old', { onEventHandler: aProvider(stack).handlerFunction });
  const [logicalId]: string[] = stack.resolve(old.serviceToken)['Fn::GetAtt'];
  new ResourceProvider(stack, 'New', { handler: aHandler(), serviceTokenLogicalId: logicalId });

  expect(messageOf(() => app.synth())).toContain(
    `[Stack/New] serviceTokenLogicalId must be that of something the app no longer makes, got "${logicalId}", which is Stack/Old/framework-onEvent/Resource; remove that construct`,
  );
});
