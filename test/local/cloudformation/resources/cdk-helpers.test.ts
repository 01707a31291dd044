import { CfnOutput, RemovalPolicy, Stack } from 'aws-cdk-lib';
import { Vpc } from 'aws-cdk-lib/aws-ec2';
import { Cluster, KubectlProvider, KubernetesObjectValue, KubernetesPatch } from 'aws-cdk-lib/aws-eks';
import { OpenIdConnectPrincipal, OpenIdConnectProvider, Role } from 'aws-cdk-lib/aws-iam';
import { LogRetention, RetentionDays } from 'aws-cdk-lib/aws-logs';
import { Bucket } from 'aws-cdk-lib/aws-s3';
import { LocalCloudFormation } from '../../../../local';
import { AssemblyFolder } from '../../../../local/cloudformation/assembly/cloud-assembly';
import { HelperSettings } from '../../../../local/cloudformation/resources/cdk-helpers';
import { StandInProvider } from '../../../../local/cloudformation/resources/custom-stand-ins';
import { Emulator } from '../../../../local/cloudformation/resources/emulator/emulator';
import { ResourceProvider, ResourceUpdate } from '../../../../local/cloudformation/resources/resource-provider';
import { ResourceState } from '../../../../local/cloudformation/stack/stack-state';
import { anApp } from '../../../src/support';

test("without an emulator, aws-cdk-lib's helpers are stand-ins, and strict rejects them", async () => {
  const app = anApp();
  const stack = new Stack(app, 'Demo');
  new Bucket(stack, 'Bucket', {
    removalPolicy: RemovalPolicy.DESTROY,
    autoDeleteObjects: true,
    eventBridgeEnabled: true,
  });
  new Vpc(stack, 'Vpc', { maxAzs: 1, natGateways: 0, restrictDefaultSecurityGroup: true });
  new LogRetention(stack, 'Logs', { logGroupName: '/demo', retention: RetentionDays.ONE_DAY });
  const assembly = app.synth();
  const [lenient, strict] = [new LocalCloudFormation(assembly), new LocalCloudFormation(assembly, { strict: true })];
  try {
    const { events } = await lenient.deploy();

    const standIns = events.filter(({ reason }) => reason?.startsWith('here: Using a stand-in.'));
    expect(standIns.map(({ type }) => type).sort()).toEqual([
      'Custom::LogRetention',
      'Custom::S3AutoDeleteObjects',
      'Custom::S3BucketNotifications',
      'Custom::VpcRestrictDefaultSG',
    ]);
    expect((await lenient.destroy()).status).toBe('DELETE_COMPLETE');
    expect(await strict.deploy()).toMatchObject({
      status: 'ROLLBACK_COMPLETE',
      reason: expect.stringContaining('--endpoint'),
    });
  } finally {
    await Promise.all([lenient.close(), strict.close()]);
  }
});

test("EKS's helpers that run kubectl or Helm are stand-ins, even with an endpoint", async () => {
  const app = anApp();
  const stack = new Stack(app, 'Demo');
  // No such function exists, so a request would fail the stack, instead of starting kubectl.
  const kubectlProvider = KubectlProvider.fromKubectlProviderAttributes(stack, 'Kubectl', {
    functionArn: 'arn:aws:lambda:us-east-1:123456789012:function:kubectl',
    kubectlRoleArn: 'arn:aws:iam::123456789012:role/kubectl',
    handlerRole: Role.fromRoleName(stack, 'Role', 'handler'),
  });
  const cluster = Cluster.fromClusterAttributes(stack, 'Cluster', { clusterName: 'shop', kubectlProvider });
  cluster.addManifest('Namespace', { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'shop' } });
  cluster.addHelmChart('Chart', { chart: 'shop' });
  new KubernetesPatch(stack, 'Patch', { cluster, resourceName: 'service/shop', applyPatch: {}, restorePatch: {} });
  const query = { cluster, objectType: 'service', objectName: 'shop', jsonPath: '.spec.clusterIP' };
  new CfnOutput(stack, 'Address', { value: new KubernetesObjectValue(stack, 'Value', query).value });
  const cloudFormation = new LocalCloudFormation(app.synth(), {
    lambda: { environment: { AWS_ENDPOINT_URL: 'mock' } },
  });
  try {
    const { status, events } = await cloudFormation.deploy();

    expect(status).toBe('CREATE_COMPLETE');
    expect(events.filter(({ reason }) => reason?.includes('stand-in. It would run your local kubectl'))).toHaveLength(
      4,
    );
    expect((await cloudFormation.destroy()).status).toBe('DELETE_COMPLETE');
  } finally {
    await cloudFormation.close();
  }
});

test('a stack can read the issuer of an OpenIdConnectProvider that is a stand-in, and trust it', async () => {
  const app = anApp();
  const stack = new Stack(app, 'Demo');
  const provider = new OpenIdConnectProvider(stack, 'Oidc', { url: 'https://oidc.invalid' });
  new Role(stack, 'Role', { assumedBy: new OpenIdConnectPrincipal(provider) });
  new CfnOutput(stack, 'Issuer', { value: provider.openIdConnectProviderIssuer });
  const cloudFormation = new LocalCloudFormation(app.synth());

  const { outputs, events } = await cloudFormation.deploy().finally(async () => cloudFormation.close());

  expect(outputs).toEqual({ Issuer: 'issuer.invalid' });
  expect(events.filter(({ reason }) => reason?.includes('SSM'))).toEqual([]);
});

const TYPE = 'Custom::S3AutoDeleteObjects';

function aRequest(isInStack: boolean, overrides: Partial<ResourceUpdate> = {}): ResourceUpdate {
  const bucket = { logicalId: 'Bucket', type: 'AWS::S3::Bucket', physicalId: 'b', attributes: {} } as ResourceState;
  const identity = { stackName: 'Demo', stackId: 'id', region: 'us-east-1', accountId: '123456789012' };
  return {
    stack: { ...identity, resources: new Map([['Bucket', bucket]]) },
    logicalId: 'Helper',
    type: TYPE,
    dependsOn: new Set(isInStack ? ['Bucket'] : []),
    phase: 'forward',
    folder: new AssemblyFolder('.'),
    properties: { BucketName: 'b' },
    attributesRead: [],
    physicalId: 'real',
    oldProperties: {},
    attributes: {},
    ...overrides,
  };
}

const NO_JOBS = { findFunction: () => undefined, findDefinition: () => undefined };

function aProvider(settings: HelperSettings): { readonly provider: ResourceProvider; readonly sent: string[] } {
  const sent: string[] = [];
  const send = (type: string) => async () => {
    sent.push(type);
    return { ok: true, physicalId: 'real', attributes: {}, noEcho: false } as const;
  };
  const methods = { create: send('Create'), update: send('Update'), delete: send('Delete') };
  const real = { ...methods, updatesBackFromReplacement: true, missingAttribute: () => '' };
  return { provider: new StandInProvider(real, { ...NO_JOBS, ...settings }), sent };
}

const anEmulator = (hasBucket: boolean): Emulator =>
  Object.assign(new Emulator('', new AbortController().signal), { has: async () => hasBucket });

test.each([
  ['an emulator that has the bucket', { emulator: anEmulator(true) }, [true, true]],
  ['an emulator that rejected the bucket', { emulator: anEmulator(false) }, [false, true]],
  ['an endpoint for S3', { environment: { AWS_ENDPOINT_URL_S3: 'mock' } }, [true, true]],
  ['an endpoint for another service', { environment: { AWS_ENDPOINT_URL_EC2: 'mock' } }, [false, false]],
  ['credentials', { environment: { AWS_ACCESS_KEY_ID: 'key' } }, [false, false]],
  ['nothing', {}, [false, false]],
])('with %s, the helpers of a bucket in the stack and of an imported one run: %j', async (_, settings, expected) => {
  const runs = async (isInStack: boolean): Promise<boolean> => {
    const { provider, sent } = aProvider(settings);
    await provider.create(aRequest(isInStack));
    return sent.length > 0;
  };

  expect([await runs(true), await runs(false)]).toEqual(expected);
});

test("a user's resource that only has a helper's type runs", async () => {
  const { provider, sent } = aProvider({});

  await provider.create(aRequest(true, { properties: { name: 'b' } }));

  expect(sent).toEqual(['Create']);
});

test('once there is an emulator, a former stand-in gets a Create instead of an Update, and no Delete', async () => {
  const { physicalId } = await aProvider({}).provider.create(aRequest(true));
  const { provider, sent } = aProvider({ emulator: anEmulator(true) });

  await provider.update(aRequest(true, { physicalId }));
  await provider.delete(aRequest(true, { physicalId }));

  expect(sent).toEqual(['Create']);
});

test('a helper that an earlier command ran is deleted without an emulator', async () => {
  const { provider, sent } = aProvider({});

  expect(await provider.delete(aRequest(true))).toMatchObject({ ok: true, standIn: expect.stringContaining('Bucket') });
  expect(sent).toEqual([]);
});

test('a BucketDeployment is skipped for a reason that also holds without a layer', async () => {
  const request = aRequest(true, {
    type: 'Custom::CDKBucketDeployment',
    properties: { DestinationBucketName: 'site' },
  });

  const outcome = await aProvider({}).provider.create(request);

  expect(outcome).toMatchObject({ standIn: expect.stringContaining('because the simulator skips BucketDeployment.') });
});

test('a BucketDeployment whose stand-in has the ID of version 0.6.0 has the attributes that a later template reads', () => {
  const properties = { DestinationBucketName: 'site', DestinationBucketArn: 'arn:aws:s3:::site' };
  const resource = {
    logicalId: 'Files',
    type: 'Custom::CDKBucketDeployment',
    physicalId: '2026/12/31/[$LATEST]82ac',
    properties,
  } as unknown as ResourceState;

  const { provider } = aProvider({});

  expect(provider.missingAttribute(resource, 'DestinationBucketArn', aRequest(true).stack)).toBe('arn:aws:s3:::site');
});
