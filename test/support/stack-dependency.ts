import type { Stack } from 'aws-cdk-lib';

/** The newest aws-cdk-lib deprecates `addDependency`, and the oldest has nothing else. */
export function addStackDependency(stack: Stack, target: Stack): void {
  (stack.addStackDependency ?? stack.addDependency).call(stack, target);
}
