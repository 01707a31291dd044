/** The parts of the support for Windows that also run on Linux. `npm run test:wine` covers the rest. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { parseCommandLine } from '../../../local/cli/arguments/command-line';
import { getOperatingSystem } from '../../../local/operating-system';
import { quoteArgument } from '../../../local/operating-system/windows/cmd';
import { aFunction, aHost } from '../lambda/fixture';

// Each test file has its own copy of `process`.
Object.defineProperty(process, 'platform', { value: 'win32' });

const createFolder = (): string => mkdtempSync(join(tmpdir(), 'windows-'));

describe('without signals', () => {
  test('work that a Node.js handler does not await is frozen, and resumes in the next invocation', async () => {
    const file = join(createFolder(), 'written');
    const definition = aFunction(`exports.handler = async ({ file, waitMs }) => {
      if (file) setTimeout(() => require('node:fs').writeFileSync(file, ''), 1000);
      if (waitMs) await new Promise((resolve) => setTimeout(resolve, waitMs));
    };`);
    const { host } = aHost();
    host.putFunction(definition);

    await host.invoke(definition.functionArn, {});
    await host.invoke(definition.functionArn, { file });
    await delay(1500);
    expect(existsSync(file)).toBe(false);

    await host.invoke(definition.functionArn, { waitMs: 50 });
    expect(existsSync(file)).toBe(true);
  });

  test('a function that hangs is killed at its timeout', async () => {
    const definition = aFunction('exports.handler = async () => { for (;;); };', { timeoutSeconds: 1 });
    const { host, seen } = aHost();
    host.putFunction(definition);

    await host.invoke(definition.functionArn, {});

    expect(seen).toMatchObject([{ outcome: 'timeout' }]);
  });

  test("the watchdog removes the host's folder when its input ends", async () => {
    const folder = createFolder();
    const { command, args } = getOperatingSystem().watchdog;
    const watchdog = spawn(command, [...args, folder]);

    watchdog.stdin.end('123\n');
    await once(watchdog, 'exit');

    expect(existsSync(folder)).toBe(false);
  });
});

test('a function has its own TEMP and TMP, the time zone UTC, and UTF-8 for Python', async () => {
  const definition = aFunction('exports.handler = async () => process.env;');
  const { host } = aHost();
  host.putFunction(definition);

  const { payload } = await host.invoke(definition.functionArn, {});

  const own = expect.stringContaining('lambda-');
  expect(payload).toMatchObject({ TEMP: own, TMP: own, TZ: 'UTC', PYTHONUTF8: '1' });
});

describe('the --observe command', () => {
  const parse = (command: string) => parseCommandLine(['check', 'cdk.out', '--observe', command]);

  test('is rejected if cmd.exe would not expand its variable', () => {
    expect(() => parse('type "notes/$PHYSICAL_ID"')).toThrow(
      '--observe runs in a shell that does not expand $PHYSICAL_ID. ' +
        'Write %PHYSICAL_ID%, or run a script that reads the environment variable.',
    );
    expect(() => parse('echo ${PROPERTIES}')).toThrow('%PROPERTIES%');
    for (const command of ['type "$env:PHYSICAL_ID"', 'bash observe.sh "$PHYSICAL_ID"', 'wsl cat $PHYSICAL_ID']) {
      expect(() => parse(command)).toThrow('%PHYSICAL_ID%');
    }
    expect(() => parseCommandLine(['check', 'cdk.out', '--env', 'URL=x', '--observe', 'curl $URL'])).toThrow('%URL%');
  });

  test.each([
    'type "notes\\%PHYSICAL_ID%"',
    'node observe.js',
    'bash -euo pipefail -c "cat $PHYSICAL_ID"',
    'pwsh -c cat $env:PHYSICAL_ID',
  ])('is accepted as %s', (command) => expect(parse(command)).toMatchObject({ observe: command }));
});

test("a folder's last backslash, which PowerShell completes, does not escape the quotation mark", () => {
  expect(quoteArgument('.\\my out\\')).toBe('".\\my out\\\\"');
});
