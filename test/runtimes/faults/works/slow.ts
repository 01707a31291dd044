import type { Work } from '../scenario';

/** Finishes at the second poll. */
export const work: Work = ({ pending = 0 }) =>
  pending < 2
    ? { physicalResourceId: 'thing-1', pending: pending + 1 }
    : { physicalResourceId: 'thing-1', outputs: { Arn: 'arn:aws:thing:1' } };
