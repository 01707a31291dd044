import { createEvent, deleteEvent, updateEvent } from '../../../../local';
import { answeredAt } from '../../../../local/cli/commands/invoke';

const HERE = 'http://127.0.0.1/here';

test('a request is answered here, not at its own ResponseURL, and keeps what it has', () => {
  const request = deleteEvent({ ResponseURL: 'https://real.example' });

  expect(answeredAt(request, HERE)).toEqual({ ...request, ResponseURL: HERE });
  expect(answeredAt({ RequestType: 'Read' }, HERE)).toEqual({ RequestType: 'Read', ResponseURL: HERE });
});

test.each([createEvent(), updateEvent(), deleteEvent()])(
  '$RequestType: what the request lacks is filled in',
  (whole) => {
    const { RequestType } = whole;

    expect(answeredAt({ RequestType, LogicalResourceId: 'User' }, HERE)).toEqual({
      ...whole,
      LogicalResourceId: 'User',
      ResponseURL: HERE,
      RequestId: expect.any(String),
      StackId: expect.any(String),
    });
  },
);

test('so is each request in an event of SNS; other messages stay', () => {
  const request = createEvent({ ResponseURL: 'https://real.example' });
  const record = (message: unknown): object => ({
    EventSource: 'aws:sns',
    Sns: { Message: typeof message === 'string' ? message : JSON.stringify(message), Type: 'Notification' },
  });

  expect(answeredAt({ Records: [record(request), record('hello'), record({ a: 1 })] }, HERE)).toEqual({
    Records: [record({ ...request, ResponseURL: HERE }), record('hello'), record({ a: 1 })],
  });
});

test.each([[null], [3], ['text'], [[1]], [{ detail: {} }], [{ Records: 'x' }], [{ Records: [null, { s3: {} }] }]])(
  '%j is no request, and stays',
  (event) => {
    expect(answeredAt(event, HERE)).toEqual(event);
  },
);
