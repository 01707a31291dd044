/**
 * Checks the policies that IAM receives for many resources. The emulator resolves every ARN, whereas synthesis only
 * knows each one's maximum length.
 */
import {
  GetPolicyCommand,
  GetPolicyVersionCommand,
  IAMClient,
  ListAttachedRolePoliciesCommand,
  paginateListRoles,
} from '@aws-sdk/client-iam';
import { Stack } from 'aws-cdk-lib';
import * as iam from 'aws-cdk-lib/aws-iam';
import * as s3 from 'aws-cdk-lib/aws-s3';
import { readPages } from './support/pages';
import { LocalCloudFormation, succeeded } from '../../../local';
import { BucketObject, ObjectSource, TypedCustomResource } from '../../../src';
import { anApp, aProvider } from '../../src/support';

const client = new IAMClient();

/** Returns the documents of a role's managed policies. */
async function listPolicies(role: string): Promise<string[]> {
  const { AttachedPolicies = [] } = await client.send(new ListAttachedRolePoliciesCommand({ RoleName: role }));
  return Promise.all(
    AttachedPolicies.map(async ({ PolicyArn }) => {
      const { Policy } = await client.send(new GetPolicyCommand({ PolicyArn }));
      const { PolicyVersion } = await client.send(
        new GetPolicyVersionCommand({ PolicyArn, VersionId: Policy?.DefaultVersionId }),
      );
      return decodeURIComponent(PolicyVersion?.Document ?? '');
    }),
  );
}

test("100 objects, and 200 resources with their own permissions, use at most half of their roles' quotas", async () => {
  const app = anApp();
  const stack = new Stack(app, 'ManyGrants');
  const bucket = new s3.Bucket(stack, 'Bucket');
  for (let n = 0; n < 100; n += 1) {
    new BucketObject(stack, `Object${n}`, {
      bucket,
      key: `config/service-${n}.json`,
      source: ObjectSource.json({ n }),
    });
  }
  const provider = aProvider(stack);
  for (let n = 0; n < 200; n += 1) {
    const user = new TypedCustomResource(stack, `User${n}`, { provider, resourceType: 'Custom::User' });
    const resources = [`arn:aws:rds-db:${stack.region}:${stack.account}:dbuser:cluster-ABCDEFGHIJKL/user-${n}`];
    user.grantPrincipal.addToPrincipalPolicy(new iam.PolicyStatement({ actions: ['rds-db:connect'], resources }));
  }
  const cloudFormation = new LocalCloudFormation(app.synth(), {
    emulator: process.env.AWS_ENDPOINT_URL,
    standInsOnly: true,
  });
  try {
    succeeded(await cloudFormation.deploy());

    const pages = await readPages(paginateListRoles({ client }, {}));
    const own = pages.flatMap(({ Roles = [] }) => Roles).filter(({ RoleName }) => RoleName?.includes('ManyGrants'));
    const policies = await Promise.all(own.map(async ({ RoleName = '' }) => listPolicies(RoleName)));
    expect(policies.flat().join()).toContain('user-199');
    expect(policies.flat().join()).toContain('config/service-99.json');
    for (const rolePolicies of policies) expect(rolePolicies.length).toBeLessThanOrEqual(5);
    for (const document of policies.flat()) expect(document.replace(/\s/g, '').length).toBeLessThanOrEqual(6144);

    succeeded(await cloudFormation.destroy());
  } finally {
    await cloudFormation.close();
  }
});
