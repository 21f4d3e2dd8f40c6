/**
 * Adds a server to TOML settings, either as a new table at the end or in place of the existing table.
 *
 * The parser library drops comments, so the file is edited as text. A line that looks like a header starts a table only
 * if the text before it parses; inside a multi-line value, that text would be incomplete.
 */
import { parse, stringify, TomlError } from 'smol-toml';
import type { SettingsFormat } from './settings-format.ts';
import { failOnSyntaxError } from './syntax-error.ts';

/** By default the library rejects integers that a double cannot represent. */
const OPTIONS = { integersAsBigInt: 'asNeeded' } as const;

export const TOML_SETTINGS: SettingsFormat = {
  read: (text, file) => {
    try {
      return parse(text, OPTIONS);
    } catch (error) {
      if (!(error instanceof TomlError)) throw error;
      const lines = text.split('\n').slice(0, error.line - 1);
      const offset = lines.reduce((sum, line) => sum + line.length + 1, 0) + error.column - 1;
      // The rest of the library's message is a source snippet.
      const [, reason = error.message] = /: (.*)/.exec(error.message) ?? [];
      return failOnSyntaxError(file, 'TOML', text, offset, reason);
    }
  },
  withServer: (text, section, name, server) => {
    const lineEnd = text.includes('\r\n') ? '\r\n' : '\n';
    const table = stringify({ [section]: { [name]: server } }).replaceAll('\n', lineEnd);
    const old = extentOf(text, section, name);
    if (old !== undefined) return text.slice(0, old.start) + table + text.slice(old.end);
    const gap = text === '' || text.endsWith('\n') ? '' : lineEnd;
    return text + gap + (text.trim() === '' ? '' : lineEnd) + table;
  },
};

/** From the header of the server's table to the end of its last line; its subtables, such as `env`, belong to it. */
function extentOf(text: string, section: string, name: string): { start: number; end: number } | undefined {
  const headers = [...text.matchAll(/^[ \t]*\[.*$/gm)].filter(({ index }) => isValid(text.slice(0, index)));
  const isServerHeader = headers.map(([line]) => isHeaderOf(line, section, name));
  const first = isServerHeader.indexOf(true);
  const start = headers[first]?.index;
  if (start === undefined) return undefined;
  const next = headers.find((_, position) => position > first && isServerHeader[position] === false);
  // Blank lines and comments before the next table belong to that table.
  const table = text.slice(start, next?.index).replace(/(?:\n[ \t]*(?:#.*)?\r?)*$/, '\n');
  return { start, end: Math.min(text.length, start + table.length) };
}

function isHeaderOf(line: string, section: string, name: string): boolean {
  if (!isValid(line)) return false;
  const servers = parse(line)[section];
  return typeof servers === 'object' && name in servers;
}

function isValid(text: string): boolean {
  try {
    parse(text, OPTIONS);
    return true;
  } catch {
    return false;
  }
}
