import { history, ROLLED_BACK } from './events';
import { renderReport } from '../../../../local/cli/report/render-report';

/** Returns the visible text of a part of the page, with one line for each row or paragraph. */
function extractLines(html: string, part: RegExp): readonly string[] {
  const [found = ''] = part.exec(html) ?? [];
  return found
    .replaceAll('<wbr>', '')
    .split(/<\/(?:tr|p|h\d|summary)>/)
    .map((row) =>
      row
        .replace(/<[^>]+>/g, ' ')
        .replace(/\s+/g, ' ')
        .trim(),
    )
    .filter((row) => row !== '');
}

test('what failed comes first, with the whole reason', () => {
  expect(extractLines(renderReport(ROLLED_BACK), /<h1.*<h2>Timeline/s)).toEqual([
    'Demo ROLLBACK_COMPLETE',
    '2026-01-02 03:04:05 UTC, took 2.00 s What failed',
    'Thing Custom::Thing, CREATE_FAILED at 1.30 s',
    'no &lt;b&gt;room&lt;/b&gt; &amp; no &quot;time&quot;',
    'Timeline',
  ]);
});

test('the report has no failure section if nothing failed', () => {
  expect(renderReport(history([[0, 'Demo', 'CREATE_COMPLETE']]))).not.toContain('What failed');
});

test('the stack and its custom resources are visible, and other resources are collapsed', () => {
  const html = renderReport([...ROLLED_BACK, ...history([[2000, 'Queue', 'DELETE_COMPLETE']], 'AWS::SQS::Queue')]);

  expect(extractLines(html, /<h2>Timeline.*?<details>/s)).toEqual([
    'Timeline',
    'Resource Status Took 0.5 s 1 s 1.5 s 2 s',
    'Demo AWS::CloudFormation::Stack CREATE_IN_PROGRESS 1.30 s',
    'ROLLBACK_COMPLETE 0.70 s',
    'Table Custom::Thing CREATE_COMPLETE 0.20 s',
    'DELETE_COMPLETE 0.50 s',
    'Thing Custom::Thing CREATE_FAILED 1.00 s',
  ]);
  expect(extractLines(html, /<details><summary>Other.*?<\/details>/s)).toEqual([
    'Other resources (1)',
    'Resource Status Took 0.5 s 1 s 1.5 s 2 s',
    'Queue AWS::SQS::Queue DELETE_COMPLETE 0.00 s',
  ]);
});

test('a bar is placed by time and coloured by outcome', () => {
  expect(renderReport(ROLLED_BACK)).toContain(
    '<i class="failed" style="--from:15%;--took:50%" role="img" title="from 0.30 s to 1.30 s">',
  );
});

test('every event is listed with its physical ID and reason', () => {
  const [event] = history([[0, 'Demo', 'UPDATE_COMPLETE', 'because']]);
  if (event === undefined) throw new Error('expected an event');

  expect(extractLines(renderReport([{ ...event, physicalId: 'arn:demo' }]), /<summary>Events.*<\/details>/s)).toEqual([
    'Events (1)',
    'Resource Status At Physical ID, reason',
    'Demo AWS::CloudFormation::Stack UPDATE_COMPLETE 0.00 s arn:demo because',
  ]);
});

test('nothing in an event becomes markup', () => {
  const html = renderReport([
    ...ROLLED_BACK,
    ...history([[0, '"><script>1</script>', 'CREATE_FAILED', '</td><script>2</script>']], '<img src=x>'),
  ]);
  expect(html).not.toMatch(/<script|<img/);
});

test('the page loads nothing and runs nothing, and its policy allows neither', () => {
  const html = renderReport(ROLLED_BACK);
  expect(html).toContain(
    '<meta http-equiv="Content-Security-Policy" content="default-src \'none\'; style-src \'unsafe-inline\'">',
  );
  expect(html).not.toMatch(/https?:|url\(|@import|<script|href|src=|\son\w+=/i);
});

test('an operation without events changed nothing', () => {
  expect(renderReport([])).toContain('<h1>Nothing changed</h1>');
});
