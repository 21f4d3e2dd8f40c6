/**
 * The strategies that generate schedules. Each seed enables its own subset of the faults, with its own weights, because
 * a fault that is always present suppresses the bugs that need its absence (Groce et al., "Swarm Testing", ISSTA 2012).
 */

import { createPrng } from '../../../../../kernel/prng.ts';
import { isOneGroup } from '../../../deployment.ts';
import { canInject } from '../../../faults/kinds.ts';
import type { Setup } from '../../../scenario.ts';
import type { TestPlan } from '../../../test-plan.ts';
import type { FaultSelection, SimulatedFaultKind } from '../fault-kinds.ts';
import type { StepSource } from '../run-schedule.ts';
import { isPending } from '../simulated-clients.ts';
import type { World } from '../world.ts';
import { Dice } from './dice.ts';
import { Nemesis, type Steps } from './nemesis.ts';
import { Requests } from './requests.ts';
import { withinTargets } from './targets.ts';

export interface SearchSpace {
  readonly plan: TestPlan;
  /** The cluster sizes, in ascending order. */
  readonly sizes: readonly number[];
  readonly faults: FaultSelection;
  /** Whether the caller chose the plan's latency. */
  readonly hasLatency: boolean;
}

interface Tools {
  readonly world: World;
  readonly dice: Dice;
  readonly nemesis: Nemesis;
  readonly requests: Requests;
}

type Move = readonly [steps: () => Steps, weight: number];

const LOAD_MAX = 50;
const BASELINE_BATCH = 4;

export function generateSchedule(space: SearchSpace, seed: number): { setup: Setup; source: StepSource } {
  const dice = new Dice(createPrng(seed).fork('strategy'));
  const { plan, sizes, hasLatency } = space;
  // Most bugs need only the smallest cluster, where they are also the most likely.
  const nodes = dice.weighted(sizes.map((size, index) => [size, index === 0 ? 3 : size % 2 === 0 ? 0.3 : 1.2])) ?? 1;
  const distribution = dice.pick(['constant', 'constant', 'uniform', 'exponential'] as const) ?? 'constant';
  const latency = hasLatency ? plan.latency : { meanMs: dice.pick([1, 1, 1, 5]) ?? 1, distribution };
  const keys = plan.keys ?? (plan.workload.isRegister ? dice.between(1, 3) : dice.pick([undefined, 1, 2]));
  const faults = { ...space.faults, kinds: space.faults.kinds.filter((kind) => canInject(kind, nodes)) };
  const source: StepSource = (world) => {
    const nemesis = new Nemesis(world, dice, faults);
    nemesis.watchTypes();
    const hasLeader = world.profile.leaderTypes.length > 0;
    const strategy = dice.weighted([
      [stepwise, hasLeader ? 6 : 1],
      [underLoad, 1],
      [leaderChurn, nemesis.allows('succession') ? 4 : 0],
      [rollout, nemesis.allows('upgrade') || nemesis.allows('start') ? (hasLeader ? 6 : 1.5) : 0],
    ]);
    const steps = (strategy ?? stepwise)({ world, dice, nemesis, requests: new Requests(world, dice, nemesis) });
    return plan.deployment === undefined ? steps : withinTargets(steps, world, dice, faults);
  };
  return { setup: { seed, nodes, latency, keys }, source };
}

/** Sessions without any fault, as the first schedule of a search. */
export function* baselineSessions(world: World, count: number): Steps {
  const dice = new Dice(createPrng(world.plan.seed).fork('strategy'));
  const nemesis = new Nemesis(world, dice, { kinds: [], duplicatesAll: false });
  const requests = new Requests(world, dice, nemesis);
  for (let sent = 0; sent < count; sent += BASELINE_BATCH)
    yield* requests.sessionSteps(BASELINE_BATCH, requests.target());
}

/** A random walk over requests and faults, in which little time passes, so that few timers interfere. */
function* stepwise(tools: Tools): Steps {
  const { world, dice, nemesis, requests } = tools;
  const moves: Move[] = [
    [() => requests.write(), 5],
    [() => requests.read(), 3],
    ...swarm(dice, [
      [() => requests.burst(), 1],
      [() => wait(tools), 3],
      [() => overtake(tools), nemesis.allows('delay') ? 3 : 0],
      [() => nemesis.changeLeader(), 4],
      [() => nemesis.timeout(), nemesis.allows('clock-jump') ? 2 : 0],
      [() => nemesis.race(), nemesis.allows('clock-jump') ? 2 : 0],
      ...faultMoves(tools),
    ]),
  ];
  yield* start(tools);
  for (let count = dice.between(5, 28); count > 0; count--) {
    yield* play(dice, moves);
    // Requests achieve little while there is no leader.
    if (world.leaders.leader === undefined && nemesis.allows('clock-jump') && dice.chance(0.5))
      yield* nemesis.changeLeader();
  }
  yield* inspect(tools);
}

/** Overlapping faults at the time scale of the program's own timeouts, under a background load. */
function* underLoad(tools: Tools): Steps {
  const { world, dice, requests } = tools;
  const electionMs = world.timing.electionUs / 1_000;
  const moves = swarm(dice, faultMoves(tools));
  const durationMs = dice.logUniform(3 * electionMs, Math.max(40 * electionMs, 10_000));
  const intervalMs = durationMs / dice.between(3, 20);
  const count = Math.min(LOAD_MAX, Math.ceil((world.plan.ratePerSecond * durationMs) / 1_000));
  yield* start(tools);
  const requestCount = Math.round(dice.logUniform(Math.min(10, count), count));
  const endUs = world.cluster.nowUs + Math.round(1_000 * durationMs);
  // The requests of sessions are steps of their own, so that shrinking can remove each.
  const hasSessions = world.clients.source.sessions !== undefined;
  if (!hasSessions) yield { do: 'load', count: requestCount, ms: durationMs };
  while (world.cluster.nowUs < endUs) {
    const batch = Math.ceil((requestCount * intervalMs) / durationMs);
    if (hasSessions) yield* requests.sessionSteps(dice.between(0, batch), requests.target());
    yield* play(dice, moves);
    if (hasSessions) yield* requests.sessionSteps(dice.between(0, batch), requests.target());
    yield { do: 'advance', ms: dice.logUniform(intervalMs / 10, 3 * intervalMs) };
  }
  yield* inspect(tools);
}

/**
 * Each leader is cut off with entries that few others have, and earlier leaders return, as in figure 8 of the Raft
 * paper. Other faults are rare, because they would interrupt the sequence.
 */
function* leaderChurn(tools: Tools): Steps {
  const { world, dice, nemesis, requests } = tools;
  const noise = swarm(dice, faultMoves(tools));
  const noiseRate = dice.pick([0, 0.2, 0.6]) ?? 0;
  const hasBursts = dice.chance(0.5);
  const hasStaleMessages = dice.chance(0.3) && nemesis.allows('delay');
  const hasCrashes = dice.chance(0.3) && (nemesis.allows('kill') || nemesis.allows('power-loss'));
  yield* start(tools);
  for (let round = dice.between(2, 6); round > 0; round--) {
    const leader = nemesis.leader();
    if (dice.chance(noiseRate)) yield* play(dice, noise);
    if (hasStaleMessages && dice.chance(0.6))
      yield* nemesis.allows('duplicate') && dice.chance(0.5) ? nemesis.duplicate() : nemesis.hold();
    if (dice.chance(0.4)) yield* requests.write(leader);
    // The leader replicates for a few message delays, often too few to catch a follower up.
    if (dice.chance(0.4))
      yield { do: 'advance', ms: Number((dice.between(1, 8) * world.plan.latency.meanMs).toPrecision(2)) };
    yield* nemesis.isolate(nemesis.minorityWith(leader));
    if (dice.chance(0.7)) yield* hasBursts && dice.chance(0.5) ? requests.burst(leader) : requests.write(leader);
    if (hasCrashes && dice.chance(0.5)) yield* nemesis.crashNode(leader);
    const earlier = world.leaders.elections.map(({ node }) => node).reverse();
    yield* nemesis.changeLeader([...new Set([...(dice.chance(0.6) ? earlier : []), ...nemesis.others(leader)])]);
    if (hasStaleMessages && dice.chance(0.4)) yield* nemesis.release();
    if (dice.chance(0.3)) yield* requests.read();
    if (dice.chance(0.25)) {
      // The old leader is repaired, and then shows its state.
      yield { do: 'heal' };
      yield* requests.read(nemesis.leader());
      yield* nemesis.changeLeader([leader]);
      yield* requests.readAll(leader);
    }
  }
  yield* inspect(tools);
}

/**
 * A rolling upgrade or a growing cluster: nodes change one at a time, with requests and other faults in between. Some
 * rollouts end halfway, so that the final reads meet mixed versions.
 */
function* rollout(tools: Tools): Steps {
  const { world, dice, nemesis, requests } = tools;
  const noise = swarm(dice, faultMoves(tools));
  const noiseRate = dice.pick([0, 0.15, 0.4]) ?? 0;
  function* traffic(): Steps {
    for (let count = dice.between(1, 5); count > 0; count--) {
      if (dice.chance(noiseRate)) yield* play(dice, noise);
      yield* dice.chance(0.6) ? requests.write() : requests.read();
    }
  }
  yield* start(tools);
  yield* traffic();
  for (let changes = dice.between(1, 2 * world.plan.nodes.length); changes > 0; changes--) {
    const isSpareLeft = nemesis.allows('start') && world.cluster.nodes.some(({ isSpare }) => isSpare);
    const isUpgradeLeft = nemesis.allows('upgrade') && nemesis.upgradable().length > 0;
    if (!isSpareLeft && !isUpgradeLeft) break;
    yield* isUpgradeLeft && !(isSpareLeft && dice.chance(0.4)) ? nemesis.upgrade() : nemesis.startSpare();
    if (world.profile.leaderTypes.length > 0 && (world.leaders.leader === undefined || dice.chance(0.3)))
      yield* nemesis.changeLeader();
    yield* traffic();
  }
  yield* inspect(tools);
}

function faultMoves({ world, dice, nemesis, requests }: Tools): Move[] {
  function* takeOver(): Steps {
    yield* nemesis.isolate(nemesis.minorityWith(nemesis.leader()));
    yield* nemesis.changeLeader();
  }
  function* crashDuringWrite(): Steps {
    yield* nemesis.crashAfterSend(dice.chance(0.6) ? nemesis.leader() : nemesis.anyNode());
    yield* requests.write(nemesis.leader());
    if (world.leaders.leader === undefined) yield* nemesis.changeLeader();
  }
  function* heal(): Steps {
    if (world.cluster.network.hasFaults) yield { do: 'heal' };
  }
  function* hold(): Steps {
    yield* world.cluster.network.heldPackets.length > 0 && dice.chance(0.6) ? nemesis.release() : nemesis.hold();
  }
  function* duplicate(): Steps {
    yield* world.cluster.network.heldPackets.length > 0 && dice.chance(0.6) ? nemesis.release() : nemesis.duplicate();
  }
  const moves: Readonly<Record<SimulatedFaultKind, readonly Move[]>> = {
    cut: [[() => nemesis.partition(), 3]],
    succession: [[takeOver, 2]],
    bridge: [[() => nemesis.bridge(), 1]],
    'one-way': [[() => nemesis.oneWay(), 1]],
    loss: [[() => nemesis.drop(), 1.5]],
    delay: [
      [hold, 5],
      [() => nemesis.delay(), 1],
    ],
    duplicate: [[duplicate, 4]],
    pause: [[() => nemesis.pause(), 1]],
    kill: [
      [() => nemesis.crash(), 3],
      [crashDuringWrite, 3],
    ],
    // Each listed move draws a random number, so listing these always would change the schedule of every seed.
    stop: nemesis.allows('stop') ? [[() => nemesis.stop(), 3]] : [],
    start: nemesis.allows('start') ? [[() => nemesis.startSpare(), 2]] : [],
    upgrade: nemesis.allows('upgrade') ? [[() => nemesis.upgrade(), 2]] : [],
    // A power loss is a form of the crashes above, and a clock jump is how a strategy changes the leader.
    'power-loss': [],
    'clock-jump': [],
  };
  const isAllowed = (kind: SimulatedFaultKind): boolean =>
    nemesis.allows(kind) || (kind === 'kill' && nemesis.allows('power-loss'));
  const movesOf = (kind: SimulatedFaultKind): Move[] =>
    moves[kind].map(([steps, weight]) => [steps, isAllowed(kind) ? weight : 0]);
  return [[heal, 3], ...(Object.keys(moves) as SimulatedFaultKind[]).flatMap(movesOf)];
}

/** Disables some or most of the moves, and scales the weights of the others. */
function swarm(dice: Dice, moves: readonly Move[]): Move[] {
  const share = dice.pick([0.2, 0.35, 0.6]) ?? 0;
  return moves.map(([steps, weight]) => [steps, dice.chance(share) ? weight * dice.logUniform(0.5, 3) : 0]);
}

function* play(dice: Dice, moves: readonly Move[]): Steps {
  yield* dice.weighted(moves)?.() ?? [];
}

/** One message of a request is delayed until the request has been retried and later requests have completed. */
function* overtake({ world, dice, nemesis, requests }: Tools): Steps {
  const node = nemesis.anyNode();
  yield* nemesis.holdNext(node);
  yield* requests.write(node);
  if (dice.chance(0.5)) yield* requests.read(node);
  if (world.clients.log.operations.some(isPending))
    yield { do: 'advance', ms: Math.round(world.timing.electionUs / 3_000) };
  for (let count = dice.between(0, 2); count > 0; count--) yield* requests.write();
  yield* nemesis.release();
  yield* requests.readAll(requests.target());
}

function* wait({ world, dice, nemesis }: Tools): Steps {
  const latencyMs = world.timing.roundUs / 8_000;
  yield { do: 'advance', ms: dice.chance(0.6) ? dice.logUniform(latencyMs, 4 * latencyMs) : nemesis.duration() };
}

/** Some bugs need a log of a certain length before the first fault. */
function* start({ world, dice, nemesis, requests }: Tools): Steps {
  if (world.profile.leaderTypes.length > 0) yield* nemesis.changeLeader();
  else if (world.plan.workload.isRegister) yield { do: 'advance' };
  if (dice.chance(0.35)) yield* requests.burst(nemesis.leader(), 12);
}

/**
 * Makes latent damage visible. A lost or wrong entry shows only when its node restarts or leads, and the leader would
 * repair some of it, so the schedule ends with restarts, other leaders and reads, often without the last leader.
 */
function* inspect(tools: Tools): Steps {
  const { world, dice, nemesis } = tools;
  const { profile, plan, cluster, timing } = world;
  const toleratesMinority = plan.workload.needsMajority && plan.expects.failover && plan.nodes.length > 2;
  if (toleratesMinority && isOneGroup(plan) && nemesis.allows('cut') && dice.chance(0.15))
    return yield* loseMinority(tools);
  const mayCrash = nemesis.allows('kill') || nemesis.allows('power-loss');
  const hasCrashed = mayCrash && cluster.nodes.some(({ starts }) => starts > 1);
  if (!plan.workload.isRegister || profile.leaderTypes.length === 0 || !nemesis.allows('clock-jump')) {
    if (hasCrashed && dice.chance(0.5)) yield* nemesis.crashNode(undefined);
    return;
  }
  const leader = nemesis.leader();
  if (cluster.nodes.some(({ isPaused }) => isPaused)) yield { do: 'resume' };
  if (cluster.network.hasFaults) yield { do: 'heal' };
  yield* nemesis.release();
  if (nemesis.allows('cut') && dice.chance(0.5)) yield* nemesis.isolate([leader]);
  else
    yield { do: 'advance', ms: Math.round(dice.chance(0.7) ? timing.electionUs / 4_000 : timing.electionUs / 1_000) };
  if (hasCrashed && dice.chance(0.5)) yield* nemesis.crashNode(undefined);
  for (const node of nemesis.others(leader).slice(0, dice.between(1, 3))) {
    yield* nemesis.changeLeader([node]);
    if (world.leaders.leader === node) yield* tools.requests.readAll(node);
  }
}

/** Liveness with a bare majority: healing everything would hide a node that can never catch up, or a quorum too large. */
function* loseMinority({ world, dice, nemesis }: Tools): Steps {
  const { cluster } = world;
  if (cluster.nodes.some(({ isPaused }) => isPaused)) yield { do: 'resume' };
  if (cluster.nodes.some(({ isRunning }) => !isRunning)) yield { do: 'restart', optional: true };
  if (cluster.network.hasFaults) yield { do: 'heal' };
  if (cluster.network.hasRules) yield { do: 'release', optional: true };
  yield* nemesis.isolate(dice.shuffle(nemesis.all).slice(nemesis.majority));
  yield { do: 'expect_progress', optional: true };
}
