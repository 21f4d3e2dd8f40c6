/**
 * Replication problems: the same data on several nodes, with the required consistency and the highest availability that
 * it allows.
 *
 * If no write may be lost, primary-backup replication is simulated too: the writes that it loses in a failover justify
 * using a quorum.
 */

import { protocolCard } from '../../../src/catalog/knowledge/protocol-cards.ts';
import { plural } from '../../../src/kernel/format.ts';
import { alternativesTo } from '../solution/candidates.ts';
import { chooseGroup } from '../solution/group-choice.ts';
import { type Observation, observe } from '../solution/observe.ts';
import type { NamedObservation, Plan, SolveContext } from '../solution/plan.ts';
import { replicaGroup } from '../solution/replica-group.ts';
import type { Requirements } from '../solution/requirements.ts';

export function planReplication(requirements: Requirements, context: SolveContext): Plan {
  const choice = chooseGroup(requirements);
  const group = replicaGroup(choice.chosen, requirements, context.budget);
  const mayLoseWrites = requirements.consistency !== 'linearizable' || requirements.faultModel === 'byzantine';
  const simulated = mayLoseWrites || context.isBrief === true ? [] : simulateModes(group.oneWayMs, context);
  const wasSimulated = (protocol: string): boolean =>
    simulated.length > 0 && protocol === protocolCard('primary-backup').name;
  return {
    protocol: group.card.name,
    group,
    alternatives: [
      ...simulated.map(({ name, observation }) => ({ protocol: name, why_not: whyNot(observation) })),
      ...alternativesTo(choice).filter(({ protocol }) => !wasSimulated(protocol)),
    ],
    compared: simulated,
  };
}

const MODES = {
  'Asynchronous primary-backup': 'asynchronous',
  'Semi-synchronous primary-backup': 'semi_synchronous',
  'Synchronous primary-backup': 'synchronous',
} as const;
const NODES = 3;
const LEASE_MS_MIN = 1_000;
const ROUND_TRIPS_PER_LEASE = 10;

/** Simulates a primary that crashes and restarts after another node has been promoted. */
function simulateModes(oneWayMs: number, { budget }: SolveContext): NamedObservation[] {
  const noticeMs = Math.max(LEASE_MS_MIN, ROUND_TRIPS_PER_LEASE * 2 * oneWayMs);
  const times = { lease_ms: noticeMs, heartbeat_ms: Math.ceil(noticeMs / 10), poll_ms: Math.ceil(noticeMs / 5) };
  return Object.entries(MODES).flatMap(([name, mode]) => {
    const settings = Object.fromEntries(Object.entries({ ...times, mode }).map(([key, value]) => [key, String(value)]));
    const cluster = { protocol: 'primary-backup', nodes: NODES, settings, noticeMs, oneWayMs };
    const observation = observe(cluster, { kind: 'leader_down' }, budget);
    return observation === undefined ? [] : [{ name, observation }];
  });
}

function whyNot({ runs }: Observation): string {
  const lost = runs.reduce((sum, { lostWrites = 0 }) => sum + lostWrites, 0);
  const failovers = `${plural(runs.length, 'simulated failover')}`;
  if (runs.every(({ writesDuringFault }) => writesDuringFault.length === 0)) {
    return `Every backup must acknowledge, so no write succeeded in ${failovers} while a node was down.`;
  }
  return lost > 0
    ? `Lost ${plural(lost, 'acknowledged write')} in ${failovers}.`
    : `Lost nothing in ${failovers}, but needs an external authority that appoints the primary.`;
}
