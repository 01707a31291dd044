import * as path from 'node:path';
import { CfnOutput, Duration, Stack, type StackProps } from 'aws-cdk-lib';
import { DatabaseSecret } from 'aws-cdk-lib/aws-rds';
import { Secret } from 'aws-cdk-lib/aws-secretsmanager';
import type { Construct } from 'constructs';
import { databaseUser } from './contract';
import { ProviderHandler, ResourceProvider } from 'cdk-custom-resource-kit';
import { defineConstruct } from 'cdk-custom-resource-kit/typed';

/**
 * Amazon RDS asks for TLS, and Lambda has its certificates here:
 * https://docs.aws.amazon.com/lambda/latest/dg/lambda-nodejs.html
 */
const RDS_TLS = { PGSSLMODE: 'verify-full', NODE_EXTRA_CA_CERTS: '/var/runtime/ca-cert.pem' };

/** One PostgreSQL user: `name`, `passwordSecret`, `connections`; `host`, `port` and `user` to read. */
export class DatabaseUser extends defineConstruct(databaseUser) {}

export interface DatabaseUserStackProps extends StackProps {
  /** Where the server is. */
  readonly databaseHost: string;
  /** Name of the secret of its administrator, as Amazon RDS makes it. */
  readonly adminSecretName: string;
  /** Name of the user and of its database. Another name is another user. */
  readonly userName: string;
  /** Most connections the user may hold at once. */
  readonly connections: number;
}

/** An application's own user and database, on a server that many share. */
export class DatabaseUserStack extends Stack {
  readonly user: DatabaseUser;

  constructor(scope: Construct, id: string, props: DatabaseUserStackProps) {
    super(scope, id, props);

    const admin = Secret.fromSecretNameV2(this, 'Admin', props.adminSecretName);
    // The application reads its password here, too.
    const password = new DatabaseSecret(this, 'Password', { username: props.userName });
    const provider = new ResourceProvider(this, 'Provider', {
      handler: ProviderHandler.fromEntry(path.join(__dirname, 'handler')),
      environment: { PGHOST: props.databaseHost, PGPORT: '5432', ADMIN_SECRET: admin.secretName, ...RDS_TLS },
      timeout: Duration.seconds(30),
      // A server in a VPC: vpc, and database.connections.allowDefaultPortFrom(provider)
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
