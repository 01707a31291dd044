/** The options of `JobDatabase`. */
import * as secretsmanager from 'aws-cdk-lib/aws-secretsmanager';

/** Options for a `JobDatabase`. */
export interface JobDatabaseOptions {
  /**
   * The secret with the `username` and the `password` to log in with. Its `host` and `port` are not used.
   *
   * Neither is its `dbname`. If that is another database, and you pass no `databaseName`, the job fails.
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
   * instance or cluster is imported, or restored from a snapshot, and the job fails if the secret names another database
   */
  readonly databaseName?: string;
}
