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

/** The period, or its baseline. */
interface Part extends Window {
  readonly isBaseline: boolean;
  /** By stratum. */
  readonly counts: readonly number[];
}

interface Plan {
  readonly strata: readonly Pick<Stratum, 'name' | 'description' | 'condition'>[];
  readonly rates: readonly number[];
  readonly parts: readonly Part[];
  readonly isLeveled?: boolean;
}

/** The records of one stratum in a window, and the number that they stand for. */
type Reading = Pick<Group, 'entries' | 'total'>;

export async function fetchRecords(store: LogStore, job: Job, http: Connection): Promise<void> {
  const plan = await planFetch(store, job, http);
  const slices = plan.parts.flatMap((part) =>
    splitWindow(part, Math.min(WINDOW.perPartMax, Math.ceil(sumOf(part.counts) / WINDOW.records))).map((window) => ({
      ...part,
      ...window,
    })),
  );
  const fetched: { readonly slice: Part; readonly readings: readonly Reading[] }[] = [];
  for (const slice of slices) {
    const read = (count: number, at: number) =>
      count === 0 ? Promise.resolve({ entries: [], total: 0 }) : readStratum(store, slice, plan, at);
    try {
      fetched.push({ slice, readings: await Promise.all(slice.counts.map(read)) });
    } catch (error) {
      if (fetched.length === 0) throw error;
      job.gap(`its records before ${clockOf(slice.untilMs)} (${asStoreError(error).message})`);
      break;
    }
  }
  const groups = plan.strata.flatMap((stratum, at) =>
    plan.parts.toReversed().map(({ isBaseline, fromMs, counts }): Group => {
      const own = fetched.filter(({ slice }) => slice.isBaseline === isBaseline).toReversed();
      const readings = own.map((each) => each.readings[at] as Reading);
      const entries = readings.flatMap((each) => each.entries);
      const total =
        own[0]?.slice.fromMs === fromMs ? (counts[at] as number) : sumOf(readings.map((each) => each.total));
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

/** A sample is counted in each window, so that it has a weight even if the fetch ends early. */
async function readStratum(store: LogStore, window: Window, { strata, rates }: Plan, at: number): Promise<Reading> {
  const [selection, oneIn] = [selectionOf(strata, at), rates[at] as number];
  const [entries, total] = await Promise.all([
    store.read(window, { ...selection, oneIn }),
    oneIn === 1 ? undefined : store.count(window, selection),
  ]);
  if (total === undefined || entries.length > 0 || total < PROBE_RECORDS * oneIn)
    return { entries, total: total ?? entries.length };
  // A sample by time can miss all records of a few timestamps, and would then deny them.
  return { entries: await store.read(window, { ...selection, limit: Math.ceil(total / oneIn) }), total };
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
  const windows = [
    { fromMs: period.sinceMs, untilMs: period.untilMs, isBaseline: false },
    { fromMs: period.fromMs, untilMs: period.sinceMs, isBaseline: true },
  ];
  const measure = async (own: Plan['strata']) => {
    const parts = await Promise.all(
      windows.map(async (window) => ({
        ...window,
        counts: await Promise.all(own.map((_, at) => store.count(window, selectionOf(own, at)))),
      })),
    );
    const needs = await Promise.all(own.map((_, at) => estimateBytes(store, parts, at, selectionOf(own, at))));
    return { strata: own, parts, needs };
  };
  const all = await measure([{ name: 'all', description: 'records' }]);
  if (sumOf(all.needs) <= PLANNED_SHARE * http.bytesLeft) return { ...all, rates: [1] };
  const divided = await measure(strata);
  const priorities = strata.map(({ priority }) => priority);
  const isLeveled = (await store.count(windows[0] as Window, { exclude: [hasLevel] })) === 0;
  return { ...divided, isLeveled, rates: ratesOf(divided.needs, priorities, PLANNED_SHARE * http.bytesLeft) };
}

/** Records are often longer during an incident, so the middle of the period gives some too. */
async function estimateBytes(
  store: LogStore,
  parts: readonly Part[],
  at: number,
  selection: Selection,
): Promise<number> {
  const used = parts.filter(({ counts }) => (counts[at] as number) > 0);
  const probes = await Promise.all(
    used
      .flatMap((part) => splitWindow(part, part.isBaseline ? 1 : 2))
      .map((window) => store.read(window, { ...selection, limit: PROBE_RECORDS })),
  );
  const means = probes.map(
    (entries) => sumOf(entries.map(({ text }) => Buffer.byteLength(text))) / (entries.length || 1),
  );
  return sumOf(used.map(({ counts }) => counts[at] as number)) * (Math.max(0, ...means) + OVERHEAD_BYTES);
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
