/**
 * Finds the periods in which a node logged nothing. They are read from the line index when a node is first asked about,
 * because a day of a quiet service has more of them than a whole incident has events.
 */
import { countWhile } from '../../model/binary-search.ts';
import { SILENCE_MIN_MS } from '../../model/thresholds.ts';
import type { Span } from '../../model/time-index.ts';
import { type RowRange, rowRangesOf, scanRows, UNDATED } from '../../table/scan-rows.ts';
import type { LogWriter, SourceLog } from '../../table/source-log.ts';
import type { Incident } from '../../table/timeline/incident.ts';
import { showingActivity } from '../../table/timeline/node-logs.ts';

type Test = (silence: Span) => boolean;

export interface Silences {
  /** The earliest silence that overlaps `span`, both ends included, and passes the test. */
  find(span: Span, test: Test): Span | undefined;
  findLast(span: Span, test: Test): Span | undefined;
}

/** Sorted by start. `latestEnds` is the running maximum of the ends, which a backward clock step can put out of order. */
interface Gaps {
  readonly starts: Float64Array;
  readonly ends: Float64Array;
  readonly latestEnds: Float64Array;
}

/** Keyed by the writers, which all views of one incident share. */
const CACHE = new WeakMap<
  Incident['writers'],
  { readonly ranges: readonly RowRange[]; readonly gaps: Map<number, Gaps> }
>();
/** The gaps of the nodes are dropped when they take about 50 MB. */
const CACHED_GAPS_MAX = 2_000_000;

export function silencesOf(incident: Incident, node: number): Silences {
  const search = ({ fromMs, untilMs }: Span, test: Test, step: 1 | -1): Span | undefined => {
    const { starts, ends, latestEnds } = gapsOf(incident, node);
    const first = countWhile(latestEnds, (endMs) => endMs < fromMs);
    const last = countWhile(starts, (startMs) => startMs <= untilMs) - 1;
    for (let at = step === 1 ? first : last; at >= first && at <= last; at += step) {
      incident.meter(1);
      const silence = { fromMs: starts[at] as number, untilMs: ends[at] as number };
      if (silence.untilMs >= fromMs && test(silence)) return silence;
    }
    return undefined;
  };
  return { find: (span, test) => search(span, test, 1), findLast: (span, test) => search(span, test, -1) };
}

function gapsOf(incident: Incident, node: number): Gaps {
  const cached = CACHE.get(incident.writers) ?? { ranges: rowRangesOf(incident), gaps: new Map<number, Gaps>() };
  CACHE.set(incident.writers, cached);
  const known = cached.gaps.get(node);
  if (known !== undefined) return known;
  const silences = readSilences(incident, cached.ranges, node).sort((a, b) => a.fromMs - b.fromMs);
  let latestMs = Number.NEGATIVE_INFINITY;
  const gaps = {
    starts: Float64Array.from(silences, ({ fromMs }) => fromMs),
    ends: Float64Array.from(silences, ({ untilMs }) => untilMs),
    latestEnds: Float64Array.from(silences, ({ untilMs }) => (latestMs = Math.max(latestMs, untilMs))),
  };
  if ([...cached.gaps.values()].reduce((sum, { starts }) => sum + starts.length, 0) > CACHED_GAPS_MAX)
    cached.gaps.clear();
  cached.gaps.set(node, gaps);
  return gaps;
}

/** A node with several logs is silent only when all of them are. */
function readSilences({ writers, logs, meter }: Incident, ranges: readonly RowRange[], node: number): Span[] {
  const sources = (writers[node]?.sources ?? []).map((source) => ({
    ...(logs[source]?.writers[0] as LogWriter),
    source,
  }));
  const [first = [], ...others] = showingActivity(sources).map(({ source }) => {
    const { pages, templates } = (logs[source] as SourceLog).rows.table;
    const range = ranges[source] as RowRange;
    meter(Math.ceil((range.until - range.from) / ROWS_PER_STEP));
    const silences: Span[] = [];
    let lastMs = Number.NEGATIVE_INFINITY;
    const index = { pages, levels: templates.levels };
    scanRows(index, range, { nodes: new Set([node]) }, (_, timeMs) => {
      if (timeMs === UNDATED) return;
      if (timeMs - lastMs >= SILENCE_MIN_MS) silences.push({ fromMs: lastMs, untilMs: timeMs });
      lastMs = timeMs;
    });
    return [...silences, { fromMs: lastMs, untilMs: Number.POSITIVE_INFINITY }];
  });
  return others
    .reduce(commonSilences, first)
    .filter(({ fromMs, untilMs }) => Number.isFinite(fromMs) && Number.isFinite(untilMs));
}

const ROWS_PER_STEP = 100;

function commonSilences(silences: Span[], others: Span[]): Span[] {
  const common: Span[] = [];
  let next = 0;
  for (const one of silences) {
    while (next < others.length && (others[next] as Span).untilMs <= one.fromMs) next++;
    for (let at = next; at < others.length && (others[at] as Span).fromMs < one.untilMs; at++) {
      const other = others[at] as Span;
      const silence = { fromMs: Math.max(one.fromMs, other.fromMs), untilMs: Math.min(one.untilMs, other.untilMs) };
      if (silence.untilMs - silence.fromMs >= SILENCE_MIN_MS) common.push(silence);
    }
  }
  return common;
}
