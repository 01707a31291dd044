import type { Work } from '../scenario';

export const work: Work = async () => Promise.reject('no such subnet');
