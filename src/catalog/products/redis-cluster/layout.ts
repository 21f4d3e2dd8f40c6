import type { LayoutRule } from '../layout.ts';

/** Three masters with one replica each. */
const REPLICATED_NODES_MIN = 6;

/** Completes a cluster whose size is missing, or too small for the default of one replica per master. */
export const assumeMasters: LayoutRule = ({ settings, nodes, isSized }) => {
  const hasRoles = nodes.some((node) => node.role !== undefined || 'replica_of' in node);
  if ('cluster-replicas' in settings || 'masters' in settings || hasRoles) return undefined;
  if (!isSized)
    return { readings: [{ size: REPLICATED_NODES_MIN }], note: 'Assumed: 3 masters with one replica each.' };
  if (nodes.length >= REPLICATED_NODES_MIN) return undefined;
  return {
    readings: [{ settings: { 'cluster-replicas': 0 } }],
    note: `Assumed: all ${nodes.length} nodes are masters without replicas.`,
  };
};
