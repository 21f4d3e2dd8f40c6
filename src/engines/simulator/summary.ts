/** The summary of one run, as plain data that can be sent between threads and aggregated. */
import type { Milliseconds, Seed } from '../../kernel/units.ts';
import { checkHistory, type HistoryFindings } from './client-history.ts';
import { type Histogram, histogramOf } from './histogram.ts';
import type { Operation } from './run/operation.ts';
import type { RunOptions } from './run/options.ts';
import type { RunResult } from './run/run-result.ts';
import { US_PER_MS } from './run/schedule.ts';

export interface PropertyViolation {
  readonly property: string;
  /** The violation message. */
  readonly text: string;
  /** Virtual time. Absent for properties that are checked over the whole run. */
  readonly atMs?: Milliseconds;
}

export interface RunSummary {
  readonly seed: Seed;
  readonly violations: readonly PropertyViolation[];
  readonly reached: readonly string[];
  readonly acknowledgedWrites: number;
  /** The time of the last write that succeeded in the fault phase; 0 without one. */
  readonly lastWriteMs: Milliseconds;
  readonly effectiveFaults: RunResult['effectiveFaults'];
  readonly staleReads: number;
  /** The number of acknowledged writes missing at the end. Undefined if no property tracks them. */
  readonly lostWrites: number | undefined;
  /** The reason why the linearizability check was inconclusive, if it was. */
  readonly undecided: string | undefined;
  readonly latencyMs: Histogram;
  readonly writeLatencyMs: Histogram;
  readonly operations: { readonly ok: number; readonly failed: number; readonly open: number; readonly shed: number };
  readonly durationMs: Milliseconds;
  readonly throughputPerSecond: number;
  /** The fraction of the fault phase in which writes succeeded. Undefined without writes. */
  readonly availability: number | undefined;
  readonly failoverMs: readonly Milliseconds[];
  readonly leaderlessMs: Milliseconds;
  readonly elections: number;
  /** The number of completed failovers: another node succeeded the leader. */
  readonly leaderChanges: number;
  /** The number of crashes, pauses and partitions that hit a leader. */
  readonly leaderFaults: number;
  readonly messages: { readonly sent: number; readonly lost: number; readonly bytes: number };
  readonly events: number;
  readonly hash: string;
  readonly exhausted: string | undefined;
  /** Whether all nodes were up at the end, so that writes were required to succeed. */
  readonly mustRecover: boolean;
}

/** The name of the liveness property that applies to every protocol. */
export const LIVENESS = 'progress after the faults';
export const LINEARIZABILITY = 'linearizability';

export function summarizeRun(options: RunOptions, result: RunResult): RunSummary {
  const history =
    options.definition.history(options.config) === 'linearizable' ? checkHistory(result, options.budget) : NO_HISTORY;
  const succeeded = result.operations.filter(({ outcome }) => outcome === 'ok');
  const writes = succeeded.filter(({ isWrite }) => isWrite);
  const count = (outcome: Operation['outcome']): number =>
    result.operations.filter((operation) => operation.outcome === outcome).length;
  return {
    seed: options.seed,
    violations: [
      ...result.violations.map(({ property, text, atUs }) => ({ property, text, atMs: atUs / US_PER_MS })),
      ...history.violations.map(({ text, atUs }) => ({ property: LINEARIZABILITY, text, atMs: atUs / US_PER_MS })),
      ...livenessOf(options, result),
    ],
    reached: result.reached,
    acknowledgedWrites: writes.length,
    lastWriteMs: (writes.findLast(({ completedUs = 0 }) => completedUs <= result.healUs)?.completedUs ?? 0) / US_PER_MS,
    effectiveFaults: result.effectiveFaults,
    staleReads: history.staleReads,
    lostWrites: result.lostWrites?.length,
    undecided: history.undecided,
    latencyMs: histogramOf(succeeded.map(latencyMs)),
    writeLatencyMs: histogramOf(writes.map(latencyMs)),
    operations: { ok: succeeded.length, failed: count('failed'), open: count('open'), shed: result.shed },
    durationMs: result.endUs / US_PER_MS,
    throughputPerSecond: result.endUs === 0 ? 0 : (succeeded.length * 1000 * US_PER_MS) / result.endUs,
    availability: availabilityOf(result, options),
    failoverMs: result.failovers.flatMap(({ tookUs }) => (tookUs === undefined ? [] : [tookUs / US_PER_MS])),
    leaderlessMs: result.leaderlessUs / US_PER_MS,
    elections: result.elections,
    leaderChanges: result.leaderChanges,
    leaderFaults: result.failovers.length,
    messages: result.messages,
    events: result.events,
    hash: result.hash,
    exhausted: result.exhausted,
    mustRecover: result.permanentlyDown === 0,
  };
}

const NO_HISTORY: HistoryFindings = { violations: [], staleReads: 0, undecided: undefined };

function latencyMs({ invokedUs, completedUs }: Operation): Milliseconds {
  return ((completedUs ?? invokedUs) - invokedUs) / US_PER_MS;
}

/**
 * Liveness after the fault phase: the `eventually` properties hold, and some write invoked afterward completes. Checked
 * only if all nodes are up again; the availability metric covers permanent failures.
 */
function livenessOf(options: RunOptions, result: RunResult): PropertyViolation[] {
  if (result.pending === undefined || result.permanentlyDown > 0) return [];
  const pending = result.pending.map(({ property, text }) => ({ property, text }));
  const after = result.operations.filter(({ isWrite, invokedUs }) => isWrite && invokedUs >= result.healUs);
  const isStuck =
    after.length >= Math.max(1, options.clients.count) && after.every(({ outcome }) => outcome === 'open');
  const settle = `${options.settleMs} ms`;
  return isStuck
    ? [
        ...pending,
        { property: LIVENESS, text: `none of ${after.length} writes after the faults succeeded within ${settle}` },
      ]
    : pending;
}

/** Slots are long enough for a healthy cluster to complete a write in each. */
const SLOT_MS_MIN = 100;
const SLOT_PER_LATENCY = 4;
const SLOT_PER_THINK_TIME = 5;
/** Think time lengthens the slots only while the run keeps this many. */
const SLOTS_MIN = 100;

/** A failed compare-and-set is a valid response, not a rejected write. */
export function isAttemptedWrite({ isWrite, outcome, command }: Operation): boolean {
  return isWrite && (outcome !== 'failed' || command.kind === 'write');
}

/**
 * Divides the fault phase into slots. A slot counts if a write was pending or rejected in it, and is available if a
 * write succeeded in it.
 */
function availabilityOf(
  { operations, healUs, endUs }: RunResult,
  { clients, durationMs }: RunOptions,
): number | undefined {
  const writes = operations.filter(isAttemptedWrite);
  const succeeded = writes.filter(({ outcome }) => outcome === 'ok');
  if (writes.length === 0) return undefined;
  const sorted = succeeded.map(latencyMs).sort((a, b) => a - b);
  const pacedMs = Math.min(SLOT_PER_THINK_TIME * clients.thinkMs, durationMs / SLOTS_MIN);
  const slotUs =
    Math.max(SLOT_MS_MIN, pacedMs, SLOT_PER_LATENCY * (sorted[Math.floor(sorted.length / 2)] ?? 0)) * US_PER_MS;
  const slots = Math.max(1, Math.floor(Math.min(healUs, endUs) / slotUs));
  const requested = new Uint8Array(slots);
  const served = new Uint8Array(slots);
  for (const { invokedUs, completedUs, outcome } of writes) {
    const last = Math.min(slots - 1, Math.floor((completedUs ?? endUs) / slotUs));
    for (let slot = Math.floor(invokedUs / slotUs); slot <= last; slot++) requested[slot] = 1;
    if (outcome === 'failed') continue;
    const slot = completedUs === undefined ? slots : Math.floor(completedUs / slotUs);
    if (slot < slots) served[slot] = 1;
  }
  const requestedCount = requested.reduce((sum, each) => sum + each, 0);
  return requestedCount === 0 ? undefined : served.reduce((sum, each) => sum + each, 0) / requestedCount;
}
