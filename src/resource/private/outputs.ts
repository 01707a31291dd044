/** Validates a resource's declared outputs, and each output that the stack reads. */
import { IConstruct } from 'constructs';
import { misuse, describeValue, spellName, Where } from '../../private/checks';
import { OUTPUT_NAME } from '../../wire';
import { OutputType } from '../output-type';

/** Outputs by name. */
export interface Outputs {
  readonly [name: string]: OutputType;
}

/** The method that keeps the type of an output. */
const GETTERS: Record<OutputType, string> = {
  [OutputType.STRING]: 'getAttString',
  [OutputType.NUMBER]: 'getAttNumber',
  [OutputType.BOOLEAN]: 'getAttBoolean',
  [OutputType.STRING_LIST]: 'getAttStringList',
};

/**
 * Throws for a name that a response cannot contain, and for an unknown type.
 *
 * @param otherFix is appended to the error for a name
 */
export function checkOutputNames(where: Where, outputs: Outputs, otherFix = ''): void {
  for (const [name, type] of Object.entries(outputs)) {
    if (!name.split('.').every((part) => OUTPUT_NAME.test(part))) {
      throw misuse(
        where,
        `The output name ${JSON.stringify(name)} is invalid. Use letters, digits, "_" and "-", with dots between ` +
          `nested names.${otherFix}`,
      );
    }
    if (!Object.values(OutputType).includes(type)) {
      throw misuse(
        where,
        `The type of output ${JSON.stringify(name)} must be an OutputType, but it is ${describeValue(type)}. Use a value ` +
          'such as OutputType.STRING.',
      );
    }
  }
}

/** Joins the output names for the template, or returns undefined if there are none. */
export function joinOutputNames(outputs: Outputs): string | undefined {
  return Object.keys(outputs).sort().join(',') || undefined;
}

/** An output that the stack reads, and the type that the stack expects. */
export interface ReadOutput {
  readonly name: string;
  readonly wanted?: OutputType;
}

/** Throws unless the output is declared with the type that the stack expects. Any scalar can be read as a string. */
export function checkOutput(scope: IConstruct, outputs: Outputs, { name, wanted }: ReadOutput): void {
  const declared = Object.hasOwn(outputs, name) ? outputs[name] : undefined;
  if (declared === undefined) {
    throw misuse(
      scope,
      `The output ${JSON.stringify(name)} is not declared. ${describeOutputs(outputs)} ` +
        'Correct the name, or add it to outputs.',
    );
  }
  if (wanted === undefined || wanted === declared) return;

  const isScalar = declared === OutputType.NUMBER || declared === OutputType.BOOLEAN;
  if (isScalar && wanted === OutputType.STRING) return;

  const getters = [GETTERS[declared], ...(isScalar ? [GETTERS[OutputType.STRING]] : [])];
  throw misuse(
    scope,
    `The output ${JSON.stringify(name)} is a ${declared}, not a ${wanted}. Read it with ` +
      `${getters.map(spellName).join(' or ')} instead of ${spellName(GETTERS[wanted])}.`,
  );
}

function describeOutputs(outputs: Outputs): string {
  const entries = Object.entries(outputs);
  if (entries.length === 0) return 'The resource has no declared outputs.';
  return `The declared outputs are: ${entries.map(([name, type]) => `${name} (${type})`).join(', ')}.`;
}
