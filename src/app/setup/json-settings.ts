/**
 * Adds a server to settings in JSON, with or without comments, and leaves every other character where it is.
 *
 * The library only finds the places: its own `modify` reformats whole lines, and puts new members before the comment at
 * the end of a line.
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
import { failOnFault } from './text-fault.ts';

const INDENT = '  ';

/** `allowed` is what a host accepts besides JSON. */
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
      if (first !== undefined) failOnFault(file, 'JSON', text, first.offset, inWords(printParseErrorCode(first.error)));
      return value ?? {};
    },
    withServer,
  };
}

/** `CommaExpected` is "comma expected". */
function inWords(code: string): string {
  return code.replaceAll(/\B[A-Z]/g, ' $&').toLowerCase();
}

function withServer(text: string, section: string, name: string, server: Server): string {
  const root = parseTree(text, [], { allowTrailingComma: true, allowEmptyContent: true });
  if (root === undefined) {
    const end = lineEnd(text);
    const start = text === '' || text.endsWith('\n') ? text : text + end;
    return `${start}${laidOut({ [section]: { [name]: server } }, INDENT, end)}${end}`;
  }
  const servers = memberOf(root, section);
  if (servers === undefined) return withMember(text, root, section, { [name]: server });
  const present = memberOf(servers, name);
  if (present === undefined) return withMember(text, servers, name, server);
  const value = isOneLine(text) ? JSON.stringify(server) : laidOut(server, indentUnit(text), newLine(text, present));
  return text.slice(0, present.offset) + value + text.slice(endOf(present));
}

/** The value of a member; if there are several with that name, the last one counts, as in every parser. */
function memberOf({ children = [] }: Node, name: string): Node | undefined {
  return children.findLast(({ children: [key] = [] }) => key?.value === name)?.children?.[1];
}

/** Puts the member after the last one and the comments that follow it. */
function withMember(text: string, object: Node, key: string, value: object): string {
  const members = object.children ?? [];
  const first = members[0];
  const last = members.at(-1);
  const close = endOf(object) - 1;
  const lastEnd = last === undefined ? object.offset + 1 : endOf(last);
  const place = text.slice(0, close).trimEnd().length;
  const hasComma = stripComments(text.slice(lastEnd, close)).includes(',');
  const before = text.slice(0, lastEnd) + (last === undefined || hasComma ? '' : ',') + text.slice(lastEnd, place);
  if (isOneLine(first === undefined ? text.trim() : text.slice(object.offset, close))) {
    return `${before}${JSON.stringify(key)}:${JSON.stringify(value)}${text.slice(place)}`;
  }
  const unit = indentUnit(text);
  const outer = newLine(text, object);
  const inner = first !== undefined && startsItsLine(text, first) ? newLine(text, first) : outer + unit;
  const member = `${inner}${JSON.stringify(key)}: ${laidOut(value, unit, inner)}${hasComma ? ',' : ''}`;
  const rest = text.slice(place);
  return before + member + (/^\s*\n/.test(rest) ? rest : outer + rest.trimStart());
}

/** An empty file has no style to keep. */
function isOneLine(text: string): boolean {
  return !text.includes('\n') && !/^\{\s*\}?$/.test(text);
}

function laidOut(value: object, unit: string, newLineText: string): string {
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
