/** The declarations of what a creation does if its thing already exists. At most one of them is true. */
export const IF_EXISTS = ['failsIfExists', 'neverShared', 'overwrite'] as const;

export type IfExists = (typeof IF_EXISTS)[number];

/** A resource's props, a contract or a handler. */
export type Declaring = { readonly [Name in IfExists]?: unknown };

export function listDeclared(...sources: readonly (Declaring | undefined)[]): IfExists[] {
  return IF_EXISTS.filter((name) => sources.some((source) => source?.[name] === true));
}

export function describeContradiction(declared: readonly IfExists[]): string {
  return `${declared.join(' and ')} contradict each other. Keep the one that describes what happens if the thing exists.`;
}
