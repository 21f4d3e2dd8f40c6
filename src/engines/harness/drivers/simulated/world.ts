/** Assembles one simulated run: the cluster, its clients, the leader tracker and the invariants. */
import { createPrng, type Prng } from '../../../../kernel/prng.ts';
import type { SimulatorContext } from '../../../../kernel/simulator-pool.ts';
import type { Finding } from '../../checks/finding.ts';
import { topologyBody } from '../../deployment.ts';
import type { Setup } from '../../scenario.ts';
import type { TestPlan } from '../../test-plan.ts';
import { CrashBudget } from './crash-budget.ts';
import { LeaderTracker } from './leader-tracker.ts';
import type { CheckConformance } from './logged-steps.ts';
import type { Profile } from './profile.ts';
import { type ReportViolation, watchRaftInvariants } from './raft-invariants.ts';
import { SimulatedClients } from './simulated-clients.ts';
import { SimulatedCluster } from './simulated-cluster.ts';
import type { Trace } from './trace.ts';
import { type UserInvariants, watchUserInvariants } from './user-invariants.ts';

/** The program under test, and everything that is the same for all of its runs. */
export interface Subject extends Pick<SimulatorContext, 'sandbox' | 'createDisk' | 'loadInvariants'> {
  readonly plan: TestPlan;
  /** The profile for each cluster size. */
  readonly profiles: Readonly<Record<number, Profile>>;
  readonly isOverdue: () => boolean;
  /** Absent if the test has no specification. */
  readonly checkConformance?: CheckConformance | undefined;
}

/** The durations that steps wait by default. */
export interface Timing {
  /** Enough for a few round trips. */
  readonly roundUs: number;
  /** Enough for a request to complete in a healthy cluster. */
  readonly responseUs: number;
  readonly electionUs: number;
  /** The time until a silent leader is replaced. A protocol whose first leader is fixed starts much faster than that. */
  readonly failoverUs: number;
  /** The limit for waiting on an event that should happen by itself. */
  readonly waitTimeoutUs: number;
}

export interface World {
  /** The plan, with this run's nodes, latency and seed. */
  readonly plan: TestPlan;
  readonly profile: Profile;
  readonly timing: Timing;
  readonly cluster: SimulatedCluster;
  readonly clients: SimulatedClients;
  readonly leaders: LeaderTracker;
  readonly crashes: CrashBudget;
  readonly trace: Trace | undefined;
  /** For the choices that a step leaves open. */
  readonly rng: Prng;
  /** The first violation of each invariant. */
  readonly violations: ReadonlyMap<string, Finding>;
  readonly invariants: UserInvariants | undefined;
  /** The nodes that have sent a message or been sent one. Tracked only with roles. */
  readonly talkers: ReadonlySet<number>;
}

const ROUND_LATENCIES = 8;
const WAIT_TIMEOUT_ELECTIONS = 10;
const WAIT_TIMEOUT_MIN_US = 2_000_000;
const CRASH_RECOVERY_FAILOVERS = 4;
const CLIENT_TIMEOUT_MIN_US = 1_000_000;

export function createWorld(subject: Subject, setup: Setup, profile: Profile, trace?: Trace): World {
  const { seed, latency, keys } = setup;
  const names = subject.plan.nodes.slice(0, setup.nodes);
  const plan = { ...subject.plan, nodes: names, seed, latency, keys };
  const { workload } = plan;
  const rng = createPrng(seed);
  const timing = timingOf(profile, latency.meanMs);
  const cluster = new SimulatedCluster({
    plan,
    latency,
    rng,
    trace,
    sandbox: subject.sandbox,
    createDisk: () => subject.createDisk(profile.hiddenPaths),
    skewMaxMs: plan.bounds?.skewMs,
    tracksCausality: workload.needsMajority === true && plan.majorityFor !== 'none',
    keepsReadersStale: workload.keepsReadersStale,
    afterInit: workload.hasTopology ? topologyBody(plan) : undefined,
    isOverdue: subject.isOverdue,
  });
  const timeoutUs = Math.max(CLIENT_TIMEOUT_MIN_US, timing.responseUs);
  const clock = { nowMs: () => cluster.nowUs / 1_000, timeoutMs: timeoutUs / 1_000 };
  const clients = new SimulatedClients({
    cluster,
    source: workload.create({ ...plan, ...clock, rng: rng.fork('requests') }),
    clients: plan.clients,
    timeoutUs,
    rng: rng.fork('clients'),
  });
  const leaders = trackLeaders(cluster, profile, trace);
  const violations = new Map<string, Finding>();
  const report: ReportViolation = (invariant, text, nodes) => {
    if (violations.has(invariant)) return;
    const atMs = cluster.nowUs / 1_000;
    violations.set(invariant, {
      kind: 'invariant-violated',
      invariant,
      atMs,
      text: `${text} (violates ${invariant})`,
      nodes,
      others: 0,
    });
  };
  const raftInvariants = watchRaftInvariants(profile, names, report);
  if (raftInvariants !== undefined) cluster.packetObservers.push(raftInvariants);
  const hooks = subject.loadInvariants?.();
  const invariants = hooks && watchUserInvariants(hooks, cluster, report);
  const talkers = new Set<number>();
  if (plan.roles !== undefined) {
    cluster.packetObservers.push(({ from, to }) => {
      if (from !== to) talkers.add(from).add(to);
    });
  }
  const recoveryUs = Math.max(WAIT_TIMEOUT_MIN_US, CRASH_RECOVERY_FAILOVERS * timing.failoverUs);
  const crashes = new CrashBudget(cluster, plan.bounds?.crashed, recoveryUs);
  const parts = { cluster, clients, leaders, crashes, trace, violations, invariants, talkers };
  return { ...parts, plan, profile, timing, rng: rng.fork('steps') };
}

function trackLeaders(cluster: SimulatedCluster, profile: Profile, trace: Trace | undefined): LeaderTracker {
  const leaders = new LeaderTracker(cluster.names.length, profile, {
    elected: ({ node, epoch }) => {
      const term = epoch === undefined ? '' : ` in ${profile.epochField} ${epoch}`;
      trace?.nodeEvent('leader', cluster.nowUs, node, `becomes leader${term}`, epoch);
    },
    steppedDown: (node) => trace?.nodeEvent('follower', cluster.nowUs, node, 'is no longer leader'),
  });
  if (profile.leaderTypes.length === 0) return leaders;
  cluster.packetObservers.push((packet) => {
    leaders.sent(packet);
    if (profile.epochField === undefined && packet.to >= 0 && !cluster.network.isBlocked(packet.from, packet.to)) {
      leaders.reached(packet);
    }
  });
  cluster.crashObservers.push((node) => leaders.crashed(node));
  return leaders;
}

function timingOf({ electionMs, failoverMs, responseMs }: Profile, latencyMs: number): Timing {
  const roundUs = Math.ceil(1_000 * (ROUND_LATENCIES * latencyMs + 1));
  const responseUs = Math.ceil(2_000 * responseMs) + 2 * roundUs;
  const electionUs = Math.ceil(1_000 * electionMs) + roundUs;
  return {
    roundUs,
    responseUs,
    electionUs,
    failoverUs: Math.max(electionUs, 1_000 * failoverMs),
    waitTimeoutUs: Math.max(WAIT_TIMEOUT_MIN_US, WAIT_TIMEOUT_ELECTIONS * electionUs),
  };
}
