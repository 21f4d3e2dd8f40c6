/**
 * Replication: the same data on several nodes, as consistent as required and as available as that allows.
 *
 * If nothing may be lost, primary-backup replication is simulated too: the writes lost in a failover are the reason for
 * a quorum.
 */

import { protocolCard } from '../../../src/catalog/knowledge/protocol-cards.ts';
import { plural } from '../../../src/kernel/format.ts';
import { alternativesTo } from '../solution/candidates.ts';
import { chooseGroup } from '../solution/group-choice.ts';
import { type Observation, observe } from '../solution/observe.ts';
import type { NamedObservation, Plan, Work } from '../solution/plan.ts';
import { replicaGroup } from '../solution/replica-group.ts';
import type { Requirements } from '../solution/requirements.ts';

export function planReplication(requirements: Requirements, work: Work): Plan {
  const choice = chooseGroup(requirements);
  const group = replicaGroup(choice.chosen, requirements, work.budget);
  const mayLose = requirements.consistency !== 'linearizable' || requirements.faultModel === 'byzantine';
  const tried = mayLose || work.isBrief === true ? [] : tryModes(requirements.oneWayMs, work);
  const wasTried = (protocol: string): boolean => tried.length > 0 && protocol === protocolCard('primary-backup').name;
  return {
    protocol: group.card.name,
    group,
    alternatives: [
      ...tried.map(({ name, observation }) => ({ protocol: name, why_not: whyNot(observation) })),
      ...alternativesTo(choice).filter(({ protocol }) => !wasTried(protocol)),
    ],
    compared: tried,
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

/** The primary crashes and returns after another node was promoted. */
function tryModes(oneWayMs: number, { budget }: Work): NamedObservation[] {
  const noticeMs = Math.max(LEASE_MS_MIN, ROUND_TRIPS_PER_LEASE * 2 * oneWayMs);
  const times = { lease_ms: noticeMs, heartbeat_ms: Math.ceil(noticeMs / 10), poll_ms: Math.ceil(noticeMs / 5) };
  return Object.entries(MODES).flatMap(([name, mode]) => {
    const settings = Object.fromEntries(Object.entries({ ...times, mode }).map(([key, value]) => [key, String(value)]));
    const bed = { protocol: 'primary-backup', nodes: NODES, settings, noticeMs, oneWayMs };
    const observation = observe(bed, { kind: 'leader_down' }, budget);
    return observation === undefined ? [] : [{ name, observation }];
  });
}

function whyNot({ runs }: Observation): string {
  const lost = runs.reduce((sum, { lostWrites = 0 }) => sum + lostWrites, 0);
  const failovers = `${plural(runs.length, 'simulated failover')}`;
  if (runs.every(({ meanwhile }) => meanwhile.length === 0)) {
    return `Every backup must answer, so no write succeeded in ${failovers} while a node was down.`;
  }
  return lost > 0
    ? `Lost ${plural(lost, 'acknowledged write')} in ${failovers}.`
    : `Lost nothing in ${failovers}, but needs an external authority that appoints the primary.`;
}
