/** The members of a request that ../define/named/ needs, and that the author's methods do not see. */

export interface NamedMembers {
  /** The properties that the stack passes. Any other has its default. */
  readonly given: readonly string[];
  /** The same for the old properties of an Update. */
  readonly oldGiven: readonly string[];
  /** Whether the request's physical ID shows that its thing was created with the new `replaceOn` values. */
  readonly isIdOfValues: boolean;
  /** What `Things` declares in the new and in the old properties. */
  readonly declared: readonly string[];
  readonly oldDeclared: readonly string[];
  sleep(ms: number): Promise<void>;
}

/** Each copy of the request keeps this key. */
export const NAMED_MEMBERS = Symbol('named members');

interface Request {
  readonly requestId: string;
  readonly [NAMED_MEMBERS]?: NamedMembers;
}

export function getNamedMembers({ [NAMED_MEMBERS]: members }: Request): NamedMembers {
  if (members === undefined) throw new Error('Only the runtime can call the methods of a named handler.');
  return members;
}
