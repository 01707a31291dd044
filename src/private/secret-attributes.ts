/**
 * Knows which references have a secret as their value.
 *
 * | the reference is to                                  | it is a secret if                                   |
 * |------------------------------------------------------|-----------------------------------------------------|
 * | an output of a contract or of an `AwsCall`           | `secretOutputs` lists it                            |
 * | a string output of a handler, also in a Python app   | it has a name such as `password`                    |
 * | an attribute of an AWS resource                      | it is the secret of an access key or an app client  |
 * | a parameter                                          | it has `NoEcho`                                     |
 *
 * Any addition sends an Update to the deployed resources that use such a value.
 */
import { CfnParameter, CfnResource, Reference } from 'aws-cdk-lib';
import { IConstruct } from 'constructs';
import { findElement, findReferences, FoundReference, listNames, resolveKeepingReferences } from './template-graph';
import { isSecretName } from '../wire/secret-names';

const OF_AWS = [
  'AWS::Cognito::UserPoolClient.ClientSecret',
  'AWS::IAM::AccessKey.SecretAccessKey',
  // aws-cdk-lib's `userPoolClientSecret`
  'Custom::DescribeCognitoUserPoolClient.UserPoolClient.ClientSecret',
];

/** The key under which a resource lists its secret outputs. Every copy of this package reads it. */
const SECRET_OUTPUTS = Symbol.for('cdk-custom-resource-kit.secretOutputs');

/** An output such as `dbSecret` is often an ARN, which only the runtime can see. */
export function hasSecretName(output: string): boolean {
  return isSecretName(output) && !/(?<!client[_-]?)secret$/i.test(output);
}

export function addSecretOutputs(resource: CfnResource, names: readonly string[]): void {
  Reflect.set(resource, SECRET_OUTPUTS, [...listSecretOutputs(resource), ...names]);
}

export function isSecretAttribute({ target, displayName }: Pick<Reference, 'target' | 'displayName'>): boolean {
  if (!CfnResource.isCfnResource(target)) return false;
  return listSecretOutputs(target).includes(displayName) || OF_AWS.includes(`${target.cfnResourceType}.${displayName}`);
}

export function isNoEchoParameter(construct: IConstruct): boolean {
  return construct instanceof CfnParameter && construct.noEcho;
}

/** Finds the secret attributes and `NoEcho` parameters in a value. */
export function findSecrets(value: unknown, scope: IConstruct): FoundReference[] {
  return findReferences(value, scope).filter(({ reference }) => isSecret(reference));
}

/** Finds the secrets that a resource names without a reference, as `Fn.ref`, `Fn.sub` and an override can. */
export function findSecretsByLogicalId(resource: CfnResource, value: CfnResource | string = resource): string[] {
  const names = new Set(listNames(resolveKeepingReferences(value, resource, new Map())));
  return [...names].filter((name) => {
    const [logicalId = '', ...attribute] = name.split('.');
    const target = findElement(resource.stack, logicalId);
    if (target === undefined) return false;
    return isNoEchoParameter(target) || isSecretAttribute({ target, displayName: attribute.join('.') });
  });
}

export function isSecret(reference: Reference): boolean {
  return isSecretAttribute(reference) || isNoEchoParameter(reference.target);
}

function listSecretOutputs(resource: CfnResource): readonly unknown[] {
  const names: unknown = Reflect.get(resource, SECRET_OUTPUTS);
  return Array.isArray(names) ? names : [];
}
