/** Returns a value that the types do not allow. */
export const work = () => ({ physicalResourceId: 'thing-1', noEcho: 'yes' });
