import { toExitCode, createReport, InvocationReport, formatReport } from '../../../../local/cli/commands/invoke';
import { ResponseStore } from '../../../../local/store/response-store';

function aReport(overrides: Partial<InvocationReport> = {}): InvocationReport {
  return { payload: null, refused: [], ...overrides };
}

describe('exit code', () => {
  test.each<[number, string, InvocationReport]>([
    [0, 'a function that returned', aReport()],
    [0, 'a SUCCESS that was sent', aReport({ response: { Status: 'SUCCESS' } })],
    [
      0,
      'a SUCCESS that was sent again after a rejection',
      aReport({ response: { Status: 'SUCCESS' }, refused: ['503 SlowDown'] }),
    ],
    [1, 'a function that failed', aReport({ functionError: 'Unhandled' })],
    [1, 'a FAILED that was sent', aReport({ response: { Status: 'FAILED' } })],
    [1, 'a FAILED that was returned', aReport({ payload: { Status: 'FAILED' } })],
    [1, 'a FAILED that was returned for a responder', aReport({ payload: { answer: { Status: 'FAILED' } } })],
    [1, 'a response that was rejected', aReport({ refused: ['501 NotImplemented'] })],
  ])('%i for %s', (code, _, report) => {
    expect(toExitCode(report)).toBe(code);
  });
});

test('the report has the last accepted PUT and every rejected one', async () => {
  const store = await ResponseStore.start();
  try {
    const pending = store.open();
    await fetch(pending.url, { method: 'PUT', body: '{}', headers: { 'If-None-Match': 'x' } });
    await fetch(pending.url, { method: 'PUT', body: Buffer.from('{"Status":"SUCCESS"}') });
    await fetch(pending.url, { method: 'PUT', body: Buffer.from('no JSON') });

    const report = createReport({ payload: 3, logs: [] }, pending);

    expect(report).toEqual({
      payload: 3,
      functionError: undefined,
      response: 'no JSON',
      refused: ['501 NotImplemented'],
    });
    expect(formatReport(report)).toBe(
      '\nReturned:\n3\n\nA PUT to the ResponseURL was rejected: 501 NotImplemented\n\nSent to the ResponseURL:\n"no JSON"\n',
    );
  } finally {
    await store.close();
  }
});

test('the report masks secret outputs, whether they were sent or returned', async () => {
  const store = await ResponseStore.start();
  try {
    const secret = { Status: 'SUCCESS', NoEcho: true, Data: { password: 'hunter2' } };
    const masked = { ...secret, Data: { password: '*****' } };
    const plain = { ...secret, NoEcho: false };
    const pending = store.open();
    await fetch(pending.url, { method: 'PUT', body: Buffer.from(JSON.stringify(secret)) });

    const reports = [secret, { answer: secret }, plain].map((payload) => createReport({ payload, logs: [] }, pending));

    expect(reports.map(({ payload }) => payload)).toEqual([masked, { answer: masked }, plain]);
    expect(reports[0]?.response).toEqual(masked);
  } finally {
    await store.close();
  }
});
