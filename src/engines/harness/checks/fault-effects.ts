/** The observed effects of the faults of a real-time run. */

import { FAULTS, isNetworkFault } from '../faults/kinds.ts';
import type { ClientOperation } from '../operation-log.ts';
import { successes } from '../operation-log.ts';
import type { InjectedFault } from '../test-record.ts';

export function tookEffect({ kind, messagesAffected }: InjectedFault): boolean {
  return messagesAffected > 0 || !isNetworkFault(kind);
}

/** Like `tookEffect`, but without the power losses that dropped nothing. */
export function tookFullEffect(fault: InjectedFault): boolean {
  return tookEffect(fault) && fault.disk?.isLossless !== true;
}

/**
 * The likely cause of a lost write: the first fault after its acknowledgment, preferably one that dropped data. A read
 * that still returned the write rules out earlier restarts, but no partition or pause: a deposed leader keeps serving.
 */
export function causeOfLoss(
  faults: readonly InjectedFault[],
  acknowledgedMs: number,
  lastReadMs = acknowledgedMs,
  missedMs = Infinity,
): InjectedFault | undefined {
  const sinceMs = ({ kind }: InjectedFault): number =>
    kind === 'kill' || kind === 'power-loss' ? Math.max(acknowledgedMs, lastReadMs) : acknowledgedMs;
  const between = faults.filter((fault) => tookEffect(fault) && fault.toMs > sinceMs(fault) && fault.fromMs < missedMs);
  return between.find(tookFullEffect) ?? between[0];
}

/** Whether a fault of this kind has taken effect. */
export function hasKindTakenEffect(kind: InjectedFault['kind'], faults: readonly InjectedFault[]): boolean {
  return faults.some((fault) => fault.kind === kind && tookEffect(fault));
}

/** Successful operations that began and ended within the interval. */
export function successesDuring(
  { fromMs, toMs }: Pick<InjectedFault, 'fromMs' | 'toMs'>,
  operations: readonly ClientOperation[],
): ClientOperation[] {
  return successes(operations).filter(({ startMs, endMs = Infinity }) => startMs >= fromMs && endMs <= toMs);
}

/** The nodes that the fault separates from its target, and that could therefore take over. */
export function possibleSuccessors({ kind, target }: InjectedFault, nodes: number): number[] {
  const replicas = target.replicas ?? Array.from({ length: nodes }, (_, node) => node);
  const others = replicas.filter((node) => node !== target.targetNode);
  if (FAULTS[kind].causesFailover !== true || target.isFollower === true) return [];
  if (!isNetworkFault(kind)) return others.filter((node) => !target.processes.includes(node));
  return others.filter((node) => target.links.some(([from, to]) => from === target.targetNode && to === node));
}
