/** A real PostgreSQL, compiled to WebAssembly, behind a real socket: https://pglite.dev */
import { setFlagsFromString } from 'node:v8';
import { PGlite } from '@electric-sql/pglite';
import { PGLiteSocketServer } from '@electric-sql/pglite-socket';
import { HttpService, type ServiceResponse } from './http-service';

/** Handlers, the demo's own queries, and one to spare. */
const MAX_CONNECTIONS = 8;

export interface Role {
  readonly name: string;
  readonly connections: number;
  readonly database: string | null;
}

/** A fake AWS Secrets Manager. The database accepts any password. */
class Secrets extends HttpService {
  protected respond(): ServiceResponse {
    return {
      status: 200,
      body: { SecretString: JSON.stringify({ username: 'postgres', password: 'embedded' }) },
    };
  }
}

export class EmbeddedDatabase {
  /** @param port the secrets are served on the next port. With 0, both use free ports */
  static async start(port = 0): Promise<EmbeddedDatabase> {
    // It runs too briefly to repay the optimization of its WebAssembly, which takes as long as the rest of its start.
    setFlagsFromString('--no-wasm-tier-up --no-wasm-dynamic-tiering');
    const engine = await PGlite.create();
    const server = new PGLiteSocketServer({
      db: engine,
      host: '127.0.0.1',
      port,
      maxConnections: MAX_CONNECTIONS,
    });
    await server.start();
    return new EmbeddedDatabase(engine, server, await new Secrets().start(port && port + 1));
  }

  /** What the handler's environment needs to reach it. */
  readonly environment: Readonly<Record<string, string>>;

  private constructor(
    readonly engine: PGlite,
    private readonly server: PGLiteSocketServer,
    private readonly secrets: HttpService,
  ) {
    const port = server.getServerConn().split(':').at(-1) ?? '';
    this.environment = {
      DATABASE_URL: `postgresql://postgres@127.0.0.1:${port}/postgres`,
      PGHOST: '127.0.0.1',
      PGPORT: port,
      PGSSLMODE: 'disable',
      AWS_ENDPOINT_URL_SECRETS_MANAGER: secrets.url,
    };
  }

  /** The roles that were created in it, with the database each owns. */
  async roles(): Promise<readonly Role[]> {
    const { rows } = await this.engine.query<Role>(`
      SELECT rolname AS name, rolconnlimit AS connections, datname AS database
      FROM pg_roles LEFT JOIN pg_database ON datdba = pg_roles.oid
      WHERE rolcanlogin AND rolname <> 'postgres' ORDER BY rolname`);
    return rows;
  }

  /** The names of a table's columns, in order. */
  async columns(table: string): Promise<readonly string[]> {
    const { rows } = await this.engine.query<{ name: string }>(
      'SELECT column_name AS name FROM information_schema.columns WHERE table_name = $1 ORDER BY ordinal_position',
      [table],
    );
    return rows.map(({ name }) => name);
  }

  async stop(): Promise<void> {
    await this.secrets.close();
    await this.server.stop();
    await this.engine.close();
  }
}
