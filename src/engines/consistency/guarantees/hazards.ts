/**
 * What can go wrong in a set-up, and the histories that clients then see.
 *
 * Without a leader each key is replicated on its own, so sticky sessions do not stop a reader from seeing an effect
 * without its cause. With a leader they do, because followers apply one log in order. If every read quorum meets every
 * write quorum (D. Gifford, SOSP 1979), reads see completed writes but nothing more: one reader may see a write in
 * progress that the next one misses, unless reads write back what they return (H. Attiya, A. Bar-Noy, D. Dolev, JACM
 * 42(1), 1995) or ask all replicas.
 */
import { unreachable } from '../../../kernel/invariant.ts';
import { majorityOf, type SetUp } from './set-up.ts';
import type { ShortHistory } from './short-histories.ts';

export interface Hazard {
  readonly because: string;
  /** Whether it takes a crash, a partition, or clocks that differ. */
  readonly needsFault: boolean;
  readonly histories: readonly ShortHistory[];
  /** Whether a client may miss its own write, because an older one has the later timestamp. */
  readonly losesOwnWrites?: true;
}

const EVERYTHING: readonly ShortHistory[] = [
  'staleRead',
  'newThenOld',
  'ownWriteUnseen',
  'readsGoBack',
  'writesOutOfOrder',
  'effectWithoutCause',
];

export function hazardsOf(setUp: SetUp): readonly Hazard[] {
  const found = setUp.replication === 'leaderless' ? leaderlessHazards(setUp) : leaderHazards(setUp);
  return found.filter(({ histories }) => histories.length > 0);
}

/** Whether every read asks a replica that has the last completed write. */
export function quorumsMeet({ replicas, readQuorum, writeQuorum, sloppyQuorum }: SetUp): boolean {
  return readQuorum + writeQuorum > replicas && !sloppyQuorum;
}

function leaderlessHazards(setUp: SetUp): Hazard[] {
  const { replicas, readQuorum, writeQuorum, readRepair, versions, stickySessions } = setUp;
  const unlessSticky = (...histories: ShortHistory[]): ShortHistory[] => (stickySessions ? [] : histories);
  const hazards: Hazard[] = [];
  if (!quorumsMeet(setUp)) {
    const isSloppy = readQuorum + writeQuorum > replicas;
    hazards.push({
      because: isSloppy
        ? 'stand-in nodes may hold the write while its replicas are down, and reads do not ask them'
        : `R + W = ${readQuorum + writeQuorum} does not exceed N = ${replicas}, so a read can miss every replica that has the write`,
      needsFault: isSloppy,
      histories: [
        'staleRead',
        'newThenOld',
        'writesOutOfOrder',
        'effectWithoutCause',
        ...unlessSticky('ownWriteUnseen', 'readsGoBack'),
      ],
    });
  }
  if (readRepair !== 'before_answer' && readQuorum < replicas) {
    hazards.push({
      because: 'while a write is in progress, one read may return it and the next may miss it',
      needsFault: false,
      histories: ['newThenOld', 'effectWithoutCause', ...unlessSticky('readsGoBack')],
    });
  }
  if (versions === 'wall_clock') {
    hazards.push({
      because: 'clocks differ, so a later write can get an earlier timestamp and be lost',
      needsFault: true,
      histories: ['writeOvertaken', 'writeSkipped'],
      losesOwnWrites: true,
    });
  }
  return hazards;
}

function leaderHazards(setUp: SetUp): Hazard[] {
  if (setUp.replicas === 1) return [];
  const hazards: Hazard[] = [];
  if (losesAnsweredWrites(setUp)) {
    hazards.push({
      because: 'a failover loses acknowledged writes that have not reached the new leader',
      needsFault: true,
      histories: EVERYTHING,
    });
  }
  if (setUp.reads === 'any' && setUp.replication !== 'consensus' && mayMissCopies(2, setUp.replicas)) {
    hazards.push({
      because: 'a failover can drop a write that a follower has already returned to a reader',
      needsFault: true,
      histories: ['newThenOld', 'readsGoBack', 'effectWithoutCause'],
    });
  }
  return [...hazards, ...readHazards(setUp)];
}

/** Whether a new leader may lack an acknowledged write. */
export function losesAnsweredWrites({ replication, replicas, writeQuorum }: SetUp): boolean {
  if (replicas === 1 || replication === 'leaderless') return false;
  return replication === 'asynchronous' || mayMissCopies(writeQuorum, replicas);
}

/** A majority elects the member with the longest log. Whether that many copies can all be outside the majority. */
function mayMissCopies(copies: number, replicas: number): boolean {
  return copies + majorityOf(replicas) <= replicas;
}

function readHazards({ reads, replication, stickySessions }: SetUp): Hazard[] {
  const isBehind = replication !== 'synchronous';
  const sees: ShortHistory[] = isBehind ? ['staleRead', 'newThenOld'] : ['newThenOld'];
  const unlessSticky: readonly ShortHistory[] = isBehind ? EVERYTHING : ['readsGoBack'];
  const histories = stickySessions ? sees : [...new Set([...sees, ...unlessSticky])];
  switch (reads) {
    case 'any': {
      const because = isBehind
        ? 'followers answer reads from copies that lag behind the leader'
        : 'one replica applies a write before the next one does';
      return [{ because, needsFault: false, histories }];
    }
    case 'leader':
      return [
        {
          because: 'a replaced leader may keep answering until it learns of its successor',
          needsFault: true,
          histories,
        },
      ];
    case 'lease':
    case 'confirmed':
      return [];
    default:
      return unreachable(reads);
  }
}
