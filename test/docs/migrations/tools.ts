/** The project of each tool: its migrations in the forms that its own commands generate, and its CLI. */

type Files = Record<string, string>;

export interface Tool {
  readonly title: string;
  /** The end of the first line of its handler in the manual. */
  readonly handler: string;
  /** The `type` of the project's `package.json`. */
  readonly type?: 'module';
  /** A change that the manual proposes for the handler. */
  readonly edit?: readonly [from: string, to: string];
  readonly nodeModules?: string[];
  /** The files that the CLI needs. */
  readonly configuration: Files;
  /** The arguments for Node.js or Python that apply the migrations without the handler. */
  readonly cli: string;
  /** Returns the contents of the folder `migrations`, with one migration for each statement. */
  render(statements: readonly string[]): Files;
}

/** @param render gets the statement as a string literal */
function oneFileEach(extension: string, render: (literal: string, timestamp: string) => string): Tool['render'] {
  return (statements) =>
    Object.fromEntries(
      statements.map((sql, index) => {
        const timestamp = `170000000000${index}`;
        return [`${timestamp}_step.${extension}`, render(JSON.stringify(sql), timestamp)];
      }),
    );
}

function renderDrizzle(statements: readonly string[]): Files {
  const entries = statements.map((_, idx) => ({
    idx,
    version: '7',
    when: 1.7e12 + idx,
    tag: `000${idx}_step`,
    breakpoints: true,
  }));
  return {
    ...Object.fromEntries(statements.map((sql, index) => [`000${index}_step.sql`, `${sql};`])),
    'meta/_journal.json': JSON.stringify({ version: '7', dialect: 'postgresql', entries }),
  };
}

function renderDjango(statements: readonly string[]): Files {
  const render = (sql: string, index: number): string =>
    [
      'from django.db import migrations',
      'class Migration(migrations.Migration):',
      `    dependencies = [${index === 0 ? '' : `("products", "000${index}_step")`}]`,
      `    operations = [migrations.RunSQL(${JSON.stringify(sql)})]`,
    ].join('\n');
  const steps = statements.map((sql, index) => [`000${index + 1}_step.py`, render(sql, index)]);
  return { '__init__.py': '', ...Object.fromEntries(steps) };
}

const KNEX = {
  configuration: {
    'knexfile.cjs': `module.exports = {
      client: 'pg', connection: process.env.DATABASE_URL, migrations: { directory: 'lib/migrations' } };`,
  },
  cli: '--import tsx node_modules/knex/bin/cli.js migrate:latest --knexfile knexfile.cjs',
};

const NODE_PG_MIGRATE = {
  handler: 'node-pg-migrate',
  configuration: {},
  cli: 'node_modules/.bin/node-pg-migrate up --migrations-dir lib/migrations',
};

export const TOOLS: readonly Tool[] = [
  {
    ...KNEX,
    title: 'Knex, CommonJS',
    handler: 'Knex',
    render: oneFileEach('js', (sql) => `exports.up = (knex) => knex.raw(${sql});\nexports.down = async () => {};`),
  },
  {
    ...KNEX,
    title: 'Knex, ES modules',
    handler: 'Knex',
    type: 'module',
    render: oneFileEach(
      'js',
      (sql) => `export const up = (knex) => knex.raw(${sql});\nexport const down = async () => {};`,
    ),
  },
  {
    ...KNEX,
    title: 'Knex, TypeScript',
    handler: 'Knex and TypeScript migrations',
    render: oneFileEach(
      'ts',
      (sql) =>
        `import type { Knex } from 'knex';\nexport const up = (knex: Knex) => knex.raw(${sql});\nexport const down = async () => {};`,
    ),
  },
  {
    title: 'Drizzle',
    handler: 'Drizzle',
    render: renderDrizzle,
    configuration: {
      'drizzle.config.ts': `export default {
        dialect: 'postgresql', out: './lib/migrations', dbCredentials: { url: process.env.DATABASE_URL } };`,
    },
    cli: 'node_modules/.bin/drizzle-kit migrate',
  },
  {
    ...NODE_PG_MIGRATE,
    title: 'node-pg-migrate, SQL',
    render: oneFileEach('sql', (sql) => `-- Up Migration\n${JSON.parse(sql)};\n-- Down Migration\n`),
  },
  {
    ...NODE_PG_MIGRATE,
    title: 'node-pg-migrate, JavaScript',
    render: oneFileEach(
      'js',
      (sql) => `export const shorthands = undefined;\nexport const up = (pgm) => { pgm.sql(${sql}); };`,
    ),
  },
  {
    ...NODE_PG_MIGRATE,
    title: 'node-pg-migrate, TypeScript',
    render: oneFileEach(
      'ts',
      (sql) =>
        `import { MigrationBuilder } from 'node-pg-migrate';\nexport async function up(pgm: MigrationBuilder) { pgm.sql(${sql}); }`,
    ),
  },
  {
    ...NODE_PG_MIGRATE,
    title: 'node-pg-migrate, imported by a migration',
    nodeModules: ['node-pg-migrate'],
    render: oneFileEach(
      'ts',
      (sql) =>
        `import { PgLiteral } from 'node-pg-migrate';\nexport const up = (pgm) => { pgm.sql(new PgLiteral(${sql}).value); };`,
    ),
  },
  {
    title: 'TypeORM',
    handler: 'TypeORM',
    render: oneFileEach(
      'ts',
      (sql, timestamp) => `import { MigrationInterface, QueryRunner } from 'typeorm';
        export class Step${timestamp} implements MigrationInterface {
          public async up(queryRunner: QueryRunner): Promise<void> { await queryRunner.query(${sql}); }
          public async down(): Promise<void> {}
        }`,
    ),
    configuration: {
      'data-source.ts': `import { DataSource } from 'typeorm';
        export default new DataSource({ type: 'postgres', url: process.env.DATABASE_URL, migrations: ['lib/migrations/*.ts'] });`,
    },
    cli: '--import tsx node_modules/typeorm/cli.js migration:run --dataSource data-source.ts',
  },
  {
    title: 'Kysely',
    handler: 'Kysely',
    render: oneFileEach(
      'ts',
      (sql) => `import { type Kysely, sql } from 'kysely';
        export async function up(db: Kysely<any>): Promise<void> { await sql.raw(${sql}).execute(db); }`,
    ),
    configuration: {
      'kysely.config.ts': `import pg from 'pg';
        const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL });
        export default { dialect: 'pg', dialectConfig: { pool }, migrations: { migrationFolder: 'lib/migrations' } };`,
    },
    cli: 'node_modules/.bin/kysely migrate:latest --no-outdated-check',
  },
  {
    title: 'MikroORM',
    handler: 'MikroORM',
    // The classes have other names than their files, as after a rename.
    render: oneFileEach(
      'ts',
      (sql, timestamp) => `import { Migration } from '@mikro-orm/migrations';
        export class Migration${timestamp} extends Migration {
          override name = 'Migration${timestamp}';
          override up(): void { this.addSql(${sql}); }
        }`,
    ),
    configuration: {
      'package.json': '{ "type": "module", "devDependencies": { "@mikro-orm/cli": "7" } }',
      'tsconfig.json': '{}',
      'mikro-orm.config.ts': `import { Migrator } from '@mikro-orm/migrations';
        import { defineConfig } from '@mikro-orm/postgresql';
        export default defineConfig({
          clientUrl: process.env.DATABASE_URL, discovery: { warnWhenNoEntities: false }, extensions: [Migrator],
          migrations: { path: 'lib/migrations' } });`,
    },
    cli: 'node_modules/.bin/mikro-orm migration:up',
  },
  {
    title: 'Umzug, with sequelize-cli',
    handler: 'Umzug',
    render: oneFileEach(
      'js',
      (sql) => `module.exports = {
        up: (queryInterface, Sequelize) => queryInterface.sequelize.query(${sql}, { type: Sequelize.QueryTypes.RAW }) };`,
    ),
    configuration: { 'config/config.json': '{ "use_env_variable": "DATABASE_URL", "dialect": "postgres" }' },
    cli: 'node_modules/.bin/sequelize-cli db:migrate --migrations-path lib/migrations',
  },
  {
    title: 'Umzug, with its own CLI',
    handler: 'Umzug',
    edit: ['up(sequelize.getQueryInterface(), Sequelize)', 'up({ name, context: sequelize.getQueryInterface() })'],
    render: oneFileEach('js', (sql) => `exports.up = ({ context }) => context.sequelize.query(${sql});`),
    configuration: {
      'umzug.js': `const { SequelizeStorage, Umzug } = require('umzug');
        const sequelize = new (require('sequelize'))(process.env.DATABASE_URL);
        new Umzug({
          migrations: { glob: 'lib/migrations/*.js' }, context: sequelize.getQueryInterface(),
          storage: new SequelizeStorage({ sequelize }) }).runAsCLI().finally(() => sequelize.close());`,
    },
    cli: 'umzug.js up',
  },
  {
    title: 'Django',
    handler: 'Django',
    render: renderDjango,
    configuration: {},
    cli: '-m django migrate --settings shop.settings',
  },
];
