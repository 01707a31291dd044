import type { Work } from '../scenario';

/** Kills the process the way the sandbox does. */
export const work: Work = async () => {
  process.kill(process.pid, 'SIGKILL');
  return new Promise(() => void setInterval(() => undefined, 1_000));
};
