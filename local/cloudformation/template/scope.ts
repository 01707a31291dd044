import type { NoValue, Value } from './value';

/**
 * Resolves the references of intrinsic functions while a value is evaluated.
 *
 * Each `path` is the location of the reference in the template, for error messages.
 */
export interface Scope {
  readonly region: string;
  /** `Ref`: a parameter, a pseudo parameter or a resource. */
  ref(name: string, path: string): Value | NoValue;
  /** `Fn::GetAtt`. */
  attribute(logicalId: string, name: string, path: string): Value;
  /** Returns a stand-in that the value reads, from this stack or another. Scopes without resources omit it. */
  standIn?(value: Value, path: string): Value | undefined;
  /** A named condition of the template. */
  condition(name: string, path: string): boolean;
  /** `Fn::FindInMap`: an entry of a mapping, or undefined if there is none. */
  mapping(map: string, topLevelKey: string, secondLevelKey: string): Value | undefined;
  /** `Fn::ImportValue`: an export of another stack. */
  importedValue(name: string, path: string): Value;
  /** `Fn::GetStackOutput`: an output of another stack in the account. */
  stackOutput(
    output: { readonly stackName: string; readonly outputName: string; readonly region: string },
    path: string,
  ): Value;
}
