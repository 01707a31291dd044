/** Code with a zod 4 contract that has no properties. It is only compiled. */
import { RemovalPolicy, type Stack } from 'aws-cdk-lib';
import * as z from 'zod';
import type { IResourceProvider } from 'cdk-custom-resource-kit';
import { defineResource } from 'cdk-custom-resource-kit/contract';
import { defineConstruct, type ContractConstructProps } from 'cdk-custom-resource-kit/typed';

declare const stack: Stack, provider: IResourceProvider;

const key = defineResource({ resourceType: 'Custom::Key', properties: z.object({}), outputs: { arn: 'string' } });

class Key extends defineConstruct(key) {}

export const arns: string[] = [key].map(defineConstruct).map((Class) => new Class(stack, 'Key', { provider }).arn);

// An undeclared property reaches the template, so its change sends an Update.
new Key(stack, 'Rotated', { provider, rotation: 2 });

type KeyProps = ConstructorParameters<typeof Key>[2];

export const rotated: KeyProps = { provider, rotation: 2 };

export interface NamedKeyProps extends KeyProps {
  readonly name: string;
}

interface OwnProps {
  readonly provider: IResourceProvider;
}

export const addKey = (props: OwnProps): Key => new Key(stack, 'Own', props);

/** Follows the upgrade page, because `Omit<KeyProps, 'removalPolicy'>` loses `provider`. */
export class RetainedKey extends Key {
  constructor(scope: Stack, id: string, props: Omit<ContractConstructProps, 'removalPolicy'>) {
    super(scope, id, { ...props, removalPolicy: RemovalPolicy.RETAIN });
  }
}
