/**
 * Gives each server its own network namespace, without root and without a firewall.
 *
 * An outer user, mount, PID and network namespace has no route out. It holds the clients, and routes between the servers,
 * each of which hangs on a veth pair. Its init process feeds our commands to `ip -batch`. When our end of that pipe
 * closes, even after SIGKILL, init exits and the kernel removes every process, mount and device.
 *
 * - Partition: a routing rule sends the packets of a link to a sink device, which counts and drops them.
 * - Latency: many kernels lack netem. Packets between servers are routed through a next hop whose neighbor entry is
 *   `incomplete`, so the kernel queues them. Completing the entry for an instant releases the queue, in order and
 *   without loss.
 * - Traffic between roles: a server reaches each other role through a separate gateway address of the router, so its ARP
 *   cache lists the roles to which it has sent a packet.
 */

import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import type { ProgramListener, RunningProgram } from '../../../kernel/programs.ts';
import type { Namespaces, NamespacesRequest } from '../../../kernel/server-services.ts';
import { findExecutable } from '../../files/find-program.ts';
import type { ProcessSpec } from '../start-process.ts';
import { openNamespaceRelay } from './namespace-relay.ts';
import { processesInNetwork, sendSignal } from './process-tree.ts';

export interface NamespacesEnvironment {
  /** An empty temporary folder. */
  readonly folder: string;
  /** Starts a command of quorate itself. */
  readonly start: (spec: ProcessSpec, listener: ProgramListener) => RunningProgram;
}

/** The PATH of an ordinary user often lacks the sbin folders, and a confined call has none. */
const SYSTEM_FOLDERS = ['/usr/sbin', '/usr/bin', '/sbin', '/bin', '/run/current-system/sw/bin'];
const PACKAGES = { unshare: 'util-linux', nsenter: 'util-linux', ip: 'iproute2', nft: 'nftables' } as const;
const ROUTER = '10.77.0.254';
const SINK_HOP = '10.77.2.1';
const DELAY_TABLE = 1;
const SINK_TABLE = 2;
const QUEUE_BYTES = 64_000_000;
const RELEASES_PER_FLUSH = 10;
const ERROR_LINES_MAX = 3;

const hostOf = (node: number): string => `10.77.0.${node + 1}`;
const hopOf = (node: number): string => `10.77.1.${node + 1}`;
const gatewayOf = (role: number): string => `10.77.3.${role + 1}`;
const macOf = (node: number): string => `02:00:00:00:00:${(node + 1).toString(16).padStart(2, '0')}`;
const release = (node: number): string =>
  `neigh replace ${hopOf(node)} dev v${node} lladdr ${macOf(node)} nud permanent`;
const hold = (node: number): string => `neigh replace ${hopOf(node)} dev v${node} nud incomplete`;

export function findSystemProgram(name: keyof typeof PACKAGES): string | undefined {
  return findExecutable(SYSTEM_FOLDERS, name);
}

export async function openNamespaces(
  request: NamespacesRequest,
  { folder, start }: NamespacesEnvironment,
): Promise<Namespaces | string> {
  if (process.platform !== 'linux') return 'they need Linux';
  const needed = ['unshare', 'nsenter', 'ip', ...(request.loopbackPorts ? (['nft'] as const) : [])] as const;
  const missing = needed.find((name) => findSystemProgram(name) === undefined);
  if (missing !== undefined) return `${missing} is not installed (package ${PACKAGES[missing]})`;
  writeFileSync(join(folder, 'hosts'), hostsFile(request.names));
  writeFileSync(join(folder, 'setup.sh'), setupScript(request));
  const errors: string[] = [];
  /** Callbacks for the next lines of output: first the process id of init, then one line per acknowledgment. */
  const waiting: ((line: string | undefined) => void)[] = [];
  let hasEnded = false;
  const nextLine = (): Promise<string | undefined> =>
    hasEnded ? Promise.resolve(undefined) : new Promise((resolve) => waiting.push(resolve));
  const flags = ['--user', '--map-root-user', '--mount', '--net', '--pid', '--fork', '--kill-child'];
  const init = start(
    {
      command: [findSystemProgram('unshare') ?? '', ...flags, 'sh', 'setup.sh'],
      directory: folder,
      env: { PATH: SYSTEM_FOLDERS.join(':') },
    },
    {
      line: (text) => waiting.shift()?.(text),
      log: (text) => errors.length < ERROR_LINES_MAX && errors.push(text),
      ended: (reason) => {
        hasEnded = true;
        if (errors.length === 0) errors.push(reason);
        for (const resolve of waiting.splice(0)) resolve(undefined);
      },
    },
  );
  const pid = await nextLine();
  if (pid === undefined) return errors.join('; ');
  return controlNamespaces(request, { pid, init, nextLine, hasEnded: () => hasEnded }, { folder, start });
}

interface InitProcess {
  readonly pid: string;
  readonly init: RunningProgram;
  readonly nextLine: () => Promise<unknown>;
  readonly hasEnded: () => boolean;
}

function controlNamespaces(
  { names, latencyMs, roles = [] }: NamespacesRequest,
  { pid, init, nextLine, hasEnded }: InitProcess,
  { folder, start }: NamespacesEnvironment,
): Namespaces {
  const nsenter = findSystemProgram('nsenter') ?? '';
  const enterOuter = [nsenter, '--target', pid, '--user', '--mount', '--net', '--pid', '--preserve-credentials'];
  const pulse = names.flatMap((_, node) => [release(node), hold(node)]).join('\n');
  /** `ip` executes its commands in order, and prints one line for this one. */
  const flush = (): Promise<unknown> => {
    init.write('link show dev lo');
    return nextLine();
  };
  const releasePackets = async (count: number): Promise<void> => {
    if (latencyMs === undefined || hasEnded()) return;
    init.write(pulse);
    // On a busy machine, a backlog of releases would delay the next partition.
    if (count % RELEASES_PER_FLUSH === 0) await flush();
    setTimeout(() => void releasePackets(count + 1), latencyMs()).unref();
  };
  void releasePackets(1);
  let rules: readonly string[] = [];
  const counter = (file: string, pattern: RegExp): number => Number(pattern.exec(readNetFile(pid, file))?.[1] ?? 0);
  return {
    ...watchServers(roles, (node) => (hasEnded() ? [] : processesIn(`/proc/${pid}/cwd/net${node}`))),
    hosts: names.map((_, node) => hostOf(node)),
    enter: (node) => [
      ...enterOuter,
      ...(node === undefined ? [] : [nsenter, `--net=${folder}/net${node}`, `--uts=${folder}/uts${node}`]),
    ],
    block: async (links) => {
      const next = links.map(([from, to]) => `pref 20 from ${hostOf(from)} to ${hostOf(to)} lookup ${SINK_TABLE}`);
      const added = next.filter((rule) => !rules.includes(rule)).map((rule) => `rule add ${rule}`);
      const removed = rules.filter((rule) => !next.includes(rule)).map((rule) => `rule del ${rule}`);
      rules = next;
      for (const command of [...added, ...removed]) init.write(command);
      await flush();
    },
    relay: async (node, port) => {
      const from = { host: ROUTER, port };
      const relay = await openNamespaceRelay({
        folder,
        from,
        to: { host: hostOf(node), port },
        start: (command, listener) =>
          start({ command: [...enterOuter, ...command], directory: folder, env: {}, signals: 'descendants' }, listener),
      });
      return relay && { ...from, relay };
    },
    // ForwDatagrams is the sixth value, and the transmitted packets are the tenth.
    forwardedPackets: () => counter('snmp', /^Ip:(?: \d+){5} (\d+)/m),
    droppedPackets: () => counter('dev', /\bsink:(?:\s*\d+\b){9}\s+(\d+)/),
    close: () => init.kill(),
  };
}

function watchServers(
  roles: readonly (readonly number[])[],
  processesOf: (node: number) => number[],
): Pick<Namespaces, 'talkers' | 'signal'> {
  const talking = new Set<number>();
  const readArpCache = (node: number, [pid]: readonly number[]): void => {
    const cache = pid === undefined ? '' : readNetFile(pid, 'arp');
    for (const role of roles.keys()) {
      if (cache.includes(`${gatewayOf(role)} `)) talking.add(role).add(roles.findIndex((each) => each.includes(node)));
    }
  };
  return {
    talkers: () => {
      if (talking.size < roles.length) for (const node of roles.flat()) readArpCache(node, processesOf(node));
      return roles.filter((_, role) => talking.has(role)).flat();
    },
    signal: (node, signal) => {
      const processes = processesOf(node);
      // The cache is readable only while the namespace has a process.
      readArpCache(node, processes);
      for (const pid of processes) sendSignal(pid, signal);
    },
  };
}

function processesIn(namespaceFile: string): number[] {
  try {
    return processesInNetwork(statSync(namespaceFile).ino);
  } catch {
    // The namespace is gone.
    return [];
  }
}

/** A file of /proc/net; empty once the process is gone. */
function readNetFile(pid: string | number, file: string): string {
  try {
    return readFileSync(`/proc/${pid}/net/${file}`, 'utf8');
  } catch {
    return '';
  }
}

function hostsFile(names: readonly string[]): string {
  const servers = names.map((name, node) => `${hostOf(node)} ${name}\n`);
  return `127.0.0.1 localhost\n${servers.join('')}${ROUTER} clients\n127.0.0.1 ${hostname()}\n`;
}

/** The script of the init process. It binds the servers' namespaces to files in its working directory. */
function setupScript({ names, loopbackPorts, roles = [] }: NamespacesRequest): string {
  const forwarding = (node?: number): string => (loopbackPorts ? forwardLoopback(loopbackPorts, node) : '');
  const routes = (from: number): string[] =>
    roles.flatMap((nodes, role) =>
      nodes.includes(from) ? [] : nodes.map((to) => `route add ${hostOf(to)} via ${gatewayOf(role)} dev eth0 onlink`),
    );
  return `set -e
# The old /proc shows the process id that nsenter needs.
read -r pid _ < /proc/self/stat
mount -t proc proc /proc
unshare --user --map-user=1 --map-group=1 true
mount --bind hosts /etc/hosts
# Without a name server, a lookup fails at once instead of timing out.
: > resolv.conf
mount --bind resolv.conf /etc/resolv.conf 2>/dev/null || true
${COMMON_SETTINGS}
echo 1 > /proc/sys/net/ipv4/ip_forward
# IPv6 would send packets of its own to the sink.
[ ! -d /proc/sys/net/ipv6 ] || echo 1 > /proc/sys/net/ipv6/conf/default/disable_ipv6
ip -batch - <<END
link set dev lo up
link add name sink type veth peer name drain
link set dev sink up
link set dev drain up
route add default via ${SINK_HOP} dev sink onlink table ${SINK_TABLE}
neigh add ${SINK_HOP} dev sink lladdr 02:00:00:00:01:00 nud permanent
${roles.map((_, role) => `route add local ${gatewayOf(role)} dev lo`).join('\n')}
rule add pref 10 iif lo lookup main
rule add pref 30 lookup ${DELAY_TABLE}
END
${forwarding()}
${names.map((name, node) => addServer(name, node, routes(node), forwarding(node))).join('\n')}
exec 3<&0
ip -oneline -force -batch - <&3 &
echo "$pid"
# Waiting also reaps orphans.
wait $!
`;
}

const COMMON_SETTINGS = `echo 0 > /proc/sys/net/ipv4/conf/all/rp_filter
echo 0 > /proc/sys/net/ipv4/conf/default/rp_filter
echo 0 > /proc/sys/net/ipv4/ip_unprivileged_port_start`;

function addServer(name: string, node: number, routes: readonly string[], forwarding: string): string {
  return `: > net${node}
: > uts${node}
unshare --net=net${node} --uts=uts${node} sh -c 'hostname ${name} 2>/dev/null || true'
ip -batch - <<END
link add name v${node} type veth peer name eth0 address ${macOf(node)} netns ./net${node}
addr add ${ROUTER}/32 dev v${node}
link set dev v${node} up
route add ${hostOf(node)}/32 dev v${node}
route add ${hostOf(node)}/32 via ${hopOf(node)} dev v${node} onlink table ${DELAY_TABLE}
${release(node)}
END
echo ${QUEUE_BYTES} > /proc/sys/net/ipv4/neigh/v${node}/unres_qlen_bytes
nsenter --net=net${node} sh -e <<'SERVER'
${COMMON_SETTINGS}
ip -batch - <<END
link set dev lo up
addr add ${hostOf(node)}/32 dev eth0
link set dev eth0 up
route add default via ${ROUTER} dev eth0 onlink
${routes.join('\n')}
END
${forwarding}
SERVER`;
}

/** NAT rules that make the loopback ports of all servers reachable from the namespace of `self`, or of the clients. */
function forwardLoopback(ports: readonly (readonly number[])[], self: number | undefined): string {
  const match = (node: number): string => `meta l4proto { tcp, udp } th dport { ${ports[node]?.join(', ')} }`;
  const outgoing = ports.flatMap((_, node) =>
    node === self ? [] : [`ip daddr 127.0.0.0/8 ${match(node)} dnat to ${hostOf(node)};`],
  );
  const incoming = self === undefined ? '' : `${match(self)} dnat to 127.0.0.1;`;
  return `echo 1 > /proc/sys/net/ipv4/conf/all/route_localnet
nft 'table ip loopback {
  chain output { type nat hook output priority -100; ${outgoing.join(' ')} }
  chain prerouting { type nat hook prerouting priority -100; ${incoming} }
  chain postrouting { type nat hook postrouting priority 100; ip saddr 127.0.0.0/8 oifname != "lo" masquerade; }
}'`;
}
