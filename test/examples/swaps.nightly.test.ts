/** One deployment may remove an example's resource and add one with another name, without a confirmation. */
import { cpSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { App, CfnResource, RemovalPolicy, Stack } from 'aws-cdk-lib';
import { Template } from 'aws-cdk-lib/assertions';
import { DatabaseUser, DatabaseUserStack } from '../../examples/database-user/stack';
import { ConfigStack } from '../../examples/etcd-key/stack';
import { RetentionStack } from '../../examples/log-retention/stack';
import { RestoreStack } from '../../examples/long-restore/stack';
import { MigrationStack } from '../../examples/migration/stack';
import { ShopStack } from '../../examples/oauth-client/stack';
import { OrdersStack } from '../../examples/postgres-database/stack';
import { FeatureFlagStack } from '../../examples/python-handler/stack';
import { DnsStack } from '../../examples/shared-provider/dns-stack';
import { DnsName } from '../../examples/shared-provider/service-stack';
import { PlansStack } from '../../examples/table-rows/stack';
import { WebsiteStack } from '../../examples/website/stack';
import { WebsiteConfigStack } from '../../examples/website-config/stack';
import { findConflicts } from '../../lambda/responder/conflicts';
import { type GuardProperties, RENAME_GUARD_TYPE } from '../../src/wire/rename-guard';
import { removeTemporaryFolders, temporaryFolder } from '../src/support';
import { ProviderHandler, ResourceProvider, TypedCustomResource } from 'cdk-custom-resource-kit';

afterAll(removeTemporaryFolders);

const EXAMPLES = path.join(__dirname, '../../examples');
const SERVER = { databaseHost: 'database', adminSecretName: 'admin' };

type Declare = (app: App, name: string) => Stack;

/** The Delete of these never removes another resource's thing. */
const UNLISTED: Readonly<Record<string, Declare>> = {
  'database-user': (app, userName) => new DatabaseUserStack(app, 'Stack', { ...SERVER, userName, connections: 5 }),
  // The example's own stack would install psycopg.
  'database-user-python': (app, name) => {
    const file = path.join(temporaryFolder(), 'index.py');
    cpSync(path.join(EXAMPLES, 'database-user-python/handler/index.py'), file);
    const stack = new Stack(app, 'Stack');
    const provider = new ResourceProvider(stack, 'Provider', { handler: ProviderHandler.fromPython(file) });
    new TypedCustomResource(stack, 'User', { provider, resourceType: 'Custom::DatabaseUser', properties: { name } });
    return stack;
  },
  'etcd-key': (app, key) => new ConfigStack(app, 'Stack', { etcdUrl: 'https://etcd', key, value: 'dark' }),
  'long-restore': (app, table) => new RestoreStack(app, 'Stack', { ...SERVER, table }),
  migration: (app) => new MigrationStack(app, 'Stack', { entry: path.join(EXAMPLES, 'migration/handler.ts') }),
  'postgres-database': (app, name) => {
    const database = { name, locale: 'C', connections: 5 };
    return new OrdersStack(app, 'Stack', { ...SERVER, database, removalPolicy: RemovalPolicy.DESTROY });
  },
  'python-handler': (app, flagName) =>
    new FeatureFlagStack(app, 'Stack', { serviceUrl: 'https://flags', flagName, enabled: true }),
  website: (app) => new WebsiteStack(app, 'Stack'),
  'website-config': (app) => new WebsiteConfigStack(app, 'Stack', { title: 'Shop', timeoutSeconds: 10 }),
};

const LISTED: Readonly<Record<string, Declare>> = {
  // That package is not installed here, so this has only its form: a contract like its own, and a prebuilt bundle.
  'jsii-library': (app, name) => {
    const folder = temporaryFolder();
    writeFileSync(path.join(folder, 'index.js'), '');
    const stack = new Stack(app, 'Stack');
    const handler = ProviderHandler.fromAsset(folder, 'index.handler');
    const provider = new ResourceProvider(stack, 'Provider', { handler });
    new DatabaseUser(stack, 'User', { provider, name, passwordSecret: 'secret' });
    return stack;
  },
  'log-retention': (app, logGroupName) => new RetentionStack(app, 'Stack', { logGroupName, days: 7 }),
  'oauth-client': (app, name) =>
    new ShopStack(app, 'Stack', { auth0Url: 'https://auth0', callbacks: [`https://${name}.example`], generation: 1 }),
  'shared-provider': (app, name) => {
    const stack = new DnsStack(app, 'Stack', { zoneId: 'zone' });
    new DnsName(stack, 'Name', { provider: stack.provider, name, target: 'host' });
    return stack;
  },
  'table-rows': (app, name) => {
    const stack = new PlansStack(app, 'Stack', { plansFile: path.join(EXAMPLES, 'table-rows/plans.json') });
    overrideLogicalIds(stack, /^AWS::DynamoDB::/, name);
    return stack;
  },
};

function overrideLogicalIds(stack: Stack, type: RegExp, logicalId: string): void {
  for (const node of stack.node.findAll()) {
    if (CfnResource.isCfnResource(node) && type.test(node.cfnResourceType)) node.overrideLogicalId(logicalId);
  }
}

/** @returns the guard's list, which is empty if the stack has no guard */
function synthesizeClaims(declare: Declare, name: string, logicalId?: string): GuardProperties['Claims'] {
  const stack = declare(new App({ outdir: temporaryFolder() }), name);
  if (logicalId !== undefined) overrideLogicalIds(stack, /^Custom::/, logicalId);
  const [guard] = Object.values(Template.fromStack(stack).findResources(RENAME_GUARD_TYPE));
  return guard?.Properties.Claims ?? {};
}

test.each(Object.entries(UNLISTED))('%s has no guard', (_example, declare) => {
  expect(synthesizeClaims(declare, 'bob')).toEqual({});
});

test.each(Object.entries(LISTED))('in %s, only a rename conflicts', (_example, declare) => {
  const before = synthesizeClaims(declare, 'bob', 'Old');

  const conflicts = {
    added: findConflicts({}, before),
    removed: findConflicts(before, {}),
    edited: findConflicts(before, synthesizeClaims(declare, 'alice', 'Old')),
    swapped: findConflicts(before, synthesizeClaims(declare, 'alice', 'New')),
    renamed: findConflicts(before, synthesizeClaims(declare, 'bob', 'New'))?.pairs,
  };

  expect(conflicts).toEqual({ renamed: [['Old', 'New']] });
});
