/**
 * Times the simulator and the bare event loop in one warm process for simulation.ts, and prints JSON. Times are CPU
 * time of all threads.
 */

import type { WorkloadRequest } from '../src/engines/protocols/kit/conditions.ts';
import type { Fault } from '../src/engines/protocols/kit/fault.ts';
import { prepare } from '../src/engines/simulator/prepare.ts';
import {
  DEFAULT_NETWORK,
  DEFAULT_REQUEST,
  DEFAULT_WORKLOAD,
  type SimulationRequest,
} from '../src/engines/simulator/request.ts';
import { run } from '../src/engines/simulator/run/run.ts';
import type { RunResult } from '../src/engines/simulator/run/run-result.ts';
import { stepBudget } from '../src/kernel/budget.ts';
import { runBareLoop } from './bare-event-loop.ts';
import { median } from './topic.ts';

export interface SizeTime {
  readonly events: number;
  /** CPU milliseconds for a million events. */
  readonly oursMs: number;
  readonly peerMs: number;
}

export interface SchedulesTime {
  readonly workload: string;
  readonly perSecond: number;
  readonly eventsEach: number;
}

export interface SimulationTimes {
  readonly sizes: readonly SizeTime[];
  readonly schedules: readonly SchedulesTime[];
}

const SIZES = [100_000, 1_000_000, 10_000_000] as const;
const REPETITIONS = 5;
const WARM_UP_RUNS = 6;
const SCHEDULES = 500;

/** Three closed-loop clients with a short think time. */
const BUSY: WorkloadRequest = { ...DEFAULT_WORKLOAD, clients: 3, thinkMs: 10 };
const WORKLOADS: readonly (readonly [string, WorkloadRequest])[] = [
  ['three busy clients', BUSY],
  ['ten requests a second', { ...DEFAULT_WORKLOAD, clients: 3, ratePerSecond: 10 }],
];

/** V8 recompiles the event loop during the first few runs; after that, the cost is stable. */
function warmUp(): void {
  for (let seed = 91; seed < 91 + WARM_UP_RUNS; seed++) {
    runRaft(200_000, seed);
    runBareLoop(200_000, seed);
  }
}

function measureSize(events: number): SizeTime {
  const repetitions = events > 1_000_000 ? 1 : REPETITIONS;
  const ours: number[] = [];
  const bare: number[] = [];
  // Alternate the two, so that background load affects both.
  for (let repetition = 0; repetition < repetitions; repetition++) {
    ours.push(perMillion(() => runRaft(events, repetition + 1).events));
    bare.push(perMillion(() => runBareLoop(events, repetition + 1)));
  }
  return { events, oursMs: median(ours), peerMs: median(bare) };
}

/** CPU milliseconds for a million events. */
function perMillion(work: () => number): number {
  const before = process.cpuUsage();
  const events = work();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1000 / (events / 1e6);
}

/** Injects a fault every two seconds, so that the fault density does not depend on the length of the run. */
function faultsFor(durationMs: number): Fault[] {
  return Array.from({ length: Math.floor(durationMs / 2000) }, (_, index): Fault => {
    const span = { atMs: 1000 + 2000 * index, untilMs: 1700 + 2000 * index };
    return index % 2 === 0
      ? { kind: 'crash', ...span, nodes: ['leader'], losesDisk: false, tornWrite: false }
      : { kind: 'partition', ...span, nodes: ['minority'], direction: 'both' };
  });
}

function faultyRequest(durationMs: number, seed: number, workload: WorkloadRequest): SimulationRequest {
  return {
    ...DEFAULT_REQUEST,
    protocol: 'raft',
    nodes: 5,
    seed,
    runs: 1,
    durationMs,
    settleMs: 0,
    scenario: 'none',
    faults: [],
    network: {
      ...DEFAULT_NETWORK,
      lossProbability: 0.03,
      duplicationProbability: 0.03,
      reorderingProbability: 0.03,
      reorderingMs: 10,
    },
    workload,
  };
}

function runRaft(events: number, seed: number): RunResult {
  // The fault list needs a duration up front. One virtual second has at least 600 events.
  const durationMs = Math.ceil(events / 0.6);
  const options = prepare(faultyRequest(durationMs, seed, BUSY)).optionsOf(seed, stepBudget(events));
  const result = run({ ...options, faults: faultsFor(durationMs) });
  if (result.violations.length > 0) throw new Error(`Raft violated ${result.violations[0]?.property}`);
  return result;
}

function measureSchedules(name: string, workload: WorkloadRequest): SchedulesTime {
  const prepared = prepare({ ...faultyRequest(10_000, 1, workload), scenario: 'swarm' });
  let events = 0;
  const before = process.cpuUsage();
  for (let seed = 1; seed <= SCHEDULES; seed++) events += run(prepared.optionsOf(seed, stepBudget(1e9))).events;
  const { user, system } = process.cpuUsage(before);
  return { workload: name, perSecond: (SCHEDULES * 1e6) / (user + system), eventsEach: events / SCHEDULES };
}

warmUp();
const times: SimulationTimes = {
  sizes: SIZES.map(measureSize),
  schedules: WORKLOADS.map(([name, workload]) => measureSchedules(name, workload)),
};
process.stdout.write(JSON.stringify(times));
