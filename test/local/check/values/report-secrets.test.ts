import { ShownValues } from '../../../../local/check/values/shown-values';

const mask = (message: string): string => new ShownValues([]).mask(message);

test.each([
  ['postgresql://postgres:postgres@127.0.0.1/db', 'postgresql://postgres:***@127.0.0.1/db'],
  ['redis://:a@b:c@cache:6379 and amqp://u:p%40@queue', 'redis://:***@cache:6379 and amqp://u:***@queue'],
])('a report hides the password in %s', (message, expected) => {
  expect(mask(message)).toBe(expected);
});

test.each([
  'postgresql://postgres@127.0.0.1:5432/db',
  'http://127.0.0.1:4566/users/bob@shop.example',
  'http://127.0.0.1:4566?to=bob@shop.example',
  '{"url":"http://127.0.0.1:4566","to":"bob@shop.example"}',
])('a report does not take a port for a password in %s', (message) => {
  expect(mask(message)).toBe(message);
});

describe.each([
  [{ accessKeyId: 'AKIA1234' }, 'AKIA1234'],
  [{ access_key_id: 'AKIA1234' }, 'AKIA1234'],
  [{ SigningKeyID: 'AKIA1234' }, 'AKIA1234'],
  [{ accessKey: 'AKIA1234' }, '***'],
  [{ secretAccessKey: 'AKIA1234' }, '***'],
  [{ tokenId: 'AKIA1234' }, '***'],
  [{ accessKeyIdAndSecret: 'AKIA1234' }, '***'],
  [{ credentials: { accessKeyId: 'AKIA1234' } }, '***'],
])('the outputs %j', (outputs, expected) => {
  test(`are shown as ${expected} in an ID and in a difference`, () => {
    const values = new ShownValues([]);
    const difference = values.describe({ path: ['thing'], actual: outputs, expected: {} }, 'before');

    values.hideOutputs({ outputs, noEcho: false }, 'AKIA1234');

    expect(values.mask('ID "AKIA1234"')).toBe(`ID "${expected}"`);
    expect(difference).toContain(`"${expected}"`);
  });
});
