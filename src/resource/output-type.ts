/**
 * The type of a custom resource's output.
 *
 * The type determines which method of `TypedCustomResource` can read the output.
 */
export enum OutputType {
  /** A string. Read it with `getAttString`. */
  STRING = 'string',

  /** A number. Read it with `getAttNumber`, or with `getAttString` to put it into a string. */
  NUMBER = 'number',

  /** A boolean. Read it with `getAttBoolean`, or with `getAttString` to put it into a string. */
  BOOLEAN = 'boolean',

  /** A list of strings. Read it with `getAttStringList`. */
  STRING_LIST = 'string list',
}
