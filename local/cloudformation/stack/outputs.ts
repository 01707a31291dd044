/** Values of a stack's outputs. https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/outputs-section-structure.html */
import { StackOperation } from './operation';
import { Plan } from './plan';
import { stackScope } from './scope';
import { StackOutput, StackState } from './stack-state';
import { evaluate } from '../template/evaluate';
import { scalarText } from '../template/stringify';
import { isScalar, TemplateError, UnavailableValueError, Value } from '../template/value';

/** @returns the outputs, or why they cannot be had: that fails the stack */
export function evaluateOutputs(operation: StackOperation, plan: Plan): ReadonlyMap<string, StackOutput> | string {
  const scope = stackScope(plan, operation.stack, operation.settings);
  const text = (given: Value, path: string): string => {
    const value = evaluate(given, scope, path);
    if (isScalar(value)) return scalarText(value);
    throw new TemplateError(path, 'Template format error: Output values must be strings');
  };
  try {
    const outputs = new Map(
      plan.outputs.map(({ name, value, exportName }): [string, StackOutput] => [
        name,
        {
          value: text(value, `/Outputs/${name}/Value`),
          exportName: exportName === undefined ? undefined : text(exportName, `/Outputs/${name}/Export/Name`),
        },
      ]),
    );
    return refusedOutputs(operation.stack, operation.settings.stacks.values(), outputs) ?? outputs;
  } catch (error) {
    if (error instanceof UnavailableValueError || error instanceof TemplateError) return error.message;
    throw error;
  }
}

/**
 * Exports are unique within account and region, and cannot change while another stack imports them.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/using-cfn-stack-exports.html
 *
 * @param outputs that it shall have; none when it shall be deleted
 * @returns why the stack may not have these outputs; undefined = it may
 */
export function refusedOutputs(
  stack: StackState,
  others: Iterable<StackState>,
  outputs: ReadonlyMap<string, StackOutput> = new Map(),
): string | undefined {
  const now = exportsOf(outputs);
  const neighbours = [...others].filter(
    (other) => other !== stack && other.region === stack.region && other.accountId === stack.accountId,
  );
  for (const name of now.keys()) {
    const owner = neighbours.find((other) => exportsOf(other.outputs).has(name));
    if (owner !== undefined)
      return `Export with name ${name} is already exported by stack ${owner.stackName}. Rename it or remove it from that stack.`;
  }
  for (const [name, value] of exportsOf(stack.outputs)) {
    const importers = neighbours.filter((other) => holdsResources(other) && other.plan.imports.has(name));
    if (importers.length === 0 || now.get(name) === value) continue;
    // https://github.com/rlister/stax/issues/40 and https://github.com/linz/geostore/issues/630
    return `Export ${name} cannot be ${now.has(name) ? 'updated' : 'deleted'} as it is in use by ${importers.map(({ stackName }) => stackName).join(', ')}`;
  }
  return undefined;
}

/** Value of an export; undefined = no stack has one of that name. */
export function exportedValue(name: string, stacks: Iterable<StackState>): string | undefined {
  return [...stacks].map(({ outputs }) => exportsOf(outputs).get(name)).find((value) => value !== undefined);
}

function holdsResources({ status }: StackState): boolean {
  return status !== 'DELETE_COMPLETE' && status !== 'ROLLBACK_COMPLETE';
}

function exportsOf(outputs: ReadonlyMap<string, StackOutput>): ReadonlyMap<string, string> {
  const named = [...outputs.values()].flatMap(({ exportName, value }): [string, string][] =>
    exportName === undefined ? [] : [[exportName, value]],
  );
  return new Map(named);
}
