/** The write latency and the RPO that a problem requires, and the verdict on a design for each. */
import { plural } from '../../../src/kernel/format.ts';
import type { Text } from '../../../src/kernel/text.ts';
import type { VerdictStatus } from '../../../src/kernel/verdict.ts';
import type { Problem } from '../problem.ts';
import type { Bounds } from '../solution/distances.ts';

export function hasTargets({ max_write_latency_ms: maxMs, rpo_ms: rpoMs, client_sites: clients }: Problem): boolean {
  return (maxMs ?? rpoMs ?? clients?.[0]) !== undefined;
}

export function latencyVerdict({ minMs, maxMs }: Bounds, limitMs: number): VerdictStatus {
  if (maxMs <= limitMs) return 'holds';
  return minMs > limitMs ? 'violated' : 'unknown';
}

/** The RPO applies to this many node failures, and separately to the loss of a site. */
export interface StatedFailure {
  readonly nodes: number;
  readonly includesSite: boolean;
}

/** Covers the outage in `down` too. Without any failure, an RPO would hold vacuously. */
export function statedFailure({ failure_tolerance: failures = 1, sites = {}, down = [] }: Problem): StatedFailure {
  const counts = new Map(Object.entries(sites));
  const lost = [...new Set(down)].map((name) => counts.get(name) ?? 1);
  const includesSite = counts.size > 1;
  const outage = includesSite && lost.length === 1 ? 1 : lost.reduce((sum, each) => sum + each, 0);
  return { nodes: Math.max(1, failures, outage), includesSite };
}

/** E.g. "2 node failures or the loss of a site". */
export function formatFailure({ nodes, includesSite }: StatedFailure): string {
  return `${plural(nodes, 'node failure')}${includesSite ? ' or the loss of a site' : ''}`;
}

/** The durability of a design under the stated failure. */
export interface Durability {
  /** Whether every acknowledged write survives it. */
  readonly status: VerdictStatus;
  /** The node failures that lose nothing, up to the stated number. */
  readonly nodeFailures: number;
  readonly isSiteSafe: boolean;
  /** If the status is violated, a number of node failures that loses a write. Undefined if only a site does. */
  readonly lossyFailures?: number | undefined;
  /** True if the failure can take every replica, so that no lag bounds the loss. */
  readonly losesEveryCopy: boolean;
  /** A clause that says why the status is unknown. */
  readonly gap?: Text;
  /** A sentence that the status depends on. */
  readonly condition?: string | undefined;
}

export function unknownDurability(gap: Text): Durability {
  return { status: 'unknown', nodeFailures: 0, isSiteSafe: false, losesEveryCopy: false, gap };
}

/** Only a design without loss meets an RPO, because nothing bounds the lag of asynchronous replication. */
export function rpoVerdict({ status, losesEveryCopy }: Durability, rpoMs: number): VerdictStatus {
  return status === 'violated' && rpoMs > 0 && !losesEveryCopy ? 'unknown' : status;
}

/** A clause that gives the reason for `rpoVerdict`. */
export function describeDurability(durability: Durability, problem: Problem): Text {
  const { status, lossyFailures, losesEveryCopy, gap } = durability;
  const stated = statedFailure(problem);
  if (status === 'holds') return `no acknowledged write is lost after ${formatFailure(stated)}`;
  if (gap !== undefined) return gap;
  const failure = `the failure of ${lossyFailures === undefined ? 'a site' : plural(lossyFailures, 'node')}`;
  return losesEveryCopy
    ? `${formatFailure(stated)} can lose every copy of the data`
    : `${failure} can lose the writes within the replication lag, which has no proven bound`;
}
