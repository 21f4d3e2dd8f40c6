/**
 * One run of a transaction with a single fault, at one point of its failure-free course.
 *
 * Messages arrive in the order in which they were sent. A crash loses the messages from and to the node that are still
 * in flight; the node stays down for longer than any timeout, then restarts from its disk. Time passes in rounds, in
 * which every armed timer fires once.
 */
import { defined } from '../../../kernel/defined.ts';
import type { NodeIndex } from '../../../kernel/units.ts';
import type { NodeState } from '../../protocols/protocol.ts';
import { createScriptedCluster, type InFlight, type ScriptedCluster } from '../../protocols/scripted-cluster.ts';
import { type AnySubject, coordinatorOf, type Ending } from './subject.ts';

export interface Fault {
  readonly kind: 'refusal' | 'crash' | 'partition' | 'loss' | 'duplicate' | 'delay';
  /** The node that crashes or is cut off. */
  readonly node?: NodeIndex;
  /** Number of messages delivered before the fault. */
  readonly after: number;
  /** Index of the participant that refuses its part; absent if none does. */
  readonly refusedBy?: NodeIndex;
}

export interface FaultRun {
  /** Undefined if it is still open long after the repair. */
  readonly ending: Ending | undefined;
  /** Name of the protocol's property that was broken first. */
  readonly broken?: string;
  /** Participants that are up and still in doubt when an outage ends. */
  readonly inDoubt: readonly NodeIndex[];
  /** From the fault until the transaction is over. */
  readonly openMs: number;
}

/** Longer than any timeout of the protocols, which is at most 7 rounds. */
const OUTAGE_ROUNDS = 12;
const ROUNDS_MAX = 40;

export function outageMs({ retryMs }: AnySubject): number {
  return OUTAGE_ROUNDS * retryMs;
}

/** The messages of a run without faults, in which `refusedBy` refuses its part. */
export function messagesOf(subject: AnySubject, refusedBy?: NodeIndex): InFlight<unknown>[] {
  const cluster = begin(subject, refusedBy);
  const messages: InFlight<unknown>[] = [];
  for (let next = cluster.inFlight[0]; next !== undefined; next = cluster.inFlight[0]) {
    messages.push(next);
    cluster.deliver(next.from, next.to);
  }
  return messages;
}

export function runFault(subject: AnySubject, fault: Fault): FaultRun {
  const cluster = begin(subject, fault.refusedBy);
  const watch = new Watch(subject, cluster);
  for (let arrived = 0; arrived < fault.after; arrived++) deliverNext(cluster);
  const [next] = cluster.inFlight;
  switch (fault.kind) {
    case 'refusal':
      break;
    case 'crash':
    case 'partition':
      outage(cluster, watch, fault.kind, fault.node ?? coordinatorOf(subject));
      break;
    case 'loss':
      if (next !== undefined) cluster.drop(next.from, next.to);
      break;
    case 'duplicate':
      deliverNext(cluster);
      if (next !== undefined) cluster.hand(next.from, next.to, next.message);
      break;
    case 'delay':
      if (next !== undefined) cluster.drop(next.from, next.to);
  }
  watch.untilOver();
  // The copy, or the message itself, arrives after the end of the transaction.
  if (next !== undefined && (fault.kind === 'duplicate' || fault.kind === 'delay')) {
    cluster.hand(next.from, next.to, next.message);
    watch.untilOver();
  }
  return watch.result();
}

type Cluster = ScriptedCluster<NodeState<unknown>, unknown>;

function begin(subject: AnySubject, refusedBy: NodeIndex | undefined): Cluster {
  const { protocol, config, command } = subject;
  const coordinator = coordinatorOf(subject);
  const cluster = createScriptedCluster({ protocol, config, nodeCount: coordinator + 1 });
  cluster.request(coordinator, 1, 1, { kind: command, key: 0, value: refusedBy === undefined ? 0 : refusedBy + 1 });
  return cluster;
}

function deliverNext(cluster: Cluster): void {
  const [next] = cluster.inFlight;
  if (next !== undefined) cluster.deliver(next.from, next.to);
}

function outage(cluster: Cluster, watch: Watch, kind: 'crash' | 'partition', node: NodeIndex): void {
  const others = cluster.states.flatMap((_, each) => (each === node ? [] : [each]));
  for (const other of others) {
    while (cluster.drop(node, other) || cluster.drop(other, node));
  }
  if (kind === 'crash') cluster.crash(node);
  else cluster.partition([node], others);
  for (let round = 0; round < OUTAGE_ROUNDS; round++) watch.pass();
  watch.noteDoubt();
  if (kind === 'crash') cluster.restart(node);
  else cluster.heal();
}

/** Lets time pass and records what happens. */
class Watch {
  private readonly subject: AnySubject;
  private readonly cluster: Cluster;
  private broken: string | undefined;
  private inDoubt: readonly NodeIndex[] = [];
  private openRounds = 0;

  constructor(subject: AnySubject, cluster: Cluster) {
    this.subject = subject;
    this.cluster = cluster;
  }

  /** One round: messages in flight arrive, then the timers fire. */
  pass(): void {
    const { cluster } = this;
    cluster.settle();
    this.judge();
    if (this.ending() === undefined) this.openRounds++;
    for (const [node, timers] of cluster.timers.entries()) {
      for (const timer of [...timers]) cluster.fire(node, timer);
    }
  }

  untilOver(): void {
    this.cluster.settle();
    for (let round = 0; round < ROUNDS_MAX && !this.isQuiet(); round++) this.pass();
    this.cluster.settle();
    this.judge();
  }

  noteDoubt(): void {
    const { states, up } = this.cluster;
    this.inDoubt = states.flatMap((state, node) => (up[node] === true && this.subject.isInDoubt(state) ? [node] : []));
  }

  result(): FaultRun {
    const { broken, inDoubt, openRounds, subject } = this;
    return { ending: this.ending(), inDoubt, openMs: openRounds * subject.retryMs, ...defined({ broken }) };
  }

  private ending(): Ending | undefined {
    return this.subject.outcome(this.cluster);
  }

  private isQuiet(): boolean {
    const { timers, inFlight } = this.cluster;
    return inFlight.length === 0 && timers.every(({ size }) => size === 0);
  }

  private judge(): void {
    const { subject, cluster } = this;
    this.broken ??= subject.protocol
      .properties(subject.config)
      .find((property) => property.kind === 'always' && property.holds?.(cluster) !== undefined)?.name;
  }
}
