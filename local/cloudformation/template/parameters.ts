/**
 * Values of a template's parameters.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/parameters-section-structure.html
 */
import { scalarText } from './stringify';
import { ParameterDefinition } from './template';
import { isScalar, TemplateError, Value } from './value';

/** Parameter types whose value is the name of an SSM parameter. */
const SSM_TYPE = /^AWS::SSM::Parameter::Value<(?<inner>.+)>$/;

export type ParameterValues = ReadonlyMap<string, Value>;

/**
 * The value that `Ref` gives for each parameter.
 *
 * @param given values by name; what is left out takes its default
 * @param ssm values of SSM parameters; what is left out becomes a dynamic reference
 * @throws TemplateError for a missing, unknown or not allowed value
 */
export function resolveParameters(
  definitions: ReadonlyMap<string, ParameterDefinition>,
  given: Readonly<Record<string, string>>,
  ssm: ReadonlyMap<string, string> = new Map(),
): ParameterValues {
  const unknown = Object.keys(given).filter((name) => !definitions.has(name));
  if (unknown.length > 0)
    throw new TemplateError('', `Parameters: [${unknown.join(', ')}] do not exist in the template`);
  const missing = [...definitions.values()].filter(
    ({ name, default: value }) => given[name] === undefined && value === undefined,
  );
  if (missing.length > 0)
    throw new TemplateError('', `Parameters: [${missing.map(({ name }) => name).join(', ')}] must have values`);
  return new Map(
    [...definitions].map(([name, definition]) => {
      const text = resolve(definition, given[name]);
      const inner = SSM_TYPE.exec(definition.type)?.groups?.inner;
      if (inner === undefined) return [name, typed(definition.type, text)];
      return [name, typed(inner, ssm.get(text) ?? `{{resolve:ssm:${text}}}`)];
    }),
  );
}

function resolve(definition: ParameterDefinition, given: string | undefined): string {
  const path = `/Parameters/${definition.name}`;
  const value = given ?? definition.default;
  if (!isScalar(value)) throw new TemplateError(path, 'Template format error: Every Default member must be a string.');
  const text = scalarText(value);
  const { allowedValues = [text] } = definition;
  if (allowedValues.some((allowed) => isScalar(allowed) && scalarText(allowed) === text)) return text;
  throw new TemplateError(path, `Parameter '${definition.name}' must be one of AllowedValues`);
}

function typed(type: string, text: string): Value {
  const isListType = type === 'CommaDelimitedList' || type.startsWith('List<');
  return isListType
    ? text
        .split(',')
        .map((member) => member.trim())
        .filter((member) => member !== '')
    : text;
}
