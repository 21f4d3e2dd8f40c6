/**
 * Which logs were written on one node, and what it is called when nobody says.
 *
 * Logs of many nodes lie in files named after them (`db1-patroni.log`, `db1-postgresql.log`) or in a folder for each
 * (`db1/patroni.log`). A database and what supervises it are one node, since they live and die together; other
 * servers of one machine are not.
 */
import type { LogFormat } from '../log-format.ts';
import type { LogWriter, SourceLog } from '../read-log.ts';
import { STAMPED_MIN } from '../thresholds.ts';
import { joinClocks } from './node-clock.ts';

export interface NodeLogs {
  readonly name: string;
  /** As if all had been written into one file. */
  readonly log: JoinedLog;
  /** Numbers of the logs that it was made of. */
  readonly sources: readonly number[];
}

export type JoinedLog = Pick<SourceLog, 'name' | 'writers' | 'events' | 'sameNames'>;

/** `given` holds the names that the caller gave to logs. */
export function joinNodeLogs(
  logs: readonly SourceLog[],
  formats: readonly LogFormat[],
  given: readonly (string | undefined)[],
): readonly NodeLogs[] {
  const places = placesOf(
    logs.map(({ name }) => name),
    productWordsOf(formats),
  );
  const groups: { readonly place: string; readonly sources: number[] }[] = [];
  const areAny = logs.some(isLog);
  for (const [source, log] of logs.entries()) {
    if (areAny && !isLog(log)) continue;
    const place = given[source] ?? (places[source] as Place).machine;
    const group = groups.find(
      (each) => each.place === place && each.sources.every((other) => isSameServer(logs[other] as SourceLog, log)),
    );
    if (group === undefined) groups.push({ place, sources: [source] });
    else group.sources.push(source);
  }
  const named = groups.map(({ place, sources }): NodeLogs => {
    const [first = 0] = sources;
    const name = sources.length > 1 ? place : (given[first] ?? (places[first] as Place).name);
    return { name, log: joinLogs(sources.map((source) => logs[source] as SourceLog)), sources };
  });
  return named.map((node) => ({ ...node, name: nameAmong(node, named) }));
}

/** From short to long. */
const LABELS: readonly ((node: NodeLogs) => string)[] = [
  ({ name }) => name,
  ({ name, log }) => `${name} ${mainSystemOf(log) ?? stemOf(log.name)}`,
  ({ name, log }) => `${name} ${stemOf(log.name)}`,
];

/** The shortest that tells the servers of one machine apart. */
function nameAmong(node: NodeLogs, all: readonly NodeLogs[]): string {
  const label = LABELS.find((each) => all.every((other) => other === node || each(other) !== each(node)));
  return label?.(node) ?? node.name;
}

/** Folders also hold settings and notes. Most lines of a log have a time, or say something that a format knows. */
function isLog({ lines, stamped, recognised }: SourceLog): boolean {
  return recognised > 0 || stamped > lines * STAMPED_MIN;
}

interface Place {
  /** The same for logs of one machine. */
  readonly machine: string;
  readonly name: string;
}

/** By the names of the files, unless those repeat in several folders: then by the folders. */
function placesOf(paths: readonly string[], productWords: ReadonlySet<string>): readonly Place[] {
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

/** `db1` of `db1-postgresql`; the whole where nothing would be left. */
function machineIn(stem: string, productWords: ReadonlySet<string>): string {
  const words = stem.split(/[-_. ]/).filter((word) => !productWords.has(word.toLowerCase()));
  return words.length === 0 ? stem : words.join('-');
}

/** Either kind on every platform, because logs from Windows are also analyzed elsewhere. */
const SEPARATOR = /[\\/]/;

export function fileNameOf(path: string): string {
  return path.split(SEPARATOR).at(-1) ?? path;
}

function stemOf(path: string): string {
  const file = fileNameOf(path);
  return file.replace(/(\.(log|txt|out|err|md|gz|jsonl?|\d+))+$/i, '') || file;
}

/** Systems that supervise a database which has a log of its own. */
const SUPERVISED: Readonly<Record<string, string>> = {
  patroni: 'postgresql',
  repmgr: 'postgresql',
  stolon: 'postgresql',
  galera: 'mysql',
  'mysql-group-replication': 'mysql',
};

/**
 * Two servers of one system have numbers in the names of their logs, such as their ports, or both say that they
 * start.
 */
function isSameServer(one: SourceLog, other: SourceLog): boolean {
  const a = mainSystemOf(one);
  const b = mainSystemOf(other);
  if (a === undefined || b === undefined || one.writers.length > 1 || other.writers.length > 1) return false;
  if ((SUPERVISED[a] ?? a) !== (SUPERVISED[b] ?? b) || !areOfOneTime(one, other)) return false;
  if (a !== b) return true;
  const [number, otherNumber] = [one, other].map(({ name }) => stemOf(name).replaceAll(/\D/g, ''));
  const areStarted = [one, other].every(({ events }) => events.some(({ type }) => type === 'process_started'));
  return number === otherNumber && !areStarted;
}

function mainSystemOf({ writers: [writer] }: JoinedLog): string | undefined {
  return [...(writer?.systems ?? [])].sort(([, a], [, b]) => b - a)[0]?.[0];
}

/** Clocks of one machine agree, unless the logs are of different days or zones. */
function areOfOneTime({ writers: [one] }: SourceLog, { writers: [other] }: SourceLog): boolean {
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
  const events = logs.flatMap((log) => timed(log.events)).sort((a, b) => a.atMs - b.atMs);
  return {
    name: first.name,
    writers: [{ name: '', ownNames, systems, clock: joinClocks(writers.map(({ clock }) => clock)) }],
    events: events.map(({ event }) => event),
    sameNames: logs.flatMap(({ sameNames }) => sameNames),
  };
}

/** With times that never go back, so that sorting keeps the order of the lines. */
function timed(events: SourceLog['events']) {
  let atMs = Number.NEGATIVE_INFINITY;
  return events.map((event) => {
    atMs = Math.max(atMs, event.atMs ?? atMs);
    return { event, atMs };
  });
}
