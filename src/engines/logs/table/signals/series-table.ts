/** Collects the samples of each series, orders them by time, and turns counters into rates and histograms into means. */
import { maskCredentials } from '../../../../kernel/credentials/mask.ts';
import type { Labels, SampleEntry } from '../../input/signals/entries.ts';
import { COUNT_RATE, MEAN, RATE } from '../../input/signals/json-samples.ts';
import { COLUMN_LABEL } from '../../input/signals/series-columns.ts';
import { parseObject } from '../../syntax/fields.ts';
import { servicesOf } from '../service.ts';

export const SAMPLES_MAX = 20_000_000;
export const SERIES_MAX = 100_000;

/** The name and the labels have no credentials. */
export interface Series extends Samples {
  readonly name: string;
  readonly labels: Labels;
  /** Empty if no label names one. */
  readonly service: string;
  /** The label that gave the service. */
  readonly serviceLabel: string | undefined;
  readonly file: number;
  readonly line: number;
}

interface Samples {
  /** Ascending. Series that were sampled together share this array. */
  readonly timesMs: Float64Array;
  readonly values: Float64Array;
}

interface Collected extends Pick<SampleEntry, 'name' | 'labels' | 'type'>, Pick<Series, 'file' | 'line'> {
  length: number;
  timesMs: Float64Array;
  values: Float64Array;
}

export class SeriesTable {
  samples = 0;
  private readonly collected = new Map<string, Collected>();
  private lastTimesMs: Float64Array = new Float64Array(0);

  get size(): number {
    return this.collected.size;
  }

  /** Returns the number of samples without a readable time. */
  add({ timesMs, values, ...entry }: SampleEntry, file: number, line: number): number {
    const key = keyOf(entry);
    const empty = new Float64Array(0);
    const series = this.collected.get(key) ?? { ...entry, file, line, length: 0, timesMs: empty, values: empty };
    if (series.length === 0) this.collected.set(key, series);
    const count = Math.min(timesMs.length, values.length);
    // The first batch fits exactly, so its times are never written again, and can be shared.
    const isFirst = series.length === 0;
    if (series.length + count > series.values.length) {
      const size = Math.max(series.length + count, Math.ceil(1.5 * series.length));
      [series.timesMs, series.values] = [resized(series.timesMs, size), resized(series.values, size)];
    }
    let undated = 0;
    for (let at = 0; at < count; at++) {
      undated += Number(Number.isNaN(timesMs[at]));
      series.timesMs[series.length] = timesMs[at] as number;
      series.values[series.length++] = values[at] as number;
    }
    if (isFirst) series.timesMs = this.shared(series.timesMs);
    this.samples += count;
    return undated;
  }

  private shared(timesMs: Float64Array): Float64Array {
    const last = this.lastTimesMs;
    if (last.length !== timesMs.length || !timesMs.every((ms, at) => ms === last[at])) this.lastTimesMs = timesMs;
    return this.lastTimesMs;
  }

  finish(): readonly Series[] {
    const all = [...this.collected.values()].flatMap((series) => {
      const { name, labels, type, file, line } = series;
      const own = { labels, file, line };
      if (type === 'gauge') return [{ ...own, name, ...inOrder(series) }];
      const counts = type === 'sum' ? this.collected.get(keyOf({ name, labels, type: 'count' })) : undefined;
      const suffix = counts !== undefined ? MEAN : { counter: RATE, sum: ` sum${RATE}`, count: COUNT_RATE }[type];
      // Only its sum shows that a name with `_count` is a running total, and not a gauge such as a number of threads.
      if (type === 'count' && !this.collected.has(keyOf({ name, labels, type: 'sum' })) && hasFalls(inOrder(series)))
        return [{ ...own, name: `${name}_count`, ...inOrder(series) }];
      const { timesMs, values } = increasesOf(inOrder(series), counts && inOrder(counts), type !== 'count');
      return [{ ...own, name: name + suffix, timesMs: this.shared(timesMs), values }];
    });
    this.collected.clear();
    return withServices(all.filter(({ values }) => values.length > 0).map(withoutCredentials));
  }
}

function withoutCredentials<Named extends Pick<Series, 'name' | 'labels'>>(series: Named): Named {
  const text = JSON.stringify(series.labels);
  const masked = maskCredentials(text);
  const labels = masked === text ? series.labels : (parseObject(masked) ?? {});
  return { ...series, name: maskCredentials(series.name), labels };
}

function keyOf({ name, labels, type }: Pick<SampleEntry, 'name' | 'labels' | 'type'>): string {
  return `${name} ${type} ${JSON.stringify(labels)}`;
}

function resized(array: Float64Array, size: number): Float64Array {
  const larger = new Float64Array(size);
  larger.set(array);
  return larger;
}

/** Drops the samples without a number. Overlapping exports repeat a time, which counts once. */
function inOrder({ length, timesMs, values }: Collected): Samples {
  let isClean = true;
  for (let at = 0; at < length && isClean; at++)
    isClean = Number.isFinite(values[at]) && (timesMs[at] as number) > (timesMs[at - 1] ?? 0);
  if (isClean)
    return length === values.length
      ? { timesMs, values }
      : { timesMs: timesMs.subarray(0, length), values: values.subarray(0, length) };
  const order = Array.from({ length }, (_, at) => at)
    .filter((at) => Number.isFinite(values[at]) && Number.isFinite(timesMs[at]))
    .sort((a, b) => (timesMs[a] as number) - (timesMs[b] as number))
    .filter((at, index, all) => timesMs[at] !== timesMs[all[index - 1] ?? -1]);
  return {
    timesMs: Float64Array.from(order, (at) => timesMs[at] as number),
    values: Float64Array.from(order, (at) => values[at] as number),
  };
}

/** A counter falls only when its process restarts. */
function hasFalls({ values }: Samples): boolean {
  return values.filter((value, at) => value < (values[at - 1] ?? 0)).length > 1 || values[0] === values.at(-1);
}

/**
 * Divides each increase by that of `counts`, or else by the seconds. A restart resets a total, so that step is skipped.
 * `reusesValues` overwrites the totals, which halves the memory.
 */
function increasesOf(totals: Samples, counts: Samples | undefined, reusesValues: boolean): Samples {
  const timesMs = new Float64Array(totals.values.length);
  const values = reusesValues ? totals.values : new Float64Array(totals.values.length);
  const countAt = new Map(
    counts === undefined ? [] : Array.from(counts.timesMs, (ms, at) => [ms, counts.values[at] as number]),
  );
  const divisorAt = (ms: number): number => (counts === undefined ? ms / 1000 : (countAt.get(ms) ?? Number.NaN));
  let length = 0;
  for (let at = 1; at < totals.values.length; at++) {
    const timeMs = totals.timesMs[at] as number;
    const increase = (totals.values[at] as number) - (totals.values[at - 1] as number);
    const divisor = divisorAt(timeMs) - divisorAt(totals.timesMs[at - 1] as number);
    if (!(increase >= 0 && divisor > 0)) continue;
    timesMs[length] = timeMs;
    values[length++] = increase / divisor;
  }
  return { timesMs: timesMs.subarray(0, length), values: values.subarray(0, length) };
}

/** Best first. A collector may give all series its own `service` or `job`, so a label whose values differ is preferred. */
const SERVICE_LABELS = [
  /^service[._]?(?:name)?$|^app(?:lication)?$|^(?:k8s[._])?deployment(?:[._]name)?$/,
  /^(?:k8s[._])?pod[._]?(?:name)?$/,
  /^job$|^(?:k8s[._])?container[._]?(?:name)?$/,
  new RegExp(`^instance$|^(?:host|node)[._]?(?:name)?$|^${COLUMN_LABEL}$`),
];

function withServices(all: readonly Omit<Series, 'service' | 'serviceLabel'>[]): readonly Series[] {
  const labeled = [...Map.groupBy(all, ({ name }) => name).values()].flatMap((same) => {
    const names = [...new Set(same.flatMap(({ labels }) => Object.keys(labels)))];
    const candidates = SERVICE_LABELS.flatMap((pattern) => names.filter((name) => pattern.test(name)));
    const differs = (label: string): boolean => new Set(same.map(({ labels }) => labels[label])).size > 1;
    const isReplica = (label: string): boolean => SERVICE_LABELS[3]?.test(label) === true || /instance/.test(label);
    const serviceLabel = candidates.find((label) => !isReplica(label) && differs(label)) ?? candidates[0];
    return same.map((series) => ({ ...series, serviceLabel, source: series.labels[serviceLabel ?? ''] ?? '' }));
  });
  const sources = [...new Set(labeled.map(({ source }) => source))];
  // An instance has a port.
  const names = servicesOf(sources.map((source) => source.replace(/(?<=[a-z].*):\d+$/i, '')));
  const services = new Map(sources.map((source, at) => [source, names[at] as string]));
  return labeled.map(({ source, ...series }) => ({ ...series, service: services.get(source) as string }));
}
