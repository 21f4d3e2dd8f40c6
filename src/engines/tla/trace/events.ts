/** The events of a trace, and the parser for logs with one JSON object per line. */
import { fail } from '../../../kernel/failure.ts';
import { type Clock, exactClock } from './clocks.ts';
import { TextPool } from './text-pool.ts';

export type Logged = null | boolean | number | string | readonly Logged[] | LoggedFields;
export interface LoggedFields {
  readonly [key: string]: Logged;
}

/** One logged step. It needs an action, a state, or both. */
export interface TraceEvent {
  /** The position that messages report. */
  readonly line: number;
  /** Without an action, the event matches any step, including a stuttering step. */
  readonly action?: string | undefined;
  /** A prefix of the action's arguments, or any of them by name or path. */
  readonly args?: readonly Logged[] | LoggedFields;
  /** Values after the step, by variable or path, e.g. "term[n1]". */
  readonly state?: LoggedFields;
  /** A timestamp or a vector clock, which orders the events of different logs. */
  readonly clock?: Clock | undefined;
  /** The step may not have happened, so the event also matches a stuttering step. */
  readonly isOptional?: boolean;
  /** Top-level fields that are not part of the format. */
  readonly extra?: LoggedFields | undefined;
  /** Set for a long line, whose `args` and `state` are not kept. Returns the event with them. */
  readonly reparse?: () => TraceEvent;
}

/** The events of one process, or of the whole system, in order. */
export interface TraceLog {
  readonly name: string;
  readonly events: readonly TraceEvent[];
}

export const EXAMPLE_LINE = '{"action": "Vote", "args": ["n1"], "state": {"term[n1]": 2}}';
const RECEIVED_MAX = 200;
export const FIELDS = ['action', 'args', 'state', 'clock'] as const;
/** Longer lines are kept as text, which takes less memory than their values. */
const PARSED_LENGTH_MAX = 1024;

export function parseLog(name: string, chunks: Iterable<string>): TraceLog {
  const events: TraceEvent[] = [];
  const pool = new TextPool();
  let line = 0;
  const add = (source: string, isUnterminated: boolean): void => {
    line += 1;
    if (source.trim() === '') return;
    const event = parseEvent(name, line, source, isUnterminated);
    events.push(source.length > PARSED_LENGTH_MAX ? lazyEvent(name, event, pool.split(source)) : event);
  };
  let rest = '';
  for (const chunk of chunks) {
    const sources = chunk.split('\n');
    sources[0] = rest + sources[0];
    rest = sources.pop() ?? '';
    for (const source of sources) add(source, false);
  }
  add(rest, true);
  return { name, events };
}

function parseEvent(name: string, line: number, source: string, isUnterminated: boolean): TraceEvent {
  const fields = parseLine(name, line, source, isUnterminated);
  if (!isObject(fields)) return failOnLine(name, line, 'the line is not a JSON object', source);
  const event = eventOf(name, line, source, fields);
  const extra = Object.entries(fields).filter(([key]) => isExtra(key));
  return extra.length === 0 ? event : { ...event, extra: Object.fromEntries(extra) };
}

function isExtra(key: string): boolean {
  return !(FIELDS as readonly string[]).includes(key);
}

function lazyEvent(name: string, { line, action, clock, extra }: TraceEvent, pieces: readonly string[]): TraceEvent {
  return { line, action, clock, extra, reparse: () => parseEvent(name, line, pieces.join(''), false) };
}

/**
 * Parses a line of a log that also has other output, and adds its unknown fields to `ignored`. Undefined unless the line
 * is a JSON object with an action, or a state object.
 */
export function parseStepLine(
  name: string,
  line: number,
  source: string,
  ignored: Set<string>,
): TraceEvent | undefined {
  if (!/^\s*\{/.test(source) || !/"(?:action|state)"\s*:/.test(source)) return undefined;
  const fields = parseLine(name, line, source, false);
  if (!isObject(fields) || (fields.action === undefined && !isObject(fields.state))) return undefined;
  for (const key of Object.keys(fields)) if (isExtra(key)) ignored.add(key);
  return eventOf(name, line, source, fields);
}

function eventOf(name: string, line: number, source: string, { action, args, state, clock }: LoggedFields): TraceEvent {
  const reject = (problem: string): never => failOnLine(name, line, problem, source);
  if (action !== undefined && typeof action !== 'string') reject('"action" is not a string');
  if (args !== undefined && !isObject(args) && !Array.isArray(args)) reject('"args" is not an array or an object');
  if (state !== undefined && !isObject(state)) reject('"state" is not an object');
  if (clock !== undefined && !(isObject(clock) ? Object.values(clock) : [clock]).every(Number.isFinite))
    reject('"clock" is not a number or an object of numbers');
  return { line, action, args, state, clock: exactClock(clock as Clock | undefined, source) } as TraceEvent;
}

function parseLine(name: string, line: number, source: string, isUnterminated: boolean): Logged {
  try {
    return JSON.parse(source) as Logged;
  } catch {
    const isTruncated = isUnterminated && source.trimStart().startsWith('{');
    return fail('input/unparsable', {
      message: `${name}, line ${line}: ${isTruncated ? 'the log ends in the middle of a line' : 'the line is not JSON'}`,
      path: 'trace',
      received: source.slice(0, RECEIVED_MAX),
      expected: `one JSON object per line, e.g. ${EXAMPLE_LINE}`,
      nextStep: isTruncated
        ? 'Remove the incomplete line, or flush the log before the program exits.'
        : 'Correct or remove the line.',
    });
  }
}

export function failOnLine(
  name: string,
  line: number,
  problem: string,
  received: string,
  expected = `e.g. ${EXAMPLE_LINE}`,
  nextStep = 'Correct the line, or the code that logs it.',
): never {
  return fail('input/invalid', {
    message: `${name}, line ${line}: ${problem}`,
    path: 'trace',
    received: received.slice(0, RECEIVED_MAX),
    expected,
    nextStep,
  });
}

export function isObject(value: unknown): value is LoggedFields {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Rejects logs that mix timestamps and vector clocks, because the order of their events would be lost. */
export function requireComparableClocks(logs: readonly TraceLog[]): void {
  if (logs.length < 2) return;
  let first: { readonly kind: string; readonly position: string } | undefined;
  for (const { name, events } of logs)
    for (const { clock, line } of events) {
      if (clock === undefined) continue;
      const kind = typeof clock === 'object' ? 'a vector clock' : 'a timestamp';
      first ??= { kind, position: `${name}, line ${line}` };
      if (kind === first.kind) continue;
      const problem = `${kind} cannot be compared with ${first.kind} (${first.position})`;
      failOnLine(name, line, problem, JSON.stringify(clock), first.kind, 'Log one kind of clock in all processes.');
    }
}
