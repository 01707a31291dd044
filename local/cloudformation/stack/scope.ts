/**
 * What a stack's template may ask of the stack while an operation runs: resources as they are at that moment, and exports of its siblings.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/intrinsic-function-reference-getatt.html,
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/intrinsic-function-reference-importvalue.html,
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/intrinsic-function-reference-getstackoutput.html
 */
import { exportedValue } from './outputs';
import { Plan } from './plan';
import { ResourceState, StackState } from './stack-state';
import { templateScope, unresolved } from './template-scope';
import { isCustomResource } from '../events/stack-event';
import { Registry } from '../resources/registry';
import { conditionOf } from '../template/conditions';
import { callsIn, referencesOf } from '../template/references';
import { Scope } from '../template/scope';
import { UnavailableValueError } from '../template/value';

/** @param stacks by name: they and the providers are asked for what the stack does not know itself */
export function stackScope(
  { template, parameters, conditions, resources }: Plan,
  stack: StackState,
  { stacks, registry }: { readonly stacks: ReadonlyMap<string, StackState>; readonly registry: Registry },
): Scope {
  const known = templateScope(template, parameters, stack);
  const held = (logicalId: string, path: string): ResourceState =>
    stack.resources.get(logicalId) ?? unresolved(logicalId, path);
  const condition: Scope['condition'] = (name, path) => conditionOf(conditions, name, path);
  const attribute: Scope['attribute'] = (logicalId, name, path) => {
    const resource = held(logicalId, path);
    const answered = Object.hasOwn(resource.attributes, name) ? resource.attributes[name] : undefined;
    return answered ?? registry(resource.type).missingAttribute(resource, name, stack);
  };
  return {
    ...known,
    condition,
    attribute,
    standIn: (value, path) => {
      const read = callsIn(value, condition, path)
        .flatMap(referencesOf)
        .find(
          ({ name, attribute: of }) =>
            of !== undefined &&
            !isCustomResource(held(name, path).type) &&
            held(name, path).attributes[of] === undefined,
        );
      return read?.attribute && attribute(read.name, read.attribute, path);
    },
    ref: (name, path) => (resources.has(name) ? held(name, path).physicalId : known.ref(name, path)),
    importedValue: (name) => {
      const value = exportedValue(name, stacks.values());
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
