/** Resources whose grants fill a policy. IAM accepts all of the policies of 0.10.0. */
import * as path from 'node:path';
import { App, CfnResource, Stack } from 'aws-cdk-lib';
import * as iam from 'aws-cdk-lib/aws-iam';
import { Secret } from 'aws-cdk-lib/aws-secretsmanager';
import {
  AwsCall,
  DeployTask,
  Job,
  ProviderHandler,
  ResourceProvider,
  TypedCustomResource,
} from 'cdk-custom-resource-kit';

export const USERS = ['Alice', 'Bob', 'Eve'];
export const SECRETS_PER_USER = 17;

export interface Changes {
  readonly users?: readonly string[];
  readonly last?: string;
}

export function synth(outdir: string, { users = USERS, last = 'first' }: Changes = {}): string {
  const app = new App({ outdir, stackTraces: false });
  const stack = new Stack(app, 'Released', { env: { account: '111122223333', region: 'eu-west-1' } });
  const handler = ProviderHandler.fromPython(path.join(__dirname, '../jobs/code/python/index.py'));

  const provider = new ResourceProvider(stack, 'Provider', { handler });
  const resources = users.map((name) => {
    const user = new TypedCustomResource(stack, name, { provider, resourceType: 'Custom::User', properties: { name } });
    const secrets = Array.from(
      { length: SECRETS_PER_USER },
      (_, n) => new Secret(stack, `${name}${n}`, { secretName: `${name}/${n}` }),
    );
    return { user, secrets };
  });

  // The call has another role, which gets all the secrets, too.
  const call = new AwsCall(stack, 'Call', { onUpdate: { service: 'SQS', action: 'listQueues' }, resources: ['*'] });
  new DeployTask(stack, 'Task', { job: Job.fromHandler(handler) });
  for (const { user, secrets } of resources) {
    for (const grantee of [user, call]) grantRead(grantee, secrets);
  }

  new CfnResource(stack, 'Last', { type: 'AWS::SNS::Topic', properties: { DisplayName: last } });
  return app.synth().directory;
}

function grantRead(grantee: iam.IGrantable, secrets: readonly Secret[]): void {
  const resourceArns = secrets.map(({ secretArn }) => secretArn);
  iam.Grant.addToPrincipal({ grantee, actions: ['secretsmanager:GetSecretValue'], resourceArns });
}
