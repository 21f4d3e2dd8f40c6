/** The stubs of a testbed: their ports, fixed hosts and variables, and their reset between schedules. */
import { createServer, type Socket } from 'node:net';
import { resolve } from 'node:path';
import { fail } from '../../../kernel/failure.ts';
import { invariant } from '../../../kernel/invariant.ts';
import { urlVariableOf } from '../../../kernel/services/expand-variables.ts';
import type { Webhook } from '../../../kernel/services/stubs.ts';
import type { HttpRequest, HttpResponse, Revert, Views } from '../../../kernel/services/testbed.ts';
import { findModule } from '../../files/find-program.ts';
import type { ProcessSpec } from '../../processes/start-process.ts';
import type { Variables } from '../host/launcher.ts';
import { LOOPBACK } from '../proxy/link.ts';
import type { Proxies } from '../proxy/proxies.ts';
import { holdCall, type StubEndpoint } from './held-call.ts';
import { type MockHost, MockServer } from './mock-server.ts';
import { TEST_SECRET } from './signatures.ts';
import { Stub } from './stub.ts';
import { type StubHandler, StubModule } from './stub-module.ts';
import { createStubServer } from './stub-server.ts';
import { TlsTerminator } from './tls-terminator.ts';

const TLS_PORTS = [443, 8443, 465, 2465];

export class StubSet {
  private readonly all: readonly Stub[];
  private readonly proxies: Proxies;
  private readonly host: MockHost;
  private tls: TlsTerminator | undefined;
  /** The stubs whose mock server has state from before the snapshot, which a restart would lose. */
  private seeded: readonly Stub[] = [];

  constructor(proxies: Proxies, host: MockHost) {
    const { stubs, stubOptions } = host.launcher.spec;
    this.proxies = proxies;
    this.host = host;
    this.all = Object.entries(stubs).map(
      ([name, routes]) => new Stub(name, routes, proxies.stubLog, stubOptions?.get(name)),
    );
  }

  async open(): Promise<void> {
    const { launcher } = this.host;
    const hosts = this.hostNames();
    if (hosts.length > 0 && !launcher.isolation.isOn) failWithoutIsolation(hosts);
    if (hosts.length > 0 || this.all.some(({ options }) => options.type === 'smtp'))
      this.tls = await TlsTerminator.create([...hosts, 'localhost', LOOPBACK], launcher);
    for (const stub of this.all) {
      stub.onUnsupported = (error) => launcher.isolation.obstacles.onUnsupported(error);
      stub.module = await this.loadModule(stub);
      if (stub.options.run !== undefined) stub.mock = new MockServer(stub.name, stub.options.run, this.host);
    }
  }

  async reload(): Promise<void> {
    for (const stub of this.all) if (stub.options.module !== undefined) stub.module = await this.loadModule(stub);
  }

  get userCodeCalls(): number {
    return this.all.reduce((sum, stub) => sum + stub.userCodeCalls, 0);
  }

  /** Opens the ports of an actor, and returns its variables. */
  async listen(actor: string): Promise<Variables> {
    const variables = {};
    for (const stub of this.all) {
      const { type, hosts } = stub.options;
      const port = await (type === 'smtp' ? this.openPort(actor, stub, false) : this.proxies.openStub(actor, stub));
      const tlsPort = hosts.length > 0 ? await this.openPort(actor, stub, true) : port;
      for (const { isTls, ...address } of hosts)
        this.host.launcher.isolation.redirects.add(actor, address, (requested) =>
          (isTls ?? TLS_PORTS.includes(requested)) ? tlsPort : port,
        );
      Object.assign(variables, variablesOf(stub, port));
    }
    return variables;
  }

  /** Makes a process trust the stubs' certificate. An HTTP proxy that the test allows must not forward their calls. */
  instrument(spec: ProcessSpec): ProcessSpec {
    if (this.tls === undefined) return spec;
    const direct = [spec.env.no_proxy ?? [], this.hostNames().map((host) => host.replace('*', ''))].flat().join(',');
    return { ...spec, env: { ...this.tls.trust.environment(spec.env), no_proxy: direct, NO_PROXY: direct } };
  }

  /** Holds a request of an action's client as a call of `actor`. */
  send(
    name: string,
    actor: string,
    request: HttpRequest,
    onResponse: (response: HttpResponse | undefined) => void,
  ): void {
    const stub = this.all.find((each) => each.name === name);
    invariant(stub !== undefined, 'a request names a stub of the test');
    holdCall(this.proxies.stubEndpoint(actor, stub), request, {
      socket: { destroy: () => onResponse(undefined) },
      respond: (response) => onResponse({ ...response, cookies: [] }),
      isFromClient: true,
    });
  }

  /** Call it whenever the testbed has become idle. */
  onIdle(): void {
    const rejection = this.tls?.takeRejection();
    if (rejection !== undefined) {
      this.host.launcher.isolation.obstacles.onUnsupported(rejection);
      this.host.activity.throwIfClosed();
    }
    for (const stub of this.all) stub.fireTimers();
  }

  get lastTimerMs(): number {
    return Math.max(...this.all.flatMap(({ module }) => module?.lastTimerMs ?? []));
  }

  takeWebhooks(): Webhook[] {
    return this.all.flatMap(({ outbox }) => outbox.splice(0));
  }

  views(): Views {
    return this.all.some(({ module }) => module) ? { events: this.proxies.stubLog.events } : {};
  }

  snapshot(): void {
    this.proxies.stubLog.snapshot();
    for (const { module } of this.all) module?.snapshot();
    this.seeded = this.all.filter(({ mock }) => mock?.isRunning);
  }

  /** A module or a mock server has only one snapshot, which must therefore stay the same. */
  keepSnapshot(): Revert | undefined {
    const { stubLog } = this.proxies;
    const called = stubLog.calls().map(({ stub }) => stub);
    const hasChanged = this.all.some(({ name, module, mock }) => (module ?? mock) && called.includes(name));
    return hasChanged || stubLog.events.length > 0 ? undefined : stubLog.keepSnapshot();
  }

  /** Returns a clause if the snapshot cannot be restored. */
  restore(): string | undefined {
    const changed = this.seeded.find(({ name }) => this.proxies.stubLog.calls().some(({ stub }) => stub === name));
    if (changed !== undefined) return `the mock server ${changed.name} has state from the setup`;
    this.reset('restore');
    return undefined;
  }

  clear(): void {
    this.seeded = [];
    this.reset('clear');
  }

  private reset(method: 'restore' | 'clear'): void {
    this.proxies.stubLog[method]();
    for (const stub of this.all) {
      stub.outbox.length = 0;
      stub.module?.[method]();
      if (!this.seeded.includes(stub)) stub.mock?.stop();
    }
  }

  private hostNames(): string[] {
    return this.all.flatMap(({ options }) => options.hosts.map(({ host }) => host));
  }

  private async loadModule({ name, options }: Stub): Promise<StubModule | undefined> {
    const { type, module, objects, apiVersion, webhook } = options;
    const { spec, host } = this.host.launcher;
    const factories: (() => StubHandler)[] = [];
    if (module !== undefined) {
      const { loadUserHandler } = await import('./user-handler.ts');
      factories.push(loadUserHandler(name, findModule('stub', resolve(spec.directory, module), host.scope)));
    }
    if (type === 'stripe') {
      const { createStripe } = await import('./stripe/stripe.ts');
      factories.push(() => createStripe(objects, { account: apiVersion, webhook: webhook?.apiVersion }));
    }
    return factories.length === 0 ? undefined : new StubModule(name, () => factories.map((create) => create()));
  }

  private async openPort(actor: string, stub: Stub, isTls: boolean): Promise<number> {
    const {
      proxies,
      tls,
      host: { activity },
    } = this;
    invariant(tls !== undefined, 'SMTP and fixed hosts have a certificate');
    const startTls = (socket: Socket): Socket => activity.watch(tls.accept(actor, stub.name, socket), actor);
    const serve = await connectionHandler(stub, proxies.stubEndpoint(actor, stub), startTls);
    return proxies.listen(
      createServer((socket) => {
        activity.watch(socket, actor);
        serve(isTls ? startTls(socket) : socket);
      }),
    );
  }
}

async function connectionHandler(
  { options }: Stub,
  endpoint: StubEndpoint,
  startTls: (socket: Socket) => Socket,
): Promise<(socket: Socket) => void> {
  if (options.type === 'smtp') {
    const { SmtpSession } = await import('./smtp-session.ts');
    return (socket) => new SmtpSession(endpoint, socket, startTls, options.auth).start();
  }
  const server = createStubServer(endpoint);
  return (socket) => server.emit('connection', socket);
}

function variablesOf({ name, options: { type, webhook } }: Stub, port: number): Variables {
  const values = {
    URL: `${type === 'smtp' ? 'smtp' : 'http'}://${LOOPBACK}:${port}`,
    ...(type === 'smtp' && { HOST: LOOPBACK, PORT: String(port) }),
    ...(type === 'stripe' && { SECRET_KEY: 'sk_test_quorate', PUBLISHABLE_KEY: 'pk_test_quorate' }),
    ...((type === 'stripe' || webhook) && { WEBHOOK_SECRET: webhook?.secret ?? TEST_SECRET }),
  };
  return Object.fromEntries(
    Object.entries(values).map(([suffix, value]) => [urlVariableOf(name).replace(/URL$/, suffix), value]),
  );
}

function failWithoutIsolation(hosts: readonly string[]): never {
  return fail('input/conflict', {
    message: 'without isolation, calls to a fixed host would reach the real server',
    path: 'field stubs',
    received: `${hosts.join(', ')} with QUORATE_ISOLATION=off`,
    nextStep: "Unset QUORATE_ISOLATION. Or set host: [] in the stub, and give the client the stub's URL with env.",
  });
}
