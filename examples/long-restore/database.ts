/**
 * Copies a table from the schema `archive` in parts. The copy itself tells how far it is: a part that was cut
 * off is begun again, and none is copied twice.
 */
import { GetSecretValueCommand, SecretsManagerClient } from '@aws-sdk/client-secrets-manager';
import { Client } from 'pg';
import * as z from 'zod';

/** The form that Amazon RDS gives to the secrets of its databases. */
const Credentials = z.object({ username: z.string(), password: z.string() });

/** A table's comment names its owner. Until the table is complete, the comment begins with this text. */
const RESTORING = 'restoring for ';

export interface Progress {
  /** Id of the last row that was copied. */
  readonly copiedTo: number;
  /** Id of the last row in the archive. */
  readonly newestId: number;
}

/** Opens one connection for one request. `pg` reads PGHOST, PGPORT and PGDATABASE by itself. */
export async function withDatabase<T>(work: (client: Client) => Promise<T>): Promise<T> {
  const { SecretString = '' } = await new SecretsManagerClient().send(
    new GetSecretValueCommand({ SecretId: process.env.ADMIN_SECRET }),
  );
  const { username, password } = Credentials.parse(JSON.parse(SecretString));
  const client = new Client({ user: username, password });
  await client.connect();
  try {
    return await work(client);
  } finally {
    await client.end();
  }
}

/**
 * Makes an empty table like the archived one. Both statements are one transaction: there is no table without
 * its owner's mark.
 */
export async function makeTable(client: Client, owner: string, name: string): Promise<void> {
  const table = client.escapeIdentifier(name);
  await client.query(
    `CREATE TABLE ${table} (LIKE archive.${table} INCLUDING ALL); COMMENT ON TABLE ${table} IS ` +
      client.escapeLiteral(RESTORING + owner),
  );
}

/** Copies the next rows. */
export async function copyRows(client: Client, name: string, rows: number): Promise<void> {
  const table = client.escapeIdentifier(name);
  await client.query(`INSERT INTO ${table}
    SELECT * FROM archive.${table} WHERE id > (SELECT coalesce(max(id), 0) FROM ${table}) ORDER BY id LIMIT ${rows}`);
}

export async function progressOf(client: Client, name: string): Promise<Progress> {
  const table = client.escapeIdentifier(name);
  const {
    rows: [progress],
  } = await client.query<Progress>(`SELECT
    (SELECT coalesce(max(id), 0)::float8 FROM ${table}) AS "copiedTo", (SELECT coalesce(max(id), 0)::float8 FROM archive.${table}) AS "newestId"`);
  return progress ?? { copiedTo: 0, newestId: 0 };
}

export async function finishTable(client: Client, owner: string, name: string): Promise<void> {
  await client.query(`COMMENT ON TABLE ${client.escapeIdentifier(name)} IS ${client.escapeLiteral(owner)}`);
}

export async function dropTable(client: Client, name: string): Promise<void> {
  await client.query(`DROP TABLE IF EXISTS ${client.escapeIdentifier(name)}`);
}

/** What the table's comment says; undefined if the table does not exist, or belongs to somebody else. */
export async function stateOf(
  client: Client,
  owner: string,
  name: string,
): Promise<'restoring' | 'finished' | undefined> {
  const { rows } = await client.query<{ mark: string | null }>(
    "SELECT obj_description(to_regclass($1), 'pg_class') AS mark",
    [client.escapeIdentifier(name)],
  );
  if (rows[0]?.mark === owner) return 'finished';
  return rows[0]?.mark === RESTORING + owner ? 'restoring' : undefined;
}
