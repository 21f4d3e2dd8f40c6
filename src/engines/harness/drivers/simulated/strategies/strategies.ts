/**
 * The strategies that generate schedules. Each seed enables its own subset of the faults, with its own weights, because
 * a fault that is always present suppresses the bugs that need its absence (Groce et al., "Swarm Testing", ISSTA 2012).
 */

import { createPrng } from '../../../../../kernel/prng.ts';
import { canInject } from '../../../faults/kinds.ts';
import type { Setup } from '../../../scenario.ts';
import type { TestPlan } from '../../../test-plan.ts';
import type { FaultSelection } from '../fault-kinds.ts';
import type { StepSource } from '../run-schedule.ts';
import type { World } from '../world.ts';
import { bareQuorums } from './bare-quorums.ts';
import { Dice } from './dice.ts';
import { confirmingMinorities, episodes } from './episodes.ts';
import { withinFaultModel } from './fault-model.ts';
import { interleave } from './interleave.ts';
import { interruptedWrites } from './interrupted-writes.ts';
import { longRun, longRunLength } from './long-run.ts';
import type { Tools } from './moves.ts';
import { Nemesis, type Steps } from './nemesis.ts';
import { hasQuietPeriods, quietPeriods } from './quiet-periods.ts';
import { Requests } from './requests.ts';
import { withinTargets } from './targets.ts';
import { leaderChurn, rollout, stepwise, underLoad } from './walks.ts';

export interface SearchSpace {
  readonly plan: TestPlan;
  /** The cluster sizes, in ascending order. */
  readonly sizes: readonly number[];
  readonly faults: FaultSelection;
  /** Whether the caller chose the plan's latency. */
  readonly hasLatency: boolean;
}

const BASELINE_BATCH = 4;

export function generateSchedule(
  space: SearchSpace,
  seed: number,
  index: number,
): { setup: Setup; source: StepSource } {
  const dice = new Dice(createPrng(seed).fork('strategy'));
  const { plan, sizes, hasLatency } = space;
  // Most bugs need only the smallest cluster, where they are also the most likely.
  const length = longRunLength(index);
  const nodes =
    dice.weighted(
      (length > 0 ? sizes.slice(0, 1) : sizes).map((size, rank) => [size, rank === 0 ? 3 : size % 2 === 0 ? 0.3 : 1.2]),
    ) ?? 1;
  const distribution = dice.pick(['constant', 'constant', 'uniform', 'exponential'] as const) ?? 'constant';
  const latency = hasLatency ? plan.latency : { meanMs: dice.pick([1, 1, 1, 5]) ?? 1, distribution };
  const keys = plan.keys ?? (plan.workload.isRegister ? dice.between(1, 3) : dice.pick([undefined, 1, 2]));
  const faults = { ...space.faults, kinds: space.faults.kinds.filter((kind) => canInject(kind, nodes)) };
  const source: StepSource = (world) => {
    const nemesis = new Nemesis(world, dice, faults);
    nemesis.watchTypes();
    const tools = { world, dice, nemesis, requests: new Requests(world, dice, nemesis) };
    const strategy = hasQuietPeriods(index) ? quietPeriods : anyStrategy;
    const steps = withinFaultModel(
      length > 0 ? longRun(tools, length) : confirmingMinorities(strategy(tools), tools),
      tools,
    );
    return plan.deployment === undefined ? steps : withinTargets(steps, world, dice, faults);
  };
  return { setup: { seed, nodes, latency, keys }, source };
}

function anyStrategy(tools: Tools): Steps {
  const { world, dice, nemesis } = tools;
  const hasLeader = world.profile.leaderTypes.length > 0;
  const hasPeers = world.profile.messageTypes.length > 0 && nemesis.all.length > 1;
  const strategy = dice.weighted([
    [stepwise, hasLeader ? 4.5 : 3],
    [underLoad, hasLeader ? 1 : 2],
    [leaderChurn, nemesis.allows('succession') ? 3.5 : 0],
    [rollout, nemesis.allows('upgrade') || nemesis.allows('start') ? 7 : 0],
    [
      bareQuorums,
      hasPeers && nemesis.all.length > 2 && nemesis.allows('cut')
        ? world.plan.workload.needsMajority || hasLeader
          ? 3
          : 1
        : 0,
    ],
    [interruptedWrites, nemesis.canInterruptWrites ? 1.2 : 0],
    [episodes, hasPeers ? 5 : 0],
    [interleave, hasPeers && nemesis.allows('delay') ? 1.5 : 0],
  ]);
  return (strategy ?? stepwise)(tools);
}

/** Sessions without any fault, as the first schedule of a search. */
export function* baselineSessions(world: World, count: number): Steps {
  const dice = new Dice(createPrng(world.plan.seed).fork('strategy'));
  const nemesis = new Nemesis(world, dice, { kinds: [] });
  const requests = new Requests(world, dice, nemesis);
  for (let sent = 0; sent < count; sent += BASELINE_BATCH)
    yield* requests.sessionSteps(BASELINE_BATCH, requests.target());
}
