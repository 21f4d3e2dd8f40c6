/**
 * A request may run between two transactions of a job, if it can see that the job has begun. The run must then end as a
 * serial order does, plus the work that the job had begun.
 */

import { maskValues } from '../../model/masks.ts';
import { CALLS, type Item, type Outcome } from '../../model/outcome.ts';
import { effectsOf, exchangesOf, type ServiceRun, workOf } from '../../model/schedule.ts';
import type { ServicePlan } from '../../model/service-plan.ts';
import { baseName } from '../check-inputs.ts';
import { isPastTime } from '../normalizer.ts';
import { contentOf, eraseIds, stateDifference, subtract } from '../state-difference.ts';
import type { JobRule } from './job-rule.ts';
import { affectsAny, type Phases, phasesOf, writesByPhase } from './phases.ts';
import {
  type Change,
  changesOf,
  increaseOf,
  isEmpty,
  isSameColumn,
  overlaps,
  textOf,
  type Write,
  writesOf,
} from './writes.ts';

export function findInterruption(
  run: ServiceRun,
  { workers, testbed }: ServicePlan,
  serialRuns: readonly ServiceRun[],
): JobRule | undefined {
  const phases = workers.length > 0 ? phasesOf(run.events, workers) : undefined;
  if (phases === undefined) return undefined;
  const jobs = serialRuns.map((each) => workOf(each).filter(({ actor }) => workers.includes(actor)));
  return new Interruption(phases, jobs.map(writesOf), Object.keys(testbed.stubs), serialRuns.flatMap(earlyCallsOf));
}

/** The endpoints that a job has called before the last request. These are its own steps, and undo nothing. */
function earlyCallsOf(run: ServiceRun): string[] {
  const exchanges = exchangesOf(run.events);
  const earlier = exchanges.slice(
    0,
    exchanges.findLastIndex(({ role }) => role === 'request'),
  );
  const { length } = earlier.filter(({ verb }) => verb === 'call');
  return run.calls.slice(0, length).map(({ stub, method, path }) => maskValues(`${stub} ${method} ${path}`));
}

/** The rows and counts that an undisturbed job adds in several commits. A count that its claim changes may be a status. */
function stepsOf(writes: readonly Write[]): Write[] {
  return writes.filter((write) => {
    const claim = writes.find(({ subject }) => subject === write.subject)?.commit;
    const same = writes.filter((each) => isSameColumn(each, write));
    return (
      same.some(({ commit }) => commit !== write.commit) &&
      same.every((each) =>
        each.column === undefined ? each.from === null : increaseOf(each) > 0 && each.commit !== claim,
      )
    );
  });
}

class Interruption implements JobRule {
  readonly behavior = 'job-in-progress';
  private readonly writes: Readonly<Record<keyof Phases, readonly Write[]>>;
  private readonly steps: readonly Write[];
  private readonly stubs: readonly string[];
  private readonly stepCalls: readonly string[];
  /** The rest of the job left the request's tables alone, so it cannot have overwritten anything. */
  private readonly hasStopped: boolean;
  /** The job's earlier changes to the tables that the request wrote too, such as the table of the jobs. */
  private readonly claim: readonly Write[];
  /** The job kept a value of the request that it otherwise replaces, so that column decides the state of the row. */
  private readonly hasYielded: boolean;

  /** `jobs` has the writes of the workers in each serial run. */
  constructor(
    phases: Phases,
    jobs: readonly (readonly Write[])[],
    stubs: readonly string[],
    stepCalls: readonly string[],
  ) {
    const { request, after } = phases;
    this.writes = writesByPhase(phases);
    this.steps = jobs.flatMap(stepsOf);
    this.stubs = stubs;
    this.stepCalls = stepCalls;
    this.hasStopped = !after.some((commit) => affectsAny(commit, request));
    // The changes of a statement that waited are recorded with the commit that released it.
    const waited = effectsOf(request).flatMap(({ wasBlocked, writes = [] }) => (wasBlocked ? writes : []));
    const written = [...waited, ...this.writes.request.map(({ subject }) => subject)].map(tableOf);
    this.claim = this.writes.before.filter(({ subject }) => written.includes(tableOf(subject)));
    this.hasYielded = this.writes.request.some(
      (write) =>
        write.column !== undefined &&
        !this.writes.after.some((each) => overlaps(each, write)) &&
        jobs.flat().some((each) => isSameColumn(each, write) && each.from === write.from && each.to !== write.to),
    );
  }

  explains(change: Change, own: Outcome, references: readonly Outcome[]): boolean {
    if (!this.hasStopped && this.claim.length === 0) return false;
    return this.stubs.map(maskValues).includes(change.subject)
      ? this.explainsCall(change, own, references)
      : this.explainsData(change, contradictsAll(change, own, references));
  }

  private explainsCall(change: Change, own: Outcome, references: readonly Outcome[]): boolean {
    const isWhole = change.column === undefined;
    if (isWhole && !references.some((each) => hasCallsOf(own, each, references, this.stepCalls))) return false;
    return (isWhole && change.from === null) || (this.hasStopped && !contradictsAll(change, own, references));
  }

  private explainsData(change: Change, contradictsAllOrders: boolean): boolean {
    const [before = [], request = [], after = []] = [this.writes.before, this.writes.request, this.writes.after].map(
      (writes) => writes.filter((each) => overlaps(each, change)),
    );
    const isClaimed = this.claim.some(({ subject }) => subject === change.subject);
    if (contradictsAllOrders) {
      // A lease may remain in the job's row, but not a reservation that every order undoes.
      if (this.hasStopped) return isClaimed || before.length === 0 || request.length + after.length > 0;
      // A request may set a flag for a running job.
      const isFlag = change.column !== undefined && isEmpty(change.from) && request.length > 0;
      return isClaimed && isFlag && before.length + after.length === 0;
    }
    const isRelease = isClaimed && before.length > 0 && [change, ...request, ...after].every(clearsColumn);
    const isEndTime = isClaimed && this.hasYielded && isEmpty(change.from) && isPastTime(textOf(change.to));
    const isBegun = after.length === 0 || isEndTime || this.steps.some((each) => isSameColumn(each, change));
    return (
      this.hasStopped || isRelease || (request.length === 0 && isBegun && isAddition(change, before[0] ?? after[0]))
    );
  }
}

/** A statement names a table without its schema, and a key with its ids. */
function tableOf(name: string): string {
  return baseName(maskValues(name));
}

/** Whether all serial orders agree on a value that the run lacks. */
export function contradictsAll(change: Change, own: Outcome, references: readonly Outcome[]): boolean {
  const isEqual = (other: Change): boolean => isSameColumn(change, other) && textOf(change.from) === textOf(other.from);
  return references.every((each) => stateDifference(own, each).flatMap(changesOf).some(isEqual));
}

function clearsColumn({ column, to }: Change): boolean {
  return column !== undefined && to === null;
}

/** Whether the serial order has the data as the job found it. Any other value would show that the job used stale input. */
function isAddition(change: Change, first: Write | undefined): boolean {
  return first !== undefined && isSameColumn(change, first) && textOf(change.from) === textOf(first.from);
}

/**
 * Whether the run made some of the order's calls, and otherwise only calls that no order has, which may compensate. If the
 * request also takes effect after the job, a missing endpoint may be the one that undoes the job.
 */
function hasCallsOf(
  own: Outcome,
  order: Outcome,
  references: readonly Outcome[],
  stepCalls: readonly string[],
): boolean {
  const callsOf = ({ added }: Outcome): Item[] => added.filter(({ source }) => source === CALLS);
  const endpointOf = ({ row }: Item): string => maskValues(eraseIds(textOf(row.call ?? null)));
  const [made, usual] = [callsOf(own).map(endpointOf), references.flatMap(callsOf).map(endpointOf)];
  const extra = subtract(callsOf(own), callsOf(order), contentOf);
  const isTooLate = order.responses.some(({ isOk, writes }) => !isOk || writes.length === 0);
  const expected = [...new Set(callsOf(order).map(endpointOf))];
  const missing = expected.filter((each) => !made.includes(each));
  // A stopped job skips the steps that an earlier request prevents too, and then need not undo them.
  const skipped = missing.filter(
    (each) => stepCalls.includes(each) && references.some((other) => !callsOf(other).map(endpointOf).includes(each)),
  );
  const undone = expected.filter((each) => !stepCalls.includes(each) && made.includes(each));
  const begun = made.filter((each) => stepCalls.includes(each));
  const undoesAll = undone.length >= begun.length && missing.length <= 2 * skipped.length;
  return (
    new Set(extra.map(contentOf)).size === extra.length &&
    extra.every((call) => !usual.includes(endpointOf(call))) &&
    (isTooLate || missing.length === skipped.length || undoesAll)
  );
}
