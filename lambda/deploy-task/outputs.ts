/** Takes the declared outputs from the result of a job. */
import { UNCHANGED } from '../../src/wire/aws-call';
import type { SentTask } from '../../src/wire/deploy-task';
import { findFields } from '../shared/aws/fields';
import { toOutput } from '../shared/aws/response';

type Outputs = Readonly<Record<string, unknown>>;

/** A build exports only strings, so a number or a boolean may also be the string for one. */
const HAS_TYPE: Readonly<Record<string, (value: unknown) => boolean>> = {
  string: (value) => !Array.isArray(value),
  number: (value) => typeof value === 'number' || (typeof value === 'string' && /^-?\d+(?:\.\d+)?$/.test(value)),
  boolean: (value) => [true, false, 'true', 'false'].some((known) => known === value),
  'string list': Array.isArray,
};

/** @throws if an output is missing or has another type. The message shows no values. */
export function pickOutputs({ outputTypes = {} }: SentTask, result: unknown): Outputs {
  const entries = Object.entries(outputTypes).map(([path, type]) => {
    const [field] = findFields(result, path);
    const value = field === undefined ? undefined : toOutput(field);
    if (value !== undefined && HAS_TYPE[type]?.(value)) return [path, value];
    const problem = value === undefined ? `its result has no "${path}"` : `"${path}" in its result is not a ${type}`;
    throw new Error(`succeeded, but ${problem}. Return it from the job, or correct the outputs`);
  });
  return Object.fromEntries(entries);
}

/** The outputs of an Update that does not run the job. ../aws-call/kept-output.ts then repeats the earlier values. */
export function keepOutputs({ outputTypes = {} }: SentTask): Outputs {
  return Object.fromEntries(Object.keys(outputTypes).map((path) => [path, UNCHANGED]));
}
