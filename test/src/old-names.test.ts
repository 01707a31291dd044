/** The API that apps written for earlier versions call. */
import * as iam from 'aws-cdk-lib/aws-iam';
import { Construct } from 'constructs';
import { aProvider, aStack, captureMessage, removeTemporaryFolders, getResources } from './support';
import { IResourceProvider, ResourceProvider, TypedCustomResource } from '../../src';

afterAll(removeTemporaryFolders);

const TOKEN = 'arn:aws:lambda:us-east-1:123456789012:function:Shared';
const statements = [new iam.PolicyStatement({ actions: ['sqs:SendMessage'], resources: ['*'] })];

test('fromServiceToken imports a provider', () => {
  expect(ResourceProvider.fromServiceToken(aStack(), 'Provider', TOKEN).serviceToken).toBe(TOKEN);
});

test('attachInlinePolicy attaches the policy to the role', () => {
  const stack = aStack();

  aProvider(stack).attachInlinePolicy(new iam.Policy(stack, 'Rights', { statements }));

  const [policy] = Object.values(getResources(stack)).filter(({ Type }) => Type === 'AWS::IAM::Policy');
  expect(policy?.Properties.Roles).toEqual([{ Ref: expect.stringMatching(/^Provider.*Role$/) }]);
});

test('attachInlinePolicy throws an error that shows the policy if the role is unknown', () => {
  const stack = aStack();
  const provider = ResourceProvider.fromServiceToken(stack, 'Provider', TOKEN);

  const policy = new iam.Policy(stack, 'Rights', { statements });

  expect(captureMessage(() => provider.attachInlinePolicy(policy))).toMatch(
    /^Stack\/Provider: The role of an imported provider is unknown.*sqs:SendMessage/s,
  );
});

test('a custom provider needs no attachInlinePolicy, and its principal receives the grants of its resources', () => {
  class CompanyProvider extends Construct implements IResourceProvider {
    public readonly serviceToken = TOKEN;
    public readonly grantPrincipal = iam.Role.fromRoleName(this, 'Role', 'company-provider');
  }
  const stack = aStack();
  const provider = new CompanyProvider(stack, 'Provider');

  const user = new TypedCustomResource(stack, 'User', { provider, resourceType: 'Custom::User' });
  iam.Grant.addToPrincipal({ grantee: user, actions: ['sqs:SendMessage'], resourceArns: ['*'] });

  const { User, ...others } = getResources(stack);
  expect(User?.Properties.ServiceToken).toBe(TOKEN);
  expect(Object.values(others).map(({ Properties }) => Properties.Roles)).toEqual([['company-provider']]);
});
