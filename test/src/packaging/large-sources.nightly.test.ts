/** Each of these inputs overflows the stack of a careless pattern, or takes it minutes. The benchmark `growth` times them. */
import * as path from 'path';
import { bundle, listWarnings } from './support';
import { readWithoutComments } from '../../../src/packaging/advice/missing-migrations';
import { aFolder, removeTemporaryFolders } from '../support';

afterAll(removeTemporaryFolders);

const BASE64 = 'QUJD'.repeat(2_500_000);
const MANY = 150_000;

test('a bundle with a long string, many empty lines and many unclosed comments is searched to its end', () => {
  const strings = [BASE64, `a${'/'.repeat(BASE64.length)}`, '\n'.repeat(MANY), ' /* join('.repeat(MANY)];
  const literals = strings.map((one) => `\`${one}\``);
  const folder = aFolder({
    'handler.ts': `const data = [${literals.join()}];\nexport const handler = async () => [data, 'db/migrations'];`,
    'migrations/1.sql': '',
  });

  expect(listWarnings(bundle(folder))).toEqual([]);
});

test('Python with a long string is read without its comments', () => {
  const code = `data = """${BASE64}"""\nstyle = "${'color:#fff;'.repeat(MANY)}"`;

  const read = readWithoutComments(path.join(aFolder({ 'index.py': `${code} # the seeds` }), 'index.py'));

  expect(read === `${code} `).toBe(true);
});
