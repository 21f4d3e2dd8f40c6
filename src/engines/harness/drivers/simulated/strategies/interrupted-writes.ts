/** Crashes between two file operations of one handler, which expose an update of the disk that is not atomic. */
import { FILE_OPERATIONS } from '../../../../../kernel/simulated-disk.ts';
import { inspect, start, type Tools } from './moves.ts';
import type { Steps } from './nemesis.ts';

/** Operations that discard data are the most likely to leave a harmful state. */
const WEIGHTS = { create: 0.5, write: 1, truncate: 3, sync: 1, rename: 3, remove: 3 } as const;

/** The victim either misses a write or is needed to keep it, and crashes in a request, an election or a recovery. */
export function* interruptedWrites(tools: Tools): Steps {
  const { world, dice, nemesis, requests } = tools;
  yield* start(tools);
  requests.focus();
  for (let round = dice.between(1, 3); round > 0; round--) {
    const leader = nemesis.leader();
    const [first = leader, second = first] = nemesis.others(leader);
    const victim = dice.pick([first, first, second, second, leader]) ?? leader;
    yield* exclude(tools, first);
    yield* requests.retry('write', [leader]);
    const { operations } = world.cluster.processAt(victim).disk.usage;
    const after = dice.weighted(FILE_OPERATIONS.map((each) => [each, operations[each] > 0 ? WEIGHTS[each] : 0]));
    // The victim stays down, so that no peer repairs its state before a client has observed it.
    yield* nemesis.crashAfterOperation(victim, after ?? 'write', { skip: dice.between(0, after === 'sync' ? 6 : 2) });
    if (dice.chance(0.15)) yield* nemesis.restart([victim]);
    else if (world.profile.leaderTypes.length > 0 && dice.chance(0.7)) {
      if (victim === first) yield* exclude(tools, leader);
      yield* nemesis.changeLeader();
      yield { do: 'advance', ms: requests.latencies(3) };
    } else if (victim === first && world.cluster.network.hasFaults) yield { do: 'heal' };
    for (let count = 3; count > 0 && world.cluster.processAt(victim).isRunning; count--)
      yield* requests.write(nemesis.leader());
    const absent = victim === second ? leader : second;
    yield* exclude(tools, absent);
    yield* nemesis.restartCrashed();
    const rest = nemesis.all.length > 2 ? nemesis.others(absent) : nemesis.all;
    yield* nemesis.changeLeader(rest);
    yield* requests.retry('read', rest);
  }
  yield* nemesis.healAll();
  yield* inspect(tools);
}

function* exclude({ nemesis }: Tools, node: number): Steps {
  if (nemesis.all.length > 2) yield* nemesis.isolate([node]);
}
