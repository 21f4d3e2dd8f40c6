/**
 * Finds the entries of a JSON document, at any depth, without holding the document in memory:
 *
 * - lists of objects, as in `{"events": […]}`, `{"hits": {"hits": […]}}` and OTLP's `resourceLogs`;
 * - lists of `[time, line]` pairs (Loki), and of rows below their `columns` (Azure);
 * - whole logs by name, as strings or lists of strings: `{"cart": "…", "payment": ""}`.
 *
 * An entry inherits the fields of the groups around it, such as the labels of its stream or its resource.
 */

import { isCredentialName, mayNameSection } from '../../../kernel/credentials/names.ts';
import { SECRET_MASK } from '../../../kernel/credentials/secret-mask.ts';
import { isObject } from '../../../kernel/defined.ts';
import { isLine } from '../syntax/envelope.ts';
import { candidatesOf, KEY_FIELD } from '../syntax/field-names.ts';
import { readTimeValue } from '../syntax/field-time.ts';
import { flatten, type JsonObject, nest } from '../syntax/fields.ts';
import { type AssignedRoles, findRoles, type RoleKeys } from '../syntax/roles.ts';
import { emptyTimestamp } from '../syntax/timestamp.ts';
import { JsonCursor } from './json-cursor.ts';
import { COMMENT_LINE, parseLeniently } from './lenient-json.ts';
import { withPlainValues } from './plain-values.ts';
import { Reply } from './reply.ts';

export interface FileEntry {
  /** The line of the file on which the entry begins. */
  readonly line: number;
  readonly object: JsonObject;
  /** The entry is a whole line of the file. */
  readonly isJsonLine?: boolean;
}

/** Reports the line at which a document is cut off or invalid. */
export type OnDamage = (line: number) => void;

/** A longer object is a group of entries, and is read in parts. */
const ENTRY_LENGTH_MAX = 2 ** 20;
const STRING_LENGTH_MAX = 2 ** 28;
const DEPTH_MAX = 20;
const TIME = emptyTimestamp();

interface Scope {
  readonly inherited: JsonObject;
  /** The keys that lead here, without those that only say "list of entries". */
  readonly names: readonly string[];
  readonly depth: number;
  readonly isElement: boolean;
  readonly isOtlp?: boolean | undefined;
  /** The key of this value, or of its list. */
  readonly key?: string;
  /** Outside of any list, a field describes the reply. */
  readonly isInList: boolean;
  /** The names of the cells of a list that is an entry. */
  readonly columns?: readonly string[] | undefined;
}

const GENERIC_KEY =
  /^(?:(?:resource|scope|instrumentationLibrary)?logs?|(?:log)?_?(?:events|records|entries|lines|messages)|results?|hits|data|items|values?|rows|tables|streams|batches|content|text|output|stdout|stderr)$/i;

export function documentEntries(
  chunks: Iterable<string>,
  roles: AssignedRoles | undefined,
  onDamage: OnDamage,
  reply = new Reply(),
): Iterable<FileEntry> {
  return new DocumentReader(roles, onDamage, reply).readAll(new JsonCursor(chunks));
}

const OTLP_START = /\{\s*"resourceLogs"\s*:/y;
/** An exporter writes the labels of a group before its entries. */
const OTLP_GROUP = /\{\s*"(?:resourceLogs|resource|scope|logRecords)"\s*:/y;

/** `kubectl cluster-info dump` writes lists of objects, and then the log of each container. */
const OBJECT_LIST = /\{\s*"kind":\s*"\w+List",\s*"apiVersion":\s*"(?!audit)/y;
const POD_LOG = /==== START logs for container /y;

function* podLogEntries(cursor: JsonCursor): Generator<FileEntry> {
  const [, container, pod] = /container (\S+) of pod \S+\/(\S+)/.exec(cursor.takeLine() ?? '') ?? [];
  for (;;) {
    const { line } = cursor;
    const [text, end] = cursor.takeLine()?.split('==== END logs for container ') ?? ['', ''];
    if (text) yield { line, object: { kubernetes: { pod_name: pod, container_name: container }, line: text } };
    if (end !== undefined) return;
  }
}

/** OTLP may mix spans and samples with logs. */
function isSignalKey(key: string): boolean {
  return key === 'resourceSpans' || key === 'resourceMetrics';
}

class DocumentReader {
  private readonly roles: AssignedRoles | undefined;
  private readonly onDamage: OnDamage;
  private readonly reply: Reply;
  private lastKeys: RoleKeys = {};
  private isDamaged = false;

  constructor(roles: AssignedRoles | undefined, onDamage: OnDamage, reply: Reply) {
    this.reply = reply;
    this.roles = roles;
    this.onDamage = onDamage;
  }

  /** A file may hold several documents, such as the pages of a result. */
  *readAll(cursor: JsonCursor): Generator<FileEntry> {
    while (!this.isDamaged && cursor.peek() !== '') {
      const scope = { inherited: {}, names: [], depth: 0, isElement: false, isInList: false };
      this.reply.startPage();
      if (cursor.peek() === '[') yield* this.readList(cursor, scope);
      else if (cursor.startsWith(OBJECT_LIST)) this.skipObjects(cursor);
      else if (cursor.peek() === '{') yield* this.readObject(cursor, scope);
      else if (cursor.startsWith(POD_LOG)) yield* podLogEntries(cursor);
      else if (!cursor.skipLine(COMMENT_LINE)) this.damage(cursor);
    }
  }

  /** The reader of Kubernetes' state has them. */
  private skipObjects(cursor: JsonCursor): void {
    if (cursor.take(STRING_LENGTH_MAX) === undefined) this.damage(cursor);
  }

  /** Nothing after this point can be read. */
  private damage({ line }: JsonCursor): undefined {
    if (!this.isDamaged) this.onDamage(line);
    this.isDamaged = true;
    return undefined;
  }

  /** An invalid value is reported and skipped. */
  private parse(cursor: JsonCursor, text = cursor.take(STRING_LENGTH_MAX)): unknown {
    if (text === undefined) return this.damage(cursor);
    const value = parseLeniently(text);
    if (value === undefined && text !== 'null' && !/^-?(?:NaN|Infinity)$/.test(text)) this.onDamage(cursor.line);
    return /[vV]alue"/.test(text) ? withPlainValues(value) : value;
  }

  private hasNext(cursor: JsonCursor, closing: string, { depth }: Scope): boolean {
    const next = cursor.peek();
    if (next === closing) cursor.skip();
    else if (next === '' || depth > DEPTH_MAX) this.damage(cursor);
    return next !== closing && !this.isDamaged;
  }

  private *readObject(cursor: JsonCursor, scope: Scope): Generator<FileEntry> {
    const { line } = cursor;
    // Parsing a group only to find that it is one would parse its entries once for each level.
    const isOtlp = scope.isOtlp === true || (scope.depth === 0 && cursor.startsWith(OTLP_START));
    if (isOtlp && scope.key !== 'logRecords' && cursor.startsWith(OTLP_GROUP))
      return yield* this.readMembers(cursor, { ...scope, isOtlp });
    const text = cursor.take(ENTRY_LENGTH_MAX);
    if (text === undefined) return yield* this.readMembers(cursor, scope);
    const object = this.parse(cursor, text);
    if (!isObject(object) || Object.keys(object).some(isSignalKey)) return;
    const isJsonLine = scope.depth === 0 && cursor.line === line;
    if ((isOtlp && scope.key === 'logRecords') || this.isEntry(object, scope, isJsonLine))
      return yield isJsonLine ? { line, object, isJsonLine } : entryOf(line, object, scope);
    const members = new JsonCursor([text], line);
    members.peek();
    // The labels of a group may follow its entries.
    yield* this.readMembers(members, { ...scope, inherited: { ...scope.inherited, ...sharedFields(object, scope) } });
  }

  private isEntry(object: JsonObject, { isElement, depth }: Scope, isJsonLine: boolean): boolean {
    // Most entries have both roles at their top level, in the keys of the previous one, which is cheaper to test.
    const { time: timeKey = '', message: messageKey = '' } = this.lastKeys;
    if (typeof object[messageKey] === 'string' && readTimeValue(object[timeKey], TIME)) return true;
    this.lastKeys = findRoles(new Map(Object.entries(object)));
    if (this.lastKeys.time !== undefined && this.lastKeys.message !== undefined) return true;
    const fields = flatten(object);
    const { time, message } = findRoles(fields, this.roles);
    if (time !== undefined && (message !== undefined || isObject(object.jsonPayload))) return true;
    const holdsEntries = (value: unknown): boolean =>
      isWholeLog(value) || (Array.isArray(value) && value.some((each) => this.mayBeEntry(each)));
    if ([...fields.values()].some(holdsEntries)) return false;
    const hasRole = time !== undefined || message !== undefined;
    if (isElement) return hasRole || depth === 1;
    // A line of a collector may have its text in a field of any name.
    return (
      isJsonLine &&
      (hasRole || [...fields.values()].filter((each) => typeof each === 'string' && isLine(each)).length < 2)
    );
  }

  private mayBeEntry(value: unknown): boolean {
    if (typeof value === 'string') return isLine(value);
    if (!isObject(value)) return Array.isArray(value);
    const fields = flatten(value);
    return (
      findRoles(fields, this.roles).time !== undefined ||
      [...fields.values()].some((each) => Array.isArray(each) && each.some((inner) => this.mayBeEntry(inner)))
    );
  }

  private *readMembers(cursor: JsonCursor, scope: Scope): Generator<FileEntry> {
    let { inherited, columns } = scope;
    let logs = 0;
    /** These are logs only next to other logs: an empty list, or a single line without a timestamp. */
    const doubtful: FileEntry[] = [];
    cursor.skip();
    while (this.hasNext(cursor, '}', scope)) {
      const key = String(this.parse(cursor));
      const names = GENERIC_KEY.test(key) ? scope.names : [...scope.names, key];
      const inner = {
        inherited,
        names,
        columns,
        depth: scope.depth + 1,
        isElement: false,
        isInList: scope.isInList,
        isOtlp: scope.isOtlp,
        key,
      };
      const next = cursor.peek();
      if (isSignalKey(key) && cursor.take(STRING_LENGTH_MAX) !== undefined) continue;
      const { line } = cursor;
      const isGroup = next === '[' ? key !== 'columns' : next === '{' && !describesGroup(key);
      let isEmpty = true;
      if (isGroup) {
        for (const entry of next === '[' ? this.readList(cursor, inner) : this.readObject(cursor, inner)) {
          isEmpty = false;
          yield entry;
        }
        if (isEmpty && next === '[') doubtful.push(entryOf(line, { line: '' }, inner));
        else if (!isEmpty && names !== scope.names) logs++;
        continue;
      }
      const value = this.parse(cursor);
      if (!scope.isInList) this.reply.note([...scope.names, key].join('.'), value);
      if (key === 'columns' && Array.isArray(value))
        columns = value.map((each) => String(isObject(each) ? each.name : each));
      else if (typeof value === 'string' && (value.includes('\n') || isLine(value))) {
        yield* linesOf(line, value, inner);
        logs += Number(names !== scope.names);
      } else if (typeof value === 'string' && /^$|\s/.test(value)) doubtful.push(...linesOf(line, value, inner));
      else inherited = { ...inherited, ...sharedFields({ [key]: value }, scope) };
    }
    if (logs > 0) yield* doubtful;
  }

  private *readList(cursor: JsonCursor, outer: Scope): Generator<FileEntry> {
    const scope = { ...outer, depth: outer.depth + 1, isElement: true, isInList: true };
    let previous: unknown;
    cursor.skip();
    while (this.hasNext(cursor, ']', scope)) {
      const { line } = cursor;
      if (cursor.peek() === '{') {
        yield* this.readObject(cursor, scope);
        continue;
      }
      const value = this.parse(cursor);
      if (typeof value === 'string') yield* linesOf(line, value, scope, previous);
      else if (isObject(value)) yield entryOf(line, value, scope);
      else if (Array.isArray(value) && value.some(isObject) && value.every(isObject))
        for (const object of value) yield entryOf(line, object, scope);
      else if (Array.isArray(value)) yield entryOf(line, objectOfCells(value, scope.columns), scope);
      previous = value;
    }
  }
}

/** Without columns, a list is a time, a line and optional metadata, as in Loki. */
function objectOfCells(
  cells: readonly unknown[],
  columns = ['timestamp', 'line', 'metadata'] as readonly string[],
): JsonObject {
  const [name, value] = cells;
  // A pair such as `["password", "…"]` keeps its name, by which its value is masked.
  if (columns[0] === 'timestamp' && typeof name === 'string' && isCredentialName(name)) return nest([[name, value]]);
  return nest(cells.map((cell, index) => [columns[index] ?? String(index + 1), cell]));
}

function describesGroup(key: string): boolean {
  return /^(?:resource|scope|stream|labels)$/.test(key);
}

/** Only the fields of a group in a list describe its entries. The others describe the response, unless they name a source. */
function sharedFields(group: JsonObject, { isElement }: Scope): JsonObject {
  const isShared = ([key, value]: readonly [string, unknown]): boolean => {
    if (Array.isArray(value) || isWholeLog(value) || value === '') return false;
    const roles = candidatesOf(key).map(({ role }) => role);
    if (roles.some((role) => role === 'source' || role === 'service' || role === 'container')) return true;
    return isElement && describesGroup(key.split('.')[0] as string) && !roles.includes('time');
  };
  return nest([...flatten(group)].filter(isShared));
}

function isWholeLog(value: unknown): boolean {
  return typeof value === 'string' && value.includes('\n') && value.split('\n', 50).filter(isLine).length > 1;
}

/** A string loses the keys above it and the flag before it when it becomes a line, so they must mask it here. */
function* linesOf(line: number, text: string, scope: Scope, previous?: unknown): Generator<FileEntry> {
  const isFlag = typeof previous === 'string' && /^--?[\w.-]+$/.test(previous);
  const names = (isFlag ? [...scope.names, previous] : scope.names).filter(isCredentialName);
  for (const each of text.replace(/\r?\n$/, '').split(/\r?\n/)) {
    const isSecret =
      names.some((name) => !mayNameSection(name) || /^(?:[A-Z]\w+ )?\S+$/.test(each)) && each !== '' && !isLine(each);
    yield entryOf(line, { line: isSecret ? SECRET_MASK : each }, scope);
  }
}

function entryOf(line: number, object: JsonObject, { inherited, names }: Scope): FileEntry {
  const context = names.length === 0 ? inherited : { [KEY_FIELD]: names.join('/'), ...inherited };
  return { line, object: Object.keys(context).length === 0 ? object : Object.assign({}, context, object) };
}
