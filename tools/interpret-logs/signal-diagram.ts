/** Collects the data of the page from spans and metrics: the lanes of their services, and one trace. */

import type { ObservedState } from '../../src/engines/logs/measure/signals/observed-states.ts';
import type { SeriesChange } from '../../src/engines/logs/measure/signals/series-changes.ts';
import type { SignalMeasurements } from '../../src/engines/logs/measure/signals/signal-measurements.ts';
import { longestRootOf, rootOf, treeOf } from '../../src/engines/logs/measure/signals/trace-paths.ts';
import type { Period } from '../../src/engines/logs/model/period.ts';
import { isInPeriod } from '../../src/engines/logs/model/period.ts';
import { hasFailed, requestedService } from '../../src/engines/logs/table/signals/link-spans.ts';
import type { Signals } from '../../src/engines/logs/table/signals/read-signals.ts';
import { FLAGS } from '../../src/engines/logs/table/signals/span-table.ts';
import { present } from '../../src/kernel/answer.ts';
import { capitalize, formatList } from '../../src/kernel/format.ts';
import type { SeriesPlot, ServiceLane, TraceWaterfall } from '../../src/render/diagrams/incident-data.ts';
import { binOf, LANE_BINS, LANES_MAX, RequestBins } from './service-lanes.ts';
import { describeSpan, describeValues, listedChanges, metricNameOf } from './signal-report.ts';

const SERIES_MAX = 6;

/** A service keeps the requests of its logs, if it has any. The origin comes first. */
export function withSignalLanes(
  ofLogs: readonly ServiceLane[],
  measured: SignalMeasurements,
  period: Period,
): readonly ServiceLane[] {
  const { spans } = measured.signals;
  const requests = spans.services.map(() => new RequestBins(period));
  for (let row = 0; row < spans.length; row++)
    requests[requestedService(spans, row)]?.add(
      spans.startMs[row] as number,
      hasFailed(spans, row),
      spans.durationMs[row] as number,
    );
  const hasUnread = spans.flags.some((flags) => (flags & FLAGS.unread) !== 0);
  const listed = listedChanges(measured);
  const changed = listed.filter((change) => 'series' in change).slice(0, SERIES_MAX);
  const names = new Set([
    ...(measured.origin === undefined ? [] : [measured.origin]),
    ...listed.flatMap((change) => ('series' in change ? [] : [change.service])),
    ...changed.map(({ series }) => series.service),
    ...ofLogs.map(({ name }) => name),
    ...spans.services,
  ]);
  return [...names].slice(0, LANES_MAX).map((name) => {
    const { bins = [], marks = [], isEstimate = false } = ofLogs.find((lane) => lane.name === name) ?? {};
    const isLogged = bins.some((bin) => bin.requests > 0);
    return {
      name,
      hasUnknownStatuses: !isLogged && hasUnread,
      isEstimate: isLogged && isEstimate,
      bins: isLogged ? bins : (requests[spans.services.indexOf(name)]?.finish() ?? bins),
      marks: [
        ...marks,
        ...measured.states
          .filter((each) => each.service === name && isInPeriod(period, each.fromMs))
          .map(markOf)
          .sort((a, b) => a.atMs - b.atMs),
      ],
      series: changed.filter(({ series }) => series.service === name).map((change) => plotOf(change, period)),
    };
  });
}

function markOf({ trouble, fromMs, head }: ObservedState): ServiceLane['marks'][number] {
  const kind = trouble === 'rollout' || trouble === 'started' ? 'start' : 'stop';
  return { kind, atMs: fromMs, text: present([head.reason || trouble, head.message]).join(': ') };
}

/** A sample fills the parts up to the next one, so that a line connects sparse samples. */
function plotOf(change: SeriesChange, period: Period): SeriesPlot {
  const { timesMs, values } = change.series;
  const sums = Array.from({ length: LANE_BINS }, () => ({ sum: 0, count: 0 }));
  // An infinite value is drawn at twice the largest other one.
  const top = 2 * values.reduce((max, value) => (Number.isFinite(value) ? Math.max(max, Math.abs(value)) : max), 0);
  for (const [at, ms] of timesMs.entries()) {
    const first = binOf(ms, period);
    for (const bin of sums.slice(Math.max(0, first), Math.max(0, first + 1, binOf(timesMs[at + 1] ?? ms, period)))) {
      bin.sum += Math.max(-top, Math.min(top, values[at] as number));
      bin.count++;
    }
  }
  return {
    caption: `${metricNameOf(change.series)} ${describeValues(change)}`,
    values: sums.map(({ sum, count }) => (count === 0 ? null : sum / count)),
    changed: [binOf(change.fromMs, period), binOf(change.untilMs, period) + 1],
  };
}

const WATERFALL_SPANS_MAX = 60;

/** Shows the trace that the summary quotes, or else the longest one. */
export function waterfallOf({
  signals: { spans },
  spanOrigin,
  spanChanges,
}: SignalMeasurements): TraceWaterfall | undefined {
  if (spans.length === 0) return undefined;
  const change = spanOrigin ?? spanChanges.find(({ trend }) => trend === 'failed');
  const root = change === undefined ? longestRootOf(spans) : rootOf(spans, change.row);
  const tree = treeOf(spans, root);
  const kind = change === undefined ? 'The longest' : change.trend === 'failed' ? 'A failed' : 'A slow';
  // A large trace keeps its failed and its longest spans.
  const weightOf = (row: number): number =>
    hasFailed(spans, row) ? Number.MAX_VALUE : (spans.durationMs[row] as number);
  const shown = new Set(tree.toSorted((a, b) => weightOf(b.row) - weightOf(a.row)).slice(0, WATERFALL_SPANS_MAX));
  return {
    title: `${kind} trace: ${spans.traces[spans.trace[root] as number]}`,
    spans: tree
      .filter((each) => shown.has(each))
      .map(({ row, depth }) => ({
        depth,
        service: spans.services[spans.service[row] as number] ?? '',
        text: describeSpan(spans, row),
        startMs: (spans.startMs[row] as number) - (spans.startMs[root] as number),
        durationMs: spans.durationMs[row] as number,
        hasFailed: hasFailed(spans, row),
      })),
    omittedSpans: tree.length - shown.size,
  };
}

export function titleOfSignals({ spans, series, cluster }: Signals): string {
  const kinds = [
    spans.length > 0 && 'spans',
    series.length > 0 && 'metrics',
    cluster.read.size > 0 && 'Kubernetes objects',
  ];
  return capitalize(formatList(kinds.filter((kind) => kind !== false))) || 'Exports';
}
