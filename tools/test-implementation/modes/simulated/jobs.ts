/** The jobs of a simulated test, which run in simulator threads. Apart from its deadline, each is a pure function. */

import type { Finding } from '../../../../src/engines/harness/checks/finding.ts';
import { type Probe, probe } from '../../../../src/engines/harness/drivers/simulated/probe.ts';
import type { Profile } from '../../../../src/engines/harness/drivers/simulated/profile.ts';
import { runSchedule, type SimulatedRun } from '../../../../src/engines/harness/drivers/simulated/run-schedule.ts';
import { shrinkSchedule } from '../../../../src/engines/harness/drivers/simulated/shrink.ts';
import {
  addTally,
  firstMissedStep,
  type Tally,
  tallyRun,
} from '../../../../src/engines/harness/drivers/simulated/tally.ts';
import { Trace } from '../../../../src/engines/harness/drivers/simulated/trace.ts';
import type { Subject } from '../../../../src/engines/harness/drivers/simulated/world.ts';
import type { Schedule } from '../../../../src/engines/harness/scenario.ts';
import type { TestPlan } from '../../../../src/engines/harness/test-plan.ts';
import type { WorkloadName } from '../../../../src/engines/harness/workloads/catalog.ts';
import { WORKLOADS } from '../../../../src/engines/harness/workloads/catalog.ts';
import { moduleWorkload } from '../../../../src/engines/harness/workloads/module-workload.ts';
import type { Workload } from '../../../../src/engines/harness/workloads/workload.ts';
import type { SimulatorContext } from '../../../../src/kernel/simulator-pool.ts';
import type { UserModule } from '../../../../src/kernel/user-module.ts';
import type { CheckOptions } from '../../check-run.ts';
import { checkSimulatedRun } from './check-simulated-run.ts';
import { conformanceCheck } from './conformance.ts';
import { runIndex, type ScheduleSpace } from './schedule-space.ts';
import type { SpecificationSources } from './specification-sources.ts';

/** A workload has functions, so only its name can pass between threads. */
type PortablePlan = Omit<TestPlan, 'workload'> & { readonly workload: string };

/** The fields that all jobs of a test share. */
export interface JobBase {
  readonly plan: PortablePlan;
  readonly profiles: Readonly<Record<number, Profile>>;
  readonly consistency: CheckOptions['consistency'];
  readonly sources?: SpecificationSources | undefined;
  readonly deadlineMs: number;
}

interface JobTypes {
  probe: [{ readonly nodes: number; readonly directory: string }, Probe];
  search: [{ readonly space: ScheduleSpace; readonly from: number; readonly to: number }, Batch];
  shrink: [Failure & { readonly sizes: readonly number[] }, Shrunk];
  /** Runs a schedule, or the schedule at an index, with tracing. */
  trace: [
    { readonly schedule: Schedule } | { readonly space: ScheduleSpace; readonly index: number },
    Omit<SimulatedRun, 'plan'> & { readonly plan: PortablePlan },
  ];
}

export type JobKind = keyof JobTypes;
export type JobInput<Kind extends JobKind> = JobTypes[Kind][0];
export type JobResult<Kind extends JobKind> = JobTypes[Kind][1];
type Job = { [Kind in JobKind]: JobBase & { readonly kind: Kind } & JobInput<Kind> }[JobKind];

export interface Failure {
  readonly schedule: Schedule;
  readonly kinds: readonly Finding['kind'][];
}

export interface Batch {
  /** Counts the schedules up to and including a failing one. */
  readonly tally: Tally;
  readonly failure?: Failure | undefined;
  /** The first schedule that performed the most steps before one could not happen. */
  readonly furthest?: { readonly index: number; readonly steps: number } | undefined;
}

export interface Shrunk {
  readonly schedule: Schedule;
  readonly isComplete: boolean;
}

export function runJob(input: unknown, context: SimulatorContext): JobResult<JobKind> {
  const job = input as Job;
  const checkConformance = job.sources && conformanceCheck(job.sources);
  const plan = { ...job.plan, workload: workloadOf(job.plan.workload, context.workload) };
  const subject: Subject = {
    ...context,
    ...job,
    plan,
    checkConformance,
    isOverdue: () => context.nowMs() > job.deadlineMs,
  };
  switch (job.kind) {
    case 'probe':
      return probe(subject, job.nodes, job.directory);
    case 'search':
      return search(subject, job);
    case 'shrink':
      return shrink(subject, job);
    case 'trace': {
      const run =
        'schedule' in job
          ? runSchedule(subject, job.schedule, new Trace())
          : runIndex(subject, job.space, job.index, new Trace());
      return { ...run, plan: toPortablePlan(run.plan) };
    }
  }
}

const moduleWorkloads = new WeakMap<UserModule, Workload>();

function workloadOf(name: string, module: UserModule | undefined): Workload {
  if (module === undefined) return WORKLOADS[name as WorkloadName];
  const workload = moduleWorkloads.get(module) ?? moduleWorkload(name, module);
  moduleWorkloads.set(module, workload);
  return workload;
}

export function toPortablePlan(plan: TestPlan): PortablePlan {
  return { ...plan, workload: plan.workload.name };
}

function search(subject: Subject, { space, from, to, consistency }: JobBase & JobInput<'search'>): Batch {
  const tally: Tally = {};
  let furthest: Batch['furthest'];
  for (let index = from; index < to && !subject.isOverdue(); index++) {
    const run = runIndex(subject, space, index);
    if (run.halt === 'overdue') break;
    const { verdict, findings, isUndecided } = checkSimulatedRun(run, consistency);
    addTally(tally, { ...tallyRun(run, isUndecided), held: verdict === 'holds' ? 1 : 0 });
    if (findings.length > 0)
      return { tally, failure: { schedule: run.schedule, kinds: findings.map(({ kind }) => kind) } };
    const missed = firstMissedStep(run);
    const steps = missed < 0 ? run.steps.length : missed;
    if (steps > (furthest?.steps ?? -1)) furthest = { index, steps };
  }
  return { tally, furthest };
}

function shrink(subject: Subject, { schedule, kinds, sizes, consistency }: JobBase & JobInput<'shrink'>): Shrunk {
  // A violation that clients observed is stronger evidence than the findings that accompany it, so it must remain.
  const required = kinds.includes('history-violated') ? ['history-violated'] : kinds;
  const failingRun = (candidate: Schedule): SimulatedRun | undefined => {
    const run = runSchedule(subject, candidate);
    if (run.halt === 'overdue') return undefined;
    return checkSimulatedRun(run, consistency).findings.some(({ kind }) => required.includes(kind)) ? run : undefined;
  };
  const failing = failingRun(schedule);
  const { isOverdue } = subject;
  const shrunk = failing === undefined ? schedule : shrinkSchedule(failing, { failingRun, sizes, isOverdue });
  return { schedule: shrunk, isComplete: !isOverdue() };
}
