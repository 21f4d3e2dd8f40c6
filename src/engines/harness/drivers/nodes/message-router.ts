/** Applies the simulator's message rules and patterns to the messages of real nodes. */

import { invariant } from '../../../../kernel/invariant.ts';
import type { Envelope, SentMessage } from '../../message.ts';
import type { Interceptor } from '../../network.ts';
import type { LiveRun } from '../real-time/live-run.ts';
import type { MessageControl } from '../real-time/real-time-driver.ts';
import { FaultyNetwork } from '../simulated/faulty-network.ts';
import { type Packet, type PacketObserver, TO_CLIENT, TO_SERVICE } from '../simulated/packet.ts';

const SAMPLES_PER_TYPE_MAX = 500;
const SAMPLES_MAX = 20_000;

export class MessageRouter implements Interceptor, MessageControl {
  readonly rules: FaultyNetwork;
  readonly observers = new Set<PacketObserver>();
  readonly samples: SentMessage[] = [];
  /** Each sees a message when it reaches its receiver. */
  readonly deliveryObservers = new Set<PacketObserver>();
  private readonly sampled = new Map<string, number>();
  private readonly deliveries = new WeakMap<Packet, (crossesPartitions: boolean) => boolean>();
  /** The message that the rules are examining. Any other delivery is a release or a late copy. */
  private arriving: Packet | undefined;

  constructor({ plan, services: { programs }, rng }: LiveRun) {
    const host = {
      get nowUs(): number {
        return 1_000 * programs.nowMs();
      },
      transmit: (): never => invariant(false, 'the network of real nodes transmits the messages') as never,
      after: (delayUs: number, callback: () => void): void => void programs.after(delayUs / 1_000, callback),
      deliver: (packet: Packet): void => {
        if (this.deliveries.get(packet)?.(packet !== this.arriving) !== true) return;
        for (const observer of this.deliveryObservers) observer(packet);
      },
    };
    this.rules = new FaultyNetwork(host, plan.nodes.length, plan.latency, rng.fork('rules'));
  }

  sent(message: Envelope, from: number, to: number | 'client' | 'service'): void {
    const packet = packetOf(message, from, to === 'client' ? TO_CLIENT : to === 'service' ? TO_SERVICE : to);
    const kind = `${packet.to >= 0 && packet.to !== from} ${packet.type}`;
    const count = this.sampled.get(kind) ?? 0;
    if (count < SAMPLES_PER_TYPE_MAX && this.samples.length < SAMPLES_MAX) {
      this.sampled.set(kind, count + 1);
      this.samples.push({ src: message.src, dest: message.dest, type: packet.type, text: message.text });
    }
    for (const observer of this.observers) observer(packet);
  }

  arrive(message: Envelope, from: number, to: number, deliver: (crossesPartitions: boolean) => boolean): void {
    const packet = packetOf(message, from, to);
    this.deliveries.set(packet, deliver);
    this.arriving = packet;
    this.rules.arrive(packet);
    this.arriving = undefined;
  }
}

function packetOf({ dest, body, text }: Envelope, from: number, to: number): Packet {
  return { from, to, dest, type: body.type, body, text, context: undefined, traced: undefined };
}
