/** The database that the handler of a job connects to. */
import type * as rds from 'aws-cdk-lib/aws-rds';
import { Construct } from 'constructs';
import { JobDatabaseOptions } from './job-database-options';
import { BoundDatabase, bindCluster, bindInstance } from './private/database';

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
