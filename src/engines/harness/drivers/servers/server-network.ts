/**
 * The network between real servers: a network namespace per server where the machine allows it, and otherwise a TCP relay
 * in front of every port.
 */

import { fail } from '../../../../kernel/failure.ts';
import type { Programs, RunningProgram } from '../../../../kernel/programs.ts';
import type { ClientRelay } from '../../../../kernel/relay.ts';
import type { Namespaces } from '../../../../kernel/server-services.ts';
import type { Link } from '../../faults/target.ts';
import { CLIENT_PORT, type Endpoint, placeholdersIn, portsIn } from './placeholders.ts';
import type { ServerPlan } from './server-plan.ts';
import { allTemplates, roleOf, serverRoles, serverTemplates, templatesAbout } from './server-roles.ts';

export interface NetworkChoice {
  readonly kind: 'namespaces' | 'relays';
  /** The reason why namespaces were wanted but not available. */
  readonly fallbackReason?: string;
}

export interface ServerNetwork extends Pick<Namespaces, 'talkers' | 'signal'> {
  readonly choice: NetworkChoice;
  readonly endpoints: readonly Endpoint[];
  /** The command prefix for a server or, without one, for a client; undefined with relays. */
  enter(node?: number): readonly string[] | undefined;
  /** Blocks exactly these links, and resolves once that is in effect. */
  block(links: readonly Link[]): Promise<void>;
  /** Calls `kill`. Data that is still in a relay is lost with the server. */
  whileKilling(node: number, kill: () => void): void;
  /** Opens a relay through which a client can reach a server's port. */
  relayTo(node: number, port: number): Promise<ClientRelay | undefined>;
  /** Packets or connections between the servers. */
  traffic(): number;
  /** Packets or connections that blocked links have affected. */
  blockedTraffic(): number;
  close(): void;
}

export interface NetworkRequest {
  readonly programs: Programs;
  readonly plan: ServerPlan;
  readonly names: readonly string[];
  /** Absent for no latency. */
  readonly latencyMs: (() => number) | undefined;
  /** The index of the server that a program belongs to, or -1. */
  readonly nodeOf: (program: RunningProgram) => number;
}

const LOOPBACK = '127.0.0.1';
const ALLOW_NAMESPACES =
  'On Ubuntu, allow namespaces with sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0; start a Docker container with --privileged; on macOS, install quorate in Lima and set QUORATE_LINUX="limactl shell default".';

export async function openServerNetwork(request: NetworkRequest): Promise<ServerNetwork> {
  const { plan } = request;
  const fitsRelays = listensOnLoopback(plan) || takesEveryPort(plan);
  // Servers on the loopback interface may depend on other local services, which a namespace would hide.
  const prefersRelays = plan.network === 'relays' || (plan.network === 'auto' && listensOnLoopback(plan));
  if (prefersRelays && fitsRelays) return openRelays(request, { kind: 'relays' });
  if (prefersRelays) {
    return fail('input/conflict', {
      message: 'with relays all servers share one address, so each needs its own ports',
      path: 'network',
      received: 'relays',
      expected: 'a server command or configuration with {port}, and with {port:NAME} for every other port',
      nextStep: 'Use network namespaces, or make the servers listen on {port} and connect to {advertised} or {peers}.',
    });
  }
  const opened = await openNamespaces(request);
  if (typeof opened !== 'string') return opened;
  if (plan.network === 'auto' && fitsRelays) return openRelays(request, { kind: 'relays', fallbackReason: opened });
  return fail('program/not_started', {
    message: `network namespaces are not available: ${opened}`,
    path: 'network',
    received: plan.network,
    nextStep: `${ALLOW_NAMESPACES} Or use network relays, with servers that listen on {port} and connect to {advertised} or {peers}.`,
  });
}

/** Servers that are never told their host are assumed to listen on 127.0.0.1, unless a test file gives them no port either. */
function listensOnLoopback(plan: ServerPlan): boolean {
  const usesHost = placeholdersIn(allTemplates(plan)).some(({ name }) => name === 'host' || name === 'hosts');
  const roles = serverRoles(plan);
  const hasOwnPorts = plan.directory === undefined || portsIn(roles.flatMap(serverTemplates)).length > 0;
  return !usesHost && roles.every(({ ports }) => Object.keys(ports).length === 0) && hasOwnPorts;
}

/** On its default port, a server would collide with its peers, or its clients would reach a real local instance. */
function takesEveryPort(plan: ServerPlan): boolean {
  return serverRoles(plan).every((role) => {
    const taken = portsIn(serverTemplates(role));
    const needsClientPort = role.servesClients || portsIn(templatesAbout(plan, role)).includes(CLIENT_PORT);
    return [...(needsClientPort ? [CLIENT_PORT] : []), ...Object.keys(role.ports)].every((name) =>
      taken.includes(name),
    );
  });
}

/** The listening ports of each server, by name. Only namespaces can use the numbers of the test file. */
function allocatePorts(
  { programs, plan, names }: NetworkRequest,
  kind: NetworkChoice['kind'],
): Promise<ReadonlyMap<string, number>[]> {
  const ports = serverRoles(plan, names).flatMap((role) => {
    const fixed = kind === 'namespaces' ? role.ports : {};
    const portNames = [...new Set([CLIENT_PORT, ...Object.keys(role.ports), ...portsIn(templatesAbout(plan, role))])];
    const allocate = async (name: string) => [name, fixed[name] ?? (await programs.freePort())] as const;
    return role.nodes.map(async () => new Map(await Promise.all(portNames.map(allocate))));
  });
  return Promise.all(ports);
}

async function openNamespaces(request: NetworkRequest): Promise<ServerNetwork | string> {
  const { programs, plan, names, latencyMs } = request;
  const isLoopback = listensOnLoopback(plan);
  const ports = await allocatePorts(request, 'namespaces');
  const loopbackPorts = isLoopback ? ports.map((each) => [...each.values()]) : undefined;
  const roles = plan.roles?.map(({ nodes }) => nodes);
  const namespaces = await programs.servers?.openNamespaces({ names, roles, loopbackPorts, latencyMs });
  if (typeof namespaces !== 'object') return namespaces ?? 'programs may not be started';
  return {
    choice: { kind: 'namespaces' },
    endpoints: ports.map((each, node) => ({
      host: isLoopback ? LOOPBACK : (namespaces.hosts[node] ?? ''),
      ports: new Map([...each].map(([name, port]) => [name, { listen: port, advertised: port }])),
    })),
    enter: (node) => namespaces.enter(node),
    block: (links) => namespaces.block(links),
    whileKilling: (_, kill) => kill(),
    relayTo: (node, port) => namespaces.relay(node, port),
    traffic: () => namespaces.forwardedPackets(),
    blockedTraffic: () => namespaces.droppedPackets(),
    talkers: () => namespaces.talkers(),
    signal: (node, signal) => namespaces.signal(node, signal),
    close: () => namespaces.close(),
  };
}

async function openRelays(request: NetworkRequest, choice: NetworkChoice): Promise<ServerNetwork> {
  const { programs, names, nodeOf, latencyMs = () => 0 } = request;
  let blockedLinks: readonly Link[] = [];
  let dying: number | undefined;
  const talkers = new Set<number>();
  /** If the sender of a connection cannot be identified, a server with any blocked link is isolated from all peers. */
  const isOpen = (owner: () => RunningProgram | undefined, to: number): boolean => {
    recordTalkers(request, talkers, owner, to);
    if (to === dying) return false;
    const senders = blockedLinks.flatMap((link) => (link[1] === to ? [link[0]] : []));
    // Finding the owner is slow, so it is skipped where it cannot change the result.
    if (senders.length === 0 && dying === undefined) return true;
    const program = owner();
    if (program === undefined) return senders.length === 0;
    const from = nodeOf(program);
    return from !== dying && !senders.includes(from);
  };
  const ports = await allocatePorts(request, 'relays');
  const relaysByNode = await Promise.all(
    ports.map((each, to) =>
      Promise.all(
        [...each].map(async ([name, listen]) => {
          return { name, listen, relay: await programs.relay(listen, (owner) => isOpen(owner, to), latencyMs) };
        }),
      ),
    ),
  );
  const relays = relaysByNode.flat().map(({ relay }) => relay);
  const refresh = (): void => {
    for (const relay of relays) relay.refresh();
  };
  return {
    choice,
    endpoints: names.map((_, node) => ({
      host: LOOPBACK,
      ports: new Map(relaysByNode[node]?.map(({ name, listen, relay }) => [name, { listen, advertised: relay.port }])),
    })),
    enter: () => undefined,
    block: (links) => {
      blockedLinks = links;
      return Promise.resolve(refresh());
    },
    whileKilling: (node, kill) => {
      dying = node;
      refresh();
      kill();
      dying = undefined;
      refresh();
    },
    relayTo: async (_, port) => {
      const relay = await programs.relay(
        port,
        () => true,
        () => 0,
      );
      return { relay, host: LOOPBACK, port: relay.port };
    },
    traffic: () => relays.reduce((sum, { accepted }) => sum + accepted, 0),
    blockedTraffic: () => relays.reduce((sum, { blackholed }) => sum + blackholed, 0),
    talkers: () => [...talkers],
    // Without a namespace, nothing identifies the daemons of a server.
    signal: () => {},
    close: () => {
      for (const relay of relays) relay.close();
    },
  };
}

/** Adds the roles at both ends of a connection, if they differ. Finding the owner is slow, so this ends once all have talked. */
function recordTalkers(
  { plan: { roles = [] }, names, nodeOf }: NetworkRequest,
  talkers: Set<number>,
  owner: () => RunningProgram | undefined,
  to: number,
): void {
  if (roles.length < 2 || talkers.size === names.length) return;
  const program = owner();
  const from = program === undefined ? -1 : nodeOf(program);
  const { nodes } = roleOf(roles, to);
  if (nodes.includes(from)) return;
  for (const node of [...nodes, ...(from < 0 ? [] : roleOf(roles, from).nodes)]) talkers.add(node);
}
