/**
 * A table with a header, as spreadsheets and databases export it: a row for each operation, or for each event. The
 * header is the first row that names what was done and when; a title above it is passed over. Cells hold JSON where
 * they look like it, and text otherwise.
 */
import { type Row, readRows, rowDefect, SEPARATORS } from '../../../kernel/delimited-text.ts';
import type { Value } from '../history.ts';
import type { SourceRecord } from './edn.ts';
import { readLines } from './lines.ts';
import { type Columns, columnsOf, type Names } from './names.ts';
import type { SourceNotes } from './source-event.ts';
import { excerpt, unreadable } from './source-failure.ts';

/** A title and notes may stand above the header. */
const HEADER_LINE_MAX = 20;

export interface Header {
  readonly separator: string;
  readonly columns: Columns;
  /** Of the lines that were looked at. */
  readonly index: number;
}

/** Undefined where no line is a header. */
export function headerIn(lines: readonly string[], names: Names): Header | undefined {
  for (const [index, text] of lines.slice(0, HEADER_LINE_MAX).entries()) {
    for (const separator of SEPARATORS) {
      const [row] = readRows([{ line: 1, text }], separator);
      if (row === undefined || row.cells.length < 3) continue;
      const columns = columnsOf(row.cells, names);
      const isNamed = columns.f !== undefined || columns.type !== undefined;
      const isTimed = columns.start !== undefined || columns.time !== undefined || columns.type !== undefined;
      if (isNamed && isTimed && columns.process !== undefined) return { separator, columns, index };
    }
  }
  return undefined;
}

export function* tableRecords(chunks: Iterable<string>, names: Names, notes: SourceNotes): Generator<SourceRecord> {
  const above: { line: number; text: string }[] = [];
  // A trailing tab separates an empty last cell, so only the carriage return goes.
  const lines = readLines(chunks, (line) => line.replace(/\r$/, ''))[Symbol.iterator]();
  let header: Header | undefined;
  for (let next = lines.next(); next.done !== true; next = lines.next()) {
    above.push(next.value);
    header = headerIn([next.value.text], names);
    if (header !== undefined || above.length > HEADER_LINE_MAX) break;
  }
  const last = above.at(-1);
  if (header === undefined || last === undefined) {
    return unreadable({ line: 1 }, 'no line names the columns', {
      expected: 'a header such as process,f,key,input,output,start_ns,end_ns',
      nextStep: 'add a header, or say what your columns are: map ["process=client","f=op","start_ms=begin"]',
    });
  }
  for (const { line, text } of above.slice(0, -1)) {
    if (text.trim() !== '') notes.remark({ line }, 'title', 'left out: it stands above the header');
  }
  const [{ cells: titles } = { cells: [] }] = readRows([last], header.separator);
  const rest = { [Symbol.iterator]: () => lines };
  for (const row of readRows(rest, header.separator)) yield { line: row.line, value: recordOf(row, titles, header) };
}

function recordOf(row: Row, titles: readonly string[], { separator, columns }: Header): Value {
  const { line, cells } = row;
  // A single cell, such as a footer, cannot shift a value; the operation reader reports it as skipped.
  const defect = cells.length === 1 && row.hasOpenQuote !== true ? undefined : rowDefect(row, titles);
  if (defect !== undefined) {
    const { message, ...details } = defect;
    unreadable({ line }, message, { received: excerpt(cells.join(separator)), ...details });
  }
  const times = new Set([columns.start, columns.end, columns.duration, columns.time].map((column) => column?.name));
  return Object.fromEntries(
    titles.flatMap((title, index) => {
      const cell = cells[index] ?? '';
      if (title === '' || cell === '') return [];
      return [[title, times.has(title) ? timeIn(cell) : valueIn(line, cell, separator)] as const];
    }),
  );
}

/**
 * Marks between thousands, where there is no doubt that they are. `1,500` may be 1.5 as well, and stays as it is: it is
 * refused.
 */
const GROUPED: readonly (readonly [RegExp, decimal: string])[] = [
  [/^\d{1,3}(?:[ \u00A0\u202F'’]\d{3})+(?:[.,]\d+)?$/, ','],
  [/^\d{1,3}(?:(?:,\d{3})+\.\d+|(?:,\d{3}){2,})$/, '.'],
  [/^\d{1,3}(?:(?:\.\d{3})+,\d+|(?:\.\d{3}){2,})$/, ','],
];

/** With a decimal point, and without marks between thousands. */
function timeIn(cell: string): Value {
  const grouped = GROUPED.find(([pattern]) => pattern.test(cell));
  if (grouped !== undefined) {
    const [, decimal] = grouped;
    const marked = decimal === ',' ? cell.replace(/,(?=\d+$)/, '!') : cell.replace(/\.(?=\d+$)/, '!');
    return marked.replaceAll(/[^\d!]/g, '').replace('!', '.');
  }
  return /^-?\d+,(?!\d{3}$)\d+$/.test(cell) ? cell.replace(',', '.') : cell;
}

/** `1,500`, and where commas are decimal also `1.500`. */
const MARKED = /^-?\d{1,3}(?:[,. \u00A0\u202F'’]\d{3})+(?:[.,]\d+)?$/;
const DECIMAL = /^-?\d+\.\d+$/;

function valueIn(line: number, cell: string, separator: string): Value {
  if (MARKED.test(cell) && (separator === ';' || !DECIMAL.test(cell))) {
    const digits = cell.replaceAll(/[^\d-]/g, '');
    return unreadable({ line }, 'a value may be one number with marks in it, or several', {
      received: JSON.stringify(cell),
      expected: `${digits}, or a list such as [${cell.split(/[^\d-]/).join(', ')}]`,
      nextStep: 'write numbers without marks between thousands: in a spreadsheet, format the cells as plain numbers',
    });
  }
  const plain = separator !== ',' && /^-?\d+,\d+$/.test(cell) ? cell.replace(',', '.') : cell;
  if (/^(?:null|nil|none)$/i.test(plain)) return null;
  if (/^(?:true|false)$/i.test(plain)) return plain.toLowerCase() === 'true';
  if (!/^(?:-?\d|[[{"])/.test(plain)) return plain;
  try {
    return JSON.parse(plain) as Value;
  } catch {
    return plain;
  }
}
