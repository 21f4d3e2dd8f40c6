/** The system under test: either nodes that speak the Maelstrom protocol or the servers of a store. */

import { type Failure, FailureError } from '../../kernel/failure.ts';
import type { Programs } from '../../kernel/programs.ts';
import { launchFailureOf } from './launch-failure.ts';
import type { Body } from './message.ts';
import type { NetworkFault } from './network.ts';

export interface Cluster {
  readonly journal: Journal;
  /** The number of messages between nodes; undefined if they are not counted. */
  readonly messages: number | undefined;
  /** Messages between nodes, or connections to the relays between servers. */
  readonly peerTraffic: number;
  /** The node that last acknowledged a write. */
  lastAcknowledged: number | undefined;
  /** Rejects with `NodeNotReady`. */
  start(): Promise<void>;
  startNode(node: number): Promise<void>;
  isRunning(node: number): boolean;
  /** Whether the node is spare and has not been started, so that clients avoid it. */
  isSpare?(node: number): boolean;
  pause(node: number): void;
  resume(node: number): void;
  kill(node: number): void;
  close(): void;
  /** Injects a network fault and returns a function that heals it. */
  inject(networkFault: NetworkFault): () => void;
  /** The number of messages or connections that an active fault has affected so far. */
  affectedBy(networkFault: NetworkFault): number;
  /** The leader as inferred from the messages, or else the node that acknowledged the last write. */
  currentLeader(): number | undefined;
  /** Sends a client's request. A late response is still delivered. */
  request(client: string, node: number, body: Body, onResponse: (response: NodeResponse) => void): void;
}

export interface NodeResponse {
  readonly body: Body;
  readonly node: number;
  /** The fields that a client program printed, without the defaults that `body` adds. */
  readonly verbatim?: Body;
  /** The client program's own error message, if its outcome was translated into `body`. */
  readonly error?: string;
  /** The nodes that the request could have reached; absent if messages are not traced. */
  readonly reachedNodes?: readonly number[] | undefined;
}

/** A node error that no injected fault can explain. */
export interface NodeError {
  readonly kind:
    | 'node-ended'
    | 'node-hung'
    | 'not-ready'
    | 'not-json'
    | 'unknown-receiver'
    | 'answers-late'
    | 'client-ended';
  readonly atMs: number;
  readonly node: number;
  readonly text: string;
}

export interface LogLine {
  readonly atMs: number;
  readonly node: number;
  readonly text: string;
}

/** A node failed to start. */
export class NodeNotReady extends Error {
  override readonly name = 'NodeNotReady';
  readonly node: number;

  constructor(node: number, reason: string) {
    super(reason);
    this.node = node;
  }
}

const LOG_LINES_MAX = 20_000;
const LOG_LINE_LENGTH_MAX = 1_000;
const LAUNCH_LINES_MAX = 30;
const NODE_ERRORS_MAX = 100;
/** An ANSI color escape sequence. */
const ANSI_COLOR = new RegExp(`${String.fromCharCode(27)}\\[[\\d;]*m`, 'g');

/** Collects the nodes' logs and errors. */
export class Journal {
  readonly nodeErrors: NodeError[] = [];
  readonly log: LogLine[] = [];
  /** Set if a command never ran. The run then has no verdict. */
  private launchFailure: Failure | undefined;
  private readonly clock: Pick<Programs, 'nowMs'>;

  constructor(clock: Pick<Programs, 'nowMs'>) {
    this.clock = clock;
  }

  /** Appends a line of a node's log. Only the most recent lines are kept. */
  appendLog(node: number, text: string): void {
    if (this.log.length >= 2 * LOG_LINES_MAX) this.log.splice(0, LOG_LINES_MAX);
    this.log.push({
      atMs: this.clock.nowMs(),
      node,
      text: text.replace(ANSI_COLOR, '').slice(0, LOG_LINE_LENGTH_MAX),
    });
  }

  /** Records the exit of a command that has never responded. */
  recordEarlyExit(subject: string, node: number, reason: string): void {
    const output = this.log.filter((line) => line.node === node && line.text.trim() !== '').map(({ text }) => text);
    this.launchFailure ??= launchFailureOf(subject, reason, output.slice(-LAUNCH_LINES_MAX));
  }

  /** Forgets a start that is being repeated. */
  clear(): void {
    this.nodeErrors.length = 0;
    this.log.length = 0;
    this.launchFailure = undefined;
  }

  requireLaunched(): void {
    if (this.launchFailure !== undefined) throw new FailureError(this.launchFailure);
  }

  recordError(kind: NodeError['kind'], node: number, text: string): void {
    if (this.nodeErrors.length >= NODE_ERRORS_MAX) return;
    this.nodeErrors.push({ kind, node, text, atMs: this.clock.nowMs() });
  }
}
