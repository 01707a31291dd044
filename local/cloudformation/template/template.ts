/** Parses a template into typed maps of its sections. */
import { isList, isObject, TemplateError, toValueObject, Value, ValueObject } from './value';
import { RESOURCE_TYPE } from '../../../src/wire';

export interface ResourceDefinition {
  readonly logicalId: string;
  readonly type: string;
  readonly properties: ValueObject;
  readonly dependsOn: readonly string[];
  readonly condition?: string;
  /** A policy may be a function of parameters, conditions and mappings, so the plan evaluates it. */
  readonly deletionPolicy?: Value;
  readonly updateReplacePolicy?: Value;
}

export interface ParameterDefinition {
  readonly name: string;
  readonly type: string;
  readonly default?: Value;
  readonly allowedValues?: readonly Value[];
}

export interface OutputDefinition {
  readonly name: string;
  readonly value: Value;
  readonly condition?: string;
  readonly exportName?: Value;
}

export interface Template {
  /** The original template, used to detect whether an update changes anything. */
  readonly source: ValueObject;
  readonly parameters: ReadonlyMap<string, ParameterDefinition>;
  readonly mappings: ValueObject;
  readonly conditions: ReadonlyMap<string, Value>;
  readonly resources: ReadonlyMap<string, ResourceDefinition>;
  readonly outputs: ReadonlyMap<string, OutputDefinition>;
}

/**
 * Parses a template. `Rules` and `Metadata` are ignored, because they check a real account (`CheckBootstrapVersion`).
 *
 * @throws TemplateError for a null value, a missing type, or a member of the wrong type
 */
export function parseTemplate(json: unknown): Template {
  const source = toValueObject(json);
  const resources = parseSection(source, 'Resources', parseResource);
  if (resources.size === 0) {
    throw new TemplateError('', 'Template format error: At least one Resources member must be defined.');
  }

  return {
    source,
    parameters: parseSection(source, 'Parameters', parseParameter),
    mappings: readObject(source, 'Mappings', ''),
    conditions: new Map(Object.entries(readObject(source, 'Conditions', ''))),
    resources,
    outputs: parseSection(source, 'Outputs', parseOutput),
  };
}

function parseSection<T>(
  template: ValueObject,
  name: string,
  parse: (name: string, definition: ValueObject, path: string) => T,
): ReadonlyMap<string, T> {
  return new Map(
    Object.entries(readObject(template, name, '')).map(([key, definition]) => {
      const path = `/${name}/${key}`;
      if (!isObject(definition)) throw new TemplateError(path, 'Template format error: expected an object');
      return [key, parse(key, definition, path)];
    }),
  );
}

function parseResource(logicalId: string, definition: ValueObject, path: string): ResourceDefinition {
  const type = readString(definition, 'Type', path);
  if (type === undefined) {
    throw new TemplateError(path, 'Template format error: Every Resources object must contain a Type member.');
  }
  if (type.startsWith('Custom::') && !RESOURCE_TYPE.test(type)) {
    throw new TemplateError(`${path}/Type`, `Template format error: Unrecognized resource types: [${type}]`);
  }

  return {
    logicalId,
    type,
    properties: readObject(definition, 'Properties', path),
    dependsOn: dependsOn(definition, path),
    condition: readString(definition, 'Condition', path),
    deletionPolicy: definition.DeletionPolicy,
    updateReplacePolicy: definition.UpdateReplacePolicy,
  };
}

function parseParameter(name: string, definition: ValueObject, path: string): ParameterDefinition {
  const type = readString(definition, 'Type', path);
  if (type === undefined) {
    throw new TemplateError(path, 'Template format error: Every Parameters object must contain a Type member.');
  }

  const allowed = definition.AllowedValues;
  return {
    name,
    type,
    default: definition.Default,
    allowedValues: allowed !== undefined && isList(allowed) ? allowed : undefined,
  };
}

function parseOutput(name: string, definition: ValueObject, path: string): OutputDefinition {
  const value = definition.Value;
  if (value === undefined) {
    throw new TemplateError(path, 'Template format error: Every Outputs member must contain a Value object');
  }

  return {
    name,
    value,
    condition: readString(definition, 'Condition', path),
    exportName: readObject(definition, 'Export', path).Name,
  };
}

function dependsOn({ DependsOn: given = [] }: ValueObject, path: string): readonly string[] {
  const members = isList(given) ? given : [given];
  if (members.every((member) => typeof member === 'string')) return members;
  const message = 'Template format error: Every DependsOn value must be a string or a list of strings';
  throw new TemplateError(`${path}/DependsOn`, message);
}

function readString(definition: ValueObject, key: string, path: string): string | undefined {
  const value = definition[key];
  if (value !== undefined && typeof value !== 'string') {
    throw new TemplateError(`${path}/${key}`, `Template format error: ${key} must be a string`);
  }
  return value;
}

function readObject(definition: ValueObject, key: string, path: string): ValueObject {
  const value = definition[key] ?? {};
  if (!isObject(value)) throw new TemplateError(`${path}/${key}`, `Template format error: ${key} must be an object`);
  return value;
}
