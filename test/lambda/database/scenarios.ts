/**
 * What the wrapper of a job with a database does, in Node.js and in Python. test/docs/migrations uses a real server.
 */
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer, type Server, type Socket } from 'node:net';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { toRecord } from '../../../lambda/shared/values';
import { DATABASE_VARIABLES, DATABASE_WRAPPER } from '../../../src/wire/deploy-task';
import { removeTemporaryFolders } from '../../src/support';
import { HttpService, type ServiceResponse } from '../../support/fakes/http-service';
import { getPort } from '../../support/port';

export const PASSWORD = 'p@ss/w:rd%41?#"\'é \\$';

export interface Language {
  /** What follows the database's name in the URL, and `PGSSLMODE`. */
  readonly tls: readonly [query: string, mode: string];
  /**
   * Returns a command that invokes the wrapper, and prints its result. The author's module reads `DATABASE_URL` on
   * import. Its handler returns that and `PGSSLMODE` as JSON, or throws an error with the URL and the password, also as SQL.
   */
  prepare(behavior: 'return' | 'throw', remainingMs: number): { command: string; args: string[]; cwd: string };
}

class Secrets extends HttpService {
  public requests = 0;
  public responses: ServiceResponse[] = [];

  protected respond(): ServiceResponse {
    this.requests += 1;
    return this.responses.shift() ?? aSecret(JSON.stringify({ username: 'a b', password: PASSWORD, host: 'unused' }));
  }
}

const aSecret = (SecretString: string): ServiceResponse => ({ status: 200, body: { SecretString } });
const anError = (__type: string, Message: string): ServiceResponse => ({ status: 400, body: { __type, Message } });

export function describeWrapper({ tls: [query, mode], prepare }: Language): void {
  let secrets: Secrets;
  let server: Server;
  /** What the server does with the next connections. Afterwards, it responds as PostgreSQL does. */
  let reactions: ((socket: Socket) => void)[];
  let isNameGiven: boolean;
  const findPort = (): string => String(getPort(server));

  beforeEach(async () => {
    secrets = await new Secrets().start();
    [reactions, isNameGiven] = [[], false];
    server = createServer((socket) => {
      const react = reactions.shift() ?? ((one: Socket) => void one.write('S'));
      socket.on('error', () => {}).once('data', () => react(socket));
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
  });
  afterEach(async () => {
    server.close();
    await secrets.close();
  });
  afterAll(removeTemporaryFolders);

  async function invoke(variables: object = {}, behavior: 'return' | 'throw' = 'return', ms = 30_000): Promise<string> {
    const { command, args, cwd } = prepare(behavior, ms);
    writeFileSync(join(cwd, `${DATABASE_WRAPPER}.json`), JSON.stringify({ isNameGiven }));
    const env = {
      PATH: process.env.PATH,
      SystemRoot: process.env.SystemRoot,
      PYTHONUTF8: '1',
      AWS_REGION: 'us-east-1',
      AWS_DEFAULT_REGION: 'us-east-1',
      AWS_ACCESS_KEY_ID: 'test',
      AWS_SECRET_ACCESS_KEY: 'test',
      AWS_EC2_METADATA_DISABLED: 'true',
      AWS_ENDPOINT_URL: secrets.url,
      [DATABASE_VARIABLES.handler]: 'index.handler',
      [DATABASE_VARIABLES.host]: '127.0.0.1',
      [DATABASE_VARIABLES.port]: findPort(),
      [DATABASE_VARIABLES.secret]: 'admin',
      ...variables,
    };
    const { stdout, stderr, code } = toRecord(
      await promisify(execFile)(command, args, { cwd, env }).catch((error: unknown) => error),
    );
    return code === undefined ? `${stdout}${stderr}` : `FAILED ${stdout}${stderr}`;
  }

  test("the author's module finds the construct's address and the secret's credentials on import", async () => {
    const [url, sslMode] = JSON.parse(await invoke({ [DATABASE_VARIABLES.name]: 'my shop$' }));

    const { username, password, host, pathname, search } = new URL(url);
    expect([username, password].map(decodeURIComponent)).toEqual(['a b', PASSWORD]);
    expect([host, pathname, search, sslMode]).toEqual([`127.0.0.1:${findPort()}`, '/my%20shop$', query, mode]);
  });

  test("the database is postgres by default, and the author's PGSSLMODE stays", async () => {
    const [url, sslMode] = JSON.parse(await invoke({ PGSSLMODE: 'disable' }));

    expect([url.split('/').at(-1), sslMode]).toEqual([`postgres${query.replace(mode, 'disable')}`, 'disable']);
  });

  test('a secret that names a database fails the job, unless the stack names one', async () => {
    const secret = aSecret(JSON.stringify({ username: 'a', password: 'hunter2', dbname: 'shop' }));
    secrets.responses = [secret, secret];

    expect(await invoke()).toMatch(/^FAILED .*names the database "shop".* Pass database(Name|_name)/s);
    expect(await invoke({ [DATABASE_VARIABLES.name]: 'shop' })).toMatch(/^\["postgresql:\S+\/shop/);
  });

  test.each([
    ['reports', false, /database "reports", but the stack names "shop"\. Pass database(Name|_name)/],
    ['reports', true, /^\["postgresql:\S+\/shop/],
    ['shop', false, /^\["postgresql:\S+\/shop/],
  ])(
    "the stack's name wins over the secret's %s only by databaseName, which is given: %s",
    async (dbname, isGiven, expected) => {
      secrets.responses = [aSecret(JSON.stringify({ username: 'a', password: 'hunter2', dbname }))];
      isNameGiven = isGiven;

      const output = await invoke({ [DATABASE_VARIABLES.name]: 'shop' });

      expect(output).toMatch(expected);
      expect(output.includes('postgresql:')).toBe(isGiven || dbname === 'shop');
    },
  );

  test('a stack that can no longer be updated gets past two names by a change of the secret', async () => {
    const naming = (dbname?: string) => aSecret(JSON.stringify({ username: 'a', password: 'hunter2', dbname }));
    secrets.responses = [naming('reports')];
    const [, advised] = /being deleted, set the secret's dbname to "(\w+)"/.exec(await invoke()) ?? [];

    secrets.responses = [naming(advised)];
    expect([advised, await invoke()]).toEqual(['postgres', expect.stringMatching(/^\["postgresql:\S+\/postgres/)]);
  });

  test.each(['shop#2', 'a?b', 'a/b', '..'])('the name %s is rejected', async (name) => {
    expect(await invoke({ [DATABASE_VARIABLES.name]: name })).toContain(`"${name}" cannot be in DATABASE_URL`);
  });

  test('a given DATABASE_URL needs no secret and no TLS', async () => {
    const output = await invoke({ DATABASE_URL: 'postgresql://local', [DATABASE_VARIABLES.port]: 'stand-in' });

    expect([JSON.parse(output), secrets.requests]).toEqual([['postgresql://local', null], 0]);
  });

  test('without it, the stand-in of a database fails at once with the flag to pass', async () => {
    expect(await invoke({ [DATABASE_VARIABLES.port]: 'stand-in' })).toMatch(/^FAILED .*pass --env DATABASE_URL=/s);
  });

  test('the job waits for a new permission, and for a server that rejects connections', async () => {
    secrets.responses = [anError('AccessDeniedException', 'not authorized')];
    reactions = [(socket) => socket.end(), (socket) => socket.end('Ecould not fork')];

    expect(await invoke()).toMatch(/^\["postgresql:/);
    expect([secrets.requests, reactions.length]).toEqual([2, 0]);
  });

  test('an open port that does not respond fails before the function times out, with the address', async () => {
    reactions = [() => {}, () => {}];

    const failure = `Cannot connect to the database at 127.0.0.1:${findPort()} (timed out)`;
    expect(await invoke({}, 'return', 1_000)).toContain(failure);
  });

  test('another kind of server fails at once', async () => {
    reactions = [(socket) => socket.write('N\0\0\0\n8.0.40\0')];

    expect(await invoke()).toMatch(/^FAILED .*it is not PostgreSQL/s);
  });

  test('Secrets Manager without a route fails with the remedy', async () => {
    // The server stands for the database first.
    reactions = [(socket) => socket.write('S'), () => {}, () => {}];

    const output = await invoke({ AWS_ENDPOINT_URL: `http://127.0.0.1:${findPort()}` }, 'return', 1_000);

    expect(output).toMatch(/^FAILED .*secret admin: Secrets Manager did not respond. The job needs a NAT gateway/s);
  });

  test.each([
    ['is missing', anError('ResourceNotFoundException', 'No such secret'), /secret admin: .*No such secret/],
    ['is denied for good', anError('AccessDeniedException', 'with an explicit deny'), /explicit deny/],
    ['is not JSON', aSecret('hunter2'), /must be JSON with "username" and "password"/],
    ['has no username', aSecret('{"password":"hunter2"}'), /must be JSON with "username" and "password"/],
  ])('a secret that %s fails at once, and is not quoted', async (_, response, cause) => {
    secrets.responses = [response];

    const output = await invoke();

    expect([output, secrets.requests]).toEqual([expect.stringMatching(cause), 1]);
    expect(output).not.toContain('hunter2');
  });

  test('in Lambda, a URL that is printed has no password', async () => {
    const [url] = JSON.parse(await invoke({ AWS_LAMBDA_RUNTIME_API: 'unused' }));

    expect(url).toMatch(/^postgresql:\/\/a%20b:\*{3}@127/);
  });

  test("the handler's error keeps its type and its message, but not the password", async () => {
    const output = await invoke({}, 'throw');

    expect(output).toMatch(/TypeError\]?: Invalid postgresql:\/\/a%20b:\*\*\*@127\S+ with \*\*\*/);
    expect(output).not.toMatch(/p@ss|p%40ss/);
  });
}
