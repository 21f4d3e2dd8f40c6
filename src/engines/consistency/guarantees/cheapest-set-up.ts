/**
 * The cheapest set-up that keeps the models asked for, with a leader and without: the one whose operations wait for the
 * fewest replicas, reads and writes being equally frequent. Of three or more replicas it survives the loss of one. Goes
 * through all combinations, O(replicas²).
 */
import { implies, type ObjectModel } from '../../histories/object-consistency/object-models.ts';
import { judgeSetUp } from './judge-set-up.ts';
import { majorityOf, READ_PATHS, REPLICATIONS, type SetUp, VERSION_SOURCES, writeQuorumsOf } from './set-up.ts';

export interface PricedSetUp {
  readonly setUp: SetUp;
  /** Copies whose answers an operation waits for, one after another counted twice. */
  readonly readWaits: number;
  readonly writeWaits: number;
}

/** The cheapest first. */
export function cheapestSetUps(replicas: number, required: readonly ObjectModel[]): readonly PricedSetUp[] {
  const keeps = ({ setUp }: PricedSetUp): boolean => {
    const { guarantees } = judgeSetUp(setUp);
    return required.every((model) => guarantees.some((kept) => implies(kept, model)));
  };
  return [ledSetUps(replicas), leaderlessSetUps(replicas)]
    .flatMap((setUps) => setUps.map(priced).sort(byPrice).find(keeps) ?? [])
    .sort(byPrice);
}

/** At equal waits, what asks nothing of clients and clocks, and then what more replicas may be lost of. */
function byPrice(a: PricedSetUp, b: PricedSetUp): number {
  const price = ({ readWaits, writeWaits, setUp }: PricedSetUp): number =>
    readWaits +
    writeWaits +
    (setUp.stickySessions ? 0.1 : 0) +
    (setUp.reads === 'lease' ? 0.1 : 0) +
    Math.max(setUp.readQuorum, setUp.writeQuorum) / 10_000;
  return price(a) - price(b);
}

/** What a read or write may wait for when one replica is lost. */
function mostWaitedFor(replicas: number): number {
  return replicas >= 3 ? replicas - 1 : replicas;
}

const PLAIN = { readRepair: 'none', versions: 'wall_clock', sloppyQuorum: false } as const;
const SESSIONS = [false, true];

function ledSetUps(replicas: number): SetUp[] {
  const withLeader = REPLICATIONS.filter((replication) => replication !== 'leaderless');
  return withLeader.toReversed().flatMap((replication) => {
    const [writeQuorum] = writeQuorumsOf(replication, replicas);
    if (writeQuorum > mostWaitedFor(replicas)) return [];
    return READ_PATHS.flatMap((reads) =>
      SESSIONS.map((stickySessions) => ({
        ...PLAIN,
        replication,
        replicas,
        readQuorum: 1,
        writeQuorum,
        reads,
        stickySessions,
      })),
    );
  });
}

function leaderlessSetUps(replicas: number): SetUp[] {
  const quorums = Array.from({ length: mostWaitedFor(replicas) }, (_, index) => index + 1);
  const shared = { ...PLAIN, replication: 'leaderless', replicas, reads: 'any' } as const;
  return quorums.flatMap((readQuorum) =>
    quorums.flatMap((writeQuorum) =>
      VERSION_SOURCES.flatMap((versions) =>
        (['none', 'before_answer'] as const).flatMap((readRepair) =>
          SESSIONS.map((stickySessions) => ({
            ...shared,
            readQuorum,
            writeQuorum,
            versions,
            readRepair,
            stickySessions,
          })),
        ),
      ),
    ),
  );
}

function priced(setUp: SetUp): PricedSetUp {
  const { replication, replicas, readQuorum, writeQuorum, readRepair, versions, reads } = setUp;
  if (replication !== 'leaderless') {
    return { setUp, readWaits: reads === 'confirmed' ? majorityOf(replicas) : 1, writeWaits: writeQuorum };
  }
  return {
    setUp,
    readWaits: readQuorum + (readRepair === 'before_answer' ? writeQuorum : 0),
    writeWaits: writeQuorum + (versions === 'quorum' ? readQuorum : 0),
  };
}
