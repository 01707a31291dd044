import type { Work } from '../scenario';

export const work: Work = ({ pending }) => {
  if (pending !== undefined) throw new Error('no such subnet');
  return { physicalResourceId: 'thing-1', pending: 1 };
};
