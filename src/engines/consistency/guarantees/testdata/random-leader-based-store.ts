/**
 * A randomized leader-based store for tests. Followers copy the leader's log, and a failover elects the replica with
 * the most recent log in a majority.
 */
import type { Value } from '../../../histories/history.ts';
import type { Prng } from '../../../../kernel/prng.ts';
import type { RandomStore } from './store.ts';
import { majorityOf, type ReplicationConfig } from '../replication-config.ts';
import { shuffled } from './shuffled.ts';

interface Entry {
  readonly term: number;
  readonly key: string;
  readonly value: number;
}

interface Replica {
  log: readonly Entry[];
  /** Length of the log prefix that is visible to reads. */
  visibleLength: number;
  /** A former leader that has not yet learned that it was deposed. */
  isDeposed: boolean;
}

export class RandomLeaderBasedStore implements RandomStore {
  private readonly config: ReplicationConfig;
  private readonly hasFaults: boolean;
  private readonly rng: Prng;
  private readonly replicas: readonly Replica[];
  /** The entries that each client has observed. */
  private readonly sessions = new Map<number, readonly Entry[]>();
  private leader: Replica;
  private term = 1;
  /** Number of entries that have reached a write quorum. */
  private committed = 0;

  constructor(config: ReplicationConfig, hasFaults: boolean, rng: Prng) {
    this.config = config;
    this.hasFaults = hasFaults;
    this.rng = rng;
    this.leader = { log: [], visibleLength: 0, isDeposed: false };
    const followers = Array.from({ length: config.replicas - 1 }, () => ({ log: [], visibleLength: 0, isDeposed: false }));
    this.replicas = [this.leader, ...followers];
  }

  write(client: number, key: string, value: number, isAcknowledged: boolean): void {
    this.leader.log = [...this.leader.log, { term: this.term, key, value }];
    if (isAcknowledged || this.rng.nextInt(2) === 0) this.commit();
    else this.replicate(1 + this.rng.nextInt(this.config.writeQuorum));
    if (isAcknowledged) this.sessions.set(client, this.leader.log);
  }

  read(client: number, key: string): Value {
    const observed = this.config.stickySessions ? (this.sessions.get(client) ?? []) : [];
    const target = this.readable().find((replica) => observed.every((entry) => visible(replica).includes(entry)));
    const seen = visible(target ?? this.leader);
    this.sessions.set(client, seen);
    return seen.findLast((entry) => entry.key === key)?.value ?? null;
  }

  tick(): void {
    if (this.hasFaults && this.rng.nextInt(3) === 0) this.failOver();
    else this.follow(this.inRandomOrder()[0] ?? this.leader);
  }

  private readable(): readonly Replica[] {
    if (this.config.reads === 'any') return this.inRandomOrder();
    if (this.config.reads !== 'leader') return [this.leader];
    return this.inRandomOrder().filter((replica) => replica === this.leader || replica.isDeposed);
  }

  private inRandomOrder(): readonly Replica[] {
    return shuffled(this.replicas.length, this.rng).map((index) => this.replicas[index] as Replica);
  }

  private follow(replica: Replica): void {
    if (replica === this.leader) return;
    replica.log = this.leader.log;
    replica.visibleLength =
      this.config.replication === 'consensus' ? Math.min(this.committed, replica.log.length) : replica.log.length;
    replica.isDeposed = false;
  }

  /** Replicates the leader's whole log to `count` replicas, including the leader. */
  private replicate(count: number): void {
    const followers = this.inRandomOrder().filter((replica) => replica !== this.leader);
    for (const replica of followers.slice(0, count - 1)) this.follow(replica);
  }

  private commit(): void {
    this.replicate(this.config.writeQuorum);
    this.committed = this.leader.log.length;
    this.leader.visibleLength = this.committed;
  }

  private failOver(): void {
    const rank = ({ log }: Replica): number => (log.at(-1)?.term ?? 0) * 1000 + log.length;
    const voters = this.inRandomOrder().slice(0, majorityOf(this.replicas.length));
    const next = voters.reduce((best, replica) => (rank(replica) > rank(best) ? replica : best));
    if (next === this.leader) return;
    this.leader.isDeposed = true;
    next.isDeposed = false;
    this.leader = next;
    this.term++;
    // Under consensus a new leader commits its log before serving reads. In other modes the log is visible immediately.
    if (this.config.replication === 'consensus') this.commit();
    else next.visibleLength = next.log.length;
  }
}

function visible({ log, visibleLength }: Replica): readonly Entry[] {
  return log.slice(0, visibleLength);
}
