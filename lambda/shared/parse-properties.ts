/** Parses the properties of an `AwsCall` or a `DeployTask`. JavaScript and the context can pass a value of any type. */
import * as v from 'valibot';

/** @throws an error without values, because the reason is more widely readable than the properties */
export function parseProperties<T>(schema: v.GenericSchema<unknown, T>, properties: unknown): T {
  const result = v.safeParse(schema, properties);
  if (result.success) return result.output;

  const problems = result.issues.map((issue) => `${v.getDotPath(issue)} must be of the type ${issue.expected}`);
  throw new Error(
    `The properties are invalid: ${problems.join('; ')}. Correct the construct's props, or any override of its resource.`,
  );
}
