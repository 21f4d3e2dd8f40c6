/** Finds the gaps between the surviving writes of a probed run, and attributes each to a fault. */
import type { Milliseconds, NodeIndex } from '../../../kernel/units.ts';
import type { InjectedFault } from './fault-class.ts';
import type { NodeEvent, ProbedRun } from './probe.ts';

export interface Gap {
  /** The position of the fault in the run. */
  readonly index: number;
  readonly injected: InjectedFault;
  readonly startMs: Milliseconds;
  readonly lengthMs: Milliseconds;
  /** The gap began after the fault had ended. */
  readonly isRejoin: boolean;
  /** Writes resumed only after the fault had ended. */
  readonly outlastsFault: boolean;
  /** Writes did not resume, or resumed only because the run ended a fault that has no end of its own. */
  readonly isOngoing: boolean;
  readonly leaderAfter: NodeIndex | undefined;
  /** The time from the fault until the leader stepped down, if it did so before writes resumed. */
  readonly stepDownMs: Milliseconds | undefined;
  readonly lostWrites: number;
  /** The time during which the lost writes were acknowledged, apart from `returnLossMs`. */
  readonly lostSpanMs: Milliseconds;
  /** The time during which a node acknowledged lost writes after it returned from the crash or the pause. */
  readonly returnLossMs: Milliseconds;
}

/** A gap of at most `resolutionMs` counts only if the leader changed in it. */
export function findGaps(run: ProbedRun, resolutionMs: Milliseconds): Gap[] {
  const { survived, endMs, elections } = run;
  const gaps = [...survived, undefined].flatMap((next, position) => {
    const previous = survived[position - 1];
    const fromMs = previous?.atMs ?? -Infinity;
    const untilMs = next?.atMs ?? endMs;
    const isFailover =
      next?.node !== previous?.node && elections.some(({ atMs }) => fromMs - resolutionMs < atMs && atMs <= untilMs);
    if (untilMs - fromMs <= resolutionMs && !isFailover) return [];
    const gap = attribute(run, fromMs, next, resolutionMs);
    return gap === undefined ? [] : [gap];
  });
  return gaps.map((gap, position) => {
    // A deposed leader can acknowledge writes after the gap, so a loss belongs to the latest fault with a gap.
    const fromMs = gaps.slice(0, position).some(({ index }) => index < gap.index) ? gap.injected.fault.atMs : -Infinity;
    const untilMs = gaps.find(({ index }) => index > gap.index)?.injected.fault.atMs ?? Infinity;
    const lost = run.lost.filter(({ atMs }) => atMs >= fromMs - resolutionMs && atMs < untilMs - resolutionMs);
    const { fault, nodes } = gap.injected;
    const returnMs = fault.kind === 'crash' || fault.kind === 'pause' ? (fault.untilMs ?? run.healMs) : Infinity;
    const followsReturn = ({ atMs, node }: NodeEvent): boolean => atMs >= returnMs && nodes.includes(node);
    return {
      ...gap,
      lostWrites: lost.length,
      lostSpanMs: spanOf(
        lost.filter((write) => !followsReturn(write)),
        resolutionMs,
      ),
      returnLossMs: spanOf(lost.filter(followsReturn), resolutionMs),
    };
  });
}

/** The cause is the first fault that starts in the gap, or else the latest one before it. */
function attribute(
  { faults, healMs, endMs, stepDowns, elections }: ProbedRun,
  fromMs: Milliseconds,
  next: NodeEvent | undefined,
  resolutionMs: Milliseconds,
): Omit<Gap, 'lostWrites' | 'lostSpanMs' | 'returnLossMs'> | undefined {
  const untilMs = next?.atMs ?? endMs;
  const started = faults.filter(({ fault }) => fault.atMs < untilMs);
  // A write in flight can be acknowledged just after the fault.
  const injected = started.find(({ fault }) => fault.atMs >= fromMs - resolutionMs) ?? started.at(-1);
  if (injected === undefined) return undefined;
  const { fault, leader } = injected;
  const faultEndMs = Math.min(
    fault.untilMs ?? Infinity,
    fault.kind === 'crash' && fault.untilMs === undefined ? Infinity : healMs,
  );
  const startMs = Math.max(fromMs, fault.atMs);
  const isRejoin = startMs > Math.max(fault.atMs + resolutionMs, faultEndMs - resolutionMs);
  const outlastsFault = !isRejoin && untilMs >= faultEndMs;
  const isOngoing = next === undefined || (outlastsFault && fault.untilMs === undefined);
  // In a chain or with Byzantine replicas, a node that never led can acknowledge the write.
  const elected = elections.filter(({ atMs }) => atMs <= untilMs);
  const stepDown = stepDowns.find(({ atMs, node }) => node === leader && atMs >= fault.atMs && atMs < untilMs);
  return {
    index: faults.indexOf(injected),
    injected,
    startMs,
    lengthMs: untilMs - startMs,
    isRejoin,
    outlastsFault,
    isOngoing,
    leaderAfter: isOngoing ? undefined : (elected.find(({ node }) => node === next?.node) ?? elected.at(-1))?.node,
    stepDownMs: stepDown && stepDown.atMs - fault.atMs,
  };
}

/** The time that the writes cover, without the pauses between bursts. */
function spanOf(writes: readonly NodeEvent[], resolutionMs: Milliseconds): Milliseconds {
  const steps = writes.map(({ atMs }, position) => atMs - (writes[position - 1]?.atMs ?? atMs));
  return steps.filter((ms) => ms <= resolutionMs).reduce((sum, ms) => sum + ms, 0);
}
