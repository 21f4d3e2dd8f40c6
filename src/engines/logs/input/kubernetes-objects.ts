/** Reads the objects that kubectl and the API server write: lists or single ones, as JSON or YAML, also within a dump. */

import { parse } from 'yaml';
import { maskedStart } from '../../../kernel/credentials/mask.ts';
import { isObject } from '../../../kernel/defined.ts';
import type { JsonObject } from '../syntax/fields.ts';
import { JsonCursor } from './json-cursor.ts';
import { COMMENT_LINE, parseLeniently } from './lenient-json.ts';
import type { SignalSink } from './signals/entries.ts';
import { objectOf, stringOf } from './signals/json-values.ts';

const JSON_START = /^\{\s*"(?:apiVersion|kind|items|metadata)":/;
const JSON_MARKS = [/"apiVersion":\s*"[\w./]+"/, /"resourceVersion":|"items":/];
const YAML_START = /^(?:(?:---|#.*|)\s*\n)*apiVersion:\s+[\w./]+\s*(?:#.*)?\n/;
const YAML_MARK = /^(?:items| {2}resourceVersion):/m;

/** A manifest has no resource version, because no server has stored it. The events of an audit are a log. */
export function isKubernetesState(start: string): boolean {
  if (!JSON_START.test(start)) return YAML_START.test(start) && YAML_MARK.test(start);
  return JSON_MARKS.every((mark) => mark.test(start)) && !/"apiVersion":\s*"audit\./.test(start);
}

const POD_LOG = '==== START logs for container ';

export function hasPodLogs(chunks: Iterable<string>): boolean {
  for (const chunk of chunks) if (chunk.includes(POD_LOG)) return true;
  return false;
}

const OBJECT_LENGTH_MAX = 2 ** 24;

export function readKubernetesObjects(chunks: Iterable<string>, sink: SignalSink): void {
  const cursor = new JsonCursor(chunks);
  while (cursor.peek() !== '' && cursor.skipLine(COMMENT_LINE));
  (cursor.peek() === '{' ? readJson : readYaml)(cursor, sink);
}

function readJson(cursor: JsonCursor, sink: SignalSink): void {
  let isIntact = true;
  while (isIntact && cursor.peek() !== '') {
    if (cursor.peek() === '=') while (cursor.takeLine()?.includes('==== END logs for container ') === false);
    else if (cursor.peek() === '{') isIntact = readDocument(cursor, sink);
    else noteError(cursor.takeLine() ?? '', sink);
  }
  if (!isIntact) sink.gap(damageAt(cursor.line));
}

/** kubectl still prints a list if the server refuses some kinds. Returns false for any other line. */
function noteError(line: string, sink: SignalSink): boolean {
  const isError = /^(?:Error from server|error:)/.test(line);
  if (isError) sink.gap(`a part of its objects: ${maskedStart(line, 200)}`);
  return isError;
}

function damageAt(line: number): string {
  return `the part at line ${line}, which is cut off or invalid`;
}

/** Returns false if the document is cut off or invalid. */
function readDocument(cursor: JsonCursor, sink: SignalSink): boolean {
  const { line } = cursor;
  const members: Record<string, unknown> = Object.create(null);
  const take = (): unknown => {
    const text = cursor.take(OBJECT_LENGTH_MAX);
    return text === 'null' ? null : text && parseLeniently(text);
  };
  for (cursor.skip(); cursor.peek() !== '}';) {
    const key = take();
    if (typeof key !== 'string') return false;
    const isList = cursor.peek() === '[' && key === 'items';
    members[key] = isList ? [] : take();
    if (members[key] === undefined) return false;
    if (!isList) continue;
    for (cursor.skip(); cursor.peek() !== ']';) {
      const at = cursor.line;
      const item = take();
      if (item === undefined) return false;
      // The items of the server's own list have no kind.
      sink.object({ kind: stringOf(members.kind).replace(/List$/, ''), ...objectOf(item) }, at);
    }
    cursor.skip();
  }
  cursor.skip();
  addDocument(members, line, sink);
  return true;
}

function addDocument(document: JsonObject, line: number, sink: SignalSink): void {
  if (!('items' in document)) sink.object(document, line);
  else if (objectOf(document.metadata).continue) sink.gap('the further pages that the reply announces');
}

/** Each item is parsed alone, which gives its line and bounds the memory. */
function readYaml(cursor: JsonCursor, sink: SignalSink): void {
  let part = { line: cursor.line, lines: [] as string[] };
  const flush = (next: number): void => {
    const { line, lines } = part;
    part = { line: next, lines: [] };
    try {
      const value: unknown = parse(lines.join('\n'), { logLevel: 'error', uniqueKeys: false });
      if (Array.isArray(value)) sink.object(objectOf(value[0]), line);
      else if (isObject(value) && value.kind !== undefined && !/List$/.test(stringOf(value.kind)))
        sink.object(value, line);
    } catch {
      sink.gap(damageAt(line));
    }
  };
  let isInList = false;
  for (let line = cursor.line, text = cursor.takeLine(); text !== undefined; line++, text = cursor.takeLine()) {
    if (text.startsWith('```') || noteError(text, sink)) continue;
    if (text === '---' || (isInList && /^\S/.test(text))) flush(line);
    if (/^\w|^---$/.test(text)) isInList = text === 'items:';
    if (text !== '---') part.lines.push(text);
  }
  // kubectl writes the kind of a list after its items.
  if (isInList) sink.gap(damageAt(part.line));
  else flush(0);
}
