/**
 * Values of a template's parameters.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/parameters-section-structure.html
 */
import { stringifyScalar } from './stringify';
import { ParameterDefinition } from './template';
import { isScalar, TemplateError, Value } from './value';

/** Parameter types whose value is the name of an SSM parameter. */
const SSM_TYPE = /^AWS::SSM::Parameter::Value<(?<inner>.+)>$/;

export type ParameterValues = ReadonlyMap<string, Value>;

/**
 * Returns the value of `Ref` for each parameter.
 *
 * @param given values by name. An omitted parameter takes its default.
 * @param ssm the values of SSM parameters. An omitted one becomes a dynamic reference.
 * @throws TemplateError for a value that is missing, unknown or not allowed
 */
export function resolveParameters(
  definitions: ReadonlyMap<string, ParameterDefinition>,
  given: Readonly<Record<string, string>>,
  ssm: ReadonlyMap<string, string> = new Map(),
): ParameterValues {
  const unknown = Object.keys(given).filter((name) => !definitions.has(name));
  if (unknown.length > 0) {
    throw new TemplateError('', `Parameters: [${unknown.join(', ')}] do not exist in the template`);
  }

  const missing = [...definitions.values()].filter(
    ({ name, default: value }) => given[name] === undefined && value === undefined,
  );
  if (missing.length > 0) {
    throw new TemplateError('', `Parameters: [${missing.map(({ name }) => name).join(', ')}] must have values`);
  }

  return new Map(
    [...definitions].map(([name, definition]) => {
      const raw = resolve(definition, given[name]);
      const inner = SSM_TYPE.exec(definition.type)?.groups?.inner;
      if (inner === undefined) return [name, convertToType(definition.type, raw)];
      return [name, convertToType(inner, ssm.get(raw) ?? `{{resolve:ssm:${raw}}}`)];
    }),
  );
}

function resolve(definition: ParameterDefinition, given: string | undefined): string {
  const path = `/Parameters/${definition.name}`;
  const value = given ?? definition.default;
  if (!isScalar(value)) throw new TemplateError(path, 'Template format error: Every Default member must be a string.');
  const raw = stringifyScalar(value);
  const { allowedValues = [raw] } = definition;
  if (allowedValues.some((allowed) => isScalar(allowed) && stringifyScalar(allowed) === raw)) return raw;
  throw new TemplateError(path, `Parameter '${definition.name}' must be one of AllowedValues`);
}

function convertToType(type: string, raw: string): Value {
  const isListType = type === 'CommaDelimitedList' || type.startsWith('List<');
  return isListType
    ? raw
        .split(',')
        .map((member) => member.trim())
        .filter((member) => member !== '')
    : raw;
}
