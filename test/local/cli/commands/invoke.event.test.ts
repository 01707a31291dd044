import { createEvent, deleteEvent, updateEvent } from '../../../../local';
import { redirectResponse } from '../../../../local/cli/commands/invoke';

const HERE = 'http://127.0.0.1/here';

test('a request gets the local ResponseURL, and keeps its other fields', () => {
  const request = deleteEvent({ ResponseURL: 'https://real.example' });

  expect(redirectResponse(request, HERE)).toEqual({ ...request, ResponseURL: HERE });
  expect(redirectResponse({ RequestType: 'Read' }, HERE)).toEqual({ RequestType: 'Read', ResponseURL: HERE });
});

test.each([createEvent(), updateEvent(), deleteEvent()])('$RequestType: missing fields are filled in', (whole) => {
  const { RequestType } = whole;

  expect(redirectResponse({ RequestType, LogicalResourceId: 'User' }, HERE)).toEqual({
    ...whole,
    LogicalResourceId: 'User',
    ResponseURL: HERE,
    RequestId: expect.any(String),
    StackId: expect.any(String),
  });
});

test('each request in an SNS event gets the local ResponseURL, and other messages are unchanged', () => {
  const request = createEvent({ ResponseURL: 'https://real.example' });
  const record = (message: unknown): object => ({
    EventSource: 'aws:sns',
    Sns: { Message: typeof message === 'string' ? message : JSON.stringify(message), Type: 'Notification' },
  });

  expect(redirectResponse({ Records: [record(request), record('hello'), record({ a: 1 })] }, HERE)).toEqual({
    Records: [record({ ...request, ResponseURL: HERE }), record('hello'), record({ a: 1 })],
  });
});

test.each([[null], [3], ['text'], [[1]], [{ detail: {} }], [{ Records: 'x' }], [{ Records: [null, { s3: {} }] }]])(
  '%j is not a request, and is unchanged',
  (event) => {
    expect(redirectResponse(event, HERE)).toEqual(event);
  },
);
