/**
 * A store with a leader and one log, at random: followers copy the leader's log, and a new leader is whoever has the
 * latest among a majority. For tests.
 */
import type { Value } from '../../../histories/history.ts';
import type { Prng } from '../../../../kernel/prng.ts';
import type { RandomStore } from './store.ts';
import { majorityOf, type SetUp } from '../set-up.ts';
import { shuffled } from './shuffled.ts';

interface Entry {
  readonly term: number;
  readonly key: string;
  readonly value: number;
}

interface Replica {
  log: readonly Entry[];
  /** How much of the log reads see. */
  shown: number;
  /** Led once, and does not know that it no longer does. */
  isReplaced: boolean;
}

export class RandomLedStore implements RandomStore {
  private readonly setUp: SetUp;
  private readonly hasFaults: boolean;
  private readonly prng: Prng;
  private readonly replicas: readonly Replica[];
  /** What each client has met. */
  private readonly sessions = new Map<number, readonly Entry[]>();
  private leader: Replica;
  private term = 1;
  /** Entries that enough copies have. */
  private safe = 0;

  constructor(setUp: SetUp, hasFaults: boolean, prng: Prng) {
    this.setUp = setUp;
    this.hasFaults = hasFaults;
    this.prng = prng;
    this.leader = { log: [], shown: 0, isReplaced: false };
    const followers = Array.from({ length: setUp.replicas - 1 }, () => ({ log: [], shown: 0, isReplaced: false }));
    this.replicas = [this.leader, ...followers];
  }

  write(client: number, key: string, value: number, isAnswered: boolean): void {
    this.leader.log = [...this.leader.log, { term: this.term, key, value }];
    if (isAnswered || this.prng.nextInt(2) === 0) this.settle();
    else this.spread(1 + this.prng.nextInt(this.setUp.writeQuorum));
    if (isAnswered) this.sessions.set(client, this.leader.log);
  }

  read(client: number, key: string): Value {
    const met = this.setUp.stickySessions ? (this.sessions.get(client) ?? []) : [];
    const asked = this.readable().find((replica) => met.every((entry) => visible(replica).includes(entry)));
    const seen = visible(asked ?? this.leader);
    this.sessions.set(client, seen);
    return seen.findLast((entry) => entry.key === key)?.value ?? null;
  }

  pass(): void {
    if (this.hasFaults && this.prng.nextInt(3) === 0) this.failOver();
    else this.follow(this.inRandomOrder()[0] ?? this.leader);
  }

  private readable(): readonly Replica[] {
    if (this.setUp.reads === 'any') return this.inRandomOrder();
    if (this.setUp.reads !== 'leader') return [this.leader];
    return this.inRandomOrder().filter((replica) => replica === this.leader || replica.isReplaced);
  }

  private inRandomOrder(): readonly Replica[] {
    return shuffled(this.replicas.length, this.prng).map((index) => this.replicas[index] as Replica);
  }

  private follow(replica: Replica): void {
    if (replica === this.leader) return;
    replica.log = this.leader.log;
    replica.shown =
      this.setUp.replication === 'consensus' ? Math.min(this.safe, replica.log.length) : replica.log.length;
    replica.isReplaced = false;
  }

  /** The leader's whole log is at so many copies, itself included. */
  private spread(count: number): void {
    const followers = this.inRandomOrder().filter((replica) => replica !== this.leader);
    for (const replica of followers.slice(0, count - 1)) this.follow(replica);
  }

  private settle(): void {
    this.spread(this.setUp.writeQuorum);
    this.safe = this.leader.log.length;
    this.leader.shown = this.safe;
  }

  private failOver(): void {
    const rank = ({ log }: Replica): number => (log.at(-1)?.term ?? 0) * 1000 + log.length;
    const voters = this.inRandomOrder().slice(0, majorityOf(this.replicas.length));
    const next = voters.reduce((best, replica) => (rank(replica) > rank(best) ? replica : best));
    if (next === this.leader) return;
    this.leader.isReplaced = true;
    next.isReplaced = false;
    this.leader = next;
    this.term++;
    // A new leader of a consensus protocol commits what it has before it answers; others show it at once.
    if (this.setUp.replication === 'consensus') this.settle();
    else next.shown = next.log.length;
  }
}

function visible({ log, shown }: Replica): readonly Entry[] {
  return log.slice(0, shown);
}
