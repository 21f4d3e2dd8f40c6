/** Runs a test file against a model of a store with one leader, on a virtual clock. */
import { SimulatedPrograms } from '../../../../../src/engines/harness/testdata/simulated-programs.ts';
import { stepBudget } from '../../../../../src/kernel/budget.ts';
import { fileEvent, historyOf } from '../../../../../src/kernel/disk-model/testdata/file-events.ts';
import { type Recording, SUPERVISOR_COMMANDS } from '../../../../../src/kernel/disks.ts';
import type { ProgramListener, RunningProgram } from '../../../../../src/kernel/programs.ts';
import type { ServerServices } from '../../../../../src/kernel/server-services.ts';
import { handleTestImplementation } from '../../../handler.ts';
import { rendered } from '../../../testdata/rendered.ts';
import { testRequestSchema } from '../../../../testing/schema.ts';

export interface Model {
  /** The time from the start of a server until it serves. */
  readonly startMs?: number;
  /** The time for which the leader must be unreachable until another server takes over. */
  readonly electionMs?: number;
  /** The bug: a deposed leader keeps serving from its own copy while it is partitioned. */
  readonly hasSplitBrain?: boolean;
  /** The reason why namespaces are unavailable. */
  readonly forbidden?: string;
  /** The servers whose role has traffic with another role; by default, all. */
  readonly talkers?: readonly number[];
  readonly ignoresSigterm?: boolean;
  /** Overrides fields of the supervisor's recording, or gives the reason why it is unusable. */
  readonly powerLoss?: Partial<Recording> | string;
  /** The bug: the power loss with this number, counted per server, erases all data. */
  readonly forgetsAt?: number;
  /** The time from a restart until the server serves; by default `startMs`. */
  readonly restartMs?: number;
  /** Every server with a quorum forwards requests to the leader. */
  readonly forwards?: boolean;
  readonly refusesWhileDown?: boolean;
  readonly clockReads?: number;
  /** The behavior of a server whose data is damaged; by default it recovers. */
  readonly whenDamaged?: 'exits' | 'hangs';
}

const NODES = [0, 1, 2];
const TICK_MS = 100;

function recordingOf({ powerLoss }: Model): Recording | string {
  if (typeof powerLoss === 'string') return powerLoss;
  const history = historyOf('ext4', [fileEvent('write', 1, { bytes: new Uint8Array(8) })]);
  const gaps = { unobserved: [], writtenOutside: [], syncedOutside: [] };
  return { history, output: new Uint8Array(), ...gaps, containsOwnPath: () => false, rollBack: () => undefined, ...powerLoss };
}

class ModelCluster extends SimulatedPrograms {
  /** The commands other than servers and clients, and the starts of servers, in order. */
  readonly events: { readonly text: string; readonly atMs: number }[] = [];
  readonly logs: string[] = [];
  readonly servers: ServerServices;
  private readonly model: Model;
  private readonly servesFromMs = NODES.map(() => Infinity);
  private readonly paused = new Set<number>();
  private readonly exits = new Map<number, () => void>();
  private readonly data = new Map<unknown, unknown>();
  private deposed: { readonly node: number; readonly data: Map<unknown, unknown> } | undefined;
  private blocked: readonly (readonly [number, number])[] = [];
  private readonly damaged = new Set<number>();
  private lastKilled = 0;
  private dropped = 0;
  private powerLosses = 0;
  private leader = 0;
  private leaderlessMs = 0;

  constructor(document: unknown, model: Model) {
    super(1, {});
    this.model = model;
    this.servers = {
      disks: {
        cores: 1,
        record: async () => ({ wrap: () => [], finish: async () => recordingOf(model) }),
        restore: () => {},
        keep: (name) => `/kept/${name}`,
        damage: () => {
          this.damaged.add(this.lastKilled);
          return 'log damaged';
        },
      },
      readTestFile: async () => ({ name: 'quorate.yaml', directory: '/test', text: '', document }),
      openWallClock: async () => ({ env: {}, setOffset: () => {}, skewedReads: () => model.clockReads ?? 0 }),
      wallTime: (atMs) => new Date(atMs).toISOString(),
      openLogFolder: () => ({ path: '/logs', append: (name, line) => void this.logs.push(`${name}: ${line}`), failure: () => undefined }),
      readTemplate: () => '',
      isInstalled: (program) => program !== 'absent',
      writeFile: () => {},
      removeFile: () => {},
      removeFolder: () => {},
      openNamespaces: async ({ names }) =>
        model.forbidden ?? {
          hosts: [...names.keys()].map(String),
          enter: () => [],
          block: async (links) => {
            this.blocked = links;
          },
          relay: async () => undefined,
          forwardedPackets: () => 1 + Math.floor(this.nowMs()),
          droppedPackets: () => this.dropped,
          talkers: () => [...(model.talkers ?? names.keys())],
          signal: () => {},
          close: () => {},
        },
    };
    const relay = { port: 1, accepted: 1, blackholed: 0, refresh() {}, holdResponsesAfter() {}, closeConnections() {}, close() {} };
    Object.assign(this, { freePort: async () => 1, relay: async () => relay });
    this.tick();
  }

  private isUp(node: number): boolean {
    return this.nowMs() >= (this.servesFromMs[node] ?? Infinity) && !this.paused.has(node);
  }

  private hasQuorum(node: number): boolean {
    const isLinked = (other: number): boolean => !this.blocked.some((link) => link.includes(node) && link.includes(other));
    return this.isUp(node) && NODES.some((other) => other !== node && this.isUp(other) && isLinked(other));
  }

  private tick(): void {
    this.dropped += this.blocked.length;
    if (this.blocked.length === 0) this.deposed = undefined;
    const successor = this.hasQuorum(this.leader) ? undefined : NODES.find((node) => this.hasQuorum(node));
    this.leaderlessMs = successor === undefined ? 0 : this.leaderlessMs + TICK_MS;
    if (successor !== undefined && this.leaderlessMs >= (this.model.electionMs ?? 1_000)) {
      if (this.model.hasSplitBrain === true) this.deposed = { node: this.leader, data: new Map(this.data) };
      this.leader = successor;
    }
    this.after(TICK_MS, () => this.tick());
  }

  private perform(node: number, { f, key, value, from, to }: Record<string, unknown>): object {
    const own = this.deposed?.node === node ? this.deposed.data : undefined;
    if (!this.isUp(node) && this.model.refusesWhileDown === true) return { outcome: 'failed', error: 'connection refused' };
    const reachesLeader = node === this.leader || (this.model.forwards === true && this.hasQuorum(this.leader));
    const data = own ?? (reachesLeader && this.hasQuorum(node) ? this.data : undefined);
    if (data === undefined || (f === 'cas' && data.get(key) !== from)) return { outcome: 'failed' };
    const elements = (data.get(undefined) ?? []) as readonly unknown[];
    if (f === 'add' || f === 'append') data.set(undefined, [...elements, value]);
    if (key === undefined) return { outcome: 'ok', value: elements };
    if (f !== 'read') data.set(key, f === 'cas' ? to : value);
    return { outcome: 'ok', value: data.get(key) };
  }

  override start(command: readonly string[], listener: ProgramListener): RunningProgram {
    const [name, index] = command;
    const node = Number(index);
    const idle = { write: () => {}, pause: () => {}, resume: () => {}, kill: () => {} };
    if (name === 'client') {
      const respond = (operation: Record<string, unknown>): void =>
        listener.line(JSON.stringify({ id: operation.id, ...this.perform(node, operation) }));
      return { ...idle, write: (line) => void this.after(1, () => respond(JSON.parse(line))) };
    }
    this.events.push({ text: `${name} ${index}`, atMs: this.nowMs() });
    // A sidecar runs until it is killed, and the store does not depend on it.
    if (name === 'sidecar') return { ...idle, kill: () => listener.ended('exit code 1') };
    if (name === 'server' || name === 'server-v2') {
      const startMs = (this.exits.has(node) ? this.model.restartMs : undefined) ?? this.model.startMs ?? 0;
      const whenDamaged = this.damaged.has(node) ? this.model.whenDamaged : undefined;
      this.servesFromMs[node] = whenDamaged === undefined ? this.nowMs() + startMs : Infinity;
      const kill = (): void => {
        this.lastKilled = node;
        this.servesFromMs[node] = Infinity;
        listener.ended('exit code 1');
      };
      this.exits.set(node, kill);
      listener.log('loading the data');
      if (whenDamaged === 'exits') this.after(TICK_MS, kill);
      const write = (line: string): void => {
        if (line !== SUPERVISOR_COMMANDS.powerOff) return;
        if (++this.powerLosses === this.model.forgetsAt) this.data.clear();
        kill();
      };
      const signal = (sent?: string): void => {
        if (sent !== 'SIGTERM' || this.model.ignoresSigterm !== true) kill();
      };
      return { write, kill: signal, pause: () => void this.paused.add(node), resume: () => void this.paused.delete(node) };
    }
    if (name === 'remove') this.exits.get(node)?.();
    const results: Partial<Record<string, boolean>> = { ready: this.isUp(node), leader: node === this.leader, false: false };
    if (name === 'false') listener.log('no such database');
    if (name !== 'hang') this.after(1, () => listener.ended(`exit code ${results[name ?? ''] === false ? 1 : 0}`));
    return idle;
  }
}

export async function runModel(file: object, model: Model = {}, input: object = {}) {
  const document = { server: 'server {index} {host}', client: 'client {index}', rate: 50, ...file };
  const programs = new ModelCluster(document, model);
  const context = {
    programs,
    signal: new AbortController().signal,
    progress: () => {},
    files: { list: () => [], read: () => undefined as never },
    budget: stepBudget(1_000_000_000),
    providedArguments: Object.keys(input),
  };
  const request = testRequestSchema.parse({ file: 'quorate.yaml', seed: 1, ...input });
  const report = await programs.run(handleTestImplementation(request, context)).then(rendered);
  return { ...report, events: programs.events, logs: programs.logs, elapsedMs: programs.nowMs() };
}
