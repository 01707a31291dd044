import type { Work } from '../scenario';

let calls = 0;

/** Schedules an exit that happens when the process resumes for the next request. */
export const work: Work = async () => {
  calls += 1;
  if (calls === 1) setInterval(() => calls > 1 && process.exit(5), 20);
  else await new Promise((resolve) => setTimeout(resolve, 1_000));
  return { physicalResourceId: 'thing-1' };
};
