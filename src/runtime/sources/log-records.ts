/**
 * Fetches the records of a log store. Above the budget, each stratum is counted in the store and sampled at its own rate,
 * so that rare errors are complete. Windows are fetched whole and newest first: a cut then costs the oldest part, and
 * never leaves the failures of a time without its successes.
 */

import { formatList } from '../../kernel/format.ts';
import { formatThousands } from '../../kernel/format-time.ts';
import { LEVELED_SAMPLE, type RecordCondition, type Stratum, sampleName, type Window } from '../../kernel/telemetry.ts';
import type { Connection } from './connection.ts';
import { asStoreError, clockOf, type Job, reportEarlyEnd, splitWindow, sumOf } from './store.ts';

export interface LogStore {
  count(window: Window, selection: Selection): Promise<number>;
  /** Returns all selected records, or about one in `oneIn`, or only the first `limit`. */
  read(window: Window, selection: Selection & { readonly oneIn?: number; readonly limit?: number }): Promise<Entry[]>;
}

export interface Selection {
  readonly match?: RecordCondition | undefined;
  readonly exclude?: readonly RecordCondition[];
}

export interface Entry {
  readonly timeMs: number;
  /** The nanoseconds within that millisecond, which order the lines of a stack trace. */
  readonly nanos: number;
  /** One line of JSON. */
  readonly text: string;
}

export function nanosOf(time: unknown): number {
  return Number((/\.\d{3}(\d{1,6})/.exec(String(time))?.[1] ?? '').padEnd(6, '0'));
}

/** The rest of the budget covers the error of the estimate. */
const PLANNED_SHARE = 0.8;
const PROBE_RECORDS = 20;
/** What a reply adds to each record. */
const OVERHEAD_BYTES = 60;
const WINDOW = { records: 5000, perPartMax: 4 };

interface Slice extends Window {
  readonly isBaseline: boolean;
  /** By stratum. */
  readonly counts: readonly number[];
}

interface Plan {
  readonly strata: readonly Pick<Stratum, 'name' | 'description' | 'condition'>[];
  readonly rates: readonly number[];
  readonly slices: readonly Slice[];
  readonly isLeveled?: boolean;
}

export async function fetchRecords(store: LogStore, job: Job, http: Connection): Promise<void> {
  const plan = await planFetch(store, job, http);
  const fetched: { readonly slice: Slice; readonly entries: readonly Entry[][] }[] = [];
  for (const slice of plan.slices) {
    const read = (count: number, at: number) =>
      count === 0 ? [] : store.read(slice, { ...selectionOf(plan.strata, at), oneIn: plan.rates[at] as number });
    try {
      fetched.push({ slice, entries: await Promise.all(slice.counts.map(read)) });
    } catch (error) {
      if (fetched.length === 0) throw error;
      job.gap(`its records before ${clockOf(slice.untilMs)} (${asStoreError(error).message})`);
      break;
    }
  }
  const groups = plan.strata.flatMap((stratum, at) =>
    [true, false].map((isBaseline): Group => {
      const own = fetched.filter(({ slice }) => slice.isBaseline === isBaseline).toReversed();
      const entries = own.flatMap((each) => each.entries[at] ?? []);
      const total = sumOf(own.map(({ slice }) => slice.counts[at] ?? 0));
      return { ...stratum, isBaseline, entries, total, rate: entries.length < total ? (plan.rates[at] as number) : 1 };
    }),
  );
  const { whole = [], sampled = [] } = Object.groupBy(groups, ({ rate }) => (rate === 1 ? 'whole' : 'sampled'));
  await writeEntries(
    job,
    whole.flatMap(({ entries }) => entries),
    (base) => `${base}.jsonl`,
  );
  for (const { name, isBaseline, entries, total } of sampled)
    await writeEntries(job, entries, (base) =>
      sampleName(
        base,
        entries.length,
        total,
        `${isBaseline ? 'baseline-' : ''}${name}${plan.isLeveled ? LEVELED_SAMPLE : '.jsonl'}`,
      ),
    );
  const missing = sumOf(groups.map(missingFrom));
  if (missing > 0) job.gap(`${formatThousands(missing)} records that it counts, but did not return`);
  if (sampled.length > 0)
    job.sampled(
      describeSample(
        groups.filter(({ isBaseline }) => !isBaseline),
        Math.max(job.period.sinceMs, fetched.at(-1)?.slice.fromMs ?? 0),
      ),
    );
  reportEarlyEnd(
    job,
    groups.flatMap(({ entries }) => entries.map(({ timeMs }) => timeMs)),
  );
}

/** The records of one stratum, in the baseline or in the period. */
interface Group extends Pick<Stratum, 'name' | 'description'> {
  readonly isBaseline: boolean;
  readonly entries: Entry[];
  /** By the store's count. */
  readonly total: number;
  readonly rate: number;
}

/** A sample that is far below its expected size is no chance. */
function missingFrom({ entries: { length }, total, rate }: Group): number {
  return length < (rate === 1 ? total : total / rate / 2 - 20) ? total - rate * length : 0;
}

function writeEntries(job: Job, entries: Entry[], nameOf: (base: string) => string): Promise<void> {
  const lines = entries.sort((a, b) => a.timeMs - b.timeMs || a.nanos - b.nanos).map(({ text }) => text);
  return job.write(nameOf, lines, [lines.length, 'record']);
}

function selectionOf(strata: Plan['strata'], at: number): Selection {
  return { match: strata[at]?.condition, exclude: strata.slice(0, at).flatMap(({ condition }) => condition ?? []) };
}

async function planFetch(store: LogStore, { period, strata, hasLevel }: Job, http: Connection): Promise<Plan> {
  const parts = [
    { fromMs: period.sinceMs, untilMs: period.untilMs, isBaseline: false },
    { fromMs: period.fromMs, untilMs: period.sinceMs, isBaseline: true },
  ];
  const totals = await Promise.all(parts.map((part) => store.count(part, {})));
  const windows = parts.flatMap((part, at) =>
    splitWindow(part, Math.min(WINDOW.perPartMax, Math.ceil((totals[at] as number) / WINDOW.records))).map(
      (window) => ({ ...part, ...window }),
    ),
  );
  const measure = async (own: Plan['strata']) => {
    const slices = await Promise.all(
      windows.map(async (window) => ({
        ...window,
        counts: await Promise.all(own.map((_, at) => store.count(window, selectionOf(own, at)))),
      })),
    );
    const needs = await Promise.all(own.map((_, at) => estimateBytes(store, slices, at, selectionOf(own, at))));
    return { strata: own, slices, needs };
  };
  const all = await measure([{ name: 'all', description: 'records' }]);
  if (sumOf(all.needs) <= PLANNED_SHARE * http.bytesLeft) return { ...all, rates: [1] };
  const divided = await measure(strata);
  const priorities = strata.map(({ priority }) => priority);
  const isLeveled = (await store.count(parts[0] as Window, { exclude: [hasLevel] })) === 0;
  return { ...divided, isLeveled, rates: ratesOf(divided.needs, priorities, PLANNED_SHARE * http.bytesLeft) };
}

/** Records are often longer during an incident, so the busiest and the oldest window each give some. */
async function estimateBytes(
  store: LogStore,
  slices: readonly Slice[],
  at: number,
  selection: Selection,
): Promise<number> {
  const countOf = ({ counts }: Slice): number => counts[at] as number;
  const used = slices.filter((slice) => countOf(slice) > 0);
  const probed = new Set([...used.toSorted((a, b) => countOf(b) - countOf(a)).slice(0, 1), ...used.slice(-1)]);
  const probes = await Promise.all(
    [...probed].map((slice) => store.read(slice, { ...selection, limit: PROBE_RECORDS })),
  );
  const means = probes.map(
    (entries) => sumOf(entries.map(({ text }) => Buffer.byteLength(text))) / (entries.length || 1),
  );
  return sumOf(used.map(countOf)) * (Math.max(0, ...means) + OVERHEAD_BYTES);
}

/** Divides the bytes by priority. What a stratum does not need goes to the others. */
export function ratesOf(needs: readonly number[], priorities: readonly number[], bytes: number): number[] {
  const strata = needs.map((need, at) => ({ need, priority: priorities[at] as number, rate: 1 }));
  let [left, shares] = [bytes, sumOf(priorities)];
  for (const stratum of strata.toSorted((a, b) => a.need / a.priority - b.need / b.priority)) {
    stratum.rate = Math.max(1, Math.ceil(stratum.need / ((left * stratum.priority) / shares)));
    left -= stratum.need / stratum.rate;
    shares -= stratum.priority;
  }
  return strata.map(({ rate }) => rate);
}

function describeSample(groups: readonly Group[], sinceMs: number): string {
  // The first stratum has the errors. A later one needs no words if it is complete.
  const parts = groups
    .filter(({ rate, total }, at) => total > 0 && (rate > 1 || at === 0))
    .map(
      ({ description, rate, entries, total }) =>
        `${rate === 1 ? 'all' : `${formatThousands(entries.length)} of`} ${formatThousands(total)} ${description}`,
    );
  const all = formatThousands(sumOf(groups.map(({ total }) => total)));
  return `Of its ${all} records from ${clockOf(sinceMs)} on, the sample has ${formatList(parts) || 'all'}.`;
}
