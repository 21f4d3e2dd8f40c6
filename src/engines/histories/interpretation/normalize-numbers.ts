/**
 * Normalizes numbers. Many stores return strings, so a client writes 1 and reads "1". If a history contains both forms,
 * numeric strings in keys and values are converted to numbers, and a remark is added.
 */
import type { Operation, Remark, Value } from '../history.ts';

const NUMERAL = /^-?(?:0|[1-9]\d{0,14})(?:\.\d{1,10})?$/;

type Field = 'key' | 'value';

export interface NumberNormalization {
  readonly normalize: (operation: Operation) => Operation;
  readonly remarks: readonly Remark[];
}

/** Undefined if the history does not mix numbers and numeric strings. */
export function normalizeNumbers(operations: readonly Operation[]): NumberNormalization | undefined {
  const lines = { key: { number: 0, text: 0 }, value: { number: 0, text: 0 } };
  const visit = (field: Field, value: Value | undefined, line: number): void => {
    if (typeof value === 'number') lines[field].number ||= line;
    else if (typeof value === 'string') lines[field].text ||= NUMERAL.test(value) ? line : 0;
    else if (Array.isArray(value)) for (const each of value as readonly Value[]) visit(field, each, line);
  };
  for (const { f, key, input, output, invokedLine, completedLine = invokedLine } of operations) {
    visit('key', key, invokedLine);
    if (f === 'txn') {
      // Visit the key and the value of each micro-operation, including the elements of list reads.
      for (const [list, line] of [
        [input, invokedLine],
        [output, completedLine],
      ] as const) {
        for (const micro of Array.isArray(list) ? (list as readonly Value[]) : []) {
          const [, microKey, value] = Array.isArray(micro) ? (micro as readonly Value[]) : [];
          visit('key', microKey, line);
          visit('value', value, line);
        }
      }
      continue;
    }
    visit('value', input, invokedLine);
    visit('value', output, completedLine);
  }
  const mixed = (['key', 'value'] as const).filter((field) => lines[field].number > 0 && lines[field].text > 0);
  const [first] = mixed;
  if (first === undefined) return undefined;
  const { number, text } = lines[first];
  const message = `${first}s are numbers in line ${number} and strings in line ${text}: 1 and "1" are treated as equal`;
  return {
    remarks: [{ line: Math.max(number, text), kind: 'mixed_types', text: message }],
    normalize: (operation) => ({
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
