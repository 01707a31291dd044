/**
 * Resolves the references that need no resources: parameters, pseudo parameters and mappings.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/intrinsic-function-reference-ref.html,
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/intrinsic-function-reference-findinmap.html
 */
import { ParameterValues } from './parameters';
import { Scope } from './scope';
import { Template } from './template';
import { toMembers, NO_VALUE, NoValue, TemplateError, Value } from './value';
import { findUrlSuffix, readPartition } from '../../shared/partitions';

/** The values that identify a stack. */
export interface StackIdentity {
  readonly stackName: string;
  readonly stackId: string;
  readonly region: string;
  readonly accountId: string;
  /**
   * The account in the `env` of the app's stack, or else `accountId`. Versions before 0.6.0 did not save it, and their
   * stacks never get one, because a changed ARN could replace a thing or run a job again.
   */
  readonly appAccountId?: string;
  /**
   * A nested stack's name without its random part. Under another name, an emulator would create a table again, and
   * empty it. Versions before 0.12.0 did not save it.
   *
   * @default - `stackName`
   */
  readonly nameInEmulator?: string;
}

export function createTemplateScope({ mappings }: Template, parameters: ParameterValues, stack: StackIdentity): Scope {
  return {
    region: stack.region,
    ref: (name, path) => parameters.get(name) ?? PSEUDO_PARAMETERS.get(name)?.(stack) ?? unresolved(name, path),
    attribute: (logicalId, _, path) => unresolved(logicalId, path),
    condition: (_, path) => unresolved('Fn::If', path),
    mapping: (map, top, second) => toMembers(toMembers(mappings[map])[top])[second],
    importedValue: (name, path) => unresolved(name, path),
    stackOutput: ({ stackName }, path) => unresolved(stackName, path),
  };
}

export function unresolved(name: string, path: string, block: 'Resources' | 'Outputs' = 'Resources'): never {
  throw new TemplateError(
    path,
    `Template format error: Unresolved resource dependencies [${name}] in the ${block} block of the template`,
  );
}

/** https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/pseudo-parameter-reference.html */
export const PSEUDO_PARAMETERS = new Map<string, (stack: StackIdentity) => Value | NoValue>([
  ['AWS::AccountId', ({ accountId }) => accountId],
  ['AWS::NotificationARNs', () => []],
  ['AWS::NoValue', () => NO_VALUE],
  ['AWS::Partition', ({ stackId }) => readPartition(stackId)],
  ['AWS::Region', ({ region }) => region],
  ['AWS::StackId', ({ stackId }) => stackId],
  ['AWS::StackName', ({ stackName }) => stackName],
  ['AWS::URLSuffix', ({ stackId }) => findUrlSuffix(readPartition(stackId))],
]);
