/** Returns a value that the types do not allow. */
export const work = () => 'done';
