/** Marks the methods that decide themselves whether the ID from `update` is that of a new thing. */
export const DECIDES_IDS = Symbol('decides IDs');

/**
 * Spread this into the methods of a ready-made resource. The runtime then takes every ID that `update` returns, instead
 * of judging it as it does an author's (runtime/update/returned-id.ts).
 */
export const OWN_IDS: object = { [DECIDES_IDS]: true };
