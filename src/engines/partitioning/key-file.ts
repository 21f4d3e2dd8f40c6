/**
 * Parses a key file: one key per line, a JSON array, or a table with a "key" column. Surrounding whitespace is
 * stripped, and so are quotes if every line has them.
 */

import { type Row, readRows, rowDefect, SEPARATORS } from '../../kernel/delimited-text.ts';
import { fail, renderReceived } from '../../kernel/failure.ts';

export interface ParsedKeys {
  readonly keys: readonly string[];
  /** A sentence that explains how the file was interpreted. */
  readonly assumption?: string;
}

const HEADER_LINE_MAX = 20;
const KEY_TITLE = /^(?:partition|row|sharding|shard)?[ _-]?keys?$/i;

export function parseKeyFile(input: readonly string[]): ParsedKeys {
  // Strip Markdown code fences from pasted text.
  const lines = /^\s*```/.test(input[0] ?? '') ? input.filter((line) => !/^\s*```/.test(line)) : input;
  const [first = ''] = lines;
  if (/^\s*\[/.test(first)) {
    const list = parseJsonList(lines.join('\n'));
    if (list !== undefined) return { keys: list, assumption: 'The file is read as a JSON list of keys.' };
  }
  const header = findHeader(lines);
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

/** Titles and notes may precede the header. A lone "key" below the first line is a key, not a header. */
function findHeader(lines: readonly string[]): Header | undefined {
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

function keysInTable(lines: readonly string[], { index, separator, column, titles }: Header): ParsedKeys {
  const rows = lines.slice(index + 1).map((text, row) => ({ line: row + 1, text }));
  const keys = [...readRows(rows, separator)].map((row) => keyOf(row, titles, column));
  const skipped = index === 0 ? 'the header is skipped' : 'the header and the lines above it are skipped';
  return {
    keys: keys.filter((key) => key !== ''),
    assumption: `Keys are read from the column ${titles[column]}, and ${skipped}.`,
  };
}

function keyOf(row: Row, titles: readonly string[], column: number): string {
  // A missing cell cannot shift the first column.
  const defect = rowDefect(row, column === 0 ? titles.slice(0, row.cells.length) : titles);
  if (defect === undefined) return row.cells[column] ?? '';
  const message = `in row ${row.line} below the header of the key file, ${defect.message}`;
  return fail('input/invalid', { ...defect, message, path: 'path', received: renderReceived(row.cells) });
}

/** Returns undefined unless the text is a JSON array of strings and numbers. */
function parseJsonList(text: string): string[] | undefined {
  try {
    const list: unknown = JSON.parse(text);
    const isKeyList = Array.isArray(list) && list.every((key) => typeof key === 'string' || typeof key === 'number');
    return isKeyList ? list.map(String) : undefined;
  } catch {
    return undefined;
  }
}
