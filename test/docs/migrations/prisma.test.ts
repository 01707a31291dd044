/**
 * Deploys the manual's handler with Prisma's real CLI. Its schema engine is on no package registry, so a script takes
 * its place, and records what it is given. No migration runs here.
 */
import { chmodSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { App, Stack } from 'aws-cdk-lib';
import { createNodeProject, install } from './projects';
import { withCloudFormation } from '../../examples/support';
import { aFolder, removeTemporaryFolders, temporaryFolder } from '../../src/support';
import { DeployTask, Job, ProviderHandler } from 'cdk-custom-resource-kit';

const DATABASE_URL = 'postgresql://postgres:a%2Fb@127.0.0.1:5432/shop';
const ENGINE = `#!/bin/sh
[ "$1" = --version ] && exit
echo "$@ $SSL_CERT_FILE" >> "$0.log"
exit 1`;

// The asset has more than 200 MiB, which synthesis and each deployment copy.
jest.setTimeout(900_000);
afterAll(removeTemporaryFolders);

function synthesize(migration: string): string {
  install('Prisma');
  const project = createNodeProject('Prisma', {
    'package.json': '{}',
    'lib/prisma/schema.prisma': 'datasource db {\n  provider = "postgresql"\n}\n',
    'lib/prisma/prisma.config.mjs': `import { defineConfig } from 'prisma/config';
      export default defineConfig({ schema: 'schema.prisma', datasource: { url: process.env.DATABASE_URL } });`,
    [`lib/prisma/migrations/${migration}`]: 'CREATE TABLE products (id int);',
  });
  const app = new App({ outdir: temporaryFolder() });
  const options = { files: ['prisma'], nodeModules: ['prisma'] };
  const job = Job.fromHandler(ProviderHandler.fromEntry(join(project, 'lib/migrate.ts'), options));
  new DeployTask(new Stack(app, 'Shop'), 'Migrate', { job });
  const { directory, stacks } = app.synth();
  expect(stacks.flatMap(({ messages }) => messages).filter(({ id }) => id.startsWith('/Shop/Migrate/Job'))).toEqual([]);
  return directory;
}

/** Returns the reason of the failure, and what the engine has recorded. */
async function deploy(assembly: string, variables = {}): Promise<{ reason?: string; recorded: string }> {
  const engine = join(aFolder({ engine: ENGINE, 'engine.log': '' }), 'engine');
  chmodSync(engine, 0o755);
  const environment = { DATABASE_URL, PRISMA_SCHEMA_ENGINE_BINARY: engine, ...variables };
  const options = { pauseScale: 0.05, lambda: { ...install('Prisma'), environment } };
  let reason: string | undefined;
  await withCloudFormation(assembly, options, async (cloudFormation) => {
    reason = (await cloudFormation.deploy()).events.find(({ status }) => status.endsWith('_FAILED'))?.reason;
  });
  return { reason, recorded: readFileSync(`${engine}.log`, 'utf8') };
}

describe('Prisma', () => {
  test('the engine gets a URL that requires verified TLS, unless the run is local', async () => {
    const assembly = synthesize('1_products/migration.sql');

    const local = await deploy(assembly);
    const onAws = await deploy(assembly, {
      DATABASE_URL: `${DATABASE_URL}?sslmode=verify-full`,
      PGSSLMODE: 'verify-full',
      NODE_EXTRA_CA_CERTS: '/var/runtime/ca-cert.pem',
    });

    expect(local.recorded).toContain(`"${DATABASE_URL}"`);
    expect(onAws.recorded).toContain(`"${DATABASE_URL}?sslmode=require&sslaccept=strict"`);
    expect(onAws.recorded).toContain(' /var/runtime/ca-cert.pem');
    expect(onAws.reason).toContain('Command failed');
  });

  test('the deployment fails if the job finds no migration', async () => {
    expect(await deploy(synthesize('.gitkeep'))).toEqual({
      reason: expect.stringContaining('Found no migrations'),
      recorded: '',
    });
  });
});
