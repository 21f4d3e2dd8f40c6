/** Selects the times of an incident diagram: the analyzed period, and the part of it with which the diagram opens. */

import { startOf } from '../../src/engines/logs/cluster/outages/outage.ts';
import type { Diagnosis } from '../../src/engines/logs/cluster/rank-findings.ts';
import { limitToPeriod, overlapsPeriod, type Period } from '../../src/engines/logs/model/period.ts';
import { ZOOM_MARGIN_MS, ZOOM_SHARE_MIN } from '../../src/engines/logs/model/thresholds.ts';
import type { Interpretation } from '../../src/engines/logs/report/report.ts';
import { UNDATED_MS } from '../../src/engines/logs/table/timeline/log-times.ts';
import { rangeOfOutages } from '../../src/render/diagrams/outage-bands.ts';
import { onsetOf } from './findings-report.ts';

const EMPTY_MS = 60_000;

/** The events outside the selected period were not analyzed, so a picture of that time would show a quiet cluster. */
export function analyzedPeriod(
  first: Diagnosis | undefined,
  { incident: situation, signals, outages: [worst] }: Interpretation,
): Period {
  const { period = signals?.period, logs } = situation;
  const ends = [situation, signals?.signals].flatMap((each) =>
    each?.fromMs === undefined ? [] : [each.fromMs, each.untilMs ?? each.fromMs],
  );
  const [fromMs, untilMs] = ends.length === 0 ? [] : [Math.min(...ends), Math.max(...ends)];
  // Without timestamps, the axis counts lines.
  if (fromMs === undefined || untilMs === undefined)
    return { fromMs: 0.5, untilMs: logs.reduce((max, { lines }) => Math.max(max, lines), 1) + 0.5 };
  if (period !== undefined && !overlapsPeriod(period, { fromMs, untilMs })) {
    // Nothing was logged in the period, so the diagram is empty.
    const startMs = Number.isFinite(period.fromMs) ? period.fromMs : period.untilMs - EMPTY_MS;
    return { fromMs: startMs, untilMs: Math.min(period.untilMs, startMs + EMPTY_MS) };
  }
  const limited = limitToPeriod(
    period,
    { fromMs, untilMs },
    worst === undefined ? (first ? onsetOf(first) : fromMs) : startOf(worst),
  );
  return limited.fromMs < limited.untilMs ? limited : { fromMs: limited.fromMs - 500, untilMs: limited.fromMs + 500 };
}

/** The outages and the evidence near them, or else the finding. `outages` begins with the worst. */
export function focusOf(first: Diagnosis, outages: readonly Period[], whole: Period): Period {
  const evidence = first.evidence.map(({ timeMs }) => ({ fromMs: timeMs, untilMs: timeMs }));
  const [worst] = outages;
  const times = [first, ...evidence]
    .flatMap(({ fromMs, untilMs }) => [fromMs, untilMs])
    .filter((ms) => Number.isFinite(ms) && ms !== UNDATED_MS);
  const range =
    worst === undefined
      ? { fromMs: Math.min(...times), untilMs: Math.max(...times) }
      : (rangeOfOutages([...outages, ...evidence]) ?? worst);
  const lengthMs = range.untilMs - range.fromMs;
  const marginMs = Math.max(worst === undefined ? ZOOM_MARGIN_MS : ZOOM_MARGIN_MS / 5, lengthMs / 3);
  const fromMs = Math.max(whole.fromMs, range.fromMs - marginMs);
  const untilMs = Math.min(whole.untilMs, range.untilMs + marginMs);
  const isLarge =
    worst === undefined &&
    (first.mode === 'healthy' || untilMs - fromMs >= ZOOM_SHARE_MIN * (whole.untilMs - whole.fromMs));
  return isLarge || !(fromMs < untilMs) ? whole : { fromMs, untilMs };
}
