/** Types that the runtime exports, and that the responder and the simulator use too. */

/**
 * The resource's properties, with their types.
 *
 * Tokens of unknown type arrive as strings. So do all numbers and booleans if the resource is not a construct of this
 * library.
 */
export type Properties = Readonly<Record<string, unknown>>;

/** The type of a request. */
export type RequestType = 'Create' | 'Update' | 'Delete';

/**
 * Writes JSON lines to the function's log, with the ID of the invocation. Masks signed URLs, secret outputs, and the
 * secrets that were passed to `mask`.
 *
 * `cdk deploy` prints only the level and the message of a line, so put what matters into the message.
 */
export interface Logger {
  debug(message: string, fields?: Readonly<Record<string, unknown>>): void;
  info(message: string, fields?: Readonly<Record<string, unknown>>): void;
  warn(message: string, fields?: Readonly<Record<string, unknown>>): void;
  error(message: string, fields?: Readonly<Record<string, unknown>>): void;
}

/** Carries a contract's types from its handler to `LocalResource`. */
export interface ContractTypes<Input, O> {
  /** It never has a value. */
  readonly '~types'?: { readonly input: Input; readonly outputs: O };
}
