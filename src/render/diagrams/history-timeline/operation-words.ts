/**
 * Operations in words: short on their bars, whole when the pointer rests on them, and as fields that a search finds.
 */
import { grouped, timeText } from '../../../kernel/time-text.ts';
import type { DrawnOperation } from '../drawn-history.ts';
import { oneLine } from '../event-words.ts';
import type { ShownHistory } from './selection.ts';

const READS = /^(?:r|read|get|load)$/;
const MICROS_MAX = 40;

/** `read 2`, `write 4`, `cas 2 → 1`, `append 3`, `r(x) = 1 · w(y, 2)`. */
export function operationWords(operation: DrawnOperation): string {
  const { f, input, output, outcome } = operation;
  if (f === 'txn') return microsOf(operation).map(microWords).join(' · ');
  if (f === 'cas' && Array.isArray(input) && input.length === 2)
    return `cas ${valueWords(input[0])} → ${valueWords(input[1])}`;
  if (input === null) {
    if (output === null && !(READS.test(f) && outcome === 'ok')) return f;
    return `${f} ${valueWords(output)}`;
  }
  const given = `${f} ${valueWords(input)}`;
  return output === null || JSON.stringify(output) === JSON.stringify(input)
    ? given
    : `${given} → ${valueWords(output)}`;
}

/** All that is known of it, a fact a line. */
export function operationFacts(
  operation: DrawnOperation,
  { processes, startNs }: Pick<ShownHistory, 'processes' | 'startNs'>,
): string {
  const { process, key, outcome, invokedLine, completedLine, invokedNs, completedNs } = operation;
  const at = (ns: number | undefined, line: number | undefined): string => {
    const words = momentWords(ns, line, startNs);
    return words === '' ? '' : ` at ${words}`;
  };
  const end = at(completedNs, completedLine);
  const ends = {
    ok: `completed${end}`,
    failed: `failed${end}: it had no effect`,
    open: 'never completed: it may take effect at any later time, or never',
  };
  return [
    `process ${processes[process] ?? process}: ${oneLine(operationWords(operation))}`,
    ...(isKeyed(key) ? [`key ${oneLine(valueWords(key), 80)}`] : []),
    `invoked${at(invokedNs, invokedLine)}`,
    ends[outcome],
  ].join('\n');
}

/** Checkers say their sentences without a capital and a full stop, for these may stand within others. */
export function fullSentence(text: string): string {
  return `${text.slice(0, 1).toUpperCase()}${text.slice(1)}${/[.!?…]$/.test(text) ? '' : '.'}`;
}

/** `12.4 ms, line 86`, as far as it is known. */
export function momentWords(ns: number | undefined, line: number | undefined, startNs: number): string {
  const time = ns === undefined ? [] : [timeText((ns - startNs) / 1000)];
  return [...time, ...(line === undefined ? [] : [`line ${grouped(line)}`])].join(', ');
}

/** What a search compares with: `|process:0|f:write|key:x|value:1|`. */
export function searchFields({ process, f, key, input, output }: DrawnOperation, processes: readonly string[]): string {
  const micros = f === 'txn' ? microsOf({ input, output }).slice(0, MICROS_MAX) : [];
  const keys = f === 'txn' ? micros.map(([, name]) => name) : [key];
  const values = f === 'txn' ? micros.map(([, , value]) => value) : [input, output];
  const fields: (readonly [name: string, value: unknown])[] = [
    ['process', processes[process] ?? process],
    ['f', f],
    ...keys.map((each) => ['key', each] as const),
    ...values.flat().map((each) => ['value', each] as const),
  ];
  const texts = fields
    .filter(([, value]) => isKeyed(value))
    .map(([name, value]) => `${name}:${oneLine(valueWords(value), 60).toLowerCase()}`);
  return `|${texts.join('|')}|`;
}

export function isKeyed(key: unknown): boolean {
  return key !== undefined && key !== null;
}

/** Texts stand for themselves unless that could mislead. */
export function valueWords(value: unknown): string {
  if (typeof value === 'string' && /^[^\s"]+$/.test(value)) return value;
  return JSON.stringify(value) ?? '';
}

function microsOf({ input, output }: Pick<DrawnOperation, 'input' | 'output'>): readonly (readonly unknown[])[] {
  const micros = output ?? input;
  return Array.isArray(micros) ? micros.filter((micro): micro is readonly unknown[] => Array.isArray(micro)) : [];
}

function microWords([f, key, value]: readonly unknown[]): string {
  if (f !== 'r') return `${valueWords(f)}(${valueWords(key)}, ${valueWords(value)})`;
  return `r(${valueWords(key)}) = ${value === null ? '?' : valueWords(value)}`;
}
