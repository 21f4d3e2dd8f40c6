/**
 * The clients: each asks one request at a time, and writes down what it was told and when. Half of them stay with their
 * node whatever it says; the others go on to the next one when they are refused, and so end up with the leader.
 *
 * As soon as a change is acknowledged, a client of another node reads it: a node that answers by itself does not have it yet.
 *
 * A request without an answer in time may still take effect, so its client goes on as a new process. If the answer comes
 * later, it counts with its true time.
 */

import type { Prng } from '../../kernel/prng.ts';
import type { Programs } from '../../kernel/programs.ts';
import type { Outcome, Value } from '../histories/history.ts';
import type { Answer, Cluster } from './cluster.ts';
import { type Body, isCertain, KEY_ALREADY_EXISTS, KEY_DOES_NOT_EXIST, PRECONDITION_FAILED } from './message.ts';
import type { Request, RequestSource } from './workloads/workload.ts';

export interface TrialOperation {
  /** `c3`, or `c3.2` after two requests without an answer. */
  readonly process: string;
  readonly node: number;
  readonly f: string;
  readonly key: Value | undefined;
  readonly input: Value;
  readonly startMs: number;
  outcome: Outcome;
  output?: Value;
  endMs?: number;
  error?: string;
  /** The node decided, and did not do it: a compare-and-set that found another value. */
  isRefused?: true;
  /** Not the node that was asked, if that one passed the request on. */
  answeredBy?: number;
  /** The nodes that can have known of it when it was answered. */
  knownBy?: readonly number[];
}

export interface ClientsOptions {
  readonly cluster: Cluster;
  readonly programs: Programs;
  readonly source: RequestSource;
  readonly nodes: number;
  readonly clients: number;
  readonly ratePerSecond: number;
  readonly timeoutMs: number;
  readonly random: Prng;
  readonly onSuccess: (operation: TrialOperation) => void;
}

/** Answers that are neither what the request asks for nor an error. */
export interface OddAnswer {
  readonly operation: TrialOperation;
  readonly text: string;
}

const REFUSALS: ReadonlySet<unknown> = new Set([KEY_DOES_NOT_EXIST, KEY_ALREADY_EXISTS, PRECONDITION_FAILED]);
const MOMENT_MS = 0.001;
const ODD_ANSWERS_MAX = 100;
const QUOTED_LENGTH_MAX = 200;

interface Waiting {
  readonly untilMs: number;
  readonly cancel: () => void;
}

export class Clients {
  readonly operations: TrialOperation[] = [];
  readonly oddAnswers: OddAnswer[] = [];
  /** By client: how many of its requests got no answer in time. */
  private readonly lostSessions = new Map<number, number>();
  private readonly nodeOf: number[];
  /** Clients that will ask, and when. */
  private readonly waiting = new Map<number, Waiting>();
  /** Who was asked last for what others had just acknowledged. */
  private lastChecked = 0;
  private lastMomentMs = 0;
  private readonly options: ClientsOptions;
  private isStopped = false;
  /** While true, clients ask nothing new. */
  isQuiet = false;

  constructor(options: ClientsOptions) {
    this.options = options;
    this.nodeOf = Array.from({ length: options.clients }, (_, client) => client % options.nodes);
  }

  start(): void {
    for (let client = 0; client < this.options.clients; client++) this.pauseThenAsk(client);
  }

  /** Clients finish what they asked, and ask no more. */
  stop(): void {
    this.isStopped = true;
  }

  /** A request of any client, also of one that takes no part in the load. */
  async ask(client: number, node: number, request: Request, timeoutMs?: number): Promise<TrialOperation> {
    const lost = this.lostSessions.get(client) ?? 0;
    const process = lost === 0 ? `c${client + 1}` : `c${client + 1}.${lost}`;
    const operation = await this.request(process, node, request, timeoutMs);
    if (operation.outcome === 'open') this.lostSessions.set(client, lost + 1);
    return operation;
  }

  private pauseThenAsk(client: number, fromMs = this.options.programs.nowMs()): void {
    const { clients, ratePerSecond, random, programs } = this.options;
    const meanMs = (1_000 * clients) / ratePerSecond;
    const untilMs = fromMs - meanMs * Math.log(1 - random.nextFloat());
    const cancel = programs.after(Math.max(0, untilMs - programs.nowMs()), () => {
      this.waiting.delete(client);
      if (this.isStopped) return;
      if (this.isQuiet) this.pauseThenAsk(client);
      else void this.askNext(client, this.options.source.next(client));
    });
    this.waiting.set(client, { untilMs, cancel });
  }

  /** Lets a client of another node, each in its turn, read at once what was changed. */
  private readBack(changed: TrialOperation): void {
    const { source, nodes } = this.options;
    const request = source.readBack?.(changed);
    if (request === undefined || this.isStopped || this.isQuiet) return;
    for (let step = 1; step <= nodes; step++) {
      const node = (this.lastChecked + step) % nodes;
      const [client, waiting] = [...this.waiting].find(([each]) => this.nodeOf[each] === node) ?? [];
      if (client === undefined || waiting === undefined || node === changed.answeredBy) continue;
      this.lastChecked = node;
      waiting.cancel();
      this.waiting.delete(client);
      // What it was going to ask, it asks no more, so the rate stays as it is.
      void this.askNext(client, request, waiting.untilMs);
      return;
    }
  }

  private async askNext(client: number, request: Request, dueMs?: number): Promise<void> {
    const { nodes } = this.options;
    const node = this.nodeOf[client] ?? 0;
    const operation = await this.ask(client, node, request);
    const isLoyal = Math.floor(client / nodes) % 2 === 0;
    if (operation.outcome !== 'ok' && !isLoyal) this.nodeOf[client] = (node + 1) % nodes;
    this.pauseThenAsk(client, Math.max(dueMs ?? 0, this.options.programs.nowMs()));
  }

  /** Resolves with the answer, or when it is overdue. */
  private request(
    process: string,
    node: number,
    request: Request,
    timeoutMs = this.options.timeoutMs,
  ): Promise<TrialOperation> {
    const { cluster, programs } = this.options;
    const { f, key, input, body } = request;
    const operation: TrialOperation = { process, node, f, key, input, startMs: this.momentMs(), outcome: 'open' };
    this.operations.push(operation);
    return new Promise((resolve) => {
      const cancel = programs.after(timeoutMs, () => {
        operation.error = `no answer within ${timeoutMs} ms`;
        resolve(operation);
      });
      cluster.request(process, node, body, (answer) => {
        cancel();
        this.settle(operation, request, answer);
        resolve(operation);
      });
    });
  }

  /** Later than the one before, so that what follows an answer is never taken for something at the same time. */
  private momentMs(): number {
    this.lastMomentMs = Math.max(this.options.programs.nowMs(), this.lastMomentMs + MOMENT_MS);
    return this.lastMomentMs;
  }

  private settle(operation: TrialOperation, request: Request, { body, node, knownBy, error }: Answer): void {
    const output = readAnswer(request, body);
    if (output !== undefined) {
      delete operation.error;
      Object.assign(operation, {
        outcome: 'ok',
        output,
        endMs: this.momentMs(),
        answeredBy: node,
        knownBy,
      });
      this.options.onSuccess(operation);
      this.readBack(operation);
      return;
    }
    operation.error = (error ?? describeAnswer(body)).slice(0, QUOTED_LENGTH_MAX);
    if (body.type === 'error') {
      if (!isCertain(body)) return;
      const isRefused = REFUSALS.has(body.code);
      const endMs = this.momentMs();
      Object.assign(operation, { outcome: 'failed', endMs, ...(isRefused && { isRefused }) });
    } else if (this.oddAnswers.length < ODD_ANSWERS_MAX) this.oddAnswers.push({ operation, text: operation.error });
  }
}

/** An error is described without its message ids, so that equal errors can be counted. */
function describeAnswer(body: Body): string {
  if (body.type !== 'error') return JSON.stringify(body);
  const { code = null, text } = body;
  return `error ${JSON.stringify(code)}${typeof text === 'string' && text !== '' ? `: ${text}` : ''}`;
}

/** What the request returned; undefined for an error, and for an answer that does not fit. */
function readAnswer({ body, outputOf, outputWithoutKey }: Request, answer: Body): Value | undefined {
  if (answer.type === 'error') return answer.code === KEY_DOES_NOT_EXIST ? outputWithoutKey : undefined;
  return answer.type === `${body.type}_ok` ? outputOf(answer) : undefined;
}
