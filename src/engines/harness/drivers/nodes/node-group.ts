/** Runs Maelstrom nodes: starts them, routes their messages and records their protocol errors. */
import { fail, renderReceived } from '../../../../kernel/failure.ts';
import { invariant, itemAt } from '../../../../kernel/invariant.ts';
import type { Programs, RunningProgram } from '../../../../kernel/programs.ts';
import { type Cluster, Journal, NodeNotReady, type NodeResponse } from '../../cluster.ts';
import { type DeployedCluster, deployedNode, initFields, SHUTDOWN_MS } from '../../deployment.ts';
import { type Body, type Envelope, envelope, readMessage } from '../../message.ts';
import { type Interceptor, Network, type NetworkFault, type NetworkOptions } from '../../network.ts';

const QUOTED_LENGTH_MAX = 200;
const LATE_MS = 100;
const WAKEUP_MS_MAX = 20;
/** Generous, because interpreters and virtual machines that start together compete for the CPU. */
const INIT_TIMEOUT_MS = 20_000;

interface Pending {
  readonly sentMs: number;
  readonly onResponse: (response: NodeResponse) => void;
}

export interface NodeGroupOptions extends Pick<NetworkOptions, 'latency' | 'rng' | 'isTraced' | 'keepsReadersStale'> {
  readonly programs: Programs;
  readonly command: readonly string[];
  readonly names: readonly string[];
  readonly roles?: DeployedCluster['roles'];
  readonly deployment?: DeployedCluster['deployment'];
}

export class NodeGroup implements Cluster {
  readonly journal: Journal;
  lastAcknowledged: number | undefined;
  private readonly network: Network;
  /** The nodes' data directory. It survives a kill and is private to this run. */
  private readonly disk: string;
  private readonly running: (RunningProgram | undefined)[];
  private readonly pending = new Map<number, Pending>();
  /** Buffered input for nodes that have printed nothing yet, because a node has no id until it has read `init`. */
  private readonly unready: (string[] | undefined)[] = [];
  /** Per node: the time of its last input, the idle time before that input, and the time of its last output. */
  private readonly lastRead: number[] = [];
  private readonly silenceMs: number[] = [];
  private readonly lastPrinted: number[] = [];
  private readonly options: NodeGroupOptions;
  private readonly members: DeployedCluster;
  private readonly started = new Set<number>();
  private readonly upgraded = new Set<number>();
  /** The commands that have responded to `init`. */
  private readonly responsive = new Set<readonly string[]>();
  /** For each program that was asked to shut down, the callback for its exit. */
  private readonly stopping = new Map<RunningProgram, () => void>();
  private lastRequest = 0;
  private isClosed = false;

  constructor(options: NodeGroupOptions) {
    const { names, programs, latency, rng, isTraced, keepsReadersStale } = options;
    this.options = options;
    this.members = { nodes: names, roles: options.roles, deployment: options.deployment };
    this.journal = new Journal(programs);
    this.disk = programs.folder('nodes');
    this.running = names.map(() => undefined);
    this.network = new Network({
      ...this.members,
      latency,
      rng,
      programs,
      isTraced,
      keepsReadersStale,
      toNode: (node, text) => this.write(node, text),
      toClient: (message, node) => this.handleResponse(message, node),
    });
  }

  get messages(): number {
    return this.network.messages;
  }

  get peerTraffic(): number {
    return this.network.peerMessages;
  }

  get talkers(): number[] {
    return [...this.network.talkers];
  }

  affectedBy({ affected }: NetworkFault): number {
    return affected;
  }

  inject(networkFault: NetworkFault): () => void {
    return this.network.inject(networkFault);
  }

  intercept(interceptor: Interceptor): void {
    this.network.interceptor = interceptor;
  }

  currentLeader(): number | undefined {
    return this.network.leadership.leader ?? this.lastAcknowledged;
  }

  /** Starts all nodes except spare ones. Rejects if a node does not respond to `init`. */
  async start(): Promise<void> {
    this.requireCommands();
    const nodes = [...this.options.names.keys()].filter((node) => !this.isSpare(node));
    await Promise.all(nodes.map((node) => this.startNode(node)));
  }

  async startNode(node: number): Promise<void> {
    const { programs, deployment } = this.options;
    if (this.isRunning(node) || this.isClosed) return;
    this.started.add(node);
    let ended: (reason: string) => void = () => {};
    const end = new Promise<string>((resolve) => {
      ended = resolve;
    });
    const command = this.commandOf(node);
    const program: RunningProgram = programs.start(
      command,
      {
        line: (text) => this.running[node] === program && this.receive(node, text),
        log: (text) => this.journal.appendLog(node, text),
        ended: (reason) => {
          ended(reason);
          if (this.running[node] !== program || this.isClosed) return;
          this.running[node] = undefined;
          if (!this.responsive.has(command)) this.journal.recordEarlyExit(renderReceived(command[0]), node, reason);
          const onStopped = this.stopping.get(program);
          if (onStopped === undefined) this.journal.recordError('node-ended', node, reason);
          else onStopped();
        },
      },
      this.disk,
      undefined,
      deployment && { directory: deployment.directory },
    );
    this.running[node] = program;
    this.unready[node] = undefined;
    const init: Body = { type: 'init', ...initFields(this.members, node) };
    const response = new Promise<undefined>((resolve) => {
      this.request('c0', node, init, () => {
        this.responsive.add(command);
        resolve(undefined);
      });
    });
    this.unready[node] = [];
    let cancel = (): void => {};
    const timeout = new Promise<string>((resolve) => {
      const text = `did not respond to "init" within ${INIT_TIMEOUT_MS / 1_000} s; it may buffer its output, hang or start slowly`;
      // A faster clock does not speed up process startup.
      cancel = programs.after(INIT_TIMEOUT_MS * programs.clockSpeed, () => resolve(text));
    });
    const problem = await Promise.race([response, end, timeout]);
    cancel();
    if (problem !== undefined && this.running[node] === program) this.journal.recordError('not-ready', node, problem);
    if (problem !== undefined) throw new NodeNotReady(node, problem);
  }

  request(client: string, node: number, body: Body, onResponse: (response: NodeResponse) => void): void {
    this.lastRequest += 1;
    const number = this.lastRequest;
    this.pending.set(number, { onResponse, sentMs: this.options.programs.nowMs() });
    this.network.causality?.requested(number, node);
    const { text } = envelope({
      src: client,
      dest: itemAt(this.options.names, node),
      body: { ...body, msg_id: number },
    });
    this.write(node, text);
  }

  pause(node: number): void {
    this.running[node]?.pause();
  }

  resume(node: number): void {
    this.running[node]?.resume();
  }

  kill(node: number): void {
    const program = this.running[node];
    this.running[node] = undefined;
    program?.kill();
  }

  /** Sends SIGTERM, and kills the node if it does not exit in time. */
  async stop(node: number): Promise<void> {
    const program = this.running[node];
    if (program === undefined) return;
    await new Promise<void>((resolve) => {
      const cancel = this.options.programs.after(SHUTDOWN_MS, resolve);
      this.stopping.set(program, () => {
        cancel();
        resolve();
      });
      program.resume();
      program.kill('SIGTERM');
    });
    this.stopping.delete(program);
    if (this.running[node] === program) this.kill(node);
  }

  /** Makes the node's next start use its upgrade command. */
  markUpgraded(node: number): void {
    this.upgraded.add(node);
  }

  canUpgrade(node: number): boolean {
    return deployedNode(this.members, node).upgrade !== undefined && !this.upgraded.has(node) && !this.isSpare(node);
  }

  isSpare(node: number): boolean {
    return deployedNode(this.members, node).isSpare && !this.started.has(node);
  }

  isRunning(node: number): boolean {
    return this.running[node] !== undefined;
  }

  close(): void {
    this.isClosed = true;
    for (const program of this.running) program?.kill();
  }

  private commandOf(node: number): readonly string[] {
    const { command, deployment } = this.options;
    const { program, upgrade = program } = deployedNode(this.members, node);
    return deployment === undefined
      ? command
      : itemAt(deployment.commands, this.upgraded.has(node) ? upgrade : program);
  }

  /** The command of an upgrade or of a spare node would otherwise fail only in the middle of the run. */
  private requireCommands(): void {
    const { programs, deployment } = this.options;
    const isMissing = ([name = '']: readonly string[]): boolean =>
      programs.servers?.isInstalled(name, { directory: deployment?.directory }) === false;
    const [missing] = deployment?.commands.find(isMissing) ?? [];
    if (missing === undefined) return;
    fail('program/not_started', {
      message: 'a program of the test file does not exist, is not executable or is not allowed',
      path: 'field roles',
      received: renderReceived(missing),
      expected: 'an executable file, relative to the test file',
      nextStep: 'Check the path, and run chmod +x or name the interpreter: program: [node, shard.mjs]',
    });
  }

  private write(node: number, text: string): void {
    const unready = this.unready[node];
    if (unready !== undefined) {
      unready.push(text);
      return;
    }
    const nowMs = this.options.programs.nowMs();
    this.silenceMs[node] = nowMs - (this.lastRead[node] ?? nowMs);
    this.lastRead[node] = nowMs;
    this.running[node]?.write(text);
  }

  private receive(node: number, text: string): void {
    if (text.trim() === '') return;
    const buffered = this.unready[node] ?? [];
    this.unready[node] = undefined;
    const message = readMessage(text);
    if (typeof message !== 'string') this.detectLateResponse(node, message);
    this.lastPrinted[node] = this.options.programs.nowMs();
    if (typeof message === 'string') {
      this.journal.recordError('not-json', node, `printed a line that ${message}: ${text.slice(0, QUOTED_LENGTH_MAX)}`);
    } else if (!this.network.send(message, node)) {
      this.journal.recordError(
        'unknown-receiver',
        node,
        `sent a message to the unknown node ${message.dest.slice(0, QUOTED_LENGTH_MAX)}`,
      );
    }
    for (const line of buffered) this.write(node, line);
  }

  /**
   * Detects a buffering bug: a program that polls stdin and then reads one line through a buffer leaves the other lines
   * unread until more input arrives. It is silent meanwhile and responds immediately after the next input. Without a
   * long gap in the input, CPU starvation would look the same, so nothing is reported.
   */
  private detectLateResponse(node: number, { body }: Envelope): void {
    const sentMs = this.pending.get(body.in_reply_to ?? 0)?.sentMs;
    const readMs = this.lastRead[node] ?? 0;
    if (sentMs === undefined || readMs - sentMs < LATE_MS || (this.lastPrinted[node] ?? 0) > sentMs) return;
    if ((this.silenceMs[node] ?? 0) < LATE_MS || this.options.programs.nowMs() - readMs > WAKEUP_MS_MAX) return;
    const waitedMs = Math.round(readMs - sentMs);
    this.journal.recordError(
      'answers-late',
      node,
      `responded only when the next message arrived, ${waitedMs} ms later`,
    );
  }

  private handleResponse(message: Envelope, node: number): void {
    const { in_reply_to: request } = message.body;
    if (request === undefined) return;
    const pending = this.pending.get(request);
    if (pending === undefined) return;
    this.pending.delete(request);
    const reachedNodes = this.network.causality?.complete(request, node);
    pending.onResponse({ body: message.body, node, reachedNodes });
  }
}

export function nodeGroupOf({ cluster }: { readonly cluster: Cluster }): NodeGroup {
  invariant(cluster instanceof NodeGroup, 'the run has Maelstrom nodes');
  return cluster;
}
