import { createRequire } from 'node:module';
import type { Work } from '../scenario';

// This is what a bundler emits for a module that is marked as external.
createRequire(__filename)('no-such-module');

export const work: Work = () => undefined;
