/**
 * Tables as text (RFC 4180), with any of the separators that spreadsheets write: comma, semicolon, tab or bar. Cells
 * may be quoted and then hold separators and line ends. Rows without any text are left out.
 */

import { plural } from './format.ts';

export interface Row {
  /** Of its beginning, from 1. */
  readonly line: number;
  readonly cells: readonly string[];
  /** The last cell opens a quote that is never closed, and so holds the rest of the text. */
  readonly hasOpenQuote?: true;
}

export const SEPARATORS = [',', ';', '\t', '|'] as const;

export function* readRows(
  lines: Iterable<{ readonly line: number; readonly text: string }>,
  separator: string,
): Generator<Row> {
  let cells: string[] = [];
  let quoted: string | undefined;
  let first = 0;
  for (const { line, text } of lines) {
    if (quoted === undefined) first = line;
    else quoted += '\n';
    let at = 0;
    for (;;) {
      if (quoted === undefined && text[at] === '"') {
        quoted = '';
        at++;
      }
      if (quoted !== undefined) {
        const { cell, next, isClosed } = quotedPart(text, at);
        quoted += cell;
        if (!isClosed) break;
        const end = endOfCell(text, next, separator);
        cells.push(quoted + text.slice(next, end).trim());
        quoted = undefined;
        at = end;
      } else {
        const end = endOfCell(text, at, separator);
        cells.push(text.slice(at, end).trim());
        at = end;
      }
      if (at >= text.length) break;
      at++;
    }
    if (quoted !== undefined) continue;
    const row: Row = { line: first, cells };
    if (cells.some((cell) => cell !== '')) yield row;
    cells = [];
  }
  // A quote that is never closed ends with the text.
  if (quoted !== undefined) yield { line: first, cells: [...cells, quoted], hasOpenQuote: true };
}

/**
 * Why the cells of a row cannot be matched to the columns of its header, or undefined if they can. A missing or extra
 * cell shifts every later value into the wrong column. Empty cells beyond the header are only a trailing separator.
 */
export function rowDefect({ cells, hasOpenQuote }: Row, titles: readonly string[]): RowDefect | undefined {
  if (hasOpenQuote === true) {
    const nextStep = 'close the quote, and double any quote inside a cell';
    return { message: 'a quote is never closed', expected: 'a closing quote', nextStep };
  }
  const columns = titles.findLastIndex((title) => title !== '') + 1;
  const isLong = cells.slice(titles.length).some((cell) => cell !== '');
  if (!isLong && cells.length >= columns) return undefined;
  return {
    message: `the row has ${plural(cells.length, 'cell')}, but the header ${columns}`,
    expected: `${columns} cells`,
    nextStep: isLong ? 'put quotes around cells that hold the separator' : 'keep the separator of every empty cell',
  };
}

interface RowDefect {
  readonly message: string;
  readonly expected: string;
  readonly nextStep: string;
}

function endOfCell(text: string, from: number, separator: string): number {
  const end = text.indexOf(separator, from);
  return end < 0 ? text.length : end;
}

function quotedPart(text: string, from: number) {
  let cell = '';
  for (let at = from; ; ) {
    const quote = text.indexOf('"', at);
    if (quote < 0) return { cell: cell + text.slice(at), next: text.length, isClosed: false };
    cell += text.slice(at, quote);
    if (text[quote + 1] !== '"') return { cell, next: quote + 1, isClosed: true };
    cell += '"';
    at = quote + 2;
  }
}
