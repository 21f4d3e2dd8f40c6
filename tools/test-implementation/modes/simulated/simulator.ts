/** A program that is ready to be simulated: its threads, and its profile for each cluster size. */

import type { Probe } from '../../../../src/engines/harness/drivers/simulated/probe.ts';
import type { Profile } from '../../../../src/engines/harness/drivers/simulated/profile.ts';
import type { SimulatedRun } from '../../../../src/engines/harness/drivers/simulated/run-schedule.ts';
import type { TestPlan } from '../../../../src/engines/harness/test-plan.ts';
import { NotSimulatable } from '../../../../src/kernel/sandbox.ts';
import type { SimulatorPool } from '../../../../src/kernel/simulator-pool.ts';
import type { TestRequest } from '../../../testing/schema.ts';
import { CoverageCollector, type CoveredResult } from './coverage.ts';
import type { JobInput, JobKind, JobResult } from './jobs.ts';
import { toPortablePlan } from './jobs.ts';
import type { ScheduleSpace } from './schedule-space.ts';
import type { PreparedSpecification } from './specification-sources.ts';

/** The smallest cluster that tolerates a failure. */
const NODES_MIN_DEFAULT = 3;
const SMALLER_SIZES_MAX = 3;

export class Simulator {
  readonly pool: SimulatorPool;
  readonly coverage = new CoverageCollector();
  readonly plan: TestPlan;
  readonly specification: PreparedSpecification | undefined;
  /** Whether the requested cluster worked without faults. */
  isHealthy = false;
  private readonly profiles: Record<number, Profile> = {};
  private readonly request: TestRequest;

  constructor(pool: SimulatorPool, plan: TestPlan, request: TestRequest, specification?: PreparedSpecification) {
    this.specification = specification;
    this.pool = pool;
    this.plan = plan;
    this.request = request;
  }

  /** The cluster sizes that have a profile, in ascending order. */
  get sizes(): number[] {
    return Object.keys(this.profiles).map(Number);
  }

  /** The profile of the requested cluster size. */
  get profile(): Profile {
    return this.profiles[this.plan.nodes.length] as Profile;
  }

  async run<Kind extends JobKind>(kind: Kind, input: JobInput<Kind>, deadlineMs: number): Promise<JobResult<Kind>> {
    const { plan, profiles, request } = this;
    const sources = this.specification?.sources;
    const job = {
      kind,
      ...input,
      plan: toPortablePlan(plan),
      profiles,
      sources,
      consistency: request.consistency,
      deadlineMs,
    };
    const covered = (await this.pool.run(job)) as CoveredResult;
    this.coverage.add(kind, covered);
    return covered.result as JobResult<Kind>;
  }

  /** Runs one schedule with tracing. */
  async trace(input: JobInput<'trace'>, deadlineMs = Infinity): Promise<SimulatedRun> {
    const run = await this.run('trace', input, deadlineMs);
    return { ...run, plan: { ...run.plan, workload: this.plan.workload } };
  }

  /** A smaller cluster is searched only if it works without faults, since a program may assume its size. */
  async probe(deadlineMs: number): Promise<void> {
    const { directory } = this.pool;
    const requested = this.plan.nodes.length;
    const sizes = [requested, ...this.smallerSizes()];
    const probes = await Promise.all(sizes.map((nodes) => this.run('probe', { nodes, directory }, deadlineMs)));
    for (const [index, nodes] of sizes.entries()) {
      const { profile, isHealthy } = probes[index] as Probe;
      if (nodes === requested) this.isHealthy = isHealthy;
      if (nodes !== requested && !(isHealthy && this.isHealthy)) continue;
      this.profiles[nodes] = this.request.builtin_invariants ? profile : { ...profile, raftFields: {} };
    }
  }

  /** Runs a schedule twice, and compares everything that the nodes sent. */
  async checkDeterminism(space: ScheduleSpace, index: number, deadlineMs: number): Promise<void> {
    const runOnce = (): Promise<SimulatedRun> => this.trace({ space, index }, deadlineMs);
    // A scenario often fails with its first seed, and then it never needs a second thread.
    const alone = 'steps' in space ? await runOnce() : undefined;
    // Each run of an endless loop costs seconds, and the failure is confirmed anyway.
    if (alone?.record.nodeErrors.some(({ kind }) => kind === 'node-hung') === true) return;
    const runs = await Promise.all([alone ?? runOnce(), runOnce()]);
    const [first = [], second = []] = runs.map(sentMessages);
    // Runs that were cut short can only be compared as far as both got.
    const choose = runs.some(({ halt }) => halt === 'overdue') ? Math.min : Math.max;
    const position = Array.from({ length: choose(first.length, second.length) }).findIndex(
      (_, each) => first[each] !== second[each],
    );
    if (position < 0) return;
    const quote = (messages: readonly string[]): string => messages[position]?.slice(0, QUOTED_LENGTH_MAX) ?? 'nothing';
    throw new NotSimulatable(
      `it is not deterministic: with the same seed, it sent ${quote(first)} in one run and ${quote(second)} in another`,
    );
  }

  private smallerSizes(): number[] {
    const { nodes, nodes_min: nodesMin, scenario } = this.request;
    const min = nodesMin ?? (this.plan.workload.needsMajority ? NODES_MIN_DEFAULT : nodes);
    const count = scenario === undefined ? Math.min(SMALLER_SIZES_MAX, Math.max(0, nodes - min)) : 0;
    return Array.from({ length: count }, (_, index) => min + index);
  }
}

const QUOTED_LENGTH_MAX = 200;

function sentMessages({ trace }: SimulatedRun): string[] {
  return (trace?.events ?? []).flatMap((event) =>
    event.kind === 'message' ? `${event.text} at ${event.atUs} µs` : [],
  );
}
