import { readFileSync } from 'node:fs';
import * as path from 'node:path';
import { globSync } from 'tinyglobby';
import * as phrases from '../../../lambda/shared/phrases';

const cwd = path.join(__dirname, '../../released/0.4.0/deployed/assembly');
const bundles = globSync('asset.*/index.js', { cwd, absolute: true }).map((file) => readFileSync(file, 'utf8'));

// These are new in 0.6.0 and 0.9.0.
const { THING_KEPT: _kept, OUTPUTS_MAY_BE_LOST: _lost, ...olderPhrases } = phrases;

test.each(Object.entries(olderPhrases))('%s also recognizes what the bundles of 0.4.0 write', (_name, phrase) => {
  expect(bundles.some((bundle) => bundle.includes(phrase))).toBe(true);
});
