/** Implements `Testbed` with real processes. */
import { join } from 'node:path';
import { urlVariableOf, variableText } from '../../kernel/expand-variables.ts';
import { invariant } from '../../kernel/invariant.ts';
import type {
  BrokerMessage,
  CallRow,
  Exit,
  HttpRequest,
  HttpResponse,
  Observations,
  RoundTrip,
  Row,
  ServiceCommand,
  Testbed,
  TestbedSpec,
} from '../../kernel/testbed.ts';
import { freePort } from '../processes/relay.ts';
import { Activity } from './host/activity.ts';
import { TimeController } from './host/clock/time-controller.ts';
import { VirtualClock } from './host/clock/virtual-clock.ts';
import { Isolation } from './host/isolation/isolation.ts';
import type { IsolationSetup } from './host/isolation/setup.ts';
import { type Host, Launcher, type Variables } from './host/launcher.ts';
import { SourceTracer } from './host/sources/source-tracer.ts';
import { findListener, sendRequest } from './http-client.ts';
import { LOOPBACK } from './proxy/link.ts';
import type { CreateProtocol } from './proxy/protocol.ts';
import { Proxies } from './proxy/proxies.ts';
import { requireVirtualTime, type Store } from './stores/store.ts';
import { type SharedMigration, StoreSet } from './stores/store-set.ts';
import { StubSet } from './stubs/stub-set.ts';

const LOG_LINES_MAX = 1_000;

interface Endpoint {
  readonly variables: Variables;
  readonly port: number;
  host: string;
}

export class ProcessTestbed implements Testbed {
  readonly spec: TestbedSpec;
  readonly isolation: Isolation;
  private readonly preload: string;
  private readonly activity: Activity;
  private readonly launcher: Launcher;
  private readonly proxies: Proxies;
  private readonly clock: VirtualClock;
  private readonly sources: SourceTracer;
  private readonly time: TimeController;
  private readonly endpoints = new Map<string, Endpoint>();
  private readonly stores: StoreSet;
  private readonly stubs: StubSet;
  private lines: { readonly actor: string; readonly text: string }[] = [];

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
    this.sources = new SourceTracer(this.launcher);
    this.clock = new VirtualClock(join(clockFolder, 'virtual-clock'));
    this.time = new TimeController({
      clock: this.clock,
      activity: this.activity,
      proxies: this.proxies,
      actors: spec.actors,
      stores: () => this.stores.all,
    });
    this.stores = new StoreSet({
      launcher: this.launcher,
      activity: this.activity,
      wallMs: () => this.wallMs(),
      clockVariables: { LD_PRELOAD: preload, VIRTUAL_WALL_CLOCK: this.clock.path },
    });
    this.stubs = new StubSet(this.proxies, {
      launcher: this.launcher,
      activity: this.activity,
      clockVariables: { LD_PRELOAD: preload, VIRTUAL_WALL_CLOCK: this.clock.path },
    });
  }

  async open(shared: SharedMigration): Promise<void> {
    const { spec } = this;
    await this.stubs.open();
    await this.stores.open(shared, async () => {
      const codecs = new Map<Store, CreateProtocol>();
      for (const store of this.stores.all)
        if (spec.stores[store.name]?.isExposed) codecs.set(store, await store.loadCodec());
      for (const actor of spec.actors) this.endpoints.set(actor, await this.openEndpoint(actor, codecs));
      return this.directVariables();
    });
    await requireVirtualTime(this.stores.all, this.clock);
  }

  async recreate(): Promise<void> {
    for (const actor of this.spec.actors) this.kill(actor);
    await this.activity.idle();
    this.time.reset(this.stores.image.wallMs);
    this.isolation.files.state.onStartup();
    this.sources.setStarting(true);
    this.stubs.clear();
    this.proxies.outages.clear();
    this.lines = [];
    await this.stores.recreate();
  }

  async snapshot(): Promise<void> {
    this.time.snapshot();
    this.isolation.files.state.onSnapshot();
    this.sources.setStarting(false);
    this.stubs.snapshot();
    await this.stores.snapshot();
  }

  /** The time of day returns too, because seeded rows and tokens would otherwise expire after a few schedules. */
  async restore(): Promise<boolean> {
    this.activity.throwIfClosed();
    this.proxies.outages.clear();

    return this.stores.restore(this.hasTransaction(), async () => {
      if (!(await this.time.restore())) return `${this.time.scheduler} remembers the time of its next scheduled job`;
      this.lines = [];
      return this.stubs.restore();
    });
  }

  alignTimers(): Promise<void> {
    return this.time.align();
  }

  restoreObstacle(): string | undefined {
    return this.stores.obstacle;
  }

  staleScheduler(): string | undefined {
    return this.time.scheduler;
  }

  async evict(target: string): Promise<boolean> {
    return (await this.stores.named(target)?.evict?.()) ?? false;
  }

  traceSources(isOn: boolean): void {
    this.sources.isOn = isOn;
  }

  start(actor: string, command: ServiceCommand, onExit: (exit: Exit) => void, saved: Row = {}): void {
    const spec = this.launcher.userProcess(command, {
      ...Object.fromEntries(Object.entries(saved).map(([name, value]) => [name, variableText(value) ?? ''])),
      LD_PRELOAD: [this.preload, process.env.LD_PRELOAD].filter(Boolean).join(':'),
      // An embedded store extends LD_PRELOAD.
      ...this.endpoint(actor).variables,
      VIRTUAL_CLOCK: this.clock.path,
    });
    const onLine = (text: string): void => {
      if (this.lines.push({ actor, text }) > LOG_LINES_MAX) this.lines.shift();
    };
    void this.launcher.start(actor, this.sources.instrument(actor, this.stubs.instrument(spec)), onLine).then(onExit);
  }

  kill(actor: string): void {
    this.isolation.kill(actor);
    this.sources.forget(actor);
    this.proxies.disconnect(actor);
  }

  urls(): Variables {
    const names = Object.keys(this.spec.stubs).map(urlVariableOf);
    return Object.fromEntries(Object.entries(this.directVariables()).filter(([name]) => names.includes(name)));
  }

  async isListening(actor: string): Promise<boolean> {
    const endpoint = this.endpoint(actor);
    const host = await findListener(endpoint.port);
    endpoint.host = host ?? endpoint.host;
    await this.activity.idle([actor]);
    return host !== undefined;
  }

  send(actor: string, request: HttpRequest, onResponse: (response: HttpResponse | undefined) => void): void {
    if (request.stub !== undefined) {
      this.stubs.send(request.stub, actor, request, onResponse);
      return;
    }
    const { host, port } = this.endpoint(actor);
    void sendRequest({ host, port }, request, (socket) => this.activity.watch(socket, actor)).then(
      onResponse,
      (error: Error) => {
        this.lines.push({ actor, text: `The request could not be sent: ${error.message}` });
        onResponse(undefined);
      },
    );
  }

  publish(actor: string, message: BrokerMessage, onResult: (error: string | undefined) => void): void {
    void this.stores
      .named(message.store)
      ?.publish?.(actor, message)
      .then(onResult, (error: Error) => onResult(error.message));
  }

  onPause(actor: string, pauseMs: number): void {
    for (const store of this.stores.all) store.onPause?.(actor, pauseMs);
  }

  takeWebhooks(): ReturnType<Testbed['takeWebhooks']> {
    return this.stubs.takeWebhooks();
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
    await this.time.advance(ms, suspended);
    this.stubs.onIdle();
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

  async isLocked(): Promise<boolean> {
    return this.hasTransaction() && (await this.stores.database?.isLocked()) === true;
  }

  async tables(names?: readonly string[]): ReturnType<Testbed['tables']> {
    return (await this.stores.database?.tables(names)) ?? {};
  }

  async changes(): ReturnType<Testbed['changes']> {
    return (await this.stores.database?.changes()) ?? {};
  }

  query(sql: string, observations: Observations): Promise<readonly Row[] | string> {
    invariant(this.stores.database !== undefined, 'a test with SQL checks has a database');
    return this.stores.database.query(sql, observations);
  }

  runCheck(command: ServiceCommand, observations: Observations): Promise<Exit> {
    const spec = { ...this.launcher.userProcess(command, this.directVariables()), input: JSON.stringify(observations) };
    return this.activity.limit('A check', this.launcher.start('A check', spec));
  }

  log(): ReturnType<Testbed['log']> {
    return [...this.lines];
  }

  escapes(): ReturnType<Testbed['escapes']> {
    this.isolation.files.recordUncontrolledState();
    return this.isolation.recorded();
  }

  realTimePrograms(): readonly string[] {
    return this.time.realTimePrograms();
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

  private async openEndpoint(actor: string, codecs: ReadonlyMap<Store, CreateProtocol>): Promise<Endpoint> {
    const { proxies } = this;
    const port = await freePort();
    const variables: Record<string, string> = {
      ACTOR: actor,
      PORT: String(port),
      SERVICE_URL: `http://${LOOPBACK}:${port}`,
    };
    for (const [store, createProtocol] of codecs)
      Object.assign(variables, store.variables(await proxies.openProxy(actor, store.name, store.port, createProtocol)));
    Object.assign(variables, await this.stubs.listen(actor));
    return { variables, port, host: LOOPBACK };
  }

  /** The environment of migrations and checks, which use no proxy. */
  private directVariables(): Variables {
    const [first] = this.endpoints.values();
    return Object.assign({}, first?.variables, ...this.stores.all.map((store) => store.variables(store.port)));
  }

  private endpoint(actor: string): Endpoint {
    const endpoint = this.endpoints.get(actor);
    invariant(endpoint !== undefined, 'every actor has an endpoint');
    return endpoint;
  }

  private hasTransaction(): boolean {
    return [...this.proxies.links].some(
      ({ options, unanswered }) =>
        options.target === this.stores.database?.name &&
        (options.protocol.isInTransaction || options.protocol.hasTableLocks || unanswered),
    );
  }
}
