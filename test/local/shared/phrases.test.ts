import { readFileSync } from 'node:fs';
import * as path from 'node:path';
import { ONLY_MISSING_LOCALLY } from '../../../lambda/shared/packaging-fixes';
import { RESPONSE_SENT } from '../../../local/shared/phrases';

function read(file: string): string {
  return readFileSync(path.join(__dirname, '../../../local', file), 'utf8');
}

test('scripts that cannot import a phrase repeat its words', () => {
  expect(read('cloudformation/assembly/inline/cfn-response.cjs')).toContain(`'${RESPONSE_SENT}'`);
  expect(read('lambda/runtimes/node/sdk/missing.cjs')).toContain(`'. ${ONLY_MISSING_LOCALLY}`);
});
