/** Compares the consecutive records of traces: which step goes missing, and which hop between two records becomes slow. */
import { groupBy } from '../../../kernel/group-by.ts';
import { UNDATED } from '../query/scan-rows.ts';
import { EDGE_MS } from '../thresholds.ts';
import type { Change } from './change.ts';
import { findWindows, quantile, type Window } from './compare.ts';
import type { Message } from './message-groups.ts';
import type { RecordTable } from './record-table.ts';
import { mostFrequentFirst, reachesEnd } from './requests.ts';

interface Step {
  /** The same for the records of one service with one message or route, and as many of them earlier in their traces. */
  readonly key: number;
  readonly timeMs: number;
  readonly position: number;
  readonly service: number;
  readonly node: number;
  readonly isError: boolean;
}

/** Beyond this many records, the traces are sampled by their ids. */
const RECORDS_MAX = 60_000;
/** A longer trace is a session or a job, not a request. */
const TRACE_RECORDS_MAX = 1000;
const KEYS_MAX = 2 ** 20;

export function findTraceChanges(table: RecordTable): readonly Change[] {
  if (!table.hasTraces) return [];
  const traces = collectTraces(table);
  const hops = traces.flatMap((steps) => steps.slice(1).map((to, index): Hop => ({ from: steps[index] as Step, to })));
  const byPair = groupBy(hops, ({ from, to }) => from.key * KEYS_MAX + to.key);
  table.incident.meter(hops.length);
  return [
    ...bestPerService(findMissingSteps(traces, [...byPair.values()], table)),
    ...bestPerService(findSlowHops([...byPair.values()], table)),
  ];
}

const PER_TREND_MAX = 2;

function bestPerService(changes: readonly Change[]): readonly Change[] {
  const ranked = changes.toSorted((a, b) => b.score - a.score || a.line.timeMs - b.line.timeMs);
  return [...groupBy(ranked, ({ service }) => service).values()]
    .slice(0, PER_TREND_MAX)
    .flatMap((same) => same.slice(0, 1));
}

function collectTraces(table: RecordTable): readonly (readonly Step[])[] {
  const { logs, writers } = table.incident;
  const stride = Math.ceil(logs.reduce((sum, { traced }) => sum + traced, 0) / RECORDS_MAX);
  // Whole seconds cannot be ordered among finer times.
  const isCoarse = writers.map(({ writer }) => writer.clock.resolutionMs >= 1000);
  const keys = table.services.map(() => new Map<Message | string, number>());
  let keyCount = 0;
  const traces = new Map<number, Step[]>();
  table.scan(({ trace, timeMs, position, service, node, message, route, isContinuation }) => {
    if (trace === 0 || trace % stride !== 0 || isContinuation || timeMs === UNDATED || isCoarse[node]) return;
    const own = keys[service] as (typeof keys)[number];
    if (!own.has(message ?? route)) own.set(message ?? route, keyCount++);
    const step = {
      key: own.get(message ?? route) as number,
      timeMs,
      position,
      service,
      node,
      isError: (message?.level ?? 0) >= 2,
    };
    if (traces.get(trace)?.push(step) === undefined) traces.set(trace, [step]);
  });
  return [...traces.values()]
    .filter(({ length }) => length <= TRACE_RECORDS_MAX)
    .map((steps) => numberRepeats(steps.sort((a, b) => a.timeMs - b.timeMs)));
}

/** Further repeats are those of a loop. */
const REPEATS_MAX = 3;

function numberRepeats(steps: readonly Step[]): readonly Step[] {
  const counts = new Map<number, number>();
  return steps.map((step) => {
    const earlier = counts.get(step.key) ?? 0;
    counts.set(step.key, earlier + 1);
    return { ...step, key: step.key * REPEATS_MAX + Math.min(earlier, REPEATS_MAX - 1) };
  });
}

interface Hop {
  readonly from: Step;
  readonly to: Step;
}

/** A step that is missing or slow in a greater share of the other traces has no routine. */
const BASELINE_SHARE_MAX = 0.1;
const HOPS_MIN = 5;

function breaksRoutine(window: Window | undefined): window is Window {
  return window !== undefined && window.baseline.count <= BASELINE_SHARE_MAX * window.baseline.of;
}

function findMissingSteps(
  traces: readonly (readonly Step[])[],
  pairs: readonly (readonly Hop[])[],
  table: RecordTable,
): Change[] {
  // The logs cut off the traces at their end.
  const endMs = (table.incident.untilMs ?? 0) - EDGE_MS;
  const visits = groupBy(
    traces
      .filter((steps) => (steps.at(-1) as Step).timeMs < endMs)
      .flatMap((steps) => {
        const last = new Map(steps.map((step) => [step.key, step]));
        return [...last.values()].map((step) => ({ step, keys: last }));
      })
      .sort((a, b) => a.step.timeMs - b.step.timeMs),
    ({ step }) => step.key,
  );
  return pairs.flatMap((hops) => {
    const { from, to } = hops[0] as Hop;
    const all = visits.get(from.key) ?? [];
    if (hops.length < Math.max(HOPS_MIN, all.length / 10) || to.isError) return [];
    const lacking = all.filter(({ keys }) => !keys.has(to.key)).map(({ step }) => step);
    const [window] = findWindows(
      all.map(({ step }) => step.timeMs),
      lacking.map(({ timeMs }) => timeMs),
      true,
    );
    if (!breaksRoutine(window)) return [];
    const steps = lacking.slice(...window.hits);
    const after = table.lineAt((steps[0] as Step).position);
    return [{ ...changeOf(window, to, [to], table), trend: 'missing', after }];
  });
}

/** A hop is slow at this multiple of the first decile of its pair of steps, plus a margin for jitter. */
const SLOW = { ratio: 5, marginMs: 50 };

function findSlowHops(pairs: readonly (readonly Hop[])[], table: RecordTable): Change[] {
  const gapOf = ({ from, to }: Hop): number => to.timeMs - from.timeMs;
  const all = pairs.flatMap((hops) => {
    const usualMs = quantile(hops.map(gapOf), 0.1) as number;
    const limitMs = SLOW.ratio * usualMs + SLOW.marginMs;
    // An id that spans such pauses belongs to a session, and its client decides when the next record comes.
    return hops.length < HOPS_MIN || usualMs > EDGE_MS
      ? []
      : hops.map((hop) => ({ ...hop, isSlow: gapOf(hop) > limitMs }));
  });
  const slowCount = all.filter(({ isSlow }) => isSlow).length;
  // A call and its response belong to one link. Within a service, each step is compared by itself.
  const linkOf = ({ from, to }: Hop): string =>
    from.service === to.service ? `${from.key}` : [from.service, to.service].sort((a, b) => a - b).join();
  return [
    ...groupBy(
      all.sort((a, b) => a.from.timeMs - b.from.timeMs),
      linkOf,
    ).values(),
  ].flatMap((hops) => {
    const slow = hops.filter(({ isSlow }) => isSlow);
    const timesOf = (some: readonly Hop[]): number[] => some.map(({ from }) => from.timeMs);
    const [window] = findWindows(timesOf(hops), timesOf(slow), true, {
      count: slowCount - slow.length,
      of: all.length - hops.length,
    });
    if (!breaksRoutine(window)) return [];
    const counted = slow.slice(...window.hits);
    // The response returns to the caller, so the earlier hop of a trace leads to the service that was called.
    const { from, to } = counted[0] as Hop;
    const durations = {
      medianMs: quantile(counted.map(gapOf), 0.5),
      usualMs: quantile(hops.filter(({ isSlow }) => !isSlow).map(gapOf), 0.5),
    };
    const targets = counted.map((hop) => hop.to).filter(({ service }) => service === to.service);
    return [
      { ...changeOf(window, to, targets, table), ...durations, trend: 'slow_hop', after: table.lineAt(from.position) },
    ];
  });
}

function changeOf(
  { hits: _, ...window }: Window,
  example: Step,
  steps: readonly Step[],
  table: RecordTable,
): Omit<Change, 'trend'> {
  const line = table.lineAt(example.position);
  return {
    ...window,
    service: table.services[example.service] as string,
    nodes: mostFrequentFirst(steps, ({ node }) => node).map(([node]) => node),
    line,
    last: line,
    isOngoing: reachesEnd(window, window.count, (table.incident.untilMs ?? 0) - EDGE_MS),
  };
}
