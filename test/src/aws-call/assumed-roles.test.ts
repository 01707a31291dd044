/** A call waits for the policies of the role that it assumes. `Template.fromStack` rejects a template with a cycle. */
import { CfnCondition, CfnParameter, CfnResource, Fn, Lazy, NestedStack, Stack } from 'aws-cdk-lib';
import * as iam from 'aws-cdk-lib/aws-iam';
import * as sqs from 'aws-cdk-lib/aws-sqs';
import { AwsCall, DeployTask, Job } from '../../../src';
import { getDefaultChild } from '../../support/default-child';
import { aFunction } from '../deploy-task/support';
import { aStack, getResources, listDependsOn, theOne } from '../support';

const aRole = (stack: Stack, id = 'Writer'): iam.Role =>
  new iam.Role(stack, id, { assumedBy: new iam.AccountRootPrincipal() });

const allow = (resource = '*'): iam.PolicyStatement =>
  new iam.PolicyStatement({ actions: ['sqs:DeleteQueue'], resources: [resource] });

const aPolicy = (stack: Stack, id: string, role: iam.IRole, resource?: string): iam.Policy =>
  new iam.Policy(stack, id, { roles: [role], statements: [allow(resource)] });

function aCall(stack: Stack, { roleArn: assumedRoleArn }: iam.IRole, id = 'Call'): AwsCall {
  const onCreate = { service: 'SQS', action: 'createQueue', parameters: { QueueName: id }, assumedRoleArn };
  return new AwsCall(stack, id, { identity: [id], onCreate });
}

function findCallId(call: AwsCall): string {
  const resources = call.node.findAll().filter((construct) => CfnResource.isCfnResource(construct));
  return resources.find(({ cfnResourceType }) => cfnResourceType === 'Custom::AwsCall')?.logicalId ?? '';
}

/** Lists the app's own resources that the call depends on, without the hashes in their logical IDs. */
function listAwaited(stack: Stack, id = 'Call'): string[] {
  const [logicalId] = theOne(stack, 'Custom::AwsCall', new RegExp(`^${id}`));
  return listDependsOn(stack, logicalId)
    .filter((name) => !/^(?:ResourceProvider|CustomResourceKit)/.test(name))
    .map((name) => name.replace(/[\dA-F]{8}$/, ''));
}

test.each<[string, () => Stack]>([
  ['a stack', aStack],
  ['a nested stack', () => new NestedStack(aStack(), 'Nested')],
])('in %s, a call depends on each kind of policy of its role, also on later ones', (_, createStack) => {
  const stack = createStack();
  const role = aRole(stack);
  aCall(stack, role);

  role.addToPrincipalPolicy(allow());
  new iam.ManagedPolicy(stack, 'Managed', { roles: [role], statements: [allow()] });
  new iam.CfnRolePolicy(stack, 'Single', { roleName: role.roleName, policyName: 'Single' });
  aPolicy(stack, 'OfOtherRole', aRole(stack, 'Reader'));

  expect(listAwaited(stack)).toEqual(['Managed', 'Single', 'WriterDefaultPolicy']);
});

test("a role may trust the call's handlerRole, as the reason of a denied AssumeRole advises", () => {
  const stack = aStack();
  const role = aRole(stack);
  const { handlerRole } = aCall(stack, role);

  role.addToPrincipalPolicy(allow());
  const trust = new iam.PolicyStatement({ actions: ['sts:AssumeRole'], principals: [handlerRole] });
  role.assumeRolePolicy?.addStatements(trust);

  expect(listAwaited(stack)).toEqual(['WriterDefaultPolicy']);
});

test('a call depends on the policy that its stack attaches to an imported role', () => {
  const stack = aStack();
  const role = iam.Role.fromRoleName(stack, 'Writer', 'writer');
  aCall(stack, role);
  aPolicy(stack, 'Grants', role);

  expect(listAwaited(stack)).toEqual(['Grants']);
});

test('a call waits for the policy of a role whose ARN is a parameter if it depends on that role', () => {
  const stack = aStack();
  const role = iam.Role.fromRoleArn(stack, 'Writer', new CfnParameter(stack, 'RoleArn').valueAsString);
  role.addToPrincipalPolicy(allow());

  aCall(stack, role).node.addDependency(role);

  expect(listAwaited(stack)).toEqual([expect.stringMatching(/^WriterPolicy/)]);
});

test('a call depends on a policy that has the same condition', () => {
  const stack = aStack();
  const role = aRole(stack);
  const condition = new CfnCondition(stack, 'IsOn', { expression: Fn.conditionEquals(stack.region, 'a') });
  const parts = [aCall(stack, role), aPolicy(stack, 'Grants', role)].flatMap(({ node }) => node.findAll());

  for (const part of parts) if (CfnResource.isCfnResource(part)) part.cfnOptions.condition = condition;

  expect(listAwaited(stack)).toEqual(['Grants']);
});

test('a call does not depend on a policy that has a condition, or is in a nested stack', () => {
  const stack = aStack();
  const role = aRole(stack);
  aCall(stack, role);

  const { cfnOptions } = getDefaultChild(aPolicy(stack, 'Conditional', role), iam.CfnPolicy);
  cfnOptions.condition = new CfnCondition(stack, 'IsOn', { expression: Fn.conditionEquals(stack.region, 'a') });
  aPolicy(new NestedStack(stack, 'Nested'), 'Inner', role);
  aPolicy(stack, 'Grants', role);

  expect(listAwaited(stack)).toEqual(['Grants']);
});

test.each<[string, (stack: Stack, call: AwsCall) => string]>([
  ['directly', (_, call) => call.getResponseField('QueueUrl')],
  ['by Fn.ref', (_, call) => Fn.ref(findCallId(call))],
  ['by Fn.getAtt', (_, call) => Fn.getAtt(findCallId(call), 'QueueUrl').toString()],
  ['by Fn.sub', (_, call) => Fn.sub(`arn:\${${findCallId(call)}.QueueUrl}`)],
  [
    'by an override of DependsOn',
    (stack, call) => {
      const queue = new sqs.CfnQueue(stack, 'Queue');
      queue.addOverride('DependsOn', findCallId(call));
      return queue.attrArn;
    },
  ],
  [
    'through another resource of a nested stack',
    (stack, call) => {
      const nested = new NestedStack(stack, 'Nested');
      new sqs.Queue(nested, 'Named', { queueName: call.physicalResourceId });
      return new sqs.Queue(nested, 'Unrelated').queueArn;
    },
  ],
  [
    "through a task's before",
    (stack, call) => {
      const web = aFunction(stack, 'Web');
      new DeployTask(stack, 'Task', { job: Job.lambdaFunction(aFunction(stack)), after: [call], before: [web] });
      return web.functionArn;
    },
  ],
])('a call does not depend on a policy that waits for it %s', (_, defineResource) => {
  const stack = aStack();
  const role = aRole(stack);
  const call = aCall(stack, role);

  aPolicy(stack, 'Later', role, defineResource(stack, call));
  aPolicy(stack, 'Grants', role);

  expect(listAwaited(stack)).toEqual(['Grants']);
});

test('of two calls whose policies each wait for the other call, only the first depends on its policy', () => {
  const stack = aStack();
  const [writer, reader] = [aRole(stack), aRole(stack, 'Reader')];
  const [first, second] = [aCall(stack, writer, 'First'), aCall(stack, reader, 'Second')];

  aPolicy(stack, 'Writes', writer, second.physicalResourceId);
  aPolicy(stack, 'Reads', reader, first.physicalResourceId);

  expect([listAwaited(stack, 'First'), listAwaited(stack, 'Second')]).toEqual([['Writes'], []]);
});

test("a call in a nested stack waits for the policy of its parent's role if it depends on that role", () => {
  const stack = aStack();
  const role = aRole(stack);
  role.addToPrincipalPolicy(allow());

  aCall(new NestedStack(stack, 'Nested'), role).node.addDependency(role);

  const [nested] = theOne(stack, 'AWS::CloudFormation::Stack');
  expect(listDependsOn(stack, nested)).toContainEqual(expect.stringMatching(/^WriterDefaultPolicy/));
});

test('more calls do not render a policy more often', () => {
  const countRenderings = (calls: number): number => {
    const stack = aStack();
    const role = aRole(stack);
    const produce = jest.fn(() => '*');
    aPolicy(stack, 'Policy', role, Lazy.uncachedString({ produce }));
    for (let index = 0; index < calls; index += 1) aCall(stack, role, `Call${index}`);

    getResources(stack);
    return produce.mock.calls.length;
  };

  expect(countRenderings(10)).toBe(countRenderings(2));
});
