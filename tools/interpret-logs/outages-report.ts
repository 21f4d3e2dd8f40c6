/** Reports the outages: their records with the proving lines, and their clauses of the summary. */

import type { Situation } from '../../src/engines/logs/cluster/detectors/finding.ts';
import { formatNodes } from '../../src/engines/logs/cluster/detectors/wording.ts';
import { type LoggedOutage, linesOf, startOf } from '../../src/engines/logs/cluster/outages/outage.ts';
import { describeAbsence, describeTrigger } from '../../src/engines/logs/cluster/outages/outage-finding.ts';
import { outageRecord } from '../../src/engines/logs/cluster/outages/outage-record.ts';
import type { Change } from '../../src/engines/logs/measure/change.ts';
import type { SignalMeasurements } from '../../src/engines/logs/measure/signals/signal-measurements.ts';
import { SEVERITY, severityOf } from '../../src/engines/logs/model/failure-modes.ts';
import type { Interpretation } from '../../src/engines/logs/report/report.ts';
import { formatTimestamp } from '../../src/kernel/calendar.ts';
import { defined } from '../../src/kernel/defined.ts';
import { plural } from '../../src/kernel/format.ts';
import { formatSeconds, type Outage, type OutageTrigger } from '../../src/kernel/outage.ts';
import { basisField, nameIn } from './change-report.ts';
import type { Cite } from './excerpts.ts';
import type { LogReport } from './schema.ts';
import { countedImpact } from './signal-answer.ts';
import { formatTime, formatUtcTime } from './times.ts';

export function outageFields(
  outages: readonly LoggedOutage[],
  situation: Situation,
  cite: Cite,
): Pick<LogReport, 'outages'> {
  if (outages.length === 0) return {};
  return {
    outages: outages.map((outage) => ({
      started_at: formatTime(Math.round(startOf(outage)), situation),
      ...outageRecord(outage, situation),
      basis: outage.basis,
      scope: outage.scope,
      ...defined({
        missing: outage.missing?.length
          ? outage.missing.map((fault) => `${formatNodes([fault.node], situation.names)} ${describeAbsence(fault)}`)
          : undefined,
        discarded_writes: outage.discardedWrites,
        requests: outage.requests && requestsOf(outage.requests),
      }),
      evidence: linesOf(outage).map(cite),
    })),
  };
}

/** Spans count the failed requests if the logs show no outage. */
export function spanOutageFields(measured: SignalMeasurements): Pick<LogReport, 'outages'> {
  const { signals } = measured;
  const impact = countedImpact(measured) ?? measured.impact;
  if (impact?.trend !== 'failed' || ('isAbsorbed' in impact && impact.isAbsorbed)) return {};
  const { fromMs, untilMs, isOngoing, count, of } = impact;
  const secondsOf = (ms: number): number => Math.round(ms / 100) / 10;
  const length =
    isOngoing || impact.isFromStart === true
      ? { min_length_s: secondsOf(untilMs - fromMs), ...(isOngoing && { ongoing: true }) }
      : { length_s: secondsOf(untilMs - fromMs) };
  const requests = { service: nameIn(impact.service), failed: count, of, ...basisField(impact) };
  const start = { started_at: formatTimestamp(Math.round(fromMs)), start_s: secondsOf(fromMs - signals.fromMs) };
  return { outages: [{ ...start, ...length, basis: 'refusals', scope: 'node', requests, evidence: [] }] };
}

/** The service with the most requests is nearest to the clients. */
function requestsOf(change: Change): NonNullable<LogReport['outages']>[number]['requests'] {
  const [largest] = [change, ...(change.others ?? [])].sort((a, b) => b.of - a.of) as [Change];
  return { service: nameIn(largest.service), failed: largest.count, of: largest.of, ...basisField(largest) };
}

/** The clauses of a conclusion. Each becomes a sentence. */
export interface Conclusion {
  /** E.g. `writes stopped at TIME for about 3.5 s because n1, the leader, died, after which n2 took over`. */
  readonly event: string;
  /** The cause, if the event does not name it. */
  readonly cause?: string;
  readonly loss?: string;
}

export function describeOutages(outage: LoggedOutage, interpretation: Interpretation): Conclusion {
  const { outages, situation } = interpretation;
  if (outage.basis !== 'failover') return describeRefusals(outage, interpretation);
  const records = outages.map((each) => outageRecord(each, situation));
  const length = describeLength(records);
  const writes = outages.every(({ isReplicaStall }) => isReplicaStall) ? 'synchronous writes' : 'writes';
  const startMs = outages.reduce((earliest, each) => Math.min(earliest, startOf(each)), Number.POSITIVE_INFINITY);
  const start = situation.fromMs === undefined ? '' : ` at ${formatUtcTime(startMs, situation)}`;
  const loss = describeLoss(interpretation);
  if (outages.length === 1) {
    const end = outage.end === undefined ? ' (until the logs end)' : '';
    const event = `${writes} stopped${start}${length && ` for ${length}`}${end} because ${describeTrigger(outage, situation)}`;
    return { event, loss };
  }
  const rank = outage === outages[0] ? 'the worst of these outages' : 'one outage';
  const isUniform = outages.every((each) => each.trigger === outage.trigger);
  const trigger = describeTrigger({ ...outage, leaderAfter: undefined }, situation);
  const cause = (isUniform && describeRepeats(records)) || `${rank} began when ${trigger}`;
  // An outage may leave no line in the logs.
  const event = `${writes} stopped at least ${outages.length} times${start && `, first${start}`}${length && `, for ${length} in all`}`;
  return { event, cause, loss };
}

/** The lines show the requests that failed, and not whether others succeeded. */
function describeRefusals(outage: LoggedOutage, interpretation: Interpretation): Conclusion {
  const { situation } = interpretation;
  const { leaderBefore, leaderAfter, loss } = outage;
  const takeover =
    leaderAfter === leaderBefore ? '' : `, until ${formatNodes([leaderAfter ?? -1], situation.names)} took over`;
  const refusals = describeTrigger({ ...outage, leaderAfter: leaderBefore }, situation);
  return {
    event: `${refusals} ${describeTime(outage, situation)}${takeover}`,
    loss: loss ? describeLoss(interpretation) : '',
  };
}

function describeTime(outage: LoggedOutage, situation: Situation): string {
  const length = describeLength([outageRecord(outage, situation)]);
  return `from ${formatUtcTime(startOf(outage), situation)}${length && ` for ${length}`}${outage.end === undefined ? ' (until the logs end)' : ''}`;
}

/** Returns an empty string if the first finding has a risk to data, which the answer states itself. */
function describeLoss({ outages, findings }: Interpretation): string {
  const lossy = outages.find(({ loss }) => loss !== undefined);
  if (lossy?.discardedWrites !== undefined)
    return `${plural(lossy.discardedWrites, 'unreplicated write')} ${lossy.discardedWrites === 1 ? 'was' : 'were'} rolled back`;
  if (lossy !== undefined)
    return lossy.leaderAfter === lossy.leaderBefore
      ? 'acknowledged writes are probably lost'
      : 'unreplicated writes may be lost';
  if (findings[0]?.dataRisk !== undefined) return '';
  const risk = findings.find(({ mode }) => severityOf(mode) === SEVERITY.dataLoss);
  if (risk === undefined) return 'the logs neither show nor rule out lost writes';
  return risk.certainty === 'possible' ? 'data may be at risk' : `data may be at risk, because ${risk.cause}`;
}

/** Dates the worst of several outages. */
export function describeWorst({ outages, situation }: Interpretation): string | undefined {
  const [worst, second] = outages;
  if (worst === undefined || second === undefined) return undefined;
  if (worst.basis !== 'failover') return `this is the worst of ${outages.length} outages`;
  const length = describeLength([outageRecord(worst, situation)]);
  return `the worst outage began at ${formatUtcTime(startOf(worst), situation)}${length && ` and lasted ${length}`}`;
}

/** For a conclusion that names a cause other than the trigger. */
export function describeEffect(interpretation: Interpretation): string | undefined {
  const { outages, situation } = interpretation;
  const total = describeLength(outages.map((each) => outageRecord(each, situation)));
  const loss = outages[0]?.loss === undefined ? '' : `, and ${describeLoss(interpretation)}`;
  const [only, second] = outages;
  if (only !== undefined && second === undefined)
    return `writes ${only.scope === 'node' ? 'failed there' : 'stopped'} ${describeTime(only, situation)}${loss}`;
  return total === '' ? undefined : `the logs show ${plural(outages.length, 'outage')}, ${total} in all${loss}`;
}

/** Returns an empty string if the logs show no length. */
function describeLength(records: readonly Outage[]): string {
  const seconds = records.reduce((sum, each) => sum + (each.length_s ?? each.min_length_s ?? 0), 0);
  if (seconds === 0) return '';
  return `${records.every((each) => each.length_s !== undefined) ? 'about' : 'at least'} ${formatSeconds(seconds)}`;
}

const MEANS: Readonly<Record<OutageTrigger, string>> = {
  crash: 'crashing',
  pause: 'pausing',
  partition: 'being partitioned',
  cut_link: 'losing a link',
  rejoin: 'rejoining',
  restart_all: 'restarting',
  empty_restart: 'restarting empty',
  coordinator_lost: 'losing its coordinator',
};

/** Names the most frequent pair of node and trigger, if it recurs. */
function describeRepeats(records: readonly Outage[]): string {
  const known = records.flatMap(({ node, trigger }) => (node && trigger ? [{ node, means: MEANS[trigger] }] : []));
  const [most = []] = [...Map.groupBy(known, ({ node, means }) => `${node} ${means}`).values()].sort(
    (a, b) => b.length - a.length,
  );
  const [, repeat] = most;
  return repeat === undefined ? '' : `${repeat.node} caused ${most.length} of these outages by ${repeat.means}`;
}
