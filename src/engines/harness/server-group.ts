/**
 * Servers of a store, with client programs that put one operation a line to them and answer one outcome a line:
 *
 *     {"id": 7, "f": "cas", "key": 3, "from": 5, "to": 6}
 *     {"id": 7, "outcome": "ok"}      or "failed", which is certain, or "unknown"; reads add "value"
 *
 * Servers reach each other through relays, so that links can be cut.
 */

import type { Programs, Relay, RunningProgram } from '../../kernel/programs.ts';
import type { Value } from '../histories/history.ts';
import { type ClientHabit, findClientHabit } from './client-habit.ts';
import { type Answer, type Cluster, Journal } from './cluster.ts';
import { type Body, errorBody } from './message.ts';
import { type Disturbance, drawLatencyMs, type NetworkOptions } from './network.ts';

/** Where a server finds itself and the others. */
export interface ServerPlace {
  readonly name: string;
  readonly folder: string;
  /** For clients, and for the other servers unless `peerPort` is used. */
  readonly port: number;
  readonly peerPort: number;
  /** By name, the ports by which the servers reach each other. */
  readonly relays: ReadonlyMap<string, number>;
}

export interface ServerCommands {
  readonly server: (place: ServerPlace) => readonly string[];
  readonly client: (place: ServerPlace) => readonly string[];
  /** Servers talk to each other on a port of their own. */
  readonly hasPeerPort: boolean;
}

export interface ServerGroupOptions extends Pick<NetworkOptions, 'latency' | 'random'> {
  readonly programs: Programs;
  readonly command: ServerCommands;
  readonly names: readonly string[];
}

const STARTING_MS = 300;
/** Of the client that is watched: a library that tries again does so soon. */
const ANSWER_MAX_MS = 1_500;

export class ServerGroup implements Cluster {
  readonly journal: Journal;
  readonly isReadyOnceStarted = false;
  readonly messages = undefined;
  lastAcknowledged: number | undefined;
  private readonly servers: (RunningProgram | undefined)[];
  private readonly clients = new Map<string, RunningProgram>();
  private readonly pending = new Map<number, { readonly f: string; readonly answered: (answer: Answer) => void }>();
  /** The active disturbances, each with the number of connections that had been silenced before it. */
  private readonly disturbances = new Map<Disturbance, number>();
  private readonly programs: Programs;
  private readonly names: readonly string[];
  private readonly commands: ServerCommands;
  private readonly latencyMs: () => number;
  private places: readonly ServerPlace[] = [];
  private relays: readonly Relay[] = [];
  /** The server that is being killed. */
  private dying: number | undefined;
  private lastRequest = 0;
  private isClosed = false;
  private hasClientEnded = false;

  constructor({ programs, names, command, latency, random }: ServerGroupOptions) {
    this.programs = programs;
    this.names = names;
    this.commands = command;
    this.latencyMs = () => drawLatencyMs(latency, random);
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
    this.places = names.map((name, node) => ({
      name,
      relays,
      folder: programs.folder(name),
      port: ports[node] ?? 0,
      peerPort: peerPorts[node] ?? 0,
    }));
    await Promise.all(names.map((_, node) => this.startNode(node)));
    // Says at once if there is no such program.
    this.clientOf('c1', 0);
  }

  /** A server says nothing when it is ready; the first success tells. */
  async startNode(node: number): Promise<void> {
    const place = this.places[node];
    if (place === undefined) return;
    const program: RunningProgram = this.programs.start(
      this.commands.server(place),
      {
        line: (text) => this.journal.keep(node, text),
        log: (text) => this.journal.keep(node, text),
        ended: (how) => {
          if (this.servers[node] !== program || this.isClosed) return;
          this.servers[node] = undefined;
          const hint = how === 'exit code 0' ? ', though a server has to stay in the foreground' : '';
          this.journal.note('node-ended', node, `${how}${hint}`);
        },
      },
      place.folder,
    );
    this.servers[node] = program;
    await new Promise<void>((resolve) => {
      this.programs.after(STARTING_MS, resolve);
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
    // Later relays lead from a client to a server.
    return this.relays.slice(0, this.names.length).reduce((sum, { accepted }) => sum + accepted, 0);
  }

  disturb(disturbance: Disturbance): () => void {
    this.disturbances.set(disturbance, this.silenced());
    this.refresh();
    return () => {
      this.disturbances.delete(disturbance);
      this.refresh();
    };
  }

  struckBy(disturbance: Disturbance): number {
    return this.silenced() - (this.disturbances.get(disturbance) ?? 0);
  }

  /** What servers send each other is theirs; who acknowledges changes is known. */
  leads(): number | undefined {
    return this.lastAcknowledged;
  }

  request(
    client: string,
    node: number,
    { type: f, key, value, from, to }: Body,
    answered: (answer: Answer) => void,
  ): void {
    this.lastRequest += 1;
    const id = this.lastRequest;
    this.pending.set(id, { f, answered });
    this.clientOf(client, node)?.write(JSON.stringify({ id, f, key, value, from, to }));
  }

  async habitOfClients(): Promise<ClientHabit | undefined> {
    const { programs, lastAcknowledged: node = -1 } = this;
    const place = this.places[node];
    if (place === undefined || !this.isRunning(node)) return undefined;
    const relay = await programs.relay(
      place.port,
      () => true,
      () => 0,
    );
    this.relays = [...this.relays, relay];
    this.startClient('watched', node, { ...place, port: relay.port });
    return findClientHabit({
      relay,
      ask: (client, body, withinMs = ANSWER_MAX_MS) =>
        new Promise((resolve) => {
          const cancel = programs.after(withinMs, () => resolve(undefined));
          this.request(client, node, body, (answer) => {
            cancel();
            resolve(answer.body);
          });
        }),
      sleep: (forMs) =>
        new Promise((resolve) => {
          programs.after(forMs, resolve);
        }),
    });
  }

  /** Where nobody can tell who opened a connection, a server with any cut link is cut off from all. */
  private isOpen(owner: () => RunningProgram | undefined, to: number): boolean {
    if (to === this.dying) return false;
    const disturbances = [...this.disturbances.keys()];
    const isCut = (from: number): boolean =>
      from === this.dying || disturbances.some(({ concerns }) => concerns(from, to, false));
    const senders = this.names.flatMap((_, node) => (node === to ? [] : [node]));
    const cut = senders.filter(isCut);
    // Finding the owner is slow, so it is skipped where it cannot change the result.
    if (cut.length === 0) return true;
    const program = owner();
    const from = program === undefined ? -1 : this.servers.indexOf(program);
    return from >= 0 ? !isCut(from) : cut.every((node) => node === this.dying);
  }

  private refresh(): void {
    for (const relay of this.relays) relay.refresh();
  }

  private silenced(): number {
    return this.relays.reduce((sum, { silenced }) => sum + silenced, 0);
  }

  /** One program for each client and server; one that has ended is replaced. */
  private clientOf(client: string, node: number): RunningProgram | undefined {
    const place = this.places[node];
    return this.clients.get(`${client.split('.')[0]} ${node}`) ?? (place && this.startClient(client, node, place));
  }

  private startClient(client: string, node: number, place: ServerPlace): RunningProgram {
    const name = `${client.split('.')[0]} ${node}`;
    const started = this.programs.start(
      this.commands.client(place),
      {
        line: (text) => this.settle(node, text),
        log: (text) => this.journal.keep(node, `client ${client}: ${text}`),
        ended: (how) => {
          this.clients.delete(name);
          if (!this.isClosed && !this.hasClientEnded) this.journal.note('client-ended', node, how);
          this.hasClientEnded = true;
        },
      },
      place.folder,
    );
    this.clients.set(name, started);
    return started;
  }

  private settle(node: number, text: string): void {
    const outcome = outcomeOf(text);
    const asked = this.pending.get(outcome?.id ?? 0);
    if (outcome === undefined) this.journal.keep(node, `a client printed what is no outcome: ${text}`);
    if (outcome === undefined || asked === undefined) return;
    this.pending.delete(outcome.id);
    const { body, error = '' } = outcome;
    if (body.type === 'ok') asked.answered({ node, body: { ...body, type: `${asked.f}_ok` } });
    else asked.answered({ node, body, error });
  }
}

const TEMPORARILY_UNAVAILABLE = 11;
const CRASH = 13;

/** As a node of our own protocol would say it. */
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

const PLACEHOLDERS: Readonly<Record<string, (place: ServerPlace) => string>> = {
  name: ({ name }) => name,
  folder: ({ folder }) => folder,
  port: ({ port }) => `${port}`,
  address: ({ port }) => `127.0.0.1:${port}`,
  peer_port: ({ peerPort }) => `${peerPort}`,
  peers: ({ name, relays }) =>
    [...relays].flatMap(([each, port]) => (each === name ? [] : [`127.0.0.1:${port}`])).join(','),
  cluster: ({ relays }) => [...relays].map(([name, port]) => `${name}=127.0.0.1:${port}`).join(','),
};

/** `${name}` belongs to a shell. */
export function unknownPlaceholders(words: readonly string[]): string[] {
  const found = words.flatMap((word) => word.match(/(?<!\$)\{\w+\}/g) ?? []);
  return [...new Set(found)].filter((text) => !Object.hasOwn(PLACEHOLDERS, text.slice(1, -1)));
}

/** Commands of the user, with names in braces for what differs from server to server: `./kv --port {port}`. */
export function commandsOf(server: readonly string[], client: readonly string[]): ServerCommands {
  const placeholder = new RegExp(`\\{(${Object.keys(PLACEHOLDERS).join('|')})\\}`, 'g');
  const filled =
    (words: readonly string[]) =>
    (place: ServerPlace): readonly string[] =>
      words.map((word) => word.replace(placeholder, (text, name: string) => PLACEHOLDERS[name]?.(place) ?? text));
  return { server: filled(server), client: filled(client), hasPeerPort: server.join(' ').includes('{peer_port}') };
}

function asText(value: Value | undefined): string {
  return typeof value === 'string' ? value : JSON.stringify(value);
}
