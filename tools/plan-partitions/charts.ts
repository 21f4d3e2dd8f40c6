/**
 * The pictures of an answer: the load of each node, and who owns which part of a ring.
 */

import { sumOf } from '../../src/engines/partitioning/balance.ts';
import type { PlacementNode } from '../../src/engines/partitioning/placement.ts';
import type { Ring } from '../../src/engines/partitioning/ring.ts';
import { arcsOf } from '../../src/engines/partitioning/ring-arcs.ts';
import { BARS_MAX, renderBarChart } from '../../src/render/diagrams/bar-chart.ts';
import { renderRing } from '../../src/render/diagrams/ring-diagram.ts';

/** More arcs would be thinner than a line, and the file large. */
const ARCS_MAX = 2_000;

export function drawLoads(nodes: readonly PlacementNode[], shares: ArrayLike<number>, isOfRequests: boolean): string {
  const weight = sumOf(nodes.map((node) => node.weight));
  const what = isOfRequests ? 'requests' : 'keys';
  return renderBarChart({
    title: `How many ${what} each node has`,
    subtitle: `marks show the fair share${nodes.length > BARS_MAX ? `; the ${BARS_MAX} fullest of ${nodes.length}` : ''}`,
    value: { label: `part of all ${what}`, isPercent: true },
    bars: nodes.map((node, index) => ({ name: node.id, value: shares[index] ?? 0, fair: node.weight / weight })),
  });
}

export function drawRing(nodes: readonly PlacementNode[], ring: Ring): string | undefined {
  const arcs = arcsOf(ring).map(({ owner, share }) => ({ owner: nodes[owner]?.id ?? '', share }));
  if (arcs.length > ARCS_MAX) return undefined;
  return renderRing({
    title: 'Which node owns which part of the ring',
    subtitle: 'clockwise from hash 0 at the top',
    arcs,
  });
}
