/** Resources with outputs and a secret property, whose handlers do not load among stubs, and a job that reads them. */
import * as path from 'node:path';
import { Annotations, App, CfnOutput, CfnParameter, CfnResource, NestedStack, Stack } from 'aws-cdk-lib';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import {
  DeployTask,
  Job,
  OutputType,
  ProviderHandler,
  ResourceProvider,
  TypedCustomResource,
} from 'cdk-custom-resource-kit';

export interface Variation {
  readonly size?: number;
  readonly last?: string;
}

const JOB = "exports.handler = async () => require('fs').appendFileSync(process.env.REPORTS, 'job\\n');";

export function synth(outdir: string, { size = 1, last = 'first' }: Variation = {}): string {
  const app = new App({ outdir, stackTraces: false });
  const stack = new Stack(app, 'Released');
  Annotations.of(stack).acknowledgeWarning('cdk-custom-resource-kit:mayTakeOver');
  const key = new CfnParameter(stack, 'Key', { noEcho: true, default: 'walnut' }).valueAsString;

  const addProvider = (name: string) =>
    new ResourceProvider(stack, name, { handler: ProviderHandler.fromEntry(path.join(__dirname, `${name}.ts`)) });
  const addThing = (scope: Stack, name: string, provider: ResourceProvider, properties: object) =>
    new TypedCustomResource(scope, name, {
      provider,
      resourceType: 'Custom::Thing',
      properties: { name, key, ...properties },
      outputs: { address: OutputType.STRING, password: OutputType.STRING },
    });

  const [users, tokens] = [addProvider('users'), addProvider('tokens')];
  const bob = addThing(stack, 'Bob', users, { size });
  const eve = addThing(new NestedStack(stack, 'Data'), 'Eve', users, {});
  const token = addThing(stack, 'Token', tokens, {});
  // Only `create` knows the token, so it cannot get a mark.
  Annotations.of(tokens).acknowledgeWarning('cdk-custom-resource-kit:handler');
  // Up to 0.13.0, the ID was `handler`.
  for (const id of ['handler', 'unmaskedProperty']) {
    Annotations.of(token).acknowledgeWarning(`cdk-custom-resource-kit:${id}`);
  }

  const addresses = [bob, eve, token].map((thing) => `${thing.ref} ${thing.getAttString('address')}`).join();
  new CfnOutput(stack, 'Things', { value: addresses });
  const fn = new lambda.Function(stack, 'Job', {
    code: lambda.Code.fromInline(JOB),
    handler: 'index.handler',
    runtime: lambda.Runtime.NODEJS_22_X,
    environment: {
      ADDRESSES: addresses,
      PASSWORDS: [bob, token].map((thing) => thing.getAttString('password')).join(),
    },
  });
  const task = new DeployTask(stack, 'Seed', { job: Job.lambdaFunction(fn) });

  const lastResource = new CfnResource(stack, 'Last', { type: 'AWS::SNS::Topic', properties: { DisplayName: last } });
  lastResource.node.addDependency(task);
  return app.synth().directory;
}
