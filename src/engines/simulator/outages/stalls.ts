/**
 * Finds the runs in which writes never resume under a fault that has no end, such as the loss of a majority. A run can
 * also end during a slow failover, so each suspected run is repeated with time for several more failovers.
 */
import type { Budget } from '../../../kernel/budget.ts';
import type { Milliseconds, Seed } from '../../../kernel/units.ts';
import type { Fault } from '../../protocols/kit/fault.ts';
import { singleRunRequest } from '../counterexample.ts';
import { faultsOfRun, type PreparedSimulation, prepare } from '../prepare.ts';
import { run } from '../run/run.ts';
import { US_PER_MS } from '../run/schedule.ts';
import { isAttemptedWrite, type RunSummary } from '../summary.ts';

export const WRITES_RESUME = 'writes resume';

export interface Stalls {
  /** The seeds of the runs in which writes never resumed. */
  readonly seeds: readonly Seed[];
  /** A stalled run had no successful write for at least this long. */
  readonly waitMs: Milliseconds;
  /** False if the budget ran out before every suspected run was repeated. */
  readonly isComplete: boolean;
}

const WAIT_MS_MIN = 10_000;
const TIMEOUTS_PER_WAIT = 5;
const OPERATIONS_PER_WAIT = 50;
/** A write crosses a slow link or disk at most this often. */
const DELAYS_PER_WRITE = 6;
/** A run is suspected if its last write precedes this share of the fault phase. */
const LATE_SHARE = 0.9;

/** Undefined if every fault ends, or if no client writes. `faultsMs` is the time that the faults need to take effect. */
export function findStalls(
  prepared: PreparedSimulation,
  runs: readonly RunSummary[],
  faultsMs: Milliseconds,
  budget: Budget,
): Stalls | undefined {
  const { request, timeout } = prepared;
  const { workload, durationMs } = request;
  const faults = faultsOfRun(prepared, request.seed);
  const hasWriters = runs.some(({ availability }) => availability !== undefined);
  if (!faults.some(isEndless) || !hasWriters || (request.schedule ?? workload.script) !== undefined) return undefined;
  // A write that is only slow must not time out.
  const delaysMs = faults.map((fault) => ('delayMs' in fault ? DELAYS_PER_WRITE * fault.delayMs : 0));
  const timeoutMs = Math.max(workload.retry.timeoutMs, ...delaysMs);
  const waitMs = Math.max(WAIT_MS_MIN, TIMEOUTS_PER_WAIT * timeout.ms, 2 * request.nodes * timeoutMs);
  const { operationsMax: _, ratePerSecond: __, ...unlimited } = workload;
  const longer = {
    durationMs: Math.max(durationMs, faultsMs) + 2 * waitMs,
    settleMs: 0,
    stopAtViolation: false,
    workload: { ...unlimited, thinkMs: waitMs / OPERATIONS_PER_WAIT, retry: { ...workload.retry, timeoutMs } },
  };
  const isStalled = ({ seed }: RunSummary): boolean => {
    if (budget.exhausted !== undefined) return false;
    const { operations, exhausted } = run(
      prepare({ ...singleRunRequest(request, seed), ...longer }).optionsOf(seed, budget),
    );
    const writes = operations.filter(isAttemptedWrite);
    const lastUs = writes.reduce((us, each) => Math.max(us, each.outcome === 'ok' ? Number(each.completedUs) : 0), 0);
    const isSilent = lastUs < (longer.durationMs - waitMs) * US_PER_MS;
    return exhausted === undefined && isSilent && writes.some(({ invokedUs }) => invokedUs >= lastUs);
  };
  // The first run is always repeated, because a fault can stop writes after a delay that outlasts the run.
  const [first, ...others] = runs;
  const isFirstStalled = first !== undefined && isStalled(first);
  const suspected = others.filter(({ lastWriteMs }) => isFirstStalled || lastWriteMs < LATE_SHARE * durationMs);
  const stalled = [...(isFirstStalled ? [first] : []), ...suspected.filter(isStalled)];
  return { seeds: stalled.map(({ seed }) => seed), waitMs, isComplete: budget.exhausted === undefined };
}

export function isEndless({ kind, untilMs }: Fault): boolean {
  return kind !== 'command' && untilMs === undefined;
}
