/** The latency and the durability of a protocol without a product, from its name and its quorum. */
import { protocolCards } from '../../../src/catalog/knowledge/protocol-cards.ts';
import type { Problem } from '../problem.ts';
import { BYZANTINE_TOLERANT, ONE_ROUND_TRIP, TWO_PHASE, UNISOLATED } from '../review/protocol-names.ts';
import { replicasPerSite } from '../solution/answer.ts';
import { nodesOf } from '../solution/requirements.ts';
import type { Figures } from './choice.ts';
import { latencyOf, type WritePath } from './latency.ts';
import { type Durability, statedFailure } from './targets.ts';

export interface Replication {
  readonly protocol: string;
  /** Those of one item. They are spread evenly over the sites. */
  readonly replicas: number;
  /** The replicas that have a write when it is acknowledged. */
  readonly copies: number;
  readonly leader: WritePath['leader'];
  /** The site of the leader, if it is not to be chosen. */
  readonly leaderSite?: string | undefined;
}

const EVEN_SPREAD =
  'The replicas of each key must be spread evenly over the sites, and no other node may acknowledge its writes.';
const SAGA_GAP = 'the steps of a saga run in services that are not modeled';

export function genericFigures(problem: Problem, replication: Replication): Figures {
  return {
    latency: latencyOf(problem, pathOf(replication), replication.leaderSite),
    durability: durabilityOf(problem, replication),
  };
}

function pathOf({ protocol, replicas, copies, leader }: Replication): WritePath {
  const path = { replicas, count: copies - 1, areNearest: true, isSpread: true, leader };
  if (UNISOLATED.test(protocol)) return { ...path, gap: SAGA_GAP };
  const [roundTrips] = protocolCards().flatMap(({ name, performance }) =>
    protocol.includes(name) && 'roundTripsPerCommit' in performance ? [Number(performance.roundTripsPerCommit)] : [],
  );
  const isDirect = ONE_ROUND_TRIP.test(protocol) && !BYZANTINE_TOLERANT.test(protocol) && (roundTrips ?? 1) === 1;
  if (leader === 'none' || isDirect) return { ...path, isTwoPhase: TWO_PHASE.test(protocol) };
  return roundTrips === undefined
    ? { ...path, gap: 'the number of round trips of this protocol is unknown' }
    : { ...path, leader: 'elected', allToAllRoundTrips: roundTrips };
}

/** A write survives if it has more copies than the failure can take. One of the copies is the leader's. */
function durabilityOf(problem: Problem, { protocol, replicas, copies, leaderSite }: Replication): Durability {
  const { sites = {} } = problem;
  const { nodes, includesSite } = statedFailure(problem);
  const perSite = includesSite ? replicasPerSite(sites, replicas) : 0;
  const isSiteSafe = includesSite && copies > Math.min(perSite, sites[leaderSite ?? ''] ?? perSite);
  const isKept = copies > nodes && isSiteSafe === includesSite;
  const losesEveryCopy = replicas <= Math.max(nodes, perSite);
  const condition = isSiteSafe && replicas < (nodesOf(problem) ?? 0) ? EVEN_SPREAD : undefined;
  const shown = { nodeFailures: Math.min(nodes, copies - 1), isSiteSafe, losesEveryCopy, condition };
  if (!isKept) return { ...shown, status: 'violated', lossyFailures: copies > nodes ? undefined : copies };
  return UNISOLATED.test(protocol)
    ? { status: 'unknown', nodeFailures: 0, isSiteSafe: false, losesEveryCopy, gap: SAGA_GAP }
    : { ...shown, status: 'holds' };
}
