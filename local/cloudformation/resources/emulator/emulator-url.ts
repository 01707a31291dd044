/** How an emulator's URL appears in messages and in state files. */

const MASK = '***';

/** Masks the parts of a URL that are meant for credentials: the user, the password and the query. */
export function maskCredentials(url: string): string {
  return url.replace(/(?<=\/\/)[^/?#]*(?=@)/, MASK).replace(/(?<=[?#]).+/s, MASK);
}

export function lacksCredentials(url: string): boolean {
  return url.includes(MASK);
}

export function describeMissingEmulator(url: string): string {
  return `No emulator responds at ${maskCredentials(url)}. Start it, or omit --endpoint.`;
}
