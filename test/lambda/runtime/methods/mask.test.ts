/** The request's `mask`. */
import { defineHandler } from '../../../../lambda/runtime';
import { LocalResource } from '../../../../local';

const PASSWORD = `p@ss w/rd"(é)~'!`;

/** Registers a secret, and then logs and throws a message. */
async function leak(secret: unknown, message: string) {
  const handler = defineHandler({
    apply: ({ mask, log }) => {
      expect(mask(secret)).toBe(secret);
      log.info(message, { nested: { message } });
      throw new Error(`<${message}>`);
    },
  });
  return new LocalResource(handler).create();
}

const inUrl = Object.assign(new URL('postgres://bob@db/shop'), { password: PASSWORD });
const circular: Record<string, unknown> = { password: PASSWORD };
circular.self = circular;

test.each<[string, unknown, string, string]>([
  ['as it is', PASSWORD, PASSWORD, '***'],
  ['in a connection string', PASSWORD, `x://bob:${encodeURIComponent(PASSWORD)}@db`, 'x://bob:***@db'],
  ['in a URL object', PASSWORD, inUrl.href, 'postgres://bob:***@db/shop'],
  ['in a form', PASSWORD, new URLSearchParams({ p: PASSWORD }).toString(), 'p=***'],
  ['in JSON', PASSWORD, JSON.stringify({ p: PASSWORD }), '{"p":"***"}'],
  ['without its final line break', `${PASSWORD}\n`, PASSWORD, '***'],
  ['with carriage returns', 'first\r\nsecond', 'first\r\nsecond', '***'],
  ['with an unpaired surrogate', 'secret\ud800', 'secret\ud800', '***'],
  ['from a string of JSON', JSON.stringify({ password: PASSWORD, pin: 907531 }), `${PASSWORD} 907531`, '*** ***'],
  ['from a circular object', circular, PASSWORD, '***'],
  ['from a connection string', inUrl.href, PASSWORD, '***'],
  ['from a URL object', inUrl, PASSWORD, '***'],
  ['from bytes', Buffer.from(PASSWORD), `${PASSWORD} ${Buffer.from(PASSWORD).toString('base64')}`, '*** ***'],
])('a secret is masked in the reason and the log: %s', async (_case, secret, message, masked) => {
  const { reason, logs } = await leak(secret, message);

  expect(reason).toContain(`<${masked}>`);
  expect(logs).toContainEqual(expect.objectContaining({ level: 'info', message: masked }));
  expect(JSON.stringify(logs)).not.toMatch(/p@ss|p%40ss|second|907531/);
});

test.each([undefined, null, '', true, 'a b'])('%p masks nothing', async (secret) => {
  const message = 'undefined null true a b a%20b';

  expect((await leak(secret, message)).reason).toContain(`<${message}>`);
});

test('a promise is an error, because nothing would be masked', async () => {
  expect((await leak(Promise.resolve(PASSWORD), PASSWORD)).reason).toContain('Await it first');
});

test('a secret that the module has cached stays masked in a later invocation', async () => {
  let cached: string | undefined;
  const handler = defineHandler({
    apply: ({ mask }) => {
      cached ??= mask(PASSWORD);
      return { pending: 1 };
    },
    poll: () => {
      throw new Error(`<${cached}>`);
    },
  });

  expect((await new LocalResource(handler).create()).reason).toContain('<***>');
});

test('a cached secret stays masked after hundreds of others, in its own invocation and in the next', async () => {
  let cached: string | undefined;
  const handler = defineHandler({
    apply: ({ mask }) => {
      cached ??= mask(PASSWORD);
      for (let index = 0; index < 700; index += 1) mask(`p${index} 'a"b\\c?d/e+f%g&h`);
      throw new Error(`<${cached}>`);
    },
  });

  expect((await new LocalResource(handler).create()).reason).toContain('<***>');
  expect((await new LocalResource(handler).create()).reason).toContain('<***>');
});
