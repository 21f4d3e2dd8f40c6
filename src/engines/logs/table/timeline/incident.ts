/**
 * Merges all logs into the input of the detectors: one ordered list of events, with corrected clocks and numbered
 * nodes.
 *
 * Events from one log keep their line order. Across logs, events are ordered by corrected time, except that no node can
 * learn of a leader before it is elected.
 */

import { type CitedLine, type LogEvent, namesLeader } from '../../model/event.ts';
import type { LogFormat } from '../../model/log-format.ts';
import { type Meter, UNMETERED } from '../../model/meter.ts';
import type { Period } from '../../model/period.ts';
import { BEGINS_WITH_START_MS, ORDER_TOLERANCE_MS, SAME_LOSS_MS } from '../../model/thresholds.ts';
import type { LogWriter, SourceLog } from '../source-log.ts';
import { type ClockOffset, estimateOffsets } from './clock-offsets.ts';
import { UNDATED_MS, withoutReportTimes, withYears, withZones } from './log-times.ts';
import { type NodeNames, nameNodes } from './names.ts';
import { joinNodeLogs, machineOfWriter } from './node-logs.ts';
import type { NodeEvent } from './shared-moments.ts';
import { zonesByTraces } from './trace-zones.ts';

export interface Incident {
  /** The parsed logs. A node may have several. */
  readonly logs: readonly SourceLog[];
  readonly formats: readonly LogFormat[];
  readonly names: NodeNames;
  /** The nodes that have a log. They come first in `names`. */
  readonly writers: readonly NodeLog[];
  readonly events: readonly IncidentEvent[];
  readonly fromMs: number | undefined;
  readonly untilMs: number | undefined;
  /** Every loop that is not linear in the events charges its steps here. */
  readonly meter: Meter;
  /** The requested time range, if the caller restricted it. */
  readonly period?: Period;
}

/** The first and the last timestamp of the logs. */
export type LogSpan = Pick<Incident, 'fromMs' | 'untilMs'>;

export interface NodeLog {
  readonly name: string;
  /** The first node on the same machine, if this one runs another product there, as a Sentinel does; else itself. */
  readonly host: number;
  /** The name of that machine, if it has several nodes. */
  readonly hostName: string | undefined;
  /** Indexes of the node's logs. */
  readonly sources: readonly number[];
  readonly writer: LogWriter;
  /** Orders the nodes as their logs do, whatever their numbers are. */
  readonly position: number;
  readonly offset: ClockOffset;
  readonly firstMs: number | undefined;
  readonly lastMs: number | undefined;
  /** Whether the log begins with the startup of the process. */
  readonly hasStart: boolean;
  readonly isLeaderless: boolean;
}

export interface IncidentEvent extends LogEvent {
  /** The node that logged the event. */
  readonly node: number;
  /** The subject of the event: the logging node, unless the message names another. */
  readonly about: number;
  /** The other party, if the message names one. */
  readonly peer: number | undefined;
  /** Unix time in ms, corrected for clock skew. Events before a log's first timestamp use that timestamp. */
  readonly timeMs: number;
}

/** Whether a format recognized the line. */
export function isEvent(line: CitedLine): line is IncidentEvent {
  return 'type' in line;
}

const EXCERPT_LINES_MAX = 100;

/** People paste the lines around a problem, so nothing in an excerpt is routine. */
export function isExcerpt({ logs, writers, names }: Incident): boolean {
  const own = new Set(writers.flatMap(({ sources }) => sources));
  const counted = writers.length === names.writers ? logs : logs.filter((_, source) => own.has(source));
  return counted.reduce((sum, { lines }) => sum + lines, 0) < EXCERPT_LINES_MAX;
}

export function assembleIncident(
  parsed: readonly SourceLog[],
  formats: readonly LogFormat[],
  nodeNames: readonly (string | undefined)[] = [],
  meter: Meter = UNMETERED,
): Incident {
  const logs = withZones(withYears(parsed.map(withoutReportTimes)));
  const joined = joinNodeLogs(logs, formats, nodeNames);
  const names = nameNodes(joined);
  const writers = joined.flatMap((logs) =>
    logs.log.writers.map((writer) => ({ sources: logs.sources, writer, machine: machineOfWriter(logs, writer) })),
  );
  const nodeEvents = joined.flatMap(({ log }, index) =>
    log.events.map((event) => resolveEvent(event, index, names, writers)),
  );
  meter(nodeEvents.length);
  const starts = startsOf(nodeEvents, writers);
  const clocks = writers.map(({ writer }, node) => ({
    startedMs: starts[node],
    resolutionMs: writer.clock.resolutionMs,
  }));
  const offsets = estimateOffsets(nodeEvents, clocks, meter);
  const zones = zonesByTraces({
    logs,
    writers: writers.map((each, position) => ({ ...each, position, offset: offsets[position] as ClockOffset })),
  });
  const machines = sharedMachines(writers);
  const nodes = writers.map(({ sources, writer, machine }, node): NodeLog => {
    const byEvents = offsets[node] as ClockOffset;
    const zone = byEvents.pairs > 0 ? undefined : zones.get(node);
    const offset =
      zone === undefined ? byEvents : { ...byEvents, offsetMs: zone.zoneMs, zoneMs: zone.zoneMs, traces: zone.traces };
    const { firstMs: first, nowMs: last } = writer.clock;
    const colocated = machines.get(machine) ?? [];
    return {
      name: names.names[node] as string,
      host: colocated[0] ?? node,
      // The bare number of `redis-1` and `sentinel-1` is no name.
      hostName: colocated.length > 1 && /\D/.test(machine) ? machine : undefined,
      sources,
      writer,
      position: node,
      offset,
      firstMs: first === undefined ? undefined : first - offset.offsetMs,
      lastMs: last === undefined ? undefined : last - offset.offsetMs,
      hasStart: starts[node] !== undefined,
      isLeaderless: formats.some(({ id, isLeaderless }) => isLeaderless && writer.systems.has(id)),
    };
  });
  return {
    logs,
    formats,
    meter,
    names,
    writers: nodes,
    events: nameLostLeaders(mergeEvents(nodeEvents, nodes)),
    ...spanOfLogs(nodes),
  };
}

export function spanOfLogs(nodes: readonly NodeLog[]): LogSpan {
  const times = nodes.flatMap(({ firstMs, lastMs }) => [firstMs, lastMs]).filter((time) => time !== undefined);
  return {
    fromMs: times.length === 0 ? undefined : Math.min(...times),
    untilMs: times.length === 0 ? undefined : Math.max(...times),
  };
}

/** Several servers of one product on a machine form a test cluster, whose members fail separately. */
function sharedMachines(
  writers: readonly { readonly machine: string; readonly writer: LogWriter }[],
): ReadonlyMap<string | undefined, readonly number[]> {
  const productsOf = (node: number): string => [...(writers[node]?.writer.systems.keys() ?? [])].sort().join();
  const machines = [...Map.groupBy([...writers.keys()], (node) => writers[node]?.machine)];
  if (machines.length === 1) return new Map();
  return new Map(
    machines.filter(([name, nodes]) => name !== '' && new Set(nodes.map(productsOf)).size === nodes.length),
  );
}

/** Nodes with the same host share its network. */
export function hostOf(node: number, { writers }: Pick<Incident, 'writers'>): number {
  return writers[node]?.host ?? node;
}

function startsOf(
  events: readonly NodeEvent[],
  writers: readonly { readonly writer: LogWriter }[],
): readonly (number | undefined)[] {
  const starts = Map.groupBy(
    events.filter(({ event }) => event.type === 'process_started'),
    ({ node }) => node,
  );
  return writers.map(({ writer: { clock } }, node) => {
    const start = starts.get(node)?.[0];
    return start !== undefined && start.atMs - (clock.firstMs ?? 0) < BEGINS_WITH_START_MS ? clock.firstMs : undefined;
  });
}

type ResolvedEvent = NodeEvent & { readonly peer: number | undefined };

function resolveEvent(
  event: LogEvent,
  log: number,
  names: NodeNames,
  writers: readonly { readonly writer: LogWriter }[],
): ResolvedEvent {
  const node = names.nodeOf(log, event.writer);
  const { about, peer } = event.details;
  return {
    node,
    event,
    atMs: event.atMs ?? writers[node]?.writer.clock.firstMs ?? 0,
    about: about === undefined ? undefined : names.find(about),
    peer: peer === undefined ? undefined : names.find(peer),
  };
}

function mergeEvents(nodeEvents: readonly ResolvedEvent[], nodes: readonly NodeLog[]): readonly IncidentEvent[] {
  const events = nodeEvents.map(({ node, event, atMs, about, peer }): IncidentEvent => {
    const { offset } = nodes[node] as NodeLog;
    return { ...event, node, about: about ?? node, peer, timeMs: atMs === UNDATED_MS ? atMs : atMs - offset.offsetMs };
  });
  const lists = nodes.map((): IncidentEvent[] => []);
  for (const event of orderAfterElection(events)) lists[event.node]?.push(event);
  // The sort is stable, so simultaneous events from one log keep their order.
  return lists.flatMap(inLineOrder).sort((a, b) => a.timeMs - b.timeMs);
}

/** Makes times monotonic, so that a backward clock step cannot reorder the lines of a log. */
function inLineOrder(events: readonly IncidentEvent[]): readonly IncidentEvent[] {
  let latest = Number.NEGATIVE_INFINITY;
  return events.map((event) => {
    latest = Math.max(latest, event.timeMs);
    return latest === event.timeMs ? event : { ...event, timeMs: latest };
  });
}

function orderAfterElection(events: readonly IncidentEvent[]): IncidentEvent[] {
  const electedMs = new Map<string, number>();
  const keyOf = ({ about, details }: IncidentEvent): string => `${about} ${details.group} ${details.term}`;
  for (const event of events) {
    if (event.type === 'leader_elected' && event.about === event.node) electedMs.set(keyOf(event), event.timeMs);
  }
  return events.map((event) => {
    if (event.type !== 'leader_elected' || event.about === event.node) return event;
    const since = electedMs.get(keyOf(event));
    const isEarly = since !== undefined && event.timeMs < since && since - event.timeMs < ORDER_TOLERANCE_MS;
    return isEarly ? { ...event, timeMs: since } : event;
  });
}

/**
 * Fills in the subject of `leader_lost` events that omit it: the current leader, or else the node that the follower
 * reported as unreachable at the same time.
 */
function nameLostLeaders(events: readonly IncidentEvent[]): readonly IncidentEvent[] {
  const leaders = new Map<string, number>();
  return events.map((event, index) => {
    const group = `${event.system} ${event.details.group}`;
    if (namesLeader(event)) leaders.set(group, event.about);
    const lacksSubject =
      event.type === 'leader_lost' && event.about === event.node && event.details.about === undefined;
    const leader = lacksSubject ? (leaders.get(group) ?? findUnreachablePeer(event, events, index)) : undefined;
    return leader === undefined ? event : { ...event, about: leader };
  });
}

function findUnreachablePeer(
  { node, timeMs }: IncidentEvent,
  events: readonly IncidentEvent[],
  index: number,
): number | undefined {
  return events
    .slice(index + 1, index + LOOKAHEAD_EVENTS)
    .find((event) => event.node === node && event.type === 'member_unreachable' && event.timeMs - timeMs < SAME_LOSS_MS)
    ?.about;
}

const LOOKAHEAD_EVENTS = 20;
