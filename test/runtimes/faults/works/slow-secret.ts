import type { Work } from '../scenario';

export const work: Work = ({ pending }) =>
  pending === undefined
    ? { physicalResourceId: 'thing-1', pending: 1 }
    : { physicalResourceId: 'thing-1', outputs: { Password: 'correct-horse-battery-staple' } };
