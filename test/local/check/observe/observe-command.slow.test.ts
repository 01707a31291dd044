/** An invalid command never reads as "the thing is gone". The handler keeps its things as files, and runs in this process. */
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { CustomResourceRequest, RuleName } from '../../../../local';
import { ObserveCommand } from '../../../../local/check/observe/observe-command';
import { readRun } from '../../../../local/check/observe/observe-run';
import { runCheck } from '../../../../local/check/run-check';
import { InProcessSubject } from '../../../../local/check/subjects/in-process-subject';
import { createPlainHandler } from '../support/plain';
import { skipAllBut } from '../support/run';

let folder: string;
let notices: string[];
let interrupted: AbortController;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'observe-'));
  notices = [];
  interrupted = new AbortController();
});
afterEach(() => rmSync(folder, { recursive: true }));

const SHOW = 'cat "$FOLDER/$PHYSICAL_ID"';
/** Reports a missing thing in words that the check does not know. */
const SHOW_OR_SHRUG = `${SHOW} 2>/dev/null || { echo "KeyError: $PHYSICAL_ID ($$)" >&2; exit 3; }`;

async function check(
  shell: string,
  onRequest: (event: CustomResourceRequest) => void = () => undefined,
  ...rules: RuleName[]
) {
  const handler = createPlainHandler((event) => {
    const { Name, Text } = event.ResourceProperties;
    if (event.RequestType === 'Delete') rmSync(join(folder, String(Name)), { force: true });
    else writeFileSync(join(folder, String(Name)), String(Text));
    onRequest(event);
    return { PhysicalResourceId: String(Name) };
  });
  return checkWith(handler, shell, ...rules);
}

async function checkWith(handler: ReturnType<typeof createPlainHandler>, shell: string, ...rules: RuleName[]) {
  const toExample = (Text: string) => ({
    label: Text,
    properties: { Name: 'note', Text },
    sent: { Name: 'note', Text },
  });
  const command = new ObserveCommand(shell, { FOLDER: folder });
  return runCheck({
    subject: new InProcessSubject(handler, { resourceType: 'Custom::Note' }),
    examples: [toExample('milk'), toExample('-x')],
    observe: async (id, properties) => command.observe(id, properties),
    ...{ command, skip: { ...skipAllBut('update', ...rules) }, required: [], ignore: [] },
    signal: interrupted.signal,
    announce: async (notice) => void notices.push(notice),
  });
}

test.each([
  ['a syntax error', 'cat "$FOLDER/$PHYSICAL_ID'],
  ['a missing program', 'no-such-program'],
  ['a missing program at the start of a pipe', 'no-such-program | cat'],
  ['a missing program at the end of a pipe', `${SHOW} | no-such-program`],
  ['a missing script', 'sh no-such-script.sh'],
  ['an unknown flag', 'cat --no-such-flag "$FOLDER/$PHYSICAL_ID"'],
  ['a signal', 'kill -KILL $$'],
  ['a signal for one of its programs', "sh -c 'kill -KILL $$'; exit $?"],
])('%s stops the check before its first request', async (_name, shell) => {
  writeFileSync(join(folder, 'note'), 'precious');

  await expect(check(shell)).rejects.toThrow(/cannot run the --observe command|--observe command was stopped/);

  expect(readFileSync(join(folder, 'note'), 'utf8')).toBe('precious');
});

test.each([
  ['invalid', 255, 'Could not connect to the endpoint URL: "http://127.0.0.1:1/"'],
  ['invalid', 255, 'Unable to locate credentials. You can configure credentials by running "aws configure".'],
  ['invalid', 255, 'The config profile (shop) could not be found'],
  ['invalid', 252, 'usage: aws [options] <command> <subcommand>\naws: error: the following arguments are required'],
  [
    'invalid',
    2,
    'psql: error: connection to server on socket failed: No such file or directory\n\tIs the server running',
  ],
  ['invalid', 1, "'look' is not recognized as an internal or external command,\noperable program or batch file."],
  ['invalid', 1, 'psql: error: observe.sql: No such file or directory'],
  ['invalid', 9009, ''],
  ['invalid', 252, ''],
  ['invalid', 255, 'Parameter validation failed:\nInvalid length for parameter Name, value: 0'],
  ['invalid', 252, 'Parameter validation failed:\nInvalid length for parameter id, value: 25, valid min length: 64'],
  ['invalid', 3, 'psql:observe.sql:3: ERROR:  column "nmae" does not exist'],
  ['unclear', 3, 'psql:observe.sql:3: ERROR:  relation "tenant" does not exist'],
  ['unclear', 2, 'psql: error: connection to server failed: FATAL:  database "shop" does not exist'],
  ['unclear', 2, 'jq: error: Could not open missing.jq: No such file or directory'],
  ['unclear', 2, '/bin/sh: 1: .: cannot open ./missing.sh: No such file'],
  ['absent', 255, 'An error occurred (ParameterNotFound) when calling the GetParameter operation:'],
  ['absent', 254, 'An error occurred (404) when calling the HeadObject operation: Not Found'],
  ['absent', 1, 'The system cannot find the file specified.'],
  ['absent', 22, 'curl: (22) The requested URL returned error: 404'],
  ['absent', 1, 'Error: 404: note: not found'],
  ['absent', 0, ''],
  ['unclear', 254, 'An error occurred (ThrottlingException) when calling the GetParameter operation: Rate exceeded'],
  ['unclear', 1, 'Error: getaddrinfo ENOTFOUND shop.example'],
  ['unclear', 7, ''],
])('a run is %s if it exits with %d and prints %j', (reading, end, stderr) => {
  expect(readRun({ end, stdout: '', stderr })).toBe(reading);
});

test.each([
  ['says "not found"', SHOW, []],
  ['first tests for its file', `test -e "$FOLDER/$PHYSICAL_ID" && ${SHOW}`, []],
  ['rejects one of the guessed IDs', 'cd "$FOLDER" && cat "$PHYSICAL_ID"', []],
  ['has words of its own for a missing thing', SHOW_OR_SHRUG, [expect.stringMatching(/cannot look[^]*KeyError/)]],
])('a command that %s checks the handler', async (_name, shell, expected) => {
  expect(await check(shell)).toMatchObject({ passed: ['create', 'delete', 'update'], broken: [] });
  expect([notices, readdirSync(folder)]).toEqual([expected, []]);
});

test.each([
  ['fails in an unknown way', 'exit 7'],
  ['has a query without a result', 'echo null'],
  ['looks in the wrong place', 'cat "$FOLDER/elsewhere/$PHYSICAL_ID"'],
])('a command that %s yields no finding, and the thing gets no Delete', async (_name, shell) => {
  await expect(check(shell)).rejects.toThrow(/--observe command does not show it[^]*Not deleted: "note"/);
  expect(readdirSync(folder)).toEqual(['note']);
});

test.each([SHOW, SHOW_OR_SHRUG])('a command that breaks halfway stops the check, which cleans up: %s', async (show) => {
  const shell = `if [ -e "$FOLDER/outage" ]; then echo 'Service Unavailable' >&2; exit 3; fi; ${show}`;
  const breakAtUpdate = ({ RequestType }: CustomResourceRequest) => {
    if (RequestType === 'Update') writeFileSync(join(folder, 'outage'), '');
  };

  await expect(check(shell, breakAtUpdate)).rejects.toThrow(/cannot run the --observe command[^]*Service Unavailable/);
  expect(readdirSync(folder)).toEqual(['outage']);
});

test('a command that breaks after it has shown a bug still reports that bug', async () => {
  const shell = `if [ -e "$FOLDER/outage" ]; then echo 'Service Unavailable' >&2; exit 3; fi; ${SHOW}`;
  let previous = '';
  const misbehave = ({ RequestType }: CustomResourceRequest) => {
    const isRepeated = RequestType === 'Delete' && previous === 'Delete';
    previous = RequestType;
    if (RequestType === 'Update') writeFileSync(join(folder, 'outage'), '');
    if (isRepeated) throw new Error('It is gone.');
  };

  const { broken, caveat } = await check(shell, misbehave, 'repeated-delete');

  expect([broken.map(({ rule }) => rule), caveat]).toEqual([
    ['repeated-delete'],
    expect.stringContaining('Service Unavailable'),
  ]);
});

test('a command that Ctrl+C has stopped ends the check without a result, even after a bug', async () => {
  const shell = `if [ -e "$FOLDER/outage" ]; then kill -INT $$; fi; ${SHOW}`;
  let previous = '';
  const misbehave = ({ RequestType }: CustomResourceRequest) => {
    const isRepeated = RequestType === 'Delete' && previous === 'Delete';
    previous = RequestType;
    if (isRepeated) throw new Error('It is gone.');
    if (RequestType !== 'Update') return;
    writeFileSync(join(folder, 'outage'), '');
    interrupted.abort(new Error('The check was interrupted.'));
  };

  await expect(check(shell, misbehave, 'repeated-delete')).rejects.toThrow('--observe command was stopped');
});

test('if a Create succeeds without a thing, the error shows what the handler has logged', async () => {
  const spy = jest.spyOn(console, 'error').mockReturnValue();
  const swallow = () => {
    rmSync(join(folder, 'note'));
    console.error(new TypeError('no such property'));
  };

  await expect(check(SHOW, swallow)).rejects.toThrow(
    /does not show it[^]*The handler logged: TypeError: no such property/,
  );
  spy.mockRestore();
});

test('a command whose miss reads as invalid works once it prints nothing and succeeds, as the error advises', async () => {
  const shell = `${SHOW} 2>/dev/null || { echo 'Connection refused' >&2; false; }`;

  await expect(check(shell)).rejects.toThrow('print nothing and succeed');

  expect(await check(`{ ${shell}; } 2>/dev/null || true`)).toMatchObject({ passed: ['create', 'delete', 'update'] });
});

test('a look that keeps failing until the Create does not make an existing thing seem new', async () => {
  writeFileSync(join(folder, 'note'), 'precious');
  const shell = `if [ "$PHYSICAL_ID" = note ] && [ "$(cat "$FOLDER/note")" = precious ]; then exit 9; fi; ${SHOW}`;

  await check(shell);

  expect([notices.length, existsSync(join(folder, 'note'))]).toEqual([1, true]);
});

test('a look that is throttled before the first "not found" still finds an existing thing', async () => {
  writeFileSync(join(folder, 'note'), 'precious');
  const shell = `[ -e "$FOLDER/calm" ] || [ "$PHYSICAL_ID" = milk ] || exit 9; : > "$FOLDER/calm"; ${SHOW}`;

  await expect(check(shell)).rejects.toThrow('already exists');

  expect(readFileSync(join(folder, 'note'), 'utf8')).toBe('precious');
});

describe('a command that rejects every guessed ID as too short', () => {
  const error = 'Parameter validation failed:\nInvalid length for parameter id, value: 25, valid min length: 64';
  const shell = `[ -e "$FOLDER/has-id" ] || { echo 'PythonDeprecationWarning: …\n${error}' >&2; exit 252; }; ${SHOW}`;
  const assignId = () => writeFileSync(join(folder, 'has-id'), '');

  test('gets a notice, and does not make an existing thing seem new', async () => {
    writeFileSync(join(folder, 'note'), 'precious');

    const { passed } = await check(shell, assignId);

    expect([passed, notices]).toEqual([[], [expect.stringContaining('cannot look')]]);
    expect(existsSync(join(folder, 'note'))).toBe(true);
  });

  test('checks a handler whose service assigns the IDs', async () => {
    let count = 0;
    const handler = createPlainHandler((event) => {
      const id = event.RequestType === 'Create' ? `thing-${++count}` : event.PhysicalResourceId;
      if (event.RequestType === 'Delete') rmSync(join(folder, id), { force: true });
      else writeFileSync(join(folder, id), String(event.ResourceProperties.Text));
      assignId();
      return { PhysicalResourceId: id };
    });

    expect(await checkWith(handler, shell)).toMatchObject({ passed: ['create', 'delete', 'update'], broken: [] });
    expect([notices.length, readdirSync(folder)]).toEqual([1, ['has-id']]);
  });

  test.each([
    ['lacks a program', `{ ${shell}; } | no-such-program`],
    ['cannot execute a program', `{ ${shell}; } | "$FOLDER"`],
    ['passes an empty value', shell.replace(error, `${error}\nInvalid length for parameter user, value: 0`)],
  ])('still stops the check if it also %s', async (_name, broken) => {
    await expect(check(broken, assignId)).rejects.toThrow('cannot run the --observe command');

    expect(readdirSync(folder)).toEqual([]);
  });
});
