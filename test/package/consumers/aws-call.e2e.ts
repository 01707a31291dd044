/**
 * Deploys the five use cases of docs/ready-made/aws-call.md from apps in TypeScript and Python, which `run.sh` synthesizes.
 * `local/` simulates CloudFormation and Lambda, and the emulator of test/emulators/ministack provides the services.
 *
 * Only EC2 is a fake, because the emulator has no transit gateways.
 */
import { createRequire } from 'node:module';
import * as path from 'node:path';
import { IAM } from '@aws-sdk/client-iam';
import { SecretsManager } from '@aws-sdk/client-secrets-manager';
import { LocalCloudFormation, succeeded } from '../../../local';
import { SimulatedAws } from '../../support/fakes/simulated-aws';

const ASSEMBLIES = path.join(__dirname, '../../../dist/consumers/assemblies');
const CLIENTS = path.join(__dirname, '../../emulators/ministack/cdk/node_modules');
const load = createRequire(path.join(CLIENTS, 'index.js'));

const iam = new IAM();
const secretsManager = new SecretsManager();
const autoScaling = new (load('@aws-sdk/client-auto-scaling').AutoScaling)();
const ssm = new (load('@aws-sdk/client-ssm').SSM)();

const GROUP = { AutoScalingGroupName: 'workers' };
const SETTING = { SettingId: '/ssm/parameter-store/high-throughput-enabled' };

let ec2: SimulatedAws;
/** The state of each attachment that another account has requested, by ID. */
const attachments = new Map<string, string>();

beforeAll(async () => {
  ec2 = await SimulatedAws.start();
});
afterAll(async () => ec2.close());
beforeEach(async () => {
  for (const release of [1, 2, 3]) attachments.set(`tgw-attach-${release}`, 'pendingAcceptance');
  ec2.respond = ({ action, parameters }) => {
    const id = parameters.TransitGatewayAttachmentId ?? parameters['TransitGatewayAttachmentIds.1'];
    const state = attachments.get(id);
    if (state === undefined) return { error: 'InvalidTransitGatewayAttachmentID.NotFound' };
    if (action.startsWith('Accept')) attachments.set(id, 'pending');
    if (action.startsWith('Delete')) attachments.set(id, 'deleted');
    if (!action.startsWith('Describe')) return {};
    if (state === 'pending') attachments.set(id, 'available');
    return { transitGatewayVpcAttachments: { item: { transitGatewayAttachmentId: id, state } } };
  };
  await autoScaling.createAutoScalingGroup({ ...GROUP, MinSize: 0, MaxSize: 0, AvailabilityZones: ['us-east-1a'] });
});
afterEach(async () => autoScaling.deleteAutoScalingGroup(GROUP));

/** Reads the current state from the services. */
async function describeServices(): Promise<object> {
  const { InstanceRefreshes: refreshes } = await autoScaling.describeInstanceRefreshes(GROUP);
  const { ServiceSetting: setting } = await ssm.getServiceSetting(SETTING);
  const { SecretList: secrets = [] } = await secretsManager.listSecrets({
    Filters: [{ Key: 'name', Values: ['password'] }],
  });
  const { AccountAliases: aliases } = await iam.listAccountAliases();
  return {
    attachments: [...attachments.values()],
    refreshes: refreshes.length,
    highThroughput: [setting.SettingValue, setting.Status],
    secretVersions: secrets.map((secret) =>
      Object.values(secret.SecretVersionsToStages ?? {})
        .flat()
        .sort(),
    ),
    aliases,
  };
}

const findAssembly = (language: string, number: number) =>
  path.join(ASSEMBLIES, `${language}-calls/assembly-Release${number}`);

/** Its functions call the services above. The third release fails after its calls have succeeded. */
function aCloudFormation(assembly: string): LocalCloudFormation {
  return new LocalCloudFormation(assembly, {
    emulator: process.env.AWS_ENDPOINT_URL,
    lambda: { environment: { AWS_ENDPOINT_URL_EC2: ec2.endpoint, NODE_PATH: CLIENTS } },
    pauseScale: 0.01,
    failures: ({ properties }) => (properties.DisplayName === 'release 3' ? 'no capacity' : undefined),
  });
}

test.each(['typescript', 'python'])(
  'an app in %s creates, updates and deletes all five, and rolls them back when a sibling fails',
  async (language) => {
    const cloudFormation = aCloudFormation(findAssembly(language, 1));
    const once = [['AWSCURRENT', 'AWSPREVIOUS']];
    try {
      const { outputs } = succeeded(await cloudFormation.deploy());
      expect(outputs).toEqual({ SignIn: 'https://acme-1.signin.aws.amazon.com/console' });
      expect(await describeServices()).toEqual({
        attachments: ['available', 'pendingAcceptance', 'pendingAcceptance'],
        refreshes: 1,
        highThroughput: ['true', 'Customized'],
        secretVersions: once,
        aliases: ['acme-1'],
      });

      succeeded(await cloudFormation.deploy('Calls', { assembly: findAssembly(language, 2) }));
      const changed = {
        attachments: ['deleted', 'available', 'pendingAcceptance'],
        refreshes: 2,
        highThroughput: ['false', 'Customized'],
        secretVersions: once,
        aliases: ['acme-2'],
      };
      expect(await describeServices()).toEqual(changed);

      const failed = await cloudFormation.deploy('Calls', { assembly: findAssembly(language, 3) });
      expect(failed).toMatchObject({
        status: 'UPDATE_ROLLBACK_COMPLETE',
        reason: expect.stringContaining('no capacity'),
      });
      // One refresh moves the instances to release 3, and another moves them back.
      expect(await describeServices()).toEqual({
        ...changed,
        attachments: ['deleted', 'available', 'deleted'],
        refreshes: 4,
      });

      succeeded(await cloudFormation.destroy());
      expect(await describeServices()).toEqual({
        attachments: ['deleted', 'deleted', 'deleted'],
        refreshes: 4,
        highThroughput: ['false', 'Default'],
        secretVersions: [],
        aliases: [],
      });
    } finally {
      await cloudFormation.close();
    }
  },
);

test('a first deployment that fails orphans none of the five', async () => {
  const cloudFormation = aCloudFormation(findAssembly('python', 3));
  try {
    expect(await cloudFormation.deploy()).toMatchObject({ status: 'ROLLBACK_COMPLETE' });
  } finally {
    await cloudFormation.close();
  }
  expect(await describeServices()).toEqual({
    attachments: ['pendingAcceptance', 'pendingAcceptance', 'deleted'],
    refreshes: 1,
    highThroughput: ['false', 'Default'],
    secretVersions: [],
    aliases: [],
  });
});

test.each(['typescript', 'python'])(
  "a lookup in %s passes the CIDRs of a VPC's subnets on as a list",
  async (language) => {
    const emulatedEc2 = new (load('@aws-sdk/client-ec2').EC2)();
    const { VpcId } = (await emulatedEc2.createVpc({ CidrBlock: '10.7.0.0/16' })).Vpc;
    const cidrs = ['10.7.2.0/24', '10.7.1.0/24'];
    for (const CidrBlock of cidrs) await emulatedEc2.createSubnet({ VpcId, CidrBlock });
    const cloudFormation = new LocalCloudFormation(path.join(ASSEMBLIES, `${language}-calls/assembly-Lookups`), {
      emulator: process.env.AWS_ENDPOINT_URL,
      lambda: { environment: { NODE_PATH: CLIENTS } },
    });
    try {
      succeeded(await cloudFormation.deploy('Lookup', { parameters: { VpcId } }));

      const { Parameter } = await ssm.getParameter({ Name: 'cidrs' });
      expect(Parameter).toMatchObject({ Type: 'StringList', Value: cidrs.join() });
      succeeded(await cloudFormation.destroy());
    } finally {
      await cloudFormation.close();
    }
  },
);

test('the emulator has no transit gateways, so the fake EC2 is still needed', async () => {
  const emulatedEc2 = new (load('@aws-sdk/client-ec2').EC2)();
  await expect(emulatedEc2.describeTransitGatewayVpcAttachments()).rejects.toThrow('Unknown EC2 action');
});
