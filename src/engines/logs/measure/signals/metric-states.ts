/** Reads the metrics that are states or events, and no quantities. */

import { countWhile } from '../../model/binary-search.ts';
import { ONE_INCIDENT_MS } from '../../model/thresholds.ts';
import { around, type Span } from '../../model/time-index.ts';
import { factsOf } from '../../syntax/conventions.ts';
import { nodeConditionOf, troubleOfReason } from '../../table/kubernetes/object-facts.ts';
import type { Fact, Observation, Trouble } from '../../table/kubernetes/observation.ts';
import { namespaceOf } from '../../table/signals/series-services.ts';
import type { Series } from '../../table/signals/series-table.ts';

export function isState({ meaning }: Series): boolean {
  return /^(?:up|alert|restarts|oomKills|startTime|terminated|waiting|nodeCondition)$/.test(meaning ?? '');
}

export function observeMetrics(all: readonly Series[], span: Span): readonly Observation[] {
  return [...observeStates(all, span), ...observeEnds(all, span)];
}

/** Service discovery removes the target of the last pod, which then has no `up` either. A job that began late may just be done. */
function observeEnds(all: readonly Series[], { fromMs, untilMs }: Span): readonly Observation[] {
  const lastOf = ({ timesMs }: Series): number => timesMs.at(-1) as number;
  const endMs = all.reduce((latest, each) => Math.max(latest, lastOf(each)), 0);
  const measured = all.filter(({ meaning }) => meaning !== 'alert');
  return [...Map.groupBy(measured, ({ service }) => service)].flatMap(([service, own]) => {
    const last = own.reduce((a, b) => (lastOf(b) > lastOf(a) ? b : a));
    const { timesMs, metric, file, line } = last;
    const marginMs = Math.max(2 * ONE_INCIDENT_MS, (4 * (lastOf(last) - (timesMs[0] as number))) / timesMs.length);
    const isEarly = own.some((each) => (each.timesMs[0] as number) < fromMs + (untilMs - fromMs) / 4);
    if (service === '' || !isEarly || timesMs.length < 3 || lastOf(last) > endMs - marginMs) return [];
    const fact = { trouble: 'ended', reason: '', message: metric, count: 0, origin: 'metric', object: '' } as const;
    return [{ ...fact, ...around(lastOf(last), 0), service, namespace: namespaceOf(last), file, line }];
  });
}

function observeStates(all: readonly Series[], span: Span): readonly Observation[] {
  const containerOf = (series: Series): string =>
    [namespaceOf(series), series.labels.pod, series.labels.container].join();
  const oomReasons = new Map(
    all.flatMap((each) =>
      each.meaning === 'terminated' && each.labels.reason === 'OOMKilled' ? [[containerOf(each), each]] : [],
    ),
  );
  // The last reason does not change if a container is killed again.
  const withReason = <Each extends Pick<Fact, 'trouble' | 'fromMs'>>(fact: Each, series: Series): Each => {
    const { timesMs = [], values = [] } = (fact.trouble === 'restarted' && oomReasons.get(containerOf(series))) || {};
    const at = countWhile(timesMs, (ms) => ms < fact.fromMs);
    return values[at] === 1 && (timesMs[at] as number) < fact.fromMs + ONE_INCIDENT_MS
      ? { ...fact, trouble: 'oom_killed', reason: 'OOMKilled' }
      : fact;
  };
  return all.filter(isState).flatMap((series) => {
    const { labels, service, metric, file, line, timesMs } = series;
    const object = labels.job_name === undefined ? (labels.exported_pod ?? factsOf(labels).instance ?? '') : '';
    const stepMs = (timesMs[1] ?? Number.NaN) - (timesMs[0] as number) || 0;
    const common = {
      namespace: namespaceOf(series),
      service,
      object,
      message: metric,
      file,
      line,
    };
    return factsOfSeries(series, span.fromMs + stepMs).map((fact) => ({
      ...common,
      ...withReason(fact, series),
      origin: 'metric' as const,
      isOngoing:
        fact.isLasting &&
        fact.untilMs >= span.untilMs - Math.max(stepMs, ONE_INCIDENT_MS) &&
        fact.untilMs === timesMs.at(-1),
    }));
  });
}

function factsOfSeries(
  { meaning, metric, labels, timesMs, values, counts }: Series,
  startMs: number,
): readonly (Omit<Fact, 'message'> & { readonly isLasting: boolean })[] {
  const runsOf = (trouble: Trouble | undefined, reason: string, test: (value: number) => boolean) => {
    const runs: { fromMs: number; untilMs: number }[] = [];
    for (const [at, ms] of timesMs.entries())
      if (test(values[at] as number)) {
        if (at === 0 || !test(values[at - 1] as number)) runs.push({ fromMs: ms, untilMs: ms });
        (runs.at(-1) as { untilMs: number }).untilMs = ms;
      }
    return trouble === undefined ? [] : runs.map((run) => ({ ...run, trouble, reason, count: 0, isLasting: true }));
  };
  const eventsOf = (trouble: Trouble, reason: string, countAt: (at: number) => number) =>
    Array.from(timesMs, (ms, at) => ({
      ...around(ms, 0),
      trouble,
      reason,
      count: countAt(at),
      isLasting: false,
    })).filter(({ count }) => count > 0);
  const increaseAt = (at: number): number => counts?.[at] ?? (values[at] as number) - (values[at - 1] ?? Number.NaN);
  const { reason = '', condition = '', status = '' } = labels;
  switch (meaning) {
    case 'up':
      return runsOf('down', '', (value) => value === 0);
    case 'alert': {
      // An alert without a severity, such as a watchdog, always fires.
      const isFiring = labels.alertstate === 'firing' && labels.severity !== 'none';
      return runsOf(isFiring ? 'alert' : undefined, labels.alertname ?? '', (value) => value === 1);
    }
    case 'restarts':
      return eventsOf('restarted', '', increaseAt);
    case 'oomKills':
      return eventsOf('oom_killed', 'OOMKilled', increaseAt).map((each) => ({ ...each, count: 0 }));
    case 'startTime':
      // The start time is computed from the clock, which may be adjusted.
      return eventsOf('started', '', (at) => Number(increaseAt(at) > 2));
    case 'waiting':
      return runsOf(troubleOfReason(reason), reason, (value) => value === 1);
    case 'nodeCondition':
      return runsOf(
        nodeConditionOf(condition, status) ? 'node_condition' : undefined,
        nodeConditionOf(condition, status) ?? '',
        (value) => value === 1,
      );
    default:
      // The last reason stays for the life of a pod, so only its appearance is an event.
      return runsOf(
        troubleOfReason(reason) === 'cannot_start'
          ? metric === 'kube_pod_status_reason'
            ? 'warning'
            : 'exited'
          : troubleOfReason(reason),
        reason,
        (value) => value >= 1,
      )
        .filter(({ fromMs }) => fromMs > startMs || (timesMs[0] as number) < fromMs)
        .map((run) => ({ ...run, untilMs: run.fromMs, isLasting: false }));
  }
}
