/**
 * Evaluates a resource's `DeletionPolicy` and `UpdateReplacePolicy`.
 *
 * The guide requires `AWS::LanguageExtensions` for a function there, but recordings from AWS show one without it:
 * https://github.com/localstack/localstack/blob/main/tests/aws/services/cloudformation/engine/test_deletion_policy.py
 */
import { evaluate } from './evaluate';
import { Scope } from './scope';
import { ResourceDefinition } from './template';
import { NO_VALUE, TemplateError, Value } from './value';

/** https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-attribute-deletionpolicy.html */
export type DeletionPolicy = 'Delete' | 'Retain' | 'RetainExceptOnCreate' | 'Snapshot';

export interface Policies {
  readonly deletionPolicy: DeletionPolicy;
  readonly updateReplacePolicy: DeletionPolicy;
}

/** @throws TemplateError if a policy is unknown, or refers to a resource */
export function evaluatePolicies(definition: ResourceDefinition, scope: Scope): Policies {
  const evaluatePolicy = (key: string, given: Value = 'Delete'): DeletionPolicy => {
    const path = `/Resources/${definition.logicalId}/${key}`;
    const policy = evaluate(given, scope, path);

    switch (policy) {
      case NO_VALUE:
        return 'Delete';
      case 'Delete':
      case 'Retain':
      case 'RetainExceptOnCreate':
      case 'Snapshot':
        return policy;
      default: {
        const problem = typeof policy === 'string' ? `Unrecognized ${key} ${policy}` : `${key} must be a string`;
        throw new TemplateError(path, `Template format error: ${problem}`);
      }
    }
  };

  return {
    deletionPolicy: evaluatePolicy('DeletionPolicy', definition.deletionPolicy),
    updateReplacePolicy: evaluatePolicy('UpdateReplacePolicy', definition.updateReplacePolicy),
  };
}
