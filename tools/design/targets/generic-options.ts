/** The ways in which a design without a product can acknowledge a write. */
import { attempt } from '../../../src/kernel/failure.ts';
import { plural } from '../../../src/kernel/format.ts';
import { type Problem, situationOf } from '../problem.ts';
import { NODES_MAX } from '../product/search.ts';
import { designShortfall } from '../solution/answer.ts';
import { designRequirements } from '../solution/feasibility.ts';
import type { Plan } from '../solution/plan.ts';
import type { Requirements } from '../solution/requirements.ts';
import { type Candidate, type Choice, choose, type Option } from './choice.ts';
import { genericFigures, type Replication } from './generic-figures.ts';
import { hasTargets } from './targets.ts';

/** The design is the requirements with which `planFor` gives the chosen plan. */
export function genericChoice(problem: Problem, planFor: (requirements: Requirements) => Plan): Choice<Requirements> {
  const requirements = designRequirements(problem);
  if (!hasTargets(problem)) return { design: requirements, comparison: undefined };
  const usual = planFor(requirements);
  const stops = ({ group }: Plan): boolean =>
    designShortfall(problem, group, situationOf({ ...problem, nodes: group.nodes })) !== undefined;
  const isSmall = usual.group.replicas <= NODES_MAX;
  const variants = (isSmall ? variantsOf(requirements, usual) : []).flatMap((variant) => {
    const plan = attempt(() => planFor(variant));
    if (!plan.ok || (stops(plan.value) && !stops(usual))) return [];
    const condition =
      variant.consistency === requirements.consistency
        ? undefined
        : `The design is linearizable although ${requirements.consistency} consistency is enough, because no weaker one suits the latency and the RPO as well.`;
    return [{ ...candidateOf(problem, variant, plan.value), condition }];
  });
  const others = isSmall ? otherModes(problem, requirements, usual) : [];
  return choose(problem, [candidateOf(problem, requirements, usual), ...variants], others);
}

/** A design without agreement can wait for another number of replicas, or give way to consensus. */
function variantsOf(requirements: Requirements, { group }: Plan): Requirements[] {
  const { sizes, replicas, failures, candidate } = group;
  if (sizes !== undefined) return [];
  const quorums = candidate.messageDelays === 0 ? [] : countsUpTo(replicas - failures);
  return [
    ...quorums.map((writeQuorum) => ({ ...requirements, writeQuorum })),
    { ...requirements, consistency: 'linearizable' },
  ];
}

function candidateOf(problem: Problem, design: Requirements, { protocol, group }: Plan): Candidate<Requirements> {
  const { nodes, replicas, writeQuorum: copies, sizes } = group;
  const leader = sizes === undefined ? 'none' : 'placed';
  const name = sizes === undefined ? `${protocol} with ${formatCopies(copies)}` : protocol;
  return { design, name, copies, ...genericFigures({ ...problem, nodes }, { protocol, replicas, copies, leader }) };
}

const NEEDS_COORDINATOR = 'Its failover needs an external coordinator that promotes the newest copy.';

/** These tolerate only crashes, and replicate single writes. */
function otherModes(problem: Problem, { faultModel, type }: Requirements, { group }: Plan): Option[] {
  const { nodes, replicas } = group;
  if (faultModel === 'byzantine' || type === 'transaction' || replicas === 1) return [];
  const optionOf = (name: string, mode: Omit<Replication, 'protocol' | 'replicas'>, drawback: string): Option => ({
    name,
    copies: mode.copies,
    drawback,
    ...genericFigures({ ...problem, nodes }, { protocol: name, replicas, ...mode }),
  });
  // The copies that a site loss takes depend on the site of the leader, so each site is an option of its own.
  const names = Object.keys(problem.sites ?? {}).toSorted();
  const leaderSites = names.length > 1 && names.length <= NODES_MAX ? names : [undefined];
  return [
    ...countsUpTo(replicas).flatMap((copies) =>
      leaderSites.map((leaderSite) =>
        optionOf(
          copies === 1 ? 'asynchronous primary-backup' : `primary-backup with ${formatCopies(copies)}`,
          { copies, leader: 'placed', leaderSite },
          NEEDS_COORDINATOR,
        ),
      ),
    ),
    optionOf(
      'asynchronous multi-leader replication',
      { copies: 1, leader: 'none' },
      'Its reads can be stale, and concurrent writes conflict.',
    ),
  ];
}

function formatCopies(copies: number): string {
  return `${plural(copies, 'replica')} per write`;
}

function countsUpTo(max: number): number[] {
  return Array.from({ length: max }, (_, index) => index + 1);
}
