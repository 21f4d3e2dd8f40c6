/**
 * Resolves node identities. Logs may refer to the same node by file name, host name, address or member id.
 *
 * A name that two writers claim, such as `localhost`, identifies neither.
 */

import { type JoinedLog, machineOfWriter, type NodeLogs } from './node-logs.ts';

export interface NodeNames {
  /** Nodes with a log come first, in source order, followed by nodes that are only mentioned. */
  readonly names: readonly string[];
  /** Number of nodes that have a log. */
  readonly writers: number;
  nodeOf(log: number, writer: number): number;
  /**
   * Returns the index of the node called `name`. An unknown name creates a new node, or returns undefined once the node
   * limit is reached.
   */
  find(name: string): number | undefined;
  /** Names that several writers claim for themselves, with their nodes. */
  readonly duplicateClaims: ReadonlyMap<string, readonly number[]>;
}

const NODES_MAX = 500;
const ADDRESS = /^(\d+\.\d+\.\d+\.\d+):(\d+)/;
/** Start of the ephemeral port range. Servers listen on lower ports. */
const CLIENT_PORT_MIN = 32_768;
/** Loopback, wildcard and null addresses and ids, which do not identify a node. */
const NON_IDENTIFYING = /^(?:0{8}(?:-0{4}.*)?|127\.\d+\.\d+\.\d+|localhost|0\.0\.0\.0|::1?|)$/;

/** Placeholder names of unnamed logs. */
const UNNAMED = /^(?:log(?: \d+)?|standard-input)$/;

/** Returns the first of a node's own names that is not an id or an address. */
function ownNameIn(ownNames: ReadonlySet<string>): string | undefined {
  return [...ownNames].find((name) => /^[a-z][\w-]{1,40}$/i.test(name) && !/^[\da-f-]{8,}$/i.test(name));
}

export function nameNodes(nodeLogs: readonly NodeLogs[]): NodeNames {
  const logs = nodeLogs.map(({ log }) => log);
  const names: string[] = [];
  const firstNodeOfLog = nodeLogs.map(() => 0);
  const nodeByName = new Map<string, number>();
  const claims = new Map<string, number[]>();
  const logsByWriter = Map.groupBy(
    logs.flatMap(({ writers }) => writers),
    ({ name }) => name,
  );
  for (const [index, { name: nameOfLog, log }] of nodeLogs.entries()) {
    firstNodeOfLog[index] = names.length;
    for (const { name, ownNames } of log.writers) {
      const node = names.length;
      // Several programs on one host may each log its name, and then their files tell them apart.
      const isUnnamed = name === '' || (log.writers.length === 1 && (logsByWriter.get(name)?.length ?? 0) > 1);
      names.push(isUnnamed ? ((UNNAMED.test(nameOfLog) ? ownNameIn(ownNames) : undefined) ?? nameOfLog) : name);
      for (const own of new Set([...ownNames].map(normalizeName))) claims.set(own, [...(claims.get(own) ?? []), node]);
    }
  }
  const writers = names.length;
  for (const [node, name] of names.entries()) nodeByName.set(normalizeName(name), node);
  for (const [name, [node = 0, ...others]] of claims) if (others.length === 0) nodeByName.set(name, node);
  const unclaimed = findUnclaimedName(
    logs,
    (name) => nodeByName.has(normalizeName(name)) || nodeByName.has(hostOf(normalizeName(name))),
  );
  if (unclaimed !== undefined)
    nodeByName.set(normalizeName(unclaimed.name), (firstNodeOfLog[unclaimed.source] as number) + unclaimed.writer);
  const machines = new Map<string, number | undefined>();
  const lookUp = (plain: string): number | undefined =>
    nodeByName.get(plain) ??
    nodeByName.get(hostOf(plain)) ??
    machines.get(machineOf(plain)) ??
    nodeByName.get(shortHostOf(plain));
  const find = (name: string): number | undefined => {
    const plain = normalizeName(name);
    const existing = lookUp(plain);
    if (existing !== undefined || machines.has(plain) || names.length >= NODES_MAX || NON_IDENTIFYING.test(plain))
      return existing;
    nodeByName.set(plain, names.length);
    return names.push(name) - 1;
  };
  propagateAliases(logs, nodeByName);
  shareHosts(nodeLogs, nodeByName);
  for (const [name, node] of nodeByName) {
    const machine = ADDRESS.exec(name)?.[1];
    // If several servers run on one machine, its bare address identifies none of them.
    if (machine !== undefined)
      machines.set(machine, machines.has(machine) && machines.get(machine) !== node ? undefined : node);
  }
  for (const group of logs.flatMap(({ aliases }) => aliases)) {
    const plain = group.map(normalizeName);
    const node = plain.map(lookUp).find((each) => each !== undefined) ?? find(group[0] as string);
    for (const name of plain) if (node !== undefined && !nodeByName.has(name)) nodeByName.set(name, node);
  }
  preferHostNames(logs, names, writers, lookUp);
  return {
    names,
    writers,
    nodeOf: (log, writer) => (firstNodeOfLog[log] as number) + writer,
    find,
    duplicateClaims: new Map([...claims].filter(([, nodes]) => nodes.length > 1)),
  };
}

/**
 * Gives nodes without a log a readable name, such as `etcd-1`, if the first name seen was an id like
 * `8e9e05c52164694d`.
 */
function preferHostNames(
  logs: readonly JoinedLog[],
  names: string[],
  writers: number,
  lookUp: (plain: string) => number | undefined,
): void {
  for (const name of logs.flatMap(({ aliases }) => aliases.flat())) {
    const node = lookUp(normalizeName(name)) ?? 0;
    const host = hostOf(normalizeName(name));
    if (node < writers || isIdOrAddress(host)) continue;
    if (isIdOrAddress(hostOf(normalizeName(names[node] as string)))) names[node] = host;
  }
}

function isIdOrAddress(name: string): boolean {
  return /^(?:[\da-f-]{8,}|[\d.]+|\[.*)$/.test(name) || NON_IDENTIFYING.test(name);
}

/** A server that logs only its port has the host of another server on its machine, such as its Sentinel. */
function shareHosts(nodeLogs: readonly NodeLogs[], nodeByName: Map<string, number>): void {
  const servers = nodeLogs.flatMap((logs) =>
    logs.log.writers.map((writer) => ({ machine: machineOfWriter(logs, writer), ownNames: writer.ownNames })),
  );
  const addresses = Map.groupBy(
    [...nodeByName].filter(([name]) => hostOf(name) !== name),
    ([, node]) => servers[node]?.machine,
  );
  for (const [node, { machine, ownNames }] of servers.entries()) {
    const port = [...ownNames].find((name) => /^\d{4,5}$/.test(name));
    if (machine === '' || port === undefined) continue;
    for (const [address] of addresses.get(machine) ?? []) {
      const own = `${hostOf(address)}:${port}`;
      if (!nodeByName.has(own)) nodeByName.set(own, node);
    }
  }
}

/** Resolving an alias chain may take several rounds: id to address in one log, address to host name in another. */
const ROUNDS = 4;

function propagateAliases(logs: readonly JoinedLog[], nodeByName: Map<string, number>): void {
  for (let round = 0; round < ROUNDS; round++) {
    for (const group of logs.flatMap(({ aliases }) => aliases)) {
      const plain = group.map(normalizeName);
      const node = plain.map((name) => nodeByName.get(name)).find((each) => each !== undefined);
      if (node !== undefined) for (const name of plain) if (!nodeByName.has(name)) nodeByName.set(name, node);
    }
  }
}

/** Lowercases and strips the scheme and path, so `http://10.0.0.1:2380/` equals `10.0.0.1:2380`. */
function normalizeName(name: string): string {
  return name
    .toLowerCase()
    .replace(/^(?:[a-z]{1,10}:\/)?\//, '')
    .replace(/\/.*$/, '');
}

/** Strips an ephemeral port, which does not identify a server. */
export function machineOf(name: string): string {
  const [, machine = name, port = '0'] = ADDRESS.exec(name) ?? [];
  return Number(port) < CLIENT_PORT_MIN ? name : machine;
}

/** A name without its port. */
function hostOf(name: string): string {
  return /^[a-z\d][\w.-]*:\d{1,5}$/.test(name) ? name.slice(0, name.indexOf(':')) : name;
}

/** Returns `db1` for `db1.shop.example:27017` and `rabbit@db1`, because log files are often named after the short host name. */
function shortHostOf(name: string): string {
  return /^(?:[\w-]+@(?=[a-z])|(?=.*:\d{1,5}$))([a-z][\w-]*)(?:\.[a-z]|$)/.exec(name)?.[1] ?? name;
}

interface UnclaimedName {
  readonly name: string;
  readonly source: number;
  readonly writer: number;
}

/** With fewer other logs, the unclaimed name is ambiguous. */
const OTHERS_MIN = 2;

/**
 * Identifies an anonymous log by elimination. If all other logs identify themselves, exactly one mentioned name is
 * unclaimed, and the anonymous log mentions other nodes but never that name, then the name is its own. Logs that lack
 * the startup are often anonymous.
 */
function findUnclaimedName(logs: readonly JoinedLog[], isKnown: (name: string) => boolean): UnclaimedName | undefined {
  const writers = logs.flatMap((log, source) =>
    log.writers.flatMap(({ ownNames, systems }, writer) => (systems.size === 0 ? [] : { source, writer, ownNames })),
  );
  const [anonymous, ...more] = writers.filter(({ ownNames }) => ownNames.size === 0);
  if (anonymous === undefined || more.length > 0 || writers.length <= OTHERS_MIN) return undefined;
  const unclaimed = new Set<string>();
  const mentioned = new Set<string>();
  for (const [source, { events }] of logs.entries()) {
    for (const { writer, details } of events) {
      const isAnonymous = source === anonymous.source && writer === anonymous.writer;
      for (const name of [details.about, details.peer]) {
        if (name === undefined) continue;
        if (isAnonymous) mentioned.add(name);
        if (!isKnown(name)) unclaimed.add(name);
      }
    }
  }
  const [name, ...others] = unclaimed;
  const isUnique = name !== undefined && others.length === 0 && mentioned.size > 0 && !mentioned.has(name);
  return isUnique ? { ...anonymous, name } : undefined;
}
