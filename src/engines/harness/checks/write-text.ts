/** Phrases that findings about acknowledged writes share. */

import { canonicalJson } from '../../../kernel/canonical-json.ts';
import type { Value } from '../../histories/history.ts';
import { describeFault } from '../faults/kinds.ts';
import type { ClientOperation } from '../operation-log.ts';
import type { InjectedFault } from '../test-record.ts';
import { tookEffect } from './fault-effects.ts';
import { namesOf, type RecordedRun } from './finding.ts';

/** `the acknowledged write of 536 to key 3`. */
export function describeWrite(value: Value, key: Value | undefined): string {
  return `the acknowledged write of ${canonicalJson(value)}${key === undefined ? '' : ` to key ${canonicalJson(key)}`}`;
}

export function describeAcknowledgment(testRun: RecordedRun, write: ClientOperation): string {
  return `${responderOf(testRun, write)} acknowledged it`;
}

export function responderOf(testRun: RecordedRun, { node, respondedBy = node }: ClientOperation): string {
  return namesOf(testRun, [respondedBy]);
}

/** A sentence about `cause`, by default the first fault after `atMs`. Empty if a fault was active then, because the summary names that one. */
export function describeNextFault(
  { plan, record }: RecordedRun,
  atMs: number,
  event: string,
  cause?: InjectedFault,
): string {
  const next = record.faults.filter(tookEffect).find(({ toMs }) => toMs > atMs);
  const fault = cause ?? next;
  if (fault === undefined || fault.fromMs <= atMs) return '';
  const delay = describeDelay(fault.fromMs - atMs);
  return `. ${fault === next ? 'Next fault' : 'Likely cause'}, ${delay} after ${event}: ${describeFault(fault.kind, fault.target, plan.nodes)}`;
}

export function describeDelay(delayMs: number): string {
  return delayMs < 1_000 ? `${Math.ceil(delayMs)} ms` : `${(delayMs / 1_000).toFixed(1)} s`;
}
