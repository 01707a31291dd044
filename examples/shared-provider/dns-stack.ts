import * as path from 'node:path';
import { Stack, type StackProps } from 'aws-cdk-lib';
import { Secret } from 'aws-cdk-lib/aws-secretsmanager';
import type { Construct } from 'constructs';
import { ProviderHandler, ResourceProvider } from 'cdk-custom-resource-kit';

export interface DnsStackProps extends StackProps {
  /** The ID of the company's Cloudflare zone. */
  readonly zoneId: string;
}

/** The platform team deploys this stack once. It contains the only function that may read the token. */
export class DnsStack extends Stack {
  readonly provider: ResourceProvider;

  constructor(scope: Construct, id: string, props: DnsStackProps) {
    super(scope, id, props);

    const token = Secret.fromSecretNameV2(this, 'Token', 'cloudflare/token');
    this.provider = new ResourceProvider(this, 'Provider', {
      handler: ProviderHandler.fromEntry(path.join(__dirname, 'handler')),
      environment: { CLOUDFLARE_ZONE: props.zoneId, CLOUDFLARE_SECRET: token.secretName },
    });
    token.grantRead(this.provider);
  }
}
