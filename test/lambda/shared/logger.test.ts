import { createLogger } from '../../../lambda/shared/logger';
import { Secrets } from '../../../lambda/shared/secrets';
import { aSignedUrl } from '../../support/requests';

function aLog(secrets = new Secrets()) {
  const lines: string[] = [];
  return { lines, log: createLogger({ write: (line) => void lines.push(line), secrets, requestId: 'inv-1' }) };
}

test('a line is one JSON object with message, level and requestId, which fields cannot override', () => {
  const { lines, log } = aLog();

  log.info('created\nit', { level: 'x', message: 'y', id: 'bob' });

  expect(lines).toEqual(['{"message":"created\\nit","level":"info","requestId":"inv-1","id":"bob"}']);
});

test.each(['debug', 'info', 'warn', 'error'] as const)('%s writes its level', (level) => {
  const { lines, log } = aLog();

  log[level]('m');

  expect(lines).toEqual([`{"message":"m","level":"${level}","requestId":"inv-1"}`]);
});

test('signed URLs and secrets are masked, in messages, fields and errors', () => {
  const secrets = new Secrets();
  secrets.addValues(['hunter2']);
  const { lines, log } = aLog(secrets);
  const url = aSignedUrl('https://s3');

  log.warn(`at ${url}`, { deep: { url, password: 'hunter2' }, error: new Error(`at ${url}`) });

  expect(JSON.parse(lines[0] ?? '')).toMatchObject({
    message: 'at [signed URL]',
    deep: { url: '[signed URL]', password: '***' },
    error: expect.stringMatching(/^Error: at \[signed URL\]\n/),
  });
});

test('a field with the name of a secret output is masked, even before the output is returned', () => {
  const secrets = new Secrets();
  secrets.addNames(['password']);
  const { lines, log } = aLog(secrets);

  log.info('created', { user: { name: 'bob', password: 'hunter2' } });

  expect(JSON.parse(lines[0] ?? '')).toMatchObject({ user: { name: 'bob', password: '***' } });
});

test('a response in any field shows only its status and its body, and fields beside headers stay', () => {
  const { lines, log } = aLog();
  const config = { method: 'GET', headers: { authorization: 'k3y' } };

  log.info('called', { result: { status: 200, headers: { 'set-cookie': 'k3y' }, data: 'hook-7', config } });
  log.info('calling', { ...config, orderId: 77 });

  const [called, calling] = lines.map((line) => JSON.parse(line));
  expect(called.result).toEqual({ status: 200, data: 'hook-7' });
  expect(calling).toMatchObject({ method: 'GET', headers: '[omitted]', orderId: 77 });
});

test('a value that JSON cannot represent never fails a request', () => {
  const { lines, log } = aLog();
  const circular: Record<string, unknown> = {};
  circular.self = circular;

  log.info('big', { n: 1n });
  log.info('circular', { id: 'bob', circular, none: [null, null] });
  log.info('trap', {
    get id() {
      throw new Error('trap');
    },
  });

  expect(lines).toEqual([
    '{"message":"big","level":"info","requestId":"inv-1","n":"1"}',
    '{"message":"circular","level":"info","requestId":"inv-1","id":"bob","circular":{"self":"[circular]"},"none":[null,null]}',
    '{"message":"trap","level":"info","requestId":"inv-1"}',
  ]);
});

test('an Error that is passed instead of the fields is logged with its cause', () => {
  const { lines, log } = aLog();

  log.error('failed', new Error('a', { cause: new TypeError('b') }) as unknown as Record<string, unknown>);

  expect(JSON.parse(lines[0] ?? '')).toMatchObject({
    message: 'failed',
    error: expect.stringMatching(/^Error: a\n[^]*\ncaused by: b \(TypeError\)$/),
  });
});

describe('the fields of an error', () => {
  const anError = (fields: object) => Object.assign(new Error('failed'), { stack: 'Error: failed', ...fields });
  const logError = (error: Error, secrets?: Secrets): string[] => {
    const { lines, log } = aLog(secrets);
    log.error('failed', { error });
    return JSON.parse(lines.join()).error.split('\n').slice(1);
  };

  test('are only five, and only if they are scalars', () => {
    const error = anError({
      code: 'E1',
      status: { token: 'k3y' },
      statusCode: 403,
      hint: 'Log in.',
      authorization: 'k3y',
    });

    expect(logError(error)).toEqual(['code: E1', 'statusCode: 403', 'hint: Log in.']);
  });

  test("include those of its cause, but not a row's values", () => {
    const cause = anError({ detail: 'Failing row contains (1, k3y).' });

    expect(logError(anError({ cause }))).toEqual(['caused by: failed', 'detail: Failing row contains']);
  });

  test('are masked, even if a secret has a parenthesis', () => {
    const secrets = new Secrets();
    secrets.register('hunter(2');
    secrets.addNames(['code']);

    expect(logError(anError({ code: 4711, detail: 'not hunter(2' }), secrets)).toEqual([
      'code: ***',
      'detail: not ***',
    ]);
  });

  test('may have a getter that throws', () => {
    const error = Object.defineProperty(anError({ status: 500 }), 'code', { get: () => JSON.parse('') });

    expect(logError(error)).toEqual(['status: 500']);
  });
});
