/**
 * A store without a leader, at random: every key has versions, and of two a replica keeps the one with the higher
 * stamp. For tests.
 */
import type { Value } from '../../../histories/history.ts';
import type { Prng } from '../../../../kernel/prng.ts';
import type { RandomStore } from './store.ts';
import type { SetUp } from '../set-up.ts';
import { shuffled } from './shuffled.ts';

interface Version {
  readonly stamp: number;
  readonly value: Value;
}

const NOTHING: Version = { stamp: 0, value: null };

export class RandomLeaderlessStore implements RandomStore {
  private readonly setUp: SetUp;
  private readonly hasFaults: boolean;
  private readonly prng: Prng;
  private readonly copies: readonly Map<string, Version>[];
  private late: { readonly replica: number; readonly key: string; readonly version: Version }[] = [];
  /** The highest stamp that a client met, by client and key. */
  private readonly sessions = new Map<string, number>();
  private readonly skews = new Map<number, number>();
  private now = 1;

  constructor(setUp: SetUp, hasFaults: boolean, prng: Prng) {
    this.setUp = setUp;
    this.hasFaults = hasFaults;
    this.prng = prng;
    this.copies = Array.from({ length: setUp.replicas }, () => new Map<string, Version>());
  }

  write(client: number, key: string, value: number, isAnswered: boolean): void {
    this.now++;
    const version = { stamp: this.stampFor(client, key), value };
    const { writeQuorum } = this.setUp;
    this.send(key, version, isAnswered ? writeQuorum : this.prng.nextInt(writeQuorum));
    this.remember(client, key, version);
  }

  read(client: number, key: string): Value {
    this.now++;
    let found = this.newest(key);
    while (found.stamp < this.required(client, key)) {
      this.pass();
      found = this.newest(key);
    }
    if (this.setUp.readRepair === 'before_answer') this.send(key, found, this.setUp.writeQuorum);
    this.remember(client, key, found);
    return found.value;
  }

  pass(): void {
    const next = this.late[this.prng.nextInt(Math.max(1, this.late.length))];
    if (next !== undefined) this.deliver(next.replica, next.key, next.version);
    this.late = this.late.filter((message) => message !== next);
  }

  private stampFor(client: number, key: string): number {
    const tieBreak = client / 1000;
    if (this.setUp.versions === 'quorum') {
      return Math.floor(Math.max(this.required(client, key), this.newest(key).stamp)) + 1 + tieBreak;
    }
    const skew = this.skews.get(client) ?? (this.hasFaults ? 10 * this.prng.nextInt(3) : 0);
    this.skews.set(client, skew);
    return this.now + skew + tieBreak;
  }

  private newest(key: string): Version {
    return shuffled(this.setUp.replicas, this.prng)
      .slice(0, this.setUp.readQuorum)
      .map((replica) => this.copies[replica]?.get(key) ?? NOTHING)
      .reduce((best, version) => (version.stamp > best.stamp ? version : best));
  }

  /** Reaches so many replicas at once, and the others late. Stand-ins take some of the writes. */
  private send(key: string, version: Version, count: number): void {
    const direct = this.setUp.sloppyQuorum && this.hasFaults ? this.prng.nextInt(count + 1) : count;
    for (const [index, replica] of shuffled(this.setUp.replicas, this.prng).entries()) {
      if (index < direct) this.deliver(replica, key, version);
      else this.late.push({ replica, key, version });
    }
  }

  private deliver(replica: number, key: string, version: Version): void {
    const copy = this.copies[replica];
    if (version.stamp > (copy?.get(key) ?? NOTHING).stamp) copy?.set(key, version);
  }

  private required(client: number, key: string): number {
    return this.setUp.stickySessions ? (this.sessions.get(`${client} ${key}`) ?? 0) : 0;
  }

  private remember(client: number, key: string, { stamp }: Version): void {
    this.sessions.set(`${client} ${key}`, Math.max(stamp, this.sessions.get(`${client} ${key}`) ?? 0));
  }
}
