/** What is masked in the lines of other loggers. test/runtimes/aws-lambda-ric has real ones, in a process. */
import { maskCredentials, maskInOutput } from '../../../lambda/shared/masked-output';

test.each([
  ['the whole value, even a short one', 'elm-1', 'a elm-1', 'a ***'],
  ["several lines, as Lambda's console writes them", 'elm\nash', '<elm\rash>', '<***>'],
  ["a URL's password", 'mysql://bob:elm%402@db/shop', 'bob elm@2 shop', 'bob *** shop'],
  ["a DSN's password", "host=db password='elm \\'3' user=bob", "bob elm '3", 'bob ***'],
  ["libpq's password with a separator of ODBC", 'user=bob password=el;m-8 host=db', 'el;m-8', '***'],
  ["ODBC's password", 'Uid=bob;Pwd={elm;9};Server=db', 'elm;9', '***'],
  ["JDBC's password", 'jdbc:mysql://db?password=elm-0&user=bob', 'elm-0', '***'],
  ['a PIN in a list', 4713, '{"a":[1,4713],"b":"x: 4713"}', '{"a":[1,"***"],"b":"x: ***"}'],
  ['a member with the name of a secret', { db: { masterPassword: 'elm-4' } }, 'elm-4', '***'],
  ['no member that only describes a token', { token_type: 'Bearer', keyVersion: 2027 }, 'Bearer 2027', 'Bearer 2027'],
  ['a long member', { github: 'walnut-ferry-7310' }, 'walnut-ferry-7310', '***'],
  ['each secret of a list', ['elm-5', 'elm-6'], 'elm-5 elm-6', '*** ***'],
  ['no other member', { engine: 'postgres', port: 5432, useKey: 'true' }, 'postgres 5432 true', 'postgres 5432 true'],
  [
    'a PIN, but no longer number',
    4711,
    '{"pin":4711,"at":1747110,"ms":0.4711}',
    '{"pin":"***","at":1747110,"ms":0.4711}',
  ],
  ['a PIN in a string', '4712', '{"msg":"pin 4712.","pin":"4712"}', '{"msg":"pin ***.","pin":"***"}'],
  ["a PIN after a URL's escape", ['012345', '4714'], '%22012345%22%204714', '%22***%22%20***'],
  ['a PIN beside a password', ['elm-horse7', '4715', '7-elm'], 'elm-horse74715 47157-elm', '****** ******'],
  ['a partly encoded password', 'elm^+10', '{"url":"/?key=elm%5E+10"}', '{"url":"/?key=***"}'],
  ['a Basic header', 'elm-11', `Basic ${btoa('bo:elm-11')}`, 'Basic Ym86***'],
  ['JSON inside JSON', '{"user":"bob"}', '{"login":{"user":"bob"}}', '{"login":"***"}'],
])('masks %s', (_, secret, line, shown) => {
  maskInOutput(secret);

  expect(maskCredentials(line)).toBe(shown);
});

test('the first secret stays masked after hundreds of others', () => {
  maskInOutput('oak-first');
  for (let index = 0; index < 700; index += 1) maskInOutput(`p${index} 'a"b\\c?d/e+f%g&h`);

  expect(maskCredentials('as oak-first')).toBe('as ***');
});

// With a pass over the line for each match, this would take many minutes. The benchmark `growth` times it.
test('every PIN in a line of megabytes is masked, and the line stays JSON', () => {
  const listRows = (pin: unknown) => Array.from({ length: 100_000 }, () => ({ name: 'ann', pin }));
  maskInOutput(482_913);

  expect(maskCredentials(JSON.stringify(listRows(482_913))) === JSON.stringify(listRows('***'))).toBe(true);
});

test('each of many tokens with one header is masked, and no other text with that header', () => {
  const aToken = (id: number): string => `eyJhbGciOiJIUzI1NiIsInR5cCI6IkpXVCJ9.${id}.signature`;
  const tokens = Array.from({ length: 200 }, (_, id) => aToken(id));
  maskInOutput(tokens);

  expect(maskCredentials([...tokens, aToken(200)].join())).toBe(`${'***,'.repeat(200)}${aToken(200)}`);
});

test('outside Lambda, the streams stay as they are', () => {
  const { write } = process.stdout;

  maskInOutput('elm-7');

  expect(process.stdout.write).toBe(write);
});
