/** Deploys examples/migration against a real PostgreSQL. */
import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { MigrationStack } from '../../../examples/migration/stack';
import { synthesize, withCloudFormation } from '../../examples/support';
import { aProject, removeTemporaryFolders, ROOT } from '../../src/support';
import { EmbeddedDatabase } from '../../support/fakes/embedded-database';
import type { InvocationRecord, StackResult } from 'cdk-custom-resource-kit/local';

afterAll(removeTemporaryFolders);

test('each file is applied once, and neither a rollback nor destroy runs the function', async () => {
  const database = await EmbeddedDatabase.start();
  const project = aProject({});
  const migrations = join(project, 'migrations');
  for (const name of ['handler.ts', 'migrations']) {
    cpSync(join(ROOT, 'examples/migration', name), join(project, name), { recursive: true });
  }
  const build = () => synthesize((app) => new MigrationStack(app, 'Migration', { entry: join(project, 'handler') }));
  let runs = 0;
  const observe = ({ functionName }: InvocationRecord) =>
    void (runs += Number(functionName.includes('MigrateJobFunction')));
  const options = { pauseScale: 0.05, lambda: { environment: database.environment, observe } };

  await withCloudFormation(build(), options, async (cloudFormation) => {
    const deploy = async () => cloudFormation.deploy('Migration', { assembly: build() });
    const summarize = ({ status, outputs }: StackResult) => [status, outputs.SchemaVersion, runs];

    const created = await cloudFormation.deploy();
    expect(summarize(created)).toEqual(['CREATE_COMPLETE', '002-add-sku', 1]);
    const order = created.events
      .filter(
        ({ type, logicalId }) => /DBInstance$|DeployTask$/.test(type) || /^Application[0-9A-F]{8}$/.test(logicalId),
      )
      .map(({ type }) => type)
      .filter((type, index, all) => type !== all[index - 1]);
    expect(order).toEqual(['AWS::RDS::DBInstance', 'Custom::DeployTask', 'AWS::Lambda::Function']);

    expect(summarize(await deploy())).toEqual(['CREATE_COMPLETE', '002-add-sku', 1]);

    writeFileSync(join(migrations, '003-add-price.sql'), 'ALTER TABLE products ADD price numeric;');
    expect(summarize(await deploy())).toEqual(['UPDATE_COMPLETE', '003-add-price', 2]);

    writeFileSync(
      join(migrations, '004-broken.sql'),
      'ALTER TABLE products ADD a int; ALTER TABLE products ADD sku text;',
    );
    const broken = await deploy();
    expect(summarize(broken)).toEqual(['UPDATE_ROLLBACK_COMPLETE', '003-add-price', 3]);
    expect(broken.events.find(({ status }) => status === 'UPDATE_FAILED')?.reason).toContain(
      '004-broken.sql: column "sku" of relation "products" already exists',
    );

    expect([(await cloudFormation.destroy()).status, runs]).toEqual(['DELETE_COMPLETE', 3]);
    expect(await database.columns('products')).toEqual(['id', 'name', 'sku', 'price']);
  }).finally(async () => database.stop());
});
