import * as path from 'node:path';
import { Stack, type StackProps } from 'aws-cdk-lib';
import type { Construct } from 'constructs';
import { etcdKey } from './contract';
import { ProviderHandler, ResourceProvider } from 'cdk-custom-resource-kit';
import { defineConstruct } from 'cdk-custom-resource-kit/typed';

export class EtcdKey extends defineConstruct(etcdKey) {}

export class ConfigStack extends Stack {
  constructor(scope: Construct, id: string, props: StackProps & { etcdUrl: string; key: string; value: string }) {
    super(scope, id, props);

    const provider = new ResourceProvider(this, 'Provider', {
      handler: ProviderHandler.fromEntry(path.join(__dirname, 'handler')),
      environment: { ETCD_URL: props.etcdUrl },
    });
    new EtcdKey(this, 'Key', { provider, key: props.key, value: props.value });
  }
}
