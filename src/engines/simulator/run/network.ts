/**
 * The simulated network: delay, loss, duplication, reordering, bandwidth, FIFO links and partitions. Each link has one
 * random stream for delays and another for message faults, so disabling loss leaves every delay unchanged.
 */
import type { Prng } from '../../../kernel/prng.ts';
import type { NodeIndex, Seed } from '../../../kernel/units.ts';
import type { LinkFault } from '../../protocols/kit/fault.ts';
import type { DelayModel } from '../latency/delay-model.ts';
import type { NetworkOptions } from './options.ts';
import { EVENT, type Schedule, US_PER_MS } from './schedule.ts';
import { streamOf } from './streams.ts';

const TWO_TO_32 = 0x100000000;

/**
 * Called for each sent message while a trace is recorded. `deliveredUs` is undefined for a lost message. A duplicate
 * immediately follows its original.
 */
export type OnSend = (
  from: NodeIndex,
  to: NodeIndex,
  message: unknown,
  deliveredUs: number | undefined,
  lostBecause: 'loss' | 'partition' | undefined,
  isDuplicate: boolean,
) => void;

export class Network {
  sent = 0;
  lost = 0;
  bytes = 0;
  /** Messages that a fault of each kind dropped, duplicated or delayed. */
  readonly affected = { partition: 0, link: 0, slow: 0 };
  onSend: OnSend | undefined;
  /** Returns the size of a message. Unset unless sizes are needed. */
  bytesOf: ((message: unknown) => number) | undefined;

  private readonly schedule: Schedule;
  private readonly options: NetworkOptions;
  // Copied from the options for the hot path, because options objects come in several V8 shapes.
  private readonly delay: DelayModel;
  private readonly isFifo: boolean;
  private readonly bytesPerMs: number | undefined;
  private readonly nodeCount: number;
  private readonly seed: Seed;
  private readonly partitionCounts: Int32Array;
  private readonly slowUs: Float64Array;
  private readonly lastArrivalUs: Float64Array;
  private readonly busyUntilUs: Float64Array;
  private readonly delayRngs: (Prng | undefined)[];
  private readonly faultRngs: (Prng | undefined)[];
  private readonly linkFaults: LinkFault[] = [];
  private lossThreshold = 0;
  private duplicationThreshold = 0;
  private reorderingThreshold = 0;
  private reorderingUs = 0;
  private isUnreliable = false;

  constructor(schedule: Schedule, options: NetworkOptions, nodeCount: number, seed: Seed) {
    this.schedule = schedule;
    this.options = options;
    this.delay = options.delay;
    this.isFifo = options.fifo;
    this.bytesPerMs = options.bandwidthBytesPerMs;
    this.nodeCount = nodeCount;
    this.seed = seed;
    this.partitionCounts = new Int32Array(nodeCount * nodeCount);
    this.slowUs = new Float64Array(nodeCount);
    this.lastArrivalUs = new Float64Array(nodeCount * nodeCount);
    this.busyUntilUs = new Float64Array(nodeCount * nodeCount);
    this.delayRngs = Array.from({ length: nodeCount * nodeCount }, () => undefined);
    this.faultRngs = Array.from({ length: nodeCount * nodeCount }, () => undefined);
    this.updateThresholds(true);
  }

  send(from: NodeIndex, to: NodeIndex, message: unknown): void {
    const link = from * this.nodeCount + to;
    this.sent += 1;
    if (this.bytesOf !== undefined) this.bytes += this.bytesOf(message);
    if ((this.partitionCounts[link] as number) > 0) this.lose(from, to, message, 'partition');
    else if (this.isUnreliable) this.sendUnreliably(link, from, to, message);
    else this.transmit(link, from, to, message, this.delay.sampleUs(from, to, this.delayRngOf(link)));
  }

  /** Samples the delay even for a lost message, so that later messages keep their delays. */
  private sendUnreliably(link: number, from: NodeIndex, to: NodeIndex, message: unknown): void {
    const rng = this.faultRngOf(link);
    const delayUs = this.delay.sampleUs(from, to, this.delayRngOf(link));
    if (rng.nextUint32() < this.lossThreshold) {
      this.lose(from, to, message, 'loss');
      this.countLinkFault();
      return;
    }
    const lateUs = rng.nextUint32() < this.reorderingThreshold ? rng.nextFloat() * this.reorderingUs : 0;
    if (lateUs > 0) this.countLinkFault();
    this.transmit(link, from, to, message, delayUs + Math.round(lateUs));
    if (rng.nextUint32() < this.duplicationThreshold) {
      const laterUs = delayUs + Math.round(rng.nextFloat() * (delayUs + this.reorderingUs));
      this.transmit(link, from, to, message, laterUs, true);
      this.countLinkFault();
    }
  }

  private countLinkFault(): void {
    if (this.linkFaults.length > 0) this.affected.link += 1;
  }

  /** Blocks (`by` = 1) or unblocks (`by` = -1) a link. Overlapping partitions are reference-counted. */
  block(from: NodeIndex, to: NodeIndex, by: 1 | -1): void {
    const link = from * this.nodeCount + to;
    this.partitionCounts[link] = (this.partitionCounts[link] as number) + by;
  }

  slow(node: NodeIndex, byMs: number): void {
    this.slowUs[node] = (this.slowUs[node] as number) + byMs * US_PER_MS;
  }

  addLinkFault(fault: LinkFault): void {
    this.linkFaults.push(fault);
    this.updateThresholds(true);
  }

  removeLinkFault(fault: LinkFault): void {
    const index = this.linkFaults.indexOf(fault);
    if (index !== -1) this.linkFaults.splice(index, 1);
    this.updateThresholds(true);
  }

  /** Disables loss, duplication and reordering. */
  heal(): void {
    this.linkFaults.length = 0;
    this.updateThresholds(false);
  }

  private transmit(
    link: number,
    from: NodeIndex,
    to: NodeIndex,
    message: unknown,
    delayUs: number,
    isDuplicate = false,
  ): void {
    const { schedule, bytesPerMs } = this;
    const slowUs = this.slowUs[from] as number;
    if (slowUs > 0) this.affected.slow += 1;
    let arrivalUs = schedule.nowUs + delayUs + slowUs;
    if (bytesPerMs !== undefined) arrivalUs += this.transmissionUs(link, message, bytesPerMs);
    if (this.isFifo) {
      arrivalUs = Math.max(arrivalUs, this.lastArrivalUs[link] as number);
      this.lastArrivalUs[link] = arrivalUs;
    }
    this.onSend?.(from, to, message, arrivalUs, undefined, isDuplicate);
    schedule.queue.push(arrivalUs, EVENT.deliver, to, from, message);
  }

  /** The queuing delay on the link plus the message's own transmission time. */
  private transmissionUs(link: number, message: unknown, bytesPerMs: number): number {
    const bytes = this.bytesOf?.(message) ?? this.options.payloadBytes;
    const startUs = Math.max(this.schedule.nowUs, this.busyUntilUs[link] as number);
    const endUs = startUs + Math.ceil((bytes / bytesPerMs) * US_PER_MS);
    this.busyUntilUs[link] = endUs;
    return endUs - this.schedule.nowUs;
  }

  private lose(from: NodeIndex, to: NodeIndex, message: unknown, reason: 'loss' | 'partition'): void {
    this.lost += 1;
    if (reason === 'partition') this.affected.partition += 1;
    this.onSend?.(from, to, message, undefined, reason, false);
  }

  private updateThresholds(withOptions: boolean): void {
    const { options, linkFaults } = this;
    const baseline = withOptions
      ? [options.lossProbability, options.duplicationProbability, options.reorderingProbability]
      : [0, 0, 0];
    const combine = (base: number, probabilityOf: (fault: LinkFault) => number): number =>
      1 - linkFaults.reduce((none, fault) => none * (1 - probabilityOf(fault)), 1 - base);
    this.lossThreshold = combine(baseline[0] ?? 0, (fault) => fault.lossProbability) * TWO_TO_32;
    this.duplicationThreshold = combine(baseline[1] ?? 0, (fault) => fault.duplicationProbability) * TWO_TO_32;
    this.reorderingThreshold = combine(baseline[2] ?? 0, (fault) => fault.reorderingProbability) * TWO_TO_32;
    this.reorderingUs = Math.max(options.reorderingMs, ...linkFaults.map((fault) => fault.delayMs)) * US_PER_MS;
    this.isUnreliable = this.lossThreshold + this.duplicationThreshold + this.reorderingThreshold > 0;
  }

  private delayRngOf(link: number): Prng {
    const existing = this.delayRngs[link];
    if (existing !== undefined) return existing;
    const stream = streamOf(this.seed, 'link', link);
    this.delayRngs[link] = stream;
    return stream;
  }

  private faultRngOf(link: number): Prng {
    const existing = this.faultRngs[link];
    if (existing !== undefined) return existing;
    const stream = streamOf(this.seed, 'loss', link);
    this.faultRngs[link] = stream;
    return stream;
  }
}
