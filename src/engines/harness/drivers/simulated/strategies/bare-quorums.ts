/**
 * Rounds in which only a bare majority is connected, so that no spare replica masks a node that forgets or regresses.
 * Each round has its own partition, leader and message fault (Bano et al., "Twins: BFT Systems Made Robust", 2021).
 */
import { inspect, start, type Tools } from './moves.ts';
import type { Steps } from './nemesis.ts';

export function* bareQuorums(tools: Tools): Steps {
  const { world, dice, nemesis, requests } = tools;
  const { network } = world.cluster;
  const fault = dice.pick([loseTypes, cutShort, holdCopies]) ?? loseTypes;
  const restartRate = dice.pick([0, 0, 0.4]) ?? 0;
  const hasBursts = dice.chance(0.3);
  yield* start(tools);
  requests.focus();
  for (let round = dice.between(3, 7); round > 0; round--) {
    const absent = nemesis.minorityWith(dice.chance(0.7) ? nemesis.leader() : nemesis.anyNode());
    const quorum = dice.shuffle(nemesis.all.filter((node) => !absent.includes(node)));
    if (network.hasRules) yield { do: 'heal' };
    yield* nemesis.isolate(absent);
    if (dice.chance(0.3)) yield* hasBursts ? requests.burst(absent[0], 12) : requests.write(absent[0]);
    yield* nemesis.release();
    if (dice.chance(restartRate)) yield* nemesis.restart(quorum.slice(-1));
    if (round > 1 && dice.chance(0.6)) yield* fault(tools, quorum);
    if (world.profile.leaderTypes.length > 0 && !quorum.includes(world.leaders.leader ?? -1))
      yield* nemesis.changeLeader(quorum);
    const node = quorum.find((each) => each === world.leaders.leader) ?? quorum[0];
    if (dice.chance(0.6)) yield* requests.read(node);
    if (round > 1 && dice.chance(0.6)) yield* requests.write(node);
    if (dice.chance(0.25))
      yield { do: 'advance', ms: Math.ceil(Math.max(world.timing.failoverUs / 4_000, nemesis.duration())) };
  }
  yield* inspect(tools);
}

/** The loss of one type leads to a fallback path, and the loss of another interrupts it. */
function* loseTypes({ dice, nemesis }: Tools): Steps {
  for (let count = dice.between(1, 3); count > 0; count--)
    yield { do: 'drop', type: nemesis.anyType(), optional: true };
}

/** Stops an election, a catch-up or a request after a few messages. */
function* cutShort({ dice, nemesis }: Tools, [node = 0, ...others]: readonly number[]): Steps {
  yield { do: 'drop', from: nemesis.name(node), skip: dice.between(1, 5) * others.length, optional: true };
}

function* holdCopies({ dice, nemesis }: Tools, quorum: readonly number[]): Steps {
  yield { do: 'hold', copy: true, to: nemesis.name(dice.pick(quorum) ?? 0), count: dice.between(2, 6), optional: true };
}
