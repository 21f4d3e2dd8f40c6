/**
 * Detects a `result` column that holds a status rather than a value. Load tests record a read as `get x, value 1,
 * result OK`. Without such a read, the result may be the value itself, as in `get x, result 1`.
 */
import { normalizeFunctionName } from '../interpretation/function-names.ts';
import { isObject, sameValue } from '../values.ts';
import type { SourceRecord } from './edn.ts';
import { type Column, columnsOf, mapFunctionName, type NameMap } from './name-map.ts';

/** Maximum number of records buffered for detection. */
const BUFFERED_RECORDS_MAX = 10_000;

export interface ResolvedRecords {
  readonly records: Iterable<SourceRecord>;
  readonly names: NameMap;
}

/** Returns the same records, and a name map that treats a status-only result column as the outcome. */
export function detectOutcomeColumn(
  records: Iterable<SourceRecord>,
  names: NameMap,
  returningFunctions: ReadonlySet<string>,
): ResolvedRecords {
  if (['outcome', 'output', 'value'].some((field) => names.fields.has(field as 'outcome'))) return { records, names };
  const iterator = records[Symbol.iterator]();
  const buffered: SourceRecord[] = [];
  let outcome: Column | undefined;
  while (outcome === undefined && buffered.length < BUFFERED_RECORDS_MAX) {
    const next = iterator.next();
    if (next.done === true) break;
    buffered.push(next.value);
    outcome = outcomeIn(next.value, names, returningFunctions);
  }
  return {
    records: chain(buffered, iterator),
    names: outcome === undefined ? names : { ...names, fields: new Map([...names.fields, ['outcome', outcome]]) },
  };
}

function outcomeIn(
  { value: record }: SourceRecord,
  names: NameMap,
  returningFunctions: ReadonlySet<string>,
): Column | undefined {
  if (!isObject(record)) return undefined;
  const { f, value, output, outcome } = columnsOf(Object.keys(record), names);
  if (f === undefined || value === undefined || output === undefined || outcome !== undefined) return undefined;
  const [word, returned = null, status = null] = [f, value, output].map(({ name }) => record[name]);
  const isReturning =
    typeof word === 'string' && returningFunctions.has(normalizeFunctionName(mapFunctionName(word, names)));
  return isReturning && returned !== null && status !== null && !sameValue(returned, status) ? output : undefined;
}

function* chain(first: readonly SourceRecord[], rest: Iterator<SourceRecord>): Generator<SourceRecord> {
  yield* first;
  for (let next = rest.next(); next.done !== true; next = rest.next()) yield next.value;
}
