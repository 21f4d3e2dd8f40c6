/**
 * Short sequences of faults that a random walk rarely assembles. Each attacks an argument that replication protocols
 * share, and needs no knowledge of the program's messages.
 */
import { lacksMajority } from '../../../checks/minority-responses.ts';
import type { Step } from '../../../scenario.ts';
import { inspect, play, start, type Tools } from './moves.ts';
import type { Steps } from './nemesis.ts';

/** A step completes few requests, so a new response is among the last ones. */
const RECENT_OPERATIONS = 6;

export function* episodes(tools: Tools): Steps {
  const { world, dice, nemesis, requests } = tools;
  yield* start(tools);
  requests.focus();
  yield* requests.write();
  for (let count = dice.between(1, 4); count > 0; count--) {
    yield* episode(tools);
    if (count > 1 && dice.chance(0.8)) yield* nemesis.healAll();
    if (world.profile.leaderTypes.length > 0 && world.leaders.leader === undefined) yield* nemesis.changeLeader();
    if (dice.chance(0.5)) yield* requests.any();
  }
  yield* inspect(tools);
}

export function* episode(tools: Tools): Steps {
  const { dice, nemesis } = tools;
  yield* play(dice, [
    [() => splitBrain(tools, nemesis.minorityWith(nemesis.leader())), 1],
    [() => duel(tools), 1],
    [() => staleMessages(tools), 1],
    [() => interruptedExchange(tools), 1],
  ]);
}

/** After a response without a majority, cuts off the nodes that knew of it, to turn the suspicion into a failing history. */
export function* confirmingMinorities(steps: Steps, tools: Tools): Steps {
  const { world, dice, requests } = tools;
  const { profile, plan, clients } = world;
  // Such responses may be part of the design, and must not take over every schedule.
  if ((profile.readsLocally || profile.hasSmallQuorums) && dice.chance(0.85)) return yield* steps;
  for (const step of steps) {
    yield step;
    const suspect = clients.log.operations.slice(-RECENT_OPERATIONS).findLast((each) => lacksMajority(plan, each));
    if (suspect === undefined || dice.chance(0.3)) continue;
    if (typeof suspect.key === 'number') requests.focus(suspect.key);
    return yield* splitBrain(tools, [...new Set([suspect.node, ...(suspect.reachedNodes ?? [])])]);
  }
}

/**
 * Only one side of a partition may serve. The first node of `side` is given reasons to believe that it still may: late
 * or duplicated responses, a slow clock, and peers that restart and so forget their promises.
 */
function* splitBrain(tools: Tools, side: readonly number[]): Steps {
  const { world, dice, nemesis, requests } = tools;
  const [node = 0] = side;
  const rest = nemesis.others(node).filter((each) => !side.includes(each));
  const to = nemesis.name(node);
  const hasSlowClock = dice.chance(0.35);
  if (hasSlowClock) yield* slowClock(tools, node);
  if (side.length > 1 && dice.chance(0.6)) yield { do: 'duplicate', to, optional: true };
  if (dice.chance(0.4)) {
    yield { do: 'hold', to, optional: true };
    if (dice.chance(0.6)) yield* requests.any(node, 0);
    const ms = Math.ceil(world.timing.failoverUs / 1_000);
    yield { do: 'wait_for_message', to, count: nemesis.all.length - 1, ms, optional: true };
  }
  yield* nemesis.isolate(side);
  if (dice.chance(0.3)) yield* requests.write(node);
  if (dice.chance(0.25)) yield* nemesis.restart(rest.slice(0, dice.between(1, rest.length || 1)));
  if (world.cluster.network.hasRules && dice.chance(0.3)) {
    yield { do: 'advance', ms: Math.ceil((dice.between(1, 8) * world.timing.failoverUs) / 10_000) };
    yield { do: 'release', optional: true };
  }
  yield* nemesis.changeLeader(rest);
  if (dice.chance(0.3)) yield* requests.retry('read', rest);
  yield* requests.retry('write', rest);
  if (hasSlowClock) yield* nemesis.skewClock(node, -1);
  if (world.cluster.network.heldPackets.length > 0) {
    if (dice.chance(0.6)) yield* requests.read(node, 0);
    yield { do: 'release', optional: true };
  }
  yield* requests.read(node);
  if (dice.chance(0.3)) yield* requests.write(node);
}

/** The node's wall clock starts ahead, so that it can later step back by the whole bound. */
function* slowClock({ nemesis, requests }: Tools, node: number): Steps {
  for (const each of nemesis.all) yield* nemesis.driftClock(each, each === node ? -1 : 1);
  yield* nemesis.skewClock(node, 1);
  yield* requests.write(node);
}

/**
 * Two quorums must intersect in a node that remembers. Two coordinators share only one node, and each is stalled in the
 * middle of its exchange. The shared node may restart before they continue.
 */
function* duel(tools: Tools): Steps {
  const { world, dice, nemesis, requests } = tools;
  const first = nemesis.leader();
  const [second = first, shared = first, ...rest] = nemesis.others(first);
  const half = rest.length >> 1;
  const hold = (node: number): Step => ({ do: 'hold', from: nemesis.name(node), optional: true });
  if (dice.chance(0.8))
    yield* nemesis.isolate([first, shared, ...rest.slice(0, half)], [second, shared, ...rest.slice(half)]);
  for (const node of [first, second]) {
    if (node === second && world.profile.leaderTypes.length > 0) yield* nemesis.changeLeader([second]);
    if (dice.chance(0.8)) yield* requests.any(node, messageDelays(tools));
    yield hold(node);
    yield { do: 'advance', ms: requests.latencies(3) };
  }
  if (dice.chance(0.7)) yield* nemesis.restart([shared]);
  for (const node of dice.chance(0.75) ? [first, second] : [second, first]) {
    yield { do: 'release', from: nemesis.name(node), optional: true };
    if (dice.chance(0.5)) yield* requests.any(node);
    else yield { do: 'advance', ms: requests.latencies(4) };
  }
  yield* requests.read(second);
  yield* requests.read(first);
}

/**
 * A message must not be mistaken for a later one. It is held while its sender or receiver restarts, the leader changes
 * or later requests complete, and is released during another exchange.
 */
function* staleMessages(tools: Tools): Steps {
  const { world, dice, nemesis, requests } = tools;
  const node = nemesis.target();
  const exchange = (ms?: number): Steps =>
    isElection ? nemesis.changeLeader([node, ...nemesis.others(node)]) : requests.any(node, ms);
  const isElection = world.profile.leaderTypes.length > 0 && dice.chance(0.3);
  // Counters that restart from zero repeat only if both processes send the same sequence.
  const repeatsStart = dice.chance(0.25);
  if (repeatsStart) yield* nemesis.restart([node]);
  const count = dice.pick([1, nemesis.all.length - 1, 3 * nemesis.all.length]);
  yield { do: 'hold', ...linksOf(tools, node, 0.3), count, ...(dice.chance(0.5) && { copy: true }), optional: true };
  yield* exchange();
  if (dice.chance(0.3)) yield { do: 'advance', ms: nemesis.duration() };
  const held = dice.pick(world.cluster.network.heldPackets);
  if (dice.chance(0.4)) yield* nemesis.isolate([node]);
  if (world.profile.leaderTypes.length > 0 && dice.chance(0.5)) yield* nemesis.changeLeader();
  if (dice.chance(0.8)) yield* requests.retry('write', nemesis.others(node));
  if (dice.chance(0.2)) yield* requests.burst(nemesis.leader());
  if (repeatsStart) yield* nemesis.restart([node]);
  else if (held !== undefined && dice.chance(0.5)) yield* nemesis.restart([dice.chance(0.5) ? held.from : held.to]);
  if (dice.chance(0.7)) yield* exchange(0);
  yield { do: 'release', optional: true };
  yield { do: 'advance', ms: requests.latencies(4) };
  yield* requests.read(node);
}

/**
 * An exchange that stops halfway must either take effect or not. One message type is lost, or a node fails after a
 * send. Clients then observe the state through different nodes.
 */
function* interruptedExchange(tools: Tools): Steps {
  const { world, dice, nemesis, requests } = tools;
  const node = nemesis.target();
  const hasLeader = world.profile.leaderTypes.length > 0;
  if (dice.chance(0.3)) {
    yield* nemesis.isolate([nemesis.anyNode()]);
    yield* requests.retry('write', nemesis.all);
    if (dice.chance(0.5)) yield { do: 'heal' };
  }
  const isTimed = dice.chance(0.35);
  if (isTimed) yield* requests.write(node, { ms: messageDelays(tools) });
  if (dice.chance(0.25)) yield* nemesis.crashAfterSend(dice.chance(0.5) ? node : undefined);
  else yield { do: dice.chance(0.6) ? 'drop' : 'hold', ...linksOf(tools, node, isTimed ? 0 : 1), optional: true };
  if (!isTimed) yield* requests.write(node);
  if (hasLeader && dice.chance(0.5)) yield* nemesis.changeLeader();
  yield { do: 'advance', ms: nemesis.duration() };
  if (dice.chance(0.4)) yield* nemesis.restart([dice.chance(0.6) ? node : nemesis.anyNode()]);
  if (dice.chance(0.5)) yield { do: 'heal' };
  for (let count = dice.between(1, 3); count > 0; count--) {
    const observer = dice.chance(0.6) ? node : nemesis.target();
    yield* dice.chance(0.7) ? requests.read(observer) : requests.write(observer);
    yield* nemesis.isolate([observer]);
    if (hasLeader) yield* nemesis.changeLeader(nemesis.others(observer));
    yield* requests.retry('read', nemesis.others(observer));
  }
}

/** The messages from or to the node, and with the given probability only those of one type. */
function linksOf({ dice, nemesis }: Tools, node: number, typeChance: number): Pick<Step, 'from' | 'to' | 'type'> {
  const type = dice.chance(typeChance) ? nemesis.anyType() : undefined;
  if (type !== undefined && dice.chance(0.3)) return { type };
  return { [dice.chance(0.5) ? 'from' : 'to']: nemesis.name(node), ...(type !== undefined && { type }) };
}

/** A time at which a request has completed no, one or two rounds of messages. */
function messageDelays({ dice, requests }: Tools): number {
  return requests.latencies(dice.pick([0, 1.5, 2.5, 2.5, 3.5]) ?? 0);
}
