/**
 * All logs put together: one list of events in one order, by clocks that were set right, with nodes by number. This
 * is what detectors read.
 *
 * Events of one log stay in the order of its lines. Between logs the order is that of the corrected time, except that
 * nobody can learn of a leader before it leads.
 */

import { groupBy } from '../../../kernel/group-by.ts';
import { type LogEvent, namesLeader } from '../event.ts';
import type { LogFormat } from '../log-format.ts';
import { type Meter, UNMETERED } from '../meter.ts';
import type { LogWriter, SourceLog } from '../read-log.ts';
import { BEGINS_WITH_START_MS, ORDER_TOLERANCE_MS, SAME_LOSS_MS } from '../thresholds.ts';
import { type ClockOffset, estimateOffsets } from './clock-offsets.ts';
import { findMissingMember } from './missing-member.ts';
import { type NodeNames, nameNodes } from './names.ts';
import { joinNodeLogs } from './node-logs.ts';
import type { NodeEvent } from './shared-moments.ts';
import { withYears } from './years.ts';

export interface Incident {
  /** As they were read; a node may have written several. */
  readonly logs: readonly SourceLog[];
  readonly names: NodeNames;
  /** Nodes that wrote a log; the first of `names`. */
  readonly writers: readonly NodeLog[];
  readonly events: readonly IncidentEvent[];
  readonly fromMs: number | undefined;
  readonly untilMs: number | undefined;
  /** Every loop that is not linear in the events charges its steps here. */
  readonly meter: Meter;
  /** Where the caller asks for a part only. */
  readonly period?: { readonly fromMs: number; readonly untilMs: number };
}

export interface NodeLog {
  readonly name: string;
  /** Numbers of its logs. */
  readonly sources: readonly number[];
  readonly writer: LogWriter;
  readonly offset: ClockOffset;
  /** Newest lines come first in its source. */
  readonly isReversed: boolean;
  readonly firstMs: number | undefined;
  readonly lastMs: number | undefined;
  /** Whether the log begins with the start of the process, and not in the middle of its life. */
  readonly hasStart: boolean;
}

export interface IncidentEvent extends LogEvent {
  /** Who logged it. */
  readonly node: number;
  /** Whom it is about: the node that logged it unless the message names another. */
  readonly about: number;
  /** The other end, where the message names one. */
  readonly peer: number | undefined;
  /** By the corrected clock, in ms since 1970; events before the first stamp of a log have the time of that stamp. */
  readonly timeMs: number;
}

export function assembleIncident(
  read: readonly SourceLog[],
  formats: readonly LogFormat[],
  given: readonly (string | undefined)[] = [],
  meter: Meter = UNMETERED,
): Incident {
  const logs = withYears(read);
  const joined = joinNodeLogs(logs, formats, given);
  const known = nameNodes(joined);
  const writers = joined.flatMap(({ log, sources }) => log.writers.map((writer) => ({ sources, writer })));
  const placed = joined.flatMap(({ log }, index) =>
    log.events.map((event) => placeEvent(event, index, known, writers)),
  );
  meter(placed.length);
  const missing = findMissingMember(placed, known.names, writers);
  const names = missing === undefined ? known : { ...known, names: known.names.with(missing.node, missing.name) };
  const starts = startsOf(placed, writers);
  const clocks = writers.map(({ writer }, node) => ({
    startedMs: starts[node],
    resolutionMs: writer.clock.resolutionMs,
  }));
  const offsets = estimateOffsets(placed, clocks, meter);
  const nodes = writers.map(({ sources, writer }, node): NodeLog => {
    const offset = offsets[node] as ClockOffset;
    const { firstMs, nowMs, forward, backward } = writer.clock;
    const isReversed = backward > forward;
    const [first, last] = isReversed ? [nowMs, firstMs] : [firstMs, nowMs];
    return {
      name: names.names[node] as string,
      sources,
      writer,
      offset,
      isReversed,
      firstMs: first === undefined ? undefined : first - offset.offsetMs,
      lastMs: last === undefined ? undefined : last - offset.offsetMs,
      hasStart: starts[node] !== undefined,
    };
  });
  const times = nodes.flatMap(({ firstMs, lastMs }) => [firstMs, lastMs]).filter((time) => time !== undefined);
  return {
    logs,
    meter,
    names,
    writers: nodes,
    events: nameLostLeaders(mergeEvents(placed, nodes)),
    fromMs: times.length === 0 ? undefined : Math.min(...times),
    untilMs: times.length === 0 ? undefined : Math.max(...times),
  };
}

function startsOf(
  events: readonly NodeEvent[],
  writers: readonly { readonly writer: LogWriter }[],
): readonly (number | undefined)[] {
  const starts = groupBy(
    events.filter(({ event }) => event.type === 'process_started'),
    ({ node }) => node,
  );
  return writers.map(({ writer: { clock } }, node) => {
    const start = starts.get(node)?.[0];
    return start !== undefined && start.atMs - (clock.firstMs ?? 0) < BEGINS_WITH_START_MS ? clock.firstMs : undefined;
  });
}

type PlacedEvent = NodeEvent & { readonly peer: number | undefined };

function placeEvent(
  event: LogEvent,
  log: number,
  names: NodeNames,
  writers: readonly { readonly writer: LogWriter }[],
): PlacedEvent {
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

function mergeEvents(placed: readonly PlacedEvent[], nodes: readonly NodeLog[]): readonly IncidentEvent[] {
  const events = placed.map(({ node, event, atMs, about, peer }): IncidentEvent => {
    const { offset } = nodes[node] as NodeLog;
    return { ...event, node, about: about ?? node, peer, timeMs: atMs - offset.offsetMs };
  });
  const lists = nodes.map((): IncidentEvent[] => []);
  for (const event of learnedAfter(events)) lists[event.node]?.push(event);
  for (const [node, list] of lists.entries()) if (nodes[node]?.isReversed === true) list.reverse();
  // The sort is stable, so that events of one log at one time keep their order.
  return lists.flatMap(inLineOrder).sort((a, b) => a.timeMs - b.timeMs);
}

/** A clock that went back must not change the order of a log's lines: what follows is at least as late. */
function inLineOrder(events: readonly IncidentEvent[]): readonly IncidentEvent[] {
  let latest = Number.NEGATIVE_INFINITY;
  return events.map((event) => {
    latest = Math.max(latest, event.timeMs);
    return latest === event.timeMs ? event : { ...event, timeMs: latest };
  });
}

function learnedAfter(events: readonly IncidentEvent[]): IncidentEvent[] {
  const led = new Map<string, number>();
  const nameOf = ({ about, details }: IncidentEvent): string => `${about} ${details.group} ${details.term}`;
  for (const event of events) {
    if (event.type === 'leader_elected' && event.about === event.node) led.set(nameOf(event), event.timeMs);
  }
  return events.map((event) => {
    if (event.type !== 'leader_elected' || event.about === event.node) return event;
    const since = led.get(nameOf(event));
    const isEarly = since !== undefined && event.timeMs < since && since - event.timeMs < ORDER_TOLERANCE_MS;
    return isEarly ? { ...event, timeMs: since } : event;
  });
}

/**
 * A follower that lost its leader often does not say whom: the one that led when it said so, or else the one that it
 * missed at that moment.
 */
function nameLostLeaders(events: readonly IncidentEvent[]): readonly IncidentEvent[] {
  const leaders = new Map<string, number>();
  return events.map((event, place) => {
    const group = `${event.system} ${event.details.group}`;
    if (namesLeader(event)) leaders.set(group, event.about);
    const isNameless = event.type === 'leader_lost' && event.about === event.node && event.details.about === undefined;
    const leader = isNameless ? (leaders.get(group) ?? missedWith(event, events, place)) : undefined;
    return leader === undefined ? event : { ...event, about: leader };
  });
}

function missedWith(
  { node, timeMs }: IncidentEvent,
  events: readonly IncidentEvent[],
  place: number,
): number | undefined {
  return events
    .slice(place + 1, place + NEAR)
    .find((event) => event.node === node && event.type === 'member_unreachable' && event.timeMs - timeMs < SAME_LOSS_MS)
    ?.about;
}

const NEAR = 20;
