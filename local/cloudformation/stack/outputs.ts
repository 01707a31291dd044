/**
 * Evaluates a stack's outputs.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/outputs-section-structure.html
 */
import { findInvalidExport } from './export-values';
import { StackOperation } from './operation';
import { Plan } from './plan';
import { createStackScope } from './scope';
import { listExports, StackOutput, StackState } from './stack-state';
import { evaluate } from '../template/evaluate';
import { stringifyScalar } from '../template/stringify';
import { isScalar, TemplateError, UnavailableValueError, Value } from '../template/value';

/** @returns the outputs, or the reason that they are invalid, which fails the stack */
export function evaluateOutputs(
  { stack, settings }: StackOperation,
  plan: Plan,
): ReadonlyMap<string, StackOutput> | string {
  const scope = createStackScope(plan, stack, settings);
  const evaluateToString = (given: Value, path: string): string => {
    const value = evaluate(given, scope, path);
    if (isScalar(value)) return stringifyScalar(value);
    throw new TemplateError(path, 'Template format error: Output values must be strings');
  };

  try {
    const outputs = new Map(
      plan.outputs.map(({ name, value, exportName }): [string, StackOutput] => [
        name,
        {
          value: evaluateToString(value, `/Outputs/${name}/Value`),
          exportName:
            exportName === undefined ? undefined : evaluateToString(exportName, `/Outputs/${name}/Export/Name`),
        },
      ]),
    );

    const stacks = [...settings.stacks.values()];
    const invalid = settings.allowsAnyExport ? undefined : findInvalidExport({ ...stack, plan }, outputs, stacks);
    return invalid ?? findExportConflict(stack, stacks, outputs) ?? outputs;
  } catch (error) {
    if (error instanceof UnavailableValueError || error instanceof TemplateError) return error.message;
    throw error;
  }
}

/**
 * Exports must be unique in an account and region, and cannot change while another stack imports them.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/using-cfn-stack-exports.html
 *
 * @param outputs the stack's new outputs, omitted if the stack is being deleted
 * @returns the reason that the stack cannot have these outputs, or undefined if it can
 */
export function findExportConflict(
  stack: StackState,
  others: Iterable<StackState>,
  outputs: ReadonlyMap<string, StackOutput> = new Map(),
): string | undefined {
  const now = listExports(outputs);
  const neighbors = [...others].filter(
    (other) => other !== stack && other.region === stack.region && other.accountId === stack.accountId,
  );

  for (const name of now.keys()) {
    const owner = neighbors.find((other) => listExports(other.outputs).has(name));
    if (owner !== undefined) {
      return `Export with name ${name} is already exported by stack ${owner.stackName}. Rename it or remove it from that stack.`;
    }
  }

  for (const [name, value] of listExports(stack.outputs)) {
    const importers = neighbors.filter((other) => holdsResources(other) && other.plan.imports.has(name));
    if (importers.length === 0 || now.get(name) === value) continue;
    // https://github.com/rlister/stax/issues/40 and https://github.com/linz/geostore/issues/630
    return `Export ${name} cannot be ${now.has(name) ? 'updated' : 'deleted'} as it is in use by ${importers.map(({ stackName }) => stackName).join(', ')}`;
  }

  return undefined;
}

function holdsResources({ status }: StackState): boolean {
  return status !== 'DELETE_COMPLETE' && status !== 'ROLLBACK_COMPLETE';
}
