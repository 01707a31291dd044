/** Python functions behind a relay. The responder reports their failures within seconds, even in a VPC. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { App, CfnOutput, Duration, Stack } from 'aws-cdk-lib';
import * as ec2 from 'aws-cdk-lib/aws-ec2';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { PYTHON, extractReason } from './support';
import { LocalCloudFormation } from '../../../local/local-cloudformation';
import { OutputType, RelayProvider, TypedCustomResource } from '../../../src';
import { UNKNOWN } from '../../../src/wire';

const folder = mkdtempSync(join(tmpdir(), 'python-relay-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** Builds a stack with one resource, whose handler performs `action`. */
function aDrill(action: string, { handler = 'index.handler', inVpc = false } = {}): LocalCloudFormation {
  const app = new App({
    outdir: mkdtempSync(join(folder, 'cdk.out-')),
    context: {
      '@aws-cdk/core:validateAgainstDefaultRules': false,
      '@aws-cdk/core:annotationsInValidationReport': false,
    },
  });
  const stack = new Stack(app, 'Drill');
  const vpc = inVpc
    ? ec2.Vpc.fromVpcAttributes(stack, 'Vpc', {
        vpcId: 'vpc-12345678',
        availabilityZones: ['us-east-1a'],
        privateSubnetIds: ['subnet-12345678'],
        privateSubnetRouteTableIds: ['rtb-12345678'],
      })
    : undefined;
  const provider = new RelayProvider(stack, 'Provider', {
    handler: new lambda.Function(stack, 'Function', {
      code: lambda.Code.fromAsset(join(__dirname, 'handlers', 'drill')),
      handler,
      runtime: lambda.Runtime.PYTHON_3_13,
      timeout: Duration.seconds(2),
      vpc,
    }),
    totalTimeout: Duration.minutes(30),
  });
  const thing = new TypedCustomResource(stack, 'Thing', {
    provider,
    resourceType: 'Custom::Drill',
    properties: { Do: action },
    outputs: { Did: OutputType.STRING },
  });
  new CfnOutput(stack, 'Did', { value: thing.getAttString('Did') });
  return new LocalCloudFormation(app.synth(), { lambda: { python: PYTHON }, pauseScale: 0.01 });
}

test.each<[string, string, string | undefined, RegExp]>([
  ['an exception', 'raise', undefined, /^no such subnet \(ValueError\)/],
  ['sys.exit', 'exit', undefined, /status 3/],
  ['a timeout', 'sleep', undefined, /2\.00 s.*`timeout`/],
  ['a lack of memory', 'fill', undefined, /`memorySize`/],
  ['a signal', 'kill', undefined, /signal/],
  [
    'a module that is missing',
    '',
    'other.handler',
    /Runtime\.ImportModuleError: Unable to import module 'other': No module named 'other'/,
  ],
  ['a handler that is missing', '', 'index.main', /Runtime\.HandlerNotFound: Handler 'main' missing on module 'index'/],
])('%s is reported with its cause, and the stack rolls back', async (_name, action, handler, reason) => {
  const cloudFormation = aDrill(action, { handler });
  try {
    const result = await cloudFormation.deploy();

    expect(extractReason(result.reason)).toMatch(reason);
    expect(extractReason(result.reason)).toMatch(/ \(.*[0-9a-f-]{36}\)$/);
    // Even code that cannot be loaded does not block the rollback.
    expect(result.status).toBe('ROLLBACK_COMPLETE');
  } finally {
    await cloudFormation.close();
  }
});

test('an interrupted function leaves the placeholder ID for an unknown thing', async () => {
  const cloudFormation = aDrill('exit');
  try {
    const { events } = await cloudFormation.deploy();

    expect(
      events.find(({ logicalId, status }) => logicalId === 'Thing' && status === 'CREATE_FAILED')?.physicalId,
    ).toBe(UNKNOWN);
  } finally {
    await cloudFormation.close();
  }
});

test.each([
  ['in a VPC without a route to the store', 'well', true],
  ['when it lasts longer than the function may run', 'last', false],
])('%s, the response still arrives', async (_case, action, inVpc) => {
  const cloudFormation = aDrill(action, { inVpc });
  try {
    expect(await cloudFormation.deploy()).toMatchObject({ status: 'CREATE_COMPLETE', outputs: { Did: action } });
    expect(await cloudFormation.destroy()).toMatchObject({ status: 'DELETE_COMPLETE' });
  } finally {
    await cloudFormation.close();
  }
});
