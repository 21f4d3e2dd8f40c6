/**
 * Selects advice for a finding by its failure mode and evidence. If data may have diverged, the first step is to
 * determine which side is authoritative, because a node rejected for its identity may hold the only copy.
 */

import { failureMode } from '../../src/catalog/knowledge/failure-modes.ts';
import type { FailureModeId } from '../../src/catalog/knowledge/knowledge.generated.ts';
import type { Situation } from '../../src/engines/logs/detectors/finding.ts';
import { formatNodes } from '../../src/engines/logs/detectors/wording.ts';
import type { Diagnosis } from '../../src/engines/logs/diagnose.ts';
import type { FailureMode } from '../../src/engines/logs/failure-modes.ts';

export interface Advice {
  readonly resolution: readonly string[];
  readonly recovery: readonly string[];
}

const NONE: Advice = { resolution: [], recovery: [] };

const BACK_UP_FIRST =
  'First determine which side has the authoritative data, and back up the data directories of both. Delete nothing before that.';

/** Failure modes whose recovery steps could destroy the only copy of some data. */
const DATA_RISK_MODES: ReadonlySet<FailureMode> = new Set<FailureMode>([
  'membership_mistake',
  'unsafe_bootstrap',
  'split_brain',
  'data_divergence',
  'data_loss_risk',
  'state_transfer_failure',
  'replication_lag',
]);

/** Steps for specific event kinds, which replace the general steps for the failure mode. */
const STEPS_BY_KIND: Readonly<Record<string, readonly string[]>> = {
  cluster_id_mismatch: [
    BACK_UP_FIRST,
    'If the other nodes lost their data, restore it on them together with the old cluster id, and restart this node.',
    'If this node is outdated, add it as a new member, and keep its old data directory as a backup.',
  ],
  duplicate_id: [
    'Stop one of the two nodes that share an identity, and give it a unique one.',
    'If its data directory was copied, move the copy aside and let the node fetch its data from the cluster.',
  ],
  entries_missing: [
    'Keep the node stopped: under its old identity it could vote for a leader that also lacks committed entries.',
    'Verify that the other nodes form a majority and have a leader.',
    'Then remove this member from the cluster, and add it again with an empty data directory so that it resyncs.',
  ],
};

const MODES_BY_KIND: ReadonlySet<FailureMode> = new Set<FailureMode>(['membership_mistake', 'data_divergence']);

export function adviceFor(finding: Diagnosis, situation: Situation): Advice {
  const { mode, certainty, evidence } = finding;
  const { events } = situation;
  if (certainty === 'possible' || mode === 'healthy' || mode === 'insufficient_evidence') return NONE;
  const { resolutions, recovery } = failureMode(mode.replaceAll('_', '-') as FailureModeId);
  if (CRASH_MODES.has(mode) && haveRestarted(finding, situation)) {
    const check = `${formatNodes(finding.nodes, situation.names)} restarted: check that the cluster has a leader and that every node has caught up before another is taken down.`;
    return { resolution: resolutions, recovery: [check] };
  }
  const kinds = events.flatMap(({ source, line, details }) =>
    evidence.some((cited) => cited.source === source && cited.line === line) ? [details.kind ?? ''] : [],
  );
  const specificSteps = MODES_BY_KIND.has(mode)
    ? kinds.map((kind) => STEPS_BY_KIND[kind]).find((steps) => steps !== undefined)
    : undefined;
  const steps = DATA_RISK_MODES.has(mode) ? [BACK_UP_FIRST, ...recovery] : recovery;
  return { resolution: resolutions, recovery: specificSteps ?? steps };
}

/** Failure modes whose general advice is to start the nodes. */
const CRASH_MODES: ReadonlySet<FailureMode> = new Set<FailureMode>([
  'node_crash',
  'node_crash_leader_failover',
  'quorum_loss',
]);

/** Whether each node logged a start after its last crash. */
function haveRestarted({ nodes }: Diagnosis, { faults }: Situation): boolean {
  const lastCrashes = new Map(faults.filter(({ kind }) => kind === 'crash').map((crash) => [crash.node, crash]));
  return nodes.every((node) => lastCrashes.get(node)?.evidence.some(({ type }) => type === 'process_started'));
}
