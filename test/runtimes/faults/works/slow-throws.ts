import type { Work } from '../scenario';

export const work: Work = ({ pending, secret = '' }) => {
  if (pending !== undefined) throw new Error(`no such subnet${secret}`);
  return { physicalResourceId: 'thing-1', pending: 1 };
};
