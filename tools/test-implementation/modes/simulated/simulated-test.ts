/** Runs a simulated test: searches the schedules, shrinks a failure, and repeats the reported run with tracing. */

import {
  defaultFaults,
  type FaultSelection,
  SIMULATED_FAULT_KINDS,
} from '../../../../src/engines/harness/drivers/simulated/fault-kinds.ts';
import { addTally, type Tally } from '../../../../src/engines/harness/drivers/simulated/tally.ts';
import { plural } from '../../../../src/kernel/format.ts';
import { NotSimulatable } from '../../../../src/kernel/sandbox.ts';
import type { TestContext } from '../../../testing/context.ts';
import { requestedFaults } from '../../../testing/driver-support.ts';
import { SCHEDULES_MAX, type TestReport, type TestRequest } from '../../../testing/schema.ts';
import { type CheckedSimulation, checkSimulatedRun } from './check-simulated-run.ts';
import type { Batch, Failure } from './jobs.ts';
import type { SimulationOutcome } from './outcome.ts';
import { reportSimulation } from './report.ts';
import { BASELINE_INDEX, firstSeedOf, type ScheduleSpace } from './schedule-space.ts';
import { searchSchedules } from './search.ts';
import type { Simulator } from './simulator.ts';

const SECONDS_DEFAULT = 7;
const SCENARIO_SEEDS_DEFAULT = 100;
/** A scenario that cannot happen with this many seeds is probably wrong, and its author is waiting. */
const INCOMPLETE_SEEDS_MAX = 25;
const DETERMINISM_CHECK_MS = 4_000;
const SHRINK_MIN_MS = 20_000;

export async function runSimulatedTest(
  simulator: Simulator,
  request: TestRequest,
  context: TestContext,
): Promise<TestReport> {
  const firstSpace = spaceOf(simulator, request, 0);
  // A program that fails without any fault needs no search, and each run of an endless loop costs seconds.
  if (simulator.isHealthy)
    await simulator.checkDeterminism(
      firstSpace,
      request.scenario === undefined ? 1 : 0,
      context.programs.nowMs() + DETERMINISM_CHECK_MS,
    );
  context.abortOnInterrupt?.();
  const searches: (Batch & { readonly space: ScheduleSpace })[] = [];
  while (searches.length < request.runs && !context.signal.aborted) {
    const space = spaceOf(simulator, request, searches.length);
    searches.push({ ...(await searchOnce(simulator, space, request, context, searches.length)), space });
  }
  const tally: Tally = {};
  for (const search of searches) addTally(tally, search.tally);
  const failures = searches.flatMap(({ failure }) => failure ?? []);
  const common = {
    simulator,
    tally,
    faults: 'faults' in firstSpace ? firstSpace.faults : undefined,
    repeats: { failed: failures.length, runs: searches.length },
    isInterrupted: context.signal.aborted,
  };
  const [failure] = failures;
  if (failure !== undefined)
    return reportSimulation({ ...common, ...(await reproduce(simulator, failure, request, context)) }, request);
  const index = request.scenario === undefined ? BASELINE_INDEX : (searches[0]?.furthest?.index ?? 0);
  const run = await simulator.trace({ space: firstSpace, index });
  return reportSimulation({ ...common, run: checkSimulatedRun(run, request.consistency) }, request);
}

function spaceOf(simulator: Simulator, request: TestRequest, run: number): ScheduleSpace {
  const { scenario, seed, latency_ms: latencyMs } = request;
  const hasLatency = latencyMs !== undefined;
  if (scenario === undefined) {
    return {
      firstSeed: firstSeedOf(seed + run),
      hasLatency,
      sizes: simulator.sizes,
      faults: faultsOf(simulator, request),
    };
  }
  return { firstSeed: (scenario.seed ?? firstSeedOf(seed)) + run * SCHEDULES_MAX, hasLatency, steps: scenario.steps };
}

function faultsOf({ plan, profile }: Simulator, request: TestRequest): FaultSelection {
  if (request.faults === undefined) return defaultFaults(plan, profile, request.skip_faults);
  const requested = requestedFaults(request);
  return { kinds: SIMULATED_FAULT_KINDS.filter((kind) => requested.includes(kind)) };
}

function searchOnce(
  simulator: Simulator,
  space: ScheduleSpace,
  request: TestRequest,
  context: TestContext,
  run: number,
): Promise<Batch> {
  const { programs, signal, progress } = context;
  const { seconds, schedules, scenario, runs } = request;
  const startMs = programs.nowMs();
  const budgetMs = 1_000 * (seconds ?? (schedules === undefined ? SECONDS_DEFAULT : Infinity));
  const count = scheduleCount(simulator, request);
  const isDefaultScenario = scenario !== undefined && seconds === undefined && schedules === undefined;
  return searchSchedules(simulator, space, {
    schedules: count,
    incompleteMax: isDefaultScenario ? INCOMPLETE_SEEDS_MAX : count,
    deadlineMs: startMs + budgetMs,
    nowMs: () => programs.nowMs(),
    signal,
    onProgress: (done) => {
      const share = Math.min(1, Math.max(done / count, (programs.nowMs() - startMs) / budgetMs));
      progress(Math.round(1_000 * (run + share)), 1_000 * runs, plural(done, 'schedule'));
    },
  });
}

function scheduleCount({ profile }: Simulator, { seconds, schedules, scenario, trace }: TestRequest): number {
  // Without a response there is nothing to check, and the first schedule shows why.
  if (!profile.isResponsive) return 1;
  if (schedules !== undefined) return schedules;
  if (scenario === undefined || seconds !== undefined) return SCHEDULES_MAX;
  // The caller wants to see the run of that very seed.
  return trace !== undefined && scenario.seed !== undefined ? 1 : SCENARIO_SEEDS_DEFAULT;
}

/** A scenario that the caller wrote is reported as it is, unless the caller asks for shrinking. */
async function reproduce(
  simulator: Simulator,
  failure: Failure,
  request: TestRequest,
  { programs, progress, signal }: TestContext,
): Promise<Pick<SimulationOutcome, 'run' | 'shrinking'>> {
  const { scenario, shrink, seconds = 0, schedules, consistency } = request;
  // Every run of an endless loop costs seconds.
  const isShrunk = (scenario === undefined || shrink) && !failure.kinds.includes('node-hung') && !signal.aborted;
  const budgetMs = schedules === undefined ? Math.max(SHRINK_MIN_MS, 1_000 * seconds) : Infinity;
  if (isShrunk)
    progress(1_000 * request.runs, 1_000 * request.runs, `shrinking ${plural(failure.schedule.steps.length, 'step')}`);
  const shrinkDeadlineMs = programs.nowMs() + budgetMs;
  const shrunk = isShrunk
    ? await Promise.race([
        simulator.run('shrink', { ...failure, sizes: simulator.sizes }, shrinkDeadlineMs),
        whenAborted(signal),
      ])
    : undefined;
  const { schedule } = shrunk ?? failure;
  const run: CheckedSimulation = checkSimulatedRun(await simulator.trace({ schedule }, Infinity), consistency);
  if (!run.findings.some(({ kind }) => failure.kinds.includes(kind))) {
    throw new NotSimulatable('it is not deterministic: a schedule that failed did not fail again');
  }
  return { run, shrinking: shrunk && { stepsBefore: failure.schedule.steps.length, isComplete: shrunk.isComplete } };
}

function whenAborted(signal: AbortSignal): Promise<undefined> {
  return new Promise((resolve) => signal.addEventListener('abort', () => resolve(undefined), { once: true }));
}
