/**
 * Warns about values that appear only in the function's environment, because CloudFormation does not invoke the handler
 * when they change.
 */
import { CfnCondition, CfnParameter, CfnResource, Stack } from 'aws-cdk-lib';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { IConstruct } from 'constructs';
import { isServed } from './implicit-dependencies';
import { findReferences, findResourceReferences, FoundReference } from '../../private/template-graph';
import { addNote, addWarning } from '../../private/warnings';

/**
 * Reports parameters and resources that the environment refers to, but that none of the provider's resources do.
 *
 * @param settings the function's asynchronous settings, on which all resources of the provider depend
 */
export function warnOfEnvironmentOnlyValues(
  provider: IConstruct,
  handler: lambda.IFunction,
  settings: IConstruct,
): void {
  const resource = handler.node.defaultChild;
  if (!(resource instanceof lambda.CfnFunction)) return;

  const inStack = Stack.of(resource).node.findAll();
  const conditions = inStack.filter((construct) => construct instanceof CfnCondition);
  const used = findReferences(resource.environment, resource, conditions);
  if (used.length === 0) return;

  const served = provider.node.root.node
    .findAll()
    .filter((construct) => CfnResource.isCfnResource(construct))
    .filter((construct) => isServed(construct, settings));
  if (served.length === 0) return;

  const references = served.flatMap((customResource) => findResourceReferences(customResource, conditions));
  const tracked = new Set(references.map(({ element }) => element));
  const untracked = used.filter(({ element }) => !tracked.has(element));

  const parameters = untracked.filter(({ element }) => element instanceof CfnParameter);
  if (parameters.length > 0) {
    addWarning(
      provider,
      'parameterOnlyInEnvironment',
      "The handler is not invoked when these parameters change, because they appear only in the function's " +
        `environment: ${describeVariables(parameters)}. Also pass them as properties. ` +
        'For a secret, pass a version number that changes with it.',
    );
  }

  const resources = untracked.filter(({ element }) => CfnResource.isCfnResource(element));
  if (resources.length > 0) {
    addNote(
      provider,
      'onlyInEnvironment',
      "The handler is not invoked when these values change, because they appear only in the function's " +
        `environment: ${describeVariables(resources)}. If the resource depends on these values, also pass them as ` +
        'properties.',
    );
  }
}

/** Lists the variables, each with the construct that it refers to. */
function describeVariables(found: readonly FoundReference[]): string {
  const names = found.map(({ path: [, variable], element }) => `${variable} (${element.node.path})`);
  return [...new Set(names)].join(', ');
}
