import type { Work } from '../scenario';

/** Never settles, and keeps the process alive as an open connection would. */
export const work: Work = async () => new Promise(() => void setInterval(() => undefined, 1_000));
