/** The event loop of one simulated run: it steps the nodes, and routes their messages to nodes, services and clients. */

import { EventQueue } from '../../../../kernel/event-queue.ts';
import { itemAt } from '../../../../kernel/invariant.ts';
import type { Prng } from '../../../../kernel/prng.ts';
import { type Sandbox, SHUTDOWN } from '../../../../kernel/sandbox.ts';
import type { SimulatedDisk } from '../../../../kernel/simulated-disk.ts';
import { type CausalContext, CausalityTracker, NODES_TRACKED_MAX } from '../../causality.ts';
import { Journal, type NodeError, type NodeResponse } from '../../cluster.ts';
import { type DeployedCluster, deployedNode, initFields, isClientName, SHUTDOWN_MS } from '../../deployment.ts';
import { callService, createServices, type Service } from '../../maelstrom-services.ts';
import { type Body, type Envelope, readMessage } from '../../message.ts';
import type { Latency } from '../../network.ts';
import { clientNodes } from '../../roles.ts';
import { FaultyNetwork, type NetworkHost } from './faulty-network.ts';
import { NodeClock } from './node-clock.ts';
import { NodeProcess } from './node-process.ts';
import { type Packet, type PacketObserver, TO_CLIENT, TO_SERVICE } from './packet.ts';
import { setFate, type Trace, type TracedMessage } from './trace.ts';

export interface ClusterOptions {
  readonly plan: DeployedCluster;
  readonly sandbox: Sandbox;
  readonly createDisk: () => SimulatedDisk;
  readonly latency: Latency;
  readonly rng: Prng;
  readonly skewMaxMs: number | undefined;
  readonly tracksCausality: boolean;
  readonly keepsReadersStale?: boolean | undefined;
  /** A request that each node that serves clients receives after `init`, such as the topology. */
  readonly afterInit: Body | undefined;
  readonly trace: Trace | undefined;
  /** Whether real time has run out. */
  readonly isOverdue: () => boolean;
}

/** The reason why a run ended early. */
export type Halt = 'node error' | 'event limit' | 'overdue';

const EVENTS_MAX = 1_000_000;
const EVENTS_PER_CLOCK_CHECK = 256;
const QUOTED_LENGTH_MAX = 200;
const PACKET = 0;
const CALLBACK = 1;

export class SimulatedCluster implements NetworkHost {
  nowUs = 0;
  halt: Halt | undefined;
  /** Messages between nodes, and between nodes and services. */
  messages = 0;
  peerMessages = 0;
  /** The deliveries and timers that have been processed. */
  events = 0;
  /** The total length of the lines that the nodes have printed. */
  outputLength = 0;
  /** The nodes that receive the requests that name no receiver. A spare node is added when it joins. */
  clientNodes: readonly number[];
  readonly names: readonly string[];
  readonly nodes: readonly NodeProcess[];
  readonly network: FaultyNetwork;
  readonly journal = new Journal({ nowMs: () => this.nowUs / 1_000 });
  readonly packetObservers: PacketObserver[] = [];
  readonly logObservers: ((node: number, line: string) => void)[] = [];
  readonly lostLogObservers: ((node: number, line: string) => void)[] = [];
  readonly startObservers: ((node: number) => void)[] = [];
  readonly crashObservers: ((node: number) => void)[] = [];
  private readonly queue = new EventQueue();
  /** Input for nodes that are paused, or that have not yet responded to `init`. */
  private readonly inboxes: (() => void)[][];
  private readonly pending = new Map<unknown, (response: NodeResponse) => void>();
  private readonly indexes: ReadonlyMap<string, number>;
  private readonly causality: CausalityTracker | undefined;
  private readonly processRng: Prng;
  private readonly options: ClusterOptions;
  private services: ReadonlyMap<string, Service> | undefined;
  private lastRequest = 0;

  constructor(options: ClusterOptions) {
    const { plan, sandbox, createDisk, latency, rng, tracksCausality } = options;
    const names = plan.nodes;
    this.options = options;
    this.names = names;
    this.indexes = new Map(names.map((name, index) => [name, index]));
    this.inboxes = names.map(() => []);
    this.network = new FaultyNetwork(this, names.length, latency, rng.fork('network'));
    this.processRng = rng.fork('processes');
    this.causality =
      tracksCausality && names.length <= NODES_TRACKED_MAX ? new CausalityTracker(names.length) : undefined;
    this.nodes = names.map(
      (_, node) =>
        new NodeProcess(
          node,
          deployedNode(plan, node),
          sandbox,
          { disk: createDisk(), clock: new NodeClock(options.skewMaxMs) },
          {
            send: (line) => this.route(node, line),
            log: (line) => this.log(node, line),
            lostLog: (line) => {
              for (const observer of this.lostLogObservers) observer(node, line);
            },
            exited: (reason) => this.handleExit(node, reason),
            hung: (reason) => this.fail('node-hung', node, reason),
          },
        ),
    );
    this.clientNodes = this.withoutSpares(clientNodes(plan));
  }

  /** The nodes that are part of the cluster, whether they are running or not. */
  get members(): number[] {
    return this.withoutSpares([...this.names.keys()]);
  }

  withoutSpares(nodes: readonly number[]): number[] {
    return nodes.filter((node) => !this.processAt(node).isSpare);
  }

  /** Processes events until `isDone` or for `limitUs`, and returns `isDone()`. */
  runUntil(isDone: () => boolean, limitUs: number): boolean {
    const endUs = this.nowUs + limitUs;
    while (!isDone()) {
      if (this.halt !== undefined || !this.runEvent(endUs)) return false;
    }
    return true;
  }

  advance(durationUs: number): void {
    this.runUntil(() => false, durationUs);
  }

  after(delayUs: number, callback: () => void): void {
    this.queue.push(this.nowUs + delayUs, CALLBACK, 0, 0, callback);
  }

  transmit(delayUs: number, packet: Packet): void {
    this.queue.push(this.nowUs + delayUs, PACKET, 0, 0, packet);
  }

  deliver({ to, text, context, traced }: Packet): void {
    this.input(to, text, context, traced);
  }

  /** Starts the node if it is down and not spare, and sends it `init`. */
  start(node: number): void {
    const process = this.processAt(node);
    if (process.isRunning || process.isSpare) return;
    const { plan, afterInit, trace } = this.options;
    trace?.nodeEvent('start', this.nowUs, node, process.isUpgraded ? 'starts with the upgrade command' : 'starts');
    for (const observer of this.startObservers) observer(node);
    process.start(this.processRng.nextUint32());
    if (afterInit !== undefined && this.clientNodes.includes(node)) this.request('c0', node, afterInit, () => {});
    const init = this.requestText('c0', node, { type: 'init', ...initFields(plan, node) }, () => {
      process.isReady = true;
      this.after(0, () => this.drainInbox(node));
    });
    process.step(this.nowUs, init);
  }

  /** Starts a node, even if it is spare. */
  join(node: number): void {
    this.processAt(node).isSpare = false;
    this.clientNodes = this.withoutSpares(clientNodes(this.options.plan));
    this.start(node);
  }

  crash(node: number, isPowerLoss: boolean): void {
    this.endProcess(node, isPowerLoss ? 'loses power' : 'crashes', isPowerLoss ? this.processRng : undefined);
  }

  /** Asks a running node to shut down, and runs the cluster until it has exited or its time is up. */
  stop(node: number): void {
    const process = this.processAt(node);
    this.resume(node);
    if (!process.isRunning) return;
    process.isStopping = true;
    process.step(this.nowUs, SHUTDOWN);
    if (!this.runUntil(() => !process.isStopping, 1_000 * SHUTDOWN_MS) && this.halt === undefined)
      this.endProcess(node, `is killed, because it did not exit within ${SHUTDOWN_MS / 1_000} s`);
  }

  /** Ends the partitions, the message rules except holds, and the disk errors. */
  heal(): void {
    this.network.heal();
    for (const { disk } of this.nodes) disk.inject();
  }

  resume(node: number): void {
    this.processAt(node).isPaused = false;
    this.drainInbox(node);
  }

  /** Clients reach every node directly, without latency or faults. */
  request(client: string, node: number, body: Body, onResponse: (response: NodeResponse) => void): void {
    const text = this.requestText(client, node, body, onResponse);
    this.causality?.requested(this.lastRequest, node);
    const traced = client === 'c0' ? undefined : this.traceMessage(client, itemAt(this.names, node), body.type, text);
    this.input(node, text, undefined, traced, true);
  }

  processAt(node: number): NodeProcess {
    return itemAt(this.nodes, node);
  }

  fail(kind: NodeError['kind'], node: number, text: string): void {
    this.journal.recordError(kind, node, text);
    this.halt ??= 'node error';
  }

  close(): void {
    for (const process of this.nodes) process.stop();
  }

  /** Exiting is a correct response to a disk fault. An operator then repairs the disk and restarts the node. */
  private handleExit(node: number, reason: string): void {
    const process = this.processAt(node);
    if (process.isStopping) this.endProcess(node, `stops (${reason})`);
    else if (!process.hasDiskFault) this.fail('node-ended', node, reason);
    else {
      this.endProcess(node, `exits after a disk fault (${reason}), and its disk is repaired`);
      process.repairDisk();
      this.after(0, () => this.start(node));
    }
  }

  private endProcess(node: number, text: string, powerLoss?: Prng): void {
    this.options.trace?.nodeEvent('crash', this.nowUs, node, text);
    this.processAt(node).crash(powerLoss);
    this.inboxes[node] = [];
    for (const observer of this.crashObservers) observer(node);
  }

  /** Processes the next event, unless it is after `endUs`. At equal times, messages precede timers. */
  private runEvent(endUs: number): boolean {
    const { queue, nodes } = this;
    let atUs = queue.nextTimeUs();
    let waking: NodeProcess | undefined;
    for (const process of nodes) {
      if (process.wakeUs >= atUs) continue;
      atUs = process.wakeUs;
      waking = process;
    }
    // The timers of a resumed node are overdue.
    this.nowUs = Math.max(this.nowUs, Math.min(atUs, endUs));
    if (atUs > endUs) return false;
    this.countEvent();
    if (waking !== undefined) waking.step(this.nowUs);
    else if (queue.pop() && queue.kind === PACKET) this.network.arrive(queue.payload as Packet);
    else (queue.payload as () => void)();
    return true;
  }

  private countEvent(): void {
    this.events += 1;
    if (this.events % EVENTS_PER_CLOCK_CHECK !== 0) return;
    if (this.events > EVENTS_MAX) this.halt ??= 'event limit';
    else if (this.options.isOverdue()) this.halt ??= 'overdue';
  }

  private requestText(client: string, node: number, body: Body, onResponse: (response: NodeResponse) => void): string {
    this.lastRequest += 1;
    this.pending.set(this.lastRequest, onResponse);
    return JSON.stringify({ src: client, dest: this.names[node], body: { ...body, msg_id: this.lastRequest } });
  }

  /** A node may call services and peers while it handles `init`, so only clients wait for `init_ok`. */
  private input(
    node: number,
    text: string,
    context: CausalContext | undefined,
    traced: TracedMessage | undefined,
    isFromClient = false,
  ): void {
    const process = this.processAt(node);
    if (!process.isRunning) setFate(traced, 'receiver down', this.nowUs);
    else if (process.isPaused || !(process.isReady || (process.hasPrinted && !isFromClient)))
      this.inboxes[node]?.push(() => this.input(node, text, context, traced, isFromClient));
    else {
      setFate(traced, 'delivered', this.nowUs);
      if (context !== undefined) this.causality?.merge(node, context);
      process.step(this.nowUs, text);
    }
  }

  private drainInbox(node: number): void {
    const inbox = this.inboxes[node] ?? [];
    this.inboxes[node] = [];
    for (const input of inbox) input();
  }

  private log(node: number, line: string): void {
    if (this.options.trace !== undefined) {
      this.journal.appendLog(node, line);
      this.options.trace.nodeEvent('log', this.nowUs, node, this.journal.log.at(-1)?.text ?? '');
    }
    for (const observer of this.logObservers) observer(node, line);
  }

  private route(from: number, text: string): void {
    const process = this.processAt(from);
    if (!process.hasPrinted) this.after(0, () => this.drainInbox(from));
    process.hasPrinted = true;
    this.outputLength += text.length;
    const message = parseUnchecked(text);
    const to = this.indexes.get(message?.dest ?? '');
    if (message === undefined || to === undefined) {
      this.routeToOthers(from, text);
      return;
    }
    const packet = this.packetOf(from, to, message, text);
    this.messages += 1;
    if (to !== from) this.peerMessages += 1;
    this.network.send(packet);
    for (const observer of this.packetObservers) observer(packet);
  }

  /** Validates and routes a line that is not a message to a node. */
  private routeToOthers(from: number, text: string): void {
    if (text.trim() === '') return;
    const message = readMessage(text);
    if (typeof message === 'string') {
      this.fail('not-json', from, `printed a line that ${message}: ${text.slice(0, QUOTED_LENGTH_MAX)}`);
      return;
    }
    if (isClientName(message.dest, this.options.plan)) {
      this.respond(from, message);
      return;
    }
    this.services ??= createServices(this.options.rng.fork('services'), this.options.keepsReadersStale);
    const service = this.services.get(message.dest);
    if (service !== undefined) this.serve(service, from, message);
    else {
      const dest = message.dest.slice(0, QUOTED_LENGTH_MAX);
      this.fail('unknown-receiver', from, `sent a message to the unknown node ${dest}`);
    }
  }

  private respond(node: number, message: Envelope): void {
    const { body } = message;
    const onResponse = this.pending.get(body.in_reply_to);
    this.pending.delete(body.in_reply_to);
    onResponse?.({ body, node, reachedNodes: this.causality?.complete(body.in_reply_to ?? 0, node) });
    if (message.dest === 'c0') return;
    const packet = this.packetOf(node, TO_CLIENT, message, message.text);
    setFate(packet.traced, 'delivered', this.nowUs);
    for (const observer of this.packetObservers) observer(packet);
  }

  private serve(service: Service, caller: number, request: Envelope): void {
    const packet = this.packetOf(caller, TO_SERVICE, request, request.text);
    this.messages += 2;
    this.after(this.network.latencyUs(), () => {
      setFate(packet.traced, 'delivered', this.nowUs);
      const response = callService(service, request);
      const traced = this.options.trace && this.traceMessage(request.dest, request.src, typeOf(response), response);
      const context = packet.context && this.causality?.throughService(packet.context);
      this.after(this.network.latencyUs(), () => this.input(caller, response, context, traced));
    });
    for (const observer of this.packetObservers) observer(packet);
  }

  private packetOf(from: number, to: number, { dest, body }: Pick<Envelope, 'dest' | 'body'>, text: string): Packet {
    const type = typeof body.type === 'string' ? body.type : '';
    const traced = this.traceMessage(itemAt(this.names, from), dest, type, text);
    return { from, to, dest, type, body, text, context: this.causality?.of(from), traced };
  }

  private traceMessage(src: string, dest: string, type: string, text: string): TracedMessage | undefined {
    return this.options.trace?.message(this.nowUs, src, dest, type, text);
  }
}

/** The fast path for messages between nodes, which are forwarded verbatim and so need no exact numbers. */
function parseUnchecked(text: string): Pick<Envelope, 'dest' | 'body'> | undefined {
  try {
    const message = JSON.parse(text) as Partial<Envelope>;
    const { src, body } = message;
    const isValid = typeof src === 'string' && typeof body === 'object' && body !== null && !Array.isArray(body);
    return isValid ? (message as Envelope) : undefined;
  } catch {
    return undefined;
  }
}

function typeOf(text: string): string {
  return parseUnchecked(text)?.body.type ?? '';
}
