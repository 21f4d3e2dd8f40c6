/**
 * Infers the time zone of a log that states none from the traces that it shares with other logs. The lines of one trace
 * are seconds apart, so a difference of whole quarter hours in most traces is a zone.
 */
import { type IndexPage, isSampled, PAGE_ROWS, WRITER_MASK } from '../line-index.ts';
import { correctedMs, type IndexedWriter, type RowSource, rowRangesOf } from '../scan-rows.ts';

export interface TraceZone {
  readonly zoneMs: number;
  readonly traces: number;
}

const QUARTER_HOUR_MS = 900_000;
const ZONE_MAX_MS = 26 * 3_600_000;
const TRACE_SPAN_MS = 120_000;
const TRACES_MIN = 3;
const AGREEING_SHARE = 0.8;
const SAMPLED_TRACES = 20_000;

/** By node. If no log states a zone, the one with the most traces counts as UTC. */
export function zonesByTraces(source: RowSource): ReadonlyMap<number, TraceZone> {
  const { logs, writers } = source;
  const traced = logs.reduce((sum, log) => sum + log.traced, 0);
  const hasZone = writers.map(
    ({ writer: { clock }, offset }) => clock.hasZone || clock.zoneMs !== 0 || offset.pairs > 0,
  );
  if (traced === 0 || writers.length < 2 || !hasZone.includes(false)) return new Map();
  const stride = Math.ceil(traced / SAMPLED_TRACES);
  const times = writers.map(() => new Map<number, number>());
  for (const [index, range] of rowRangesOf(source).entries()) {
    const log = logs[index];
    if (log === undefined || log.traced === 0) continue;
    for (let row = range.from; row < range.until; row += PAGE_ROWS) {
      const page = log.rows.table.pages[row / PAGE_ROWS] as IndexPage;
      addTimes(page, Math.min(PAGE_ROWS, range.until - row), range.writers, stride, times);
    }
  }
  const nodes = [...writers.keys()].filter((node) => (times[node]?.size ?? 0) > 0);
  nodes.sort((a, b) => Number(hasZone[b]) - Number(hasZone[a]) || (times[b]?.size ?? 0) - (times[a]?.size ?? 0));
  const known = new Map<number, { readonly node: number; readonly ms: number }>();
  const zones = new Map<number, TraceZone>();
  for (const node of nodes) {
    const own = times[node] as Map<number, number>;
    const shared = [...own].flatMap(([trace, ms]) => {
      const other = known.get(trace);
      return other === undefined ? [] : [{ node: other.node, differenceMs: ms - other.ms }];
    });
    const zone = hasZone[node] ? undefined : zoneOf(shared.map(({ differenceMs }) => differenceMs));
    if (zone !== undefined) {
      zones.set(node, zone);
      for (const other of shared) if (!zones.has(other.node)) zones.set(other.node, { ...zone, zoneMs: 0 });
    }
    for (const [trace, ms] of own) if (!known.has(trace)) known.set(trace, { node, ms: ms - (zone?.zoneMs ?? 0) });
  }
  return zones;
}

function addTimes(
  page: IndexPage,
  rows: number,
  writers: readonly IndexedWriter[],
  stride: number,
  byNode: readonly Map<number, number>[],
): void {
  const { traces, kinds, times } = page;
  for (let at = 0; at < rows; at++) {
    if (!isSampled(traces[at] as number, stride)) continue;
    const writer = writers[(kinds[at] as number) & WRITER_MASK] as IndexedWriter;
    byNode[writer.node]?.set(traces[at] as number, correctedMs(times[at] as number, writer));
  }
}

function zoneOf(differencesMs: readonly number[]): TraceZone | undefined {
  const medianMs = differencesMs.toSorted((a, b) => a - b)[differencesMs.length >> 1] ?? 0;
  const zoneMs = Math.round(medianMs / QUARTER_HOUR_MS) * QUARTER_HOUR_MS + 0;
  const traces = differencesMs.filter((ms) => Math.abs(ms - zoneMs) <= TRACE_SPAN_MS).length;
  const isShown = traces >= TRACES_MIN && traces >= AGREEING_SHARE * differencesMs.length;
  return isShown && Math.abs(zoneMs) <= ZONE_MAX_MS ? { zoneMs, traces } : undefined;
}
