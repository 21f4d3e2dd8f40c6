/** Charts for `plan_partitions`: load per node, and ownership of the ring. */

import { sumOf } from '../../src/engines/partitioning/balance.ts';
import type { PlacementNode } from '../../src/engines/partitioning/placement.ts';
import type { Ring } from '../../src/engines/partitioning/ring.ts';
import { arcsOf } from '../../src/engines/partitioning/ring-arcs.ts';
import { BARS_MAX, renderBarChart } from '../../src/render/diagrams/bar-chart.ts';
import { renderRing } from '../../src/render/diagrams/ring-diagram.ts';

/** More arcs would be too thin to see and would make the file large. */
const ARCS_MAX = 2_000;

export function renderLoadChart(
  nodes: readonly PlacementNode[],
  shares: ArrayLike<number>,
  isRequestLoad: boolean,
): string {
  const weight = sumOf(nodes.map((node) => node.weight));
  const unit = isRequestLoad ? 'requests' : 'keys';
  return renderBarChart({
    title: `Share of ${unit} per node`,
    subtitle: `marks show the fair share${nodes.length > BARS_MAX ? `; the ${BARS_MAX} most loaded of ${nodes.length}` : ''}`,
    value: { label: `share of all ${unit}`, isPercent: true },
    bars: nodes.map((node, index) => ({ name: node.id, value: shares[index] ?? 0, fair: node.weight / weight })),
  });
}

export function renderRingChart(nodes: readonly PlacementNode[], ring: Ring): string | undefined {
  const arcs = arcsOf(ring).map(({ owner, share }) => ({ owner: nodes[owner]?.id ?? '', share }));
  if (arcs.length > ARCS_MAX) return undefined;
  return renderRing({
    title: 'Ring ownership',
    subtitle: 'clockwise from hash 0 at the top',
    arcs,
  });
}
