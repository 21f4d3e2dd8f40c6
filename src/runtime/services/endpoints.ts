/** The addresses of each process of a testbed: its own port, its proxies, and the fixed addresses that lead to them. */

import { connect } from 'node:net';
import { fail } from '../../kernel/failure.ts';
import { invariant } from '../../kernel/invariant.ts';
import { urlVariableOf } from '../../kernel/services/expand-variables.ts';
import { parseReplicaName, storeName } from '../../kernel/services/service-names.ts';
import type { Launcher, Variables } from './host/launcher.ts';
import { ServerPort } from './host/server-port.ts';
import { LOOPBACK } from './proxy/link.ts';
import type { Proxies } from './proxy/proxies.ts';
import { fixedPortOf, SharedOrigin, sharedOriginOf } from './shared-origin.ts';
import { redirectStore } from './store-redirects.ts';
import type { Store } from './stores/store.ts';
import { scopeVariables } from './stores/store-sets.ts';
import type { StubSet } from './stubs/stub-set.ts';

interface Endpoint {
  /** The service whose folder, environment and stores the process has. */
  readonly service: string | undefined;
  readonly variables: Record<string, string>;
  readonly port: ServerPort;
  host: string;
  readonly origin: SharedOrigin;
}

export class Endpoints {
  private readonly byActor = new Map<string, Endpoint>();
  private readonly launcher: Launcher;
  private readonly proxies: Proxies;

  constructor(launcher: Launcher, proxies: Proxies) {
    this.launcher = launcher;
    this.proxies = proxies;
  }

  /** The variables of the first actor, which migrations, checks and requests share. */
  get commonVariables(): Variables {
    const [first] = this.byActor.values();
    return first?.variables ?? {};
  }

  of(actor: string): Endpoint {
    const endpoint = this.byActor.get(actor);
    invariant(endpoint !== undefined, 'every actor has an endpoint');
    return endpoint;
  }

  urls(): Variables {
    const { stubs, services } = this.launcher.spec;
    const names = Object.keys({ ...stubs, ...services }).map(urlVariableOf);
    return Object.fromEntries(Object.entries(this.commonVariables).filter(([name]) => names.includes(name)));
  }

  async open(stubs: StubSet): Promise<void> {
    const { actors, services = {} } = this.launcher.spec;
    const origins = new Map(
      [undefined, ...Object.keys(services)].map((service) => [service, new SharedOrigin(this.originOf(service))]),
    );
    for (const actor of actors) {
      const [service] =
        Object.entries(services).find(([, { replicas, workers }]) => [...replicas, ...workers].includes(actor)) ?? [];
      const port = await ServerPort.choose(actor, this.launcher.activity);
      const own = { ACTOR: parseReplicaName(actor).actor, PORT: String(port.number), SERVICE_URL: urlOf(port.number) };
      const [variables, origin] = [{ ...own, ...(await stubs.listen(actor)) }, origins.get(service)];
      invariant(origin !== undefined, 'every service has an origin');
      this.byActor.set(actor, { service, variables, port, host: LOOPBACK, origin });
      this.assignPort(actor);
      this.redirectOwnOrigin(actor);
      await this.openServiceProxies(actor);
      this.redirectCommonUrls(actor);
    }
  }

  /** Opens a proxy for each process that may use the store. */
  async expose(store: Store, owner: string | undefined): Promise<void> {
    const { spec, isolation, activity } = this.launcher;
    const name = storeName(owner, store.name);
    const create = await store.loadCodec();
    const createProtocol: typeof create = (client) => {
      isolation.observed.stores.add(name);
      return create(client);
    };
    const actors: string[] = [];
    for (const [actor, { service, variables }] of this.byActor) {
      if (owner !== undefined && (service ?? owner) !== owner) continue;
      const port = await this.proxies.openProxy(actor, name, store.port, createProtocol, store.locks?.wrap);
      Object.assign(variables, scopeVariables(store.variables(port), owner, service));
      const { replica } = store;
      if (replica !== undefined) {
        const replicaPort = await this.proxies.openProxy(actor, name, store.port, createProtocol, undefined, () =>
          replica.createFilter(),
        );
        Object.assign(variables, scopeVariables(replica.variables(replicaPort), owner, service));
      }
      if (owner === undefined || owner === service) actors.push(actor);
    }
    const { addresses = [] } = spec.stores[name] ?? {};
    if (addresses.length > 0)
      await redirectStore(
        { store, name, addresses, createProtocol, actors },
        { proxies: this.proxies, isolation, activity },
      );
  }

  /** Call it after a failed start. Returns whether the actor had lost its port, and now has another. */
  async moveIfLost(actor: string): Promise<boolean> {
    const { port, variables } = this.of(actor);
    const lost = port.number;
    if (!(await port.moveIfLost())) return false;
    this.launcher.isolation.reserved.ports.delete(lost);
    variables.PORT = String(port.number);
    if (variables.SERVICE_URL === urlOf(lost)) variables.SERVICE_URL = urlOf(port.number);
    this.assignPort(actor);
    return true;
  }

  private assignPort(actor: string): void {
    const { spec, isolation } = this.launcher;
    // A worker that calls its own SERVICE_URL is misconfigured, and its refusal says so.
    if (!spec.workers?.includes(actor)) isolation.reserved.ports.add(this.of(actor).port.number);
    this.moveFixedPorts(actor);
  }

  /** Without isolation, a call to a shared origin could reach another program. */
  private originOf(service: string | undefined): URL | undefined {
    const { isolation, spec } = this.launcher;
    return isolation.isOn ? sharedOriginOf(spec, service) : undefined;
  }

  private publicPortOf(service: string | undefined): number | undefined {
    const origin = this.originOf(service);
    return fixedPortOf(this.launcher.spec, service) ?? (origin && Number(origin.port));
  }

  /** A replica that calls its public port reaches itself. With several services, all others use the service's proxy. */
  private redirectOwnOrigin(actor: string): void {
    const { redirects } = this.launcher.isolation;
    const { service, port } = this.of(actor);
    const publicPort = this.publicPortOf(service);
    if (publicPort === undefined) return;
    if (service === undefined) redirects.addReplica(publicPort, actor, () => port.number);
    else if (parseReplicaName(actor).service !== undefined)
      redirects.add(actor, { host: LOOPBACK, port: publicPort }, () => port.number);
  }

  /** A replica that binds its fixed port gets its own. */
  private moveFixedPorts(actor: string): void {
    const { service, port } = this.of(actor);
    const { isolation, spec } = this.launcher.forService(service);
    const [main, ...others] = spec.fixedPorts ?? [];
    if (main === undefined) return;
    if (!isolation.isOn) failWithoutIsolation(main);
    isolation.redirects.addListener(actor, main, port.number);
    for (const other of others) isolation.redirects.addListener(actor, other, 0);
  }

  private async openServiceProxies(actor: string): Promise<void> {
    const { spec, isolation } = this.launcher;
    const { service, variables } = this.of(actor);
    const servers = Object.entries(spec.services ?? {}).filter(([, { replicas }]) => replicas.length > 0);
    for (const [name, server] of servers) {
      const publicPort = this.publicPortOf(name);
      const port = await this.proxies.openService(actor, name, (replica) =>
        connect(this.of(replica).port.number, this.of(replica).host),
      );
      variables[urlVariableOf(name)] = urlOf(port);
      if (service === undefined && name === servers[0]?.[0]) variables.SERVICE_URL = urlOf(port);
      for (const host of server.hosts) isolation.redirects.add(actor, { host }, () => port);
      // Services with the same port can be told apart only by their hosts.
      if (publicPort !== undefined && servers.filter(([each]) => this.publicPortOf(each) === publicPort).length === 1)
        isolation.redirects.add(actor, { host: LOOPBACK, port: publicPort }, () => port);
    }
  }

  /** A service may store a URL that it got in a request. Whoever calls it must reach its own proxy, which names the sender. */
  private redirectCommonUrls(actor: string): void {
    for (const [name, url] of Object.entries(this.urls())) {
      const own = this.of(actor).variables[name] ?? url;
      if (own !== url)
        this.launcher.isolation.redirects.add(actor, { host: LOOPBACK, port: portOf(url) }, () => portOf(own));
    }
  }
}

function urlOf(port: number): string {
  return `http://${LOOPBACK}:${port}`;
}

function portOf(url: string): number {
  return Number(new URL(url).port);
}

function failWithoutIsolation(port: number): never {
  return fail('input/conflict', {
    message: 'without isolation, a fixed port cannot be moved',
    path: 'field port',
    received: `${port} with QUORATE_ISOLATION=off`,
    nextStep: 'Unset QUORATE_ISOLATION. Or remove port, and listen on the port in PORT.',
  });
}
