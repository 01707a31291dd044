import * as path from 'node:path';
import { CfnOutput, Duration, Stack, type StackProps } from 'aws-cdk-lib';
import { Secret } from 'aws-cdk-lib/aws-secretsmanager';
import type { Construct } from 'constructs';
import { restoredTable } from './contract';
import { ProviderHandler, ResourceProvider } from 'cdk-custom-resource-kit';
import { defineConstruct } from 'cdk-custom-resource-kit/typed';

/**
 * Amazon RDS requires TLS. Lambda provides the certificates at this path:
 * https://docs.aws.amazon.com/lambda/latest/dg/lambda-nodejs.html
 */
const RDS_TLS = { PGSSLMODE: 'verify-full', NODE_EXTRA_CA_CERTS: '/var/runtime/ca-cert.pem' };

/** A table that is restored from the archive. It takes `name` and `rowsAtATime`, and exposes `newestId`. */
export class RestoredTable extends defineConstruct(restoredTable) {}

export interface RestoreStackProps extends StackProps {
  /** The host name of the database server. */
  readonly databaseHost: string;
  /** The name of the secret with the administrator's credentials, in the format that Amazon RDS uses. */
  readonly adminSecretName: string;
  /** The name of the archived table. */
  readonly table: string;
  /**
   * The number of rows to copy in each batch.
   *
   * @default 5,000,000
   */
  readonly rowsAtATime?: number;
}

/** A test environment's own copy of an archived table. Resources that depend on `table` wait until it is complete. */
export class RestoreStack extends Stack {
  readonly table: RestoredTable;

  constructor(scope: Construct, id: string, props: RestoreStackProps) {
    super(scope, id, props);

    const admin = Secret.fromSecretNameV2(this, 'Admin', props.adminSecretName);
    const provider = new ResourceProvider(this, 'Provider', {
      handler: ProviderHandler.fromEntry(path.join(__dirname, 'handler')),
      environment: {
        PGHOST: props.databaseHost,
        PGPORT: '5432',
        PGDATABASE: 'postgres',
        ADMIN_SECRET: admin.secretName,
        ...RDS_TLS,
      },
      timeout: Duration.minutes(15), // for each batch
      totalTimeout: Duration.minutes(60), // for the whole restore
    });
    admin.grantRead(provider);

    this.table = new RestoredTable(this, 'Table', {
      provider,
      name: props.table,
      rowsAtATime: props.rowsAtATime,
    });

    new CfnOutput(this, 'NewestId', { value: `${this.table.newestId}` });
  }
}
