import type { Work } from '../scenario';

export const work: Work = async ({ secret = '' }) => {
  throw new Error(`no such subnet${secret}`);
};
