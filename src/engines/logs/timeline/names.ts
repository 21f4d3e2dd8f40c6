/**
 * Finds out who is who: a node has a file, a host name, addresses and a member id, and each log speaks of it by
 * another of these.
 *
 * A name that two writers claim for themselves, such as `localhost`, names neither.
 */
import { findNameLeftOver } from './name-left-over.ts';
import type { JoinedLog, NodeLogs } from './node-logs.ts';

export interface NodeNames {
  /** Nodes with a log first, in the order of their sources; then those that others only speak of. */
  readonly names: readonly string[];
  /** How many of them wrote a log. */
  readonly writers: number;
  nodeOf(log: number, writer: number): number;
  /**
   * Number of the node called `name`. One that is not known becomes a node of its own; undefined when there are too
   * many of them.
   */
  find(name: string): number | undefined;
  /** Names that several writers claim for themselves, with their nodes. */
  readonly claimedTwice: ReadonlyMap<string, readonly number[]>;
}

const NODES_MAX = 500;
const ADDRESS = /^(\d+\.\d+\.\d+\.\d+):(\d+)/;
/** Ports that are given to the near end of a connection begin here; servers listen below. */
const CLIENT_PORT_MIN = 32_768;
/** Names that mean whoever says them. */
const NOBODY = /^(?:0{8}(?:-0{4}.*)?|127\.\d+\.\d+\.\d+|localhost|0\.0\.0\.0|::1?|)$/;

/** A text without a name is called so. */
const UNNAMED = /^(?:log(?: \d+)?|standard-input)$/;

/** What a node calls itself, if that is a name and no id or address. */
function ownNameIn(ownNames: ReadonlySet<string>): string | undefined {
  return [...ownNames].find((name) => /^[a-z][\w-]{1,40}$/i.test(name) && !/^[\da-f-]{8,}$/i.test(name));
}

export function nameNodes(named: readonly NodeLogs[]): NodeNames {
  const logs = named.map(({ log }) => log);
  const names: string[] = [];
  const firstOfLog = named.map(() => 0);
  const known = new Map<string, number>();
  const claims = new Map<string, number[]>();
  for (const [index, { name: nameOfLog, log }] of named.entries()) {
    firstOfLog[index] = names.length;
    for (const { name, ownNames } of log.writers) {
      const node = names.length;
      names.push(name === '' ? ((UNNAMED.test(nameOfLog) ? ownNameIn(ownNames) : undefined) ?? nameOfLog) : name);
      for (const own of new Set([...ownNames].map(plainName))) claims.set(own, [...(claims.get(own) ?? []), node]);
    }
  }
  const writers = names.length;
  for (const [node, name] of names.entries()) known.set(plainName(name), node);
  for (const [name, [node = 0, ...others]] of claims) if (others.length === 0) known.set(name, node);
  const leftOver = findNameLeftOver(logs, (name) => known.has(plainName(name)) || known.has(hostOf(plainName(name))));
  if (leftOver !== undefined)
    known.set(plainName(leftOver.name), (firstOfLog[leftOver.source] as number) + leftOver.writer);
  const machines = new Map<string, number | undefined>();
  const knownAs = (plain: string): number | undefined =>
    known.get(plain) ??
    known.get(hostOf(plain)) ??
    machines.get(machineOf(plain)) ??
    known.get(hostWithoutDomain(plain));
  const find = (name: string): number | undefined => {
    const plain = plainName(name);
    const found = knownAs(plain);
    if (found !== undefined || machines.has(plain) || names.length >= NODES_MAX || NOBODY.test(plain)) return found;
    known.set(plain, names.length);
    return names.push(name) - 1;
  };
  spreadNames(logs, known);
  for (const [name, node] of known) {
    const machine = ADDRESS.exec(name)?.[1];
    // Where several servers run on one machine its address alone names none of them.
    if (machine !== undefined)
      machines.set(machine, machines.has(machine) && machines.get(machine) !== node ? undefined : node);
  }
  for (const same of logs.flatMap(({ sameNames }) => sameNames)) {
    const plain = same.map(plainName);
    const node = plain.map(knownAs).find((each) => each !== undefined) ?? find(same[0] as string);
    for (const name of plain) if (node !== undefined && !known.has(name)) known.set(name, node);
  }
  nameStrangers(logs, names, writers, knownAs);
  return {
    names,
    writers,
    nodeOf: (log, writer) => (firstOfLog[log] as number) + writer,
    find,
    claimedTwice: new Map([...claims].filter(([, nodes]) => nodes.length > 1)),
  };
}

/** Who wrote no log was called by the first of its names that was met: `8e9e05c52164694d`, not `etcd-1`. */
function nameStrangers(
  logs: readonly JoinedLog[],
  names: string[],
  writers: number,
  knownAs: (plain: string) => number | undefined,
): void {
  for (const name of logs.flatMap(({ sameNames }) => sameNames.flat())) {
    const node = knownAs(plainName(name)) ?? 0;
    const host = hostOf(plainName(name));
    if (node < writers || isNumber(host)) continue;
    if (isNumber(hostOf(plainName(names[node] as string)))) names[node] = host;
  }
}

/** An id or an address, which no engineer knows by heart. */
function isNumber(name: string): boolean {
  return /^(?:[\da-f-]{8,}|[\d.]+|\[.*)$/.test(name) || NOBODY.test(name);
}

/** A chain of names may take several rounds: id to address in one log, address to host name in another. */
const ROUNDS = 4;

function spreadNames(logs: readonly JoinedLog[], known: Map<string, number>): void {
  for (let round = 0; round < ROUNDS; round++) {
    for (const same of logs.flatMap(({ sameNames }) => sameNames)) {
      const plain = same.map(plainName);
      const node = plain.map((name) => known.get(name)).find((each) => each !== undefined);
      if (node !== undefined) for (const name of plain) if (!known.has(name)) known.set(name, node);
    }
  }
}

/** Without scheme, path and case: `http://10.0.0.1:2380/` and `10.0.0.1:2380` are one address. */
function plainName(name: string): string {
  return name
    .toLowerCase()
    .replace(/^(?:[a-z]{1,10}:\/)?\//, '')
    .replace(/\/.*$/, '');
}

/** The machine of the near end of a connection: its port says nothing. */
function machineOf(name: string): string {
  const [, machine = name, port = '0'] = ADDRESS.exec(name) ?? [];
  return Number(port) < CLIENT_PORT_MIN ? name : machine;
}

/** A name without its port. */
function hostOf(name: string): string {
  return /^[a-z\d][\w.-]*:\d{1,5}$/.test(name) ? name.slice(0, name.indexOf(':')) : name;
}

/** `db1` for `db1.shop.example:27017`: logs are often called after the host alone. */
function hostWithoutDomain(name: string): string {
  return /^([a-z][\w-]*)\.[a-z][\w.-]*:\d{1,5}$/.exec(name)?.[1] ?? name;
}
