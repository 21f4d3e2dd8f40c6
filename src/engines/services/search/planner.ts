/** Turns the branches of a finished run into candidates, each with its stage and rank. */

import { exchangesOf, labelOf, type ServiceRun } from '../model/schedule.ts';
import { programOf } from '../model/service-plan.ts';
import { type Branch, branchesOf, lateReplyOf, type Space } from './branching.ts';
import { type Candidate, childPath, STAGE } from './frontier.ts';
import { Likelihood } from './likelihood.ts';

/** The rank of a kill among the unlikely branches. It comes last, because it costs a restart. */
const KILL_RANK = 1_000_000;

export class Planner {
  private readonly space: Space;
  private readonly serialRuns: readonly ServiceRun[];
  private readonly likelihood: Likelihood;

  private readonly isSymmetric: boolean;

  /** If the actions are symmetric, two orders with the same statements are likely to have the same bugs. */
  constructor(space: Space, serialRuns: readonly ServiceRun[], isSymmetric = false) {
    this.isSymmetric = isSymmetric;
    this.space = space;
    this.serialRuns = serialRuns;
    this.likelihood = new Likelihood(space.plan, serialRuns);
  }

  /** `variants` are runs of the first order on cold processes or with the exact clock. Only their new statements count. */
  initial(variants: readonly ServiceRun[]): Candidate[] {
    const { serialRuns, space } = this;
    const shapes = new Set<string>();
    const candidates = serialRuns.flatMap((run, index) => {
      const { order, isShared, isSpaced } = run.schedule;
      // Copies of an action that differ only in $ACTOR are likely to behave alike in either order.
      const known = shapes.size;
      const shape = this.isSymmetric ? statementsOf(run) : order.map((actor) => programOf(space.plan, actor));
      const isNew = shapes.add(JSON.stringify([isShared, isSpaced, shape])).size > known;
      return this.childrenOf(run, { cost: 0, stage: isNew ? STAGE.likely : STAGE.rest, path: childPath('', index) }, 1);
    });
    const labels = new Set(serialRuns.flatMap(({ events }) => exchangesOf(events).map(labelOf)));
    const additional = variants.flatMap((run, index) => {
      const branches = branchesOf(run, space, 1).filter(({ exchange }) => !labels.has(labelOf(exchange)));
      const stage = run.schedule.isCold ? STAGE.cold : STAGE.likely;
      return this.candidatesOf(run, branches, { cost: 0, stage, path: childPath('', serialRuns.length + index) });
    });
    return [...candidates, ...additional];
  }

  childrenOf(run: ServiceRun, parent: Omit<Candidate, 'schedule' | 'rank'>, costMax: number): Candidate[] {
    const children = this.candidatesOf(run, branchesOf(run, this.space, costMax - parent.cost), parent);
    const late = lateReplyOf(run, this.space);
    if (late === undefined) return children;
    // The deviation replaces the last one, so it adds no cost.
    const schedule = { ...run.schedule, deviations: run.schedule.deviations.with(-1, late) };
    const { cost, stage, path } = parent;
    return [...children, { schedule, cost, stage, rank: 0, path: childPath(path, children.length) }];
  }

  private candidatesOf(
    run: ServiceRun,
    branches: readonly Branch[],
    parent: Omit<Candidate, 'schedule' | 'rank'>,
  ): Candidate[] {
    const { schedule } = run;
    const ranks = parent.stage === STAGE.likely ? this.likelihood.rank(run, branches) : undefined;
    return branches.map((branch, index) => {
      const cost = parent.cost + branch.cost;
      const rank = ranks?.get(branch);
      const deviations = [...schedule.deviations, branch.deviation];
      const otherStage = cost > 1 ? STAGE.beyond : schedule.isCold ? STAGE.cold : STAGE.rest;
      return {
        schedule: { ...schedule, deviations },
        cost,
        stage: rank === undefined ? otherStage : STAGE.likely,
        rank: rank ?? index + (deviations.some(({ kind }) => kind === 'kill') ? KILL_RANK : 0),
        path: childPath(parent.path, index),
      };
    });
  }
}

function statementsOf({ events }: ServiceRun): string[] {
  return exchangesOf(events).flatMap((each) => (each.isSignificant ? `${labelOf(each)} ${each.hasEffect}` : []));
}
