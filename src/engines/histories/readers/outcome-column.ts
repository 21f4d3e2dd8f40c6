/**
 * Load tests record a read as `get x, value 1, result OK`: the value is what it returned, and the result only says that
 * it did. Without such a read the result may be the value itself, as in `get x, result 1`.
 */
import { plainWord } from '../meaning/words.ts';
import { isObject, sameValue } from '../values.ts';
import type { SourceRecord } from './edn.ts';
import { type Column, columnsOf, type Names, operationNamed } from './names.ts';

/** So many records at most wait until it is known. */
const LOOKED_AT_MAX = 10_000;

export interface SettledRecords {
  readonly records: Iterable<SourceRecord>;
  readonly names: Names;
}

/** The same records, and names by which a result that only tells the outcome is one. */
export function settleOutcomes(
  records: Iterable<SourceRecord>,
  names: Names,
  returns: ReadonlySet<string>,
): SettledRecords {
  if (['outcome', 'output', 'value'].some((member) => names.members.has(member as 'outcome')))
    return { records, names };
  const iterator = records[Symbol.iterator]();
  const waiting: SourceRecord[] = [];
  let outcome: Column | undefined;
  while (outcome === undefined && waiting.length < LOOKED_AT_MAX) {
    const next = iterator.next();
    if (next.done === true) break;
    waiting.push(next.value);
    outcome = outcomeIn(next.value, names, returns);
  }
  return {
    records: resumed(waiting, iterator),
    names: outcome === undefined ? names : { ...names, members: new Map([...names.members, ['outcome', outcome]]) },
  };
}

function outcomeIn({ value: record }: SourceRecord, names: Names, returns: ReadonlySet<string>): Column | undefined {
  if (!isObject(record)) return undefined;
  const { f, value, output, outcome } = columnsOf(Object.keys(record), names);
  if (f === undefined || value === undefined || output === undefined || outcome !== undefined) return undefined;
  const [word, returned = null, said = null] = [f, value, output].map(({ name }) => record[name]);
  const isReturning = typeof word === 'string' && returns.has(plainWord(operationNamed(word, names)));
  return isReturning && returned !== null && said !== null && !sameValue(returned, said) ? output : undefined;
}

function* resumed(first: readonly SourceRecord[], rest: Iterator<SourceRecord>): Generator<SourceRecord> {
  yield* first;
  for (let next = rest.next(); next.done !== true; next = rest.next()) yield next.value;
}
