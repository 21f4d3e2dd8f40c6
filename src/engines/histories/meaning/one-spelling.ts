/**
 * One spelling for numbers: many stores return text, so 1 is written and "1" is read. Where a recording has both, a
 * text that is a number is that number, in keys as in values, and a remark says so.
 */
import type { Operation, Remark, Value } from '../history.ts';

const NUMERAL = /^-?(?:0|[1-9]\d{0,14})(?:\.\d{1,10})?$/;

type Part = 'key' | 'value';

export interface Spelling {
  readonly read: (operation: Operation) => Operation;
  readonly remarks: readonly Remark[];
}

/** Undefined where there is nothing to do. */
export function oneSpelling(operations: readonly Operation[]): Spelling | undefined {
  const lines = { key: { number: 0, text: 0 }, value: { number: 0, text: 0 } };
  const look = (part: Part, value: Value | undefined, line: number): void => {
    if (typeof value === 'number') lines[part].number ||= line;
    else if (typeof value === 'string') lines[part].text ||= NUMERAL.test(value) ? line : 0;
    else if (Array.isArray(value)) for (const each of value as readonly Value[]) look(part, each, line);
  };
  for (const { f, key, input, output, invokedLine, completedLine = invokedLine } of operations) {
    look('key', key, invokedLine);
    if (f === 'txn') {
      // Keys and values of micro-operations stand side by side; reads of lists are looked into.
      for (const [list, line] of [
        [input, invokedLine],
        [output, completedLine],
      ] as const) {
        for (const micro of Array.isArray(list) ? (list as readonly Value[]) : []) {
          const [, microKey, value] = Array.isArray(micro) ? (micro as readonly Value[]) : [];
          look('key', microKey, line);
          look('value', value, line);
        }
      }
      continue;
    }
    look('value', input, invokedLine);
    look('value', output, completedLine);
  }
  const mixed = (['key', 'value'] as const).filter((part) => lines[part].number > 0 && lines[part].text > 0);
  const [first] = mixed;
  if (first === undefined) return undefined;
  const { number, text } = lines[first];
  const says = `${first}s are numbers in line ${number} and text in line ${text}: 1 and "1" count as the same`;
  return {
    remarks: [{ line: Math.max(number, text), kind: 'mixed_types', text: says }],
    read: (operation) => ({
      ...operation,
      key: operation.key === undefined ? undefined : asNumbers(operation.key),
      input: asNumbers(operation.input),
      output: asNumbers(operation.output),
    }),
  };
}

function asNumbers(value: Value): Value {
  if (typeof value === 'string') return NUMERAL.test(value) ? Number(value) : value;
  return Array.isArray(value) ? (value as readonly Value[]).map(asNumbers) : value;
}
