/**
 * Warns of values that only the function's environment holds, because CloudFormation does not call the
 * handler when they change.
 */
import { Annotations, CfnCondition, CfnParameter, CfnResource, Stack } from 'aws-cdk-lib';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { IConstruct } from 'constructs';
import { isServed } from './reach';
import { Found, referencesIn } from '../permissions/referred-to';

/**
 * Looks for parameters and resources to which the environment refers, but no property of the provider's
 * resources.
 *
 * @param settings the function's asynchronous settings, on which all resources of the provider depend
 */
export function tellOfUnheardChanges(provider: IConstruct, handler: lambda.IFunction, settings: IConstruct): void {
  const resource = handler.node.defaultChild;
  if (!(resource instanceof lambda.CfnFunction)) return;
  const inStack = Stack.of(resource).node.findAll();
  const conditions = inStack.filter((construct) => construct instanceof CfnCondition);
  const used = referencesIn(resource.environment, resource, conditions);
  if (used.length === 0) return;
  const served = provider.node.root.node
    .findAll()
    .filter((construct) => CfnResource.isCfnResource(construct))
    .filter((construct) => isServed(construct, settings));
  if (served.length === 0) return;
  const heard = served.flatMap((one) => referencesIn(one._toCloudFormation(), one, conditions));
  const heardOf = new Set(heard.map(({ element }) => element));
  const unheard = used.filter(({ element }) => !heardOf.has(element));

  const ofParameters = unheard.filter(({ element }) => element instanceof CfnParameter);
  if (ofParameters.length > 0) {
    Annotations.of(provider).addWarningV2(
      'cdk-custom-resource-kit:parameterOnlyInEnvironment',
      "no handler is called when these parameters change, since only the function's environment holds them: " +
        `${namesOf(ofParameters)}; pass them as properties, too, or, in the place of a secret, ` +
        'a version number that changes with it',
    );
  }
  const ofResources = unheard.filter(({ element }) => CfnResource.isCfnResource(element));
  if (ofResources.length > 0) {
    Annotations.of(provider).addInfoV2(
      'cdk-custom-resource-kit:onlyInEnvironment',
      "no handler is called when these values change, since only the function's environment holds them: " +
        `${namesOf(ofResources)}; if things are made in or of what they name, pass them as properties, too`,
    );
  }
}

/** The variables, and what each refers to. */
function namesOf(found: readonly Found[]): string {
  const names = found.map(({ path: [, variable], element }) => `${variable} (${element.node.path})`);
  return [...new Set(names)].join(', ');
}
