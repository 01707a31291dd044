import type { Work } from '../scenario';

/** Throws a message as long as the output of a tool that the author's code might run. */
export const work: Work = async ({ secret = '' }) => {
  throw new Error(`no such subnet${secret}\n${'x'.repeat(10_000)}`);
};
