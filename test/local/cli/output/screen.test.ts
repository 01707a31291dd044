import { Screen } from '../../../../local/cli/output/screen';

const CLEAR = '\r\u001b[2K';

function written(isTTY: boolean, columns: number, work: (screen: Screen) => void): readonly string[] {
  const chunks: string[] = [];
  work(new Screen({ isTTY, columns, write: (chunk) => chunks.push(chunk) }));
  return chunks;
}

test('on a terminal, the progress line is cleared before other output and redrawn below it', () => {
  expect(
    written(true, 80, (screen) => {
      screen.showStatus('Thing for 3 s');
      screen.write('event\n');
      screen.showStatus('');
      screen.write('end\n');
    }),
  ).toEqual([`${CLEAR}Thing for 3 s`, CLEAR, 'event\n', `${CLEAR}Thing for 3 s`, CLEAR, 'end\n']);
});

test('elsewhere there is no progress line', () => {
  expect(
    written(false, 80, (screen) => {
      screen.showStatus('Thing for 3 s');
      screen.write('event\n');
    }),
  ).toEqual(['event\n']);
});

test('a progress line never wraps, and moves no cursor', () => {
  expect(written(true, 10, (screen) => screen.showStatus('ab\u001b[Adefghijklm'))).toEqual([`${CLEAR}ab?[Adefg`]);
});

test('a terminal of unknown width is assumed to have 80 columns', () => {
  expect(written(true, 0, (screen) => screen.showStatus('x'.repeat(100)))).toEqual([`${CLEAR}${'x'.repeat(79)}`]);
});

test('while a question waits, output and progress are held back, and the output follows the reply', async () => {
  const chunks: string[] = [];
  const screen = new Screen({ isTTY: true, write: (text) => chunks.push(text) });

  await screen.holdWhile(async () => {
    screen.write('event\n');
    screen.showStatus('waiting');
    chunks.push('reply');
    return 'y';
  });

  expect(chunks).toEqual(['reply', 'event\n']);
});
