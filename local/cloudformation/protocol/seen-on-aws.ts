/** `npm run test:aws` records the behavior that it observes on AWS here. Seen by: no run yet */
import type { Variants } from './variants';

export const SEEN_ON_AWS: Partial<Variants> & Readonly<Record<string, string>> = {};
