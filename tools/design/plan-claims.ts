/** The claims of a plan, in the form that `review_solution` checks. Quorums and timeouts are in the configuration. */
import type { Claim } from '../../src/runtime/schemas/claim.ts';
import type { Problem } from './problem.ts';
import { productFact } from './review/products.ts';
import type { Plan } from './solution/plan.ts';
import type { Requirements } from './solution/requirements.ts';

export function claimsOfPlan({ group }: Plan, { type, consistency }: Requirements, problem: Problem): Claim[] {
  const { nodes, replicas, failures, writeQuorum, sizes, candidate, availability } = group;
  const isOneGroup = replicas === nodes;
  const isLinearizable =
    sizes !== undefined &&
    consistency === 'linearizable' &&
    type !== 'transaction' &&
    (problem.product === undefined || productFact('linearizable', '', problem, nodes)?.holds === true);
  return [
    { kind: 'survives_failures', failures },
    ...when(isOneGroup, { kind: 'stops_at_failures', failures: nodes - writeQuorum + 1 }),
    ...when(isLinearizable, { kind: 'linearizable' }),
    ...when(candidate.isMinorityWritable && isOneGroup && writeQuorum === 1, { kind: 'writable_on_every_side' }),
    ...when(candidate.faultModel === 'byzantine', { kind: 'tolerates_byzantine' }),
    ...when(problem.network_assumptions?.partition_probability !== undefined, {
      kind: 'available',
      share: roundDown(availability.write),
    }),
  ];
}

function when(condition: boolean, claim: Claim): Claim[] {
  return condition ? [claim] : [];
}

const DIGITS = 1e9;

function roundDown(share: number): number {
  return Math.floor(share * DIGITS) / DIGITS;
}
