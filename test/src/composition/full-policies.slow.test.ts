/** IAM accepts the policies of a role with many grants, once CloudFormation has resolved them. */
import { App, Lazy, Stack } from 'aws-cdk-lib';
import * as iam from 'aws-cdk-lib/aws-iam';
import { ENV } from './deployed-values';
import { listDeployedPolicies, listIamViolations } from './iam-rules';
import { grantPermission, PERMISSIONS } from './many-grants';
import { formatPermission, listPermissions } from './support';
import { toRecord } from '../../../lambda/shared/values';
import { ResourceProvider, TypedCustomResource } from '../../../src';
import { packStatements } from '../../../src/provider/permissions/packed-statements';
import { anApp, aProvider, captureMessage, removeTemporaryFolders } from '../support';

afterAll(removeTemporaryFolders);

const READ = 'secretsmanager:GetSecretValue';
const TAGGED = { StringEquals: { 'aws:ResourceTag/team': 'shop' } };

function createApp(): { app: App; stack: Stack; provider: ResourceProvider } {
  const app = anApp();
  const stack = new Stack(app, 'Shop', { env: ENV });
  return { app, stack, provider: aProvider(stack) };
}

function createArns(
  stack: Stack,
  count: number,
  kind: keyof typeof PERMISSIONS = 'a secret with the longest ARN',
): string[] {
  return Array.from({ length: count }, (_, n) => PERMISSIONS[kind](stack, `Tenant${n}`).arn);
}

function grant(provider: ResourceProvider, props: iam.PolicyStatementProps): void {
  provider.addToRolePolicy(new iam.PolicyStatement({ actions: [READ], ...props }));
}

const listGrantPolicies = (app: App) => listDeployedPolicies(app).filter(({ id }) => id.includes('Rights'));

describe("with env and the flags of cdk init, the managed policies hold the manual's 200 ARNs", () => {
  test.each(Object.entries(PERMISSIONS))('for %s', (_, createPermission) => {
    const { app, stack, provider } = createApp();

    for (let n = 0; n < 200; n += 1) grantPermission(provider, createPermission(stack, `Tenant${n}`));

    expect(listIamViolations(app)).toEqual([]);
    expect(listGrantPolicies(app).filter(({ isManaged }) => !isManaged)).toEqual([]);
  });
});

test.each([
  [45, 1],
  [46, 2],
])('%i generated ARNs of one action need %i policies', (count, policies) => {
  const { app, stack, provider } = createApp();

  grant(provider, { resources: createArns(stack, count) });

  expect(listGrantPolicies(app)).toHaveLength(policies);
});

test('a policy fits whatever the length of its literal ARNs', () => {
  const app = anApp();
  const stack = new Stack(app, 'Shop');
  const provider = aProvider(stack);
  // Each length leaves another remainder in the first policy.
  for (let length = 20; length < 60; length += 1) {
    const resources = Array.from({ length: 300 }, (_, n) => `arn:aws:s3:::${n}`.padEnd(length, 'x'));
    const policies = packStatements(provider, [new iam.PolicyStatement({ actions: ['s3:ListBucket'], resources })]);

    const lengths = policies.map((statements) => JSON.stringify(new iam.PolicyDocument({ statements })).length);
    expect(Math.max(...lengths)).toBeLessThanOrEqual(6144);
    expect(Math.max(...lengths)).toBeGreaterThan(6144 - 2 * length);
  }
});

test('a full policy has room for the ID of a stack with the longest name', () => {
  const app = anApp();
  const stack = new Stack(app, 'Shop', { stackName: 'Shop'.repeat(32) });
  const provider = aProvider(stack);

  grant(provider, { actions: ['cloudformation:DescribeStacks'], resources: [stack.stackId] });
  grant(provider, { resources: Array.from({ length: 200 }, (_, n) => `arn:aws:secretsmanager:*:*:secret:${n}`) });

  expect(listIamViolations(app)).toEqual([]);
});

test.each<[string, (arn: string) => iam.PolicyStatementProps]>([
  [
    'the values of a condition',
    (arn) => ({ resources: ['*'], conditions: { StringEquals: { 'secretsmanager:SecretId': arn } } }),
  ],
  [
    'a condition that cannot be split',
    (arn) => ({ resources: ['*'], conditions: { ArnEquals: { 'secretsmanager:SecretId': arn } } }),
  ],
  ['the resources of statements with a condition', (arn) => ({ resources: [arn], conditions: TAGGED })],
  ['NotResource', (arn) => ({ notResources: [arn], effect: iam.Effect.DENY })],
])('the ARNs of secrets fit as %s', (_, createProps) => {
  const { app, stack, provider } = createApp();

  for (const arn of createArns(stack, 60)) grant(provider, createProps(arn));

  expect(listIamViolations(app)).toEqual([]);
});

test('one statement with a condition and more resources than a policy holds is split, and loses none', () => {
  const { app, stack, provider } = createApp();
  const resources = createArns(stack, 70);

  grant(provider, { resources, conditions: TAGGED });

  expect(listIamViolations(app)).toEqual([]);
  expect(listPermissions(provider)).toEqual(
    expect.arrayContaining(resources.map((arn) => formatPermission(provider, READ, arn, TAGGED))),
  );
});

test.each([30, 40, 42, 43, 44, 46])(
  '%i resources with eight values in a condition need at most two policies',
  (count) => {
    const { app, stack, provider } = createApp();
    const arns = createArns(stack, count + 8, 'a topic');
    const conditions = { StringEquals: { 'aws:SourceArn': arns.slice(0, 8) } };

    grant(provider, { actions: ['sns:Publish'], resources: arns.slice(8), conditions });

    expect(listIamViolations(app)).toEqual([]);
    expect(listGrantPolicies(app).length).toBeLessThanOrEqual(2);
  },
);

test.each([
  [1, 38, 160, 5],
  [1, 80, 60, 5],
  [110, 36, 1, 2],
  [90, 36, 8, 2],
])(
  '%i actions, %i resources and %i values in a condition need at most %i policies',
  (actions, arns, values, policies) => {
    const { app, provider } = createApp();
    const list = (length: number, prefix: string, size: number): string[] =>
      Array.from({ length }, (_, n) => `${prefix}${n}`.padEnd(size, 'x'));

    grant(provider, {
      actions: list(actions, 'ec2:Describe', 28),
      resources: list(arns, 'arn:aws:sns:*:*:resource', 80),
      conditions: { StringEquals: { 'aws:SourceArn': list(values, 'arn:aws:sns:*:*:source', 80) } },
    });

    expect(listIamViolations(app)).toEqual([]);
    expect(listGrantPolicies(app).length).toBeLessThanOrEqual(policies);
  },
);

describe('a statement that cannot be split', () => {
  function denyOthers(count: number): App {
    const { app, stack, provider } = createApp();
    grant(provider, {
      effect: iam.Effect.DENY,
      actions: ['sns:Publish'],
      notResources: createArns(stack, count, 'a topic'),
    });
    grant(provider, { resources: ['*'] });
    return app;
  }

  test('gets its own policy if it fits only with short ARNs', () => {
    const app = denyOthers(60);

    expect(listIamViolations(app)).toEqual([]);
    expect(listGrantPolicies(app)).toHaveLength(2);
  });

  test('fails synthesis if it does not fit even then', () => {
    expect(captureMessage(() => denyOthers(100).synth())).toMatch(
      /^Shop\/Provider: A policy statement has \d+ characters, but the limit is 6144\./,
    );
  });
});

test('ARNs that exceed the role fit as a common prefix, as the upgrade page advises', () => {
  const synthesize = (toName: (n: number) => string): string[] => {
    const { app, stack, provider } = createApp();
    for (let n = 0; n < 1000; n += 1) {
      grant(provider, {
        resources: [stack.formatArn({ service: 'ssm', resource: 'parameter', resourceName: toName(n) })],
      });
    }
    return listIamViolations(app);
  };

  expect(() => synthesize((n) => `shop/${n}`)).toThrow('do not fit');
  expect(synthesize(() => 'shop/*')).toEqual([]);
});

test('fourteen stacks can each grant three secrets to a shared provider', () => {
  const { app, provider } = createApp();

  for (let n = 0; n < 14; n += 1) {
    const stack = new Stack(app, `Tenant${n}`, { env: ENV });
    const users = new TypedCustomResource(stack, 'Users', { provider, resourceType: 'Custom::Users' });
    for (const arn of createArns(stack, 3)) grantPermission(users, { action: READ, arn });
  }

  expect(listIamViolations(app)).toEqual([]);
});

test.each([
  ['a string', () => 'Tenant'],
  ['a token', () => Lazy.string({ produce: () => 'Tenant' })],
])('only the first statement of a policy keeps a Sid that is %s, and all keep their permissions', (_, createSid) => {
  const { app, provider } = createApp();

  grant(provider, { sid: createSid(), actions: ['s3:GetObject'], resources: ['arn:aws:s3:::a'] });
  grant(provider, { sid: createSid(), actions: ['s3:PutObject'], resources: ['arn:aws:s3:::b'] });
  grant(provider, { sid: 'Other', actions: ['s3:RestoreObject'], resources: ['*'] });

  expect(listGrantPolicies(app).flatMap(({ document }) => toRecord(document).Statement)).toEqual([
    { Sid: 'Tenant', Effect: 'Allow', Action: 's3:GetObject', Resource: 'arn:aws:s3:::a' },
    { Effect: 'Allow', Action: 's3:PutObject', Resource: 'arn:aws:s3:::b' },
    { Sid: 'Other', Effect: 'Allow', Action: 's3:RestoreObject', Resource: '*' },
  ]);
});
