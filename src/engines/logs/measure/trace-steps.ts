/** Compares the consecutive records of traces: which step goes missing, and which hop between two records becomes slow. */
import { EDGE_MS } from '../model/thresholds.ts';
import type { Message } from '../table/message-groups.ts';
import type { RecordTable } from '../table/record-table.ts';
import { UNDATED } from '../table/scan-rows.ts';
import type { Change } from './change.ts';
import { findWindows, quantile, type Window } from './compare.ts';
import { mostFrequentFirst, reachesEnd } from './requests.ts';

interface Step {
  /** The same for the records of one service with one message or route, and as many of them earlier in their traces. */
  readonly key: number;
  readonly timeMs: number;
  readonly position: number;
  readonly service: number;
  readonly node: number;
  /** An error is never expected, and a debug line may depend on a cache. */
  readonly isOptional: boolean;
}

/** Beyond this many records, the traces are sampled by their ids. */
const RECORDS_MAX = 60_000;
/** A longer trace is a session or a job, not a request. */
const TRACE_RECORDS_MAX = 1000;
const DEBUG = /^.{0,30}\b(?:DEBUG|TRACE)\b/;
const KEYS_MAX = 2 ** 20;

export function findTraceChanges(table: RecordTable): readonly Change[] {
  if (!table.hasTraces) return [];
  const traces = collectTraces(table);
  const hops = traces.flatMap((steps) => steps.slice(1).map((to, index): Hop => ({ from: steps[index] as Step, to })));
  const byPair = Map.groupBy(hops, ({ from, to }) => from.key * KEYS_MAX + to.key);
  const expected = hops.filter(({ to }) => !to.isOptional);
  table.incident.meter(hops.length);
  return [
    ...bestPerService(findMissingSteps(traces, [...byPair.values()], table)),
    ...bestPerService(DELAYS.flatMap((delay) => findSlowHops(expected, delay, table))),
  ];
}

const PER_TREND_MAX = 2;

function bestPerService(changes: readonly Change[]): readonly Change[] {
  const ranked = changes.toSorted((a, b) => b.score - a.score || a.line.timeMs - b.line.timeMs);
  return [...Map.groupBy(ranked, ({ service }) => service).values()]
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
  table.scan(
    ({ trace, timeMs, position, service, node, message, route, isContinuation }) => {
      if (isContinuation || timeMs === UNDATED || isCoarse[node]) return;
      const own = keys[service] as (typeof keys)[number];
      if (!own.has(message ?? route)) own.set(message ?? route, keyCount++);
      const step = {
        key: own.get(message ?? route) as number,
        timeMs,
        position,
        service,
        node,
        isOptional: message !== undefined && (message.level >= 2 || DEBUG.test(message.text)),
      };
      if (traces.get(trace)?.push(step) === undefined) traces.set(trace, [step]);
    },
    { traceStride: stride },
  );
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
const BASELINE_SHARE_MAX = { missing: 0.02, slow: 0.1 };
const HOPS_MIN = 5;

function breaksRoutine(window: Window | undefined, shareMax: number): window is Window {
  return window !== undefined && window.baseline.count <= shareMax * window.baseline.of;
}

function findMissingSteps(
  traces: readonly (readonly Step[])[],
  pairs: readonly (readonly Hop[])[],
  table: RecordTable,
): Change[] {
  // The logs cut off the traces at their end.
  const endMs = (table.incident.untilMs ?? 0) - EDGE_MS;
  const visits = Map.groupBy(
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
    if (hops.length < Math.max(HOPS_MIN, all.length / 10) || to.isOptional) return [];
    const lacking = all.filter(({ keys }) => !keys.has(to.key)).map(({ step }) => step);
    const [window] = findWindows(
      all.map(({ step }) => step.timeMs),
      lacking.map(({ timeMs }) => timeMs),
      true,
    );
    if (!breaksRoutine(window, BASELINE_SHARE_MAX.missing)) return [];
    const steps = lacking.slice(...window.hits);
    const after = table.lineAt((steps[0] as Step).position);
    return [{ ...changeOf(window, to, [to], table), trend: 'missing', after }];
  });
}

/**
 * A hop is slow at a multiple of a low quantile of its kind, plus a margin for jitter. A small delay needs a past of
 * its own. A gross one is so rare in all other hops that one fast hop before it is enough.
 */
const DELAYS = [
  { quantile: 0.1, ratio: 5, marginMs: 50, hasPeers: false },
  { quantile: 0.03, ratio: 20, marginMs: 500, hasPeers: true },
] as const;

function findSlowHops(every: readonly Hop[], delay: (typeof DELAYS)[number], table: RecordTable): Change[] {
  const gapOf = ({ from, to }: Hop): number => to.timeMs - from.timeMs;
  // A step that another service calls takes the same time for every caller.
  const kindOf = ({ from, to }: Hop): number => (from.service === to.service ? from.key + 1 : 0) * KEYS_MAX + to.key;
  const all = [...Map.groupBy(every, kindOf).values()]
    .flatMap((hops) => {
      const usualMs = quantile(hops.map(gapOf), delay.quantile) as number;
      const limitMs = delay.ratio * usualMs + delay.marginMs;
      // An id that spans such pauses belongs to a session, and its client decides when the next record comes.
      return hops.length < HOPS_MIN || usualMs > EDGE_MS
        ? []
        : hops.map((hop) => ({ ...hop, isSlow: gapOf(hop) > limitMs }));
    })
    .sort((a, b) => a.from.timeMs - b.from.timeMs);
  const slowCount = all.filter(({ isSlow }) => isSlow).length;
  // Each kind of hop is compared by itself, and with the other calls and responses between the same two services.
  const links = Map.groupBy(
    all.filter(({ from, to }) => from.service !== to.service),
    ({ from, to }) => [from.service, to.service].sort((a, b) => a - b).join(),
  );
  return [...links.values(), ...Map.groupBy(all, kindOf).values()].flatMap((hops) => {
    const slow = hops.filter(({ isSlow }) => isSlow);
    const timesOf = (some: readonly Hop[]): number[] => some.map(({ from }) => from.timeMs);
    const peers = { count: slowCount - slow.length, of: all.length - hops.length };
    const [window] = findWindows(timesOf(hops), timesOf(slow), true, delay.hasPeers ? peers : undefined);
    if (!breaksRoutine(window, BASELINE_SHARE_MAX.slow)) return [];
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
  { fromMs, untilMs, count, of, baseline, score, isSignificant }: Window,
  example: Step,
  steps: readonly Step[],
  table: RecordTable,
): Omit<Change, 'trend'> {
  const line = table.lineAt(example.position);
  return {
    fromMs,
    untilMs,
    count,
    of,
    baseline,
    score,
    isSignificant,
    service: table.services[example.service] as string,
    nodes: mostFrequentFirst(steps, ({ node }) => node).map(([node]) => node),
    line,
    last: line,
    isOngoing: reachesEnd({ fromMs, untilMs }, count, (table.incident.untilMs ?? 0) - EDGE_MS),
  };
}
