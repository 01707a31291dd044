/** A provider takes over from a deployed one. The logical ID stays the same, so the `ServiceToken` does too. */
import { CfnElement, Stack } from 'aws-cdk-lib';
import * as sns from 'aws-cdk-lib/aws-sns';
import { Provider } from 'aws-cdk-lib/custom-resources';
import { ProviderTransport, ResourceProvider, TypedCustomResource } from '../../../../src';
import {
  anApp,
  aHandler,
  aProvider,
  aStack,
  captureMessage,
  removeTemporaryFolders,
  getResources,
} from '../../support';

afterAll(removeTemporaryFolders);

const OLD = 'UserProviderframeworkonEvent2A3B4C5D';

/** Returns the `ServiceToken` that a resource of the provider has in the template. */
function renderServiceToken(stack: Stack, provider: ResourceProvider): unknown {
  new TypedCustomResource(stack, 'User', { provider, resourceType: 'Custom::User' });
  return getResources(stack).User?.Properties.ServiceToken;
}

test('the function has the logical id that is given', () => {
  const stack = aStack();

  expect(renderServiceToken(stack, aProvider(stack, { serviceTokenLogicalId: OLD }))).toEqual({
    'Fn::GetAtt': [OLD, 'Arn'],
  });
  expect(getResources(stack)[OLD]?.Type).toBe('AWS::Lambda::Function');
});

test('the role and settings follow the function, so a renamed provider keeps its permissions and its responder', () => {
  const ids = (stack: Stack) =>
    Object.entries(getResources(stack))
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

test('if the provider creates a topic, the topic gets the logical ID', () => {
  const stack = aStack();

  expect(
    renderServiceToken(
      stack,
      aProvider(stack, { serviceTokenLogicalId: OLD, transport: ProviderTransport.snsTopic() }),
    ),
  ).toEqual({ Ref: OLD });
  expect(getResources(stack)[OLD]?.Type).toBe('AWS::SNS::Topic');
});

test('combining it with an existing topic is an error', () => {
  const stack = aStack();
  const transport = ProviderTransport.snsTopic({ topic: new sns.Topic(stack, 'Topic') });

  expect(captureMessage(() => aProvider(stack, { serviceTokenLogicalId: OLD, transport }))).toBe(
    "Stack/Provider: serviceTokenLogicalId cannot be combined with your own topic. Remove it: the topic's ARN " +
      'remains the ServiceToken.',
  );
});

test.each([`${OLD}.Arn`, 'arn:aws:lambda:eu-west-1:111122223333:function:old', ''])('%j is an error', (id) => {
  expect(captureMessage(() => aProvider(aStack(), { serviceTokenLogicalId: id }))).toBe(
    `Stack/Provider: serviceTokenLogicalId must be letters and digits, but it is ${JSON.stringify(id)}. Copy ` +
      "the logical ID that the resources' ServiceToken refers to in the deployed template.",
  );
});

test('a token is an error, because its resource is still in the app', () => {
  const stack = aStack();
  const { defaultChild } = new sns.Topic(stack, 'Topic').node;
  const logicalId = CfnElement.isCfnElement(defaultChild) ? defaultChild.logicalId : '';

  expect(captureMessage(() => aProvider(stack, { serviceTokenLogicalId: logicalId }))).toMatch(
    /^Stack\/Provider: serviceTokenLogicalId .*"\$\{Token/,
  );
});

test('the ID of a construct that is still in the app is an error that names the construct', () => {
  const app = anApp();
  const stack = new Stack(app, 'Stack');
  const old = new Provider(stack, 'Old', { onEventHandler: aProvider(stack).handlerFunction });
  const [logicalId]: string[] = stack.resolve(old.serviceToken)['Fn::GetAtt'];
  new ResourceProvider(stack, 'New', { handler: aHandler(), serviceTokenLogicalId: logicalId });

  expect(captureMessage(() => app.synth())).toContain(
    `[Stack/New] serviceTokenLogicalId is "${logicalId}", but Stack/Old/framework-onEvent/Resource still uses ` +
      'that logical ID. Remove that construct from the app.',
  );
});
