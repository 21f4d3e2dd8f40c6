/**
 * What goes on while some nodes or whole sites are down, and what may still fail.
 */

import { restOf } from '../../src/engines/quorum/outage.ts';
import type { QuorumSystem } from '../../src/engines/quorum/quorum-system.ts';
import type { Budget } from '../../src/kernel/budget.ts';
import { defined } from '../../src/kernel/defined.ts';
import { fail, renderReceived } from '../../src/kernel/failure.ts';
import { idsOf } from './describe-structure.ts';
import type { QuorumModel } from './quorum-model.ts';
import type { QuorumReport, QuorumRequest } from './schema.ts';

const NAMES_SHOWN_MAX = 20;

/** Undefined where nothing is said to be down. */
export function presentState(
  { system }: QuorumModel,
  { down, membership_change: change }: QuorumRequest,
  budget: Budget,
): QuorumReport['now'] {
  if (down === undefined || down.length === 0) return undefined;
  // A new member counts for the quorum before it can help to reach one.
  const joining = change?.to.filter((id) => !change.from.includes(id)) ?? [];
  const isDown = nodesDown(system, [...down, ...joining]);
  const [reads, writes] = [system.reads, system.writes].map((side) => restOf(side, (node) => isDown.has(node), budget));
  if (reads === undefined || writes === undefined) return undefined;
  const isKnown = reads.failures !== undefined && writes.failures !== undefined;
  return {
    down: idsOf(system).filter((_, index) => isDown.has(index)),
    reads: reads.isUp,
    writes: writes.isUp,
    ...defined({ further_failures: isKnown ? Math.min(reads.failures ?? 0, writes.failures ?? 0) : undefined }),
  };
}

/** By the names of nodes or of the zones around them. */
function nodesDown({ nodes, zones }: QuorumSystem, down: readonly string[]): ReadonlySet<number> {
  const liesIn = (zone: number | undefined, name: string): boolean =>
    zone !== undefined && (zones[zone]?.id === name || liesIn(zones[zone]?.within, name));
  return new Set(
    down.flatMap((name, place) => {
      const found = nodes.flatMap(({ id, zone }, index) => (id === name || liesIn(zone, name) ? [index] : []));
      return found.length > 0 ? found : failForName(name, place, [...nodes, ...zones]);
    }),
  );
}

function failForName(name: string, place: number, known: readonly { readonly id: string }[]): never {
  const names = known.map(({ id }) => id);
  return fail('input/invalid', {
    message: 'there is no node or site of this name',
    path: `down[${place}]`,
    received: renderReceived(name),
    expected: `one of ${names.slice(0, NAMES_SHOWN_MAX).join(', ')}`,
    nextStep: `Give e.g. "down":["${names[0] ?? 'n1'}"].`,
  });
}
