import type { Work } from '../scenario';

/** Exits after S3 has stored the response, but before the sender knows that. */
export const work: Work = () => {
  setTimeout(() => process.exit(7), 1_500);
  return { physicalResourceId: 'thing-1', outputs: { Arn: 'arn:aws:thing:1' } };
};
