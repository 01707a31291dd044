import { formatError, joinSentences, stripUnreadable, truncateMiddle } from '../../../lambda/shared/reason';
import { countJsonBytes } from '../../../lambda/shared/values';

class ConflictException extends Error {
  public override readonly name = 'ConflictException';
}

describe('formatError', () => {
  const circular: Record<string, unknown> = {};
  circular.self = circular;
  test.each<[string, unknown, string]>([
    ['an Error', new Error('boom'), 'boom'],
    ['an error with a custom name', new ConflictException('taken'), 'taken (ConflictException)'],
    [
      'an error with causes',
      new Error('a', { cause: new TypeError('b', { cause: 'c' }) }),
      'a; caused by: b (TypeError); caused by: c',
    ],
    [
      'an AggregateError',
      new AggregateError([new Error('a'), 'b'], 'both'),
      'both (AggregateError); caused by: a; caused by: b',
    ],
    ['an error without a message', new Error(), 'no message'],
    [
      'an error with only a code, as Node.js throws',
      Object.assign(new AggregateError([]), { code: 'ECONNREFUSED' }),
      'ECONNREFUSED (AggregateError)',
    ],
    ['a string', 'boom', 'boom'],
    ['an empty string', '', '"" was thrown'],
    ['null', null, 'null was thrown'],
    ['undefined', undefined, 'undefined was thrown'],
    ['a number', 42, '42 was thrown'],
    ['a symbol', Symbol('s'), 'Symbol(s) was thrown'],
    ['an object with a message', { message: 'boom', code: 1 }, 'boom'],
    ['another object', { code: 1 }, '{"code":1}'],
    ['a circular object', circular, '{"self":"[circular]"}'],
    [
      'an object with members that JSON cannot represent',
      { code: 1n, twice: [null, null], self: circular },
      '{"code":"1","twice":[null,null],"self":{"self":"[circular]"}}',
    ],
    [
      'an error whose message has only color codes',
      new ConflictException('\u001b[31m\u001b[0m'),
      'no message (ConflictException)',
    ],
    ['a string with only color codes', '\u001b[31m', '"" was thrown'],
    [
      'a throwing getter',
      {
        get message() {
          throw new Error('trap');
        },
      },
      'an unreadable value was thrown',
    ],
    [
      'a proxy that throws',
      new Proxy(
        {},
        {
          get() {
            throw new Error('trap');
          },
        },
      ),
      'an unreadable value was thrown',
    ],
    [
      'a revoked proxy',
      (() => {
        const { proxy, revoke } = Proxy.revocable({}, {});
        revoke();
        return proxy;
      })(),
      'an unreadable value was thrown',
    ],
  ])('%s', (_case, thrown, message) => {
    expect(formatError(thrown)).toBe(message);
  });

  test('an error that is its own cause does not loop', () => {
    const error = new Error('a');
    error.cause = error;

    expect(formatError(error)).toBe('a');
  });
});

test('at most 20 messages of an error and its causes are included', () => {
  const error = new AggregateError(
    Array.from({ length: 1_000 }, () => new Error('a')),
    'all',
  );

  expect(formatError(error).split('; caused by: ')).toHaveLength(20);
});

test.each([
  [['boom'], 'boom'],
  [['boom', 'Retry.'], 'boom. Retry.'],
  [['It failed.', 'Why?', 'boom'], 'It failed. Why? boom'],
])('joinSentences(%j) adds only the missing periods between messages', (messages, expected) => {
  expect(joinSentences(messages)).toBe(expected);
});

describe('stripUnreadable', () => {
  test.each([
    ['colors', '\u001b[31mboom\u001b[0m', 'boom'],
    ['24-bit colors', '\u001b[38;2;1;2;3mx', 'x'],
    ['character sets', '\u001b(Bx', 'x'],
    ['8-bit control sequences', '\u009b1mx', 'x'],
    ['hyperlinks', '\u001b]8;;http://a\u0007x\u001b]8;;\u001b\\', 'x'],
    ['unterminated titles', '\u001b]0;x', '0;x'],
    ['line drawing', '\u001b(0lqk', 'lqk'],
    ['control characters', 'a\u0000\u0007\u007f\u0085\rb', 'ab'],
    ['unpaired surrogates', 'a\ud83d b\ude00', 'a b'],
  ])('%s are removed', (_case, message, expected) => {
    expect(stripUnreadable(message)).toBe(expected);
  });

  test('line feeds, tabs and whole characters stay', () => {
    expect(stripUnreadable('a\n\tb 😀 é')).toBe('a\n\tb 😀 é');
  });
});

describe('truncateMiddle', () => {
  test('keeps a message that fits', () => {
    expect(truncateMiddle('héad', 7)).toBe('héad');
  });

  test.each([20, 40, 41, 42, 43, 200])('removes the middle, at character boundaries: %d bytes as JSON', (maxBytes) => {
    const message = truncateMiddle(`what failed ${'é😀"\n\\'.repeat(100)} why`, maxBytes);

    expect(countJsonBytes(message)).toBeLessThanOrEqual(maxBytes);
    expect(message).toMatch(/^what .* … .*y$/s);
    expect(message).not.toMatch(/\p{Cs}/u);
  });
});
