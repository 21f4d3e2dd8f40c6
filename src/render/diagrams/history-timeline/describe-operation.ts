/** Formats operations as short bar labels, full tooltips and search fields. */
import { capitalize } from '../../../kernel/format.ts';
import { formatThousands, formatTime } from '../../../kernel/format-time.ts';
import { isPlainObject } from '../../../kernel/javascript-values.ts';
import { oneLine } from '../describe-event.ts';
import type { DiagramOperation } from '../history-data.ts';
import type { VisibleHistory } from './selection.ts';

const READS = /^(?:r|read|get|load)$/;
const MICRO_OPS_MAX = 40;

/** `read 2`, `write 4`, `cas 2 → 1`, `append 3`, `r(x) = 1 · w(y, 2)`. */
export function describeOperation(operation: DiagramOperation): string {
  const { f, input, output, outcome } = operation;
  if (f === 'txn')
    return microOpsOf(operation)
      .map((micro) => describeMicroOp(micro, outcome === 'ok'))
      .join(' · ');
  if (f === 'cas' && Array.isArray(input) && input.length === 2)
    return `cas ${formatValue(input[0])} → ${formatValue(input[1])}`;
  if (input === null) {
    if (output === null && !(READS.test(f) && outcome === 'ok')) return f;
    return `${f} ${formatValue(output)}`;
  }
  const call = `${f} ${formatValue(input)}`;
  return output === null || JSON.stringify(output) === JSON.stringify(input)
    ? call
    : `${call} → ${formatValue(output)}`;
}

/** A bar has no room for the field names of a request, so it shows only the values: `transfer alice bob 29`. */
export function operationLabel(operation: DiagramOperation): string {
  const { f, input, output } = operation;
  if (!isPlainObject(input)) return describeOperation(operation);
  const results = output === null ? [] : fieldValues(output);
  return [f, ...fieldValues(input), ...(results.length > 0 ? ['→', ...results] : [])].join(' ');
}

/** The full description of an operation, one fact per line. */
export function operationDetails(
  operation: DiagramOperation,
  { processes, startNs }: Pick<VisibleHistory, 'processes' | 'startNs'>,
): string {
  const { process, key, outcome, invokedLine, completedLine, invokedNs, completedNs } = operation;
  const at = (ns: number | undefined, line: number | undefined): string => {
    const moment = formatMoment(ns, line, startNs);
    return moment === '' ? '' : ` at ${moment}`;
  };
  const end = at(completedNs, completedLine);
  const ends = {
    ok: `completed${end}`,
    failed: `failed${end}: it had no effect`,
    open: 'never completed: it may take effect at any later time, or never',
  };
  return [
    `process ${processes[process] ?? process}: ${oneLine(describeOperation(operation))}`,
    ...(isKeyed(key) ? [`key ${oneLine(formatValue(key), 80)}`] : []),
    `invoked${at(invokedNs, invokedLine)}`,
    ends[outcome],
  ].join('\n');
}

/** Capitalizes and adds a period. Checkers omit both so that their text can be embedded in other sentences. */
export function fullSentence(text: string): string {
  return `${capitalize(text)}${/[.!?…]$/.test(text) ? '' : '.'}`;
}

/** For example, `12.4 ms, line 86`. Unknown parts are omitted. */
export function formatMoment(ns: number | undefined, line: number | undefined, startNs: number): string {
  const time = ns === undefined ? [] : [formatElapsed(ns - startNs)];
  return [...time, ...(line === undefined ? [] : [`line ${formatThousands(line)}`])].join(', ');
}

/** Milliseconds would round short times to zero. */
function formatElapsed(ns: number): string {
  if (ns === 0 || Math.abs(ns) >= 100_000) return ns === 0 ? '0' : formatTime(ns / 1000);
  return Math.abs(ns) < 1000 ? `${Math.round(ns)} ns` : `${Math.round(ns) / 1000} µs`;
}

/** The text that a search matches against: `|process:0|f:write|key:x|value:1|`. */
export function searchFields(
  { process, f, key, input, output }: DiagramOperation,
  processes: readonly string[],
): string {
  const microOps = f === 'txn' ? microOpsOf({ input, output }).slice(0, MICRO_OPS_MAX) : [];
  const keys = f === 'txn' ? microOps.map(([, name]) => name) : [key];
  const values = f === 'txn' ? microOps.map(([, , value]) => value) : [input, output];
  const fields: (readonly [name: string, value: unknown])[] = [
    ['process', processes[process] ?? process],
    ['f', f],
    ...keys.map((each) => ['key', each] as const),
    ...values.flat().map((each) => ['value', each] as const),
  ];
  const texts = fields
    .filter(([, value]) => isKeyed(value))
    .map(([name, value]) => `${name}:${oneLine(formatValue(value), 60).toLowerCase()}`);
  return `|${texts.join('|')}|`;
}

export function isKeyed(key: unknown): boolean {
  return key !== undefined && key !== null;
}

/** Strings are unquoted unless that would be ambiguous. */
export function formatValue(value: unknown): string {
  if (typeof value === 'string' && /^[^\s"]+$/.test(value)) return value;
  return JSON.stringify(value) ?? '';
}

function fieldValues(value: unknown): string[] {
  return isPlainObject(value) ? Object.values(value).flatMap(fieldValues) : [formatValue(value)];
}

function microOpsOf({ input, output }: Pick<DiagramOperation, 'input' | 'output'>): readonly (readonly unknown[])[] {
  const microOps = output ?? input;
  return Array.isArray(microOps) ? microOps.filter((micro): micro is readonly unknown[] => Array.isArray(micro)) : [];
}

/** A read in a transaction that did not succeed has no known result. */
function describeMicroOp([f, key, value]: readonly unknown[], isOk: boolean): string {
  if (f !== 'r') return `${formatValue(f)}(${formatValue(key)}, ${formatValue(value)})`;
  return `r(${formatValue(key)}) = ${value === null && !isOk ? '?' : formatValue(value)}`;
}
