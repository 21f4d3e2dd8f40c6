/**
 * Short sequences of faults that a random walk rarely assembles. Each attacks an argument that replication protocols
 * share, and needs no knowledge of the program's messages.
 */

import { lacksMajority } from '../../../checks/minority-responses.ts';
import type { Step } from '../../../scenario.ts';
import { inspect, play, start, type Tools } from './moves.ts';
import type { Steps } from './nemesis.ts';
import { secondCampaign, secondTerm } from './second-terms.ts';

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
  const { world, dice, nemesis } = tools;
  const hasLeader = world.profile.leaderTypes.length > 0;
  yield* play(dice, [
    [() => splitBrain(tools, nemesis.minorityWith(nemesis.leader())), 1],
    [() => rejoin(tools), hasLeader ? 1.5 : 0],
    [() => earlyCandidate(tools), hasLeader ? 0.4 : 0],
    [() => repeatedCrashes(tools), nemesis.allows('kill') || nemesis.allows('power-loss') ? 0.6 : 0],
    [() => duel(tools), hasLeader ? 0.6 : 1.5],
    [() => staleMessages(tools), 1],
    [() => interruptedExchange(tools), 1],
    [() => secondCampaign(tools), hasLeader ? 0.3 : 0],
    [() => secondTerm(tools), hasLeader ? (nemesis.all.length > 4 ? 1.5 : 0.5) : 0],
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

/** A follower times out while the others still hear the leader. Its campaign reaches them right after they lose the leader. */
function* earlyCandidate({ world, dice, nemesis, requests }: Tools): Steps {
  const leader = nemesis.leader();
  const [candidate = leader, ...voters] = nemesis.others(leader);
  const from = nemesis.name(candidate);
  yield* nemesis.isolate([leader, ...voters], [candidate, ...voters]);
  yield { do: 'hold', from, optional: true };
  yield { do: 'wait_for_message', from, ms: Math.ceil(world.timing.failoverUs / 300), optional: true };
  yield { do: 'advance', ms: requests.latencies(3) };
  yield* nemesis.isolate([leader]);
  if (dice.chance(0.6)) yield* nemesis.restart(voters);
  yield { do: 'release', from, optional: true };
  yield* requests.retry('write', [candidate]);
  yield* requests.read(leader);
}

/**
 * Diverged replicas must be reconciled. A leader is cut off with writes that only it has, and returns as a follower or as
 * the leader. The repair may stop halfway, and then the other nodes must serve without that leader.
 */
function* rejoin({ world, dice, nemesis, requests }: Tools): Steps {
  const old = nemesis.leader();
  const someWrites = (node: number): Steps => (dice.chance(0.6) ? requests.burst(node, 8) : requests.write(node));
  yield* someWrites(old);
  yield* nemesis.isolate(nemesis.minorityWith(old));
  yield* someWrites(old);
  if (dice.chance(0.4)) yield* nemesis.restart([old]);
  yield* nemesis.changeLeader();
  const successor = nemesis.leader();
  if (dice.chance(0.35)) {
    yield* nemesis.isolate([successor]);
    yield* nemesis.changeLeader([old]);
  } else {
    if (dice.chance(0.6)) yield* someWrites(successor);
    yield { do: 'heal' };
  }
  const leader = nemesis.leader();
  const ms = Math.ceil(world.timing.failoverUs / 3_000);
  if (dice.chance(0.6))
    yield { do: 'wait_for_message', to: nemesis.name(leader), count: dice.between(2, 6), ms, optional: true };
  yield { do: 'advance', ms: dice.chance(0.6) ? requests.latencies(1.5) : ms };
  yield* nemesis.isolate([leader]);
  if (dice.chance(0.4)) yield* requests.write(leader);
  yield* nemesis.changeLeader([...new Set([old, successor, ...nemesis.others(leader)])]);
  yield* requests.readAll(nemesis.leader());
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
  const sent = (yield* requests.rehearse(first)).filter(({ from }) => from === first);
  // A later phase relies on more promises.
  const type = dice.weighted(sent.map((packet, index) => [packet.type, index + 1]));
  if (type === undefined) return;
  if (dice.chance(0.8))
    yield* nemesis.isolate([first, shared, ...rest.slice(0, half)], [second, shared, ...rest.slice(half)]);
  for (const node of [first, second]) {
    const pattern = { from: nemesis.name(node), type, optional: true };
    yield { do: 'hold', ...pattern };
    if (node === second && world.profile.leaderTypes.length > 0) yield* nemesis.changeLeader([second]);
    const ms = requests.latencies(5);
    // A second write would hide the loss of the first.
    yield* node === first || dice.chance(0.3) ? requests.write(node, { ms }) : requests.read(node, ms);
    // The second coordinator may have to retry with a higher ballot.
    if (!world.cluster.network.heldPackets.some(({ from }) => from === node))
      yield { do: 'wait_for_message', ...pattern, ms: Math.ceil(world.timing.failoverUs / 1_000) };
  }
  if (dice.chance(0.7)) yield* nemesis.restart([shared]);
  for (const node of dice.chance(0.75) ? [first, second] : [second, first]) {
    yield { do: 'release', from: nemesis.name(node), optional: true };
    if (dice.chance(0.25)) yield* requests.any(node);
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
  const packet = dice.chance(hasLeader ? 0.4 : 0.8) ? dice.pick(yield* requests.rehearse(node)) : undefined;
  const pattern =
    packet === undefined ? linksOf(tools, node, 1) : { from: nemesis.name(packet.from), type: packet.type };
  if (dice.chance(0.25)) yield* nemesis.crashAfterSend(packet?.from, pattern.type);
  else
    yield { do: dice.chance(0.6) ? 'drop' : 'hold', ...pattern, ...(dice.chance(0.3) && { skip: 1 }), optional: true };
  yield* requests.write(node);
  if (hasLeader && dice.chance(0.5)) yield* nemesis.changeLeader();
  yield { do: 'advance', ms: nemesis.duration() };
  if (dice.chance(0.4)) yield* nemesis.restart([dice.chance(0.6) ? node : nemesis.anyNode()]);
  if (dice.chance(0.5)) yield { do: 'heal' };
  for (let count = dice.between(1, 3); count > 0; count--) {
    const observer = dice.chance(0.6) ? node : nemesis.anyNode();
    yield* dice.chance(0.7) ? requests.read(observer) : requests.write(observer);
    yield* nemesis.isolate([observer]);
    if (hasLeader) yield* nemesis.changeLeader(nemesis.others(observer));
    yield* requests.retry('read', nemesis.others(observer));
  }
}

/** A recovery must leave a state from which the next one works. Nodes crash during writes, serve again, and all restart. */
function* repeatedCrashes({ world, dice, nemesis, requests }: Tools): Steps {
  for (let count = dice.between(1, 4); count > 0; count--) {
    yield* nemesis.crashAfterSend(nemesis.target());
    yield* requests.write(nemesis.leader());
    if (world.leaders.leader === undefined) yield* nemesis.changeLeader();
  }
  const leader = nemesis.leader();
  if (dice.chance(0.7)) yield* nemesis.isolate(nemesis.others(leader).slice(nemesis.majority - 1));
  yield* requests.retry('write', [leader]);
  yield* nemesis.restart(nemesis.all);
  const absent = nemesis.target();
  yield* nemesis.isolate([absent]);
  yield* nemesis.changeLeader(nemesis.others(absent));
  yield* requests.retry('read', nemesis.others(absent));
}

/** The messages from or to the node, and with the given probability only those of one type. */
function linksOf({ dice, nemesis }: Tools, node: number, typeChance: number): Pick<Step, 'from' | 'to' | 'type'> {
  const type = dice.chance(typeChance) ? nemesis.anyType() : undefined;
  if (type !== undefined && dice.chance(0.3)) return { type };
  return { [dice.chance(0.5) ? 'from' : 'to']: nemesis.name(node), ...(type !== undefined && { type }) };
}
