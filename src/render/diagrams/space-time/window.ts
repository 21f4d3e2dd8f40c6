/**
 * Which part of a run is drawn: the window asked for, or all of it, of the nodes that a person can follow.
 *
 * At most `eventsMax` events are drawn. A longer part of a run is narrowed to the events around its first violation,
 * four fifths of them before it, or to its beginning when there is none; the diagram says so.
 */
import { fail } from '../../../kernel/failure.ts';
import type { DrawnEvent, DrawnTrace } from '../drawn-trace.ts';

export interface TimeWindow {
  readonly fromUs: number;
  readonly toUs: number;
}

export interface ShownTrace extends DrawnTrace, TimeWindow {
  /** Events of the window, and nodes, that are not drawn. */
  readonly leftOut: number;
  readonly nodesLeftOut: number;
}

const NODES_MAX = 64;

/** Its events are those of the window, and the starts, stops and roles outside it that last into it. */
export function shownTrace(whole: DrawnTrace, window: TimeWindow | undefined, eventsMax: number): ShownTrace {
  const trace = firstNodes(whole);
  const asked = checked(window ?? recorded(trace));
  const all = eventsWithin(trace.events, asked);
  const nodesLeftOut = whole.names.length - trace.names.length;
  if (all.length === trace.events.length && all.length <= eventsMax) {
    return { ...trace, ...asked, leftOut: 0, nodesLeftOut };
  }
  const shown = all.length <= eventsMax ? all : aroundViolation(all, eventsMax);
  const isCut = shown.length < all.length;
  const fromUs = isCut ? Math.max(asked.fromUs, shown[0]?.atUs ?? 0) : asked.fromUs;
  const toUs = isCut ? Math.max(fromUs + 1, Math.min(asked.toUs, shown.at(-1)?.atUs ?? asked.toUs)) : asked.toUs;
  const kept = new Set([...shown, ...lastingInto(trace.events, fromUs)]);
  const events = trace.events.filter((event) => kept.has(event));
  return { ...trace, events, fromUs, toUs, leftOut: all.length - shown.length, nodesLeftOut };
}

/** All of it, or as much as was recorded. */
function recorded({ events, endUs, omitted }: DrawnTrace): TimeWindow {
  const fromUs = omitted > 0 ? (events[0]?.atUs ?? 0) : 0;
  return { fromUs, toUs: Math.max(fromUs + 1, omitted > 0 ? (events.at(-1)?.atUs ?? endUs) : endUs) };
}

function firstNodes(trace: DrawnTrace): DrawnTrace {
  if (trace.names.length <= NODES_MAX) return trace;
  const isShown = (node: number): boolean => node < NODES_MAX;
  const events = trace.events.filter((event) => {
    if (event.kind === 'message') return isShown(event.from) && isShown(event.to);
    return event.kind === 'fault' || event.kind === 'violation' || isShown(event.node);
  });
  return { ...trace, names: trace.names.slice(0, NODES_MAX), events };
}

/** The last role of each node before the window, and every start and stop. */
function lastingInto(events: readonly DrawnEvent[], fromUs: number): DrawnEvent[] {
  const roles = new Map<number, DrawnEvent>();
  for (const event of events) if (event.kind === 'state' && event.atUs < fromUs) roles.set(event.node, event);
  const isTurn = (event: DrawnEvent): boolean =>
    event.kind === 'up' || event.kind === 'down' || (event.kind === 'state' && event.before === undefined);
  return [...roles.values(), ...events.filter(isTurn)];
}

export function eventsWithin(events: readonly DrawnEvent[], window: TimeWindow): readonly DrawnEvent[] {
  return events.filter((event) => isWithin(event, window));
}

function checked(window: TimeWindow): TimeWindow {
  const { fromUs, toUs } = window;
  if (Number.isFinite(fromUs) && Number.isFinite(toUs) && fromUs < toUs) return window;
  return fail('input/invalid', {
    message: 'the window must begin before it ends',
    path: 'window',
    received: `from ${fromUs} to ${toUs} µs`,
    expected: 'fromUs smaller than toUs',
    nextStep: 'Give a later end, or leave the window out to see the whole run.',
  });
}

/** Faults count from their beginning to their end, messages from leaving to arrival, everything else at its moment. */
function isWithin(event: DrawnEvent, { fromUs, toUs }: TimeWindow): boolean {
  if (event.atUs > toUs) return false;
  if (event.kind === 'fault') return (event.untilUs ?? toUs) >= fromUs;
  if (event.kind === 'message') return (event.deliveredUs ?? event.atUs) >= fromUs;
  return event.atUs >= fromUs;
}

function aroundViolation(events: readonly DrawnEvent[], eventsMax: number): readonly DrawnEvent[] {
  const violation = events.findIndex(({ kind }) => kind === 'violation');
  const wanted = violation === -1 ? 0 : violation - Math.floor(eventsMax * 0.8);
  const first = Math.max(0, Math.min(wanted, events.length - eventsMax));
  return events.slice(first, first + eventsMax);
}
