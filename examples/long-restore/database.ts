/**
 * Copies a table from the `archive` schema in batches. The copy itself records the progress, so an interrupted batch is
 * retried and no row is copied twice.
 */
import { GetSecretValueCommand, SecretsManagerClient } from '@aws-sdk/client-secrets-manager';
import { Client } from 'pg';
import * as z from 'zod';

/** The format of a database secret in Amazon RDS. */
const Credentials = z.object({ username: z.string(), password: z.string() });

/** A table's comment names its owner. Until the table is complete, the comment starts with this prefix. */
const RESTORING = 'restoring for ';

export interface Table {
  readonly mark: string;
  readonly isFinished: boolean;
}

export interface Progress {
  /** The ID of the last row that was copied. */
  readonly copiedTo: number;
  /** The ID of the last row in the archive. */
  readonly newestId: number;
}

/** Opens a connection for the duration of `work`. `pg` reads PGHOST, PGPORT and PGDATABASE from the environment. */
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
 * Creates an empty table like the archived one. Both statements run in one transaction, so the table never exists
 * without its ownership mark.
 */
export async function createTable(client: Client, owner: string, name: string): Promise<void> {
  const table = client.escapeIdentifier(name);
  await client.query(
    `CREATE TABLE ${table} (LIKE archive.${table} INCLUDING ALL); COMMENT ON TABLE ${table} IS ` +
      client.escapeLiteral(RESTORING + owner),
  );
}

/** Copies the next batch of rows. */
export async function copyRows(client: Client, name: string, rows: number): Promise<void> {
  const table = client.escapeIdentifier(name);
  await client.query(`INSERT INTO ${table}
    SELECT * FROM archive.${table} WHERE id > (SELECT coalesce(max(id), 0) FROM ${table}) ORDER BY id LIMIT ${rows}`);
}

export async function readProgress(client: Client, name: string): Promise<Progress> {
  const table = client.escapeIdentifier(name);
  const {
    rows: [progress],
  } = await client.query<Progress>(`SELECT
    (SELECT coalesce(max(id), 0)::float8 FROM ${table}) AS "copiedTo", (SELECT coalesce(max(id), 0)::float8 FROM archive.${table}) AS "newestId"`);
  return progress ?? { copiedTo: 0, newestId: 0 };
}

export async function markTable(
  client: Client,
  owner: string,
  name: string,
  { isFinished }: Pick<Table, 'isFinished'>,
): Promise<void> {
  const comment = isFinished ? owner : RESTORING + owner;
  await client.query(`COMMENT ON TABLE ${client.escapeIdentifier(name)} IS ${client.escapeLiteral(comment)}`);
}

export async function dropTable(client: Client, name: string): Promise<void> {
  await client.query(`DROP TABLE IF EXISTS ${client.escapeIdentifier(name)}`);
}

/** Returns what the table's comment shows, or undefined if the table does not exist. */
export async function findTable(client: Client, name: string): Promise<Table | undefined> {
  const { rows } = await client.query<{ comment: string }>(
    "SELECT coalesce(obj_description(oid, 'pg_class'), '') AS comment FROM pg_class WHERE oid = to_regclass($1)",
    [client.escapeIdentifier(name)],
  );
  const [table] = rows;
  return table && { mark: table.comment.replace(RESTORING, ''), isFinished: !table.comment.startsWith(RESTORING) };
}
