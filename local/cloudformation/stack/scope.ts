/**
 * Resolves a template's references during an operation, from the current resources and from other stacks.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/intrinsic-function-reference-getatt.html,
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/intrinsic-function-reference-importvalue.html,
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/intrinsic-function-reference-getstackoutput.html
 */
import { Plan } from './plan';
import { listExports, ResourceState, StackState } from './stack-state';
import { createTemplateScope, unresolved } from './template-scope';
import { isCustomResource } from '../events/stack-event';
import { Registry } from '../resources/registry';
import { getCondition } from '../template/conditions';
import { listCalls, listReferences } from '../template/references';
import { Scope } from '../template/scope';
import { UnavailableValueError } from '../template/value';

/** @param stacks every stack by name, for exports and outputs. The providers supply missing attributes. */
export function createStackScope(
  { template, parameters, conditions, resources }: Plan,
  stack: StackState,
  { stacks, registry }: { readonly stacks: ReadonlyMap<string, StackState>; readonly registry: Registry },
): Scope {
  const known = createTemplateScope(template, parameters, stack);
  const getResource = (logicalId: string, path: string): ResourceState =>
    stack.resources.get(logicalId) ?? unresolved(logicalId, path);
  const condition: Scope['condition'] = (name, path) => getCondition(conditions, name, path);
  const attribute: Scope['attribute'] = (logicalId, name, path) => {
    const resource = getResource(logicalId, path);
    const value = Object.hasOwn(resource.attributes, name) ? resource.attributes[name] : undefined;
    return value ?? registry(resource.type).missingAttribute(resource, name, stack);
  };
  return {
    ...known,
    condition,
    attribute,
    standIn: (value, path) => {
      const read = listCalls(value, condition, path)
        .flatMap(listReferences)
        .find(
          ({ name, attribute: of }) =>
            of !== undefined &&
            !isCustomResource(getResource(name, path).type) &&
            getResource(name, path).attributes[of] === undefined,
        );
      return read?.attribute && attribute(read.name, read.attribute, path);
    },
    ref: (name, path) => (resources.has(name) ? getResource(name, path).physicalId : known.ref(name, path)),
    importedValue: (name) => {
      const value = findExport(name, stacks.values());
      if (value === undefined) throw new UnavailableValueError(`No export named ${name} found.`);
      return value;
    },
    stackOutput: ({ stackName, outputName, region }) => {
      const other = stacks.get(stackName);
      const output = other?.region === region ? other.outputs.get(outputName) : undefined;
      if (output === undefined)
        throw new UnavailableValueError(`Stack ${stackName} of ${region} has no output named ${outputName}.`);
      return output.value;
    },
  };
}

/** Returns the value of an export, or undefined if no stack exports that name. */
function findExport(name: string, stacks: Iterable<StackState>): string | undefined {
  return [...stacks].map(({ outputs }) => listExports(outputs).get(name)).find((value) => value !== undefined);
}
