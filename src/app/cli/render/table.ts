/**
 * Tables whose cells wrap, so that they can hold sentences.
 */
import type { Page } from './page.ts';
import { padEnd, padStart, widthOf, wrapText } from './wrap.ts';

export interface Table {
  readonly head: readonly string[];
  readonly rows: readonly (readonly string[])[];
}

const GAP = '  ';
/** Minimum width of a wrapped column; narrower prose is unreadable. */
const WRAPPED_COLUMNS_MIN = 18;
/** Longer words are broken. */
const WORD_COLUMNS_MAX = 36;

/** Renders the table, or returns undefined if it does not fit the page width legibly. */
export function renderTable({ head, rows }: Table, page: Page): string[] | undefined {
  const natural = head.map((name, column) => Math.max(widthOf(name), ...rows.map((row) => widthOf(row[column] ?? ''))));
  const minWidths = head.map((_, column) =>
    Math.max(WRAPPED_COLUMNS_MIN, ...rows.map((row) => longestWord(row[column] ?? ''))),
  );
  const widths = fitWidths(natural, minWidths, page.columns - GAP.length * (head.length - 1));
  if (widths === undefined) return undefined;
  const numeric = head.map((_, column) => rows.every((row) => /^-?[\d.,]+(?:e[+-]?\d+)?$|^$/.test(row[column] ?? '')));
  const layOut = (cells: readonly string[]): string[] => layOutRow(cells, widths, numeric);
  const wrapped = widths.some((width, column) => width < (natural[column] ?? 0));
  const bodies = rows.map(layOut);
  return [
    ...layOut(head).map((line) => page.paint('label', line)),
    ...bodies.flatMap((lines, index) => (wrapped && index > 0 ? ['', ...lines] : lines)),
  ];
}

/** Shrinks the widest columns until the table fits, but never so far that words would break. */
function fitWidths(natural: readonly number[], minWidths: readonly number[], available: number): number[] | undefined {
  const widths = [...natural];
  let excess = widths.reduce((sum, width) => sum + width, 0) - available;
  while (excess > 0) {
    const spare = widths.map((width, column) => (width > (minWidths[column] ?? 0) ? width : 0));
    const widest = Math.max(...spare);
    if (widest === 0) return undefined;
    widths[spare.indexOf(widest)] = widest - 1;
    excess -= 1;
  }
  return widths;
}

function longestWord(text: string): number {
  return Math.max(...text.split(/\s/).map((word) => Math.min(WORD_COLUMNS_MAX, widthOf(word))));
}

function layOutRow(cells: readonly string[], widths: readonly number[], numeric: readonly boolean[]): string[] {
  const columns = widths.map((width, column) => wrapText(cells[column] ?? '', width));
  const height = Math.max(...columns.map((lines) => lines.length));
  return Array.from({ length: height }, (_, index) =>
    columns
      .map((lines, column) => (numeric[column] ? padStart : padEnd)(lines[index] ?? '', widths[column] ?? 0))
      .join(GAP)
      .trimEnd(),
  );
}
