/** Starts the machine's own PostgreSQL or MariaDB on a free port. Each requires TLS and a password, as Amazon RDS does. */
import { ChildProcess, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chownSync, existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { createCertificate } from '../../../local/store/certificate';
import { getPort } from '../../support/port';

/** It needs escaping in a URL and in `alembic.ini`. */
export const PASSWORD = 'p@ss/w:rd%41?# $';

/** Neither server runs as root. */
const NOBODY = 65534;
const user = process.getuid?.() === 0 ? { uid: NOBODY, gid: NOBODY } : undefined;

export interface DatabaseServer {
  readonly port: number;
  /** The file of its certificate, which is for `localhost`. */
  readonly certificate: string;
  stop(): Promise<void>;
}

/** Its user is `admin`. */
export async function startPostgres(): Promise<DatabaseServer> {
  // Debian keeps these programs off the PATH.
  const versions = existsSync('/usr/lib/postgresql') ? readdirSync('/usr/lib/postgresql') : [];
  const version = versions.sort((a, b) => a.localeCompare(b, 'en', { numeric: true })).at(-1);
  const bin = version === undefined ? '' : `/usr/lib/postgresql/${version}/bin/`;
  return start(
    { password: PASSWORD, hba: 'hostssl all all 127.0.0.1/32 scram-sha-256' },
    /ready to accept/,
    (cwd, port) => {
      const options = [
        '--no-sync',
        '--no-locale',
        '--encoding=UTF8',
        '--username=admin',
        '--pwfile=password',
        '--auth=reject',
      ];
      execFileSync(`${bin}initdb`, [...options, 'data'], { cwd, ...user });
      const files = [`hba_file=${cwd}/hba`, `ssl_cert_file=${cwd}/cert`, `ssl_key_file=${cwd}/key`];
      const settings = [
        'ssl=on',
        'fsync=off',
        `port=${port}`,
        'listen_addresses=127.0.0.1',
        'unix_socket_directories=',
      ];
      return [`${bin}postgres`, '-D', 'data', ...[...settings, ...files].flatMap((one) => ['-c', one])];
    },
  );
}

/** Its user is `admin`, and its database `shop`. */
export async function startMariaDb(): Promise<DatabaseServer> {
  const init = `FLUSH PRIVILEGES;\nCREATE DATABASE shop;\nGRANT ALL ON shop.* TO admin IDENTIFIED BY '${PASSWORD}' REQUIRE SSL;\n`;
  return start({ init }, /ready for connections/, (cwd, port) => {
    const common = ['--no-defaults', `--datadir=${cwd}/data`];
    execFileSync('mariadb-install-db', [...common, '--skip-test-db'], {
      cwd,
      ...user,
      env: { ...process.env, TMPDIR: cwd },
    });
    const files = [
      `--socket=${cwd}/socket`,
      `--ssl-cert=${cwd}/cert`,
      `--ssl-key=${cwd}/key`,
      `--init-file=${cwd}/init`,
    ];
    return ['mariadbd', ...common, ...files, `--tmpdir=${cwd}`, '--bind-address=127.0.0.1', `--port=${port}`];
  });
}

async function start(
  files: Record<string, string>,
  ready: RegExp,
  prepare: (folder: string, port: number) => string[],
): Promise<DatabaseServer> {
  // The server's user may not be able to enter TMPDIR.
  const cwd = mkdtempSync('/var/tmp/database-');
  for (const [name, contents] of Object.entries({ ...files, ...createCertificate('localhost') })) {
    writeFileSync(join(cwd, name), contents, { mode: 0o600 });
  }
  if (user) for (const name of ['', ...readdirSync(cwd)]) chownSync(join(cwd, name), NOBODY, NOBODY);
  const port = await findFreePort();
  const [command = '', ...args] = prepare(cwd, port);
  const server = spawn(command, args, { cwd, ...user, stdio: ['ignore', 'ignore', 'pipe'] });
  const log: string[] = [];
  await new Promise((resolve, reject) => {
    server.once('error', reject).once('exit', () => reject(new Error(`${command} did not start:\n${log.join('\n')}`)));
    createInterface({ input: server.stderr }).on('line', (line) => (ready.test(line) ? resolve(line) : log.push(line)));
  });
  return { port, certificate: join(cwd, 'cert'), stop: async () => stop(server, cwd) };
}

async function stop(server: ChildProcess, folder: string): Promise<void> {
  server.kill('SIGQUIT');
  await once(server, 'exit');
  rmSync(folder, { recursive: true, force: true });
}

async function findFreePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const port = getPort(server);
  server.close();
  return port;
}
