/** The database that the handler of a job connects to. */
import type * as rds from 'aws-cdk-lib/aws-rds';
import * as secretsmanager from 'aws-cdk-lib/aws-secretsmanager';
import { Construct } from 'constructs';
import { BoundDatabase, bindCluster, bindInstance } from './private/database';

/** Options for a `JobDatabase`. */
export interface JobDatabaseOptions {
  /**
   * The secret with the `username` and the `password` to log in with. Its `host` and `port` are not used.
   *
   * Neither is its `dbname`. If that is another database, and you pass no `databaseName`, the job logs a warning, or
   * fails if the server was created without a name.
   *
   * If you import the secret without its customer managed key, call the key's `grantDecrypt` for the task.
   *
   * @default - the database's own `secret`. Synthesis fails if it has none
   */
  readonly secret?: secretsmanager.ISecret;

  /**
   * The name of the database on the server. It must exist.
   *
   * The job fails if it contains `/`, `?` or `#`. Other special characters are percent-encoded, which SQLAlchemy before
   * 2.1 and Postgres.js 3 do not decode.
   *
   * @default - the name that the instance or cluster was created with, or else `postgres`. Synthesis fails if the
   * instance or cluster is imported, or restored from a snapshot
   */
  readonly databaseName?: string;
}

/**
 * A PostgreSQL database in Amazon RDS, which the code of `Job.fromHandler` finds in `DATABASE_URL`.
 *
 * Limits: Node.js verifies the server's certificate, but Python only encrypts the connection, unless you set
 * `PGSSLMODE` and `PGSSLROOTCERT`. For other engines, use `connectsTo` and `secretArns`.
 *
 * @example
 * import type { DatabaseInstance } from 'aws-cdk-lib/aws-rds';
 * import { DeployTask, Job, JobDatabase, ProviderHandler } from 'cdk-custom-resource-kit';
 *
 * declare const database: DatabaseInstance;
 *
 * new DeployTask(this, 'Migrate', {
 *   job: Job.fromHandler(ProviderHandler.fromEntry('lib/migrate.ts', { files: ['migrations'] }), {
 *     vpc: database.vpc,
 *     database: JobDatabase.fromInstance(database),
 *   }),
 * });
 */
export class JobDatabase {
  /** Connects to an instance of RDS for PostgreSQL. */
  public static fromInstance(instance: rds.IDatabaseInstance, options: JobDatabaseOptions = {}): JobDatabase {
    return new JobDatabase((scope) => bindInstance(scope, instance, options));
  }

  /** Connects to the writer of an Aurora PostgreSQL cluster. */
  public static fromCluster(cluster: rds.IDatabaseCluster, options: JobDatabaseOptions = {}): JobDatabase {
    return new JobDatabase((scope) => bindCluster(scope, cluster, options));
  }

  /** The scheme of `DATABASE_URL`, which is `postgresql`. */
  public readonly scheme: string = 'postgresql';

  private constructor(private readonly bind: (scope: Construct) => BoundDatabase) {}

  /** @internal */
  public _bindDatabase(scope: Construct): BoundDatabase {
    return this.bind(scope);
  }
}
