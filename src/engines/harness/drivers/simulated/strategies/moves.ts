/** The building blocks that the strategies share: single faults, and the start and the end of a schedule. */
import { isOneGroup } from '../../../deployment.ts';
import type { SimulatedFaultKind } from '../fault-kinds.ts';
import { isPending } from '../simulated-clients.ts';
import type { World } from '../world.ts';
import type { Dice } from './dice.ts';
import type { Nemesis, Steps } from './nemesis.ts';
import type { Requests } from './requests.ts';

export interface Tools {
  readonly world: World;
  readonly dice: Dice;
  readonly nemesis: Nemesis;
  readonly requests: Requests;
}

export type Move = readonly [steps: () => Steps, weight: number];

export function faultMoves({ world, dice, nemesis, requests }: Tools): Move[] {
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
    stop: [[() => nemesis.stop(), 3]],
    start: [[() => nemesis.startSpare(), 2]],
    upgrade: [[() => nemesis.upgrade(), 2]],
    'clock-skew': [[() => nemesis.skewClock(), 1]],
    'clock-drift': [[() => nemesis.driftClock(), 0.3]],
    'disk-error': [[() => nemesis.failDisk('EIO'), 3]],
    'disk-full': [[() => nemesis.failDisk('ENOSPC'), 3]],
    corrupt: [[() => nemesis.corrupt(), 3]],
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
export function swarm(dice: Dice, moves: readonly Move[]): Move[] {
  const share = dice.pick([0.2, 0.35, 0.6]) ?? 0;
  return moves.map(([steps, weight]) => [steps, dice.chance(share) ? weight * dice.logUniform(0.5, 3) : 0]);
}

export function* play(dice: Dice, moves: readonly Move[]): Steps {
  yield* dice.weighted(moves)?.() ?? [];
}

/** One message of a request is delayed until the request has been retried and later requests have completed. */
export function* overtake({ world, dice, nemesis, requests }: Tools): Steps {
  const node = nemesis.anyNode();
  yield* nemesis.holdNext(node);
  yield* requests.write(node);
  if (dice.chance(0.5)) yield* requests.read(node);
  if (world.clients.log.operations.some(isPending))
    yield { do: 'advance', ms: Math.round(world.timing.failoverUs / 3_000) };
  for (let count = dice.between(0, 2); count > 0; count--) yield* requests.write();
  yield* nemesis.release();
  yield* requests.readAll(requests.target());
}

export function* wait({ world, dice, nemesis }: Tools): Steps {
  const latencyMs = world.timing.roundUs / 8_000;
  yield { do: 'advance', ms: dice.chance(0.6) ? dice.logUniform(latencyMs, 4 * latencyMs) : nemesis.duration() };
}

/** Some bugs need a log of a certain length before the first fault. */
export function* start({ world, dice, nemesis, requests }: Tools): Steps {
  if (dice.chance(0.15)) for (const node of nemesis.all) yield* nemesis.skewClock(node);
  if (world.profile.leaderTypes.length > 0) yield* nemesis.changeLeader(dice.shuffle(nemesis.all));
  else if (world.plan.workload.isRegister) yield { do: 'advance' };
  if (dice.chance(0.35)) yield* requests.burst(nemesis.leader(), 12);
}

/**
 * Makes latent damage visible. A lost or wrong entry shows only when its node restarts or leads, and the leader would
 * repair some of it, so the schedule ends with restarts, other leaders and reads, often without the last leader.
 */
export function* inspect(tools: Tools): Steps {
  const { world, dice, nemesis } = tools;
  const { profile, plan, cluster, timing } = world;
  const toleratesMinority =
    plan.workload.needsMajority && !profile.hasSmallQuorums && plan.expects.failover && plan.nodes.length > 2;
  if (toleratesMinority && isOneGroup(plan) && nemesis.allows('cut') && dice.chance(0.15))
    return yield* loseMinority(tools);
  const mayCrash = nemesis.allows('kill') || nemesis.allows('power-loss');
  const hasCrashed = mayCrash && cluster.nodes.some(({ starts }) => starts > 1);
  if (!plan.workload.isRegister || profile.leaderTypes.length === 0 || !nemesis.allows('clock-jump')) {
    if (hasCrashed && dice.chance(0.5)) yield* nemesis.crashNode(undefined);
    if (plan.workload.isRegister && dice.chance(0.6)) yield* readWithoutOne(tools);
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

/** A read may repair the replicas, so the one without a node often comes first. */
function* readWithoutOne({ dice, nemesis, requests }: Tools): Steps {
  const node = nemesis.target();
  if (dice.chance(0.6)) yield* nemesis.healAll();
  if (dice.chance(0.4)) yield* requests.read(node);
  yield* nemesis.isolate([node]);
  yield* nemesis.changeLeader(nemesis.others(node));
  yield* requests.retry('read', nemesis.others(node));
}

/** Liveness with a bare majority: healing everything would hide a node that can never catch up, or a quorum too large. */
function* loseMinority({ dice, nemesis }: Tools): Steps {
  yield* nemesis.awaitRecovery();
  yield* nemesis.isolate(dice.shuffle(nemesis.all).slice(nemesis.majority));
  yield { do: 'expect_progress', optional: true };
}
