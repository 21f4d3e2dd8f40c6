/** The strategies that draw each fault at random from the subset that the seed enables. */
import { faultMoves, inspect, type Move, overtake, play, start, swarm, type Tools, wait } from './moves.ts';
import type { Steps } from './nemesis.ts';

const LOAD_MAX = 50;

/** A random walk over requests and faults, in which little time passes, so that few timers interfere. */
export function* stepwise(tools: Tools): Steps {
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
export function* underLoad(tools: Tools): Steps {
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
export function* leaderChurn(tools: Tools): Steps {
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
export function* rollout(tools: Tools): Steps {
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
