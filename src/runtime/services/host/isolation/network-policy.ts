/** Decides each connection, datagram and name lookup of a testbed. Whatever is not listed is refused. */
import { createSocket, type Socket } from 'node:dgram';
import { once } from 'node:events';
import { isIPv4 } from 'node:net';
import { hostname } from 'node:os';
import type { Escape, TestbedSpec } from '../../../../kernel/services/testbed.ts';
import type { Activity } from '../activity.ts';
import { isWithin } from '../files/entries.ts';
import { openFilesOf } from '../proc-files.ts';
import {
  type Address,
  decodeAddress,
  formatAddress,
  isLocalhost,
  listenersOf,
  matchesAddress,
  parseAddress,
} from './addresses.ts';
import { adviseOn, allowanceOf } from './advice.ts';
import { parseDnsQuery } from './dns.ts';
import { readText } from './paths.ts';
import type { Redirects } from './redirects.ts';
import type { IsolationSetup } from './setup.ts';
import type { Caller, Decision, SystemCall } from './supervisor-channel.ts';
import { readVariables } from './variables.ts';

const LOOPBACK = '127.0.0.1';
const REFUSED: Decision = { error: 'ECONNREFUSED' };
/** System libraries work without these daemons. Some would resolve names on behalf of the process. */
const SYSTEM_SOCKET = /^\/dev\/log$|^(?:\/var)?\/run\/(?:nscd|uuidd|systemd|dbus|avahi-daemon)\//;
/** initdb fails without the name of its user, which only a directory service may know. */
const USER_DIRECTORY = /^(?:\/var)?\/(?:run\/(?:systemd\/userdb|nslcd|samba\/winbindd)\/|lib\/sss\/pipes\/nss$)/;

export class NetworkPolicy {
  readonly escapes = new Map<string, Escape>();
  /** The ports and socket folders that belong to the testbed even while nothing listens there. */
  readonly reserved = { ports: new Set<number>(), folders: new Set<string>() };
  private readonly sinks = new Map<string, Promise<Socket>>();
  private readonly spec: TestbedSpec;
  private readonly setup: IsolationSetup;
  private readonly activity: Activity;
  private readonly isTestbedPort: (port: number) => boolean;
  private readonly redirects: Redirects;

  constructor(
    setup: IsolationSetup,
    activity: Activity,
    isTestbedPort: (port: number) => boolean,
    redirects: Redirects,
  ) {
    this.redirects = redirects;
    this.spec = setup.spec;
    this.setup = setup;
    this.activity = activity;
    this.isTestbedPort = isTestbedPort;
  }

  async decide({ operation, thread, number, first, second }: SystemCall, caller: Caller): Promise<Decision> {
    const address = this.redirects.withName(decodeAddress(first, thread));
    const { host, port } = address;
    const isUdp = number === 1;
    const sinkPort = isUdp || operation !== 'connect' ? undefined : this.redirects.portFor(caller.launch, address);
    if (sinkPort !== undefined) return { sinkPort };
    const replicaPorts = isUdp || operation !== 'connect' ? [] : this.redirects.replicaPortsFor(caller.launch, address);
    if (replicaPorts.length > 0) return this.routeToReplica(address, replicaPorts, caller);
    if (this.isExternal(address) || USER_DIRECTORY.test(host)) return 'proceed';
    if (SYSTEM_SOCKET.test(host)) return { error: 'ENOENT' };
    if (!isUdp && port !== undefined && isLocalhost(host) && this.isTestbedPort(port))
      return host === LOOPBACK ? 'proceed' : REFUSED;
    const peer = this.ownerOf(address, isUdp);
    if (peer !== undefined) return this.allowInternal(address, peer, caller);
    if (this.isReserved(address, isUdp)) return REFUSED;
    // Connecting a UDP socket sends nothing, and resolvers do it to sort addresses. Only a datagram is a refusal.
    if (isUdp && operation === 'connect') return { sinkPort: (await this.sinkFor(address, caller)).address().port };
    const query = isUdp ? parseDnsQuery(second) : undefined;
    if (query === undefined) this.recordRefusal(address, caller);
    else if ([query.name, withoutSearchDomain(query.name)].some((name) => this.isExternal({ host: name })))
      return 'proceed';
    else this.lookUp(query.name, caller);
    return REFUSED;
  }

  isExternal(address: Address): boolean {
    if (this.spec.isolation?.ports.some((port) => port === address.port)) return true;
    return this.setup.external.some(({ host, port, ips }) =>
      [host, ...ips].some((each) => matchesAddress({ host: each, port }, address)),
    );
  }

  close(): void {
    for (const sink of this.sinks.values())
      void sink.then(
        (socket) => socket.close(),
        () => {},
      );
    this.sinks.clear();
  }

  /** Every listener on the port must belong to the testbed: the user's own server may have it on another interface. */
  private ownerOf(address: Address, isUdp: boolean): string | undefined {
    const listeners = listenersOf(address, isUdp);
    if (listeners.length === 0) return undefined;
    const { monitor } = this.activity;
    const files = [...new Set(monitor.owners.values())].map((owner) => ({
      owner,
      open: monitor.processesOf(owner).flatMap(openFilesOf),
    }));
    const owners = listeners.map((socket) => files.find(({ open }) => open.includes(socket))?.owner);
    return owners.includes(undefined) ? undefined : owners[0];
  }

  /** A server may check that its port is free, and a loader may try a socket that only its own launcher would create. */
  private isReserved({ host, port }: Address, isUdp: boolean): boolean {
    const { ports, folders } = this.reserved;
    if (port === undefined) return [...folders].some((folder) => isWithin(folder, host));
    return !isUdp && isLocalhost(host) && ports.has(port);
  }

  /** An installer may probe its site before that runs, which is no outside access. A check must not send requests. */
  private routeToReplica(address: Address, ports: readonly number[], caller: Caller): Decision {
    for (const sinkPort of ports) {
      const peer = this.ownerOf({ host: LOOPBACK, port: sinkPort }, false);
      if (peer === undefined) continue;
      if (!caller.launch.isActor) {
        this.recordRefusal(address, caller);
        break;
      }
      if (this.isExternal(address)) this.activity.notify(peer);
      else this.allowInternal(address, peer, caller);
      return { sinkPort };
    }
    return REFUSED;
  }

  private allowInternal(address: Address, peer: string, { launch, process }: Caller): Decision {
    const target = targetOf(address);
    // An earlier attempt only came before the listener was ready.
    if (this.escapes.get(target)?.kind === 'connection') this.escapes.delete(target);
    if (launch.isActor && peer !== launch.owner && this.spec.actors.includes(peer))
      this.escapes.set(target, { kind: 'actor-call', process, target, peer, allowance: allowanceOf(address) });
    this.activity.notify(peer);
    return 'proceed';
  }

  /** The sink receives the datagrams instead of `address`. */
  private sinkFor(address: Address, caller: Caller): Promise<Socket> {
    const key = `${caller.process} ${formatAddress(address)}`;
    const sink = this.sinks.get(key) ?? this.openSink(address, caller);
    this.sinks.set(key, sink);
    return sink;
  }

  private async openSink(address: Address, caller: Caller): Promise<Socket> {
    this.activity.throwIfClosed();
    const socket = createSocket('udp4', (packet, sender) => {
      const query = parseDnsQuery(packet);
      if (query === undefined) this.recordRefusal(address, caller);
      else socket.send(query.respond(this.resolve(query.name, caller)), sender.port, LOOPBACK, () => {});
      this.activity.notify(caller.launch.owner);
    });
    await once(socket.bind(0, LOOPBACK), 'listening');
    return socket;
  }

  private resolve(name: string, caller: Caller): readonly string[] {
    const redirected = [name, withoutSearchDomain(name)].flatMap(
      (each) => this.redirects.resolve(caller.launch, each) ?? [],
    );
    return redirected.length > 0 ? redirected.slice(0, 1) : this.lookUp(name, caller);
  }

  /** Servers look up their own name and address at startup, which is no attempt to reach anything. */
  private lookUp(name: string, caller: Caller): readonly string[] {
    const host = withoutSearchDomain(name);
    if ([name, host].includes(hostname().toLowerCase()) || /(?:^|\.)localhost$/.test(host)) return [LOOPBACK];
    const listed = this.setup.external.find((each) => each.host === host || each.host === name);
    if (listed !== undefined || /\.(?:in-addr|ip6)\.arpa$/.test(host)) return listed?.ips.filter(isIPv4) ?? [];
    this.recordRefusal({ host }, caller);
    return this.spec.isTrial && this.escapes.has(host) ? [this.redirects.ipOf(host)] : [];
  }

  private recordRefusal(address: Address, { launch, process }: Caller): void {
    const target = targetOf(address);
    if (this.escapes.has(target)) return;
    const expected = this.spec.isolation?.expectedRefusals.map(parseAddress) ?? [];
    if (expected.some((pattern) => matchesAddress(pattern, address))) return;
    const variables = readVariables(launch.env, this.setup.envFiles, this.spec.directory);
    const advice = adviseOn(parseAddress(target), variables, this.spec, this.setup.stores);
    this.escapes.set(target, { kind: 'connection', process, target, ...advice });
  }
}

function targetOf({ host, port }: Address): string {
  return formatAddress({ host: isLocalhost(host) ? LOOPBACK : host, port });
}

/** A resolver also tries a name with each search domain appended. */
function withoutSearchDomain(name: string): string {
  const domains = /^(?:search|domain)\s+(.*)/m.exec(readText('/etc/resolv.conf'))?.[1]?.split(/\s+/) ?? [
    hostname().replace(/^[^.]*\.?/, ''),
  ];
  const domain = domains.find((each) => name.endsWith(`.${each}`));
  return domain === undefined ? name : name.slice(0, -domain.length - 1);
}
