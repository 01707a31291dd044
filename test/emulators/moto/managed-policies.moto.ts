/**
 * The deletion of roles and managed policies, against moto's IAM. moto's CloudFormation needs many more packages, so
 * the test does what that does: it deletes a role, and keeps a managed policy.
 */
import { IAM } from '@aws-sdk/client-iam';
import { Emulator } from '../../../local/cloudformation/resources/emulator/emulator';
import { deleteWithManagedPolicies } from '../../../local/cloudformation/resources/emulator/managed-policies';
import { startMoto } from '../../support/moto';

const Statement = [{ Effect: 'Allow', Action: 'sqs:ListQueues', Resource: '*' }];
const PolicyDocument = JSON.stringify({ Version: '2012-10-17', Statement });

test("a stack's managed policy and role are deleted, and a policy from elsewhere is only detached, and reported if it is not declared", async () => {
  const moto = await startMoto();
  const iam = new IAM({ endpoint: moto.endpoint });
  const emulator = new Emulator(moto.endpoint, new AbortController().signal);
  const callIam = async (parameters: Readonly<Record<string, string>>) =>
    emulator.query('iam', 'us-east-1', parameters);
  const attach = async (PolicyName: string): Promise<string> => {
    const { Policy: { Arn = '' } = {} } = await iam.createPolicy({ PolicyName, PolicyDocument });
    await iam.attachRolePolicy({ RoleName: 'role', PolicyArn: Arn });
    return Arn;
  };
  try {
    await iam.createRole({ RoleName: 'role', AssumeRolePolicyDocument: PolicyDocument });
    const policy = { type: 'AWS::IAM::ManagedPolicy', physicalId: await attach('own') };
    const [declared, foreign] = [await attach('declared'), await attach('foreign')];
    const report = jest.fn();
    const role = { type: 'AWS::IAM::Role', physicalId: 'role', properties: { ManagedPolicyArns: [declared] }, report };

    await deleteWithManagedPolicies(policy, callIam, async () => undefined);
    await deleteWithManagedPolicies(role, callIam, async () => {
      await iam.deleteRole({ RoleName: 'role' });
    });

    expect((await iam.listRoles()).Roles).toEqual([]);
    expect((await iam.listPolicies({ Scope: 'Local' })).Policies).toMatchObject([{ Arn: declared }, { Arn: foreign }]);
    expect(report.mock.calls).toEqual([[expect.stringContaining(`${foreign} was attached outside the template`)]]);
  } finally {
    moto.stop();
  }
});
