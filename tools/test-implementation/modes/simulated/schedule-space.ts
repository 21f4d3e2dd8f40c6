/** Numbers the schedules of a test, so that any thread can run any of them and the first failure is well defined. */

import type { FaultSelection } from '../../../../src/engines/harness/drivers/simulated/fault-kinds.ts';
import { runSteps, type SimulatedRun } from '../../../../src/engines/harness/drivers/simulated/run-schedule.ts';
import {
  baselineSessions,
  generateSchedule,
} from '../../../../src/engines/harness/drivers/simulated/strategies/strategies.ts';
import type { Trace } from '../../../../src/engines/harness/drivers/simulated/trace.ts';
import type { Subject, World } from '../../../../src/engines/harness/drivers/simulated/world.ts';
import type { Latency } from '../../../../src/engines/harness/network.ts';
import type { Step } from '../../../../src/engines/harness/scenario.ts';
import { SCHEDULES_MAX } from '../../../testing/schema.ts';

export type ScheduleSpace = {
  readonly firstSeed: number;
  /** Whether the caller chose the plan's latency. */
  readonly hasLatency: boolean;
} & ({ readonly steps: readonly Step[] } | { readonly sizes: readonly number[]; readonly faults: FaultSelection });

const SEARCHES_MAX = Math.floor(Number.MAX_SAFE_INTEGER / SCHEDULES_MAX) - 1;

/** The first schedule of a search has no faults, and supplies the latency and message statistics. */
export const BASELINE_INDEX = 0;
const BASELINE_REQUESTS = 100;
const LATENCY_DEFAULT_MS = 1;

export function firstSeedOf(searchSeed: number): number {
  return (searchSeed % SEARCHES_MAX) * SCHEDULES_MAX;
}

export function runIndex(subject: Subject, space: ScheduleSpace, index: number, trace?: Trace): SimulatedRun {
  const { plan } = subject;
  const seed = (space.firstSeed + index) % Number.MAX_SAFE_INTEGER;
  if ('steps' in space || index === BASELINE_INDEX) {
    // Constant latency keeps messages in order, as people assume when they write a scenario.
    const usual: Latency = { meanMs: LATENCY_DEFAULT_MS, distribution: seed % 2 === 0 ? 'constant' : 'uniform' };
    const latency = space.hasLatency ? plan.latency : usual;
    const setup = { seed, nodes: plan.nodes.length, latency, keys: plan.keys };
    return runSteps(subject, setup, 'steps' in space ? () => space.steps : baselineSteps, trace);
  }
  const { setup, source } = generateSchedule({ ...space, plan }, seed, index);
  return runSteps(subject, setup, source, trace);
}

function* baselineSteps(world: World): Iterable<Step> {
  const { plan, profile, clients } = world;
  yield profile.leaderTypes.length > 0 ? { do: 'wait_for_leader', optional: true } : { do: 'advance' };
  if (clients.source.sessions !== undefined) return yield* baselineSessions(world, BASELINE_REQUESTS);
  yield { do: 'load', count: BASELINE_REQUESTS, ms: Math.ceil((1_000 * BASELINE_REQUESTS) / plan.ratePerSecond) };
}
