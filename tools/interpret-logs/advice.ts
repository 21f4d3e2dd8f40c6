/**
 * What to do about a finding, by what kind of failure it is and by what its lines say. Where data of two sides may
 * differ, the first step is to find out which side counts: a node that is refused for its identity may hold the only
 * copy.
 */

import { failureMode } from '../../src/catalog/knowledge/failure-modes.ts';
import type { FailureModeId } from '../../src/catalog/knowledge/knowledge.generated.ts';
import type { Situation } from '../../src/engines/logs/detectors/finding.ts';
import { nameList } from '../../src/engines/logs/detectors/wording.ts';
import type { Diagnosis } from '../../src/engines/logs/diagnose.ts';
import type { FailureMode } from '../../src/engines/logs/failure-modes.ts';

export interface Advice {
  readonly resolution: readonly string[];
  readonly recovery: readonly string[];
}

const NONE: Advice = { resolution: [], recovery: [] };

const SAVE_FIRST =
  'First find out which side has the data that counts, and copy the data directories of both. Delete nothing before that.';

/** Failures after which steps could destroy the only copy of something. */
const OF_DATA: ReadonlySet<FailureMode> = new Set<FailureMode>([
  'membership_mistake',
  'unsafe_bootstrap',
  'split_brain',
  'data_divergence',
  'data_loss_risk',
  'state_transfer_failure',
  'replication_lag',
]);

/** Steps for what the lines say, in place of those for the failure in general. */
const BY_KIND: Readonly<Record<string, readonly string[]>> = {
  cluster_id_mismatch: [
    SAVE_FIRST,
    'If the others lost their data, restore it there together with the old cluster id, and start this node again.',
    'If this node is the one that is out of date, let it join as a new member, and keep its old data directory aside.',
  ],
  duplicate_id: [
    'Stop one of the two nodes that share an identity, and give it one of its own.',
    'If its data directory was copied, move the copy aside and let the node fetch its data from the cluster.',
  ],
  entries_missing: [
    'Keep it stopped: under its old identity it could vote for a leader that lacks confirmed entries too.',
    'See that the others are a majority and have a leader.',
    'Then remove this member from the cluster, and add it again with an empty data directory: it copies the data.',
  ],
};

const MODES_BY_KIND: ReadonlySet<FailureMode> = new Set<FailureMode>(['membership_mistake', 'data_divergence']);

export function adviceFor(finding: Diagnosis, situation: Situation): Advice {
  const { mode, certainty, evidence } = finding;
  const { events } = situation;
  if (certainty === 'possible' || mode === 'healthy' || mode === 'insufficient_evidence') return NONE;
  const { resolutions, recovery } = failureMode(mode.replaceAll('_', '-') as FailureModeId);
  if (OF_CRASH.has(mode) && haveRestarted(finding, situation)) {
    const check = `${nameList(finding.nodes, situation.names)} started again: check that the cluster has a leader and that every node has caught up before another is taken down.`;
    return { resolution: resolutions, recovery: [check] };
  }
  const kinds = events.flatMap(({ source, line, details }) =>
    evidence.some((cited) => cited.source === source && cited.line === line) ? [details.kind ?? ''] : [],
  );
  const special = MODES_BY_KIND.has(mode)
    ? kinds.map((kind) => BY_KIND[kind]).find((steps) => steps !== undefined)
    : undefined;
  const steps = OF_DATA.has(mode) ? [SAVE_FIRST, ...recovery] : recovery;
  return { resolution: resolutions, recovery: special ?? steps };
}

/** The general advice for these is to start the nodes. */
const OF_CRASH: ReadonlySet<FailureMode> = new Set<FailureMode>([
  'node_crash',
  'node_crash_leader_failover',
  'quorum_loss',
]);

/** Whether each node logged a start after its last crash. */
function haveRestarted({ nodes }: Diagnosis, { disturbances }: Situation): boolean {
  const lastCrashes = new Map(disturbances.filter(({ kind }) => kind === 'crash').map((crash) => [crash.node, crash]));
  return nodes.every((node) => lastCrashes.get(node)?.evidence.some(({ type }) => type === 'process_started'));
}
