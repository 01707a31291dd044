import { Stack, type StackProps } from 'aws-cdk-lib';
import type { Construct } from 'constructs';
import { dnsName } from './contract';
import type { IResourceProvider } from 'cdk-custom-resource-kit';
import { defineConstruct } from 'cdk-custom-resource-kit/typed';

/** A name in the company's zone. It takes `name` and `target`. */
export class DnsName extends defineConstruct(dnsName) {}

export interface ServiceStackProps extends StackProps {
  /**
   * The platform team's provider. A stack in another app imports it with
   * `ResourceProvider.fromResourceProviderAttributes`.
   */
  readonly dns: IResourceProvider;
  /** The public domain name of the service. */
  readonly domainName: string;
  /** The host that serves its requests. */
  readonly host: string;
}

/** Each service team deploys its own stack, which has no function and no access to the token. */
export class ServiceStack extends Stack {
  constructor(scope: Construct, id: string, props: ServiceStackProps) {
    super(scope, id, props);

    new DnsName(this, 'Name', { provider: props.dns, name: props.domainName, target: props.host });
  }
}
