/** Runs the servers of a store: starts them until they are ready, and pauses, stops, kills and partitions them. */

import type { Disks, Recorder } from '../../../../kernel/disks.ts';
import { invariant, itemAt } from '../../../../kernel/invariant.ts';
import type { Programs, RunningProgram } from '../../../../kernel/programs.ts';
import type { Relay } from '../../../../kernel/relay.ts';
import type { LogFolder } from '../../../../kernel/server-services.ts';
import { type ClientBug, probeClient } from '../../client-probe.ts';
import { type Cluster, Journal, NodeNotReady, type NodeResponse } from '../../cluster.ts';
import { allLinks } from '../../faults/target.ts';
import { type Body, errorBody } from '../../message.ts';
import { type NetworkFault, type NetworkOptions, sampleLatencyMs } from '../../network.ts';
import { quoteLastLines } from '../../quote-output.ts';
import type { ObservedLeader } from '../../test-record.ts';
import { CLIENT_PORT } from './placeholders.ts';
import { ServerClients, TEMPORARILY_UNAVAILABLE } from './server-clients.ts';
import { type CommandEnvironment, checkRequiredPrograms, ServerCommands } from './server-commands.ts';
import { type NetworkChoice, openServerNetwork, type ServerNetwork } from './server-network.ts';
import type { Command, ServerPlan, ServerRole } from './server-plan.ts';
import { firstClientRole, roleOf, serverRoles } from './server-roles.ts';

export interface ServerGroupOptions extends Pick<NetworkOptions, 'latency' | 'rng'> {
  readonly programs: Programs;
  readonly command: ServerPlan;
  readonly names: readonly string[];
  readonly signal: AbortSignal;
  /** Whether a fault will add delay, which the network must allow for even without latency. */
  readonly hasDelays?: boolean;
  readonly hasClockSkew?: boolean;
  /** Reports the current step of the startup. */
  readonly onStep?: (message: string) => void;
}

/** A server sends quorate no response, so only the time tells a failed launch from a crash. */
const LAUNCH_MS = 5_000;

interface ServerProcess {
  readonly program: RunningProgram;
  readonly ended: Promise<void>;
}

/** Response timeout for the probed client. Libraries that retry do so within this time. */
const PROBE_TIMEOUT_MS = 1_500;
const READY_ATTEMPT_MS = 10_000;
const LEADER_TIMEOUT_MS = 5_000;
const START_ATTEMPTS = 3;
const EXIT_POLL_MS = 50;
const OUTPUT_LINES_MAX = 10;

export class ServerGroup implements Cluster {
  readonly journal: Journal;
  readonly messages = undefined;
  readonly plan: ServerPlan;
  readonly roles: readonly ServerRole[];
  /** The servers whose next start uses the upgrade command. */
  readonly upgraded = new Set<number>();
  /** The servers that were killed because their graceful shutdown timed out. */
  readonly killedAtShutdown = new Set<number>();
  readonly clients: ServerClients;
  /** The servers whose exit is the expected effect of a fault. */
  readonly mayExit = new Set<number>();
  readonly observedLeaders: ObservedLeader[] = [];
  logFolder: LogFolder | undefined;
  lastAcknowledged: number | undefined;
  /** Whether servers start under the power-loss supervisor. */
  isRecorded = false;
  /** The recording of each server since its last start. */
  readonly recorders = new Map<number, Recorder>();
  /** Each samples the delay that an active fault adds to the latency. */
  readonly delays = new Set<() => number>();
  /** The end of the time in which the servers must become ready. */
  readyByMs = 0;
  private readonly options: ServerGroupOptions;
  private readonly environment: CommandEnvironment;
  private readonly processes: (readonly ServerProcess[] | undefined)[];
  /** The servers that are shutting down gracefully. */
  private readonly stopping = new Set<number>();
  /** For each server that has exited by itself, the end of its other processes. */
  private readonly exiting = new Map<number, Promise<void>>();
  private readonly mayHaveDaemon = new Set<number>();
  /** The last lines that each server printed. */
  private readonly output: string[][];
  /** The active network faults, each with the amount of traffic that had been blocked before it. */
  private readonly networkFaults = new Map<NetworkFault, number>();
  private started: { readonly network: ServerNetwork; readonly commands: ServerCommands } | undefined;
  private blocked = { links: '', applied: Promise.resolve() };
  private probeRelay: Relay | undefined;
  private readonly firstStartMs = new Map<Command, number>();
  private isClosed = false;

  constructor(options: ServerGroupOptions) {
    const { programs, command: plan, names, signal } = options;
    this.options = options;
    this.plan = plan;
    this.roles = serverRoles(plan, names);
    this.journal = new Journal(programs);
    this.environment = { programs, plan, signal, journal: this.journal };
    this.processes = names.map(() => undefined);
    this.output = names.map(() => []);
    this.clients = new ServerClients(this.journal, (node, listener, via) =>
      this.commands.start(this.roleOf(node).client ?? [], { node, via }, listener),
    );
  }

  /** The servers know each other's ports, so all start again on new ones if another program has taken one. */
  async start(): Promise<void> {
    await checkRequiredPrograms(this.environment);
    for (let attempt = 1; ; attempt++) {
      try {
        return await this.startOnNewPorts();
      } catch (error) {
        if (attempt === START_ATTEMPTS || !(error instanceof NodeNotReady) || !(await this.hasLostPort(error.node)))
          throw error;
        await this.discardStart();
      }
    }
  }

  /** A server that runs, or that has left a daemon behind, holds its ports itself. */
  private async hasLostPort(node: number): Promise<boolean> {
    if (this.isRunning(node) || this.mayHaveDaemon.has(node)) return false;
    await this.exiting.get(node);
    return (await this.findTakenPort(node)) !== undefined;
  }

  /** A network namespace has its own ports. */
  private async findTakenPort(node: number): Promise<number | undefined> {
    if (this.networkChoice?.kind !== 'relays') return undefined;
    for (const { listen } of this.commands.servers[node]?.ports.values() ?? [])
      if ((await this.options.programs.isPortFree?.(listen)) === false) return listen;
    return undefined;
  }

  private async discardStart(): Promise<void> {
    await Promise.all(this.options.names.map((_, node) => this.killAndWait(node)));
    this.started?.network.close();
    this.commands.removeFolders();
    this.journal.clear();
    for (const lines of this.output) lines.length = 0;
  }

  private async startOnNewPorts(): Promise<void> {
    const { programs, names, latency, rng, hasDelays = false } = this.options;
    const { plan } = this;
    const network = await openServerNetwork({
      programs,
      plan,
      names,
      latencyMs:
        latency.meanMs === 0 && !hasDelays
          ? undefined
          : () => [...this.delays].reduce((sum, delayMs) => sum + delayMs(), sampleLatencyMs(latency, rng)),
      nodeOf: (program) => this.processes.findIndex((each) => each?.some((process) => process.program === program)),
    });
    this.started = { network, commands: new ServerCommands(this.environment, network, names) };
    if (plan.keepsLogs === true) this.logFolder ??= programs.servers?.openLogFolder();
    if (this.options.hasClockSkew === true) await this.commands.openClocks();
    this.readyByMs = programs.nowMs() + plan.timeouts.readyMs;
    this.commands.requireUpgradePrograms();
    const firstNode = itemAt(firstClientRole(this.roles).nodes, 0);
    const lastOrder = Math.max(...this.roles.map(({ startOrder }) => startOrder));
    for (let order = 0; order <= lastOrder; order++) {
      const roles = this.roles.filter((role) => role.startOrder === order && this.membersOf(role).length > 0);
      await this.startRoles(roles);
      if (order === lastOrder) await this.runSetup(plan.setup, firstNode);
      this.options.onStep?.('waiting until the servers are ready');
      const unready = await this.awaitReady(this.readyByMs, () => this.hasExited());
      if (unready !== undefined) this.failStartup(unready.node, `ready did not succeed (${unready.failure})`);
    }
    // Fail early if a client program does not exist. Roles that inherit one share the check.
    this.clients.start('c1', firstNode);
    for (const { client, nodes } of this.roles) {
      if (client !== undefined && String(client) !== String(this.roleOf(firstNode).client))
        this.clients.start('c1', itemAt(nodes, 0));
    }
  }

  private async startRoles(roles: readonly ServerRole[]): Promise<void> {
    const nodes = roles.flatMap((role) => this.membersOf(role));
    this.options.onStep?.('starting the servers');
    await Promise.all(nodes.map((node) => this.initNode(node, this.readyByMs)));
    // Otherwise `setup` and `ready` would talk to the other program.
    for (const node of nodes) {
      const port = await this.findTakenPort(node);
      if (port !== undefined) this.failNotReady(node, `another program has taken its port ${port}`);
    }
    await Promise.all(nodes.map((node) => this.startNode(node)));
    for (const role of roles) await this.runSetup(role.setup, itemAt(role.nodes, 0));
  }

  private async runSetup(setup: Command | undefined, node: number): Promise<void> {
    if (setup === undefined) return;
    this.options.onStep?.('running setup');
    const attempts = { label: 'setup', untilMs: this.readyByMs, isHopeless: () => this.hasExited() };
    const failure = await this.commands.repeat(setup, { node }, attempts);
    if (failure !== undefined) this.failStartup(node, `setup did not succeed (${failure})`);
  }

  /** Runs `init` on a server whose data folder is empty. Rejects with `NodeNotReady`. */
  async initNode(node: number, untilMs = this.options.programs.nowMs() + this.plan.timeouts.readyMs): Promise<void> {
    const { init } = this.roleOf(node);
    if (init === undefined) return;
    const failure = await this.commands.run(init, { node, isOnServer: true }, { label: 'init', untilMs });
    if (failure !== undefined) this.failNotReady(node, `init failed (${failure})`);
  }

  /** Starts the processes of a server, without waiting until it is ready. `earlier` continues a recording. */
  async startNode(node: number, earlier?: Recorder): Promise<void> {
    const { server, upgrade = server } = this.roleOf(node);
    const entries = Object.entries(this.upgraded.has(node) ? upgrade : server);
    const options = { model: this.plan.diskModel ?? 'ext4' };
    const recorder = earlier ?? (this.isRecorded ? await this.disks.record(this.folderOf(node), options) : undefined);
    if (this.isClosed) return;
    if (recorder !== undefined) this.recorders.set(node, recorder);
    const processes = entries.map(([name, command]) =>
      this.startProcess(node, command, recorder?.wrap() ?? [], entries.length === 1 ? undefined : name),
    );
    this.processes[node] = processes;
  }

  tellSupervisors(nodes: readonly number[], command: string): void {
    for (const { program } of nodes.flatMap((node) => this.processes[node] ?? [])) program.write(command);
  }

  /** A process has a name only if its server has several. */
  private startProcess(node: number, command: Command, wrapper: readonly string[], name?: string): ServerProcess {
    const label = name === undefined ? '' : `${name}: `;
    const file = `${[this.options.names[node], name ?? []].flat().join('/')}.log`;
    const log = (text: string): void => {
      // The servers die one by one at the end, and their errors would look like an incident.
      if (!this.isClosed) this.logFolder?.append(file, text);
      const lines = this.output[node] ?? [];
      // Indented lines, as in a stack trace or a usage text, would displace the error message.
      if (/^\S/.test(text) && lines.push(label + text) > OUTPUT_LINES_MAX) lines.shift();
      this.journal.appendLog(node, label + text);
    };
    let onEnd = (): void => {};
    const ended = new Promise<void>((resolve) => {
      onEnd = resolve;
    });
    const { programs } = this.options;
    const launchedMs = this.firstStartMs.get(command) ?? programs.nowMs();
    this.firstStartMs.set(command, launchedMs);
    const handleExit = (reason: string): void => {
      onEnd();
      if (this.isClosed || this.stopping.has(node)) return;
      if (this.processes[node]?.some((each) => each.program === program) !== true) return;
      this.exiting.set(node, this.killAndWait(node));
      if (reason === 'exit code 0') this.mayHaveDaemon.add(node);
      if (programs.nowMs() - launchedMs < LAUNCH_MS) this.journal.recordEarlyExit('the server', node, reason);
      const hint = reason === 'exit code 0' ? ', though a server has to stay in the foreground' : '';
      if (!this.mayExit.has(node)) this.journal.recordError('node-ended', node, `${label}${reason}${hint}`);
    };
    const placement = { node, isOnServer: true, wrapper };
    const program: RunningProgram = this.commands.start(command, placement, { line: log, log, ended: handleExit });
    return { program, ended };
  }

  /** Repeats `ready` for every running server, and resolves with the first one for which it did not succeed. */
  async awaitReady(
    untilMs: number,
    isHopeless: () => boolean = () => false,
  ): Promise<{ readonly node: number; readonly failure: string } | undefined> {
    const results = await Promise.all(
      this.options.names.map(async (_, node) => {
        const { ready } = this.roleOf(node);
        if (ready === undefined) return [];
        const hasEnded = (): boolean => isHopeless() || !this.isRunning(node);
        // A damaged server may never become ready, so it gets a short wait and cannot fail.
        const isOptional = this.mayExit.has(node);
        const limitMs = isOptional ? Math.min(untilMs, this.options.programs.nowMs() + READY_ATTEMPT_MS) : untilMs;
        const attempts = { label: 'ready', untilMs: limitMs, attemptMs: READY_ATTEMPT_MS, isHopeless: hasEnded };
        const failure = this.isRunning(node) ? await this.commands.repeat(ready, { node }, attempts) : undefined;
        return failure === undefined || isOptional ? [] : [{ node, failure }];
      }),
    );
    return results.flat()[0];
  }

  /** Whether a server has exited without a fault. */
  hasExited(): boolean {
    return this.journal.nodeErrors.some(({ kind }) => kind === 'node-ended');
  }

  /** Throws `NodeNotReady`. A server that has exited is the likelier cause, and is reported instead of `reason`. */
  failStartup(node: number, reason: string): never {
    const { nodeErrors } = this.journal;
    const exit = nodeErrors.find(({ kind }) => kind === 'node-ended');
    // An exit before the cluster was ready points to its configuration, and is no violation.
    nodeErrors.length = 0;
    if (exit === undefined) return this.failNotReady(node, `the server did not become ready in time: ${reason}`);
    const output = quoteLastLines(this.output[exit.node] ?? []);
    return this.failNotReady(exit.node, `the server exited before it was ready (${exit.text}${output})`);
  }

  private failNotReady(node: number, text: string): never {
    if (!this.options.signal.aborted) this.journal.recordError('not-ready', node, text);
    throw new NodeNotReady(node, text);
  }

  /** The only one of `candidates` for which the `leader` command succeeds. */
  async askForLeader(candidates: readonly number[]): Promise<number | undefined> {
    const attempts = { label: 'leader', untilMs: this.options.programs.nowMs() + LEADER_TIMEOUT_MS };
    const isLeader = async (node: number): Promise<boolean> => {
      const { leader } = this.roleOf(node);
      if (leader === undefined || !this.isRunning(node)) return false;
      return (await this.commands.run(leader, { node }, attempts)) === undefined;
    };
    const results = await Promise.all(candidates.map(isLeader));
    const [node, ...rivals] = candidates.filter((_, index) => results[index]);
    if (node === undefined || rivals.length > 0) return undefined;
    this.observedLeaders.push({ node, atMs: this.options.programs.nowMs() });
    return node;
  }

  get commands(): ServerCommands {
    invariant(this.started !== undefined, 'the group has started');
    return this.started.commands;
  }

  get disks(): Disks {
    const { servers } = this.options.programs;
    invariant(servers !== undefined, 'servers can be started');
    return servers.disks;
  }

  get networkChoice(): NetworkChoice | undefined {
    return this.started?.network.choice;
  }

  get talkers(): number[] {
    return this.started?.network.talkers() ?? [];
  }

  roleOf(node: number): ServerRole {
    return roleOf(this.roles, node);
  }

  /** The servers of a role, without the spare ones that have not been started. */
  membersOf({ nodes }: ServerRole): number[] {
    return nodes.filter((node) => !this.isSpare(node));
  }

  isSpare(node: number): boolean {
    return this.commands.servers[node]?.spare === 'waiting';
  }

  canUpgrade(node: number): boolean {
    return this.roleOf(node).upgrade !== undefined && !this.upgraded.has(node) && !this.isSpare(node);
  }

  folderOf(node: number): string {
    return this.commands.servers[node]?.folder ?? '';
  }

  isRunning(node: number): boolean {
    return this.processes[node] !== undefined;
  }

  pause(node: number): void {
    for (const { program } of this.processes[node] ?? []) program.pause();
    this.started?.network.signal(node, 'SIGSTOP');
  }

  resume(node: number): void {
    this.started?.network.signal(node, 'SIGCONT');
    for (const { program } of this.processes[node] ?? []) program.resume();
  }

  kill(node: number): void {
    void this.killAndWait(node);
  }

  /** Resolves when all processes of the server are gone. `stop` replaces SIGKILL, and must also end any daemons. */
  async killAndWait(node: number, stop?: (program: RunningProgram) => void): Promise<void> {
    const processes = this.processes[node] ?? [];
    this.started?.network.whileKilling(node, () => {
      this.processes[node] = undefined;
      for (const { program } of processes) {
        if (stop === undefined) program.kill();
        else stop(program);
      }
      if (stop === undefined) this.started?.network.signal(node, 'SIGKILL');
    });
    await Promise.all(processes.map(({ ended }) => ended));
  }

  /** Shuts a server down gracefully, and kills it if it still runs at `untilMs`. */
  async stop(node: number, untilMs: number): Promise<void> {
    const { programs, signal } = this.options;
    const running = new Set(this.processes[node]);
    this.stopping.add(node);
    this.resume(node);
    for (const process of running) {
      void process.ended.then(() => running.delete(process));
      process.program.kill(this.roleOf(node).stopSignal ?? 'SIGTERM');
    }
    while (running.size > 0 && programs.nowMs() < untilMs && !signal.aborted) await this.sleep(EXIT_POLL_MS);
    if (running.size > 0) this.killedAtShutdown.add(node);
    await this.killAndWait(node);
    this.stopping.delete(node);
  }

  private sleep(forMs: number): Promise<void> {
    return new Promise((resolve) => {
      this.options.programs.after(forMs, resolve);
    });
  }

  close(): void {
    this.isClosed = true;
    this.clients.close();
    for (const { program } of this.processes.flatMap((each) => each ?? [])) program.kill();
    this.probeRelay?.close();
    this.started?.network.close();
    this.started?.commands.removeFolders();
  }

  get peerTraffic(): number {
    return this.started?.network.traffic() ?? 0;
  }

  inject(networkFault: NetworkFault): () => void {
    this.networkFaults.set(networkFault, this.started?.network.blockedTraffic() ?? 0);
    void this.applyNetworkFaults();
    return () => {
      this.networkFaults.delete(networkFault);
      void this.applyNetworkFaults();
    };
  }

  /** Blocks the links that the active faults affect now, and resolves once that is in effect. */
  applyNetworkFaults(): Promise<void> {
    const faults = [...this.networkFaults.keys()];
    const links = allLinks(this.options.names.length).filter(([from, to]) =>
      faults.some(({ affects }) => affects(from, to, false)),
    );
    if (links.join(' ') !== this.blocked.links && this.started !== undefined)
      this.blocked = { links: links.join(' '), applied: this.started.network.block(links) };
    return this.blocked.applied;
  }

  affectedBy(networkFault: NetworkFault): number {
    return (this.started?.network.blockedTraffic() ?? 0) - (this.networkFaults.get(networkFault) ?? 0);
  }

  /** Traffic between servers is opaque, so the leader is assumed to be the last server to acknowledge a write. */
  currentLeader(): number | undefined {
    return this.lastAcknowledged;
  }

  request(client: string, node: number, body: Body, onResponse: (response: NodeResponse) => void): void {
    const role = this.roleOf(node);
    const error = `the role ${role.name} has no client command`;
    if (role.client === undefined) onResponse({ node, error, body: errorBody(TEMPORARILY_UNAVAILABLE, error) });
    else this.clients.request(client, node, body, onResponse);
  }

  /** Probes how the client program handles a lost response. */
  async detectClientBug(): Promise<ClientBug | undefined> {
    const { programs } = this.options;
    const { lastAcknowledged: node = -1 } = this;
    const port = this.commands.servers[node]?.ports.get(CLIENT_PORT)?.listen;
    const via =
      port === undefined || !this.isRunning(node) ? undefined : await this.started?.network.relayTo(node, port);
    if (via === undefined) return undefined;
    const { relay } = via;
    this.probeRelay = relay;
    this.clients.start('watched', node, via);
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
      sleep: (forMs) => this.sleep(forMs),
    });
  }
}
