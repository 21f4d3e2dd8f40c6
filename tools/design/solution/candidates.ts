/**
 * Chooses a replication protocol. Candidates are compared in the order of `CRITERIA`; the first difference decides, and
 * is reported as the reason for rejecting the loser. An unmet requirement has infinite cost.
 */

import type { ProtocolId } from '../../../src/catalog/knowledge/knowledge.generated.ts';
import { protocolCard } from '../../../src/catalog/knowledge/protocol-cards.ts';
import { PROTOCOLS } from '../../../src/engines/protocols/catalog.ts';
import type { ReplicaDesign } from '../../../src/engines/protocols/kit/replica-design.ts';
import { plural } from '../../../src/kernel/format.ts';
import type { DistributedSolution } from '../../../src/runtime/schemas/solution.ts';
import { CONSISTENCIES, type Requirements } from './requirements.ts';

/** A replication protocol, identified by its knowledge card. */
export interface Candidate extends ReplicaDesign {
  readonly id: ProtocolId;
}

/** The candidates for `purpose`, strongest consistency first, and crash-tolerant before Byzantine-tolerant. */
export function candidatesFor(purpose: ReplicaDesign['serves'][number]): readonly Candidate[] {
  const rank = ({ consistency, faultModel }: Candidate): number =>
    2 * -CONSISTENCIES.indexOf(consistency) + (faultModel === 'byzantine' ? 1 : 0);
  return PROTOCOLS.flatMap(({ card, design }): Candidate[] =>
    // Card IDs are validated when the knowledge base is generated.
    design?.serves.includes(purpose) === true ? [{ ...design, id: card as ProtocolId }] : [],
  ).sort((a, b) => rank(a) - rank(b));
}

interface Penalty {
  readonly cost: number;
  readonly reason: string;
}

type Criterion = (candidate: Candidate, requirements: Requirements) => Penalty;

const CRITERIA: readonly Criterion[] = [
  ({ faultModel }, required) => ({
    cost: required.faultModel === 'byzantine' && faultModel === 'crash' ? Infinity : 0,
    reason: 'Tolerates only crashes; a Byzantine node can violate agreement.',
  }),
  (candidate, { consistency }) => ({
    cost: CONSISTENCIES.indexOf(candidate.consistency) < CONSISTENCIES.indexOf(consistency) ? Infinity : 0,
    reason: `Gives ${candidate.consistency} consistency, not ${consistency}.`,
  }),
  ({ needs }) => ({ cost: needs === undefined ? 0 : Infinity, reason: `Needs ${needs}.` }),
  ({ isMinorityWritable }, { consistency }) => ({
    cost: consistency !== 'linearizable' && !isMinorityWritable ? 1 : 0,
    reason: `Stops on the minority side of a partition, which ${consistency} consistency does not require.`,
  }),
  ({ restriction }) => ({ cost: restriction === undefined ? 0 : 1, reason: `${restriction}.` }),
  ({ replicasPerFailure }, { failures }) => ({
    cost: replicasPerFailure,
    reason:
      failures === 0
        ? `Needs ${replicasPerFailure} more nodes per tolerated failure.`
        : `Needs ${plural(replicasPerFailure * failures + 1, 'node')} for ${plural(failures, 'failure')}.`,
  }),
  ({ messageDelays }) => ({
    cost: messageDelays,
    reason: `Takes ${plural(messageDelays, 'message delay')} per write.`,
  }),
];

export interface Choice {
  readonly chosen: Candidate;
  readonly others: readonly { readonly candidate: Candidate; readonly whyNot: string }[];
}

/** The rejected candidates to report, one per distinct reason. */
export function alternativesTo({ others }: Choice): DistributedSolution['alternatives'] {
  const reasons = new Set<string>();
  return others.flatMap(({ candidate, whyNot }) => {
    if (reasons.has(whyNot)) return [];
    reasons.add(whyNot);
    return [{ protocol: protocolCard(candidate.id).name, why_not: whyNot }];
  });
}

/** Picks the best candidate; the first wins a tie. Does not check that there are enough nodes. */
export function chooseAmong(candidates: readonly Candidate[], requirements: Requirements): Choice {
  const chosen = candidates.reduce((best, each) => (compareCandidates(each, best, requirements) < 0 ? each : best));
  return {
    chosen,
    others: candidates
      .filter((each) => each !== chosen)
      .map((candidate) => ({ candidate, whyNot: whyNot(candidate, chosen, requirements) })),
  };
}

/** Negative if `a` is better. */
function compareCandidates(a: Candidate, b: Candidate, requirements: Requirements): number {
  for (const criterion of CRITERIA) {
    const costOfA = criterion(a, requirements).cost;
    const costOfB = criterion(b, requirements).cost;
    if (costOfA !== costOfB) return costOfA < costOfB ? -1 : 1;
  }
  return 0;
}

function whyNot(candidate: Candidate, chosen: Candidate, requirements: Requirements): string {
  const worse = CRITERIA.find(
    (criterion) => criterion(candidate, requirements).cost > criterion(chosen, requirements).cost,
  );
  if (worse !== undefined) return worse(candidate, requirements).reason;
  const drawbacks = protocolCard(candidate.id).notFor.filter((each) => !protocolCard(chosen.id).notFor.includes(each));
  return ['Same quorums and costs', ...drawbacks.map((drawback) => `not for ${drawback}`)].join('; ').concat('.');
}
