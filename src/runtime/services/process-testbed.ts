/** Implements `Testbed` with real processes. */

import type { Socket } from 'node:net';
import { join, resolve } from 'node:path';
import { variableText } from '../../kernel/services/expand-variables.ts';
import { APPLY_FILES, type Relation } from '../../kernel/services/migration.ts';
import type { Inputs } from '../../kernel/services/project-state.ts';
import { storeName } from '../../kernel/services/service-names.ts';
import type { RoundTrip } from '../../kernel/services/statement.ts';
import type {
  BrokerMessage,
  CallRow,
  Exit,
  HttpRequest,
  HttpResponse,
  Observations,
  Revert,
  Row,
  ServiceCommand,
  Testbed,
  TestbedSpec,
} from '../../kernel/services/testbed.ts';
import type { TestbedReuse } from '../../kernel/services/testbed-reuse.ts';
import { MIGRATION_TOOLS } from '../../kernel/services/versions.ts';
import type { ProcessSpec } from '../processes/start-process.ts';
import { FunctionTracer } from './changes/function-tracer.ts';
import { Endpoints } from './endpoints.ts';
import { Activity } from './host/activity.ts';
import { TimeController } from './host/clock/time-controller.ts';
import { VirtualClock } from './host/clock/virtual-clock.ts';
import { InputTrace, type ProcessInputs, staleActorsOf } from './host/input-trace.ts';
import { Isolation } from './host/isolation/isolation.ts';
import type { IsolationSetup } from './host/isolation/setup.ts';
import { type Host, Launcher, type Variables } from './host/launcher.ts';
import { SourceTracer } from './host/sources/source-tracer.ts';
import { sendRequest } from './http-client.ts';
import { readScript } from './migration-tools/read-scripts.ts';
import { Proxies } from './proxy/proxies.ts';
import { requireVirtualTime } from './stores/store.ts';
import { type SharedMigrations, StoreSets } from './stores/store-sets.ts';
import { StubSet } from './stubs/stub-set.ts';
import { Topology } from './topology.ts';

const LOG_LINES_MAX = 1_000;

export class ProcessTestbed implements Testbed {
  readonly spec: TestbedSpec;
  readonly isolation: Isolation;
  readonly topology: Topology;
  readonly changeTracer: FunctionTracer;
  private readonly inputs: InputTrace;
  private readonly preload: string;
  private readonly activity: Activity;
  private readonly launcher: Launcher;
  private readonly proxies: Proxies;
  private readonly clock: VirtualClock;
  private readonly sources: SourceTracer;
  private readonly time: TimeController;
  private readonly endpoints: Endpoints;
  private readonly stores: StoreSets;
  private readonly stubs: StubSet;
  private lines: { readonly actor: string; readonly text: string }[] = [];
  private steps = 0;
  /** The current start of each actor that has not been seen listening, or been killed, since. */
  private readonly starts = new Map<string, object>();

  /** The stores' user must be able to read `preload` and `clockFolder`. */
  constructor(host: Host, spec: TestbedSpec, preload: string, clockFolder: string, isolation: IsolationSetup) {
    this.spec = spec;
    this.preload = preload;
    this.activity = new Activity(spec.timeoutMs);
    this.isolation = new Isolation(
      isolation,
      this.activity,
      (port) => this.proxies.ports.has(port) || this.stores.all.some((store) => store.port === port),
    );
    this.launcher = new Launcher(host, spec, this.activity, this.isolation);
    this.proxies = new Proxies(this.activity, () => this.wallMs());
    this.endpoints = new Endpoints(this.launcher, this.proxies);
    this.sources = new SourceTracer(this.launcher);
    this.changeTracer = new FunctionTracer(this.launcher);
    this.inputs = new InputTrace(this.isolation);
    this.clock = new VirtualClock(join(clockFolder, 'virtual-clock'));
    this.time = new TimeController({
      clock: this.clock,
      activity: this.activity,
      proxies: this.proxies,
      actors: spec.actors,
      stores: () => this.stores.all,
    });
    this.stores = new StoreSets({
      launcher: spec.upgrade?.schema === 'old' ? this.launcher.forOldVersion() : this.launcher,
      activity: this.activity,
      wallMs: () => this.wallMs(),
      isGoClient: (actor) => this.time.processes.isGoClient(actor),
      clockVariables: { LD_PRELOAD: preload, VIRTUAL_WALL_CLOCK: this.clock.path },
    });
    this.topology = new Topology(this.stores, this.proxies, this.activity, isolation.supervisor);
    this.stubs = new StubSet(this.proxies, {
      launcher: this.launcher,
      activity: this.activity,
      clockVariables: { LD_PRELOAD: preload, VIRTUAL_WALL_CLOCK: this.clock.path },
    });
  }

  async open(migrations: SharedMigrations): Promise<void> {
    const { spec } = this;
    await this.stubs.open();
    await this.endpoints.open(this.stubs);
    await this.stores.open(migrations, async (service) => {
      for (const store of this.stores.of(service))
        if (spec.stores[storeName(service, store.name)]?.isExposed) await this.endpoints.expose(store, service);
      return this.directVariables(service);
    });
    // The migration gets the port of the first actor.
    for (const actor of spec.actors.slice(0, 1)) this.endpoints.of(actor).port.isFixed = this.stores.mayContainPorts;
    await requireVirtualTime(this.stores.all, this.clock);
  }

  get areStoresCurrent(): boolean {
    return this.stores.areCurrent;
  }

  get migrationInputs(): Inputs | undefined {
    return this.stores.inputs;
  }

  get hasMigratedFiles(): boolean {
    return this.stores.haveFiles;
  }

  get reuse(): TestbedReuse {
    const { inputs, stubs } = this;
    return {
      traceInputs: async (start) => {
        const calls = stubs.userCodeCalls;
        let processes: readonly ProcessInputs[] | undefined;
        inputs.begin();
        await start().finally(() => {
          processes = inputs.end();
        });
        // The files of a stub module or a mock server are not traced.
        if (stubs.userCodeCalls > calls) return () => 'all';
        return () => staleActorsOf(processes);
      },
      reloadStubs: () => stubs.reload(),
    };
  }

  async recreate(hasFixedPhase = false): Promise<void> {
    for (const actor of this.spec.actors) this.kill(actor);
    await this.activity.idle();
    this.time.reset(this.stores.wallMs, hasFixedPhase);
    this.isolation.files.store.recreate();
    this.sources.setStarting(true);
    this.stubs.clear();
    this.proxies.outages.clear();
    this.lines = [];
    await this.stores.recreate();
  }

  async snapshot(): Promise<void> {
    this.time.snapshot();
    this.isolation.files.store.snapshot();
    this.sources.setStarting(false);
    this.stubs.snapshot();
    await this.stores.snapshot();
  }

  async keepSnapshot(): Promise<Revert | undefined> {
    const reverts = [this.time.keepSnapshot(), this.isolation.files.store.keepSnapshot(), this.stubs.keepSnapshot()];
    for (const store of this.stores.all) reverts.push(await store.keepSnapshot?.());
    if (reverts.includes(undefined)) return undefined;
    return () => {
      for (const revert of reverts) revert?.();
    };
  }

  /** The time of day returns too, because seeded rows and tokens would otherwise expire after a few schedules. */
  async restore(mayBeStale: readonly string[] = [], ahead: readonly string[] = []): Promise<boolean> {
    this.activity.throwIfClosed();
    this.proxies.outages.clear();
    for (const link of this.proxies.links) link.promote();

    return this.stores.restore(
      (store) => this.hasTransaction(store),
      async () => {
        if (!(await this.time.restore(mayBeStale, ahead)))
          return `process ${this.time.schedulers[0]} remembers the time of its next scheduled job`;
        this.lines = [];
        return this.isolation.files.store.restore() ?? this.stubs.restore();
      },
    );
  }

  alignTimers(): Promise<void> {
    // This fires the pending timers before the next request.
    this.isolation.files.store.requests.onJump(Infinity);
    return this.time.align();
  }

  restoreObstacle(): string | undefined {
    return this.stores.shared.obstacle;
  }

  staleSchedulers(): readonly string[] {
    return this.time.schedulers;
  }

  async evict(target: string): Promise<boolean> {
    return (await this.stores.named(target)?.evict?.()) ?? false;
  }

  traceSources(isOn: boolean): void {
    this.sources.setOn(isOn);
  }

  start(actor: string, command: ServiceCommand, onExit: (exit: Exit) => void, saved: Row = {}): void {
    const version = this.spec.upgrade?.oldActors.includes(actor) ? this.launcher.forOldVersion() : this.launcher;
    const launcher = version.forService(this.endpoints.of(actor).service);
    const spec = this.processOf(actor, command, launcher, {
      ...Object.fromEntries(Object.entries(saved).map(([name, value]) => [name, variableText(value) ?? ''])),
      LD_PRELOAD: [this.preload, process.env.LD_PRELOAD].filter(Boolean).join(':'),
      // An embedded store extends LD_PRELOAD.
      ...this.endpoints.of(actor).variables,
      VIRTUAL_CLOCK: this.clock.path,
      VIRTUAL_CLOCK_ACTOR: String(this.time.onStart(actor)),
    });
    const onLine = (text: string): void => {
      if (this.lines.push({ actor, text }) > LOG_LINES_MAX) this.lines.shift();
    };
    this.isolation.files.store.onStart(actor);
    const hooked = this.sources.instrument(actor, this.stubs.instrument(spec));
    const traced = this.inputs.instrument(actor, this.changeTracer.instrument(hooked));
    this.starts.set(actor, traced);
    this.endpoints.of(actor).port.hasForeignListener = false;
    const exitOrRestart = async (exit: Exit): Promise<void> => {
      if (!(await this.endpoints.moveIfLost(actor)) || this.starts.get(actor) !== traced) return onExit(exit);
      this.kill(actor);
      this.start(actor, command, onExit, saved);
    };
    void this.launcher.start(actor, traced, onLine).then((exit) => {
      if (this.starts.get(actor) === traced && this.mayHaveLostPort(actor)) this.activity.track(exitOrRestart(exit));
      else onExit(exit);
    });
  }

  /** A command that does not use its port must not run twice. Without isolation, a bind is invisible. */
  private mayHaveLostPort(actor: string): boolean {
    const { port } = this.endpoints.of(actor);
    const { isOn, boundPorts } = this.isolation;
    return port.hasForeignListener || !isOn || boundPorts.get(actor)?.has(port.number) === true;
  }

  kill(actor: string): void {
    this.starts.delete(actor);
    this.isolation.kill(actor);
    this.sources.forget(actor);
    this.proxies.disconnect(actor);
  }

  urls(): Variables {
    return this.endpoints.urls();
  }

  async isListening(actor: string): Promise<boolean> {
    const endpoint = this.endpoints.of(actor);
    const host = await endpoint.port.findListener();
    if (host !== undefined) {
      this.isolation.files.store.requests.servers.add(actor);
      this.starts.delete(actor);
      // Sessions and stored URLs may contain the port from now on.
      endpoint.port.isFixed = true;
    }
    // A server may keep running after its bind has failed.
    else if (endpoint.port.hasForeignListener) this.isolation.kill(actor);
    endpoint.host = host ?? endpoint.host;
    await this.activity.idle([actor]);
    return host !== undefined;
  }

  otherPorts(actor: string): readonly number[] {
    const ports = [...(this.isolation.boundPorts.get(actor) ?? [])];
    return ports.length === 0 || ports.includes(this.endpoints.of(actor).port.number) ? [] : ports;
  }

  send(actor: string, request: HttpRequest, onResponse: (response: HttpResponse | undefined) => void): void {
    if (request.stub !== undefined) {
      this.stubs.send(request.stub, actor, request, onResponse);
      return;
    }
    this.isolation.unshared?.onRequest();
    const { host, origin } = this.endpoints.of(actor);
    const port = this.endpoints.of(actor).port.number;
    const { store } = this.isolation.files;
    const watch = (socket: Socket): Socket => this.activity.watch(socket, actor);
    void origin
      .send(request, port, async (presented) => {
        const { steps } = this;
        const response = await sendRequest({ host, port }, request, watch, presented).finally(
          store.requests.onRequest(),
        );
        store.onCookies(request.headers.cookie?.split(';') ?? [], response?.cookies ?? []);
        return { response, hasWork: this.steps > steps };
      })
      .then(onResponse, (error: Error) => {
        this.lines.push({ actor, text: `The request could not be sent: ${error.message}` });
        onResponse(undefined);
      });
  }

  publish(actor: string, message: BrokerMessage, onResult: (error: string | undefined) => void): void {
    void this.stores
      .named(message.store)
      ?.publish?.(actor, message)
      .then(onResult, (error: Error) => onResult(error.message));
  }

  onStep(actor: string, process: string): void {
    this.steps += 1;
    this.isolation.files.store.onStep(actor, process);
  }

  onPause(actor: string, pauseMs: number): void {
    for (const store of this.stores.all) store.onPause?.(actor, pauseMs);
  }

  takeWebhooks(): ReturnType<Testbed['takeWebhooks']> {
    return this.stubs.takeWebhooks();
  }

  lastStubTimerMs(): number {
    return this.stubs.lastTimerMs;
  }

  async settle(): Promise<void> {
    await this.time.settle();
    this.stubs.onIdle();
  }

  held(): readonly RoundTrip[] {
    return this.sources.annotate(this.proxies.held());
  }

  takeUnheldErrors(): ReturnType<Testbed['takeUnheldErrors']> {
    return this.proxies.errors.splice(0);
  }

  isBlocked(actor: string): boolean {
    return [...this.proxies.links].some(({ options, unanswered }) => options.actor === actor && unanswered);
  }

  setAvailable(target: string, isAvailable: boolean): void {
    this.proxies.setAvailable(target, isAvailable);
  }

  async advance(ms: number, suspended: readonly string[]): Promise<void> {
    this.isolation.files.store.requests.onJump(ms);
    await this.time.advance(ms, suspended);
    this.stubs.onIdle();
  }

  shiftWallClock(ms: number): void {
    this.time.shiftWall(ms);
  }

  limitJump(ms: number): number {
    return Math.min(ms, ...this.stores.all.map((store) => store.limitJump?.(ms) ?? ms));
  }

  timers(): ReturnType<Testbed['timers']> {
    return this.time.deadlines();
  }

  wallMs(): number {
    return this.clock.wallMs;
  }

  calls(): readonly CallRow[] {
    return this.proxies.stubLog.calls();
  }

  async views(names?: readonly string[]): ReturnType<Testbed['views']> {
    return { ...(await this.stores.views(names)), ...this.stubs.views() };
  }

  fileWrites(): number {
    return this.isolation.files.store.writes;
  }

  isLocked(): Promise<boolean> {
    return this.stores.isLocked((store) => this.hasTransaction(store));
  }

  tables(names?: readonly string[]): ReturnType<Testbed['tables']> {
    return this.stores.tables(names);
  }

  collections(): ReturnType<Testbed['collections']> {
    return this.stores.collections();
  }

  catalog(): ReturnType<Testbed['catalog']> {
    return this.stores.catalog();
  }

  write(table: Relation, sql: string): ReturnType<Testbed['write']> {
    return this.stores.databaseOf(table.service).write(table, sql);
  }

  probeWrites(table: Relation): ReturnType<Testbed['probeWrites']> {
    return this.stores.databaseOf(table.service).probeWrites(table);
  }

  observeLocks(hasGeneratedRows = false): ReturnType<Testbed['observeLocks']> {
    return this.stores.observeLocks(hasGeneratedRows);
  }

  changes(): ReturnType<Testbed['changes']> {
    return this.stores.changes();
  }

  query(sql: string, observations: Observations): Promise<readonly Row[] | string> {
    return this.stores.query(sql, observations);
  }

  runCheck(command: ServiceCommand, observations: Observations): Promise<Exit> {
    const spec = { ...this.launcher.userProcess(command, this.directVariables()), input: JSON.stringify(observations) };
    return this.activity.limit('A check', this.launcher.start('A check', spec));
  }

  log(): ReturnType<Testbed['log']> {
    return [...this.lines];
  }

  get fileCaches(): NonNullable<Testbed['fileCaches']> {
    return this.isolation.files;
  }

  escapes(): ReturnType<Testbed['escapes']> {
    this.isolation.files.recordSharedFiles();
    return this.isolation.recorded();
  }

  dismissObstacles(): boolean {
    return this.isolation.obstacles.dismiss();
  }

  onStarted(): void {
    this.isolation.obstacles.onStarted();
  }

  realTimePrograms(): readonly string[] {
    return this.time.processes.realTimePrograms();
  }

  demandsTls(): boolean {
    return this.proxies.demandsTls;
  }

  close(): void {
    this.launcher.close();
    this.proxies.close();
    this.activity.close();
    this.clock.close();
    this.sources.close();
  }

  private processOf(actor: string, command: ServiceCommand, launcher: Launcher, variables: Variables): ProcessSpec {
    if (typeof command === 'string' || command[0] !== APPLY_FILES) return launcher.userProcess(command, variables);
    const { directory } = launcher.spec;
    const env = launcher.environmentOf(variables);
    const tool = MIGRATION_TOOLS.find((name) => name === command[1]) ?? 'autocommit';
    const client = this.stores.databaseOf(this.endpoints.of(actor).service).scriptClient(
      command.slice(2).map((path) => readScript(launcher.spec, tool, resolve(directory, path))),
      { ...variables, SQLITE_PATH: env.SQLITE_PATH ?? '' },
    );
    return { ...client, directory, env, signals: 'tree' };
  }

  /** The environment of migrations and checks, which use no proxy. */
  private directVariables(service?: string): Variables {
    return { ...this.endpoints.commonVariables, ...this.stores.variables(service) };
  }

  private hasTransaction(store: string): boolean {
    return [...this.proxies.links].some(
      ({ options, unanswered }) =>
        options.target === store && (options.protocol.isInTransaction || options.protocol.hasTableLocks || unanswered),
    );
  }
}
