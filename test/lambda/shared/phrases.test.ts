import { readFileSync } from 'node:fs';
import * as path from 'node:path';
import { globSync } from 'tinyglobby';
import * as phrases from '../../../lambda/shared/phrases';

const cwd = path.join(__dirname, '../../released/0.4.0/deployed/assembly');
const bundles = globSync('asset.*/index.js', { cwd, absolute: true }).map((file) => readFileSync(file, 'utf8'));

/** By the version that added them. */
const NEWER_PHRASES = {
  '0.6.0': ['THING_KEPT'],
  '0.9.0': ['OUTPUTS_MAY_BE_LOST'],
  '0.11.0': ['CALLING_FIND', 'HAS_NO_MARK', 'HAS_OTHER_MARK', 'MARK_NOT_SHOWN', 'STATES_ACTUAL_VALUES'],
  '0.12.0': ['HOLDS_OBJECT', 'LACKS_PROOF', 'MAY_BE_LEFT_OVER', 'THING_NOT_SHOWN'],
  '0.13.0': ['CREATING_MARKED'],
};
const newerNames = Object.values(NEWER_PHRASES).flat();
const olderPhrases = Object.entries(phrases).filter(([name]) => !newerNames.includes(name));

test.each(olderPhrases)('%s also recognizes what the bundles of 0.4.0 write', (_name, phrase) => {
  expect(bundles.some((bundle) => bundle.includes(phrase))).toBe(true);
});
