/** Decides the verdict on a plan, and lists its steps with their commands and their pauses. */
import { productById } from '../../catalog/products/catalog.ts';
import { MAINTENANCE, type Maintenance } from '../../catalog/products/maintenance.ts';
import {
  type CheckedStep,
  type Checker,
  checkPlan,
  fails,
  handingOver,
  isExposed,
} from '../../engines/audit/plan/check-plan.ts';
import { type Action, nodesOf, type Step } from '../../engines/audit/plan/plan-model.ts';
import { type Reordering, reorderPlan } from '../../engines/audit/plan/reorder-plan.ts';
import { present } from '../../kernel/answer.ts';
import { type Budget, subBudget } from '../../kernel/budget.ts';
import { defined } from '../../kernel/defined.ts';
import type { VerdictStatus } from '../../kernel/verdict.ts';
import type { PlanReport } from '../../runtime/schemas/plan.ts';
import type { DeployedProduct } from '../deployment.ts';
import { failoverOf } from '../failover.ts';
import type { PlanSubject } from './plan-subject.ts';
import { formatStep } from './read-steps.ts';

export interface JudgedPlan {
  readonly subject: PlanSubject;
  readonly checker: Checker;
  readonly steps: readonly CheckedStep[];
  /** For a plan of the caller's that is violated. */
  readonly reordering?: Reordering | undefined;
}

/** Bounds each search for a better plan than the first one found. */
export const SEARCH_STEPS = 5_000_000;

export function judgePlan(subject: PlanSubject, checker: Checker, plan: readonly Step[], budget: Budget): JudgedPlan {
  const steps = checkPlan(checker, plan);
  if (statusOf(steps) !== 'violated') return { subject, checker, steps };
  const reordering = reorderPlan(checker, plan, subBudget(budget, SEARCH_STEPS));
  const isBetter = steps.some(fails) || exposedSteps(reordering.steps ?? steps).length < exposedSteps(steps).length;
  return { subject, checker, steps, reordering: isBetter ? reordering : undefined };
}

export function statusOf(steps: readonly CheckedStep[]): VerdictStatus {
  if (steps.some((step) => fails(step) || isExposed(step))) return 'violated';
  return steps.some(({ impact, mayBeExposed }) => impact.outcome === 'unknown' || mayBeExposed) ? 'unknown' : 'holds';
}

/** From 1. */
export function exposedSteps(steps: readonly CheckedStep[]): number[] {
  return steps.flatMap((step, at) => (isExposed(step) ? at + 1 : []));
}

export interface Pause {
  /** Undefined if the failover of a product is not modeled. */
  readonly ms: number | undefined;
}

/** A handover that fails is a failover, so the failover time bounds the pause. Undefined if no leader can change. */
export function pauseOf({ model, products }: PlanSubject, step: CheckedStep): Pause | undefined {
  const affected = [...new Set(handingOver(model, step).map((node) => products[node]))].filter(
    (product) => product === undefined || productById(product.id).log?.isLeaderless !== true,
  );
  if (affected.length === 0 || fails(step)) return undefined;
  const bounds = affected.map((product) => product && failoverOf(product, 0)?.maxMs);
  return { ms: bounds.includes(undefined) ? undefined : Math.max(...present(bounds)) };
}

export function totalMs(pauses: readonly Pause[]): number | undefined {
  return pauses.some(({ ms }) => ms === undefined) ? undefined : pauses.reduce((sum, { ms = 0 }) => sum + ms, 0);
}

export function planReport({ subject, steps, reordering }: JudgedPlan): PlanReport {
  const exposed = exposedSteps(steps);
  const hasFailed = steps.some(fails);
  return {
    steps: rowsOf(subject, steps),
    ...defined({
      failed_step: hasFailed ? steps.length : undefined,
      exposed_steps: exposed.length > 0 ? exposed : undefined,
      pause_ms: hasFailed ? undefined : totalMs(present(steps.map((step) => pauseOf(subject, step)))),
      better_order: reordering?.steps && rowsOf(subject, reordering.steps),
    }),
  };
}

function rowsOf(subject: PlanSubject, steps: readonly CheckedStep[]): PlanReport['steps'] {
  return steps.map((checked) => {
    const { step, rejection, impact, exposedTo } = checked;
    const outcome = rejection === undefined ? impact.outcome : ('rejected' as const);
    return {
      step: formatStep(step),
      ...defined({
        outcome: outcome === 'safe' ? undefined : outcome,
        exposed_to: exposedTo.length === 0 ? undefined : exposedTo.map(({ kind, name }) => `${kind} ${name}`),
        pause_ms: pauseOf(subject, checked)?.ms,
        command: commandOf(subject, checked),
      }),
    };
  });
}

const COMMANDS: Partial<Record<Action, Exclude<keyof Maintenance, 'hasOneLeader' | 'inSync'>>> = {
  'move-leader': 'moveLeader',
  'add-learner': 'addLearner',
  promote: 'promote',
  remove: 'remove',
};

function commandOf({ products }: PlanSubject, { step, before, state }: CheckedStep): string | undefined {
  if (step.action === 'wait')
    return describeWait(present(products.filter((_, node) => before.away[node] !== state.away[node])));
  const name = COMMANDS[step.action];
  const command = name && MAINTENANCE[products[nodesOf(step)[0] ?? -1]?.id ?? '']?.[name];
  return command && `Run ${command}.`;
}

export function describeWait(products: readonly DeployedProduct[]): string | undefined {
  const clauses = new Set(products.flatMap(({ id }) => MAINTENANCE[id]?.inSync ?? []));
  return [...clauses].map((clause) => `Wait until ${clause}.`).join(' ') || undefined;
}

const BRIEF_STEPS_MAX = 30;

/** Gives each command once. A long list is only in the concise result. */
export function briefPlan({ steps, better_order: better, ...figures }: PlanReport): Partial<PlanReport> {
  const shorten = (rows: PlanReport['steps'] | undefined): PlanReport['steps'] | undefined =>
    rows === undefined || rows.length > BRIEF_STEPS_MAX
      ? undefined
      : rows.map(({ step, outcome, exposed_to, command }, at) => ({
          step,
          ...defined({
            outcome,
            exposed_to,
            command: rows.findIndex((each) => each.command === command) === at ? command : undefined,
          }),
        }));
  return defined({
    steps: better === undefined ? shorten(steps) : undefined,
    ...figures,
    better_order: shorten(better),
  });
}
