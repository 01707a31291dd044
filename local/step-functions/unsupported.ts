/** Finds the parts of a state machine that the simulator does not implement, so that it never skips one silently. */
import { CHOICE_FIELDS, flattenRules } from './choice';
import { toRecord } from '../shared/json';

const COMMON = ['Type', 'Comment'];

/** The fields that execution.ts implements, by type of state. A function's own timeout ends a task. */
const FIELDS: ReadonlyMap<unknown, readonly string[]> = new Map([
  ['Pass', ['Next', 'End', 'Result', 'Parameters', 'ResultPath', 'OutputPath']],
  ['Wait', ['Next', 'End', 'Seconds', 'SecondsPath']],
  ['Task', ['Next', 'End', 'Resource', 'Parameters', 'ResultPath', 'OutputPath', 'Retry', 'Catch', 'TimeoutSeconds']],
  ['Choice', ['Choices', 'Default']],
  ['Succeed', []],
  ['Fail', ['Error', 'Cause', 'CausePath']],
]);
/** Only paths that name fields are evaluated, and only at the top level of `Parameters`. */
const PLAIN_PATH = /^\$(?:\.[\w-]+)*$/;
const FUNCTION = /^arn:[^:]+:lambda:|:states:::lambda:invoke$/;

/** @returns each unsupported part with its state, such as `Map in "Fan out"` */
export function listUnsupported(definition: unknown): readonly string[] {
  const { States, QueryLanguage } = toRecord(definition);
  if (QueryLanguage === 'JSONata') return ['JSONata'];
  return Object.entries(toRecord(States)).flatMap(([name, state]) =>
    [...new Set(listInState(toRecord(state)))].map((part) => `${part} in "${name}"`),
  );
}

/** @returns the functions that a definition names, by name or ARN */
export function listFunctions(definition: unknown): readonly string[] {
  return Object.values(toRecord(toRecord(definition).States)).flatMap((state) => {
    const { Resource, Parameters } = toRecord(state);
    const name = String(Resource).endsWith(':invoke') ? toRecord(Parameters).FunctionName : Resource;
    return typeof name === 'string' ? [name] : [];
  });
}

function listInState(state: Readonly<Record<string, unknown>>): readonly string[] {
  const { Type, Resource, Choices } = state;
  const fields = FIELDS.get(Type);
  if (fields === undefined) return [String(Type)];
  if (Type === 'Task' && !FUNCTION.test(String(Resource))) return [String(Resource)];

  const isSupported = (field: string, value: unknown): boolean =>
    !/Path$|^Variable$/.test(field) || value === null || PLAIN_PATH.test(String(value));
  const listOthers = (part: unknown, known: readonly string[]): string[] =>
    Object.entries(toRecord(part))
      .filter(([field, value]) => !known.includes(field) || !isSupported(field, value))
      .map(([field]) => field);

  const inChoices = flattenRules(Choices).flatMap((rule) => listOthers(rule, CHOICE_FIELDS));
  return [...listOthers(state, [...COMMON, ...fields]), ...inChoices, ...listInParameters(state)];
}

function listInParameters({ Type, Resource, Parameters }: Readonly<Record<string, unknown>>): readonly string[] {
  if (Parameters === undefined) return [];
  if (Type === 'Task' && !String(Resource).endsWith(':invoke')) return ['Parameters'];
  return Object.entries(toRecord(Parameters))
    .filter(([name, value]) =>
      name.endsWith('.$') ? !PLAIN_PATH.test(String(value)) : JSON.stringify(value).includes('.$":'),
    )
    .map(([name]) => `Parameters.${name}`);
}
