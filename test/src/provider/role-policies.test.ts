/** The statements that name the log group and the responder are in a policy beside the role. */
import { CustomResource, Duration, NestedStack, Stack } from 'aws-cdk-lib';
import * as iam from 'aws-cdk-lib/aws-iam';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { ProviderTransport, ResourceProvider, ResourceProviderProps, TypedCustomResource } from '../../../src';
import { runLifecycle } from '../run-lifecycle';
import { aProvider, aStack, getResources, listCreatedBefore, removeTemporaryFolders, theOne } from '../support';

afterAll(removeTemporaryFolders);

const POLICY = 'AWS::IAM::Policy';
const resourceType = 'Custom::User';

test('no role waits for anything, and no policy waits for another', () => {
  const stack = aStack();
  const provider = aProvider(stack, { totalTimeout: Duration.hours(1) });
  provider.grantPrincipal.addToPrincipalPolicy(new iam.PolicyStatement({ actions: ['s3:Get*'], resources: ['*'] }));

  const resources = getResources(stack);
  for (const [id, { Type }] of Object.entries(resources)) {
    const before = listCreatedBefore(stack, id).map((other) => resources[other]?.Type);
    if (Type === 'AWS::IAM::Role') expect(before).toEqual([]);
    if (Type.endsWith('Policy')) expect(before.filter((type) => type?.endsWith('Policy'))).toEqual([]);
  }
});

test.each<[string, string, (stack: Stack, provider: ResourceProvider) => unknown]>([
  ['the destinations', 'AWS::Lambda::EventInvokeConfig', () => undefined],
  [
    'a TypedCustomResource',
    resourceType,
    (stack, provider) => new TypedCustomResource(stack, 'User', { provider, resourceType }),
  ],
  [
    'a CustomResource that only has the serviceToken',
    resourceType,
    (stack, { serviceToken }) => new CustomResource(stack, 'User', { serviceToken, resourceType }),
  ],
  [
    'a nested stack with such a resource',
    'AWS::CloudFormation::Stack',
    (stack, { serviceToken }) => new CustomResource(new NestedStack(stack, 'Nested'), 'User', { serviceToken }),
  ],
])('the policies of the function and the responder are created before %s', (_name, type, declare) => {
  const stack = aStack();
  declare(stack, aProvider(stack));

  expect(listCreatedBefore(stack, theOne(stack, type)[0])).toEqual(
    expect.arrayContaining([theOne(stack, POLICY, /^Provider/)[0], theOne(stack, POLICY, /Responder/)[0]]),
  );
});

test("a function with the author's role waits for the policy only if Lambda checks a permission in it", () => {
  const waits = (tracing: lambda.Tracing): boolean => {
    const stack = aStack();
    aProvider(stack, { tracing, role: iam.Role.fromRoleName(stack, 'Given', 'given') });
    const [handlerFunction] = theOne(stack, 'AWS::Lambda::Function', /^Provider/);
    return listCreatedBefore(stack, handlerFunction).includes(theOne(stack, POLICY, /^Provider/)[0]);
  };

  expect([lambda.Tracing.ACTIVE, lambda.Tracing.DISABLED].map(waits)).toEqual([true, false]);
});

test.each<[string, Partial<ResourceProviderProps>]>([
  ['a name', { functionName: 'users' }],
  ['a topic', { transport: ProviderTransport.snsTopic() }],
])('a provider with %s, which other apps may use at any time, keeps the statements in its role', (_name, props) => {
  const stack = aStack();
  aProvider(stack, props);

  const [{ PolicyDocument }] = theOne(stack, 'AWS::IAM::Role', /^Provider/)[1].Policies;
  expect(PolicyDocument.Statement.flatMap(({ Action }: { Action: string }) => Action)).toEqual([
    'logs:CreateLogStream',
    'logs:PutLogEvents',
    'lambda:InvokeFunction',
  ]);
  expect(Object.keys(getResources(stack)).filter((id) => id.startsWith('ProviderPolicy'))).toEqual([]);
});

test('no request is sent while the statements move from the role to the policy, or back', async () => {
  const version = (isUpgraded: boolean) => (stack: Stack) => {
    // Except for the name, this is the template of version 750146a.
    const provider = aProvider(stack, isUpgraded ? {} : { functionName: 'old' });
    const resource = provider.handlerFunction.node.defaultChild;
    if (resource instanceof lambda.CfnFunction) resource.functionName = undefined;
    new TypedCustomResource(stack, 'Kept', { provider, resourceType, properties: { isUpgraded } });
    if (!isUpgraded) new TypedCustomResource(stack, 'Removed', { provider, resourceType });
  };

  const watched = /^(?:Kept|Removed|ProviderPolicy.*|Provider.*Role)$/;
  const events = await runLifecycle(watched, version(false), version(true), version(false));

  const named = events.map((event) => event.replace(/Provider\w*(Role|Policy)\w*/, '$1'));
  const upgrade = named.indexOf('UPDATE Role');
  expect(named.slice(upgrade, upgrade + 5)).toEqual([
    'UPDATE Role',
    'CREATE Policy',
    'UPDATE Kept',
    'DELETE Removed',
    // The way back, which is also the order of a rollback: the policy stays until the role has the statements again.
    'UPDATE Role',
  ]);
  expect(named.indexOf('DELETE Policy')).toBeGreaterThan(named.lastIndexOf('UPDATE Role'));
});
