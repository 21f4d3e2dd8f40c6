/**
 * Renders a history as a timeline: clients are lanes and operations are spans. It highlights the operations that prove
 * a violation, and shows the checker's findings: linearization points with the states between them, the operation that
 * cannot be linearized, or the transaction cycle.
 *
 * An exported diagram shows the operations nearest to the proof that fit its width, and a page at most 100,000. Both
 * report omissions. This module does no checking of its own.
 */
import { formatThousands } from '../../kernel/format-time.ts';
import { type Conclusion, headOf } from './conclusion.ts';
import { oneLine } from './describe-event.ts';
import type { DiagramHistory } from './history-data.ts';
import {
  formatMoment,
  formatValue,
  fullSentence,
  isKeyed,
  operationDetails,
  searchFields,
} from './history-timeline/describe-operation.ts';
import { type Bar, type Effect, type Layout, layOutHistory, type Moment } from './history-timeline/layout.ts';
import { keyOf, type VisibleHistory, visibleHistory } from './history-timeline/selection.ts';
import { exportLanes, rowLengthPx } from './lanes/export-lanes.ts';
import type { Arrow, Focus, Lane, LaneDiagram, LanePoint, Mark, PxRange, Span, Tick } from './lanes/lane-diagram.ts';
import { outageBands } from './outage-bands.ts';
import { PALETTE } from './palette.ts';

export interface HistoryTimelineOptions {
  readonly title?: string;
  /** The heading. Defaults to the sentence of the finding. */
  readonly conclusion?: Conclusion;
}

/** An exported diagram has the first of these numbers of operations that fits in one row, and at least the proof. */
const OPERATION_COUNTS = [120, 60, 40, 30, 20, 14, 10, 7];
const PROOF_OPERATIONS_MAX = 600;
const ROW_PX = 32;
/** Arrows need room between the rows. */
const CYCLE_ROW_PX = 76;
const STATE_ROW_PX = 26;
const BAR_PX = 22;
const NAME_LENGTH_MAX = 18;

export function renderHistoryTimeline(history: DiagramHistory, options: HistoryTimelineOptions = {}): string {
  return exportLanes(historyLanes(history, options));
}

export function historyLanes(history: DiagramHistory, options: HistoryTimelineOptions = {}): LaneDiagram {
  const proofLength = Math.min(PROOF_OPERATIONS_MAX, history.finding.proof.length);
  const lanesOf = (count: number): LaneDiagram =>
    visibleHistoryLanes(visibleHistory(history, Math.max(count, proofLength)), options);
  const [most = 0, ...fewer] = OPERATION_COUNTS;
  return fewer.reduce(
    (diagram, count) => (diagram.lengthPx <= rowLengthPx(diagram) ? diagram : lanesOf(count)),
    lanesOf(most),
  );
}

interface Timeline extends Layout {
  readonly history: VisibleHistory;
  readonly finding: DiagramHistory['finding'];
  readonly lanes: readonly Lane[];
  /** Whether the first lane shows the states of the object. */
  readonly hasStates: boolean;
  readonly culprit: Bar | undefined;
  readonly stripes: ReadonlyMap<unknown, Span['stripe']>;
}

function timelineOf(history: VisibleHistory): Timeline {
  const layout = layOutHistory(history);
  const { orders, rows, bars, cyclicRows } = layout;
  const hasStates = orders.length === 1 && orders[0]?.[0]?.state !== undefined;
  const clients = rows.map((process) => ({
    name: oneLine(history.processes[process] ?? `${process}`, NAME_LENGTH_MAX),
    heightPx: cyclicRows.has(process) ? CYCLE_ROW_PX : ROW_PX,
  }));
  const culprit = bars.find(({ operation }) => operation.id === history.finding.culprit);
  return {
    ...layout,
    history,
    finding: history.finding,
    lanes: [...(hasStates ? [{ name: 'state', heightPx: STATE_ROW_PX, isPinned: true } as const] : []), ...clients],
    hasStates,
    culprit,
    stripes: stripesOf(layout, culprit),
  };
}

export function visibleHistoryLanes(history: VisibleHistory, options: HistoryTimelineOptions = {}): LaneDiagram {
  const { title = 'History', conclusion = { title: fullSentence(history.finding.sentence) } } = options;
  const timeline = timelineOf(history);
  const { lanes, rightPx, culprit, bars, orders } = timeline;
  const proofIds = new Set(history.finding.proof.map(({ operation }) => operation));
  const proofBars = bars.filter(({ operation }) => proofIds.has(operation.id));
  const focusBar = culprit ?? proofBars[0];
  const outages = outageBands(history.outages ?? [], (ms) => xAt(ms * 1e6, timeline));
  const focus = focusBar === undefined ? outages[0] : focusOn(focusBar, proofBars, timeline);
  return {
    title: oneLine(conclusion.title),
    head: [...headOf(conclusion), { text: `${oneLine(title)}: ${subtitleOf(timeline)}`, tone: 'muted' }],
    lanes,
    lengthPx: rightPx,
    scaleMin: 1,
    ticksOf: (range, gapPx) => ticksOf(timeline, range, gapPx),
    // The proof is rendered on top.
    spans: [
      ...bars.filter((bar) => !proofIds.has(bar.operation.id)).map((bar) => barSpan(bar, false, timeline)),
      ...proofBars.map((bar) => barSpan(bar, true, timeline)),
      ...stateSpans(timeline),
    ],
    arrows: [...stateLinks(timeline), ...dependencyArrows(timeline)],
    marks: orders.flatMap((order) => order.map((effect, index) => effectMark(effect, index, timeline))),
    // No valid order exists after the culprit completes.
    moments:
      culprit === undefined || history.finding.isOtherCheck
        ? []
        : [{ xPx: culprit.rightPx, isEnd: true, legend: 'no valid order from here on' }],
    foot: [],
    outages,
    ...(focus && { focus }),
  };
}

/** The position of a time: between the events before and after it. A time outside the events is outside the diagram. */
function xAt(ns: number, { moments, rightPx }: Timeline): number {
  const nsOf = ({ isEnd, bar: { operation } }: Moment): number =>
    (isEnd ? operation.completedNs : operation.invokedNs) ?? 0;
  const next = moments.findIndex((moment) => nsOf(moment) >= ns);
  const [before, after] = [moments[next - 1], moments[next]];
  if (after === undefined) return rightPx + 1;
  if (before === undefined) return nsOf(after) === ns ? after.xPx : -1;
  return before.xPx + ((after.xPx - before.xPx) * (ns - nsOf(before))) / (nsOf(after) - nsOf(before));
}

function focusOn(bar: Bar, proofBars: readonly Bar[], timeline: Timeline): Focus {
  const fromPx = Math.min(bar.leftPx, ...proofBars.map(({ leftPx }) => leftPx));
  const toPx = Math.max(bar.rightPx, ...proofBars.map(({ rightPx }) => rightPx));
  return { fromPx, toPx, lane: laneOf(bar, timeline) };
}

function subtitleOf({
  rows,
  history: { operations, omittedLate, omittedDistant, outages = [] },
  finding,
}: Timeline): string {
  const omissions = [
    ...(omittedLate > 0 ? [`${formatThousands(omittedLate)} from clients that started after the violation`] : []),
    ...(omittedDistant > 0
      ? [
          `${formatThousands(omittedDistant)} farther from the ${finding.proof.length > 0 ? 'violation' : outages.length > 0 ? 'outage' : 'start'}`,
        ]
      : []),
  ];
  return [
    `${formatThousands(operations.length)} operations from ${rows.length} clients.`,
    ...(omissions.length > 0 ? [`Not shown: ${omissions.join(', ')}.`] : []),
    'Time runs to the right, not to scale.',
  ].join(' ');
}

/**
 * Assigns a color to each key: the culprit's key first, then in order of appearance until the palette runs out. Empty
 * if there is at most one key.
 */
function stripesOf({ bars }: Layout, culprit: Bar | undefined): ReadonlyMap<unknown, Span['stripe']> {
  const first = culprit?.operation.key;
  const keys = new Map(isKeyed(first) ? [[keyOf(first), first]] : []);
  for (const { operation } of bars) {
    if (keys.size > PALETTE.length) break;
    if (isKeyed(operation.key)) keys.set(keyOf(operation.key), operation.key);
  }
  const stripeOf = (key: unknown, index: number) =>
    ({ color: PALETTE[index] ?? '', legend: `key ${oneLine(formatValue(key), 24)}` }) as const;
  const coloredKeys = keys.size < 2 ? [] : [...keys].slice(0, PALETTE.length);
  return new Map(coloredKeys.map(([name, key], index) => [name, stripeOf(key, index)]));
}

/**
 * Tick labels are times, or line numbers if the source has no times. At a gap, the label is the number of omitted
 * events.
 */
function ticksOf({ moments, history }: Timeline, { fromPx, toPx }: PxRange, gapPx: number): readonly Tick[] {
  let last = -Infinity;
  const ticks: Tick[] = [];
  for (const { xPx, skipped, bar, isEnd } of moments) {
    if (xPx > toPx) break;
    if (xPx < fromPx || xPx - last < (skipped > 0 ? gapPx / 2 : gapPx)) continue;
    const { invokedNs, completedNs, invokedLine, completedLine } = bar.operation;
    const ns = isEnd ? completedNs : invokedNs;
    const line = isEnd ? completedLine : invokedLine;
    const label = formatMoment(ns, ns === undefined ? line : undefined, history.startNs);
    const text = skipped > 0 ? `${formatThousands(skipped)} events not shown` : label;
    if (text === '') continue;
    last = xPx;
    ticks.push({ xPx: skipped > 0 ? xPx - 20 : xPx, text });
  }
  return ticks;
}

function laneOf({ row }: Pick<Bar, 'row'>, { hasStates }: Pick<Timeline, 'hasStates'>): number {
  return row + (hasStates ? 1 : 0);
}

function topOf(bar: Bar, { lanes, hasStates }: Timeline): number {
  return ((lanes[laneOf(bar, { hasStates })]?.heightPx ?? 0) - BAR_PX) / 2;
}

const CULPRIT = { tone: 'alarm', legend: 'cannot be linearized' } as const;
const FAILING = { tone: 'alarm', legend: 'fails the check' } as const;
const PROOF = { tone: 'strong', legend: 'proves the violation' } as const;
const CYCLE = { tone: 'strong', legend: 'the cycle' } as const;
const OPEN = { tone: 'plain', legend: 'never completed' } as const;
const FAILED = { tone: 'plain', legend: 'failed, without effect' } as const;
const OTHER_KEY = { tone: 'plain', legend: 'on another key' } as const;
const OTHER = { tone: 'plain', legend: 'other operations' } as const;

function barSpan(bar: Bar, isProof: boolean, timeline: Timeline): Span {
  const { operation, label, isOtherKey, leftPx, rightPx } = bar;
  const { finding, history, stripes } = timeline;
  const isOpen = operation.outcome === 'open';
  const otherStyle = isOtherKey ? OTHER_KEY : { ok: OTHER, failed: FAILED, open: OPEN }[operation.outcome];
  const culpritStyle = finding.isOtherCheck ? FAILING : CULPRIT;
  const proofStyle = finding.edges.length > 0 ? CYCLE : PROOF;
  return {
    lane: laneOf(bar, timeline),
    fromPx: leftPx,
    toPx: rightPx,
    topPx: topOf(bar, timeline),
    heightPx: BAR_PX,
    style: operation.id === finding.culprit ? culpritStyle : isProof ? proofStyle : otherStyle,
    labels: isOtherKey ? NO_LABELS : [label],
    hover: () => operationDetails(operation, history),
    fields: () => searchFields(operation, history.processes),
    stripe: stripes.get(keyOf(operation.key)),
    isOpen,
    id: `op-${operation.id}`,
    highlight: isOtherKey ? 'ln-other-key' : operation.outcome === 'failed' ? 'ln-failed' : undefined,
  };
}

const NO_LABELS: readonly string[] = [];

/**
 * On the lower edge of the bar, clear of its label, or on the dotted line of a pending operation that takes effect
 * late.
 */
function effectPosition({ bar, xPx }: Effect, timeline: Timeline): LanePoint {
  const yPx = topOf(bar, timeline) + (xPx > bar.rightPx ? BAR_PX / 2 : BAR_PX);
  return { lane: laneOf(bar, timeline), xPx, yPx };
}

function effectMark(effect: Effect, index: number, timeline: Timeline): Mark {
  const { state } = effect;
  const after = (): string => (state === undefined ? '' : `; resulting state: ${oneLine(state)}`);
  return {
    ...effectPosition(effect, timeline),
    style: { tone: 'effect', legend: 'linearization point (one possible order)' },
    hover: () => `position ${index + 1} in this order${after()}`,
  };
}

/** The effects that change the object. */
function changesOf({ orders, hasStates }: Timeline): Effect[] {
  return hasStates ? (orders[0] ?? []).filter(({ state }, index, order) => state !== order[index - 1]?.state) : [];
}

/** Each state lasts until the next operation that changes the object. */
function stateSpans(timeline: Timeline): Span[] {
  const endPx = timeline.culprit?.rightPx ?? timeline.rightPx;
  return changesOf(timeline).map(({ state = '', xPx }, index, changes) => ({
    lane: 0,
    fromPx: xPx,
    toPx: changes[index + 1]?.xPx ?? endPx,
    topPx: 3,
    heightPx: 18,
    style: { tone: 'state', legend: 'state of the object' },
    labels: [oneLine(state)],
    hover: () => oneLine(state),
  }));
}

/** Links each state to the operation that produced it. */
function stateLinks(timeline: Timeline): Arrow[] {
  return changesOf(timeline).map((effect) => ({
    from: { lane: 0, xPx: effect.xPx, yPx: 21 },
    to: effectPosition(effect, timeline),
    style: { tone: 'link' },
    end: 'in flight',
  }));
}

/**
 * The dependency edges between operations. Downward arrows attach to the left part of the bars and upward arrows to the
 * right part, so that two arrows between the same bars do not overlap.
 */
function dependencyArrows(timeline: Timeline): Arrow[] {
  const bars = new Map(timeline.bars.map((bar) => [bar.operation.id, bar]));
  return timeline.finding.edges.flatMap((edge): Arrow[] => {
    const from = bars.get(edge.from);
    const to = bars.get(edge.to);
    if (from === undefined || to === undefined) return [];
    const fraction = from.row < to.row ? 0.3 : 0.7;
    const anchor = (bar: Bar, isBelow: boolean): LanePoint => ({
      lane: laneOf(bar, timeline),
      xPx: bar.leftPx + (bar.rightPx - bar.leftPx) * fraction,
      yPx: topOf(bar, timeline) + (isBelow ? BAR_PX : 0),
    });
    const ends = { from: anchor(from, from.row < to.row), to: anchor(to, from.row > to.row) };
    return [
      {
        ...ends,
        style: { tone: 'reason', legend: 'must precede' },
        label: () => edge.kind,
        hover: () => edge.reason,
        end: 'arrived',
      },
    ];
  });
}
