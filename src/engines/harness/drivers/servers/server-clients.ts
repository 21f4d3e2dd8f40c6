/**
 * Runs the client programs of a server test. A client reads one operation per line and prints one outcome per line:
 *
 *     {"id": 7, "f": "cas", "key": 3, "from": 5, "to": 6}
 *     {"id": 7, "outcome": "ok"}    or "failed" (definite) or "unknown" (indeterminate); reads add "value"
 */
import type { ProgramListener, RunningProgram } from '../../../../kernel/programs.ts';
import type { ClientRelay } from '../../../../kernel/relay.ts';
import { MISMATCH_ERROR, type Value } from '../../../histories/history.ts';
import type { Journal, NodeResponse } from '../../cluster.ts';
import { type Body, errorBody, PRECONDITION_FAILED } from '../../message.ts';

/** Starts a client that connects to a server directly, or through a relay. */
type ClientStarter = (node: number, listener: ProgramListener, via?: ClientRelay) => RunningProgram;

export class ServerClients {
  private readonly running = new Map<string, RunningProgram>();
  private readonly pending = new Map<
    number,
    { readonly f: string; readonly onResponse: (response: NodeResponse) => void }
  >();
  private readonly journal: Journal;
  private readonly starter: ClientStarter;
  private onIdle: (() => void) | undefined;
  private lastRequest = 0;
  private isClosed = false;
  private hasEnded = false;
  private hasOutcome = false;

  constructor(journal: Journal, starter: ClientStarter) {
    this.journal = journal;
    this.starter = starter;
  }

  /** Whether clients have exited, and none has ever printed an outcome. */
  get areBroken(): boolean {
    return this.hasEnded && !this.hasOutcome;
  }

  /** There is one process per client and server. A process that has exited is restarted. */
  request(
    client: string,
    node: number,
    { type: f, ...fields }: Body,
    onResponse: (response: NodeResponse) => void,
  ): void {
    if (this.isClosed) return;
    this.lastRequest += 1;
    const id = this.lastRequest;
    this.pending.set(id, { f, onResponse });
    const program = this.running.get(processName(client, node)) ?? this.start(client, node);
    program.write(JSON.stringify({ id, f, ...fields }));
  }

  start(client: string, node: number, via?: ClientRelay): RunningProgram {
    const name = processName(client, node);
    const listener: ProgramListener = {
      line: (text) => this.handleOutcome(node, text),
      log: (text) => this.journal.appendLog(node, `client ${client}: ${text}`),
      ended: (reason) => {
        this.running.delete(name);
        if (this.running.size === 0) this.onIdle?.();
        if (!this.hasOutcome) this.journal.recordEarlyExit('the client', node, reason);
        if (!this.isClosed && !this.hasEnded) this.journal.recordError('client-ended', node, reason);
        this.hasEnded = true;
      },
    };
    const program = this.starter(node, listener, via);
    this.running.set(name, program);
    return program;
  }

  /** Kills the clients with their pending requests. The next request starts a new one. */
  async restart(): Promise<void> {
    await new Promise<void>((resolve) => {
      this.onIdle = resolve;
      if (this.running.size === 0) resolve();
      this.close();
    });
    this.isClosed = false;
  }

  close(): void {
    this.isClosed = true;
    for (const program of this.running.values()) program.kill();
  }

  private handleOutcome(node: number, text: string): void {
    const outcome = outcomeOf(text);
    const request = this.pending.get(outcome?.id ?? 0);
    if (outcome === undefined) this.journal.appendLog(node, `a client printed an invalid outcome: ${text}`);
    if (outcome === undefined || request === undefined) return;
    this.hasOutcome = true;
    this.pending.delete(outcome.id);
    const { body, fields, error } = outcome;
    const type = `${request.f}_ok`;
    if (error === undefined) request.onResponse({ node, body: { ...body, type }, verbatim: { type, ...fields } });
    else request.onResponse({ node, body, verbatim: { ...body, ...fields }, error });
  }
}

function processName(client: string, node: number): string {
  return `${client.split('.')[0]} ${node}`;
}

export const TEMPORARILY_UNAVAILABLE = 11;
const CRASH = 13;

/** Translates a client's outcome line to a Maelstrom response body. */
function outcomeOf(
  text: string,
): { readonly id: number; readonly body: Body; readonly fields: object; readonly error?: string } | undefined {
  try {
    const { id, outcome, error = '', ...fields } = JSON.parse(text) as Record<string, Value>;
    if (typeof id !== 'number') return undefined;
    if (outcome === 'ok') return { id, fields, body: { type: 'ok', value: fields.value ?? null } };
    const refusal = error === MISMATCH_ERROR ? PRECONDITION_FAILED : TEMPORARILY_UNAVAILABLE;
    const code = outcome === 'failed' ? refusal : CRASH;
    const message = error === '' ? `outcome ${asText(outcome)}` : asText(error);
    return { id, fields, body: errorBody(code, message), error: message };
  } catch {
    return undefined;
  }
}

function asText(value: Value | undefined): string {
  return typeof value === 'string' ? value : JSON.stringify(value);
}
