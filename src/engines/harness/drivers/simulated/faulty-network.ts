/**
 * The links between simulated nodes: latency, partitions, and rules that hold, drop, duplicate or delay messages.
 *
 * Rules apply when a message is about to be delivered, so they also catch messages that are already in flight. A
 * partition drops a message if it is in effect either when the message is sent or when it is delivered.
 */
import type { Prng } from '../../../../kernel/prng.ts';
import { type Latency, sampleLatencyMs } from '../../network.ts';
import { type MessagePattern, matches, type Packet } from './packet.ts';
import { setFate } from './trace.ts';

/** Counts the messages that a fault has affected. */
export interface Effect {
  affected: number;
}

export interface MessageRule extends Effect {
  readonly action: 'hold' | 'hold-copy' | 'drop' | 'duplicate' | 'delay';
  readonly pattern: MessagePattern;
  /** The rule ends after this many messages. */
  readonly count: number;
  readonly probability: number;
  /** The number of matching messages that still pass before the rule applies. */
  skip: number;
  readonly delayUs: number;
  /** If present, records the random choice for each matching message. */
  readonly draws?: Draw[] | undefined;
}

export interface Draw extends Pick<Packet, 'from' | 'to' | 'type'> {
  readonly isAffected: boolean;
}

export interface NetworkHost {
  readonly nowUs: number;
  /** Calls `arrive` with the packet later. */
  transmit(delayUs: number, packet: Packet): void;
  after(delayUs: number, callback: () => void): void;
  deliver(packet: Packet): void;
}

export class FaultyNetwork {
  /** The partition that blocks each link, at `from * nodes + to`. */
  private readonly blockedBy: (Effect | undefined)[];
  private rules: MessageRule[] = [];
  private held: Packet[] = [];
  private readonly host: NetworkHost;
  private readonly nodes: number;
  private readonly latency: Latency;
  private readonly rng: Prng;

  constructor(host: NetworkHost, nodes: number, latency: Latency, rng: Prng) {
    this.host = host;
    this.nodes = nodes;
    this.latency = latency;
    this.rng = rng;
    this.blockedBy = Array.from({ length: nodes * nodes }, () => undefined);
  }

  get heldPackets(): readonly Packet[] {
    return this.held;
  }

  get hasRules(): boolean {
    return this.rules.length > 0;
  }

  /** Whether `heal` would change anything. */
  get hasFaults(): boolean {
    return this.blockedBy.some((partition) => partition !== undefined) || !this.rules.every(isHold);
  }

  /** At least 1 µs, so that an exchange of messages always takes time. */
  latencyUs(): number {
    return Math.max(1, Math.round(1_000 * sampleLatencyMs(this.latency, this.rng)));
  }

  send(packet: Packet): void {
    if (!this.dropIfPartitioned(packet)) this.host.transmit(packet.from === packet.to ? 1 : this.latencyUs(), packet);
  }

  arrive(packet: Packet): void {
    if (this.rules.length > 0 && packet.from !== packet.to && this.intercept(packet)) return;
    if (!this.dropIfPartitioned(packet)) this.host.deliver(packet);
  }

  isBlocked(from: number, to: number): boolean {
    return this.blockedBy[from * this.nodes + to] !== undefined;
  }

  /** Blocks the selected links, in addition to those that are already blocked. */
  block(isSelected: (from: number, to: number) => boolean): Effect {
    const partition = { affected: 0 };
    for (let from = 0; from < this.nodes; from++) {
      for (let to = 0; to < this.nodes; to++) {
        if (from !== to && isSelected(from, to)) this.blockedBy[from * this.nodes + to] = partition;
      }
    }
    return partition;
  }

  unblock(): void {
    this.blockedBy.fill(undefined);
  }

  addRule(rule: MessageRule): void {
    this.rules.push(rule);
  }

  /** Ends the partitions, and all rules except holds. */
  heal(): void {
    this.unblock();
    this.rules = this.rules.filter(isHold);
  }

  /**
   * Delivers up to `count` held messages immediately, in order and regardless of partitions. Without a count, also ends
   * the holds that the pattern covers. Returns the number of messages.
   */
  release(pattern: MessagePattern, count = Infinity): number {
    if (count === Infinity) this.rules = this.rules.filter((rule) => !(isHold(rule) && covers(pattern, rule.pattern)));
    const released = new Set(this.held.filter((packet) => matches(pattern, packet)).slice(0, count));
    this.held = this.held.filter((packet) => !released.has(packet));
    for (const packet of released) this.host.deliver(packet);
    return released.size;
  }

  private dropIfPartitioned({ from, to, traced }: Packet): boolean {
    const partition = this.blockedBy[from * this.nodes + to];
    if (partition === undefined) return false;
    partition.affected += 1;
    setFate(traced, 'partitioned', this.host.nowUs);
    return true;
  }

  /** Applies the matching rules in order, until one takes the message. Returns whether one did. */
  private intercept(packet: Packet): boolean {
    for (const rule of this.rules) {
      if (!matches(rule.pattern, packet) || !this.selects(rule, packet)) continue;
      rule.affected += 1;
      if (rule.affected >= rule.count) this.rules = this.rules.filter((each) => each !== rule);
      if (this.apply(rule, packet)) return true;
    }
    return false;
  }

  private selects(rule: MessageRule, { from, to, type }: Packet): boolean {
    const isAffected = rule.skip-- <= 0 && (rule.probability === 1 || this.rng.nextFloat() < rule.probability);
    rule.draws?.push({ from, to, type, isAffected });
    return isAffected;
  }

  private apply({ action, delayUs }: MessageRule, packet: Packet): boolean {
    const { host } = this;
    if (action === 'duplicate' || action === 'delay')
      host.after(delayUs + this.latencyUs(), () => host.deliver(packet));
    else if (action !== 'drop') this.held.push(packet);
    if (action === 'hold' || action === 'drop')
      setFate(packet.traced, action === 'hold' ? 'held' : 'dropped', host.nowUs);
    return action !== 'duplicate' && action !== 'hold-copy';
  }
}

function isHold({ action }: MessageRule): boolean {
  return action === 'hold' || action === 'hold-copy';
}

/** Whether the patterns agree on every field that `release` names. */
function covers(release: MessagePattern, hold: MessagePattern): boolean {
  return (
    (['from', 'to', 'type'] as const).every(
      (field) => release[field] === undefined || isCovered(hold[field], release[field]),
    ) && Object.entries(release.where ?? {}).every(([path, value]) => hold.where?.[path] === value)
  );
}

function isCovered(held: string | readonly number[] | undefined, released: string | readonly number[]): boolean {
  if (typeof held !== 'object' || typeof released !== 'object') return held === released;
  return held.every((node) => released.includes(node));
}
