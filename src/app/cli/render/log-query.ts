/** Renders the result of a log query with one row per line, template or SQL row. Rows are not wrapped, so they can be piped. */
import type { LogReport } from '../../../../tools/interpret-logs/schema.ts';
import type { Page } from './page.ts';
import type { Section } from './screen.ts';
import { withoutControls, wrapText } from './wrap.ts';

/** A query returns none of the fields of a diagnosis. */
type QueryResult = Pick<LogReport, 'summary' | 'lines' | 'templates' | 'columns' | 'rows'> &
  Partial<Pick<LogReport, 'next_steps'>>;

export function logQuerySections(result: QueryResult, page: Page): Section[] {
  const { summary, lines = [], templates = [], next_steps: steps = [] } = result;
  const labels = lines.map(({ at, node }) => withoutControls(node === undefined ? at : `${node} ${at}`));
  const labelWidth = Math.max(0, ...labels.map((label) => label.length));
  const countWidth = Math.max(0, ...templates.map(({ count }) => String(count).length));
  const rows = [
    ...renderTable(result, page),
    ...lines.map(({ time, excerpt }, index) => {
      const label = page.paint('label', (labels[index] ?? '').padEnd(labelWidth));
      return `${time === undefined ? '' : `${page.paint('faint', time)} `}${label}  ${excerpt}`;
    }),
    ...templates.flatMap(({ template, count, first, last, nodes, at }) => {
      const times = [first, last].filter((time) => time !== undefined).join(' to ');
      const details = withoutControls([times, nodes.join(', '), `first at ${at}`].filter(Boolean).join('; '));
      return [
        `${String(count).padStart(countWidth)}  ${template}`,
        `${' '.repeat(countWidth)}  ${page.paint('faint', details)}`,
      ];
    }),
  ];
  const prose = (text: string): string[] => wrapText(withoutControls(text), page.columns);
  return [prose(summary), rows, steps.flatMap(prose)]
    .filter((section) => section.length > 0)
    .map((section) => ({ lines: section, isPinned: true }));
}

/** Aligning a column to a longer cell would push the others off the screen. */
const PADDED_WIDTH_MAX = 60;

function renderTable({ columns, rows = [] }: QueryResult, page: Page): string[] {
  if (columns === undefined || rows.length === 0) return [];
  const table = [columns, ...rows].map((row) =>
    row.map((cell) => withoutControls(String(cell ?? 'NULL').replaceAll('\n', String.raw`\n`))),
  );
  const widths = columns.map((_, index) =>
    Math.min(PADDED_WIDTH_MAX, Math.max(...table.map((row) => row[index]?.length ?? 0))),
  );
  const [heading = '', ...lines] = table.map((row) =>
    row
      .map((cell, index) => cell.padEnd(widths[index] ?? 0))
      .join('  ')
      .trimEnd(),
  );
  return [page.paint('label', heading), ...lines];
}
