/** What a named handler needs to know about a request's values, and what the author's methods do not see. */

export interface Origins {
  /** The properties that the stack passes. Any other has its default. */
  readonly given: readonly string[];
  /** The same for the old properties of an Update. */
  readonly oldGiven: readonly string[];
  /** Whether the request's physical ID shows that its thing was created with the new `replaceOn` values. */
  readonly isIdOfValues: boolean;
}

/** The member of a request that has them. Each copy of the request keeps it. */
export const ORIGINS = Symbol('origins');

const UNKNOWN_ORIGINS: Origins = { given: [], oldGiven: [], isIdOfValues: false };

/** @param request only one that `checkHandler` has built lacks them */
export function readOrigins(request: { readonly requestId: string; readonly [ORIGINS]?: Origins }): Origins {
  return request[ORIGINS] ?? UNKNOWN_ORIGINS;
}
