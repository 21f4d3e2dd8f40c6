/** Suggested next steps, including requirements that the user should reconsider. */

import { defined } from '../../../src/kernel/defined.ts';
import { plural } from '../../../src/kernel/format.ts';
import { arg, type Text, text } from '../../../src/kernel/text.ts';
import type { NextCall } from '../../../src/runtime/schemas/common-fields.ts';
import type { Problem } from '../problem.ts';
import type { ReplicaGroup } from './replica-group.ts';
import type { Requirements } from './requirements.ts';

/** etcd rejects longer election timeouts (etcd tuning guide). */
const ELECTION_TIMEOUT_MS_MAX = 50_000;

export function nextSteps(group: ReplicaGroup, { failures }: Requirements): Text[] {
  return [...(group.sizes === undefined ? [] : fewerVoters(group, failures)), ...slowElections(group)];
}

/** The sites and the outage describe all nodes, so they do not apply to a smaller group. */
export function nextCalls(
  { sites, down }: Problem,
  { nodes, replicas, sizes }: ReplicaGroup,
  { nodeAvailability, faultModel }: Requirements,
): NextCall[] {
  // The call describes intersecting quorums, which other designs do not have.
  if (sizes === undefined) return [];
  const placement = replicas === nodes ? defined({ sites, down }) : {};
  const size = 'sites' in placement ? {} : { node_count: replicas };
  const call = { ...size, ...placement, fault_model: faultModel, node_availability: nodeAvailability };
  return [{ purpose: 'Availability and load', tool: 'analyze_quorum', arguments: call }];
}

/** Voters beyond those needed for the fault tolerance make every quorum larger and slower. */
export function fewerVoters({ candidate, replicas }: ReplicaGroup, failures: number): Text[] {
  const voters = candidate.replicasPerFailure * failures + 1;
  if (voters >= replicas) return [];
  return [
    text`Let ${plural(voters, 'node')} vote, which is enough for ${arg('failure_tolerance')} ${failures}, and add ${plural(replicas - voters, 'learner')}: more voters make every quorum larger and slower.`,
  ];
}

function slowElections({ timeouts }: ReplicaGroup): string[] {
  const longest = timeouts?.election_timeout_max_ms ?? 0;
  if (longest <= ELECTION_TIMEOUT_MS_MAX) return [];
  return [`At this latency the election timeout is up to ${longest} ms. Place the voters closer together.`];
}
