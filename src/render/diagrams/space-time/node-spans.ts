/**
 * The periods shown on a node's lane: its roles with their terms, its downtime, and the faults that affected it.
 * Downtime reflects the trace, not the fault schedule.
 */
import { formatMilliseconds, formatTime } from '../../../kernel/format-time.ts';
import { describeEvent, describeFault, nameOf, oneLine } from '../describe-event.ts';
import { FAULT_COLORS, type FaultName, faultName } from '../fault-colors.ts';
import type { Span } from '../lanes/lane-diagram.ts';
import { roleStyle } from '../role-colors.ts';
import type { DiagramFault, DiagramState, DiagramTrace } from '../trace-data.ts';
import type { TimeWindow } from './window.ts';

interface Period extends TimeWindow {
  readonly span: Omit<Span, 'fromPx' | 'toPx' | 'lane' | 'topPx' | 'heightPx'>;
}

/** Role periods fill the middle of the lane, and fault periods its full height. */
export function periodsOf(
  node: number,
  trace: DiagramTrace,
  colors: ReadonlyMap<string, string>,
): { readonly roles: Period[]; readonly faults: Period[] } {
  return { roles: rolesOf(node, trace, colors), faults: faultsOf(node, trace) };
}

/** Merges consecutive states with the same role and term into one period. */
function rolesOf(node: number, trace: DiagramTrace, colors: ReadonlyMap<string, string>): Period[] {
  const periods: Period[] = [];
  let open: DiagramState | undefined;
  const close = (toUs: number): void => {
    if (open === undefined) return;
    const state = open;
    const { role, term, atUs: fromUs } = state;
    const color = colors.get(role) ?? '';
    const style = roleStyle(role, colors);
    const labels = term === undefined ? [oneLine(role, 24)] : [oneLine(`${role} ${term}`, 24), `${term}`];
    const hover = (): string => `${formatTime(fromUs)}: ${describeEvent(state, trace.names)}`;
    periods.push({ fromUs, toUs, span: { style, labels, hover, stripe: { color } } });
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

function faultsOf(node: number, trace: DiagramTrace): Period[] {
  const down = downPeriods(node, trace);
  const planned = trace.events.filter(
    (event): event is DiagramFault =>
      event.kind === 'fault' &&
      (event.nodes.length === 0 || event.nodes.includes(node)) &&
      !(event.fault === 'crash' && down.some(({ fromUs }) => fromUs === event.atUs)),
  );
  return [
    ...planned.map((event) => {
      const toUs = event.untilUs ?? (event.fault === 'command' ? event.atUs : trace.endUs);
      const name = faultName(event.fault);
      // A network-wide fault is labeled only on the first lane.
      const isLabeled = event.nodes.length > 0 || node === 0;
      return faultPeriod({ fromUs: event.atUs, toUs }, name, describeFault(event, trace.names), trace, isLabeled);
    }),
    ...down.map((period) => faultPeriod(period, 'down', `${nameOf(node, trace.names)} is down`, trace, true)),
  ];
}

function faultPeriod(
  period: TimeWindow,
  name: FaultName,
  description: string,
  { endUs }: DiagramTrace,
  isLabeled: boolean,
): Period {
  const { fromUs, toUs } = period;
  const until = toUs >= endUs ? 'the end' : `${formatMilliseconds(toUs)} ms`;
  const style = { tone: 'fault', color: FAULT_COLORS[name], legend: name } as const;
  const hover = (): string => `${description}, from ${formatMilliseconds(fromUs)} ms to ${until}`;
  // A fault that lasts until the end also covers the margin of the window.
  return {
    fromUs,
    toUs: toUs >= endUs ? Number.POSITIVE_INFINITY : toUs,
    span: { style, labels: isLabeled ? [name] : [], hover },
  };
}

/** Each period runs from a `down` event to the next start. */
function downPeriods(node: number, { events }: DiagramTrace): TimeWindow[] {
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
