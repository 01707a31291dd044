/** What a job waits for, although nothing on its way refers to it. `getResources` fails for a cycle. */
import { Aspects, CfnCondition, CfnResource, Fn, NestedStack, Stack } from 'aws-cdk-lib';
import * as autoscaling from 'aws-cdk-lib/aws-autoscaling';
import * as codebuild from 'aws-cdk-lib/aws-codebuild';
import * as ec2 from 'aws-cdk-lib/aws-ec2';
import * as ecs from 'aws-cdk-lib/aws-ecs';
import * as efs from 'aws-cdk-lib/aws-efs';
import * as iam from 'aws-cdk-lib/aws-iam';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import * as logs from 'aws-cdk-lib/aws-logs';
import * as rds from 'aws-cdk-lib/aws-rds';
import { Construct } from 'constructs';
import { aFargateTask, aFunction, theTask } from './support';
import { DeployTask, Job } from '../../../src';
import { anApp, aStack, getResources, listCreatedBefore, theOne } from '../support';

const aVpc = (stack: Stack): ec2.Vpc => new ec2.Vpc(stack, 'Vpc', { restrictDefaultSecurityGroup: false });

/** The resources of these types that the task does not wait for. The stack must have each type. */
function listMissed(stack: Stack, types: readonly string[], id = 'Task'): string[] {
  const resources = Object.entries(getResources(stack));
  const earlier = listCreatedBefore(stack, theTask(stack, id)[0]);
  expect(resources.map(([, { Type }]) => Type)).toEqual(expect.arrayContaining([...types]));
  return resources.filter(([one, { Type }]) => types.includes(Type) && !earlier.includes(one)).map(([one]) => one);
}

const ROUTES = ['AWS::EC2::Route', 'AWS::EC2::NatGateway', 'AWS::EC2::SubnetRouteTableAssociation'];

function anInstanceGroup(scope: Construct, vpc: ec2.IVpc): autoscaling.AutoScalingGroup {
  return new autoscaling.AutoScalingGroup(scope, 'Instances', {
    vpc,
    instanceType: new ec2.InstanceType('t3.small'),
    machineImage: ecs.EcsOptimizedImage.amazonLinux2023(),
  });
}

function aTaskOnInstances(stack: Stack) {
  const vpc = aVpc(stack);
  const cluster = new ecs.Cluster(stack, 'Cluster', { vpc });
  const autoScalingGroup = anInstanceGroup(stack, vpc);
  cluster.addAsgCapacityProvider(new ecs.AsgCapacityProvider(stack, 'Capacity', { autoScalingGroup }));
  vpc.addGatewayEndpoint('Layers', { service: ec2.GatewayVpcEndpointAwsService.S3 });
  const taskDefinition = new ecs.Ec2TaskDefinition(stack, 'Definition');
  taskDefinition.addContainer('app', { image: ecs.ContainerImage.fromRegistry('shop:1'), memoryLimitMiB: 256 });
  return { cluster, taskDefinition };
}

test('a task on instances waits for their capacity provider, policies and routes, in every stack', () => {
  const app = anApp();
  const stacks = ['Staging', 'Production'].map((name) => new Stack(app, name));
  for (const stack of stacks) {
    // The task comes first in the tree, so its aspects run before the cluster's.
    const scope = new Construct(stack, 'Default');
    new DeployTask(scope, 'Task', { onDestroy: Job.ecsTask(aTaskOnInstances(stack)) });
  }

  for (const stack of stacks) {
    const types = ['AWS::ECS::ClusterCapacityProviderAssociations', 'AWS::AutoScaling::AutoScalingGroup', ...ROUTES];
    expect(listMissed(stack, [...types, 'AWS::EC2::VPCEndpoint'], 'TaskOnDestroy')).toEqual([]);
    expect(listCreatedBefore(stack, theTask(stack, 'TaskOnDestroy')[0]).join()).toMatch(/InstanceRoleDefaultPolicy/);
  }
});

interface Surroundings {
  readonly stack: Stack;
  readonly vpc: ec2.Vpc;
  readonly files: efs.FileSystem;
  readonly secret: rds.DatabaseSecret;
}

test.each<[string, (given: Surroundings) => Job]>([
  [
    'a task',
    ({ stack, vpc, files, secret }) => {
      const volumes = [{ name: 'files', efsVolumeConfiguration: { fileSystemId: files.fileSystemId } }];
      const taskDefinition = new ecs.FargateTaskDefinition(stack, 'Definition', { volumes });
      taskDefinition.addContainer('app', {
        image: ecs.ContainerImage.fromRegistry('shop:1'),
        secrets: { LOGIN: ecs.Secret.fromSecretsManager(secret) },
        logging: ecs.LogDrivers.awsLogs({ streamPrefix: 'shop', logGroup: new logs.LogGroup(stack, 'JobLog') }),
      });
      return Job.ecsTask({ cluster: new ecs.Cluster(stack, 'Cluster', { vpc }), taskDefinition });
    },
  ],
  [
    'a function',
    ({ stack, vpc, files, secret }) => {
      const filesystem = lambda.FileSystem.fromEfsAccessPoint(files.addAccessPoint('Point'), '/mnt/files');
      const fn = aFunction(stack, 'Fn', { vpc, filesystem });
      secret.grantRead(fn);
      new logs.LogGroup(stack, 'JobLog', { logGroupName: `/audit/${fn.functionName}` });
      return Job.lambdaFunction(fn);
    },
  ],
  [
    'a build',
    ({ stack, vpc, files, secret }) => {
      const location = `${files.fileSystemId}.efs.${stack.region}.amazonaws.com:/`;
      const project = new codebuild.Project(stack, 'Project', {
        vpc,
        buildSpec: codebuild.BuildSpec.fromObject({ version: '0.2' }),
        fileSystemLocations: [codebuild.FileSystemLocation.efs({ identifier: 'files', location, mountPoint: '/mnt' })],
        environmentVariables: { LOGIN: { value: secret.secretArn } },
      });
      new logs.LogGroup(stack, 'JobLog', { logGroupName: `/aws/codebuild/${project.projectName}` });
      return Job.codeBuild(project);
    },
  ],
])('%s waits for its volume, the database in its secret, its log group and all routes', (_, define) => {
  const stack = aStack();
  const vpc = aVpc(stack);
  const secret = new rds.DatabaseSecret(stack, 'Login', { username: 'app' });
  const credentials = rds.Credentials.fromSecret(secret);
  new rds.DatabaseInstance(stack, 'Database', { vpc, engine: rds.DatabaseInstanceEngine.POSTGRES, credentials });
  const routeTableId = vpc.privateSubnets[0]?.routeTable.routeTableId ?? '';
  new ec2.CfnRoute(stack, 'Office', { routeTableId, destinationCidrBlock: '10.9.0.0/16', transitGatewayId: 'tgw-1' });
  const files = new efs.FileSystem(stack, 'Files', { vpc });
  new DeployTask(stack, 'Task', { job: define({ stack, vpc, files, secret }) });

  const types = ['AWS::EFS::MountTarget', 'AWS::SecretsManager::SecretTargetAttachment', ...ROUTES];
  expect(listMissed(stack, types)).toEqual([]);
  expect(listCreatedBefore(stack, theTask(stack)[0]).join()).toMatch(/JobLog/);
});

test('a task in a nested stack waits for the policies and instances in its parent', () => {
  const stack = aStack();
  const options = aTaskOnInstances(stack);
  const statements = [new iam.PolicyStatement({ actions: ['s3:GetObject'], resources: ['*'] })];
  new iam.Policy(stack, 'Extra', { roles: [options.taskDefinition.taskRole], statements });
  new DeployTask(new NestedStack(stack, 'Jobs'), 'Task', { job: Job.ecsTask(options) });

  expect(listCreatedBefore(stack, theOne(stack, 'AWS::CloudFormation::Stack')[0])).toEqual(
    expect.arrayContaining([/^Extra/, /^InstancesASG/].map((id) => expect.stringMatching(id))),
  );
});

test("a task in a nested stack waits for the rules in its parent that name the job's security group", () => {
  const stack = aStack();
  const vpc = aVpc(stack);
  const fn = aFunction(stack, 'Fn', { vpc });
  const group = fn.connections.securityGroups[0]?.securityGroupId ?? '';
  const [ipProtocol, peer] = ['-1', 'sg-0123456789abcdef0'];
  new ec2.CfnSecurityGroupIngress(stack, 'PeerIn', { ipProtocol, groupId: peer, sourceSecurityGroupId: group });
  new ec2.CfnSecurityGroupEgress(stack, 'PeerOut', { ipProtocol, groupId: peer, destinationSecurityGroupId: group });
  new ec2.CfnSecurityGroupIngress(stack, 'JobIn', { ipProtocol, groupId: group, sourceSecurityGroupId: peer });
  new ec2.CfnSecurityGroupEgress(stack, 'JobOut', { ipProtocol, groupId: group, destinationSecurityGroupId: peer });
  new DeployTask(new NestedStack(stack, 'Jobs'), 'Task', { job: Job.lambdaFunction(fn) });

  expect(listCreatedBefore(stack, theOne(stack, 'AWS::CloudFormation::Stack')[0])).toEqual(
    expect.arrayContaining(['PeerIn', 'PeerOut', 'JobIn', 'JobOut']),
  );
});

test('an attachment yields to before, and is left out if it may not exist', () => {
  const stack = aStack();
  const vpc = aVpc(stack);
  const secret = new rds.DatabaseSecret(stack, 'Login', { username: 'app' });
  const credentials = rds.Credentials.fromSecret(secret);
  const engine = rds.DatabaseInstanceEngine.POSTGRES;
  const database = new rds.DatabaseInstance(stack, 'Database', { vpc, engine, credentials });
  const properties = { RouteTableId: vpc.privateSubnets[0]?.routeTable.routeTableId };
  const route = new CfnResource(stack, 'Optional', { type: 'AWS::EC2::Route', properties });
  route.cfnOptions.condition = new CfnCondition(stack, 'InEurope', {
    expression: Fn.conditionEquals(stack.region, 'x'),
  });
  const fn = aFunction(stack, 'Fn', { vpc, environment: { LOGIN: secret.secretArn } });
  new DeployTask(stack, 'Task', { job: Job.lambdaFunction(fn), before: [database] });

  expect(listCreatedBefore(stack, theOne(stack, 'AWS::RDS::DBInstance')[0])).toContain(theTask(stack)[0]);
  expect(listCreatedBefore(stack, theTask(stack)[0])).not.toContain('Optional');
});

test('before cannot list a part of a stack that is deployed earlier', () => {
  const app = anApp();
  const [shop, jobs] = [new Stack(app, 'Shop'), new Stack(app, 'Jobs')];
  new DeployTask(jobs, 'Task', { job: Job.lambdaFunction(aFunction(shop)), before: [aFunction(shop, 'Api')] });

  expect(() => app.synth()).toThrow(
    "Jobs/Task: before lists Shop/Api, but the task's stack depends on Shop, which is therefore deployed first. " +
      'Move the task to Shop, or remove it from before.',
  );
});

test('after cannot list a part of a stack that is deployed later', () => {
  const app = anApp();
  const [shop, jobs] = [new Stack(app, 'Shop'), new Stack(app, 'Jobs')];
  const fn = aFunction(jobs);
  const api = aFunction(shop, 'Api', { environment: { JOB: fn.functionArn } });
  new DeployTask(jobs, 'Task', { job: Job.lambdaFunction(fn), after: [api] });

  expect(() => app.synth()).toThrow(/after lists a part of Shop, .* Move the task to Shop/);
});

test("a task runs before the app's instances, although their user data names the job's secret", () => {
  const stack = aStack();
  const secret = new rds.DatabaseSecret(stack, 'Login', { username: 'app' });
  const web = new Construct(stack, 'Web');
  anInstanceGroup(web, aVpc(stack)).addUserData(`start ${secret.secretArn}`);
  const fn = aFunction(stack, 'Fn', { environment: { LOGIN: secret.secretArn } });
  new DeployTask(stack, 'Task', { job: Job.lambdaFunction(fn), before: [web] });

  const [group] = theOne(stack, 'AWS::AutoScaling::AutoScalingGroup');
  expect(listCreatedBefore(stack, group)).toContain(theTask(stack)[0]);
});

test.each([true, false])('aspects still modify instances that follow a task (launch template: %s)', (isTemplate) => {
  const stack = aStack();
  stack.node.setContext('@aws-cdk/aws-autoscaling:generateLaunchTemplateInsteadOfLaunchConfig', isTemplate);
  const before = [aFunction(new Stack(stack.node.root, 'Later'))];
  new DeployTask(stack, 'Task', { job: Job.lambdaFunction(aFunction(stack)), before });
  const group = anInstanceGroup(stack, aVpc(stack));
  Aspects.of(group).add({ visit: (node) => (node === group ? group.addUserData('install-agent') : undefined) });

  expect(JSON.stringify(getResources(stack))).toContain('install-agent');
});

describe('a stack in the scope of another is deployed on its own', () => {
  test('a task in each of them is ordered', () => {
    const outer = new Stack(anApp(), 'Outer');
    const addTask = (stack: Stack) =>
      new DeployTask(stack, 'Task', { job: Job.lambdaFunction(aFunction(stack)), before: [aFunction(stack, 'Api')] });
    addTask(outer);
    const inner = new Stack(outer, 'Inner');
    addTask(inner);

    for (const stack of [outer, inner]) {
      const [api] = theOne(stack, 'AWS::Lambda::Function', /^Api/);
      expect(listCreatedBefore(stack, api)).toContain(theTask(stack)[0]);
    }
  });

  test('a task in the inner one can run after a part of the outer one', () => {
    const outer = new Stack(anApp(), 'Outer');
    const inner = new Stack(outer, 'Inner');
    new DeployTask(inner, 'Task', { job: Job.lambdaFunction(aFunction(inner)), after: [aFunction(outer)] });

    theTask(inner);
    expect(inner.dependencies).toEqual([outer]);
  });

  test('a task in the outer one can run before a part of the inner one', () => {
    const outer = new Stack(anApp(), 'Outer');
    const inner = new Stack(outer, 'Inner');
    new DeployTask(outer, 'Task', { job: Job.lambdaFunction(aFunction(outer)), before: [aFunction(inner)] });

    theTask(outer);
    expect(inner.dependencies).toEqual([outer]);
  });

  test('a task in the inner one does not wait for an outer one that refers to it', () => {
    const outer = new Stack(anApp(), 'Outer');
    const inner = new Stack(outer, 'Inner');
    const fn = aFunction(inner);
    new logs.LogGroup(outer, 'Audit', { logGroupName: `/audit/${fn.functionName}` });
    new DeployTask(inner, 'Task', { job: Job.lambdaFunction(fn) });

    theTask(inner);
    expect(inner.dependencies).toEqual([]);
  });
});

test.each<[string, (cluster: rds.DatabaseCluster, login: rds.DatabaseSecret) => string]>([
  ['endpoint', (cluster) => cluster.clusterEndpoint.hostname],
  ['secret', (_, login) => login.secretArn],
])("a job that has a database cluster's %s waits for its instances", (_, read) => {
  const stack = aStack();
  const login = new rds.DatabaseSecret(stack, 'Login', { username: 'app' });
  const cluster = new rds.DatabaseCluster(stack, 'Database', {
    vpc: aVpc(stack),
    engine: rds.DatabaseClusterEngine.auroraPostgres({ version: rds.AuroraPostgresEngineVersion.of('16.8', '16') }),
    writer: rds.ClusterInstance.serverlessV2('Writer'),
    credentials: rds.Credentials.fromSecret(login),
  });
  const fn = aFunction(stack, 'Fn', { environment: { DATABASE: read(cluster, login) } });
  new DeployTask(stack, 'Task', { job: Job.lambdaFunction(fn) });

  expect(listMissed(stack, ['AWS::RDS::DBInstance'])).toEqual([]);
});

test("a rule for the task in the database's stack fails with advice that works", () => {
  const synthesize = (allow: (task: DeployTask, database: rds.DatabaseInstance) => void) => {
    const app = anApp();
    const [data, shop] = [new Stack(app, 'Data'), new Stack(app, 'Shop')];
    const options = aFargateTask(data, { maxAzs: 2 });
    const engine = rds.DatabaseInstanceEngine.POSTGRES;
    const database = new rds.DatabaseInstance(data, 'Database', { vpc: options.cluster.vpc, engine });
    const task = new DeployTask(shop, 'Task', { job: Job.ecsTask(options), after: [database] });
    allow(task, database);
    return JSON.stringify(app.synth().getStackByName('Shop').messages);
  };

  expect(() => synthesize((task, database) => database.connections.allowDefaultPortFrom(task))).toThrow(
    'with task.connections.allowToDefaultPort(database).',
  );
  expect(synthesize((task, database) => task.connections.allowToDefaultPort(database))).not.toContain(
    'Ignoring Egress',
  );
});

test("a task in a nested stack runs before another task's function, although the parent has a later task", () => {
  const stack = aStack();
  const nested = new NestedStack(stack, 'Jobs');
  const api = aFunction(nested, 'Api');
  new DeployTask(nested, 'Task', { job: Job.lambdaFunction(aFunction(nested)), before: [api] });
  new DeployTask(nested, 'Smoke', { job: Job.lambdaFunction(api) });
  new DeployTask(stack, 'Last', { job: Job.lambdaFunction(aFunction(stack)) });

  expect(listCreatedBefore(nested, theOne(nested, 'AWS::Lambda::Function', /^Api/)[0])).toContain(theTask(nested)[0]);
});
