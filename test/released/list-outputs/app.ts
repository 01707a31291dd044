/** An `AwsCall` whose output takes a field from every entry of a list. */
import { App, CfnOutput, CfnResource, Fn, Stack } from 'aws-cdk-lib';
import { AwsCall, OutputType } from 'cdk-custom-resource-kit';

export interface Variation {
  readonly prefix?: string;
  readonly last?: string;
}

export function synth(outdir: string, { prefix = 'blue', last: lastName = 'one' }: Variation): string {
  const app = new App({ outdir, stackTraces: false });
  const stack = new Stack(app, 'Released');
  const secrets = new AwsCall(stack, 'Secrets', {
    identity: [],
    onRead: {
      service: 'SecretsManager',
      action: 'listSecrets',
      parameters: { Filters: [{ Key: 'name', Values: [prefix] }] },
    },
    outputs: { 'SecretList.*.Name': OutputType.STRING_LIST },
    resources: ['*'],
  });
  new CfnOutput(stack, 'Names', { value: Fn.join(' ', secrets.getAttStringList('SecretList.*.Name')) });
  const last = new CfnResource(stack, 'Last', { type: 'AWS::SNS::Topic', properties: { DisplayName: lastName } });
  last.node.addDependency(secrets);
  return app.synth().directory;
}
