/** Collects the data of the page's lanes: the requests of each service over time, and its changes of state. */

import { isRequest } from '../../src/engines/logs/measure/request-times.ts';
import type { Period } from '../../src/engines/logs/model/period.ts';
import type { DigestRow } from '../../src/engines/logs/report/digest.ts';
import type { Interpretation } from '../../src/engines/logs/report/report.ts';
import { present } from '../../src/kernel/answer.ts';
import { weightOfFile } from '../../src/kernel/telemetry.ts';
import type { ServiceLane } from '../../src/render/diagrams/incident-data.ts';

export const LANE_BINS = 120;
export const LANES_MAX = 30;

/** The last moment of the period is in the last part. */
export function binOf(ms: number, { fromMs, untilMs }: Period): number {
  return ms === untilMs ? LANE_BINS - 1 : Math.floor((LANE_BINS * (ms - fromMs)) / (untilMs - fromMs || 1));
}

export class RequestBins {
  private readonly period: Period;
  private readonly sums = Array.from({ length: LANE_BINS }, () => ({ requests: 0, failed: 0, timed: 0, ms: 0 }));

  constructor(period: Period) {
    this.period = period;
  }

  /** The duration is negative if it is not known. */
  add(timeMs: number, hasFailed: boolean, durationMs: number, weight = 1): void {
    const bin = this.sums[binOf(timeMs, this.period)];
    if (bin === undefined) return;
    bin.requests += weight;
    bin.failed += weight * Number(hasFailed);
    bin.timed += weight * Number(durationMs >= 0);
    bin.ms += weight * Math.max(0, durationMs);
  }

  finish(): ServiceLane['bins'] {
    return this.sums.map(({ requests, failed, timed, ms }) => ({
      requests: Math.round(requests),
      failed: Math.round(failed),
      meanMs: timed === 0 ? undefined : ms / timed,
    }));
  }
}

const MARKS_MAX = 200;

/** The services with failed requests come first, and then each in the order of its first row. */
export function serviceLanesOf(
  { measurements: { table }, digest }: Interpretation,
  period: Period,
): readonly ServiceLane[] {
  const requests = new Map(table.services.map((name) => [name, new RequestBins(period)]));
  const isEstimate = table.incident.logs.some(({ parts }) => parts.some(({ name }) => weightOfFile(name) > 1));
  if (table.hasRequests)
    table.scan((record) => {
      if (isRequest(record))
        requests
          .get(table.services[record.service] as string)
          ?.add(record.timeMs, record.status >= 500, record.durationMs, table.weightAt(record.position));
    });
  const hasFailed = ({ failed }: { readonly failed: number }): boolean => failed > 0;
  const byService = Map.groupBy(
    digest.rows.filter(({ kind }) => kind !== 'startup'),
    serviceOfRow,
  );
  return [...new Set([...byService.keys(), ...table.services])]
    .map((name) => ({
      name,
      bins: requests.get(name)?.finish() ?? [],
      isEstimate,
      series: [],
      marks: (byService.get(name) ?? []).flatMap(marksOf).slice(0, MARKS_MAX),
    }))
    .filter(({ name, bins }) => byService.has(name) || bins.some((bin) => bin.requests > 0))
    .sort((a, b) => Number(b.bins.some(hasFailed)) - Number(a.bins.some(hasFailed)))
    .slice(0, LANES_MAX);
}

function serviceOfRow(row: DigestRow): string {
  return (
    row.kind === 'requests'
      ? row.total
      : row.kind === 'state'
        ? row.history
        : row.kind === 'change'
          ? row.change
          : row.head
  ).service;
}

function marksOf(row: DigestRow): ServiceLane['marks'] {
  if (row.kind === 'state')
    return row.history.changes.map(({ kind, subject, detail, line }) => ({
      kind: /^(?:start|up|joined|elected)/.test(kind) ? 'start' : 'stop',
      atMs: line.timeMs,
      text: present([subject, kind, detail]).join(' '),
    }));
  if (row.kind !== 'change' || row.change.trend !== 'started') return [];
  const { fromMs: atMs, version } = row.change;
  return [{ kind: 'start', atMs, text: version === undefined ? 'a new source' : `version ${version}` }];
}
