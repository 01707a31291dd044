/** For tests that deploy what synthesis would stop, to see what the runtime does with it. */
import { Annotations } from 'aws-cdk-lib';
import type { IConstruct } from 'constructs';
import type { ErrorId } from '../../src/private/warnings';

export function acknowledge(scope: IConstruct, ...ids: readonly ErrorId[]): void {
  for (const id of ids) Annotations.of(scope).acknowledgeWarning(`cdk-custom-resource-kit:${id}`);
}
