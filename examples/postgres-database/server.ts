/** The handler's PostgreSQL operations. */
import { SecretsManager } from '@aws-sdk/client-secrets-manager';
import { Client, escapeIdentifier, escapeLiteral } from 'pg';
import * as z from 'zod';

/** The format of a database secret in Amazon RDS. */
const Credentials = z.object({ username: z.string(), password: z.string() });

export interface Database {
  readonly locale: string;
  /** The database's comment, which holds the ownership mark. */
  readonly mark: string | null;
}

/** Opens a connection for the duration of `work`. `pg` reads PGHOST and PGPORT from the environment. */
export async function withServer<T>(
  mask: (secret: string) => string,
  work: (server: Client) => Promise<T>,
): Promise<T> {
  const { SecretString = '' } = await new SecretsManager().getSecretValue({ SecretId: process.env.ADMIN_SECRET });
  const { username, password } = Credentials.parse(JSON.parse(SecretString));
  const server = new Client({ database: 'postgres', user: username, password: mask(password) });
  await server.connect();
  try {
    return await work(server);
  } finally {
    await server.end();
  }
}

export async function findDatabase(server: Client, name: string): Promise<Database | undefined> {
  const { rows } = await server.query<Database>(
    "SELECT datcollate AS locale, shobj_description(oid, 'pg_database') AS mark FROM pg_database WHERE datname = $1",
    [name],
  );
  return rows[0];
}

export async function createDatabase(server: Client, name: string, locale: string): Promise<void> {
  // Only template0 allows another locale: https://www.postgresql.org/docs/current/sql-createdatabase.html
  await server.query(`CREATE DATABASE ${escapeIdentifier(name)} TEMPLATE template0 LOCALE ${escapeLiteral(locale)}`);
}

/**
 * CREATE DATABASE cannot run in a transaction, so a crash before this statement leaves an empty database without a
 * mark, which you must drop before the next deployment.
 */
export async function setMark(server: Client, name: string, mark: string): Promise<void> {
  await server.query(`COMMENT ON DATABASE ${escapeIdentifier(name)} IS ${escapeLiteral(mark)}`);
}

export async function setConnectionLimit(server: Client, name: string, connections: number): Promise<void> {
  await server.query(`ALTER DATABASE ${escapeIdentifier(name)} CONNECTION LIMIT ${connections}`);
}

export async function dropDatabase(server: Client, name: string): Promise<void> {
  await server.query(`DROP DATABASE IF EXISTS ${escapeIdentifier(name)}`);
}
