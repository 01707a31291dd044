import type { Work } from '../scenario';

/** Causes an unhandled rejection, and never settles. */
export const work: Work = async ({ secret = '' }) => {
  void Promise.reject(new Error(`no such subnet${secret}`));
  return new Promise(() => void setInterval(() => undefined, 1_000));
};
