/** Words a drain plan or the result of the caller's plan, and the moves that free a host or zone. */

import { countGroups } from '../../src/deployment/group-names.ts';
import { describeExposure, describePauses, describePlan, premisesOf } from '../../src/deployment/plan/describe-plan.ts';
import { describeWait } from '../../src/deployment/plan/judge-plan.ts';
import { listNames } from '../../src/deployment/wording.ts';
import type { Cluster } from '../../src/engines/audit/cluster.ts';
import { fails, isExposed } from '../../src/engines/audit/plan/check-plan.ts';
import type { BlockedDomain } from '../../src/engines/audit/plan/free-domains.ts';
import { type Answer, mergeAdditions, present } from '../../src/kernel/answer.ts';
import { defined } from '../../src/kernel/defined.ts';
import { capitalize, formatList, plural } from '../../src/kernel/format.ts';
import type { Audit } from './audit.ts';
import { describeImpacts } from './describe-cluster.ts';
import type { Maintenance } from './maintenance.ts';
import type { AuditReport } from './schema.ts';

const LISTED = { batches: 6, hosts: 12, moves: 3 };

export function describeMaintenance(maintenance: Maintenance, { cluster }: Audit): Answer {
  const { plan, drain, blocked, assumedNames } = maintenance;
  const moves = blocked.map((each) => describeMove(each, cluster));
  const listed = [...new Set(moves)].slice(0, LISTED.moves).join(' ');
  if (drain === undefined) {
    const answer = describePlan(plan);
    const stuck =
      blocked.length === 0
        ? ''
        : `No order works, because ${listNames(namesOf(blocked))} cannot stop even alone. ${listed}`;
    const remedy = answer.remedy ?? (stuck || (plan.steps.some(fails) ? remedyOfFailure(maintenance) : undefined));
    const conditions = assumedNames.length === 0 ? [] : [`The plan names ${listNames(assumedNames)}.`];
    return { ...answer, ...mergeAdditions({ ...answer, remedy }, { conditions }) };
  }
  const { kind, batches } = drain;
  const plain =
    batches.length === 0
      ? ''
      : describeBatches(
          drain,
          blocked.length > 0,
          plan.steps.some(({ step }) => step.action === 'move-leader'),
        );
  const notes = mergeAdditions(describePauses(plan.subject, plan.steps), {
    conditions: premisesOf(plan),
    nextSteps: [
      batches.length > 1
        ? 'If a pod can move to a host that is drained later, cordon those hosts first, or audit again after each batch.'
        : '',
    ],
  });
  const [first] = blocked;
  if (first !== undefined) {
    const subject = `${capitalize(kind)}${blocked.length > 1 ? 's' : ''} ${listNames(namesOf(blocked))}`;
    const harm = `Draining ${first.domain.name} ${describeImpacts([first.impact], '')}.`;
    return {
      ...notes,
      outcome: `${subject} cannot be drained, even alone. ${harm}`,
      remedy: listed,
      facts: [plain, ...present(notes.facts)],
    };
  }
  if (plan.steps.some(fails)) return { ...describePlan(plan), remedy: remedyOfFailure(maintenance) };
  if (!plan.steps.some(isExposed)) return { ...notes, outcome: plain };
  return {
    ...notes,
    outcome: `No drain plan meets the requirement: ${describeExposure(plan, plan.steps)}. ${plain}`,
    remedy: 'Keep those steps short, or add replicas first.',
  };
}

function namesOf(blocked: readonly BlockedDomain[]): string[] {
  return blocked.map(({ domain }) => domain.name);
}

function remedyOfFailure({ plan }: Maintenance): string {
  return plan.steps.at(-1)?.impact.outcome === 'may_lose_writes'
    ? 'No order was found that avoids this: make writes wait for a replica that stays up.'
    : 'No order was found that works. It may need every member in sync, an automatic failover, or a new capture after each batch.';
}

function describeBatches(
  { kind, batches, lowerBound }: NonNullable<Maintenance['drain']>,
  isPartial: boolean,
  movesLeaders: boolean,
): string {
  const count = batches.flat().length;
  const proof = batches.length === lowerBound ? 'the fewest possible' : 'not proven to be the fewest';
  const size = batches.length === 1 ? '1 batch' : `${batches.length} batches (${proof})`;
  const isShort = batches.length <= LISTED.batches && count <= LISTED.hosts;
  const order = batches.map((batch) => formatList(batch.map(({ name }) => name))).join(', then ');
  return present([
    `The ${isPartial ? 'other ' : ''}${plural(count, kind)} can be drained in ${size} without stopping writes${isShort ? `: ${order}` : ''}.`,
    movesLeaders ? 'Move each leader away before its batch.' : '',
  ]).join(' ');
}

/** One or two sentences. */
function describeMove(
  { domain, kind, withoutSpare, misplaced, relocations }: BlockedDomain,
  { nodes }: Cluster,
): string {
  const lagging = nodes.flatMap(({ name, state }) => (state === 'up' ? [] : name));
  if (withoutSpare.some(({ missingReplicas }) => missingReplicas > 0))
    return `First bring ${lagging.length === 0 ? 'every replica' : listNames(lagging)} back in sync or add a replica, then audit again.`;
  if (withoutSpare.length > 0)
    return `To free ${domain.name}, give ${countGroups(withoutSpare)} a member elsewhere that can take its place: add or promote one that can vote, lead and acknowledge writes.`;
  const used = new Set(misplaced.flatMap(({ conditions }) => conditions.flatMap((each) => each.nodes)));
  const holders = domain.nodes.flatMap((node) => (used.has(node) ? (nodes[node]?.name ?? '') : []));
  const moves = [
    ...(misplaced.length === 0
      ? []
      : [
          `${misplaced.length === 1 ? 'a replica' : 'replicas'} of ${countGroups(misplaced)} from node ${listNames(holders, 'or')} to a ${kind} that has fewer of them`,
        ]),
    ...[...Map.groupBy(relocations, ({ to }) => to)].map(([to, own]) => {
      const names = own.map(({ node }) => nodes[node]?.name ?? '');
      const apart = own.length === 1 ? `a new or empty ${kind}` : `a new or empty ${kind} each`;
      return `${own.length === 1 ? 'node' : 'nodes'} ${listNames(names)} to ${to === undefined ? apart : `${kind} ${to}`}`;
    }),
  ];
  return `To free ${domain.name}, move ${moves.join(', and ')}.`;
}

export function drainReport({ plan, drain, blocked }: Maintenance, { cluster }: Audit): AuditReport['drain'] {
  if (drain === undefined) return undefined;
  const { kind, batches, lowerBound } = drain;
  const isMinimal = batches.length === lowerBound;
  return {
    kind,
    batch_count: batches.length,
    proven_minimal: isMinimal,
    ...(isMinimal ? {} : { lower_bound: lowerBound }),
    batches: batches.map((batch) => batch.map(({ name }) => name)),
    ...defined({ wait_for: describeWait(present(plan.subject.products)) }),
    ...(blocked.length > 0 && {
      blocked: blocked.map((each) => ({ name: each.domain.name, remedy: describeMove(each, cluster) })),
    }),
  };
}
