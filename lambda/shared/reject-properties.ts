/** Rejects the properties of an `AwsCall` or a `DeployTask`. JavaScript and the context can pass a value of any type. */

/** An issue of Valibot, which this folder cannot import, because it is also shipped without bundling. */
interface TypeIssue {
  readonly path?: readonly { readonly key: unknown }[];
  readonly expected: string | null;
}

/** The values are left out, because the reason is more widely readable than the properties. */
export function rejectProperties(issues: readonly TypeIssue[]): never {
  const problems = issues.map(({ path = [], expected }) => {
    const name = path.map(({ key }) => key).join('.');
    return `${name} must be of the type ${expected}`;
  });
  throw new Error(
    `The properties are invalid: ${problems.join('; ')}. Correct the construct's props, or any override of its resource.`,
  );
}
