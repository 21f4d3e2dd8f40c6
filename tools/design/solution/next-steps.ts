/** Suggested next steps, including requirements that the user should reconsider. */
import { plural } from '../../../src/kernel/format.ts';
import type { ReplicaGroup } from './replica-group.ts';
import type { Requirements } from './requirements.ts';

/** etcd rejects longer election timeouts (etcd tuning guide). */
const ELECTION_TIMEOUT_MS_MAX = 50_000;

export function nextSteps(group: ReplicaGroup, { nodeAvailability, faultModel, failures }: Requirements): string[] {
  const call = { node_count: group.replicas, fault_model: faultModel, node_availability: nodeAvailability };
  return [
    ...(group.sizes === undefined ? [] : fewerVoters(group, failures)),
    ...slowElections(group),
    `For availability and load across zones, call analyze_quorum ${JSON.stringify(call)} with your zones.`,
  ];
}

/** Voters beyond those needed for the fault tolerance make every quorum larger and slower. */
export function fewerVoters({ candidate, replicas }: ReplicaGroup, failures: number): string[] {
  const voters = candidate.replicasPerFailure * failures + 1;
  if (voters >= replicas) return [];
  return [
    `Let ${plural(voters, 'node')} vote, which is enough for failure_tolerance ${failures}, and make the other ` +
      `${replicas - voters} learners: more voters make every quorum larger and slower.`,
  ];
}

function slowElections({ timeouts }: ReplicaGroup): string[] {
  const longest = timeouts?.election_timeout_max_ms ?? 0;
  if (longest <= ELECTION_TIMEOUT_MS_MAX) return [];
  return [
    `At this latency the election timeout is up to ${longest} ms; etcd allows at most ${ELECTION_TIMEOUT_MS_MAX} ms. ` +
      'Place the voters closer together.',
  ];
}
