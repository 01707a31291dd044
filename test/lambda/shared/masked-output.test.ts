/** What is masked in the lines of other loggers. test/runtimes/aws-lambda-ric has real ones, in a process. */
import { maskCredentials, maskInOutput } from '../../../lambda/shared/masked-output';

test.each([
  ['the whole value, even a short one', 'elm-1', 'a elm-1', 'a ***'],
  ["a URL's password", 'mysql://bob:elm%402@db/shop', 'bob elm@2 shop', 'bob *** shop'],
  ["a DSN's password", "host=db password='elm \\'3' user=bob", "bob elm '3", 'bob ***'],
  ['a member with the name of a secret', { db: { masterPassword: 'elm-4' } }, 'elm-4', '***'],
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
  ['JSON inside JSON', '{"user":"bob"}', '{"login":{"user":"bob"}}', '{"login":"***"}'],
])('masks %s', (_, secret, line, shown) => {
  maskInOutput(secret);

  expect(maskCredentials(line)).toBe(shown);
});

test('outside Lambda, the streams stay as they are', () => {
  const { write } = process.stdout;

  maskInOutput('elm-7');

  expect(process.stdout.write).toBe(write);
});
