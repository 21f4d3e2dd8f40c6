/**
 * What lasts on the lanes of a run: the roles of each node with their terms, when it was down, and the faults that it
 * met. A node that is down is shown for as long as it really was, whatever the fault's plan said.
 */
import { millisecondsText, timeText } from '../../../kernel/time-text.ts';
import type { DrawnFault, DrawnState, DrawnTrace } from '../drawn-trace.ts';
import { eventWords, faultWords, nameOf, oneLine } from '../event-words.ts';
import { FAULT_COLOURS, type FaultName } from '../fault-colours.ts';
import type { Span } from '../lanes/lane-picture.ts';
import type { TimeWindow } from './window.ts';

interface Period extends TimeWindow {
  readonly span: Omit<Span, 'fromPx' | 'toPx' | 'lane' | 'topPx' | 'heightPx'>;
}

/** Periods of `node`: its roles, which lie in the middle of the lane, and what went wrong, over the whole of it. */
export function periodsOf(
  node: number,
  trace: DrawnTrace,
  colours: ReadonlyMap<string, string>,
): { readonly roles: Period[]; readonly faults: Period[] } {
  return { roles: rolesOf(node, trace, colours), faults: faultsOf(node, trace) };
}

/** Adjoining stretches of one role and term. */
function rolesOf(node: number, trace: DrawnTrace, colours: ReadonlyMap<string, string>): Period[] {
  const periods: Period[] = [];
  let open: DrawnState | undefined;
  const close = (toUs: number): void => {
    if (open === undefined) return;
    const state = open;
    const { role, term, leads, atUs: fromUs } = state;
    const colour = colours.get(role) ?? '';
    const look = { tone: leads ? 'leader' : 'band', colour, means: oneLine(role, 24) } as const;
    const labels = term === undefined ? [oneLine(role, 24)] : [oneLine(`${role} ${term}`, 24), `${term}`];
    const hover = (): string => `${timeText(fromUs)}: ${eventWords(state, trace.names)}`;
    periods.push({ fromUs, toUs, span: { look, labels, hover, stripe: { colour } } });
    open = undefined;
  };
  for (const event of trace.events) {
    if (event.kind === 'down' && event.node === node) close(event.atUs);
    if (event.kind !== 'state' || event.node !== node) continue;
    if (open !== undefined && open.role === event.role && open.term === event.term) continue;
    close(event.atUs);
    open = event;
  }
  close(Number.POSITIVE_INFINITY);
  return periods;
}

const NAMES: ReadonlyMap<string, FaultName> = new Map([
  ['crash', 'down'],
  ['partition', 'cut off'],
  ['pause', 'paused'],
  ['slow', 'slow'],
  ['slow-disk', 'slow disk'],
  ['clock', 'clock'],
  ['link', 'bad links'],
]);

function faultsOf(node: number, trace: DrawnTrace): Period[] {
  const down = downPeriods(node, trace);
  const planned = trace.events.filter(
    (event): event is DrawnFault =>
      event.kind === 'fault' &&
      (event.nodes.length === 0 || event.nodes.includes(node)) &&
      !(event.fault === 'crash' && down.some(({ fromUs }) => fromUs === event.atUs)),
  );
  return [
    ...planned.map((event) => {
      const toUs = event.untilUs ?? (event.fault === 'command' ? event.atUs : trace.endUs);
      const name = NAMES.get(event.fault) ?? 'fault';
      // A fault of the whole network is named once.
      const isNamed = event.nodes.length > 0 || node === 0;
      return faultPeriod({ fromUs: event.atUs, toUs }, name, faultWords(event, trace.names), trace, isNamed);
    }),
    ...down.map((period) => faultPeriod(period, 'down', `${nameOf(node, trace.names)} is down`, trace, true)),
  ];
}

function faultPeriod(
  period: TimeWindow,
  name: FaultName,
  words: string,
  { endUs }: DrawnTrace,
  isNamed: boolean,
): Period {
  const { fromUs, toUs } = period;
  const until = toUs >= endUs ? 'the end' : `${millisecondsText(toUs)} ms`;
  const look = { tone: 'fault', colour: FAULT_COLOURS[name], means: name } as const;
  const hover = (): string => `${words}, from ${millisecondsText(fromUs)} ms to ${until}`;
  return { fromUs, toUs: Math.min(toUs, endUs), span: { look, labels: isNamed ? [name] : [], hover } };
}

/** From a `down`, or from the beginning, to the next start. */
function downPeriods(node: number, { events }: DrawnTrace): TimeWindow[] {
  const periods: TimeWindow[] = [];
  let downUs: number | undefined;
  for (const event of events) {
    if (!('node' in event) || event.node !== node) continue;
    if (event.kind === 'down') downUs ??= event.atUs;
    const starts = event.kind === 'up' || (event.kind === 'state' && event.before === undefined);
    if (!starts || downUs === undefined) continue;
    periods.push({ fromUs: downUs, toUs: event.atUs });
    downUs = undefined;
  }
  return downUs === undefined ? periods : [...periods, { fromUs: downUs, toUs: Number.POSITIVE_INFINITY }];
}
