/** Renders figures as Markdown tables or JSON. */
import type { Figure, Row } from './figure';
import { markdownTable } from './table';

/** The environment of a run. */
export interface Setting {
  readonly node: string;
  readonly runs: number;
  readonly processor: string;
}

export function renderFigures(figures: readonly Figure[], { node, runs, processor }: Setting): string {
  const tables = figures.map(({ name, unit, how, rows }) =>
    [
      `### ${name}`,
      '',
      `${how}.`,
      '',
      markdownTable(
        ['', unit, 'ratio'],
        withRatios(rows).map(({ subject, value, ratio }) => [
          subject,
          formatNumber(value),
          ratio === undefined ? '–' : `${formatNumber(ratio)}×`,
        ]),
      ),
    ].join('\n'),
  );
  return [
    `Node.js ${node}, ${processor}. Timings are medians of ${runs} runs. Ratios are relative to the first row.`,
    ...tables,
  ].join('\n\n');
}

export function toJson(figures: readonly Figure[], setting: Setting): string {
  return `${JSON.stringify({ ...setting, figures: figures.map((figure) => ({ ...figure, rows: withRatios(figure.rows) })) }, undefined, 2)}\n`;
}

function withRatios(rows: readonly Row[]): readonly (Row & { readonly ratio: number | undefined })[] {
  const own = rows[0]?.value;
  return rows.map((row, index) => ({
    ...row,
    ratio: index === 0 || !own || row.value === undefined ? undefined : row.value / own,
  }));
}

/** Formats a number with at least three significant digits, and with thousands separators. */
function formatNumber(value: number | undefined): string {
  if (value === undefined) return '–';
  return value.toLocaleString(
    'en-US',
    Math.abs(value) >= 100 ? { maximumFractionDigits: 0 } : { maximumSignificantDigits: 3 },
  );
}
