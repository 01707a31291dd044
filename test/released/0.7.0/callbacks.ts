/** Code that passes `defineConstruct` itself to a function. It is only compiled. */
import type { Stack } from 'aws-cdk-lib';
import * as z from 'zod';
import type { IResourceProvider } from 'cdk-custom-resource-kit';
import { defineResource } from 'cdk-custom-resource-kit/contract';
import { defineConstruct } from 'cdk-custom-resource-kit/typed';

declare const stack: Stack, provider: IResourceProvider;
declare function memoize<Argument, Result>(compute: (argument: Argument) => Result): (argument: Argument) => Result;

const user = defineResource({
  resourceType: 'Custom::User',
  properties: z.object({ name: z.string() }),
  outputs: { arn: 'string' },
});

export function listArns(): string[] {
  return [user].map(defineConstruct).map((User) => {
    // @ts-expect-error
    new User(stack, 'Ann', { provider, name: 5 });
    return new User(stack, 'Bob', { provider, name: 'bob' }).arn;
  });
}

export function findArn(): string {
  const User = memoize(defineConstruct)(user);
  // @ts-expect-error
  new User(stack, 'Ann', { provider, name: 5 });
  return new User(stack, 'Bob', { provider, name: 'bob' }).arn;
}
