/** The time of all lifecycles. It passes only in `wait`, so a run is quick, and the same on every machine. */
let now = Date.now();

export const clock = {
  now: (): number => now,
  wait: (ms: number): void => {
    now += ms;
  },
};
