/**
 * The nodes under test: starts them, passes their messages on, and notes what none of them should do.
 */
import type { Programs, RunningProgram } from '../../kernel/programs.ts';
import { type Answer, type Cluster, Journal, NodeNotReady } from './cluster.ts';
import { type Body, type Envelope, envelope, readMessage } from './message.ts';
import { type Disturbance, Network, type NetworkOptions } from './network.ts';

const QUOTED_LENGTH_MAX = 200;
const LATE_MS = 100;
const WOKEN_MS_MAX = 20;
/** Interpreters and virtual machines that start all at once share the processors. */
const FIRST_ANSWER_MAX_MS = 20_000;

interface Pending {
  readonly askedMs: number;
  readonly answered: (answer: Answer) => void;
}

export interface NodeGroupOptions extends Pick<NetworkOptions, 'latency' | 'random' | 'isFollowed'> {
  readonly programs: Programs;
  readonly command: readonly string[];
  readonly names: readonly string[];
}

export class NodeGroup implements Cluster {
  readonly journal: Journal;
  readonly isReadyOnceStarted = true;
  lastAcknowledged: number | undefined;
  private readonly network: Network;
  /** What nodes keep there stays when they are killed, and no other trial sees it. */
  private readonly disk: string;
  private readonly running: (RunningProgram | undefined)[];
  private readonly pending = new Map<number, Pending>();
  /** Lines for nodes that have printed nothing yet: until they have read `init`, they do not know their names. */
  private readonly unready: (string[] | undefined)[] = [];
  /** When each node last got a line, how long it had got none before, and when it last printed one. */
  private readonly lastRead: number[] = [];
  private readonly silenceMs: number[] = [];
  private readonly lastPrinted: number[] = [];
  private readonly options: NodeGroupOptions;
  private lastRequest = 0;
  private isClosed = false;

  constructor(options: NodeGroupOptions) {
    const { names, programs, latency, random, isFollowed } = options;
    this.options = options;
    this.journal = new Journal(programs);
    this.disk = programs.folder('nodes');
    this.running = names.map(() => undefined);
    this.network = new Network({
      nodes: names,
      latency,
      random,
      programs,
      isFollowed,
      toNode: (node, text) => this.write(node, text),
      toClient: (message, node) => this.settle(message, node),
    });
  }

  get messages(): number {
    return this.network.messages;
  }

  get peerTraffic(): number {
    return this.network.peerMessages;
  }

  struckBy({ struck }: Disturbance): number {
    return struck;
  }

  disturb(disturbance: Disturbance): () => void {
    return this.network.disturb(disturbance);
  }

  leads(): number | undefined {
    return this.network.leadership.leader ?? this.lastAcknowledged;
  }

  /** Starts all nodes; rejects with the reason if one does not answer to `init`. */
  async start(): Promise<void> {
    await Promise.all(this.options.names.map((_, node) => this.startNode(node)));
  }

  async startNode(node: number): Promise<void> {
    const { programs, command, names } = this.options;
    let ended: (how: string) => void = () => {};
    const end = new Promise<string>((resolve) => {
      ended = resolve;
    });
    const program: RunningProgram = programs.start(
      command,
      {
        line: (text) => this.running[node] === program && this.receive(node, text),
        log: (text) => this.journal.keep(node, text),
        ended: (how) => {
          ended(how);
          if (this.running[node] !== program || this.isClosed) return;
          this.running[node] = undefined;
          this.journal.note('node-ended', node, how);
        },
      },
      this.disk,
    );
    this.running[node] = program;
    this.unready[node] = undefined;
    const init: Body = { type: 'init', node_id: names[node] ?? '', node_ids: names };
    const answer = new Promise<undefined>((resolve) => {
      this.request('c0', node, init, () => resolve(undefined));
    });
    this.unready[node] = [];
    let cancel = (): void => {};
    const late = new Promise<string>((resolve) => {
      const text = `it did not answer "init" within ${FIRST_ANSWER_MAX_MS / 1_000} s: it keeps its output in a buffer, hangs, or starts slowly`;
      // No program starts faster because its clock does.
      cancel = programs.after(FIRST_ANSWER_MAX_MS * programs.clockSpeed, () => resolve(text));
    });
    const problem = await Promise.race([answer, end, late]);
    cancel();
    if (problem !== undefined && this.running[node] === program) this.journal.note('not-ready', node, problem);
    if (problem !== undefined) throw new NodeNotReady(node, problem);
  }

  request(client: string, node: number, body: Body, answered: (answer: Answer) => void): void {
    this.lastRequest += 1;
    const number = this.lastRequest;
    this.pending.set(number, { answered, askedMs: this.options.programs.nowMs() });
    this.network.knowledge?.requested(number, node);
    const { text } = envelope({
      src: client,
      dest: this.options.names[node] ?? '',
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

  isRunning(node: number): boolean {
    return this.running[node] !== undefined;
  }

  close(): void {
    this.isClosed = true;
    for (const program of this.running) program?.kill();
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
    const kept = this.unready[node] ?? [];
    this.unready[node] = undefined;
    const message = readMessage(text);
    if (typeof message !== 'string') this.noteLateAnswer(node, message);
    this.lastPrinted[node] = this.options.programs.nowMs();
    if (typeof message === 'string') {
      this.journal.note('not-json', node, `it printed a line that ${message}: ${text.slice(0, QUOTED_LENGTH_MAX)}`);
    } else if (!this.network.send(message, node)) {
      this.journal.note('unknown-receiver', node, `it sent a message to ${message.dest.slice(0, QUOTED_LENGTH_MAX)}`);
    }
    for (const line of kept) this.write(node, line);
  }

  /**
   * A program that asks the system whether there is input, and then reads a line from a buffer, leaves the other lines
   * of the buffer there until more input comes. It prints nothing meanwhile, and answers as soon as it is woken. Where
   * input never stops for long, it may just as well have waited for the processor.
   */
  private noteLateAnswer(node: number, { body }: Envelope): void {
    const askedMs = this.pending.get(body.in_reply_to ?? 0)?.askedMs;
    const readMs = this.lastRead[node] ?? 0;
    if (askedMs === undefined || readMs - askedMs < LATE_MS || (this.lastPrinted[node] ?? 0) > askedMs) return;
    if ((this.silenceMs[node] ?? 0) < LATE_MS || this.options.programs.nowMs() - readMs > WOKEN_MS_MAX) return;
    const waitedMs = Math.round(readMs - askedMs);
    this.journal.note('answers-late', node, `it answered only when the next message came, ${waitedMs} ms later`);
  }

  private settle(message: Envelope, node: number): void {
    const { in_reply_to: request } = message.body;
    if (request === undefined) return;
    const pending = this.pending.get(request);
    if (pending === undefined) return;
    this.pending.delete(request);
    const knownBy = this.network.knowledge?.answered(request, node);
    pending.answered({ body: message.body, node, knownBy });
  }
}
