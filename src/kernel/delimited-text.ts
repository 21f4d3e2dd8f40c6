/**
 * Parses delimited text (RFC 4180) with any common spreadsheet separator: comma, semicolon, tab or pipe. Quoted cells
 * may contain separators and line breaks. Blank rows are skipped.
 */

import { plural } from './format.ts';

export interface Row {
  /** The 1-based line on which the row starts. */
  readonly line: number;
  readonly cells: readonly string[];
  /** The last cell has an unterminated quote and therefore contains the rest of the input. */
  readonly hasOpenQuote?: true;
}

export const SEPARATORS = [',', ';', '\t', '|'] as const;

export function* readRows(
  lines: Iterable<{ readonly line: number; readonly text: string }>,
  separator: string,
): Generator<Row> {
  let cells: string[] = [];
  let quoted: string | undefined;
  let startLine = 0;
  for (const { line, text } of lines) {
    if (quoted === undefined) startLine = line;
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
    const row: Row = { line: startLine, cells };
    if (cells.some((cell) => cell !== '')) yield row;
    cells = [];
  }
  // An unterminated quote extends to the end of the input.
  if (quoted !== undefined) yield { line: startLine, cells: [...cells, quoted], hasOpenQuote: true };
}

/**
 * Explains why a row's cells cannot be matched to the header columns; undefined if they can. A missing or extra cell
 * would shift every later value into the wrong column. Empty cells beyond the header count as trailing separators.
 */
export function rowDefect({ cells, hasOpenQuote }: Row, header: readonly string[]): RowDefect | undefined {
  if (hasOpenQuote === true) {
    const nextStep = 'close the quote, and double any quote inside a cell';
    return { message: 'unterminated quote', expected: 'a closing quote', nextStep };
  }
  const columns = header.findLastIndex((title) => title !== '') + 1;
  const isLong = cells.slice(header.length).some((cell) => cell !== '');
  if (!isLong && cells.length >= columns) return undefined;
  return {
    message: `the row has ${plural(cells.length, 'cell')}, but the header has ${columns}`,
    expected: `${columns} cells`,
    nextStep: isLong ? 'quote cells that contain the separator' : 'keep the separator of every empty cell',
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
