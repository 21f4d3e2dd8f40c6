/**
 * Finds JSON documents in text, including the dialect of the MongoDB shells: bare keys, single quotes and constructors
 * such as `ISODate("…")`. A truncated document yields the part before the cut.
 *
 * `JSON.parse` cannot do this, and it would round etcd's 64-bit member ids. All scalars are returned as strings.
 */
import { isClientMessage } from './noise.ts';

export type JsonValue = string | readonly JsonValue[] | JsonObject;
export interface JsonObject {
  readonly [key: string]: JsonValue | undefined;
}

export interface JsonDocument {
  readonly value: JsonValue;
  /** Line indices, from 0. */
  readonly firstLine: number;
  readonly lastLine: number;
  readonly isComplete: boolean;
}

/** A paste often starts at a key of `rs.status()`, without the opening brace. */
const START = /^\s*(?:\{|\[\s*(?:\{|$)|(?<key>["']?(?:set|members)["']?\s*:\s*["'[]))/;
const TOKEN = /\s*("(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|[{}[\](),:]|[^\s{}[\](),:"']+|["'])/y;
const DEPTH_MAX = 64;
const CLOSING: Readonly<Record<string, string>> = { '{': '}', '[': ']', '(': ')' };

export function jsonDocuments(lines: readonly string[]): JsonDocument[] {
  const documents: JsonDocument[] = [];
  for (let firstLine = 0; firstLine < lines.length; firstLine++) {
    const start = START.exec(lines[firstLine] as string);
    if (start === null || isClientMessage(lines[firstLine] as string)) continue;
    const parser = new Parser(lines, firstLine);
    const value = start.groups?.key === undefined ? parser.value(0) : parser.object(0);
    const { lastLine, isBroken } = parser;
    documents.push({ value: value ?? '', firstLine, lastLine, isComplete: !isBroken });
    // The line that broke a document may start the next one.
    firstLine = Math.max(firstLine, isBroken ? parser.line - 1 : lastLine);
  }
  return documents;
}

class Parser {
  isBroken = false;
  line: number;
  /** The line of the last complete value. */
  lastLine: number;
  #column = 0;
  #next: string | undefined;
  readonly #lines: readonly string[];

  constructor(lines: readonly string[], line: number) {
    this.#lines = lines;
    this.line = line;
    this.lastLine = line;
  }

  value(depth: number): JsonValue | undefined {
    const token = this.#take();
    if (token === undefined || depth > DEPTH_MAX || /^[\]}),:"']$/.test(token)) return this.#break();
    if (token === '{') return this.object(depth);
    if (token === '[') return this.#list(token, depth);
    if (token === 'new') return this.value(depth + 1);
    this.lastLine = this.line;
    if (/^["']/.test(token)) return token.slice(1, -1);
    return this.#peek() === '(' ? (this.#list(this.#take() ?? '', depth)[0] ?? '') : token;
  }

  object(depth: number): JsonObject {
    const entries: [string, JsonValue][] = [];
    this.#items('}', () => {
      const key = (this.#take() ?? '').replace(/^["'](.*)["']$/, '$1');
      const value = this.#take() === ':' ? this.value(depth + 1) : this.#break();
      if (value !== undefined) entries.push([key, value]);
    });
    return Object.fromEntries(entries);
  }

  #list(opening: string, depth: number): JsonValue[] {
    const items: JsonValue[] = [];
    this.#items(CLOSING[opening] ?? '', () => {
      const value = this.value(depth + 1);
      if (value !== undefined) items.push(value);
    });
    return items;
  }

  #items(closing: string, readItem: () => void): void {
    while (!this.isBroken && this.#peek() !== closing) {
      readItem();
      if (this.isBroken) return;
      if (this.#peek() === ',') this.#take();
      else if (this.#peek() !== closing) this.#break();
    }
    if (this.isBroken) return;
    this.#take();
    this.lastLine = this.line;
  }

  #break(): undefined {
    this.isBroken = true;
    return undefined;
  }

  #take(): string | undefined {
    const token = this.#peek();
    this.#next = undefined;
    return token;
  }

  #peek(): string | undefined {
    while (this.#next === undefined && this.line < this.#lines.length) {
      const text = this.#lines[this.line] as string;
      TOKEN.lastIndex = this.#column === 0 && isClientMessage(text) ? text.length : this.#column;
      this.#next = TOKEN.exec(text)?.[1];
      this.#column = TOKEN.lastIndex;
      if (this.#next === undefined) this.line++;
    }
    return this.#next;
  }
}

/** The value at a path of keys. */
export function valueAt(value: JsonValue | undefined, ...path: readonly string[]): JsonValue | undefined {
  return path.reduce(
    (parent, key) =>
      typeof parent === 'object' && Object.hasOwn(parent, key) ? (parent as JsonObject)[key] : undefined,
    value,
  );
}

/** The scalar at a path of keys. Unwraps extended JSON, such as `{"$date": "…"}`. */
export function textAt(value: JsonValue | undefined, ...path: readonly string[]): string | undefined {
  const found = valueAt(value, ...path);
  if (typeof found !== 'object') return found;
  const [key] = Object.keys(found);
  return key?.startsWith('$') === true ? textAt(found, key) : undefined;
}

export function listAt(value: JsonValue | undefined, ...path: readonly string[]): readonly JsonValue[] {
  const found = valueAt(value, ...path);
  return Array.isArray(found) ? (found as readonly JsonValue[]) : [];
}
