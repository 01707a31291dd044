/** Code with a contract that has no properties. It is only compiled. */
import { RemovalPolicy, type Stack } from 'aws-cdk-lib';
import * as z from 'zod';
import type { IResourceProvider } from 'cdk-custom-resource-kit';
import { defineResource } from 'cdk-custom-resource-kit/contract';
import { defineConstruct, type ContractConstructClass, type ContractConstructProps } from 'cdk-custom-resource-kit/typed';

declare const stack: Stack, provider: IResourceProvider;

const key = defineResource({ resourceType: 'Custom::Key', properties: z.object({}), outputs: { arn: 'string' } });

export class Key extends defineConstruct(key) {}

export const arn: string = new Key(stack, 'Key', { provider, removalPolicy: RemovalPolicy.RETAIN }).arn;

export class RetainedKey extends Key {
  constructor(scope: Stack, id: string, props: ContractConstructProps) {
    super(scope, id, props);
    this.applyRemovalPolicy(RemovalPolicy.RETAIN);
  }
}

export const Annotated: ContractConstructClass<Record<never, never>, typeof key.outputs> = defineConstruct(key);
