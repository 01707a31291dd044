export { isRecord, toRecord as membersOf } from '../lambda/shared/values';

/** What an error says, also one of another realm, as test runners make them; anything can be thrown. */
export function messageOf(error: unknown): string {
  const { message }: { readonly message?: unknown } = Object(error);
  return typeof message === 'string' ? message : String(error);
}

/** The JSON that a text holds; a text that holds none is kept as it is. */
export function jsonOrText(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}

/** Stands where a closed set has no other member: the compiler sees to it. */
export function unreachable(value: never): never {
  throw new Error(`unexpected value ${JSON.stringify(value)}`);
}
