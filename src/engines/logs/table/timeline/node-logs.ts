/**
 * Groups logs by node and derives default node names.
 *
 * The logs of one machine (see `log-origins.ts`) form one node, unless their content shows separate servers. A database
 * and its supervisor count as one node, because they start and fail together.
 */
import { type Origin, originsOf, stemOf } from '../../input/log-origins.ts';
import type { LogFormat } from '../../model/log-format.ts';
import type { LogWriter, SourceLog } from '../source-log.ts';
import { folderOf, isCrashReport, UNDATED_MS } from './log-times.ts';
import { joinClocks } from './node-clock.ts';

export interface NodeLogs {
  readonly name: string;
  /** Empty if the paths identify no machine. */
  readonly machine: string;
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
  const hasAnyLog = logs.some(isLog);
  const sources = [...logs.keys()].filter((source) => !hasAnyLog || isLog(logs[source] as SourceLog));
  const origins = originsOf(
    sources.map((source) => (logs[source] as SourceLog).name),
    formats,
  );
  const members = sources.map((source, index): Member => {
    const given = nodeNames[source];
    const origin = given === undefined ? (origins[index] as Origin) : { machine: given, name: given, program: '' };
    const log = logs[source] as SourceLog;
    const words = stemOf(log.name)
      .toLowerCase()
      .split(/[-_. ]/);
    const system = mainSystemOf(log) ?? formats.find(({ id }) => words.includes(id))?.id;
    const database = formats.find(({ id }) => id === system)?.supervises ?? system;
    return { ...origin, source, log, system, database, startsMs: startsOf(log) };
  });
  const reports = members.filter(({ log, source }) => isCrashReport(log) && nodeNames[source] === undefined);
  const others = members.filter((member) => !reports.includes(member));
  const servers = [...Map.groupBy(others, ({ machine }) => machine).values()].flatMap(groupByServer);
  const named = withCrashReports(servers, reports)
    .map((group): NodeLogs => {
      const [{ machine, name, system }] = group as [Member];
      return {
        name: group.filter(({ log }) => !isCrashReport(log)).length > 1 ? machine || system || name : name,
        machine,
        log: joinLogs(group.map(({ log }) => log)),
        sources: group.map(({ source }) => source).sort((a, b) => a - b),
      };
    })
    .sort((a, b) => (a.sources[0] as number) - (b.sources[0] as number));
  return withUniqueNames(named);
}

/** In a log of several writers, the containers of a pod share a machine, as in `redis-0/sentinel`. */
export function machineOfWriter({ log, machine }: NodeLogs, { name }: LogWriter): string {
  return log.writers.length === 1 ? machine : name.slice(0, Math.max(0, name.indexOf('/')));
}

interface Member extends Origin {
  readonly source: number;
  readonly log: SourceLog;
  /** From the known messages, or else from the file name. */
  readonly system: string | undefined;
  /** The system, or the database that it supervises. */
  readonly database: string | undefined;
  readonly startsMs: readonly (number | undefined)[];
}

function startsOf({ events }: SourceLog): readonly (number | undefined)[] {
  return events.filter(({ type }) => type === 'process_started').map(({ atMs }) => atMs);
}

/** A log is compared with this many servers of its machine and logs of each, which bounds the work. */
const COMPARISONS_MAX = 50;

/** Divides the logs of one machine. Logs of known systems come first, so that the others can join them. */
function groupByServer(members: readonly Member[]): readonly (readonly Member[])[] {
  const groups: Member[][] = [];
  for (const member of members.toSorted((a, b) => Number(a.system === undefined) - Number(b.system === undefined))) {
    const group = groups
      .slice(0, COMPARISONS_MAX)
      // Without a known server, `api.log` and `worker.log` are separate programs.
      .filter(([first]) => first?.system !== undefined || first?.program === member.program)
      .find((each) => each.slice(0, COMPARISONS_MAX).every((other) => isSameServer(other, member)));
    if (group === undefined) groups.push([member]);
    else group.push(member);
  }
  return groups;
}

/** A crash report names no node, so it joins a server only if its folder has the logs of exactly one known server. */
function withCrashReports(
  servers: readonly (readonly Member[])[],
  reports: readonly Member[],
): readonly (readonly Member[])[] {
  if (reports.length === 0) return servers;
  const groups = servers.map((group) => [...group]);
  const known = groups.filter(([first]) => first?.system !== undefined && first.log.writers.length === 1);
  const byFolder = Map.groupBy(known, ([first]) => folderOf((first as Member).log));
  for (const report of reports) {
    const [server, another] = byFolder.get(folderOf(report.log)) ?? [];
    if (server === undefined || another !== undefined) groups.push([report]);
    else server.push(report);
  }
  return groups;
}

/** Candidate labels, shortest first. */
const LABELS: readonly ((node: NodeLogs) => string)[] = [
  ({ name }) => name,
  ({ name, log }) =>
    mainSystemOf(log) === undefined && stemOf(log.name).startsWith(name)
      ? stemOf(log.name)
      : `${name} ${mainSystemOf(log) ?? stemOf(log.name)}`,
  ({ name, log }) => `${name} ${stemOf(log.name)}`,
];

/** Gives each node the shortest label that distinguishes the servers on one machine. */
function withUniqueNames(nodes: readonly NodeLogs[]): readonly NodeLogs[] {
  const byLabel = LABELS.map((label) => Map.groupBy(nodes, label));
  return nodes.map((node) => {
    const label = LABELS.find((each, index) => byLabel[index]?.get(each(node))?.length === 1);
    return { ...node, name: label?.(node) ?? node.name };
  });
}

/** Folders also contain configuration files and notes. A log has a timestamp, a known message, or an error. */
function isLog({ timestamped, recognized, levels }: SourceLog): boolean {
  return recognized + timestamped + levels.errors > 0;
}

/**
 * Two logs of the same system belong to different servers if their file names contain different numbers, such as ports,
 * or if they overlap in time and record different startups. A log without known messages, such as a garbage collection
 * log, belongs to any server.
 */
function isSameServer(one: Member, other: Member): boolean {
  const { system: a } = one;
  const { system: b } = other;
  const writers = [...one.log.writers, ...other.log.writers];
  if (writers.length !== 2 || writers.some((writer) => writer.clock.firstMs === undefined)) return false;
  // The access log of a web server is no log of the database beside it.
  const isAccessLog = ({ system, log }: Member): boolean => system === undefined && 2 * log.requests > log.timestamped;
  if ((a ?? b) !== undefined && (isAccessLog(one) || isAccessLog(other))) return false;
  // The kubelet names files after the restart count, and rotation adds a date.
  const [number, otherNumber] = [one, other].map(({ log }) =>
    stemOf(log.name)
      .replace(/^\d+$|[\da-f]{64}$|(?<!\d)(?:19|20)\d\d-?(?:0[1-9]|1[0-2])-?[0-3]\d.*/, '')
      .replaceAll(/\D/g, ''),
  );
  if (a === undefined || b === undefined) return number === otherNumber || number === '' || otherNumber === '';
  if (one.database !== other.database) return false;
  // Without an overlap, a database and its supervisor probably log in different time zones.
  if (a !== b) return gapMs(one.log, other.log) < ZONE_MS / 2;
  if (number !== otherNumber) return false;
  if (one.startsMs.length === 0 || other.startsMs.length === 0 || gapMs(one.log, other.log) > 0) return true;
  const startsMs = new Set(one.startsMs);
  return other.startsMs.some((ms) => ms !== undefined && startsMs.has(ms));
}

function mainSystemOf({ writers: [writer] }: JoinedLog): string | undefined {
  return [...(writer?.systems ?? [])].sort(([, a], [, b]) => b - a)[0]?.[0];
}

/** The time between two logs; negative if they overlap. */
function gapMs({ writers: [one] }: SourceLog, { writers: [other] }: SourceLog): number {
  const { firstMs = Number.NaN, nowMs = Number.NaN } = one?.clock ?? {};
  const { firstMs: otherFirstMs = Number.NaN, nowMs: otherNowMs = Number.NaN } = other?.clock ?? {};
  return Math.max(firstMs - otherNowMs, otherFirstMs - nowMs);
}

/** The smallest difference between two time zones. */
const ZONE_MS = 30 * 60_000;

/** A sidecar keeps logging while the server is down, so only logs with known messages show that the node was running. */
export function showingActivity<Writer extends Pick<LogWriter, 'systems' | 'clock'>>(
  writers: readonly Writer[],
): readonly Writer[] {
  const known = writers.filter((writer) => writer.systems.size > 0 && writer.clock.firstMs !== undefined);
  return known.length > 0 ? known : writers;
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
  const clock = joinClocks(showingActivity(writers).map((writer) => writer.clock));
  return {
    name: first.name,
    writers: [{ ...(writers[0] as LogWriter), name: '', ownNames, systems, clock }],
    events: withoutDuplicates(events.map(({ event }) => event)),
    aliases: logs.flatMap(({ aliases }) => aliases),
  };
}

/** A process may write one message to two logs, as Cassandra does with `system.log` and `debug.log`. */
function withoutDuplicates(events: SourceLog['events']): SourceLog['events'] {
  const firstSources = new Map<string, number>();
  return events.filter(({ source, atMs, statement, details }) => {
    const key = `${atMs} ${statement} ${details.about} ${details.group} ${details.term}`;
    if (!firstSources.has(key)) firstSources.set(key, source);
    return firstSources.get(key) === source || atMs === UNDATED_MS;
  });
}

/** Attaches monotonic times, so that sorting preserves line order. */
function withMonotonicTimes(events: SourceLog['events']) {
  let atMs = Number.NEGATIVE_INFINITY;
  return events.map((event) => {
    atMs = Math.max(atMs, event.atMs ?? atMs);
    return { event, atMs };
  });
}
