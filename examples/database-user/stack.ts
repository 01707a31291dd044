import * as path from 'node:path';
import { CfnOutput, Duration, Stack, type StackProps } from 'aws-cdk-lib';
import { DatabaseSecret } from 'aws-cdk-lib/aws-rds';
import { Secret } from 'aws-cdk-lib/aws-secretsmanager';
import type { Construct } from 'constructs';
import { databaseUser } from './contract';
import { ProviderHandler, ResourceProvider } from 'cdk-custom-resource-kit';
import { defineConstruct } from 'cdk-custom-resource-kit/typed';

/**
 * Amazon RDS requires TLS. Lambda provides the certificates at this path:
 * https://docs.aws.amazon.com/lambda/latest/dg/lambda-nodejs.html
 */
const RDS_TLS = { PGSSLMODE: 'verify-full', NODE_EXTRA_CA_CERTS: '/var/runtime/ca-cert.pem' };

/** A PostgreSQL user. It takes `name`, `passwordSecret` and `connections`, and exposes `host`, `port` and `user`. */
export class DatabaseUser extends defineConstruct(databaseUser) {}

export interface DatabaseUserStackProps extends StackProps {
  /** The host name of the database server. */
  readonly databaseHost: string;
  /** The name of the secret with the administrator's credentials, in the format that Amazon RDS uses. */
  readonly adminSecretName: string;
  /** The name of the user and of its database. Changing it replaces the user. */
  readonly userName: string;
  /** The maximum number of concurrent connections for the user. */
  readonly connections: number;
}

/** An application's own user and database on a shared server. */
export class DatabaseUserStack extends Stack {
  readonly user: DatabaseUser;

  constructor(scope: Construct, id: string, props: DatabaseUserStackProps) {
    super(scope, id, props);

    const admin = Secret.fromSecretNameV2(this, 'Admin', props.adminSecretName);
    // The application reads its password from the same secret. Each name gets its own, because changing a secret's
    // username generates another password, and a rollback would leave the old user with one that nobody knows.
    const password = new DatabaseSecret(this, `Password-${props.userName}`, { username: props.userName });
    const provider = new ResourceProvider(this, 'Provider', {
      handler: ProviderHandler.fromEntry(path.join(__dirname, 'handler')),
      environment: { PGHOST: props.databaseHost, PGPORT: '5432', ADMIN_SECRET: admin.secretName, ...RDS_TLS },
      timeout: Duration.seconds(30),
      // For a server in a VPC, set `vpc` and call `database.connections.allowDefaultPortFrom(provider)`.
    });
    admin.grantRead(provider);
    password.grantRead(provider);

    this.user = new DatabaseUser(this, 'User', {
      provider,
      name: props.userName,
      passwordSecret: password.secretArn,
      connections: props.connections,
    });

    new CfnOutput(this, 'Endpoint', { value: `${this.user.host}:${this.user.port}` });
  }
}
