/** An ordinary Lambda function. It applies the pending SQL files, in the order of their names. */
import { readdirSync, readFileSync } from 'node:fs';
import * as path from 'node:path';
import { Client } from 'pg';

const FOLDER = path.join(__dirname, 'migrations');

export async function handler(): Promise<{ version: string }> {
  const client = new Client(process.env.DATABASE_URL);
  await client.connect();
  try {
    const files = readdirSync(FOLDER).filter((name) => name.endsWith('.sql'));
    for (const name of files.sort()) await applyOnce(client, name);
    const { rows } = await client.query<{ version: string }>('SELECT max(version) AS version FROM schema_migrations');
    return { version: rows[0]?.version ?? 'none' };
  } finally {
    await client.end();
  }
}

/** A file and its record are committed together, so a file that fails leaves nothing behind. */
async function applyOnce(client: Client, name: string): Promise<void> {
  await client.query('BEGIN');
  try {
    // Another deployment waits here until this transaction has ended.
    await client.query("SELECT pg_advisory_xact_lock(hashtext('schema_migrations'))");
    await client.query('CREATE TABLE IF NOT EXISTS schema_migrations (version text PRIMARY KEY)');
    const version = path.basename(name, '.sql');
    const added = await client.query('INSERT INTO schema_migrations VALUES ($1) ON CONFLICT DO NOTHING', [version]);
    if (added.rowCount === 1) {
      console.log(`Applying ${name}`);
      await client.query(readFileSync(path.join(FOLDER, name), 'utf8'));
    }
    await client.query('COMMIT');
  } catch (cause) {
    await client.query('ROLLBACK');
    // This message becomes the reason in the stack's events.
    throw new Error(`${name}: ${cause instanceof Error ? cause.message : cause}`, { cause });
  }
}
