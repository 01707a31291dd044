/** Deploys examples/database-user-python, with the psycopg that synthesis installs, against a real PostgreSQL. */
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { Template } from 'aws-cdk-lib/assertions';
import { PYTHON, useInstallers } from './support';
import { DatabaseUserStack, DatabaseUserStackProps } from '../../../examples/database-user-python/stack';
import { synthesize, withCloudFormation } from '../../examples/support';
import { runCli } from '../../local/cli/support/run-cli';
import { EmbeddedDatabase } from '../../support/fakes/embedded-database';
import { getPort } from '../../support/port';

useInstallers();

let database: EmbeddedDatabase;
beforeAll(async () => (database = await EmbeddedDatabase.start()));
afterAll(async () => database.stop());

function build(props: Partial<DatabaseUserStackProps> = {}): string {
  const defaults = { databaseHost: 'db.example.com', adminSecretName: 'admin', userName: 'bob', connections: 5 };
  return synthesize((app) => new DatabaseUserStack(app, 'DatabaseUser', { ...defaults, ...props }));
}

async function listUsers(): Promise<string[]> {
  return (await database.roles()).map(({ name, connections }) => `${name}:${connections}`);
}

test("a user is created, renamed, rolled back and deleted, and another owner's user survives", async () => {
  await database.engine.exec('CREATE ROLE alice LOGIN CONNECTION LIMIT 1');
  const options = { lambda: { python: PYTHON, environment: database.environment } };

  await withCloudFormation(build({ userName: 'alice' }), options, async (cloudFormation) => {
    const deploy = async (props: Partial<DatabaseUserStackProps>): Promise<unknown[]> => {
      const { status, reason } = await cloudFormation.deploy(undefined, { assembly: build(props) });
      return [
        status,
        await listUsers(),
        ...(reason?.match(/"alice" already exists, and has no ownership mark|invalid connection limit/) ?? []),
      ];
    };

    expect(await deploy({ userName: 'alice' })).toEqual([
      'ROLLBACK_COMPLETE',
      ['alice:1'],
      '"alice" already exists, and has no ownership mark',
    ]);
    await cloudFormation.destroy();
    expect(await deploy({})).toEqual(['CREATE_COMPLETE', ['alice:1', 'bob:5']]);
    expect(await deploy({ userName: 'o"neil' })).toEqual(['UPDATE_COMPLETE', ['alice:1', 'o"neil:5']]);
    expect(await deploy({ userName: 'alice' })).toEqual([
      'UPDATE_ROLLBACK_COMPLETE',
      ['alice:1', 'o"neil:5'],
      '"alice" already exists, and has no ownership mark',
    ]);
    expect(await deploy({ userName: 'carol', connections: -5 })).toEqual([
      'UPDATE_ROLLBACK_COMPLETE',
      ['alice:1', 'o"neil:5'],
      'invalid connection limit',
    ]);
    expect([(await cloudFormation.destroy()).status, await listUsers()]).toEqual(['DELETE_COMPLETE', ['alice:1']]);
  });
  await database.engine.exec('DROP ROLE alice');
}, 120_000);

// A changed secret gets a new password, also in a rollback, which sends no Update for the user that was replaced.
test("a rename does not change the old user's secret", () => {
  const [before = {}, after = {}] = ['bob', 'carol'].map((userName) => {
    const template = JSON.parse(readFileSync(join(build({ userName }), 'DatabaseUser.template.json'), 'utf8'));
    return Template.fromJSON(template).findResources('AWS::SecretsManager::Secret');
  });

  expect(Object.keys({ ...before, ...after })).toHaveLength(2);
});

test('it passes the check', async () => {
  // psql may not be installed, so a server shows the role whose name it receives.
  const observer = createServer((socket) =>
    socket.once('data', async (name) => {
      socket.end(JSON.stringify((await database.roles()).find((role) => role.name === String(name))) ?? '');
    }),
  ).listen(0, '127.0.0.1');
  await once(observer, 'listening');
  const get = [
    'import socket, sys',
    `connection = socket.create_connection(("127.0.0.1", ${getPort(observer)}))`,
    'connection.sendall(sys.argv[1].encode())',
    'print(connection.makefile().read() or sys.exit(1))',
  ].join('; ');

  const { code, stdout, stderr } = await runCli([
    ...['check', build(), '--example', '{"connections":7}', '--example', '{"name":"other"}'],
    ...['--observe', `${PYTHON} -S -c '${get}' "$PHYSICAL_ID"`, '--python', PYTHON],
    ...Object.entries(database.environment).flatMap(([name, value]) => ['--env', `${name}=${value}`]),
  ]).finally(async () => observer.close());

  expect(stdout + stderr).toContain('The handler breaks no rule');
  expect([code, await listUsers()]).toEqual([0, []]);
}, 180_000);
