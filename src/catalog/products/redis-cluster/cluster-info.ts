/** Reads `redis-cli cluster info`, which shows one node's view of the slots, but not the nodes that hold them. */
import { type Account, LISTED_NODES } from '../../../engines/audit/status/account.ts';
import { readLines, type Source } from '../../../engines/audit/status/source.ts';
import { type Findings, latestByKey, UNNAMED_NODES } from '../../../engines/audit/status/status-format.ts';
import { STOPS, stopped } from '../voting.ts';

export const SLOTS = 16_384;

const FIELD = /^\s*((?:total_)?cluster_[\w-]+):(\w+)\s*$/;

/** The fields by name. */
export type ClusterInfo = ReadonlyMap<string, { readonly value: string | undefined }>;

export function readClusterInfo(sources: readonly Source[], findings: Findings): ClusterInfo {
  return latestByKey(
    readLines(sources, FIELD, ([, name = '', value]) => ({ name, value })),
    ({ name }) => name,
    ({ value }) => value,
    findings,
  );
}

/** For input without a list of nodes. */
export function addClusterInfo(fields: ClusterInfo, findings: Findings): Account | undefined {
  const state = fields.get('cluster_state')?.value;
  if (state === undefined) return undefined;
  const count = (name: string): number => Number(fields.get(`cluster_${name}`)?.value);
  findings.nodes.push(UNNAMED_NODES);
  const conditions = state === 'fail' ? [stopped(STOPS)] : [];
  findings.groups.push({ name: '', kind: 'clients of this node', missingReplicas: 0, conditions });
  const unassigned = SLOTS - count('slots_assigned');
  const unreachable = count('slots_pfail') + count('slots_fail');
  if (unassigned > 0) findings.headlines.push(`${unassigned} of the ${SLOTS} slots are unassigned.`);
  if (unreachable > 0) findings.headlines.push(`This node cannot reach the masters of ${unreachable} slots.`);
  findings.gaps.push('CLUSTER INFO is the view of one node, and names no others. Add CLUSTER NODES.');
  return { unused: [], unproven: [LISTED_NODES] };
}
