/**
 * The simulated network between the nodes. It delays, drops and duplicates messages, and tracks causality.
 *
 * Each link has its own random stream, so an extra message on one link does not affect the others. Clients reach every
 * node directly, without latency or faults.
 */
import type { Prng } from '../../kernel/prng.ts';
import type { Programs } from '../../kernel/programs.ts';
import { type CausalContext, CausalityTracker, NODES_TRACKED_MAX } from './causality.ts';
import { isClientName } from './deployment.ts';
import { Leadership } from './leadership.ts';
import { callService, createServices, type Service } from './maelstrom-services.ts';
import type { Envelope } from './message.ts';
import type { Role } from './roles.ts';

export const LATENCY_DISTRIBUTIONS = ['constant', 'uniform', 'exponential'] as const;

export interface Latency {
  readonly meanMs: number;
  readonly distribution: (typeof LATENCY_DISTRIBUTIONS)[number];
}

export function sampleLatencyMs({ meanMs, distribution }: Latency, rng: Prng): number {
  if (meanMs === 0 || distribution === 'constant') return meanMs;
  const sample = rng.nextFloat();
  return distribution === 'uniform' ? 2 * meanMs * sample : -meanMs * Math.log(1 - sample);
}

const DUPLICATE_DELAY_MS = 500;

/** The effect of an active fault on messages between nodes. */
export interface NetworkFault {
  readonly affects: (from: number, to: number, isLeaderMessage: boolean) => boolean;
  readonly lossProbability: number;
  readonly duplicateProbability: number;
  readonly delayMs: number;
  /** The number of messages that the fault dropped, duplicated or delayed. */
  affected: number;
}

/** Lets a scenario see every message, and decide when one between nodes is delivered. */
export interface Interceptor {
  sent(message: Envelope, from: number, to: number | 'client' | 'service'): void;
  /** `deliver` returns false if a partition dropped the message. */
  arrive(message: Envelope, from: number, to: number, deliver: (crossesPartitions: boolean) => boolean): void;
}

export interface NetworkOptions {
  readonly nodes: readonly string[];
  readonly roles?: readonly Role[] | undefined;
  readonly latency: Latency;
  readonly rng: Prng;
  readonly programs: Programs;
  /** Whether to track causality, which costs time. */
  readonly isTraced: boolean;
  readonly keepsReadersStale?: boolean | undefined;
  readonly toNode: (node: number, text: string) => void;
  readonly toClient: (message: Envelope, node: number) => void;
}

export class Network {
  /** Messages between nodes, and between nodes and services. */
  messages = 0;
  /** Messages from one node to another. Faults affect only these messages. */
  peerMessages = 0;
  readonly causality: CausalityTracker | undefined;
  /** The nodes that have sent a message to a service or another node, or been sent one by another node. */
  readonly talkers = new Set<number>();
  readonly leadership = new Leadership();
  interceptor: Interceptor | undefined;
  private readonly networkFaults = new Set<NetworkFault>();
  private readonly numbers: ReadonlyMap<string, number>;
  private readonly services: ReadonlyMap<string, Service>;
  private readonly links = new Map<string, Prng>();
  private readonly options: NetworkOptions;

  constructor(options: NetworkOptions) {
    this.options = options;
    this.numbers = new Map(options.nodes.map((name, index) => [name, index]));
    this.services = createServices(options.rng.fork('services'), options.keepsReadersStale);
    const { isTraced, nodes } = options;
    this.causality = isTraced && nodes.length <= NODES_TRACKED_MAX ? new CausalityTracker(nodes.length) : undefined;
  }

  /** Injects a network fault and returns a function that heals it. */
  inject(networkFault: NetworkFault): () => void {
    this.networkFaults.add(networkFault);
    return () => this.networkFaults.delete(networkFault);
  }

  /** Routes a message from a node. Returns false if the destination is unknown. */
  send(message: Envelope, from: number): boolean {
    const { dest, src } = message;
    const to = this.numbers.get(dest);
    const service = this.services.get(dest);
    if (to === undefined && service === undefined) {
      if (!isClientName(dest, this.options)) return false;
      this.interceptor?.sent(message, from, 'client');
      this.options.toClient(message, from);
      return true;
    }
    this.interceptor?.sent(message, from, to ?? 'service');
    this.messages += 1;
    if (to !== undefined && to !== from) this.peerMessages += 1;
    if (to !== from) this.talkers.add(from).add(to ?? from);
    const context = this.causality?.of(from);
    if (to !== undefined) this.deliver(message, from, to, context);
    else if (service !== undefined) {
      const rng = this.link(src, dest);
      this.after(this.latencyMs(rng), () => this.serve(service, message, from, context));
    }
    return true;
  }

  private deliver(message: Envelope, from: number, to: number, context: CausalContext | undefined): void {
    const rng = this.link(message.src, message.dest);
    let delayMs = from === to ? 0 : this.latencyMs(rng);
    let copies = 1;
    const isLeaderMessage = this.leadership.sent(message.body.type, from, this.networkFaults.size === 0);
    for (const each of this.networkFaults) {
      if (from === to || !each.affects(from, to, isLeaderMessage)) continue;
      const isLost = each.lossProbability === 1 || (each.lossProbability > 0 && rng.nextFloat() < each.lossProbability);
      const isDuplicated = each.duplicateProbability > 0 && rng.nextFloat() < each.duplicateProbability;
      if (isLost || isDuplicated || each.delayMs > 0) each.affected += 1;
      if (isLost) copies = 0;
      else if (isDuplicated) copies += 1;
      if (each.delayMs > 0) delayMs += -each.delayMs * Math.log(1 - rng.nextFloat());
    }
    for (let copy = 0; copy < copies; copy++) {
      // Half of the duplicates arrive late, like a retransmission after a timeout.
      if (copy > 0 && rng.nextFloat() < 0.5) delayMs += -DUPLICATE_DELAY_MS * Math.log(1 - rng.nextFloat());
      this.after(delayMs, () => this.arrive(message, from, to, context));
    }
  }

  /** In a scenario, a partition also drops the messages in flight. */
  private arrive(message: Envelope, from: number, to: number, context: CausalContext | undefined): void {
    const deliver = (crossesPartitions: boolean): boolean => {
      const partition = crossesPartitions ? undefined : this.partitionOf(from, to);
      if (partition !== undefined) {
        partition.affected += 1;
        return false;
      }
      if (context !== undefined) this.causality?.merge(to, context);
      this.options.toNode(to, message.text);
      return true;
    };
    if (this.interceptor === undefined) deliver(true);
    else this.interceptor.arrive(message, from, to, deliver);
  }

  private partitionOf(from: number, to: number): NetworkFault | undefined {
    return [...this.networkFaults].find((each) => each.lossProbability === 1 && each.affects(from, to, false));
  }

  private serve(service: Service, request: Envelope, caller: number, context: CausalContext | undefined): void {
    const response = callService(service, request);
    this.messages += 1;
    this.after(this.latencyMs(this.link(request.dest, request.src)), () => {
      if (context !== undefined) this.causality?.merge(caller, this.causality.throughService(context));
      this.options.toNode(caller, response);
    });
  }

  private after(delayMs: number, callback: () => void): void {
    if (delayMs <= 0) callback();
    else this.options.programs.after(delayMs, callback);
  }

  private latencyMs(rng: Prng): number {
    return sampleLatencyMs(this.options.latency, rng);
  }

  private link(from: string, to: string): Prng {
    const name = `${from} to ${to}`;
    const existing = this.links.get(name);
    if (existing !== undefined) return existing;
    const created = this.options.rng.fork(name);
    this.links.set(name, created);
    return created;
  }
}
