/** Plays the table in this process. ../../runtimes/python/scenarios.test.ts plays it against the Python module. */
import { SAFE_EDITS } from './edits';
import { RELAYED, TYPESCRIPT } from './handlers';
import { testScenarios } from './play';
import type { Ending } from './scenario';
import { SCENARIOS } from './table';
import { readPage } from '../../docs/readme/in-process-stack';

testScenarios(TYPESCRIPT);
testScenarios(RELAYED);

test('each edit that the manual calls safe, or gives steps for, is followed', () => {
  const pages = ['write/changing-a-handler.md', 'internals/rare-edits.md'].map(readPage).join('\n');
  const withSteps = pages.split(/^## /m).filter((section) => /^1\. /m.test(section));
  const headings = withSteps.map((section) => section.split('\n')[0]);
  const safe = [...pages.matchAll(/^\* \*\*(.+?)[,.]?\*\*/gm)].map(([, title]) => title);

  expect(new Set([...safe, ...headings])).toEqual(new Set(SAFE_EDITS.map(({ title }) => title)));
});

describe('a marked difference', () => {
  const marked = SCENARIOS.filter(({ python, relayed }) => python !== undefined || typeof relayed === 'object');

  test.each(marked)('is a real one: $name', (scenario) => {
    const pick = ({ statuses, users, ref = scenario.ref, reports = scenario.reports }: Ending) => [
      statuses,
      users,
      ref,
      reports,
    ];

    for (const difference of [scenario.python, scenario.relayed].filter((one) => typeof one === 'object')) {
      expect(pick(difference)).not.toEqual(pick(scenario));
    }
  });

  test('is a row of docs/internals/differences.md, which has no others', () => {
    const rows = marked.map(({ name, guide, python, relayed }) => {
      const inRelay =
        relayed === undefined ? 'your function decides' : relayed === 'same' ? 'as in TypeScript' : relayed.guide;
      return `| ${name} | ${guide} | ${python?.guide ?? 'as in TypeScript'} | ${inRelay} |`;
    });

    expect(
      readPage('internals/differences.md')
        .split('## Outcomes')[1]
        ?.match(/^\| .*/gm)
        ?.slice(1),
    ).toEqual(rows);
  });
});
