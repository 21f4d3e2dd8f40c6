import { nameGroup } from '../../src/deployment/group-names.ts';
import { drawCluster } from '../../src/deployment/picture/draw-cluster.ts';
import { planReport } from '../../src/deployment/plan/judge-plan.ts';
import { planDiagram } from '../../src/deployment/plan/plan-diagram.ts';
import { describeRestart } from '../../src/deployment/survival/restart.ts';
import type { ReplicaGroup } from '../../src/engines/audit/cluster.ts';
import type { DomainKind, Impact } from '../../src/engines/audit/impact.ts';
import { isOutage } from '../../src/engines/audit/impact.ts';
import type { Answer } from '../../src/kernel/answer.ts';
import { defined } from '../../src/kernel/defined.ts';
import { holdsIfExercised, unknown, type Verdict, violated, type WithVerdict } from '../../src/kernel/verdict.ts';
import type { Draw, ToolContext } from '../../src/runtime/registry/define-tool.ts';
import { gapsOf } from './account.ts';
import { answerOf } from './answer.ts';
import { checkAudit } from './assumed-settings.ts';
import { type Audit, audit, mayBreakQuorum } from './audit.ts';
import type { Check } from './checks.ts';
import { maintenanceCheck } from './checks.ts';
import { drainReport } from './describe-maintenance.ts';
import type { Maintenance } from './maintenance.ts';
import { readInput } from './read-input.ts';
import type { AuditReport, AuditRequest } from './schema.ts';

const LISTED_MAX = 10;

export function handleAuditCluster(
  request: AuditRequest,
  { files, budget }: Pick<ToolContext, 'files' | 'budget'>,
): WithVerdict<Omit<AuditReport, 'reproduce'>> & { readonly draw: Draw } {
  const { result, checks, calls } = checkAudit(request, (each, first) =>
    audit(readInput(each, files), each, budget, first),
  );
  const maintenance = decidedMaintenance(result, checks);
  const { cluster, losses, ifDown, restart } = result;
  const isAsked = (request.plan ?? request.drain) !== undefined;
  const kinds = reportedKinds(result, request);
  const limit = request.response_format === 'detailed' ? undefined : LISTED_MAX;
  return {
    ...verdictOf(checks, result, answerOf(request, result, checks, kinds, maintenance)),
    checks: Object.fromEntries(checks.map(({ name, status }) => [name, status])),
    now: countRisks(result),
    at_risk: groupsAtRisk(result, limit),
    warnings: result.warnings,
    ...defined({ if_down: ifDown && impactRow(ifDown) }),
    nodes: cluster.nodes.map(({ name, role, state, host, zone }) => ({
      name,
      role,
      state,
      ...defined({ host, zone }),
    })),
    losses: kinds.flatMap((kind) => losses[kind].map((loss) => ({ kind, name: loss.name, ...impactRow(loss) }))),
    ...defined({ restart: restart && describeRestart(cluster, restart, result.products) }),
    ...(maintenance &&
      defined({ drain: drainReport(maintenance, result), plan: isAsked ? planReport(maintenance.plan) : undefined })),
    draw: drawCluster(() =>
      maintenance === undefined ? 'the call has neither a drain nor a plan' : planDiagram(maintenance.plan),
    ),
    incomplete: gapsOf(result),
    unread: result.unread.slice(0, limit).map(({ location }) => location),
    evidence: [],
    references: [],
    premises: [...result.premises],
    ...(calls.length > 0 && { next_calls: [...calls] }),
  };
}

/** Steps without a verdict would pass for a safe plan. During an outage, the first task is another one. */
function decidedMaintenance(result: Audit, checks: readonly Check[]): Maintenance | undefined {
  if (result.maintenance === undefined || isOutage(result.now.outcome)) return undefined;
  const asked = checks.find(({ name }) => name === 'plan' || name === 'drain');
  const isOffered = result.restart !== undefined && result.decisiveSettings.length === 0;
  const status = asked?.status ?? (isOffered ? maintenanceCheck(result, '').status : 'unknown');
  return status === 'unknown' ? undefined : result.maintenance;
}

/** Largest first. Hosts add nothing if each has one node, and neither does a zone that has all nodes. */
function reportedKinds({ losses, cluster }: Audit, { survive = [] }: AuditRequest): DomainKind[] {
  const showsHosts = survive.includes('host') || losses.host.some(({ nodes }) => nodes.length > 1);
  const showsZones = survive.includes('zone') || losses.zone.some(({ nodes }) => nodes.length < cluster.nodes.length);
  return [...(showsZones ? (['zone'] as const) : []), ...(showsHosts ? (['host'] as const) : []), 'node'];
}

function verdictOf(checks: readonly Check[], result: Audit, answer: Answer): Verdict {
  const { nodes, groups } = result.cluster;
  const exercised = { nodes: nodes.length, replica_groups: groups.length };
  const evidence = { ...answer, basis: 'observed', exercised } as const;
  if (checks.some(({ status }) => status === 'violated')) return violated(evidence);
  if (checks.some(({ status }) => status === 'unknown')) return unknown(evidence);
  const requires = [
    { isMet: groups.length > 0, missing: 'No replica group was read', remedy: 'pass the whole output' },
  ] as const;
  return holdsIfExercised({ ...evidence, requires, unused: result.damage });
}

function countRisks(result: Audit): AuditReport['now'] {
  const { cluster, now, losses } = result;
  // The margin does not cover replicas or a quorum that the output omits.
  const isCovered =
    now.margin <= 0 ||
    (losses.node.every(({ outcome }) => outcome !== 'unknown') && !mayBreakQuorum(result, now.margin));
  const isCertain = !cluster.isIncomplete && now.margin === now.provenMargin && isCovered;
  return {
    replica_groups: cluster.groups.length,
    unreadable: now.groups.stops_reads.length,
    unwritable: now.groups.stops_writes.length,
    critical: now.critical.length,
    under_replicated: now.underReplicated.length,
    ...defined({ further_failures: isCertain ? Math.max(0, now.margin) : undefined }),
  };
}

function groupsAtRisk({ now }: Audit, limit = Number.POSITIVE_INFINITY): AuditReport['at_risk'] {
  const worstFirst = [
    ['unreadable', now.groups.stops_reads],
    ['unwritable', now.groups.stops_writes],
    ['critical', now.critical],
    ['under_replicated', now.underReplicated],
  ] as const;
  const risks = new Map<ReplicaGroup, AuditReport['at_risk'][number]['risk']>();
  for (const [risk, groups] of worstFirst) {
    for (const group of groups) if (risks.size < limit && !risks.has(group)) risks.set(group, risk);
  }
  return [...risks].map(([group, risk]) => ({ group: nameGroup(group), risk }));
}

function impactRow({ outcome, groups }: Impact): NonNullable<AuditReport['if_down']> {
  const affected = outcome === 'safe' || outcome === 'unknown' ? [] : groups[outcome];
  const [first] = affected;
  return first === undefined ? { outcome } : { outcome, groups: affected.length, example: nameGroup(first) };
}
