/** Runs one schedule: startup, the steps, and recovery. The caller checks the record. */

import { invariant } from '../../../../kernel/invariant.ts';
import type { Finding } from '../../checks/finding.ts';
import type { Schedule, Setup, Step } from '../../scenario.ts';
import type { TestRun } from '../../test-plan.ts';
import type { Election } from './leader-tracker.ts';
import { type Conformance, recordLoggedSteps } from './logged-steps.ts';
import { concludeSimulation, simulatePhase } from './phases.ts';
import { awaitReady, recover } from './recovery.ts';
import type { LoadRequest } from './simulated-clients.ts';
import type { Halt } from './simulated-cluster.ts';
import { type GeneratedStep, type StepRecord, StepRunner } from './step-runner.ts';
import type { Trace } from './trace.ts';
import type { HookCalls } from './user-invariants.ts';
import { createWorld, type Subject, type World } from './world.ts';

export interface SimulatedRun extends TestRun {
  /** Running this schedule again gives the same run. */
  readonly schedule: Schedule;
  readonly steps: readonly StepRecord[];
  /** Departures from the specification, and violations of invariants and of liveness. */
  readonly violations: readonly Finding[];
  readonly elections: readonly Election[];
  readonly load: readonly LoadRequest[];
  /** The largest number of nodes that were down or recovering at once. */
  readonly crashedMax: number;
  readonly hookCalls: HookCalls;
  /** Absent if the test has no specification. */
  readonly conformance: Conformance | undefined;
  readonly halt: Halt | undefined;
  /** The time at which the steps ended and recovery began. */
  readonly healedUs: number;
  readonly endUs: number;
  readonly trace: Trace | undefined;
}

/** Produces steps one at a time. It may inspect the world, but only its steps may change it. */
export type StepSource = (world: World) => Iterable<GeneratedStep>;

/** Nodes start at different times, so that those that seed a generator from the clock differ. */
const START_INTERVAL_MAX_US = 3_000;

export function runSchedule(subject: Subject, schedule: Schedule, trace?: Trace): SimulatedRun {
  return runSteps(subject, schedule, () => schedule.steps, trace);
}

export function runSteps(subject: Subject, setup: Setup, source: StepSource, trace?: Trace): SimulatedRun {
  const profile = subject.profiles[setup.nodes];
  invariant(profile !== undefined, 'every cluster size has a profile');
  const world = createWorld(subject, setup, profile, trace);
  const { cluster, clients, plan } = world;
  const loggedSteps = subject.checkConformance === undefined ? [] : recordLoggedSteps(cluster);
  try {
    startNodes(world);
    const prepared = simulatePhase('setup', world);
    const runner = new StepRunner(world);
    for (const step of source(world)) {
      if (cluster.halt !== undefined || prepared.failure !== undefined) break;
      runner.run(step);
    }
    runner.finish();
    const healedUs = cluster.nowUs;
    const { finalReads, stall } = recover(world);
    const conclusion = concludeSimulation(world, prepared);
    const hookCalls = world.invariants?.finish() ?? {};
    const { operations, invalidResponses } = clients.log;
    const { nodeErrors, log } = cluster.journal;
    const { messages, peerMessages: peerTraffic } = cluster;
    const conformance = subject.checkConformance?.(loggedSteps, cluster.names);
    const stalls = [...runner.records, { stall }].map((each) => each.stall);
    return {
      plan,
      record: {
        operations,
        invalidResponses,
        nodeErrors,
        log,
        messages,
        peerTraffic,
        finalReads,
        conclusion,
        talkers: [...world.talkers],
        faults: [],
        startMs: 0,
      },
      schedule: { ...setup, steps: runner.records.map(stepAsRun) },
      steps: runner.records,
      violations: [conformance?.departure, ...world.violations.values(), ...stalls].filter(
        (each) => each !== undefined,
      ),
      conformance,
      elections: world.leaders.elections,
      load: clients.load,
      crashedMax: world.crashes.peak,
      hookCalls,
      halt: cluster.halt,
      healedUs,
      endUs: cluster.nowUs,
      trace,
    };
  } finally {
    cluster.close();
  }
}

/** A session generates its request again, so the body that it sent may differ from the one in the step. */
function stepAsRun({ step, operations: [sent] }: StepRecord): Step {
  if (step.session === undefined || sent === undefined) return step;
  return { ...step, body: { type: sent.f, ...(sent.input as Step['body']) } };
}

export function startNodes(world: World): void {
  const { cluster, rng } = world;
  for (let node = 0; node < cluster.nodes.length && cluster.halt === undefined; node++) {
    cluster.start(node);
    cluster.advance(1 + rng.nextInt(START_INTERVAL_MAX_US));
  }
  if (cluster.halt === undefined) awaitReady(world);
}
