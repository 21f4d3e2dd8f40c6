/** The overview of `audit_cluster`. It lists the restart batches in order, and the losses that are not safe. */

import type { AuditReport } from '../../../../tools/audit-cluster/schema.ts';
import type { ToolResult } from '../../../runtime/registry/define-tool.ts';
import { planOverview } from './plan.ts';

export function auditOverview(brief: ToolResult, report: AuditReport): ToolResult {
  const { summary, verdict, checks, incomplete, assumptions, next_steps } = brief;
  const { at_risk: atRisk, warnings, losses, plan, drain } = report;
  const isAsked = (report.checks.plan ?? report.checks.drain) !== undefined;
  const restart = isAsked ? undefined : report.restart;
  const nonEmpty = <Item>(items: readonly Item[] = []): readonly Item[] | undefined =>
    items.length === 0 ? undefined : items;
  return {
    summary,
    verdict,
    checks,
    incomplete,
    at_risk: nonEmpty(atRisk),
    warnings: nonEmpty(warnings),
    unsafe_losses: isAsked ? undefined : nonEmpty(losses.filter(({ outcome }) => outcome !== 'safe')),
    restart_batches: nonEmpty(restart?.batches.map((nodes, index) => ({ batch: index + 1, nodes: nodes.join(', ') }))),
    cannot_be_drained: drain?.blocked,
    drain_batches: isAsked
      ? undefined
      : nonEmpty(drain?.batches.map((hosts, index) => ({ batch: index + 1, hosts: hosts.join(', ') }))),
    ...planOverview(isAsked ? plan : undefined),
    before_leader: restart?.before_leader,
    do_not_restart: restart?.blocked,
    assumptions,
    next_steps,
  };
}
