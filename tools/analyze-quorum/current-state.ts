/**
 * Computes whether reads and writes are available while nodes or sites are down, and how many more failures are
 * tolerated.
 */

import { analyzeOutage } from '../../src/engines/quorum/outage.ts';
import type { QuorumSystem } from '../../src/engines/quorum/quorum-system.ts';
import type { Budget } from '../../src/kernel/budget.ts';
import { defined } from '../../src/kernel/defined.ts';
import { fail, renderReceived } from '../../src/kernel/failure.ts';
import { idsOf } from './describe-structure.ts';
import type { QuorumModel } from './quorum-model.ts';
import type { QuorumReport, QuorumRequest } from './schema.ts';

const LISTED_NAMES_MAX = 20;

/** Returns undefined if the request lists nothing as down. */
export function currentState(
  { system }: QuorumModel,
  { down, membership_change: change }: QuorumRequest,
  budget: Budget,
): QuorumReport['now'] {
  if (down === undefined || down.length === 0) return undefined;
  // A new member raises the quorum size before it has caught up enough to acknowledge writes.
  const joining = change?.to.filter((id) => !change.from.includes(id)) ?? [];
  const isDown = nodesDown(system, [...down, ...joining]);
  const [reads, writes] = [system.reads, system.writes].map((side) =>
    analyzeOutage(side, (node) => isDown.has(node), budget),
  );
  if (reads === undefined || writes === undefined) return undefined;
  const isKnown = reads.failures !== undefined && writes.failures !== undefined;
  return {
    down: idsOf(system).filter((_, index) => isDown.has(index)),
    reads: reads.isUp,
    writes: writes.isUp,
    ...defined({ further_failures: isKnown ? Math.min(reads.failures ?? 0, writes.failures ?? 0) : undefined }),
  };
}

/** Resolves names of nodes, or of enclosing zones, to node indices. */
function nodesDown({ nodes, zones }: QuorumSystem, down: readonly string[]): ReadonlySet<number> {
  const isInZone = (zone: number | undefined, name: string): boolean =>
    zone !== undefined && (zones[zone]?.id === name || isInZone(zones[zone]?.within, name));
  return new Set(
    down.flatMap((name, position) => {
      const matches = nodes.flatMap(({ id, zone }, index) => (id === name || isInZone(zone, name) ? [index] : []));
      return matches.length > 0 ? matches : failOnUnknownName(name, position, [...nodes, ...zones]);
    }),
  );
}

function failOnUnknownName(name: string, position: number, candidates: readonly { readonly id: string }[]): never {
  const names = candidates.map(({ id }) => id);
  return fail('input/invalid', {
    message: 'unknown node or site',
    path: `down[${position}]`,
    received: renderReceived(name),
    expected: `one of ${names.slice(0, LISTED_NAMES_MAX).join(', ')}`,
    nextStep: `Use a listed name, e.g. "down":["${names[0] ?? 'n1'}"].`,
  });
}
