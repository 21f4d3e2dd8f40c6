/**
 * Measures all logs, and diagnoses the members of a known cluster: it classifies their faults, finds the outages, and runs
 * every detector on each episode. Findings that the logs contradict are dropped or doubted, and the rest are ranked.
 */

import { findBursts } from '../cluster/analysis/bursts.ts';
import { findLeadershipPeriods } from '../cluster/analysis/leadership.ts';
import { findNodeFaults } from '../cluster/analysis/node-faults.ts';
import { findPhases } from '../cluster/analysis/phases.ts';
import { BENIGN } from '../cluster/certainty.ts';
import { detectClockJumps, detectClockSkew, detectFutureCertificates } from '../cluster/detectors/clocks.ts';
import type { Detector, Finding, Situation } from '../cluster/detectors/finding.ts';
import { detectSeparateClusters, detectSharedIdentity } from '../cluster/detectors/identity.ts';
import { detectInjectedFaults } from '../cluster/detectors/injected-faults.ts';
import { detectLeaderFlapping } from '../cluster/detectors/leader-flapping.ts';
import { detectMembershipFlapping } from '../cluster/detectors/membership-flapping.ts';
import { detectNetwork } from '../cluster/detectors/network.ts';
import { detectNodeFailure } from '../cluster/detectors/node-failure.ts';
import { detectProcessPause } from '../cluster/detectors/process-pause.ts';
import { detectQuorumLoss, reportedQuorumLosses } from '../cluster/detectors/quorum.ts';
import { detectReplicationCycle } from '../cluster/detectors/replication-cycle.ts';
import { detectReportedFailures } from '../cluster/detectors/reported-failures.ts';
import { detectSlowDisk } from '../cluster/detectors/slow-disk.ts';
import { detectSplitBrain } from '../cluster/detectors/split-brain.ts';
import { detectStateTransferFailure } from '../cluster/detectors/state-transfer.ts';
import { splitEpisodes } from '../cluster/episodes.ts';
import { explainFindings } from '../cluster/explain-findings.ts';
import { healthyFindings } from '../cluster/healthy.ts';
import { selectMembers } from '../cluster/members.ts';
import { findOutages } from '../cluster/outages/find-outages.ts';
import { type LoggedOutage, startOf } from '../cluster/outages/outage.ts';
import type { Detection } from '../cluster/outages/outage-finding.ts';
import { withOutages } from '../cluster/outages/outage-finding.ts';
import { byHarm } from '../cluster/outages/outage-record.ts';
import { type RankedBurst, rankBursts } from '../cluster/rank-bursts.ts';
import { type Diagnosis, firstPerMode, harmOf, rankFindings } from '../cluster/rank-findings.ts';
import { findLineObjections } from '../cluster/refutation/line-objections.ts';
import type { Objection } from '../cluster/refutation/objection.ts';
import { detectAndRefute } from '../cluster/refutation/refute.ts';
import { LIFETIME_TRENDS } from '../measure/change.ts';
import { type Measurements, measure } from '../measure/measure.ts';
import type { SignalMeasurements } from '../measure/signals/signal-measurements.ts';
import type { CitedLine } from '../model/event.ts';
import { isInPeriod, overlapsPeriod } from '../model/period.ts';
import { EDGE_MS, RECURRENCES_MIN, START_MS } from '../model/thresholds.ts';
import type { Span } from '../model/time-index.ts';
import { RecordTable } from '../table/record-table.ts';
import type { Incident } from '../table/timeline/incident.ts';
import type { Digest } from './digest.ts';
import { buildDigest } from './digest.ts';

export interface Interpretation extends ClusterDiagnosis {
  /** All logs. */
  readonly incident: Incident;
  readonly measurements: Measurements;
  /** Set if the input has spans or metrics. They add to the impact and the origin, and never to a cause. */
  readonly signals?: SignalMeasurements | undefined;
  readonly digest: Digest;
}

interface ClusterDiagnosis {
  /** Only the members' logs. Without a known product, it has all logs and no events. */
  readonly situation: Situation;
  /** Most likely cause first. Empty if the members show no cause, and do not show that they were healthy. */
  readonly findings: readonly Diagnosis[];
  /** The first finding of each episode with a failure, oldest first. `findings` begins with the worst of them. */
  readonly episodes: readonly Diagnosis[];
  /** Worst first. Those of the cluster precede the failed requests of other services. */
  readonly outages: readonly LoggedOutage[];
}

const DETECTORS: readonly Detector[] = [
  detectNodeFailure,
  detectProcessPause,
  detectNetwork,
  detectSplitBrain,
  detectSlowDisk,
  detectLeaderFlapping,
  detectQuorumLoss,
  detectReportedFailures,
  detectMembershipFlapping,
  detectReplicationCycle,
  detectSharedIdentity,
  detectSeparateClusters,
  detectClockJumps,
  detectClockSkew,
  detectFutureCertificates,
  detectStateTransferFailure,
  detectInjectedFaults,
];

/** Roles, faults, bursts and outages come from the whole logs, because a period may begin in the middle of one. */
export function diagnose(given: Incident): Interpretation {
  const { whole, cluster } = selectMembers(given);
  const isMember = ({ node }: { readonly node: number }): boolean =>
    cluster.events.length > 0 && node < cluster.writers.length;
  const table = new RecordTable(whole);
  const measurements = measure(table);
  const bursts = cluster.events.length > 0 ? findBursts(table, (node) => isMember({ node })) : [];
  const phases = findPhases(cluster, bursts);
  const objections = findLineObjections(cluster, phases);
  // The log of a node shows whether it was down. For a node without a log, a routine report would be the only evidence.
  const events = cluster.events.filter(
    (event) => event.about < cluster.writers.length || objections.get(event)?.effect !== 'dismiss',
  );
  const faults = findNodeFaults({ ...cluster, events }, bursts);
  const all = {
    ...cluster,
    faults,
    leaderships: findLeadershipPeriods(cluster),
    bursts: rankBursts(bursts, cluster, phases, faults),
  };
  const outagesOf = (part: Situation, isOwn: boolean): readonly LoggedOutage[] => {
    const changes = measurements.changes.filter(({ line }) => isMember(line) === isOwn);
    const isSelected = (outage: LoggedOutage): boolean =>
      overlapsPeriod(whole.period, { fromMs: startOf(outage), untilMs: outage.untilMs });
    return byHarm(findOutages(part, { ...measurements, changes }).filter(isSelected), part);
  };
  const situation = withinPeriod(all);
  const outages = outagesOf(all, true);
  const digest = buildDigest(measurements, ({ node, timeMs }) =>
    phases.startups.has(node, { fromMs: timeMs - EDGE_MS, untilMs: timeMs + START_MS }),
  );
  const hasOtherTrouble =
    measurements.changes.some(({ isSignificant, trend }) => isSignificant && !LIFETIME_TRENDS.has(trend)) ||
    digest.rows.some((row) =>
      row.kind === 'state'
        ? /^(?:exited|restart_loop|down)$/.test(row.history.trend) && !isMember(row.history.worst.line)
        : row.kind === 'error' && row.head.level === 'error' && !isMember(row.head.line),
    );
  const detected = runDetectors(situation, objections, hasOtherTrouble);
  return {
    incident: whole,
    situation,
    measurements,
    findings: withOutages(detected, outages, situation),
    episodes: detected.episodes,
    outages: [...outages, ...outagesOf({ ...whole, events: [], faults: [], leaderships: [], bursts: [] }, false)],
    digest,
  };
}

function withinPeriod(situation: Situation): Situation {
  const { period, writers, events, faults, leaderships, bursts } = situation;
  if (period === undefined) return situation;
  const overlaps = (span: Span): boolean => overlapsPeriod(period, span);
  return {
    ...situation,
    // The events of a log without timestamps cannot be placed in or out of the period.
    events: events.filter(({ node, timeMs }) => writers[node]?.firstMs === undefined || isInPeriod(period, timeMs)),
    bursts: bursts.filter((burst) => writers[burst.node]?.firstMs === undefined || overlaps(burst)),
    faults: faults.filter(overlaps),
    leaderships: leaderships.filter(overlaps),
  };
}

function runDetectors(
  situation: Situation,
  objections: ReadonlyMap<CitedLine, Objection>,
  hasOtherTrouble: boolean,
): Detection {
  const refutations = splitEpisodes(situation).map((episode) => detectAndRefute(detectAll, episode, objections));
  const unexplained = unexplainedBursts(
    situation,
    refutations.flatMap(({ findings }) => findings),
    objections,
  );
  const byEpisode = refutations.map(({ findings }) => rankFindings(findings, situation, unexplained));
  const leading = byEpisode.flatMap((findings) => findings.slice(0, 1));
  const episodes = leading.filter(({ mode }) => !BENIGN.has(mode));
  const [worst] = leading.toReversed().sort((a, b) => harmOf(b) - harmOf(a));
  if (worst === undefined) {
    const isQuiet =
      !hasOtherTrouble &&
      unexplained.length === 0 &&
      refutations.every(({ findings, dismissed }) => findings.length + dismissed.length === 0);
    return { findings: isQuiet ? healthyFindings(situation) : [], episodes, unexplained };
  }
  // Maintenance does not account for an error or a repeated warning that no finding explains, or for a lost quorum.
  const isAccounted =
    !hasOtherTrouble &&
    situation.faults.every(({ kind, node }) => kind !== 'crash' || node >= situation.writers.length) &&
    unexplained.every(({ message, count }) => message.level < 2 && count < RECURRENCES_MIN);
  if (BENIGN.has(worst.mode) && (!isAccounted || reportedQuorumLosses(situation).length > 0))
    return {
      findings: [{ ...worst, certainty: 'possible', confirmWith: 'the other errors and warnings' }],
      episodes,
      unexplained,
    };
  const alternatives = byEpisode.find(([first]) => first === worst) ?? [];
  const others = firstPerMode([...alternatives, ...episodes.toReversed()]);
  return { findings: [...new Set([worst, ...episodes.slice(-1), ...others])], episodes, unexplained };
}

function detectAll(situation: Situation): readonly Finding[] {
  const findings = DETECTORS.flatMap((detect) => {
    situation.meter(situation.events.length);
    return detect(situation);
  });
  return explainFindings(findings, situation);
}

/** A failure explains the messages that a format recognizes. An objection explains the line that it dismisses. */
function unexplainedBursts(
  { bursts }: Situation,
  findings: readonly Finding[],
  objections: ReadonlyMap<CitedLine, Objection>,
): readonly RankedBurst[] {
  const locationOf = ({ source, line }: CitedLine): string => `${source}:${line}`;
  const dismissed = new Set(
    [...objections].flatMap(([line, { effect }]) => (effect === 'dismiss' ? [locationOf(line)] : [])),
  );
  const hasFailure = findings.some(({ mode }) => !BENIGN.has(mode));
  return bursts.filter(
    (burst) =>
      burst.isAlarming &&
      !(hasFailure && burst.message.types.size > 0) &&
      !(dismissed.has(locationOf(burst)) && dismissed.has(locationOf(burst.last))),
  );
}
