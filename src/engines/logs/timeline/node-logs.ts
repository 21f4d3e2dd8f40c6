/**
 * Groups logs by node and derives default node names.
 *
 * Log files are either named after their node (`db1-patroni.log`, `db1-postgresql.log`) or stored in one folder per
 * node (`db1/patroni.log`). A database and its supervisor count as one node, because they start and fail together.
 * Other servers on the same machine are separate nodes.
 */
import type { LogFormat } from '../log-format.ts';
import type { LogWriter, SourceLog } from '../read-log.ts';
import { TIMESTAMPED_SHARE_MIN } from '../thresholds.ts';
import { joinClocks } from './node-clock.ts';

export interface NodeLogs {
  readonly name: string;
  /** The node's logs merged into one. */
  readonly log: JoinedLog;
  /** Indexes of the merged logs. */
  readonly sources: readonly number[];
}

export type JoinedLog = Pick<SourceLog, 'name' | 'writers' | 'events' | 'aliases'>;

/** `nodeNames` holds the caller-supplied node name of each log. */
export function joinNodeLogs(
  logs: readonly SourceLog[],
  formats: readonly LogFormat[],
  nodeNames: readonly (string | undefined)[],
): readonly NodeLogs[] {
  const origins = originsOf(
    logs.map(({ name }) => name),
    productWordsOf(formats),
  );
  const groups: { readonly machine: string; readonly sources: number[] }[] = [];
  const hasAnyLog = logs.some(isLog);
  for (const [source, log] of logs.entries()) {
    if (hasAnyLog && !isLog(log)) continue;
    const machine = nodeNames[source] ?? (origins[source] as Origin).machine;
    const group = groups.find(
      (each) => each.machine === machine && each.sources.every((other) => isSameServer(logs[other] as SourceLog, log)),
    );
    if (group === undefined) groups.push({ machine, sources: [source] });
    else group.sources.push(source);
  }
  const named = groups.map(({ machine, sources }): NodeLogs => {
    const [first = 0] = sources;
    const name = sources.length > 1 ? machine : (nodeNames[first] ?? (origins[first] as Origin).name);
    return { name, log: joinLogs(sources.map((source) => logs[source] as SourceLog)), sources };
  });
  return named.map((node) => ({ ...node, name: uniqueName(node, named) }));
}

/** Candidate labels, shortest first. */
const LABELS: readonly ((node: NodeLogs) => string)[] = [
  ({ name }) => name,
  ({ name, log }) => `${name} ${mainSystemOf(log) ?? stemOf(log.name)}`,
  ({ name, log }) => `${name} ${stemOf(log.name)}`,
];

/** Returns the shortest label that distinguishes the servers on one machine. */
function uniqueName(node: NodeLogs, all: readonly NodeLogs[]): string {
  const label = LABELS.find((each) => all.every((other) => other === node || each(other) !== each(node)));
  return label?.(node) ?? node.name;
}

/** Folders also contain configuration files and notes. A log has timestamps or recognized messages. */
function isLog({ lines, timestamped, recognized }: SourceLog): boolean {
  return recognized > 0 || timestamped > lines * TIMESTAMPED_SHARE_MIN;
}

interface Origin {
  /** The same for logs of one machine. */
  readonly machine: string;
  readonly name: string;
}

/** Uses the file names, or the folder names if file names repeat across folders. */
function originsOf(paths: readonly string[], productWords: ReadonlySet<string>): readonly Origin[] {
  const stems = paths.map(stemOf);
  if (new Set(stems).size === stems.length)
    return stems.map((name) => ({ machine: machineIn(name, productWords), name }));
  const folders = paths.map((path) => path.split(SEPARATOR).slice(0, -1));
  let shared = 0;
  while (folders.every((folder) => folder[shared] !== undefined && folder[shared] === folders[0]?.[shared])) shared++;
  return stems.map((stem, source) => {
    const name = folders[source]?.[shared] ?? stem;
    return { machine: name, name };
  });
}

const PROGRAM_WORDS = ['postgres', 'mysqld', 'mariadb', 'mariadbd', 'mongod', 'server', 'error', 'stderr', 'log'];

/** Words in a file name that identify the program rather than the machine. */
function productWordsOf(formats: readonly LogFormat[]): ReadonlySet<string> {
  return new Set([...formats.flatMap(({ id }) => id.split('-')), ...PROGRAM_WORDS]);
}

/** Returns `db1` for `db1-postgresql`, or the whole stem if it consists only of product words. */
function machineIn(stem: string, productWords: ReadonlySet<string>): string {
  const words = stem.split(/[-_. ]/).filter((word) => !productWords.has(word.toLowerCase()));
  return words.length === 0 ? stem : words.join('-');
}

/** Accepts both separators on every platform, because logs from Windows are also analyzed elsewhere. */
const SEPARATOR = /[\\/]/;

export function fileNameOf(path: string): string {
  return path.split(SEPARATOR).at(-1) ?? path;
}

function stemOf(path: string): string {
  const file = fileNameOf(path);
  return file.replace(/(\.(log|txt|out|err|md|gz|jsonl?|\d+))+$/i, '') || file;
}

/** Maps each supervisor to its database, which writes a separate log. */
const SUPERVISED: Readonly<Record<string, string>> = {
  patroni: 'postgresql',
  repmgr: 'postgresql',
  stolon: 'postgresql',
  galera: 'mysql',
  'mysql-group-replication': 'mysql',
};

/**
 * Two logs of the same system belong to different servers if their file names contain different numbers, such as ports,
 * or if both include a startup.
 */
function isSameServer(one: SourceLog, other: SourceLog): boolean {
  const a = mainSystemOf(one);
  const b = mainSystemOf(other);
  if (a === undefined || b === undefined || one.writers.length > 1 || other.writers.length > 1) return false;
  if ((SUPERVISED[a] ?? a) !== (SUPERVISED[b] ?? b) || !overlapInTime(one, other)) return false;
  if (a !== b) return true;
  const [number, otherNumber] = [one, other].map(({ name }) => stemOf(name).replaceAll(/\D/g, ''));
  const bothStarted = [one, other].every(({ events }) => events.some(({ type }) => type === 'process_started'));
  return number === otherNumber && !bothStarted;
}

function mainSystemOf({ writers: [writer] }: JoinedLog): string | undefined {
  return [...(writer?.systems ?? [])].sort(([, a], [, b]) => b - a)[0]?.[0];
}

/** Logs from one machine overlap in time, unless they cover different days or use different time zones. */
function overlapInTime({ writers: [one] }: SourceLog, { writers: [other] }: SourceLog): boolean {
  if (one === undefined || other === undefined || isReversed(one) || isReversed(other)) return false;
  const { firstMs = Infinity, nowMs = -Infinity } = one.clock;
  const gapMs = Math.max(firstMs - (other.clock.nowMs ?? -Infinity), (other.clock.firstMs ?? Infinity) - nowMs);
  return gapMs < ZONE_MS / 2;
}

/** The smallest difference between two time zones. */
const ZONE_MS = 30 * 60_000;

function isReversed({ clock: { forward, backward } }: LogWriter): boolean {
  return backward > forward;
}

function joinLogs(logs: readonly SourceLog[]): JoinedLog {
  const [first] = logs as [SourceLog];
  if (logs.length === 1) return first;
  const writers = logs.flatMap((log) => log.writers);
  const systems = new Map<string, number>();
  for (const [system, lines] of writers.flatMap((writer) => [...writer.systems]))
    systems.set(system, (systems.get(system) ?? 0) + lines);
  const ownNames = new Set(writers.flatMap((writer) => [...writer.ownNames]));
  const events = logs.flatMap((log) => withMonotonicTimes(log.events)).sort((a, b) => a.atMs - b.atMs);
  return {
    name: first.name,
    writers: [{ name: '', ownNames, systems, clock: joinClocks(writers.map(({ clock }) => clock)) }],
    events: events.map(({ event }) => event),
    aliases: logs.flatMap(({ aliases }) => aliases),
  };
}

/** Attaches monotonic times, so that sorting preserves line order. */
function withMonotonicTimes(events: SourceLog['events']) {
  let atMs = Number.NEGATIVE_INFINITY;
  return events.map((event) => {
    atMs = Math.max(atMs, event.atMs ?? atMs);
    return { event, atMs };
  });
}
