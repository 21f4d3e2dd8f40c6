/**
 * Runs the servers of a store, and client programs that read one operation per line and print one outcome per line:
 *
 *     {"id": 7, "f": "cas", "key": 3, "from": 5, "to": 6}
 *     {"id": 7, "outcome": "ok"}    or "failed" (definite) or "unknown" (indeterminate); reads add "value"
 *
 * Servers connect to each other through relays, so that the nemesis can partition them.
 */

import type { Programs, Relay, RunningProgram } from '../../kernel/programs.ts';
import type { Value } from '../histories/history.ts';
import { type ClientBug, probeClient } from './client-probe.ts';
import { type Cluster, Journal, type NodeResponse } from './cluster.ts';
import { type Body, errorBody } from './message.ts';
import { type NetworkFault, type NetworkOptions, sampleLatencyMs } from './network.ts';

/** The name, data directory and ports of a server. */
export interface ServerConfig {
  readonly name: string;
  readonly folder: string;
  /** For clients, and for the other servers unless `peerPort` is used. */
  readonly port: number;
  readonly peerPort: number;
  /** The relay port of each server, by name. */
  readonly relays: ReadonlyMap<string, number>;
}

export interface ServerCommands {
  readonly server: (config: ServerConfig) => readonly string[];
  readonly client: (config: ServerConfig) => readonly string[];
  /** Whether servers use a separate port for peer traffic. */
  readonly hasPeerPort: boolean;
}

export interface ServerGroupOptions extends Pick<NetworkOptions, 'latency' | 'rng'> {
  readonly programs: Programs;
  readonly command: ServerCommands;
  readonly names: readonly string[];
}

const STARTUP_MS = 300;
/** Response timeout for the probed client. Libraries that retry do so within this time. */
const PROBE_TIMEOUT_MS = 1_500;

export class ServerGroup implements Cluster {
  readonly journal: Journal;
  readonly isReadyOnceStarted = false;
  readonly messages = undefined;
  lastAcknowledged: number | undefined;
  private readonly servers: (RunningProgram | undefined)[];
  private readonly clients = new Map<string, RunningProgram>();
  private readonly pending = new Map<
    number,
    { readonly f: string; readonly onResponse: (response: NodeResponse) => void }
  >();
  /** The active network faults, each with the number of connections that had been silenced before it. */
  private readonly networkFaults = new Map<NetworkFault, number>();
  private readonly programs: Programs;
  private readonly names: readonly string[];
  private readonly commands: ServerCommands;
  private readonly latencyMs: () => number;
  private configs: readonly ServerConfig[] = [];
  private relays: readonly Relay[] = [];
  /** The server that is being killed. */
  private dying: number | undefined;
  private lastRequest = 0;
  private isClosed = false;
  private hasClientEnded = false;

  constructor({ programs, names, command, latency, rng }: ServerGroupOptions) {
    this.programs = programs;
    this.names = names;
    this.commands = command;
    this.latencyMs = () => sampleLatencyMs(latency, rng);
    this.journal = new Journal(programs);
    this.servers = names.map(() => undefined);
  }

  async start(): Promise<void> {
    const { programs, names, commands } = this;
    const ports = await Promise.all(names.map(() => programs.freePort()));
    const peerPorts = commands.hasPeerPort ? await Promise.all(names.map(() => programs.freePort())) : ports;
    this.relays = await Promise.all(
      peerPorts.map((port, to) => programs.relay(port, (from) => this.isOpen(from, to), this.latencyMs)),
    );
    const relays = new Map(names.map((name, node) => [name, this.relays[node]?.port ?? 0]));
    this.configs = names.map((name, node) => ({
      name,
      relays,
      folder: programs.folder(name),
      port: ports[node] ?? 0,
      peerPort: peerPorts[node] ?? 0,
    }));
    await Promise.all(names.map((_, node) => this.startNode(node)));
    // Fail early if the client program does not exist.
    this.clientOf('c1', 0);
  }

  /** Servers have no readiness signal. The first successful request shows that they are ready. */
  async startNode(node: number): Promise<void> {
    const config = this.configs[node];
    if (config === undefined) return;
    const program: RunningProgram = this.programs.start(
      this.commands.server(config),
      {
        line: (text) => this.journal.appendLog(node, text),
        log: (text) => this.journal.appendLog(node, text),
        ended: (reason) => {
          if (this.servers[node] !== program || this.isClosed) return;
          this.servers[node] = undefined;
          const hint = reason === 'exit code 0' ? ', though a server has to stay in the foreground' : '';
          this.journal.recordError('node-ended', node, `${reason}${hint}`);
        },
      },
      config.folder,
    );
    this.servers[node] = program;
    await new Promise<void>((resolve) => {
      this.programs.after(STARTUP_MS, resolve);
    });
  }

  isRunning(node: number): boolean {
    return this.servers[node] !== undefined;
  }

  pause(node: number): void {
    this.servers[node]?.pause();
  }

  resume(node: number): void {
    this.servers[node]?.resume();
  }

  kill(node: number): void {
    const program = this.servers[node];
    // The server's connections are silenced first, so that their data in flight is lost with it.
    this.dying = node;
    this.refresh();
    this.servers[node] = undefined;
    program?.kill();
    this.dying = undefined;
    this.refresh();
  }

  close(): void {
    this.isClosed = true;
    for (const program of [...this.servers, ...this.clients.values()]) program?.kill();
    for (const relay of this.relays) relay.close();
  }

  get peerTraffic(): number {
    // Any further relays connect a client to a server.
    return this.relays.slice(0, this.names.length).reduce((sum, { accepted }) => sum + accepted, 0);
  }

  inject(networkFault: NetworkFault): () => void {
    this.networkFaults.set(networkFault, this.silenced());
    this.refresh();
    return () => {
      this.networkFaults.delete(networkFault);
      this.refresh();
    };
  }

  affectedBy(networkFault: NetworkFault): number {
    return this.silenced() - (this.networkFaults.get(networkFault) ?? 0);
  }

  /** Traffic between servers is opaque, so the leader is assumed to be the last server to acknowledge a write. */
  currentLeader(): number | undefined {
    return this.lastAcknowledged;
  }

  request(
    client: string,
    node: number,
    { type: f, key, value, from, to }: Body,
    onResponse: (response: NodeResponse) => void,
  ): void {
    this.lastRequest += 1;
    const id = this.lastRequest;
    this.pending.set(id, { f, onResponse });
    this.clientOf(client, node)?.write(JSON.stringify({ id, f, key, value, from, to }));
  }

  async detectClientBug(): Promise<ClientBug | undefined> {
    const { programs, lastAcknowledged: node = -1 } = this;
    const config = this.configs[node];
    if (config === undefined || !this.isRunning(node)) return undefined;
    const relay = await programs.relay(
      config.port,
      () => true,
      () => 0,
    );
    this.relays = [...this.relays, relay];
    this.startClient('watched', node, { ...config, port: relay.port });
    return probeClient({
      relay,
      send: (client, body, timeoutMs = PROBE_TIMEOUT_MS) =>
        new Promise((resolve) => {
          const cancel = programs.after(timeoutMs, () => resolve(undefined));
          this.request(client, node, body, (response) => {
            cancel();
            resolve(response.body);
          });
        }),
      sleep: (forMs) =>
        new Promise((resolve) => {
          programs.after(forMs, resolve);
        }),
    });
  }

  /** If the sender of a connection cannot be identified, a server with any blocked link is isolated from all peers. */
  private isOpen(owner: () => RunningProgram | undefined, to: number): boolean {
    if (to === this.dying) return false;
    const networkFaults = [...this.networkFaults.keys()];
    const isBlocked = (from: number): boolean =>
      from === this.dying || networkFaults.some(({ affects }) => affects(from, to, false));
    const senders = this.names.flatMap((_, node) => (node === to ? [] : [node]));
    const blocked = senders.filter(isBlocked);
    // Finding the owner is slow, so it is skipped where it cannot change the result.
    if (blocked.length === 0) return true;
    const program = owner();
    const from = program === undefined ? -1 : this.servers.indexOf(program);
    return from >= 0 ? !isBlocked(from) : blocked.every((node) => node === this.dying);
  }

  private refresh(): void {
    for (const relay of this.relays) relay.refresh();
  }

  private silenced(): number {
    return this.relays.reduce((sum, { blackholed }) => sum + blackholed, 0);
  }

  /** There is one client process per client and server. A process that has exited is restarted. */
  private clientOf(client: string, node: number): RunningProgram | undefined {
    const config = this.configs[node];
    return this.clients.get(`${client.split('.')[0]} ${node}`) ?? (config && this.startClient(client, node, config));
  }

  private startClient(client: string, node: number, config: ServerConfig): RunningProgram {
    const name = `${client.split('.')[0]} ${node}`;
    const started = this.programs.start(
      this.commands.client(config),
      {
        line: (text) => this.handleOutcome(node, text),
        log: (text) => this.journal.appendLog(node, `client ${client}: ${text}`),
        ended: (reason) => {
          this.clients.delete(name);
          if (!this.isClosed && !this.hasClientEnded) this.journal.recordError('client-ended', node, reason);
          this.hasClientEnded = true;
        },
      },
      config.folder,
    );
    this.clients.set(name, started);
    return started;
  }

  private handleOutcome(node: number, text: string): void {
    const outcome = outcomeOf(text);
    const request = this.pending.get(outcome?.id ?? 0);
    if (outcome === undefined) this.journal.appendLog(node, `a client printed an invalid outcome: ${text}`);
    if (outcome === undefined || request === undefined) return;
    this.pending.delete(outcome.id);
    const { body, error = '' } = outcome;
    if (body.type === 'ok') request.onResponse({ node, body: { ...body, type: `${request.f}_ok` } });
    else request.onResponse({ node, body, error });
  }
}

const TEMPORARILY_UNAVAILABLE = 11;
const CRASH = 13;

/** Translates a client's outcome line to a Maelstrom response body. */
function outcomeOf(text: string): { readonly id: number; readonly body: Body; readonly error?: string } | undefined {
  try {
    const { id, outcome, value = null, error = '' } = JSON.parse(text) as Record<string, Value>;
    if (typeof id !== 'number') return undefined;
    if (outcome === 'ok') return { id, body: { type: 'ok', value } };
    const code = outcome === 'failed' ? TEMPORARILY_UNAVAILABLE : CRASH;
    const message = error === '' ? `outcome ${asText(outcome)}` : asText(error);
    return { id, body: errorBody(code, message), error: message };
  } catch {
    return undefined;
  }
}

const PLACEHOLDERS: Readonly<Record<string, (config: ServerConfig) => string>> = {
  name: ({ name }) => name,
  folder: ({ folder }) => folder,
  port: ({ port }) => `${port}`,
  address: ({ port }) => `127.0.0.1:${port}`,
  peer_port: ({ peerPort }) => `${peerPort}`,
  peers: ({ name, relays }) =>
    [...relays].flatMap(([each, port]) => (each === name ? [] : [`127.0.0.1:${port}`])).join(','),
  cluster: ({ relays }) => [...relays].map(([name, port]) => `${name}=127.0.0.1:${port}`).join(','),
};

/** Ignores `${name}`, which is shell syntax. */
export function unknownPlaceholders(words: readonly string[]): string[] {
  const found = words.flatMap((word) => word.match(/(?<!\$)\{\w+\}/g) ?? []);
  return [...new Set(found)].filter((text) => !Object.hasOwn(PLACEHOLDERS, text.slice(1, -1)));
}

/** Builds commands from the user's templates, which have per-server placeholders: `./kv --port {port}`. */
export function commandsOf(server: readonly string[], client: readonly string[]): ServerCommands {
  const placeholder = new RegExp(`\\{(${Object.keys(PLACEHOLDERS).join('|')})\\}`, 'g');
  const expandTemplate =
    (words: readonly string[]) =>
    (config: ServerConfig): readonly string[] =>
      words.map((word) => word.replace(placeholder, (text, name: string) => PLACEHOLDERS[name]?.(config) ?? text));
  return {
    server: expandTemplate(server),
    client: expandTemplate(client),
    hasPeerPort: server.join(' ').includes('{peer_port}'),
  };
}

function asText(value: Value | undefined): string {
  return typeof value === 'string' ? value : JSON.stringify(value);
}
