import type { Work } from '../scenario';

/** Done at the second look. */
export const work: Work = ({ pending = 0 }) =>
  pending < 2
    ? { physicalResourceId: 'thing-1', pending: pending + 1 }
    : { physicalResourceId: 'thing-1', outputs: { Arn: 'arn:aws:thing:1' } };
