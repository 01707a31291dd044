/** The data to restore: tables in the schema `archive`. */
import type { EmbeddedDatabase } from './embedded-database';

/**
 * Row 3,000 of the payments is older than the rule that it breaks: `NOT VALID` leaves such rows alone, and a
 * copy does not.
 */
const ARCHIVE = `
  CREATE SCHEMA archive;
  CREATE TABLE archive.orders AS SELECT id::bigint, 'order ' || id AS text FROM generate_series(1, 10000) AS id;
  CREATE TABLE archive.customers AS SELECT id::bigint, 'customer ' || id AS text FROM generate_series(1, 500) AS id;
  CREATE TABLE archive.payments AS SELECT id::bigint, CASE id WHEN 3000 THEN -1 ELSE id END AS amount FROM generate_series(1, 10000) AS id;
  ALTER TABLE archive.orders ADD PRIMARY KEY (id);
  ALTER TABLE archive.customers ADD PRIMARY KEY (id);
  ALTER TABLE archive.payments ADD PRIMARY KEY (id), ADD CONSTRAINT amount_is_positive CHECK (amount > 0) NOT VALID`;

export async function fillArchive({ engine }: EmbeddedDatabase): Promise<void> {
  await engine.exec(ARCHIVE);
}
