/**
 * Finds secret outputs in places that are visible to anyone who may describe the stack, or read SSM parameters.
 *
 * `NoEcho` does not mask values in `Metadata`, and sources disagree on `Outputs` and exports, which would be of no use
 * if they were masked. Nested stacks receive values as parameters, and may expose them in the same places.
 *
 * @see https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/crpg-ref-responses.html
 */
import { CfnOutput, CfnResource, CustomResource, NestedStack, Stack } from 'aws-cdk-lib';
import { spellName } from './checks';
import { listNestedStackParameters } from './secrets';
import { listNames, resolveResource } from './template-graph';
import { addWarningInValidation } from './warnings';
import { toMembers } from '../contract/values';

const FIX = "Pass it directly to the resource that needs it, or store it in a secret and return the secret's ARN.";

/** The resource with which aws-cdk-lib writes the values that one other Region reads into SSM parameters there. */
const EXPORT_WRITER_TYPE = 'Custom::CrossRegionExportWriter';

/** They are final during validation, so each stack resolves them once. */
const visibleValues = new WeakMap<Stack, ReturnType<typeof listVisibleValues>>();

/**
 * Returns an error for each Output, export and Metadata that uses a secret output, including in nested stacks. Also
 * warns of each other Region that gets a copy.
 */
export function validateSecretOutputs(resource: CustomResource, secrets: readonly string[]): string[] {
  const stack = Stack.of(resource);
  return secrets.flatMap((key) => {
    const { 'Fn::GetAtt': attribute } = stack.resolve(resource.getAtt(key));
    const names = [attribute.join('.')];

    for (const region of listRegionsWithCopy(stack, names)) warnOfCopy(resource, key, region);

    return findExposures(stack, names).map(
      (location) => `The output "${key}" is secret, but ${location} may expose it. ${FIX}`,
    );
  });
}

/** Only their names suggest that these outputs are secret, so the app can acknowledge it. */
export function warnOfExposedOutputs(resource: CustomResource, names: readonly string[]): void {
  const advice = 'For another stack, store it in a Secret in this one. If it is no secret, acknowledge this.';
  const errors = validateSecretOutputs(resource, names);
  for (const error of errors) addWarningInValidation(resource, 'unmaskedOutput', `${error} ${advice}`);
}

/** A weak reference, or one to a resource in a nested stack, goes through an Output, which `findExposures` finds. */
function listRegionsWithCopy(stack: Stack, names: readonly string[]): string[] {
  const writers = stack.node
    .findAll()
    .filter((element) => CfnResource.isCfnResource(element))
    .filter((element) => element.cfnResourceType === EXPORT_WRITER_TYPE && element.stack === stack);

  return writers
    .map((writer) => toMembers(resolveResource(writer).Properties?.WriterProps))
    .filter((props) => refersTo(props.exports, names))
    .map((props) => String(props.region));
}

/**
 * The order of the deployments matters, because the writer of aws-cdk-lib 2.220.0 fails to remove a parameter that a
 * stack still reads.
 */
function warnOfCopy(resource: CustomResource, key: string, region: string): void {
  const [secretName, replicaRegions, fromName] = ['secretName', 'replicaRegions', 'fromSecretNameV2'].map(spellName);
  addWarningInValidation(
    resource,
    'secretCrossesRegions',
    `The output "${key}" is secret, but a stack in ${region} reads it, so aws-cdk-lib copies it into an unencrypted ` +
      `SSM parameter. Store it in a Secret in this stack, with a ${secretName} and with ${region} in ` +
      `${replicaRegions}. Let the other stack depend on this one, and read that name with Secret.${fromName}. The ` +
      'name must not end in a hyphen and six characters. ' +
      'If the parameter is already deployed, acknowledge this, and deploy the Secret first. Then change the ' +
      'other stack, deploy it with --exclusively, deploy this one again, and rotate the secret.',
  );
}

/**
 * Finds where a stack or its nested stacks expose the named values. Each name is `<logical ID>.<attribute>` or the name
 * of a parameter.
 */
function findExposures(stack: Stack, names: readonly string[]): string[] {
  if (names.length === 0) return [];

  const visible = visibleValues.get(stack) ?? listVisibleValues(stack);
  visibleValues.set(stack, visible);
  const own = visible.filter(({ value }) => refersTo(value, names)).map(({ location }) => location);
  const nested = stack.node
    .findAll()
    .filter((child): child is NestedStack => NestedStack.isNestedStack(child) && child.nestedStackParent === stack);

  return [
    ...own,
    ...nested.flatMap((child) => {
      const parameters = listNestedStackParameters(child)
        .filter(([, value]) => refersTo(value, names))
        .map(([name]) => name);
      return findExposures(child, parameters);
    }),
  ];
}

/** The resolved values that CloudFormation displays for a stack. */
function listVisibleValues(stack: Stack): { location: string; value: unknown }[] {
  const elements = stack.node.findAll().filter((element) => Stack.of(element) === stack);
  return [
    {
      location: `the template's Metadata of ${stack.node.path}`,
      value: stack.resolve(stack.templateOptions.metadata),
    },
    ...elements
      .filter((element) => element instanceof CfnOutput)
      .map((output) => ({
        location: `${output.exportName === undefined ? 'the Output' : 'the export'} ${output.node.path}`,
        value: stack.resolve([output.value, output.description, output.exportName]),
      })),
    ...elements
      .filter((element) => CfnResource.isCfnResource(element))
      .map((element) => ({
        location: `the Metadata of ${element.node.path}`,
        value: stack.resolve(element.cfnOptions.metadata),
      })),
  ];
}

function refersTo(resolved: unknown, names: readonly string[]): boolean {
  return listNames(resolved).some((name) => names.includes(name));
}
