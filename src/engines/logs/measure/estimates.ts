/**
 * Scales the counts of a sample to the whole logs. Changes are still found among the records as they are: each kind of record
 * has one rate throughout, so a sample keeps the ratio between two periods, and scaled counts would overstate significance.
 */
import { LEVELED_SAMPLE, weightOfFile } from '../../../kernel/telemetry.ts';
import type { RecordTable } from '../table/record-table.ts';
import type { Share } from './compare.ts';

export interface WeightedRequest {
  readonly timeMs: number;
  readonly weight: number;
  readonly trend: string | undefined;
}

/** An estimate needs a standard error below this share of itself. */
const ERROR_SHARE_MAX = 0.35;

/** `weightMax` is that of the sparsest sample, in which the other requests would be. */
export function estimateShare(requests: readonly WeightedRequest[], trend: string, weightMax: number): Share {
  const { hits = [], others = [] } = Object.groupBy(requests, (each) => (each.trend === trend ? 'hits' : 'others'));
  const sumOf = (some: readonly WeightedRequest[], power = 1): number =>
    some.reduce((sum, { weight }) => sum + weight ** power, 0);
  const count = Math.round(sumOf(hits));
  const of = count + Math.round(sumOf(others));
  const basis = { count: count > hits.length || trend !== 'failed' ? 'estimate' : 'total' } as const;
  return Math.sqrt(sumOf(others, 2) + weightMax ** 2) <= ERROR_SHARE_MAX * of
    ? { count, of, basis: { ...basis, of: 'estimate' } }
    : { count, of: count + others.length, basis: { ...basis, of: 'minimum' } };
}

/** Counts records by the weights of their files. */
export class WeightedCount {
  private readonly byWeight = new Map<number, number>();

  add(weight: number): void {
    this.byWeight.set(weight, (this.byWeight.get(weight) ?? 0) + 1);
  }

  get value(): number {
    return Math.round(this.byWeight.entries().reduce((sum, [weight, count]) => sum + weight * count, 0));
  }

  /**
   * The store has counted the records of each sampled file, so a count that has all or none of its lines is a total. For a
   * level, none is a total only if the store has counted the levels too.
   */
  isTotal({ incident }: RecordTable, isOfLevel: boolean): boolean {
    const samples = incident.logs.flatMap(({ parts }) => parts).filter(({ name }) => weightOfFile(name) > 1);
    return Map.groupBy(samples, ({ name }) => weightOfFile(name))
      .entries()
      .every(([weight, parts]) => {
        const count = this.byWeight.get(weight) ?? 0;
        if (count > 0) return count === parts.reduce((sum, { lines }) => sum + lines, 0);
        return !isOfLevel || parts.every(({ name }) => name.endsWith(LEVELED_SAMPLE));
      });
  }
}
