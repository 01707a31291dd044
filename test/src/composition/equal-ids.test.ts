/** Until synthesis, references to equal logical IDs in different stacks look the same. */
import { Fn, NestedStack, Stack } from 'aws-cdk-lib';
import * as iam from 'aws-cdk-lib/aws-iam';
import * as sqs from 'aws-cdk-lib/aws-sqs';
import { aCall, aLateQueue, formatPermission, listPermissions } from './support';
import { aStack, getResources } from '../support';

const PURGE = 'sqs:PurgeQueue';

describe.each<[string, (stack: Stack, id: string) => Stack]>([
  ['nested stacks', (stack, id) => new NestedStack(stack, id)],
  ['other stacks', (stack, id) => new Stack(stack.node.root, id)],
])('with equal logical IDs in three %s', (_, createStack) => {
  test.each<[string, (other: Stack) => { arn: string; conditions?: Record<string, Record<string, string>> }]>([
    ['in its own policy', (other) => ({ arn: aLateQueue(other).queueArn })],
    ['inside Fn::Sub', (other) => ({ arn: Fn.sub('${Arn}*', { Arn: new sqs.Queue(other, 'Queue').queueArn }) })],
    [
      'in a condition',
      (other) => ({ arn: '*', conditions: { ArnEquals: { 'aws:SourceArn': new sqs.Queue(other, 'Queue').queueArn } } }),
    ],
  ])('each grant that names one %s exists', (_where, createTarget) => {
    const stack = aStack();
    const grants = ['East', 'West', 'North'].map((id) => ({
      ...createTarget(createStack(stack, id)),
      call: aCall(stack, `Purge${id}`),
    }));

    for (const { call, arn, conditions } of grants) {
      iam.Grant.addToPrincipal({ grantee: call, actions: [PURGE], resourceArns: [arn], conditions });
    }

    for (const { call, arn, conditions } of grants) {
      expect(listPermissions(call)).toContain(formatPermission(call, PURGE, arn, conditions));
    }
  });
});

test('a second policy with the same hash changes no other policy, even if the managed slots are full', () => {
  const listPolicies = (stackIds: string[]): unknown[] => {
    const stack = aStack();
    const call = aCall(stack, 'Call');
    for (const id of stackIds) aLateQueue(new NestedStack(stack, id)).grantConsumeMessages(call);
    for (const id of ['A', 'B', 'C', 'D', 'E']) aLateQueue(stack, id).grantPurge(call);
    return Object.entries(getResources(stack)).filter(([id]) => id.includes('Rights'));
  };

  const before = listPolicies(['West']);
  const after = listPolicies(['West', 'East']);

  expect(after).toHaveLength(before.length + 1);
  expect(after).toEqual(expect.arrayContaining(before));
});

test('grants that name the same stacks, but for different parts, both exist', () => {
  const stack = aStack();
  const east = new sqs.Queue(new NestedStack(stack, 'East'), 'Queue').queueArn;
  const west = new sqs.Queue(new NestedStack(stack, 'West'), 'Queue').queueArn;
  const grantee = aCall(stack, 'Call');
  const variants = [east, west].map((arn) => ({
    ArnEquals: { 'aws:SourceArn': [east, west], 'aws:PrincipalArn': arn },
  }));

  for (const conditions of variants) {
    iam.Grant.addToPrincipal({ grantee, actions: [PURGE], resourceArns: ['*'], conditions });
  }

  const granted = listPermissions(grantee);
  for (const conditions of variants) expect(granted).toContain(formatPermission(grantee, PURGE, '*', conditions));
});
