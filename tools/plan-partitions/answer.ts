/** Assembles the answer of `plan_partitions`, whose request may ask several questions at once. */
import { type Additions, mergeAdditions, present } from '../../src/kernel/answer.ts';
import { formatList, plural } from '../../src/kernel/format.ts';
import { type Text, text } from '../../src/kernel/text.ts';
import { type WithOptionalVerdict, withShortfall } from '../../src/kernel/verdict.ts';
import type { PartitionReport } from './schema.ts';

export interface Findings extends Additions {
  /** The reasons why the plan cannot work. */
  readonly failures?: readonly (Text | undefined)[];
  /** One sentence for each question of the request, the most important first. */
  readonly results?: readonly (Text | undefined)[];
}

const COVERAGE = { basis: 'proof', exercised: { plans: 1 } } as const;

/** The first failure or result is the outcome. The other results decide an action too, so they stay in the summary. */
export function answerOf(...findings: readonly (Findings | undefined)[]): WithOptionalVerdict<object> {
  const failures = findings.flatMap((each) => present(each?.failures));
  const results = [...failures, ...findings.flatMap((each) => present(each?.results))];
  const additions = mergeAdditions({ conditions: results.slice(1) }, ...findings);
  const [outcome = 'The fields describe the placement.'] = present([
    ...results,
    ...present(additions.facts),
    ...present(additions.conditions),
  ]);
  return withShortfall({ ...additions, outcome }, failures.length > 0 ? 'violated' : undefined, COVERAGE);
}

/** The first result of a placement names its algorithm, as a lookup does. */
export function placementResults(algorithm: string, lookup: string | undefined, results: Findings['results']): Text[] {
  if (lookup !== undefined) return present([lookup, ...present(results)]);
  return present(results).map((result, index) => (index === 0 ? text`${algorithm}: ${result}` : result));
}

/** The fields of a lookup that say where a key goes. The others are intermediate values. */
const DESTINATIONS = ['slot', 'partition', 'shard', 'bucket', 'token', 'server', 'node'];

export function describeFirstLookup(algorithm: string, lookups: PartitionReport['lookups']): string | undefined {
  if (lookups[0] === undefined) return undefined;
  const { key, ...values } = lookups[0];
  const fields = (isDestination: boolean): string[] =>
    Object.entries(values)
      .filter(([, value]) => typeof value !== 'object')
      .filter(([name]) => DESTINATIONS.includes(name) === isDestination)
      .map(([name, value]) => `${name} ${String(value)}`);
  const [destinations, others] = [fields(true), fields(false)];
  if (destinations.length + others.length === 0)
    return `With ${algorithm}, the result has ${plural(lookups.length, 'lookup')}.`;
  const predicate =
    key === undefined || destinations.length === 0
      ? `has ${formatList([...destinations, ...others])}`
      : `maps to ${formatList(destinations)}${others.length === 0 ? '' : ` (${others.join(', ')})`}`;
  const count = lookups.length === 1 ? '' : ` (first of ${lookups.length} lookups)`;
  return `With ${algorithm}, ${key === undefined ? 'the lookup' : `the key ${String(key)}`}${count} ${predicate}.`;
}
