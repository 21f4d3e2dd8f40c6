/**
 * The keys in a file: one a line, a JSON list, or the column of a table that its header calls key. Quotes around all of
 * them and blanks at the ends are the file's, not the keys'.
 */

import { type Row, readRows, rowDefect, SEPARATORS } from '../../kernel/delimited-text.ts';
import { fail, renderReceived } from '../../kernel/failure.ts';

export interface KeysInFile {
  readonly keys: readonly string[];
  /** What was left out or chosen, as a sentence. */
  readonly assumption?: string;
}

const HEADER_LINE_MAX = 20;
const KEY_TITLE = /^(?:partition|row|sharding|shard)?[ _-]?keys?$/i;

export function keysInText(given: readonly string[]): KeysInFile {
  // Pasted from a page or a chat, with the lines that mark code there.
  const lines = /^\s*```/.test(given[0] ?? '') ? given.filter((line) => !/^\s*```/.test(line)) : given;
  const [first = ''] = lines;
  if (/^\s*\[/.test(first)) {
    const list = listIn(lines.join('\n'));
    if (list !== undefined) return { keys: list, assumption: 'The file is read as a JSON list of keys.' };
  }
  const header = headerIn(lines);
  if (header !== undefined) return keysInTable(lines, header);
  const trimmed = lines.map((line) => line.trim()).filter((line) => line !== '');
  if (!trimmed.every((line) => /^"(?:[^"]|"")*"$/.test(line))) return { keys: trimmed };
  const keys = trimmed.map((line) => line.slice(1, -1).replaceAll('""', '"'));
  return { keys, assumption: 'The quotes around each line are not part of the keys.' };
}

interface Header {
  readonly index: number;
  readonly separator: string;
  readonly column: number;
  readonly titles: readonly string[];
}

/** Titles and notes may stand above a header; a single word there is a key. */
function headerIn(lines: readonly string[]): Header | undefined {
  for (const [index, text] of lines.slice(0, HEADER_LINE_MAX).entries()) {
    for (const separator of SEPARATORS) {
      const [{ cells } = { cells: [] }] = readRows([{ line: 1, text }], separator);
      const column = cells.findIndex((title) => KEY_TITLE.test(title));
      if (column < 0 || (index > 0 && cells.length < 2)) continue;
      return { index, separator, column, titles: cells };
    }
  }
  return undefined;
}

function keysInTable(lines: readonly string[], { index, separator, column, titles }: Header): KeysInFile {
  const rows = lines.slice(index + 1).map((text, row) => ({ line: row + 1, text }));
  const keys = [...readRows(rows, separator)].map((row) => keyOf(row, titles, column));
  const above = index === 0 ? 'the header is none' : 'neither the header nor what stands above it is one';
  return {
    keys: keys.filter((key) => key !== ''),
    assumption: `The keys are those of the column ${titles[column]}; ${above}.`,
  };
}

function keyOf(row: Row, titles: readonly string[], column: number): string {
  // A missing cell cannot shift the first column.
  const defect = rowDefect(row, column === 0 ? titles.slice(0, row.cells.length) : titles);
  if (defect === undefined) return row.cells[column] ?? '';
  const message = `in row ${row.line} below the header of the key file, ${defect.message}`;
  return fail('input/invalid', { ...defect, message, path: 'path', received: renderReceived(row.cells) });
}

/** Undefined where the text is no list of texts and numbers. */
function listIn(text: string): string[] | undefined {
  try {
    const list: unknown = JSON.parse(text);
    const isOfKeys = Array.isArray(list) && list.every((key) => typeof key === 'string' || typeof key === 'number');
    return isOfKeys ? list.map(String) : undefined;
  } catch {
    return undefined;
  }
}
