import { readFileSync } from 'node:fs';
import * as path from 'node:path';
import { RESPONSE_SENT } from '../../../local/shared/phrases';

test('the stand-in for cfn-response logs the words that the check recognizes', () => {
  const file = path.join(__dirname, '../../../local/cloudformation/assembly/inline/cfn-response.cjs');

  expect(readFileSync(file, 'utf8')).toContain(`'${RESPONSE_SENT}'`);
});
