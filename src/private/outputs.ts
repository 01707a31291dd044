/** Checks the declared outputs of a resource, and each output that the stack reads. */
import { IConstruct } from 'constructs';
import { misuse, nameOf, spelled, Where } from './checks';
import { OutputType } from '../output-type';
import { OUTPUT_NAME } from '../wire';

/** Outputs by name. */
export interface Outputs {
  readonly [name: string]: OutputType;
}

/** The method that reads an output of each type. */
const GETTERS: Record<OutputType, string> = {
  [OutputType.STRING]: 'getAttString',
  [OutputType.NUMBER]: 'getAttNumber',
  [OutputType.BOOLEAN]: 'getAttBoolean',
  [OutputType.STRING_LIST]: 'getAttStringList',
};

/** Throws for a name that no answer can hold, and for an unknown type. */
export function checkOutputNames(where: Where, outputs: Outputs): void {
  for (const [name, type] of Object.entries(outputs)) {
    if (!name.split('.').every((part) => OUTPUT_NAME.test(part))) {
      throw misuse(
        where,
        'outputs must be named by letters, digits, "_" and "-", with dots between nested names, got ' +
          `${JSON.stringify(name)}; rename it`,
      );
    }
    if (!Object.values(OutputType).includes(type)) {
      throw misuse(
        where,
        `output ${JSON.stringify(name)} must have an OutputType, got ${nameOf(type)}; for example ` +
          'OutputType.STRING',
      );
    }
  }
}

/** The names for the template; undefined if there is no output. */
export function namesOf(outputs: Outputs): string | undefined {
  return Object.keys(outputs).sort().join(',') || undefined;
}

/** An output that the stack reads, and the type that the stack expects. */
export interface ReadOutput {
  readonly name: string;
  readonly wanted?: OutputType;
}

/** Throws unless the output is declared with the type that the stack expects. */
export function checkOutput(scope: IConstruct, outputs: Outputs, { name, wanted }: ReadOutput): void {
  const declared = Object.hasOwn(outputs, name) ? outputs[name] : undefined;
  if (declared === undefined) {
    throw misuse(
      scope,
      `output ${JSON.stringify(name)} must be declared, got ${describe(outputs)}; correct the name, or add ` +
        'it to outputs',
    );
  }
  if (wanted !== undefined && declared !== wanted) {
    throw misuse(
      scope,
      `output ${JSON.stringify(name)} must be a ${wanted} for ${spelled(GETTERS[wanted])}, got a ` +
        `${declared}; read it with ${spelled(GETTERS[declared])}`,
    );
  }
}

function describe(outputs: Outputs): string {
  const entries = Object.entries(outputs);
  if (entries.length === 0) return 'no declared outputs';
  return `the outputs ${entries.map(([name, type]) => `${name} (${type})`).join(', ')}`;
}
