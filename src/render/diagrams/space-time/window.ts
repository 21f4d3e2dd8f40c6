/**
 * Selects the part of a run to render: the requested window or the whole run, limited to a readable number of nodes.
 *
 * At most `eventsMax` events are rendered. A longer window is narrowed to the events around the first violation, 80% of
 * them before it, or to its start if there is no violation. The diagram reports the omission.
 */
import { fail } from '../../../kernel/failure.ts';
import type { DiagramEvent, DiagramTrace } from '../trace-data.ts';

export interface TimeWindow {
  readonly fromUs: number;
  readonly toUs: number;
}

export interface VisibleTrace extends DiagramTrace, TimeWindow {
  /** The numbers of omitted events and nodes. */
  readonly hiddenEvents: number;
  readonly omittedNodes: number;
}

const NODES_MAX = 64;
const MARGIN = 0.1;

/** Keeps the events in the window, plus the starts, stops and earlier roles that determine node state within it. */
export function visibleTrace(fullTrace: DiagramTrace, window: TimeWindow | undefined, eventsMax: number): VisibleTrace {
  const trace = firstNodes(fullTrace);
  const requested = validateWindow(window ?? recordedWindow(trace));
  const all = eventsWithin(trace.events, requested);
  const omittedNodes = fullTrace.names.length - trace.names.length;
  if (all.length === trace.events.length && all.length <= eventsMax) {
    return { ...trace, ...requested, hiddenEvents: 0, omittedNodes };
  }
  const visible = all.length <= eventsMax ? all : aroundViolation(all, eventsMax);
  const isTruncated = visible.length < all.length;
  const fromUs = isTruncated ? Math.max(requested.fromUs, visible[0]?.atUs ?? 0) : requested.fromUs;
  const toUs = isTruncated
    ? Math.max(fromUs + 1, Math.min(requested.toUs, visible.at(-1)?.atUs ?? requested.toUs))
    : requested.toUs;
  const kept = new Set([...visible, ...contextEvents(trace.events, fromUs)]);
  const events = trace.events.filter((event) => kept.has(event));
  return { ...trace, events, fromUs, toUs, hiddenEvents: all.length - visible.length, omittedNodes };
}

/** The whole run, or the recorded part if the recorder dropped events. */
function recordedWindow({ events, endUs, omitted }: DiagramTrace): TimeWindow {
  const firstUs = events[0]?.atUs ?? 0;
  // A run may begin with a warm-up at negative times.
  const fromUs = omitted > 0 ? firstUs : Math.min(0, firstUs);
  const lastUs = omitted > 0 ? (events.at(-1)?.atUs ?? endUs) : endUs;
  // A run that ends at its violation gets a margin, which shows the roles of that moment.
  const violationUs = events.find(({ kind }) => kind === 'violation')?.atUs ?? fromUs;
  return { fromUs, toUs: Math.max(fromUs + 1, lastUs, Math.round(violationUs + MARGIN * (violationUs - fromUs))) };
}

function firstNodes(trace: DiagramTrace): DiagramTrace {
  if (trace.names.length <= NODES_MAX) return trace;
  const isVisible = (node: number): boolean => node < NODES_MAX;
  const events = trace.events.filter((event) => {
    if (event.kind === 'message') return isVisible(event.from) && isVisible(event.to);
    return event.kind === 'fault' || event.kind === 'violation' || isVisible(event.node);
  });
  return { ...trace, names: trace.names.slice(0, NODES_MAX), events };
}

/** The last role of each node before the window, and every start and stop. */
function contextEvents(events: readonly DiagramEvent[], fromUs: number): DiagramEvent[] {
  const roles = new Map<number, DiagramEvent>();
  for (const event of events) if (event.kind === 'state' && event.atUs < fromUs) roles.set(event.node, event);
  const isStartOrStop = (event: DiagramEvent): boolean =>
    event.kind === 'up' || event.kind === 'down' || (event.kind === 'state' && event.before === undefined);
  return [...roles.values(), ...events.filter(isStartOrStop)];
}

export function eventsWithin(events: readonly DiagramEvent[], window: TimeWindow): readonly DiagramEvent[] {
  return events.filter((event) => isWithin(event, window));
}

function validateWindow(window: TimeWindow): TimeWindow {
  const { fromUs, toUs } = window;
  if (Number.isFinite(fromUs) && Number.isFinite(toUs) && fromUs < toUs) return window;
  return fail('input/invalid', {
    message: 'the window must begin before it ends',
    path: 'window',
    received: `from ${fromUs} to ${toUs} µs`,
    expected: 'fromUs smaller than toUs',
    nextStep: 'Use a later end time, or omit the window to see the whole run.',
  });
}

/** A fault occupies its whole duration, a message its time in flight, and any other event a single instant. */
function isWithin(event: DiagramEvent, { fromUs, toUs }: TimeWindow): boolean {
  if (event.atUs > toUs) return false;
  if (event.kind === 'fault') return (event.untilUs ?? toUs) >= fromUs;
  if (event.kind === 'message') return (event.deliveredUs ?? event.atUs) >= fromUs;
  return event.atUs >= fromUs;
}

function aroundViolation(events: readonly DiagramEvent[], eventsMax: number): readonly DiagramEvent[] {
  const violation = events.findIndex(({ kind }) => kind === 'violation');
  const preferredStart = violation === -1 ? 0 : violation - Math.floor(eventsMax * 0.8);
  const first = Math.max(0, Math.min(preferredStart, events.length - eventsMax));
  return events.slice(first, first + eventsMax);
}
