import { StackEvent } from '../../../../local';
import { JsonReporter, Reporter, TextReporter } from '../../../../local/cli/output/reporter';
import { Screen } from '../../../../local/cli/output/screen';

const START = Date.parse('2026-01-02T03:04:05Z');
const EVENT: StackEvent = {
  timestamp: new Date(START),
  stackName: 'Demo',
  stackId: 'arn:demo',
  logicalId: 'Thing',
  type: 'Custom::Thing',
  status: 'CREATE_IN_PROGRESS',
};

/** Returns what is written in the six seconds after an event. */
function writtenLater(isTTY: boolean, reporterOn: (screen: Screen) => Reporter): string {
  const chunks: string[] = [];
  const reporter = reporterOn(new Screen({ isTTY, write: (chunk) => chunks.push(chunk) }));
  reporter.event(EVENT);
  chunks.length = 0;
  for (let second = 1; second <= 6; second += 1) reporter.tick(START + second * 1000);
  return chunks.join('');
}

test('every kind of output shows what the operation is waiting for', () => {
  expect(writtenLater(false, (screen) => new TextReporter(screen))).toBe('waiting: Thing CREATE_IN_PROGRESS for 5 s\n');
  expect(writtenLater(false, (screen) => new JsonReporter(screen))).toBe(
    '{"record":"waiting","message":"Thing CREATE_IN_PROGRESS for 5 s"}\n',
  );
  expect(writtenLater(true, (screen) => new TextReporter(screen))).toMatch(/Thing CREATE_IN_PROGRESS for 6 s$/);
});

test('a stack trace in a log entry is printed line by line', () => {
  let printed = '';
  const message = JSON.stringify({ message: 'failed', error: 'Error: no\n    at create (user.ts:3:9)' });

  new TextReporter(
    new Screen({
      write: (chunk) => {
        printed += chunk;
      },
    }),
  ).log({ time: new Date(0), message });

  expect(printed.split('\n')).toEqual([
    '00:00:00 | lambda | {"message":"failed"}',
    '00:00:00 | lambda | Error: no',
    '00:00:00 | lambda |     at create (user.ts:3:9)',
    '',
  ]);
});
