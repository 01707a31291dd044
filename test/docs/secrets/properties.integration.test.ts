/**
 * A secret property stays out of the events and the log, with the unchanged handlers of the README, the tutorial and the
 * examples. ../../runtimes/python/secrets.test.ts has those in Python.
 */
import * as path from 'node:path';
import { Duration } from 'aws-cdk-lib';
import { globSync } from 'tinyglobby';
import { expectMaskedProperty, type Receiver } from './deployment';
import { ROOT } from '../../src/support';
import { readSample } from '../readme/samples';
import { UserProject } from '../readme/user-project';
import { ProviderHandler } from 'cdk-custom-resource-kit';

type Declared = Omit<Receiver, 'handler'>;

const project = new UserProject();
afterAll(() => project.remove());

test.each<[string, string, Declared]>([
  [
    '../README.md',
    'tenant',
    { resourceType: 'Custom::Tenant', secret: 'name', others: { table: 'tenants', seats: 1 } },
  ],
  [
    'start/getting-started.md',
    'database-user',
    {
      resourceType: 'Custom::DatabaseUser',
      secret: 'passwordSecret',
      others: { host: '127.0.0.1', adminSecret: 'admin', name: 'bob' },
    },
  ],
])('the handler of %s masks a secret property', async (page, name, declared) => {
  const [contract, entry] = [`lib/${name}.contract.ts`, `lib/${name}.handler.ts`];
  for (const file of [contract, entry]) project.write(file, readSample(page, file));

  await expectMaskedProperty({ ...declared, handler: ProviderHandler.fromEntry(path.join(project.folder, entry)) });
});

const EXAMPLES: Readonly<Record<string, Declared>> = {
  'database-user': { resourceType: 'Custom::DatabaseUser', secret: 'passwordSecret', others: { name: 'bob' } },
  'etcd-key': { resourceType: 'Custom::EtcdKey', secret: 'value', others: { key: 'pin' } },
  'long-restore': { resourceType: 'Custom::RestoredTable', secret: 'name', totalTimeout: Duration.minutes(30) },
  'oauth-client': { resourceType: 'Custom::OAuthClient', secret: 'name' },
  'postgres-database': { resourceType: 'Custom::PostgresDatabase', secret: 'locale', others: { name: 'shop' } },
  'shared-provider': { resourceType: 'Custom::DnsName', secret: 'target', others: { name: 'shop.example' } },
  'table-rows': { resourceType: 'Custom::TableRows', secret: 'key', others: { tableName: 'plans', bucket: 'rows' } },
};

test.each(Object.entries(EXAMPLES))('the handler of examples/%s masks a secret property', async (name, declared) => {
  const handler = ProviderHandler.fromEntry(path.join(ROOT, 'examples', name, 'handler.ts'));

  await expectMaskedProperty({ ...declared, handler });
});

test('those are all examples with a handler and a contract beside it', () => {
  const contracts = globSync('*/contract.ts', { cwd: path.join(ROOT, 'examples') });

  expect(contracts.map((file) => path.dirname(file)).sort()).toEqual(Object.keys(EXAMPLES));
});
