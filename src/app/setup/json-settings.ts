/**
 * Adds a server to JSON or JSONC settings, preserving every other character.
 *
 * The parser library is used only to find offsets: its `modify` reformats whole lines and inserts new properties before
 * a trailing comment.
 */
import {
  type Node,
  type ParseError,
  type ParseOptions,
  parse,
  parseTree,
  printParseErrorCode,
  stripComments,
} from 'jsonc-parser';
import type { Server, SettingsFormat } from './settings-format.ts';
import { failOnSyntaxError } from './syntax-error.ts';

const INDENT = '  ';

/** `allowed` lists the JSON extensions that the host accepts. */
export function jsonSettings(allowed: { comments: boolean; trailingCommas: boolean }): SettingsFormat {
  const options: ParseOptions = {
    disallowComments: !allowed.comments,
    allowTrailingComma: allowed.trailingCommas,
    allowEmptyContent: true,
  };
  return {
    read: (text, file) => {
      const errors: ParseError[] = [];
      const value: unknown = parse(text, errors, options);
      const [first] = errors;
      if (first !== undefined)
        failOnSyntaxError(file, 'JSON', text, first.offset, humanizeErrorCode(printParseErrorCode(first.error)));
      return value ?? {};
    },
    withServer,
  };
}

/** Converts `CommaExpected` to "comma expected". */
function humanizeErrorCode(code: string): string {
  return code.replaceAll(/\B[A-Z]/g, ' $&').toLowerCase();
}

function withServer(text: string, section: string, name: string, server: Server): string {
  const root = parseTree(text, [], { allowTrailingComma: true, allowEmptyContent: true });
  if (root === undefined) {
    const end = lineEnd(text);
    const start = text === '' || text.endsWith('\n') ? text : text + end;
    return `${start}${formatJson({ [section]: { [name]: server } }, INDENT, end)}${end}`;
  }
  const servers = findProperty(root, section);
  if (servers === undefined) return insertProperty(text, root, section, { [name]: server });
  const existing = findProperty(servers, name);
  if (existing === undefined) return insertProperty(text, servers, name, server);
  const value = isOneLine(text)
    ? JSON.stringify(server)
    : formatJson(server, indentUnit(text), newLine(text, existing));
  return text.slice(0, existing.offset) + value + text.slice(endOf(existing));
}

/** The value of a property. For duplicate keys the last one wins, as in every parser. */
function findProperty({ children = [] }: Node, name: string): Node | undefined {
  return children.findLast(({ children: [key] = [] }) => key?.value === name)?.children?.[1];
}

/** Inserts a property after the last existing property and its trailing comments. */
function insertProperty(text: string, object: Node, key: string, value: object): string {
  const properties = object.children ?? [];
  const first = properties[0];
  const last = properties.at(-1);
  const close = endOf(object) - 1;
  const lastEnd = last === undefined ? object.offset + 1 : endOf(last);
  const insertAt = text.slice(0, close).trimEnd().length;
  const hasComma = stripComments(text.slice(lastEnd, close)).includes(',');
  const before = text.slice(0, lastEnd) + (last === undefined || hasComma ? '' : ',') + text.slice(lastEnd, insertAt);
  if (isOneLine(first === undefined ? text.trim() : text.slice(object.offset, close))) {
    return `${before}${JSON.stringify(key)}:${JSON.stringify(value)}${text.slice(insertAt)}`;
  }
  const unit = indentUnit(text);
  const outer = newLine(text, object);
  const inner = first !== undefined && startsItsLine(text, first) ? newLine(text, first) : outer + unit;
  const property = `${inner}${JSON.stringify(key)}: ${formatJson(value, unit, inner)}${hasComma ? ',' : ''}`;
  const rest = text.slice(insertAt);
  return before + property + (/^\s*\n/.test(rest) ? rest : outer + rest.trimStart());
}

/** An empty file has no style to keep. */
function isOneLine(text: string): boolean {
  return !text.includes('\n') && !/^\{\s*\}?$/.test(text);
}

function formatJson(value: object, unit: string, newLineText: string): string {
  return JSON.stringify(value, null, unit).replaceAll('\n', newLineText);
}

/** A line break, and the indentation of the line on which the node begins. */
function newLine(text: string, { offset }: Node): string {
  const start = text.lastIndexOf('\n', offset - 1) + 1;
  return lineEnd(text) + (/^[ \t]*/.exec(text.slice(start, offset))?.[0] ?? '');
}

function startsItsLine(text: string, { offset }: Node): boolean {
  return /(?:^|\n)[ \t]*$/.test(text.slice(0, offset));
}

function indentUnit(text: string): string {
  return /^([ \t]+)"/m.exec(text)?.[1] ?? INDENT;
}

function lineEnd(text: string): string {
  return text.includes('\r\n') ? '\r\n' : '\n';
}

function endOf({ offset, length }: Node): number {
  return offset + length;
}
