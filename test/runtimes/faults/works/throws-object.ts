import type { Work } from '../scenario';

export const work: Work = async ({ secret }) => Promise.reject({ code: 'NoSuchSubnet', secret });
