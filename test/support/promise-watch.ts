/** Turns on the runtime's search for a missing `await` in this test file. ./setup/no-promise-watch.ts turns it off. */
export function watchPromises(): void {
  process.env.WATCH_PROMISES = 'true';
}
