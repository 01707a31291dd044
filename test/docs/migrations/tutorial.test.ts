/** The handler of docs/start/getting-started.md, as printed. It is here because this suite starts the machine's PostgreSQL. */
import { DatabaseServer, PASSWORD, startPostgres } from './servers';
import { SAMPLES_0_10_0, readSample } from '../readme/samples';
import { SecretsService, USER_PASSWORD } from '../readme/secrets-service';
import { UserProject } from '../readme/user-project';

const PAGE = 'start/getting-started.md';

const COMMON =
  "{ host: 'localhost', port: Number(process.env.PGPORT), adminSecret: 'shop/admin', passwordSecret: 'shop/bob' }";

const OBSERVE = `
  import { Client } from 'pg';
  export async function observe(name) {
    const client = new Client();
    await client.connect();
    const { rows } = await client.query('SELECT oid, rolconnlimit FROM pg_roles WHERE rolname = $1', [name]);
    await client.end();
    return rows[0];
  }`;

const CHECK = `
  import { checkHandler } from 'cdk-custom-resource-kit/local';
  import { handler } from './database-user.handler';
  import { observe } from './observe';
  checkHandler(handler, {
    examples: [{ name: 'ann', connections: 9 }, { name: 'ann', connections: 7 }, { name: 'ann' }, { name: 'ben' }]
      .map((example) => ({ ...${COMMON}, ...example })),
    observe: async (_id, { name }) => (await observe(name))?.rolconnlimit,
    onReport: () => {},
  }).then(({ coverage }) => console.log(coverage));`;

const SWITCH = `
  import { LocalResource, succeeded } from 'cdk-custom-resource-kit/local';
  import { handler as earlier } from './earlier.handler';
  import { handler as named } from './database-user.handler';
  import { observe } from './observe';
  let deployed = earlier;
  const user = new LocalResource((event, context) => deployed(event, context), { resourceType: 'Custom::DatabaseUser' });
  void (async () => {
    succeeded(await user.create({ ...${COMMON}, name: 'bob' }));
    const before = await observe('bob');
    deployed = named;
    const { replaced } = succeeded(await user.update({ ...${COMMON}, name: 'bob', connections: 10 }));
    const after = await observe('bob');
    succeeded(await user.delete());
    console.log(JSON.stringify({ replaced, before, after, exists: (await observe('bob')) !== undefined }));
  })();`;

/** Only the secret has the administrator's password. */
const LOG_IN = `
  import { LocalResource, succeeded } from 'cdk-custom-resource-kit/local';
  import { Client } from 'pg';
  import { handler } from './database-user.handler';
  delete process.env.PGPASSWORD;
  const user = new LocalResource(handler);
  void (async () => {
    succeeded(await user.create({ ...${COMMON}, name: 'carol' }));
    const client = new Client({ user: 'carol', password: ${JSON.stringify(USER_PASSWORD)} });
    await client.connect();
    console.log((await client.query('SELECT current_user')).rows[0].current_user);
    await client.end();
    succeeded(await user.delete());
  })();`;

const project = new UserProject();
const secrets = new SecretsService({ username: 'admin', password: PASSWORD });
let postgres: DatabaseServer;

beforeAll(async () => {
  for (const file of ['database-user.contract.ts', 'database-user.handler.ts']) {
    project.write(file, readSample(PAGE, `lib/${file}`));
  }
  project.write('earlier.handler.ts', readSample(SAMPLES_0_10_0, 'database-user.handler.ts'));
  project.write('observe.ts', OBSERVE);
  postgres = await startPostgres();
  await secrets.start();
});
afterAll(async () => {
  await postgres.stop();
  await secrets.close();
  project.remove();
});

async function run(script: string): Promise<string> {
  project.write('script.ts', script);
  const { status, stdout, stderr } = await project.run([require.resolve('tsx/cli'), 'script.ts'], {
    ...secrets.environment,
    AWS_REGION: 'us-east-1',
    PGHOST: 'localhost',
    PGPORT: String(postgres.port),
    PGUSER: 'admin',
    PGPASSWORD: PASSWORD,
    PGDATABASE: 'postgres',
    PGSSLMODE: 'verify-full',
    NODE_EXTRA_CA_CERTS: postgres.certificate,
  });
  if (status !== 0) throw new Error(stdout + stderr);
  return stdout;
}

test("the tutorial's handler passes every rule of the check", async () => {
  expect(await run(CHECK)).toMatch(/^Checked (\d+) of \1 rules\.\n$/);
});

test('the user logs in with the password in its secret', async () => {
  expect(await run(LOG_IN)).toBe('carol\n');
});

test("the tutorial's handler of 0.10.0 switches to today's, and keeps the user", async () => {
  const { replaced, before, after, exists } = JSON.parse(await run(SWITCH));

  expect({ replaced, after, exists }).toEqual({
    replaced: false,
    after: { oid: before.oid, rolconnlimit: 10 },
    exists: false,
  });
});
