/** The lanes of an incident that plot a rate: for each service, its requests and changes of state, its errors and its changed metrics. */
import { formatTimeOfDay } from '../../kernel/calendar.ts';
import { formatThousands, formatTime } from '../../kernel/format-time.ts';
import { oneLine } from './describe-event.ts';
import type { DiagramIncident, MessageStrip, SeriesPlot, ServiceLane } from './incident-data.ts';
import type { Lane, Mark, Plot } from './lanes/lane-diagram.ts';

const SERVICE_PX = 62;
const STRIP_PX = 66;
const NAME_LENGTH_MAX = 24;

const FAILED = { tone: 'trouble', legend: 'failed share of requests, up to 100%' } as const;
const ALARMING = { tone: 'trouble', legend: 'rate of an error or a warning' } as const;
const ORDINARY = { tone: 'rate', legend: 'rate of another message' } as const;
const CHANGED = { tone: 'rate', legend: 'change of a metric' } as const;
const LINE_LEGEND = 'metric';
const MARKS = {
  start: { tone: 'response', legend: 'start' },
  stop: { tone: 'rejection', legend: 'stop or other change of state' },
} as const;

/** The lanes follow `firstLane` other lanes. */
export function plotLanes(
  incident: DiagramIncident,
  firstLane: number,
  xOf: (ms: number) => number,
): { readonly lanes: Lane[]; readonly plots: Plot[]; readonly marks: Mark[] } {
  const { services, strips, fromMs, untilMs } = incident;
  const all = services.flatMap((service) => {
    const name = oneLine(service.name, NAME_LENGTH_MAX);
    const hasOwnLane = service.marks.length > 0 || service.bins.some(({ requests }) => requests > 0);
    return [
      ...(hasOwnLane
        ? [{ lane: { name, heightPx: SERVICE_PX }, plot: servicePlot(service), marks: service.marks }]
        : []),
      ...strips
        .filter((strip) => strip.service === service.name)
        .map((strip) => ({
          lane: { name, note: strip.label, heightPx: STRIP_PX },
          plot: stripPlot(strip, untilMs - fromMs),
          marks: [],
        })),
      ...service.series.map((series) => ({
        lane: { name, note: 'metric', heightPx: SERVICE_PX },
        plot: seriesPlot(series),
        marks: [],
      })),
    ];
  });
  return {
    lanes: all.map(({ lane }) => lane),
    plots: all.map(({ plot }, index) => ({ ...plot, lane: firstLane + index })),
    marks: all.flatMap(({ marks }, index) =>
      marks
        .filter(({ atMs }) => atMs >= fromMs && atMs <= untilMs)
        .map(({ kind, atMs, text }) => ({
          lane: firstLane + index,
          xPx: xOf(atMs),
          yPx: SERVICE_PX - 2,
          style: MARKS[kind],
          hover: () => oneLine(text),
        })),
    ),
  };
}

function seriesPlot({ caption, values, changed: [from, until] }: SeriesPlot): Omit<Plot, 'lane'> {
  const known = values.filter((value) => value !== null);
  const [low, high] = [Math.min(0, ...known), Math.max(0, ...known)];
  const shares = values.map((value) => (value === null ? undefined : (value - low) / (high - low || 1)));
  return {
    captions: [oneLine(caption)],
    bars: { values: shares.map((share = 0, bin) => (bin >= from && bin < until ? share : 0)), style: CHANGED },
    line: { values: shares, legend: LINE_LEGEND },
  };
}

function servicePlot({ bins, marks, hasUnknownStatuses, isEstimate }: ServiceLane): Omit<Plot, 'lane'> {
  const sum = (field: 'requests' | 'failed'): number => bins.reduce((all, bin) => all + bin[field], 0);
  const peakMs = Math.max(0, ...bins.map(({ meanMs = 0 }) => meanMs));
  const latency = peakMs === 0 ? '' : ` · latency up to ${formatTime(1000 * peakMs)}`;
  const requests = `${formatThousands(sum('requests'))} requests`;
  const counts =
    hasUnknownStatuses && sum('failed') === 0 ? requests : `${formatThousands(sum('failed'))} of ${requests} failed`;
  const latencies = bins.map(({ meanMs }) => (meanMs === undefined ? undefined : meanMs / peakMs));
  return {
    captions: [
      sum('requests') === 0
        ? oneLine([...new Set(marks.map(({ text }) => text))].join(' · '))
        : `${isEstimate ? 'estimated from a sample: ' : ''}${counts}${latency}`,
    ],
    bars: { values: bins.map(({ requests, failed }) => failed / (requests || 1)), style: FAILED },
    line: peakMs === 0 ? undefined : { values: latencies, legend: 'mean latency' },
  };
}

function stripPlot(strip: MessageStrip, spanMs: number): Omit<Plot, 'lane'> {
  const { isAlarming, count, counts, fromMs, untilMs, place, text } = strip;
  const peak = Math.max(1, ...counts);
  const rate = Number((peak / Math.max(1, spanMs / counts.length / 1000)).toPrecision(2));
  const times = `${formatTimeOfDay(fromMs).slice(0, 8)} to ${formatTimeOfDay(untilMs).slice(0, 8)}`;
  return {
    captions: [text, `${times} · ${formatThousands(count)} × · up to ${rate} per second · ${place}`],
    bars: { values: counts.map((each) => each / peak), style: isAlarming ? ALARMING : ORDINARY },
  };
}
