/** Finds the impact and the origin in spans, metrics and states. Their scores are not comparable, so spans come first. */

import { isPartialFile } from '../../../../kernel/telemetry.ts';
import { overlapsPeriod, type Period } from '../../model/period.ts';
import { areNear } from '../../model/time-index.ts';
import { factsOf } from '../../syntax/conventions.ts';
import type { Signals } from '../../table/signals/read-signals.ts';
import { SLOW } from '../duration-histogram.ts';
import { countRequests } from './metric-requests.ts';
import { observeMetrics } from './metric-states.ts';
import { joinObservations } from './observed-states.ts';
import { findOrigin } from './origin.ts';
import { isLatency, rankServices, SCORES, significantScoreOf } from './rank-services.ts';
import { findSeriesChanges, type SeriesChange } from './series-changes.ts';
import type { SharedChange, SignalMeasurements } from './signal-measurements.ts';
import type { SpanChange } from './span-change.ts';
import { findSpanChanges } from './span-changes.ts';

/** If the traces were `selected` by their services, they have only some requests of the others. */
export function measureSignals(
  signals: Signals,
  period: Period | undefined,
  selected?: readonly string[],
): SignalMeasurements {
  const { spans, series, cluster } = signals;
  const isSample = signals.files.some(({ name }) => isPartialFile(name));
  const spanChanges = findSpanChanges(spans, period).flatMap((change) =>
    isSample || selected?.includes(change.service) === false ? asSampled(change) : [change],
  );
  const changes = findSeriesChanges(series, period);
  const services = rankServices(changes, series.length);
  const observations = [...cluster.observations, ...observeMetrics(series, signals)];
  const states = joinObservations(observations.filter((each) => overlapsPeriod(period, each)));
  const requests = countRequests(series, period);
  const largestOf = (some: readonly SeriesChange[], scoreMin: number): SharedChange | undefined => {
    const [first] = some.filter(({ ownScore }) => ownScore >= scoreMin).sort((a, b) => b.ownScore - a.ownScore);
    if (first === undefined) return undefined;
    const same = some.filter(
      (each) =>
        (each.series.name === first.series.name ||
          (isLatency(each) && isLatency(first) && each.series.meaning === first.series.meaning)) &&
        each.trend === first.trend &&
        2 * each.ownScore >= scoreMin &&
        areNear(each, first),
    );
    const isOnSeveral = same.some(
      ({ series: { service, labels } }) =>
        service === first.series.service && factsOf(labels).instance !== factsOf(first.series.labels).instance,
    );
    return {
      ...first,
      isOnSeveral,
      others: [...new Set(same.map((each) => each.series.service))].filter((name) => name !== first.series.service),
    };
  };
  const slowdown = largestOf(
    changes.filter(
      (each) => isLatency(each) && each.series.meaning === 'requests' && each.value >= SLOW.ratio * each.usual,
    ),
    SCORES.supporting,
  );
  const largest = largestOf(changes, significantScoreOf(series.length));
  const measured = { signals, period, spanChanges, services, states, slowdown, largest, ...requests };
  return { ...measured, ...findOrigin(measured) };
}

/** The gaps of a sample are no silence. */
function asSampled(change: SpanChange): SpanChange[] {
  return change.trend === 'silent' ? [] : [{ ...change, basis: { count: 'sample', of: 'sample' } }];
}
