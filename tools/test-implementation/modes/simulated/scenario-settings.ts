/** A scenario carries the arguments that its run depends on, so that a saved one reproduces the run by itself. */

import { isExercise } from '../../../../src/engines/harness/drivers/simulated/fault-kinds.ts';
import type { Schedule } from '../../../../src/engines/harness/scenario.ts';
import type { Workload } from '../../../../src/engines/harness/workloads/workload.ts';
import { defined } from '../../../../src/kernel/defined.ts';
import { SCENARIO_SETTINGS, type Scenario, type TestRequest, testRequestSchema } from '../../../testing/schema.ts';
import type { NodeRequest } from '../nodes/load-node-file.ts';

/** The request with the arguments that its scenario, or the replay of a scenario or a simulated test, overrides. */
export function applyScenario(request: TestRequest): TestRequest {
  const replayed = applyReplay(request);
  const { steps: _, seed: __, ...settings } = replayed.scenario ?? {};
  return { ...replayed, ...defined(settings) };
}

function applyReplay(request: TestRequest): TestRequest {
  const { replay, ...rest } = request;
  if (replay?.simulation !== undefined) return { ...rest, ...defined(replay.simulation), seed: replay.seed };
  if (replay?.scenario === undefined) return request;
  return { ...rest, scenario: replay.scenario, seed: replay.seed, mode: rest.mode === 'auto' ? 'real' : rest.mode };
}

export function scenarioOf(
  { seed, nodes, latency, keys, steps }: Schedule,
  request: NodeRequest,
  workload: Workload,
): Scenario {
  const defaults = { ...testRequestSchema.parse({}), ...request.nodeFile?.settings };
  const changed = SCENARIO_SETTINGS.filter((name) => request[name] !== defaults[name]).map((name) => [
    name,
    request[name],
  ]);
  const hasLoad = steps.some((step) => step.do === 'load');
  return {
    ...Object.fromEntries(changed),
    nodes,
    seed,
    latency_ms: latency.meanMs,
    latency_distribution: latency.distribution,
    ...(keys !== undefined && (hasLoad || !workload.isRegister) && { keys }),
    // A node that fails at startup ends the run before its first request.
    steps: request.scenario !== undefined || steps.some(isExercise) ? steps : [...steps, { do: 'load' }],
  };
}
