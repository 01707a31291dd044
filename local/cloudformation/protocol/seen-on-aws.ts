/** `npm run test:aws` records the behavior that it observes on AWS here. Seen by: no run yet */

export const SEEN_ON_AWS = {} as const;
