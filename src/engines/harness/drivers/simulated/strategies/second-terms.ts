/** Episodes in which a node campaigns or leads twice, and must not rely on the responses or the state of its first attempt. */
import type { Tools } from './moves.ts';
import type { Steps } from './nemesis.ts';

/** The votes for one campaign arrive during a later one, after the voters have accepted writes from another leader. */
export function* secondCampaign({ dice, nemesis, requests }: Tools): Steps {
  const [candidate = 0] = nemesis.others(nemesis.leader());
  const rest = nemesis.others(candidate);
  const node = nemesis.name(candidate);
  yield { do: 'hold', to: node, count: rest.length, optional: true };
  yield { do: 'timeout', node, optional: true };
  yield { do: 'advance', ms: requests.latencies(3) };
  yield* nemesis.isolate([candidate]);
  yield* nemesis.changeLeader(rest);
  yield* requests.retry('write', rest);
  if (dice.chance(0.25)) yield* nemesis.restart([candidate]);
  for (let count = dice.between(1, 3); count > 0; count--) yield { do: 'timeout', node, optional: true };
  yield { do: 'release', optional: true };
  yield { do: 'heal' };
  yield* requests.any(candidate);
  yield* requests.retry('read', nemesis.all);
}

/** A leader's last writes are overruled. It leads again, one node short of a majority, and receives their acknowledgments. */
export function* secondTerm({ world, dice, nemesis, requests }: Tools): Steps {
  const leader = nemesis.leader();
  const node = nemesis.name(leader);
  const followers = nemesis.others(leader);
  const allies = Math.max(0, nemesis.all.length - nemesis.majority - 1);
  const side = [leader, ...followers.slice(0, allies)];
  const rest = followers.slice(allies);
  yield { do: 'hold', from: nemesis.name(followers[0] ?? leader), to: node, optional: true };
  if (allies === 0) yield* requests.any(leader);
  yield* nemesis.isolate(side);
  yield* dice.chance(0.6) ? requests.burst(leader, 6) : requests.write(leader);
  if (dice.chance(0.4)) {
    // Winning an election with those writes does not commit them.
    yield* nemesis.restart([leader]);
    yield { do: 'heal' };
    // Only one or two rounds of the campaign get out, so the node may win without anyone learning it.
    yield { do: 'drop', from: node, skip: dice.between(1, 2) * followers.length, optional: true };
    yield { do: 'timeout', node, optional: true };
    yield { do: 'advance', ms: requests.latencies(5) };
    yield { do: 'heal' };
    yield* nemesis.isolate(side);
  }
  yield* nemesis.changeLeader(rest);
  if (dice.chance(0.7)) yield* requests.retry(dice.chance(0.5) ? 'read' : 'write', rest);
  yield* nemesis.isolate(followers.slice(0, 1));
  yield { do: 'advance', ms: Math.ceil(world.timing.failoverUs / 3_000) };
  yield* nemesis.changeLeader([leader]);
  if (dice.chance(0.5)) yield* requests.retry('read', [leader]);
  const secondSide = [leader, ...followers.slice(followers.length - allies)];
  const others = followers.filter((each) => !secondSide.includes(each));
  yield* nemesis.isolate(secondSide);
  yield* requests.write(leader);
  yield { do: 'release', optional: true };
  yield* nemesis.changeLeader(others);
  yield* requests.retry('read', others);
}
