/** Checks the caller's plan, or plans the drain of all hosts or zones. */

import { type JudgedPlan, judgePlan, SEARCH_STEPS, statusOf } from '../../src/deployment/plan/judge-plan.ts';
import { lossesOf, subjectOfStatus } from '../../src/deployment/plan/plan-subject.ts';
import { parseSteps, resolveSteps } from '../../src/deployment/plan/read-steps.ts';
import type { ClusterStatus } from '../../src/deployment/read-status.ts';
import { listNames } from '../../src/deployment/wording.ts';
import type { ClusterNode } from '../../src/engines/audit/cluster.ts';
import { DOMAIN_KINDS, type DomainKind, failureDomains } from '../../src/engines/audit/impact.ts';
import { checkPlan, createChecker, fails } from '../../src/engines/audit/plan/check-plan.ts';
import { type DrainPlan, planDrain } from '../../src/engines/audit/plan/drain-plan.ts';
import { type BlockedDomain, freeDomains } from '../../src/engines/audit/plan/free-domains.ts';
import { nodesOf } from '../../src/engines/audit/plan/plan-model.ts';
import { present } from '../../src/kernel/answer.ts';
import { type Budget, subBudget } from '../../src/kernel/budget.ts';
import { fail } from '../../src/kernel/failure.ts';
import { arg, text } from '../../src/kernel/text.ts';
import type { VerdictStatus } from '../../src/kernel/verdict.ts';
import type { AuditRequest } from './schema.ts';

export interface Maintenance {
  readonly plan: JudgedPlan;
  /** Absent for the caller's own plan. */
  readonly drain?: DrainPlan & { readonly kind: DomainKind };
  readonly blocked: readonly BlockedDomain[];
  readonly status: VerdictStatus;
  /** The names that matched a node only by its number. */
  readonly assumedNames: readonly string[];
  /** The running nodes whose host or zone could change the result, and the kind that they lack. */
  readonly unplaced?: { readonly kind: DomainKind; readonly names: string } | undefined;
}

/** With `earlier`, its steps are checked again, because another setting must not get another plan. */
export function planMaintenance(
  status: ClusterStatus,
  request: AuditRequest,
  budget: Budget,
  earlier?: Maintenance,
): Maintenance | undefined {
  const { plan, survive = [], no_write_loss: keepsWrites } = request;
  rejectOtherOutages(request);
  const kind = request.drain ?? (plan === undefined && sharesHosts(status, request) ? 'host' : undefined);
  if (kind === undefined && plan === undefined) return undefined;
  const written = parseSteps(plan ?? []);
  const subject = subjectOfStatus(status, written);
  const { cluster } = subject.model;
  // Without `drain`, `survive` is about the current state alone.
  const kinds = (plan ?? request.drain) === undefined ? [] : [...new Set(survive)];
  const checker = createChecker(subject.model, {
    losses: kinds.flatMap((each) => lossesOf(cluster, each)),
    keepsWrites,
  });
  const conclude = (result: Omit<Maintenance, 'status' | 'unplaced'>, isPartial = false): Maintenance => {
    const found = result.blocked.length > 0 ? 'violated' : statusOf(result.plan.steps);
    const touchesUnknownLoad = result.plan.steps.some(
      ({ step }) =>
        step.action === 'stop' && nodesOf(step).some((node) => cluster.nodes[node]?.hasUnknownLoad === true),
    );
    const isVague = result.plan.steps.some(
      ({ impact, state }) => impact.outcome === 'unknown' && state.maybeDown.length > 0,
    );
    const unplaced = unplacedAmong(cluster.nodes, [...present([kind]), ...kinds, ...(isVague ? DOMAIN_KINDS : [])]);
    const isOpen = isPartial || touchesUnknownLoad || unplaced !== undefined || cluster.isIncomplete;
    return { ...result, unplaced, status: found === 'holds' && isOpen ? 'unknown' : found };
  };
  if (kind === undefined) {
    const { steps, assumedNames } = resolveSteps(subject.model, written, status.places);
    const judged = judgePlan(subject, checker, steps, budget);
    const stuck = judged.steps.some(fails) ? (judged.reordering?.blocked ?? []) : [];
    return conclude({ plan: judged, blocked: freeDomains(cluster, stuck), assumedNames });
  }
  const domains = failureDomains(cluster, kind).filter(({ nodes }) =>
    nodes.some((node) => cluster.nodes[node]?.state !== 'down'),
  );
  const drain = earlier?.drain ?? planDrain(checker, domains, subBudget(budget, SEARCH_STEPS), { verb: 'drain' });
  const steps =
    earlier === undefined
      ? drain.steps
      : checkPlan(
          checker,
          drain.steps.map(({ step }) => step),
        );
  const blocked = earlier?.blocked ?? freeDomains(cluster, drain.blocked);
  const isPartial = drain.batches.flat().length + blocked.length < domains.length;
  return conclude(
    { plan: { subject, checker, steps }, drain: { ...drain, kind }, blocked, assumedNames: [] },
    isPartial,
  );
}

/** Batches of nodes then mislead an operator who drains hosts. */
function sharesHosts({ cluster }: ClusterStatus, { survive = [] }: AuditRequest): boolean {
  const hosts = failureDomains(cluster, 'host');
  return hosts.length > 1 && (survive.includes('host') || hosts.some(({ nodes }) => nodes.length > 1));
}

function unplacedAmong(nodes: readonly ClusterNode[], kinds: readonly DomainKind[]): Maintenance['unplaced'] {
  const lacking = kinds.map((kind) => ({
    kind,
    names: listNames(
      nodes.flatMap((node) => (kind === 'node' || node.state === 'down' || node[kind] !== undefined ? [] : node.name)),
    ),
  }));
  return lacking.find(({ names }) => names !== '');
}

/** These arguments would seem to apply to the steps. */
function rejectOtherOutages(request: AuditRequest): void {
  const [asked, other] = (['plan', 'drain', 'down', 'failure_tolerance'] as const).filter(
    (name) => request[name] !== undefined,
  );
  if ((asked !== 'plan' && asked !== 'drain') || other === undefined) return;
  fail('input/conflict', {
    message: `${asked} and ${other} are both given`,
    path: other,
    expected: 'one of them',
    nextStep: text`Omit ${arg(other)}. A plan can begin with a stop, and ${arg('survive', ['node'])} requires each state to survive one more failure.`,
  });
}
