/** The brief form of an audit. The summary already groups the losses, so only the worst rows are repeated. */

import { briefPlan } from '../../src/deployment/plan/judge-plan.ts';
import { isOutage, OUTCOMES } from '../../src/engines/audit/impact.ts';
import type { BriefResult } from '../../src/kernel/brief-result.ts';
import { GAPS_QUOTED_MAX } from './account.ts';
import type { AuditReport } from './schema.ts';

const ROWS_MAX = 3;
const WARNINGS_MAX = 2;
/** Longer plans are in the concise result. */
const RESTART_CHARACTERS_MAX = 300;
const DRAIN_CHARACTERS_MAX = 3000;

type Fields = Omit<AuditReport, 'summary' | 'assumptions' | 'next_steps'>;

export function briefAuditReport(report: Fields): BriefResult<Fields> {
  const { checks, at_risk: atRisk, warnings, losses, restart, drain, plan, incomplete } = report;
  const isShortList = (batches: readonly string[][]): boolean => JSON.stringify(batches).length <= DRAIN_CHARACTERS_MAX;
  const isAsked = (checks.plan ?? checks.drain) !== undefined;
  const rank = ({ outcome }: AuditReport['losses'][number]): number => OUTCOMES.indexOf(outcome);
  // During an outage the rows also count groups that are already stopped, which would contradict the summary.
  const isStopped = report.now.unwritable > 0;
  const outages = losses.filter(({ outcome }) => (isStopped ? outcome === 'loses_data' : isOutage(outcome)));
  const worst = new Set(
    outages.toSorted((a, b) => rank(a) - rank(b) || (b.groups ?? 0) - (a.groups ?? 0)).slice(0, ROWS_MAX),
  );
  const isShort = JSON.stringify(restart?.batches ?? []).length <= RESTART_CHARACTERS_MAX;
  const nonEmpty = <Item>(items: readonly Item[]): readonly Item[] | undefined =>
    items.length === 0 ? undefined : items;
  return {
    checks: Object.keys(checks).length > 1 ? checks : undefined,
    at_risk: nonEmpty(atRisk.slice(0, ROWS_MAX)),
    warnings: nonEmpty(warnings.slice(0, WARNINGS_MAX)),
    if_down: report.if_down,
    losses: nonEmpty(losses.filter((loss) => worst.has(loss))),
    drain: drain && {
      ...drain,
      batches: isShortList(drain.batches) ? drain.batches : undefined,
      blocked: drain.blocked?.slice(0, ROWS_MAX),
    },
    // The field drain already says all of a plan that only drains and waits.
    plan:
      plan && isAsked && (drain === undefined || plan.steps.some(({ step }) => step.startsWith('move')))
        ? briefPlan(plan)
        : undefined,
    restart:
      isStopped || isAsked
        ? undefined
        : restart && { ...restart, batches: isShort ? restart.batches : undefined, blocked: undefined },
    // The summary of a violation can omit the gaps.
    incomplete: nonEmpty(incomplete.slice(report.verdict === 'violated' ? 0 : GAPS_QUOTED_MAX)),
  };
}
