/**
 * Maps the field names of a record, or the columns of a table, to canonical names, using common aliases and the user's
 * `map` entries such as `process=client`. A time's unit is the suffix of its name: `start_ms`, `endNs`, `latency (us)`.
 *
 * `map` also translates values: `read=lookup` maps a function, `failed=REJECTED` an outcome or reply, and `invoke=call`
 * an event type.
 */
import { fail } from '../../../kernel/failure.ts';
import type { Outcome, Value } from '../history.ts';
import { normalizeFunctionName } from '../interpretation/function-names.ts';
import type { EventType } from './source-event.ts';

/** The aliases of each canonical field, in order of precedence. */
const FIELD_ALIASES = {
  process: 'process client client-id worker worker-id thread thread-id process-id session pid'.split(' '),
  f: ['f', 'op', 'operation', 'action', 'command', 'method'],
  key: ['key', 'k', 'register'],
  input: ['input', 'argument', 'arguments', 'arg', 'args', 'request'],
  output: ['output', 'result', 'response', 'reply', 'returned'],
  value: ['value', 'val', 'v'],
  start: ['start', 'started', 'begin', 'began', 'call', 'invoke', 'invoked'],
  end: ['end', 'ended', 'finish', 'finished', 'complete', 'completed', 'return', 'stop'],
  duration: ['duration', 'latency', 'elapsed', 'took'],
  outcome: ['outcome', 'status', 'ok', 'success'],
  error: ['error', 'err', 'exception'],
  type: ['type', 'event', 'kind'],
  time: ['time', 'ts', 'timestamp', 't'],
  index: ['index'],
};

export type Field = keyof typeof FIELD_ALIASES;
export const FIELD_NAMES = Object.keys(FIELD_ALIASES) as readonly Field[];

export const NS_BY_UNIT: Readonly<Record<string, number>> = {
  ns: 1,
  nanos: 1,
  nanoseconds: 1,
  us: 1e3,
  µs: 1e3,
  micros: 1e3,
  microseconds: 1e3,
  ms: 1e6,
  millis: 1e6,
  milliseconds: 1e6,
  s: 1e9,
  sec: 1e9,
  secs: 1e9,
  seconds: 1e9,
};

export interface Column {
  readonly name: string;
  /** For a time column. Undefined if the name has no unit. */
  readonly nsPerUnit: number | undefined;
}

export type Columns = Readonly<Partial<Record<Field, Column>>>;

const OUTCOMES: Readonly<Record<string, Outcome>> = { ok: 'ok', failed: 'failed', open: 'open' };
export const TYPES: Readonly<Record<string, EventType>> = { invoke: 'invoke', ok: 'ok', fail: 'fail', info: 'info' };

/** The parsed `map` argument. */
export interface NameMap {
  readonly fields: ReadonlyMap<Field, Column>;
  /** These maps are keyed by the recorded value, as text. */
  readonly operations: ReadonlyMap<string, string>;
  readonly outcomes: ReadonlyMap<string, Outcome>;
  readonly types: ReadonlyMap<string, EventType>;
}

export const EMPTY_NAME_MAP: NameMap = {
  fields: new Map(),
  operations: new Map(),
  outcomes: new Map(),
  types: new Map(),
};

/** Parses entries of the form `canonical=recorded`, such as `process=client`. */
export function parseNameMap(entries: readonly string[]): NameMap {
  const fields = new Map<Field, Column>();
  const operations = new Map<string, string>();
  const outcomes = new Map<string, Outcome>();
  const types = new Map<string, EventType>();
  for (const entry of entries) {
    const at = entry.indexOf('=');
    const canonical = entry.slice(0, at).trim();
    const recorded = entry.slice(at + 1).trim();
    if (at < 1 || recorded === '') failOnEntry(entry);
    const { word, nsPerUnit } = withoutUnit(canonical);
    const outcome = Object.hasOwn(OUTCOMES, canonical) ? OUTCOMES[canonical] : undefined;
    const type = Object.hasOwn(TYPES, canonical) ? TYPES[canonical] : undefined;
    if (outcome !== undefined) outcomes.set(recorded, outcome);
    if (type !== undefined) types.set(recorded, type);
    if (outcome !== undefined || type !== undefined) continue;
    if (Object.hasOwn(FIELD_ALIASES, word)) {
      fields.set(word as Field, { name: recorded, nsPerUnit: nsPerUnit ?? withoutUnit(recorded).nsPerUnit });
    } else operations.set(recorded, canonical);
  }
  return { fields, operations, outcomes, types };
}

function failOnEntry(entry: string): never {
  return fail('input/invalid', {
    message: 'a map entry is not a pair of names',
    path: 'map',
    received: JSON.stringify(entry),
    expected: 'a canonical name, an equals sign and your name, such as process=client',
    nextStep: `use a field (${FIELD_NAMES.join(', ')}), an operation, an outcome or an event type as the canonical name`,
  });
}

/** Splits off the unit and time suffixes: `start_time_ms` is `start` in ms, and `clientId` is `client-id`. */
function withoutUnit(name: string): { readonly word: string; readonly nsPerUnit: number | undefined } {
  const parts = normalizeFunctionName(
    name
      .trim()
      .replaceAll(/[()[\]/.]+/g, ' ')
      .trim(),
  ).split('-');
  const unit = parts.length > 1 ? NS_BY_UNIT[parts.at(-1) ?? ''] : undefined;
  if (unit !== undefined) parts.pop();
  while (parts.length > 1 && ['time', 'at', 'ts', 'timestamp'].includes(parts.at(-1) ?? '')) parts.pop();
  return { word: parts.join('-'), nsPerUnit: unit };
}

const CACHE_SIZE_MAX = 1000;
/** Resolved columns by field list. The records of one source almost always have the same fields. */
const columnCache = new WeakMap<NameMap, Map<string, Columns>>();

/** Resolves recorded field names to canonical fields. */
export function columnsOf(names: readonly string[], nameMap: NameMap): Columns {
  const signature = names.join('\n');
  const cache = columnCache.get(nameMap) ?? new Map<string, Columns>();
  columnCache.set(nameMap, cache);
  const columns = cache.get(signature) ?? resolveColumns(names, nameMap);
  if (cache.size < CACHE_SIZE_MAX) cache.set(signature, columns);
  return columns;
}

function resolveColumns(names: readonly string[], { fields }: NameMap): Columns {
  const columns: Partial<Record<Field, Column>> = {};
  const words = names.map((name) => ({ name, ...withoutUnit(name) }));
  const taken = new Set<string>();
  for (const [field, mapped] of fields) {
    const name = names.includes(mapped.name)
      ? mapped.name
      : names.find((each) => each.toLowerCase() === mapped.name.toLowerCase());
    if (name === undefined) continue;
    columns[field] = { ...mapped, name };
    taken.add(name);
  }
  for (const field of FIELD_NAMES) {
    if (fields.has(field)) continue;
    for (const alias of FIELD_ALIASES[field]) {
      const match = words.find(({ word, name }) => word === alias && !taken.has(name));
      if (match === undefined) continue;
      columns[field] = { name: match.name, nsPerUnit: match.nsPerUnit };
      taken.add(match.name);
      break;
    }
  }
  return columns;
}

/** The canonical name of a recorded function. */
export function mapFunctionName(word: string, { operations }: NameMap): string {
  return operations.size === 0 ? word : (operations.get(word) ?? word);
}

export function valueText(value: Value): string {
  return typeof value === 'string' ? value : JSON.stringify(value);
}
