/**
 * Runs every detector on each episode of the logs, drops or doubts the findings that the logs contradict, and ranks the
 * rest. A finding that follows from another is listed as its consequence, not as a competing cause.
 */

import { defined } from '../../kernel/defined.ts';
import { groupBy } from '../../kernel/group-by.ts';
import { findLeadershipPeriods } from './analysis/leadership.ts';
import { findNodeFaults } from './analysis/node-faults.ts';
import { findPeriodicGaps } from './analysis/periodic-gaps.ts';
import { findPhases, type Phases } from './analysis/phases.ts';
import { around } from './analysis/time-index.ts';
import { assessCertainty, BENIGN, type Certainty } from './certainty.ts';
import { CONSEQUENCES } from './consequences.ts';
import { defaultDiagnosis } from './default-diagnosis.ts';
import { detectClockJumps, detectClockSkew, detectFutureCertificates } from './detectors/clocks.ts';
import { detectDeposedLeader } from './detectors/deposed-leader.ts';
import type { Detector, Finding, Situation } from './detectors/finding.ts';
import { detectSharedIdentity } from './detectors/identity.ts';
import { detectInjectedFaults } from './detectors/injected-faults.ts';
import { detectFromKeywords } from './detectors/keyword-findings.ts';
import { detectLeaderFlapping } from './detectors/leader-flapping.ts';
import { detectMembershipFlapping } from './detectors/membership-flapping.ts';
import { detectNetwork } from './detectors/network.ts';
import { detectNodeFailure } from './detectors/node-failure.ts';
import { detectProcessPause } from './detectors/process-pause.ts';
import { detectQuorumLoss } from './detectors/quorum.ts';
import { detectReplicationCycle } from './detectors/replication-cycle.ts';
import { detectReportedFailures } from './detectors/reported-failures.ts';
import { detectSeparateClusters } from './detectors/separate-clusters.ts';
import { detectSharedSilence } from './detectors/shared-silence.ts';
import { detectSlowDisk } from './detectors/slow-disk.ts';
import { detectSplitBrain } from './detectors/split-brain.ts';
import { detectStateTransferFailure } from './detectors/state-transfer.ts';
import { detectStorePartition } from './detectors/store-partition.ts';
import { splitEpisodes } from './episodes.ts';
import { isFatal } from './event.ts';
import { withExitReason } from './exit-reason.ts';
import { explainFindings } from './explain-findings.ts';
import { SEVERITY, severityOf } from './failure-modes.ts';
import { type CitedLine, isEvent, type LineGroup, rankLineGroups } from './key-lines.ts';
import { findOutages } from './outages/find-outages.ts';
import type { LoggedOutage } from './outages/outage.ts';
import { coincides, describes, lossFinding, outageFinding, outranks } from './outages/outage-finding.ts';
import { byHarm } from './outages/outage-record.ts';
import { withPrecedingException } from './preceding-exception.ts';
import { findLineObjections } from './refutation/line-objections.ts';
import { detectAndRefute } from './refutation/refute.ts';
import { CLEARLY_BEFORE_MS, CONSEQUENCE_LATE_MS, EDGE_MS, HIGH_SCORE, STOP_ANNOUNCED_MS } from './thresholds.ts';
import type { Incident } from './timeline/incident.ts';
import { unexplainedLines } from './unexplained-lines.ts';

export interface Diagnosis extends Finding {
  /** Findings that follow from this one, strongest first. */
  readonly consequences: readonly Finding[];
  readonly certainty: Certainty;
  /** Another finding of the same episode in which a line reports lost or diverged data. */
  readonly dataRisk?: Finding;
  /** The worst outage, if this finding describes its fault. */
  readonly outage?: LoggedOutage;
}

export interface Interpretation {
  readonly situation: Situation;
  /** Most likely cause first. Never empty, because `healthy` and `insufficient_evidence` are findings too. */
  readonly findings: readonly Diagnosis[];
  /** The first finding of each episode with a failure, oldest first. `findings` begins with the worst of them. */
  readonly episodes: readonly Diagnosis[];
  /** Worst first. */
  readonly outages: readonly LoggedOutage[];
  /** Warnings and errors that no finding explains, except those of a shutdown or a successful startup. */
  readonly unexplained: readonly LineGroup[];
}

const DETECTORS: readonly Detector[] = [
  detectNodeFailure,
  detectProcessPause,
  detectSharedSilence,
  detectNetwork,
  detectDeposedLeader,
  detectStorePartition,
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
  detectFromKeywords,
];

export function diagnose(incident: Incident): Interpretation {
  const detected = runDetectors(incident);
  const { situation } = detected;
  const outages = byHarm(findOutages(incident, situation.faults), incident);
  return { ...detected, outages, findings: withLoss(withWorstOutage(detected, outages), outages, situation) };
}

type Detection = Omit<Interpretation, 'outages'>;

/** Puts the fault of the worst outage first, unless a finding names a deeper cause. */
function withWorstOutage(
  { situation, findings, episodes, unexplained }: Detection,
  outages: readonly LoggedOutage[],
): readonly Diagnosis[] {
  const outage = outages.find(({ trigger }) => trigger !== undefined);
  const [first, ...others] = findings as [Diagnosis, ...Diagnosis[]];
  if (outage?.trigger === undefined) {
    const isVague = first.mode === 'insufficient_evidence' || first.mode === 'replica_lost';
    return isVague ? [{ ...first, ...defined({ outage: outages[0] }) }, ...others] : findings;
  }
  const { trigger } = outage;
  if (describes(first, outage, trigger))
    return [{ ...first, untilMs: Math.max(first.untilMs, outage.untilMs), outage }, ...others];
  if (outranks(first, outage)) return findings;
  // The first finding may belong to another episode than the outage.
  const deeper = episodes.find(
    (each) => coincides(each, outage) && !describes(each, outage, trigger) && outranks(each, outage),
  );
  if (deeper !== undefined) return [...new Set([deeper, ...findings])];
  const own = outageFinding(outage, trigger, situation);
  const { certainty, confirmWith } = assessCertainty(own, situation, unexplained, []);
  const rest = findings.filter(({ mode }) => mode !== own.mode && severityOf(mode) > SEVERITY.routine);
  return [{ ...own, certainty, ...defined({ confirmWith }), consequences: [], outage }, ...rest];
}

function withLoss(
  findings: readonly Diagnosis[],
  outages: readonly LoggedOutage[],
  situation: Situation,
): readonly Diagnosis[] {
  const loss = outages[0]?.loss;
  if (loss === undefined || findings.some(({ mode }) => mode === 'data_loss_risk')) return findings;
  return findings.toSpliced(1, 0, { ...lossFinding(loss, situation), certainty: 'possible', consequences: [] });
}

function runDetectors(incident: Incident): Detection {
  const lineGroups = rankLineGroups(incident);
  const phases = findPhases(incident, lineGroups);
  const objections = findLineObjections(incident, phases);
  // The log of a node shows whether it was down. For a node without a log, a routine report would be the only evidence.
  const events = incident.events.filter(
    (event) => event.about < incident.writers.length || objections.get(event)?.effect !== 'dismiss',
  );
  const faults = findNodeFaults({ ...incident, events });
  const gaps = findPeriodicGaps(incident);
  const situation: Situation = {
    ...incident,
    faults,
    gaps,
    leaderships: findLeadershipPeriods(incident),
    lineGroups,
  };
  const refutations = splitEpisodes(situation).map((episode) =>
    detectAndRefute(detectAll, withoutRoutineLines(episode, phases), objections),
  );
  const unexplained = unexplainedLines(
    situation,
    refutations.flatMap(({ findings }) => findings),
  );
  const notable = unexplained.filter((group) => !isRoutine(group, phases));
  const errors = notable.filter(({ level }) => level >= 2);
  const byEpisode = refutations.map(({ findings }) => rankFindings(findings, situation, unexplained, errors));
  const leading = byEpisode.flatMap((findings) => findings.slice(0, 1));
  const episodes = leading.filter(({ mode }) => !BENIGN.has(mode));
  const [worst] = leading.toReversed().sort((a, b) => harmOf(b) - harmOf(a));
  // Routine maintenance is no answer for logs with unexplained errors.
  if (worst === undefined || (BENIGN.has(worst.mode) && errors.length > 0)) {
    const dismissed = refutations.flatMap((refutation) => refutation.dismissed);
    const first = {
      ...defaultDiagnosis(situation, unexplained, dismissed, (group) => isRoutine(group, phases)),
      consequences: [],
    };
    return { situation, findings: worst === undefined ? [first] : [first, worst], episodes, unexplained: notable };
  }
  const alternatives = byEpisode.find(([first]) => first === worst) ?? [];
  const others = firstPerMode([...alternatives, ...episodes.toReversed()]);
  const findings = [...new Set([worst, ...episodes.slice(-1), ...others])];
  return { situation, findings, episodes, unexplained: notable };
}

function detectAll(situation: Situation): readonly Finding[] {
  const findings = DETECTORS.flatMap((detect) => {
    situation.meter(situation.events.length);
    return detect(situation);
  });
  return explainFindings(findings, situation);
}

function withoutRoutineLines(episode: Situation, phases: Phases): Situation {
  return { ...episode, lineGroups: episode.lineGroups.filter((group) => !isRoutine(group, phases)) };
}

/** A startup that succeeds warns about its settings, and a shutdown interrupts threads, which then log errors. */
function isRoutine({ timeMs = 0, nodes: [node = 0] }: LineGroup, { startups, shutdowns }: Phases): boolean {
  const moment = around(timeMs, 0);
  return shutdowns.has(node, moment) || startups.has(node, moment);
}

/** Returns the causes of one episode, most likely first. */
function rankFindings(
  all: readonly Finding[],
  situation: Situation,
  unexplained: readonly LineGroup[],
  errors: readonly LineGroup[],
): readonly Diagnosis[] {
  // A symptom without a failure mode is an answer only if no finding has one.
  const specific = all.filter(({ mode }) => mode !== 'insufficient_evidence');
  const candidates = specific.length > 0 ? specific : all;
  const findings = representatives(candidates.toSorted((a, b) => b.score - a.score || a.fromMs - b.fromMs));
  const causes = causesAmong(findings);
  return firstPerMode(causes).map((cause): Diagnosis => {
    const consequences = findings.filter((finding) => !causes.includes(finding) && canCause(cause, finding));
    const { certainty, confirmWith } = assessCertainty(cause, situation, unexplained, errors);
    const dataRisk = isDataRisk(cause) ? undefined : findings.find(isDataRisk);
    const evidence = withPrecedingException(cause.evidence, situation.lineGroups);
    const optional = defined({ confirmWith, dataRisk });
    const explained = withExitReason({ ...cause, evidence }, situation);
    return { ...explained, consequences: firstPerMode(consequences), certainty, ...optional };
  });
}

function isDataRisk({ mode, basis, isDoubted }: Finding): boolean {
  return severityOf(mode) === SEVERITY.dataLoss && basis === 'line' && isDoubted !== true;
}

/** Orders episodes by severity, then by certainty. A risk to data counts as such only if it is certain. */
function harmOf({ mode, certainty, basis, dataRisk }: Diagnosis): number {
  if (dataRisk !== undefined) return SEVERITY.dataLoss + 0.5;
  const severity = severityOf(mode);
  if (certainty !== 'possible') return severity + 0.5;
  if (basis === 'words') return SEVERITY.degradation;
  return Math.min(severity, SEVERITY.outage) + (basis === 'line' ? 0.25 : 0);
}

/** Ranking compares findings pairwise, and a long log has one for every crash. */
const RANKED_PER_MODE_MAX = 8;

/** Keeps the strongest findings of each mode, plus the earliest because it can explain the most. Preserves order. */
function representatives(findings: readonly Finding[]): readonly Finding[] {
  const kept = new Set(
    [...groupBy(findings, ({ mode }) => mode).values()].flatMap((same) => [
      ...same.slice(0, RANKED_PER_MODE_MAX),
      same.reduce((first, each) => (each.fromMs < first.fromMs ? each : first)),
    ]),
  );
  return findings.filter((finding) => kept.has(finding));
}

/** Returns the findings that no other finding explains. In a cycle of findings, the strongest is kept. */
function causesAmong(findings: readonly Finding[]): readonly Finding[] {
  // Hypotheses based on the same lines are explained together: a node lost to a disk failure did not also change
  // address.
  const isCauseOf = (cause: Finding, finding: Finding): boolean =>
    explains(cause, finding) ||
    (finding.evidence !== cause.evidence &&
      findings.some(
        (other) => other.evidence === finding.evidence && other.score > finding.score && explains(cause, other),
      ));
  const causes = findings.filter(
    (finding) => !findings.some((other) => other !== finding && isCauseOf(other, finding)),
  );
  const explained = new Set<Finding>();
  const explain = (cause: Finding): void => {
    if (explained.has(cause)) return;
    explained.add(cause);
    for (const finding of findings) if (finding !== cause && isCauseOf(cause, finding)) explain(finding);
  };
  causes.forEach(explain);
  const cycleRoots = findings.filter((finding) => {
    if (explained.has(finding)) return false;
    explain(finding);
    return true;
  });
  const isReported = ({ mode, basis }: Finding): boolean => basis === 'line' && severityOf(mode) >= SEVERITY.outage;
  const roots = [...causes, ...cycleRoots];
  const hasReportedFailure = roots.some((root) => isReported(root) || fatalLinesOf(root).length > 0);
  const hasDataRisk = roots.some(isDataRisk);
  // Maintenance never comes before a reported failure, nor a doubted finding before a reported loss of data.
  const rank = ({ mode, basis, isDoubted }: Finding): number =>
    BENIGN.has(mode) && (basis !== 'logs' || hasReportedFailure) ? 2 : Number(isDoubted === true && hasDataRisk);
  return roots.sort((a, b) => rank(a) - rank(b) || b.score - a.score || a.fromMs - b.fromMs);
}

/**
 * Between two high-scoring findings, the one that clearly began first is the cause. Otherwise the higher score wins.
 */
function explains(cause: Finding, finding: Finding): boolean {
  if (finding.isInjected === true) return false;
  if (explainsFailedStart(cause, finding)) return true;
  if (!canCause(cause, finding) || explainsFailedStart(finding, cause)) return false;
  // A clean shutdown does not explain a failure that a line reports.
  if (BENIGN.has(cause.mode) && finding.basis === 'line' && severityOf(finding.mode) >= SEVERITY.outage) return false;
  if (BENIGN.has(cause.mode) && !fatalLinesOf(finding).every((line) => isDuringShutdown(line, cause))) return false;
  if (BENIGN.has(cause.mode) && finding.mode === 'node_crash' && finding.fromMs > cause.untilMs) return false;
  // The fatal line with which a node exits names the cause of that exit.
  if (
    finding.mode === 'node_crash' &&
    cause.mode !== 'node_crash' &&
    cause.evidence.some((line) => line === finding.evidence[0])
  )
    return true;
  if (statesReasonOf(cause, finding)) return true;
  if (statesReasonOf(finding, cause)) return false;
  // A line that names a cause outweighs circumstantial evidence.
  if (finding.basis === 'hint' && cause.basis === 'words' && !canCause(finding, cause)) return true;
  const areBothStrong = Math.min(cause.score, finding.score) >= HIGH_SCORE;
  if (areBothStrong && cause.fromMs < finding.fromMs - CLEARLY_BEFORE_MS) return true;
  const isPreceded = areBothStrong && finding.fromMs < cause.fromMs - CLEARLY_BEFORE_MS && canCause(finding, cause);
  return !isPreceded && (cause.score - finding.score || finding.fromMs - cause.fromMs) > 0;
}

/** Checks for a crash with a stated reason, such as a lack of memory, and the bare fatal message that follows it. */
function statesReasonOf(stated: Finding, bare: Finding): boolean {
  if (stated.mode !== 'node_crash' || bare.mode !== 'node_crash') return false;
  const [exit] = fatalLinesOf(bare);
  if (stated.basis !== 'line' || bare.basis !== 'hint' || exit === undefined) return false;
  return stated.evidence.some(({ node, timeMs }) => node === exit.node && Math.abs(exit.timeMs - timeMs) < EDGE_MS);
}

/** Checks for the reason that a node could not start, and a finding that rests on that node's exit at the same time. */
function explainsFailedStart({ mode, evidence: [line], nodes, fromMs, untilMs }: Finding, exit: Finding): boolean {
  const explanation = line !== undefined && isEvent(line) ? line.details.explanation : undefined;
  if (explanation?.preventsStartup !== true || explanation.mode !== mode || exit.mode !== 'node_crash') return false;
  const last = fatalLinesOf(exit).at(-1);
  if (last === undefined || !nodes.includes(last.node)) return false;
  return last.timeMs > fromMs - EDGE_MS && last.timeMs < untilMs + EDGE_MS;
}

function fatalLinesOf({ evidence }: Finding): readonly CitedLine[] {
  return evidence.filter((line) => isEvent(line) && isFatal(line));
}

/** A supervisor may report the exit code of a requested shutdown as a failure. */
function isDuringShutdown({ node, timeMs }: CitedLine, { evidence }: Finding): boolean {
  const last = evidence.filter(isEvent).findLast((event) => event.node === node && event.timeMs <= timeMs);
  return last?.type === 'shutdown_requested' && timeMs - last.timeMs < STOP_ANNOUNCED_MS;
}

/** A consequence cannot end before its cause began, allowing for the delay in detecting the cause. */
function canCause({ mode: cause, fromMs }: Finding, { mode, untilMs, nodes }: Finding): boolean {
  // An unidentified unreachable node is explained by anything that explains a partition.
  const effectiveMode = nodes.length === 0 ? 'network_partition' : mode;
  return CONSEQUENCES[cause]?.includes(effectiveMode) === true && untilMs >= fromMs - CONSEQUENCE_LATE_MS;
}

function firstPerMode<Item extends Finding>(findings: readonly Item[]): readonly Item[] {
  return findings.filter(({ mode }, index) => findings.findIndex((other) => other.mode === mode) === index);
}
