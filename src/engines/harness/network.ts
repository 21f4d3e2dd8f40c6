/**
 * The network between the nodes: delays, loses and repeats their messages as asked, and follows who can know of what.
 *
 * Each link has random numbers of its own, so one more message on one link changes nothing on the others. Clients are on
 * no link: they reach every node at once.
 */
import type { Prng } from '../../kernel/prng.ts';
import type { Programs } from '../../kernel/programs.ts';
import { parseExact, stringifyExact } from './exact-json.ts';
import { Knowledge, type Known, NODES_TRACKED_MAX } from './knowledge.ts';
import { Leadership } from './leadership.ts';
import type { Envelope, Message } from './message.ts';
import { createServices, type Service } from './services.ts';

export const LATENCY_DISTRIBUTIONS = ['constant', 'uniform', 'exponential'] as const;

export interface Latency {
  readonly meanMs: number;
  readonly distribution: (typeof LATENCY_DISTRIBUTIONS)[number];
}

export function drawLatencyMs({ meanMs, distribution }: Latency, random: Prng): number {
  if (meanMs === 0 || distribution === 'constant') return meanMs;
  const draw = random.nextFloat();
  return distribution === 'uniform' ? 2 * meanMs * draw : -meanMs * Math.log(1 - draw);
}

const REPEATED_AFTER_MS = 500;

/** What a fault does to messages between nodes while it lasts. */
export interface Disturbance {
  readonly concerns: (from: number, to: number, isOfLeader: boolean) => boolean;
  readonly lossProbability: number;
  readonly duplicateProbability: number;
  readonly delayMs: number;
  /** Messages that it lost, repeated or delayed. */
  struck: number;
}

export interface NetworkOptions {
  readonly nodes: readonly string[];
  readonly latency: Latency;
  readonly random: Prng;
  readonly programs: Programs;
  /** Whether to keep track of who can know of what, which takes time. */
  readonly isFollowed: boolean;
  readonly toNode: (node: number, text: string) => void;
  readonly toClient: (message: Envelope, node: number) => void;
}

export class Network {
  /** Messages between nodes, and between nodes and services. */
  messages = 0;
  /** Messages from one node to another: the only ones that faults can hit. */
  peerMessages = 0;
  readonly knowledge: Knowledge | undefined;
  readonly leadership = new Leadership();
  private readonly disturbances = new Set<Disturbance>();
  private readonly numbers: ReadonlyMap<string, number>;
  private readonly services: ReadonlyMap<string, Service>;
  private readonly links = new Map<string, Prng>();
  private readonly options: NetworkOptions;

  constructor(options: NetworkOptions) {
    this.options = options;
    this.numbers = new Map(options.nodes.map((name, index) => [name, index]));
    this.services = createServices(options.random.fork('services'));
    const { isFollowed, nodes } = options;
    this.knowledge = isFollowed && nodes.length <= NODES_TRACKED_MAX ? new Knowledge(nodes.length) : undefined;
  }

  /** Returns what ends it. */
  disturb(disturbance: Disturbance): () => void {
    this.disturbances.add(disturbance);
    return () => this.disturbances.delete(disturbance);
  }

  /** Takes a message from a node; false if there is nobody of that name. */
  send(message: Envelope, from: number): boolean {
    const { dest, src } = message;
    const to = this.numbers.get(dest);
    const service = this.services.get(dest);
    if (to === undefined && service === undefined) {
      if (!dest.startsWith('c')) return false;
      this.options.toClient(message, from);
      return true;
    }
    this.messages += 1;
    if (to !== undefined && to !== from) this.peerMessages += 1;
    const known = this.knowledge?.of(from);
    if (to !== undefined) this.carry(message, from, to, known);
    else if (service !== undefined) {
      const random = this.link(src, dest);
      this.after(this.latencyMs(random), () => this.serve(service, message, from, known));
    }
    return true;
  }

  private carry(message: Envelope, from: number, to: number, known: Known | undefined): void {
    const random = this.link(message.src, message.dest);
    let delayMs = from === to ? 0 : this.latencyMs(random);
    let copies = 1;
    const isOfLeader = this.leadership.sent(message.body.type, from, this.disturbances.size === 0);
    for (const each of this.disturbances) {
      if (from === to || !each.concerns(from, to, isOfLeader)) continue;
      const isLost =
        each.lossProbability === 1 || (each.lossProbability > 0 && random.nextFloat() < each.lossProbability);
      const isRepeated = each.duplicateProbability > 0 && random.nextFloat() < each.duplicateProbability;
      if (isLost || isRepeated || each.delayMs > 0) each.struck += 1;
      if (isLost) copies = 0;
      else if (isRepeated) copies += 1;
      if (each.delayMs > 0) delayMs += -each.delayMs * Math.log(1 - random.nextFloat());
    }
    for (let copy = 0; copy < copies; copy++) {
      // Half of the repetitions come late, as when a sender that heard nothing sends again.
      if (copy > 0 && random.nextFloat() < 0.5) delayMs += -REPEATED_AFTER_MS * Math.log(1 - random.nextFloat());
      this.after(delayMs, () => {
        if (known !== undefined) this.knowledge?.learns(to, known);
        this.options.toNode(to, message.text);
      });
    }
  }

  private serve(service: Service, request: Envelope, caller: number, known: Known | undefined): void {
    // A service returns values as they were written, so it needs numbers that are neither rounded nor quoted.
    const { body: exact } = parseExact(request.text) as Message;
    const answer = service({ ...exact, type: request.body.type }, request.src);
    const { msg_id: replyTo } = exact;
    this.messages += 1;
    this.after(this.latencyMs(this.link(request.dest, request.src)), () => {
      if (known !== undefined) this.knowledge?.learns(caller, this.knowledge.throughService(known));
      const body = replyTo === undefined ? answer : { ...answer, in_reply_to: replyTo };
      this.options.toNode(caller, stringifyExact({ src: request.dest, dest: request.src, body }));
    });
  }

  private after(delayMs: number, act: () => void): void {
    if (delayMs <= 0) act();
    else this.options.programs.after(delayMs, act);
  }

  private latencyMs(random: Prng): number {
    return drawLatencyMs(this.options.latency, random);
  }

  private link(from: string, to: string): Prng {
    const name = `${from} to ${to}`;
    const known = this.links.get(name);
    if (known !== undefined) return known;
    const created = this.options.random.fork(name);
    this.links.set(name, created);
    return created;
  }
}
