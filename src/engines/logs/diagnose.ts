/**
 * Runs every detector on the incident and ranks the findings. A finding that follows from another is listed as its
 * consequence, not as a competing cause.
 */

import { defined } from '../../kernel/defined.ts';
import { groupBy } from '../../kernel/group-by.ts';
import { findLeadershipPeriods } from './analysis/leadership.ts';
import { findNodeFaults } from './analysis/node-faults.ts';
import { readyTimes } from './analysis/readiness.ts';
import { assessCertainty, BENIGN, type Certainty, missingMembers } from './certainty.ts';
import { CONSEQUENCES } from './consequences.ts';
import { detectClockJumps, detectClockSkew } from './detectors/clocks.ts';
import type { Detector, Finding, Situation } from './detectors/finding.ts';
import { detectSharedIdentity } from './detectors/identity.ts';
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
import { detectSlowDisk } from './detectors/slow-disk.ts';
import { detectSplitBrain } from './detectors/split-brain.ts';
import { detectStorePartition } from './detectors/store-partition.ts';
import { formatNodes } from './detectors/wording.ts';
import { namesLeader } from './event.ts';
import { citedLine, type LineGroup, rankLineGroups } from './key-lines.ts';
import {
  CLEARLY_BEFORE_MS,
  CONSEQUENCE_LATE_MS,
  ENDED_EARLY_MS,
  FAILED_ELECTIONS_MIN,
  HIGH_SCORE,
  NODES_MIN,
} from './thresholds.ts';
import type { Incident, IncidentEvent } from './timeline/incident.ts';
import { unexplainedLines } from './unexplained-lines.ts';

export interface Diagnosis extends Finding {
  /** Findings that follow from this one, strongest first. */
  readonly consequences: readonly Finding[];
  readonly certainty: Certainty;
}

export interface Interpretation {
  readonly situation: Situation;
  /** Most likely cause first. Never empty, because `healthy` and `insufficient_evidence` are findings too. */
  readonly findings: readonly Diagnosis[];
  /** Suspicious lines that no finding explains. */
  readonly unexplained: readonly LineGroup[];
}

const DETECTORS: readonly Detector[] = [
  detectNodeFailure,
  detectProcessPause,
  detectNetwork,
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
  detectFromKeywords,
];

export function diagnose(incident: Incident): Interpretation {
  const situation: Situation = {
    ...incident,
    faults: findNodeFaults(incident),
    leaderships: findLeadershipPeriods(incident),
    lineGroups: rankLineGroups(incident),
  };
  const all = DETECTORS.flatMap((detect) => {
    incident.meter(incident.events.length);
    return detect(situation);
  }).sort((a, b) => b.score - a.score || a.fromMs - b.fromMs);
  const findings = representatives(all);
  const causes = causesAmong(findings);
  const unexplained = unexplainedLines(situation, all);
  const ranked = firstPerMode(causes).map((cause): Diagnosis => {
    const consequences = findings.filter((finding) => !causes.includes(finding) && canCause(cause, finding));
    const { certainty, confirmWith } = assessCertainty(cause, situation, unexplained);
    return { ...cause, consequences: firstPerMode(consequences), certainty, ...defined({ confirmWith }) };
  });
  return { situation, findings: ranked.length > 0 ? ranked : [defaultDiagnosis(situation, unexplained)], unexplained };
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
  const penalty = ({ mode, basis }: Finding): number => Number(BENIGN.has(mode) && basis !== 'logs');
  return [...causes, ...cycleRoots].sort((a, b) => penalty(a) - penalty(b) || b.score - a.score || a.fromMs - b.fromMs);
}

/**
 * Between two high-scoring findings, the one that clearly began first is the cause. Otherwise the higher score wins.
 */
function explains(cause: Finding, finding: Finding): boolean {
  if (!canCause(cause, finding)) return false;
  // A line that names a cause outweighs circumstantial evidence.
  if (finding.basis === 'hint' && cause.basis === 'words' && !canCause(finding, cause)) return true;
  const areBothStrong = Math.min(cause.score, finding.score) >= HIGH_SCORE;
  if (areBothStrong && cause.fromMs < finding.fromMs - CLEARLY_BEFORE_MS) return true;
  const isPreceded = areBothStrong && finding.fromMs < cause.fromMs - CLEARLY_BEFORE_MS && canCause(finding, cause);
  return !isPreceded && (cause.score - finding.score || finding.fromMs - cause.fromMs) > 0;
}

/** A consequence cannot end before its cause began, allowing for the delay in detecting the cause. */
function canCause({ mode: cause, fromMs }: Finding, { mode, untilMs, nodes }: Finding): boolean {
  // An unidentified unreachable node is explained by anything that explains a partition.
  const effectiveMode = nodes.length === 0 ? 'network_partition' : mode;
  return CONSEQUENCES[cause]?.includes(effectiveMode) === true && untilMs >= fromMs - CONSEQUENCE_LATE_MS;
}

function firstPerMode(findings: readonly Finding[]): readonly Finding[] {
  return findings.filter(({ mode }, index) => findings.findIndex((other) => other.mode === mode) === index);
}

/** Reports `healthy` only if the logs show a single stable leader and contain no unexplained lines. */
function defaultDiagnosis(situation: Situation, unexplained: readonly LineGroup[]): Diagnosis {
  const { events, fromMs = 0, untilMs = 0 } = situation;
  const nodes = [...new Set(events.map(({ node }) => node))];
  const common = { basis: 'hint', nodes, fromMs, untilMs, consequences: [] } as const;
  const concern = findConcern(situation, unexplained);
  if (concern !== undefined) {
    const warnings = unexplained.length > 0 ? unexplained : situation.lineGroups.filter(({ level }) => level > 0);
    return {
      ...common,
      mode: 'insufficient_evidence',
      score: 0.5,
      certainty: 'possible',
      cause: `the logs do not show what happened${concern.description}`,
      evidence: concern.evidence ?? warnings.slice(0, 3).map(citedLine),
      confirmWith: 'the logs of the other nodes for the same time, and disk, network and CPU metrics',
    };
  }
  const leaders = events.filter(isAboutLeader);
  const elected = leaders.filter(namesLeader);
  const evidence = (elected.length > 0 ? elected : leaders).slice(0, 3);
  const gap = findEvidenceGap(situation);
  const healthy = { ...common, mode: 'healthy', evidence } as const;
  if (gap === undefined) {
    const cause = 'these logs show no failure; elections at startup are normal';
    return { ...healthy, score: 0.9, certainty: 'computed', cause };
  }
  return { ...healthy, score: 0.5, certainty: 'possible', cause: 'these lines show no failure', confirmWith: gap };
}

function isAboutLeader({ type }: IncidentEvent): boolean {
  return type === 'leader_elected' || type === 'became_follower' || type === 'view_change';
}

const NOTHING_RECOGNIZED = ': no message was recognized, so a failure cannot be ruled out';

interface Concern {
  readonly description: string;
  readonly evidence?: readonly IncidentEvent[];
}

/** Event kinds of a voluntary step-down. */
const VOLUNTARY_KINDS: ReadonlySet<string | undefined> = new Set(['requested', 'released']);

/** Returns a reason not to report the logs as healthy, if there is one. */
function findConcern(situation: Situation, unexplained: readonly LineGroup[]): Concern | undefined {
  const { events, leaderships } = situation;
  if (unexplained.length > 0) return { description: ': some suspicious lines are unexplained' };
  const stepDowns = events.filter(
    ({ type, details }) => type === 'leader_stepped_down' && !VOLUNTARY_KINDS.has(details.kind),
  );
  if (stepDowns.length > 0)
    return { description: ': a leader stepped down for an unknown reason', evidence: stepDowns.slice(0, 3) };
  const failedTerms = leaderlessTerms(situation);
  if (failedTerms.length > 0)
    return { description: ': several elections failed for an unknown reason', evidence: failedTerms };
  const isQuiet = events.length === 0 && situation.lineGroups.every(({ level }) => level === 0);
  if (!events.some(isAboutLeader)) return { description: isQuiet ? NOTHING_RECOGNIZED : '' };
  const [first] = leaderships;
  const readyAt = readyTimes(situation);
  const next = leaderships.find(
    ({ group, leader, fromMs }) =>
      group === first?.group && leader !== first.leader && fromMs >= (readyAt[leader] ?? 0),
  );
  return next === undefined ? undefined : { description: ': the leader changed for an unknown reason' };
}

/**
 * Finds consecutive terms without a leader, each a failed election. Logs that include the node's startup are skipped.
 */
function leaderlessTerms({ events, writers }: Situation): readonly IncidentEvent[] {
  const terms = new Map<string, IncidentEvent[]>();
  for (const event of events) {
    const { node, system, type, details } = event;
    const name = `${node} ${system} ${details.group}`;
    if (namesLeader(event)) terms.delete(name);
    if (type !== 'term_advanced' || details.term === undefined || writers[node]?.hasStart === true) continue;
    const before = terms.get(name) ?? [];
    if (before.at(-1)?.details.term !== details.term) terms.set(name, [...before, event]);
    if (before.length >= FAILED_ELECTIONS_MIN) return [...before, event];
  }
  return [];
}

/** Returns the missing evidence that prevents ruling out a failure: the start or end of a log, or a member's log. */
function findEvidenceGap(situation: Situation): string | undefined {
  const { writers, names, untilMs = 0 } = situation;
  const late = writers.find(({ hasStart }) => !hasStart);
  if (late !== undefined) return `the earlier lines of ${late.name}`;
  const ended = writers.find(({ lastMs = untilMs }) => untilMs - lastMs > ENDED_EARLY_MS);
  if (ended !== undefined) return `whether ${ended.name} was still running after its log ended`;
  const missing = missingMembers(situation);
  if (missing.size > 0) return `the log of ${formatNodes([...missing], names)}`;
  return writers.length < NODES_MIN ? 'the logs of the other nodes' : undefined;
}
