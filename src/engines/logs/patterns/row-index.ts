/**
 * Finds the rows of all formats that may match a message, by its words: each row is filed under its longest word, and
 * looked at only for shapes that hold all of its words. So it does not matter how many formats there are.
 */
import { invariant } from '../../../kernel/invariant.ts';
import { type EventDetails, NO_DETAILS } from '../event.ts';
import type { FormatRow, LogFormat } from '../log-format.ts';
import { compilePattern, type Pattern } from './pattern.ts';

export interface IndexedRow {
  readonly system: string;
  readonly type: FormatRow[0];
  readonly pattern: Pattern;
  readonly unless: string | undefined;
  readonly isReason: boolean;
  readonly details: EventDetails;
  /** Place among the rows of its format. */
  readonly place: number;
}

export type RowIndex = ReadonlyMap<string, readonly IndexedRow[]>;

export function indexRows(formats: readonly LogFormat[]): RowIndex {
  const index = new Map<string, IndexedRow[]>();
  for (const { word, row } of formats.flatMap(compiled)) {
    const filed = index.get(word) ?? [];
    if (filed.length === 0) index.set(word, filed);
    filed.push(row);
  }
  return index;
}

interface FiledRow {
  readonly word: string;
  readonly row: IndexedRow;
}

/** Formats never change: a choice of them costs nothing more. */
const COMPILED = new WeakMap<LogFormat, readonly FiledRow[]>();

function compiled(format: LogFormat): readonly FiledRow[] {
  const known = COMPILED.get(format);
  if (known !== undefined) return known;
  const { id: system } = format;
  const rows = format.rows.map(([type, match, constants = {}], place): FiledRow => {
    const { unless, isReason = false, ...details } = constants;
    const pattern = compilePattern(match);
    const word = longest(pattern.words);
    invariant(word !== undefined, `the pattern ${match} of ${system} holds a whole word without digits`);
    return { word, row: { system, type, pattern, unless, isReason, details: { ...NO_DETAILS, ...details }, place } };
  });
  COMPILED.set(format, rows);
  return rows;
}

/** Rows whose words are all in `text`, in the order of their formats. */
export function rowsFor(index: RowIndex, text: string): readonly IndexedRow[] {
  const words = new Set(text.match(/[A-Za-z0-9_]+/g));
  const found: IndexedRow[] = [];
  for (const word of words) {
    for (const row of index.get(word) ?? []) if (row.pattern.words.every((each) => words.has(each))) found.push(row);
  }
  return found.sort((a, b) => a.place - b.place);
}

function longest(words: readonly string[]): string | undefined {
  return words.reduce<string | undefined>((best, word) => (word.length > (best?.length ?? 0) ? word : best), undefined);
}
