/**
 * What the members of a record, or the columns of a table, are called: ours, the usual other names, and what the user
 * says in `map`, such as `process=client`. The unit of a time stands at the end of its name: `start_ms`, `endNs`,
 * `latency (us)`.
 *
 * `map` also says what words of the recording mean: `read=lookup` an operation, `failed=REJECTED` an outcome or a
 * reply, `invoke=call` an event.
 */
import { fail } from '../../../kernel/failure.ts';
import type { Outcome, Value } from '../history.ts';
import { plainWord } from '../meaning/words.ts';
import type { EventType } from './source-event.ts';

/** Ours, each with other names that it usually has; the first that is there counts. */
const MEMBERS = {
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

export type Member = keyof typeof MEMBERS;
export const MEMBER_NAMES = Object.keys(MEMBERS) as readonly Member[];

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
  /** Of a time; undefined where the name does not say it. */
  readonly nsPerUnit: number | undefined;
}

export type Columns = Readonly<Partial<Record<Member, Column>>>;

const OUTCOMES: Readonly<Record<string, Outcome>> = { ok: 'ok', failed: 'failed', open: 'open' };
export const TYPES: Readonly<Record<string, EventType>> = { invoke: 'invoke', ok: 'ok', fail: 'fail', info: 'info' };

/** What the user says about the names and words of a recording. */
export interface Names {
  readonly members: ReadonlyMap<Member, Column>;
  /** By the word of the recording, as it is shown. */
  readonly operations: ReadonlyMap<string, string>;
  readonly outcomes: ReadonlyMap<string, Outcome>;
  readonly types: ReadonlyMap<string, EventType>;
}

export const NO_NAMES: Names = { members: new Map(), operations: new Map(), outcomes: new Map(), types: new Map() };

/** From entries such as `process=client`: ours first, then the recording's. */
export function namesOf(entries: readonly string[]): Names {
  const members = new Map<Member, Column>();
  const operations = new Map<string, string>();
  const outcomes = new Map<string, Outcome>();
  const types = new Map<string, EventType>();
  for (const entry of entries) {
    const at = entry.indexOf('=');
    const ours = entry.slice(0, at).trim();
    const theirs = entry.slice(at + 1).trim();
    if (at < 1 || theirs === '') failOnEntry(entry);
    const { word, nsPerUnit } = withoutUnit(ours);
    const outcome = Object.hasOwn(OUTCOMES, ours) ? OUTCOMES[ours] : undefined;
    const type = Object.hasOwn(TYPES, ours) ? TYPES[ours] : undefined;
    if (outcome !== undefined) outcomes.set(theirs, outcome);
    if (type !== undefined) types.set(theirs, type);
    if (outcome !== undefined || type !== undefined) continue;
    if (Object.hasOwn(MEMBERS, word)) {
      members.set(word as Member, { name: theirs, nsPerUnit: nsPerUnit ?? withoutUnit(theirs).nsPerUnit });
    } else operations.set(theirs, ours);
  }
  return { members, operations, outcomes, types };
}

function failOnEntry(entry: string): never {
  return fail('input/invalid', {
    message: 'an entry of map is not a pair of names',
    path: 'map',
    received: JSON.stringify(entry),
    expected: 'our name, an equals sign and yours, such as process=client',
    nextStep: `our names are ${MEMBER_NAMES.join(', ')}; or an operation, an outcome or a type of event`,
  });
}

/** `start_time_ms` is a start in ms, `clientId` a client. */
function withoutUnit(name: string): { readonly word: string; readonly nsPerUnit: number | undefined } {
  const parts = plainWord(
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

const KNOWN_MAX = 1000;
/** Of the names that were seen: records of one source nearly always have the same. */
const known = new WeakMap<Names, Map<string, Columns>>();

/** Which name is which. */
export function columnsOf(names: readonly string[], ours: Names): Columns {
  const signature = names.join('\n');
  const seen = known.get(ours) ?? new Map<string, Columns>();
  known.set(ours, seen);
  const columns = seen.get(signature) ?? foundColumns(names, ours);
  if (seen.size < KNOWN_MAX) seen.set(signature, columns);
  return columns;
}

function foundColumns(names: readonly string[], { members }: Names): Columns {
  const columns: Partial<Record<Member, Column>> = {};
  const words = names.map((name) => ({ name, ...withoutUnit(name) }));
  const taken = new Set([...members.values()].map(({ name }) => name));
  for (const member of MEMBER_NAMES) {
    const given = members.get(member);
    if (given !== undefined) {
      if (names.includes(given.name)) columns[member] = given;
      continue;
    }
    for (const usual of MEMBERS[member]) {
      const found = words.find(({ word, name }) => word === usual && !taken.has(name));
      if (found === undefined) continue;
      columns[member] = { name: found.name, nsPerUnit: found.nsPerUnit };
      taken.add(found.name);
      break;
    }
  }
  return columns;
}

/** An operation's word in ours. */
export function operationNamed(word: string, { operations }: Names): string {
  return operations.size === 0 ? word : (operations.get(word) ?? word);
}

export function shownWord(value: Value): string {
  return typeof value === 'string' ? value : JSON.stringify(value);
}
