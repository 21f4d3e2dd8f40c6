/**
 * What a trial needs of the programs under test, whether they are nodes that speak our protocol or servers of a store.
 */
import type { Programs } from '../../kernel/programs.ts';
import type { ClientHabit } from './client-habit.ts';
import type { Body } from './message.ts';
import type { Disturbance } from './network.ts';

export interface Cluster {
  readonly journal: Journal;
  /** Whether `start` waits until the nodes say that they are ready. */
  readonly isReadyOnceStarted: boolean;
  /** Between nodes; undefined where nobody counts them. */
  readonly messages: number | undefined;
  /** Messages between nodes, or connections to the relays between servers. */
  readonly peerTraffic: number;
  /** The node that last acknowledged a change. */
  lastAcknowledged: number | undefined;
  /** Rejects with `NodeNotReady`. */
  start(): Promise<void>;
  startNode(node: number): Promise<void>;
  isRunning(node: number): boolean;
  pause(node: number): void;
  resume(node: number): void;
  kill(node: number): void;
  close(): void;
  /** Returns what ends it. */
  disturb(disturbance: Disturbance): () => void;
  /** Messages or connections that an active disturbance has hit so far. */
  struckBy(disturbance: Disturbance): number;
  /** The node that leads the others, judging by what they send, or else by who acknowledged the last change. */
  leads(): number | undefined;
  /** What clients do when an answer is lost; absent where the clients are our own. */
  habitOfClients?(): Promise<ClientHabit | undefined>;
  /** Sends a client's request; a late answer still counts. */
  request(client: string, node: number, body: Body, answered: (answer: Answer) => void): void;
}

export interface Answer {
  readonly body: Body;
  readonly node: number;
  /** The error in the words of a client program, whose outcome was translated into `body`. */
  readonly error?: string;
  /** The nodes that can have known of the request; absent where nobody can tell. */
  readonly knownBy?: readonly number[] | undefined;
}

/** Something that a node did which no schedule of faults excuses. */
export interface Misstep {
  readonly kind: 'node-ended' | 'not-ready' | 'not-json' | 'unknown-receiver' | 'answers-late' | 'client-ended';
  readonly atMs: number;
  readonly node: number;
  readonly text: string;
}

export interface LogLine {
  readonly atMs: number;
  readonly node: number;
  readonly text: string;
}

/** A node that cannot take part. */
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
const MISSTEPS_MAX = 100;
/** An escape sequence that changes the colour of what follows. */
const COLOUR = new RegExp(`${String.fromCharCode(27)}\\[[\\d;]*m`, 'g');

/** The nodes' logs, and what none of them should do. */
export class Journal {
  readonly missteps: Misstep[] = [];
  readonly log: LogLine[] = [];
  private readonly programs: Programs;

  constructor(programs: Programs) {
    this.programs = programs;
  }

  /** A line of a node's own log; of very many, the last are kept. */
  keep(node: number, text: string): void {
    if (this.log.length >= 2 * LOG_LINES_MAX) this.log.splice(0, LOG_LINES_MAX);
    this.log.push({ atMs: this.programs.nowMs(), node, text: text.replace(COLOUR, '').slice(0, LOG_LINE_LENGTH_MAX) });
  }

  note(kind: Misstep['kind'], node: number, text: string): void {
    if (this.missteps.length >= MISSTEPS_MAX) return;
    this.missteps.push({ kind, node, text, atMs: this.programs.nowMs() });
  }
}
