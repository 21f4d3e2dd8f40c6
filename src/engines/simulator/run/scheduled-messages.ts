/** Tracks the messages of a scheduled run. The schedule determines in advance which messages arrive, and when. */
import type { NodeIndex } from '../../../kernel/units.ts';
import type { ScheduledStep } from '../scheduled-step.ts';
import type { Recorder } from './recorder.ts';
import { US_PER_MS } from './schedule.ts';

/** Identifies the `nth` message from one node to another. */
interface MessageId {
  readonly from: NodeIndex;
  readonly to: NodeIndex;
  readonly nth: number;
}

export class ScheduledMessages {
  sent = 0;
  lost = 0;

  /** By link, in order of sending. */
  private readonly messages = new Map<string, unknown[]>();
  private readonly dropped = new Set<string>();
  private readonly arrivalsUs = new Map<string, number[]>();
  private readonly losses = new Set<string>();
  private readonly afterEndUs: number;
  private readonly recorder: Recorder | undefined;

  constructor(steps: readonly ScheduledStep[], recorder: Recorder | undefined) {
    this.recorder = recorder;
    this.afterEndUs = (steps.length + 2) * US_PER_MS;
    for (const [index, step] of steps.entries()) {
      if (step.kind === 'lose') this.losses.add(keyOf(step));
      if (step.kind !== 'deliver') continue;
      const arrivals = this.arrivalsUs.get(keyOf(step)) ?? [];
      this.arrivalsUs.set(keyOf(step), [...arrivals, (index + 1) * US_PER_MS]);
    }
  }

  send(from: NodeIndex, to: NodeIndex, message: unknown): void {
    const key = keyOf({ from, to, nth: this.count(from, to, message) });
    const arrivals = this.arrivalsUs.get(key) ?? (this.losses.has(key) ? [undefined] : [this.afterEndUs]);
    for (const [index, atUs] of arrivals.entries())
      this.recorder?.sent(from, to, message, atUs, atUs === undefined ? 'loss' : undefined, index > 0);
  }

  /** Records a message that is dropped by a partition. */
  sendIntoPartition(from: NodeIndex, to: NodeIndex, message: unknown): void {
    this.lose({ from, to, nth: this.count(from, to, message) });
    this.recorder?.sent(from, to, message, undefined, 'partition', false);
  }

  /** Whether the message was sent and not lost. A delivered message can be delivered again. */
  isInFlight(id: MessageId): boolean {
    const sent = this.messages.get(linkOf(id))?.length ?? 0;
    return id.nth < sent && !this.dropped.has(keyOf(id));
  }

  lose(id: MessageId): void {
    this.lost += 1;
    this.dropped.add(keyOf(id));
  }

  arrive(id: MessageId, isReceived: boolean): unknown {
    this.recorder?.arrived(id.from, id.to, isReceived);
    return this.messages.get(linkOf(id))?.[id.nth];
  }

  private count(from: NodeIndex, to: NodeIndex, message: unknown): number {
    this.sent += 1;
    const link = linkOf({ from, to });
    const sent = this.messages.get(link) ?? [];
    this.messages.set(link, sent);
    return sent.push(message) - 1;
  }
}

function linkOf({ from, to }: Pick<MessageId, 'from' | 'to'>): string {
  return `${from}/${to}`;
}

function keyOf({ from, to, nth }: MessageId): string {
  return `${from}/${to}/${nth}`;
}
