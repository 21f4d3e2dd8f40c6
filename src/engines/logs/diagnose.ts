/**
 * From logs to causes: every detector looks at the whole incident. What one finding brings about is listed as its
 * consequence, not as a rival cause.
 */

import { defined } from '../../kernel/defined.ts';
import { groupBy } from '../../kernel/group-by.ts';
import { unexplainedLines } from './accounting.ts';
import { findDisturbances } from './analysis/disturbances.ts';
import { findReigns } from './analysis/leadership.ts';
import { readyTimes } from './analysis/readiness.ts';
import { BRINGS } from './brings.ts';
import { BENIGN, type Certainty, judgeFinding, missingMembers } from './certainty.ts';
import { detectClockJumps, detectClockSkew } from './detectors/clocks.ts';
import { detectClustersApart } from './detectors/clusters-apart.ts';
import type { Detector, Finding, Situation } from './detectors/finding.ts';
import { detectFlapping } from './detectors/flapping.ts';
import { detectSharedIdentity } from './detectors/identity.ts';
import { detectLostStore } from './detectors/lost-store.ts';
import { detectNetwork } from './detectors/network.ts';
import { detectNodeFailure } from './detectors/node-failure.ts';
import { detectQuorumLoss } from './detectors/quorum.ts';
import { detectRelation } from './detectors/relation.ts';
import { detectRepetition } from './detectors/repetition.ts';
import { detectSlowDisk } from './detectors/slow-disk.ts';
import { detectSplitBrain } from './detectors/split-brain.ts';
import { detectStandstill } from './detectors/standstill.ts';
import { detectStated } from './detectors/stated.ts';
import { detectUnread } from './detectors/unread.ts';
import { nameList } from './detectors/wording.ts';
import { namesLeader } from './event.ts';
import { citedLine, judgeLines, type KindOfLine } from './key-lines.ts';
import {
  CLEARLY_BEFORE_MS,
  CONSEQUENCE_LATE_MS,
  ENDED_EARLY_MS,
  NODES_MIN,
  SURE_SCORE,
  VAIN_ELECTIONS_MIN,
} from './thresholds.ts';
import type { Incident, IncidentEvent } from './timeline/incident.ts';

export interface Diagnosis extends Finding {
  /** Findings that follow from this one, strongest first. */
  readonly consequences: readonly Finding[];
  readonly certainty: Certainty;
}

export interface Interpretation {
  readonly situation: Situation;
  /** Ranked, the likeliest cause first; never empty: `healthy` and `insufficient_evidence` are answers too. */
  readonly findings: readonly Diagnosis[];
  /** Lines that sound like trouble and that no finding explains. */
  readonly unexplained: readonly KindOfLine[];
}

const DETECTORS: readonly Detector[] = [
  detectNodeFailure,
  detectStandstill,
  detectNetwork,
  detectLostStore,
  detectSplitBrain,
  detectSlowDisk,
  detectFlapping,
  detectQuorumLoss,
  detectStated,
  detectRepetition,
  detectRelation,
  detectSharedIdentity,
  detectClustersApart,
  detectClockJumps,
  detectClockSkew,
  detectUnread,
];

export function diagnose(incident: Incident): Interpretation {
  const situation: Situation = {
    ...incident,
    disturbances: findDisturbances(incident),
    reigns: findReigns(incident),
    kinds: judgeLines(incident),
  };
  const all = DETECTORS.flatMap((detect) => {
    incident.meter(incident.events.length);
    return detect(situation);
  }).sort((a, b) => b.score - a.score || a.fromMs - b.fromMs);
  const findings = representatives(all);
  const causes = causesAmong(findings);
  const unexplained = unexplainedLines(situation, all);
  const ranked = oneOfEach(causes).map((cause): Diagnosis => {
    const consequences = findings.filter((finding) => !causes.includes(finding) && bringsAbout(cause, finding));
    const { certainty, wouldDecide } = judgeFinding(cause, situation, unexplained);
    return { ...cause, consequences: oneOfEach(consequences), certainty, ...defined({ wouldDecide }) };
  });
  return { situation, findings: ranked.length > 0 ? ranked : [nothingWrong(situation, unexplained)], unexplained };
}

/** Ranking compares findings pairwise, and a long log has one for every crash. */
const RANKED_PER_MODE_MAX = 8;

/** The strongest findings of each mode, and its earliest, which can explain the most; the order is kept. */
function representatives(findings: readonly Finding[]): readonly Finding[] {
  const kept = new Set(
    [...groupBy(findings, ({ mode }) => mode).values()].flatMap((same) => [
      ...same.slice(0, RANKED_PER_MODE_MAX),
      same.reduce((first, each) => (each.fromMs < first.fromMs ? each : first)),
    ]),
  );
  return findings.filter((finding) => kept.has(finding));
}

/** Those that nothing else explains. Of findings that explain each other in a circle the strongest stays. */
function causesAmong(findings: readonly Finding[]): readonly Finding[] {
  // Guesses at the same lines fall together: who is missed because its disk failed has not moved elsewhere either.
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
  const ofCircles = findings.filter((finding) => {
    if (explained.has(finding)) return false;
    explain(finding);
    return true;
  });
  const later = ({ mode, basis }: Finding): number => Number(BENIGN.has(mode) && basis !== 'logs');
  return [...causes, ...ofCircles].sort((a, b) => later(a) - later(b) || b.score - a.score || a.fromMs - b.fromMs);
}

/** A sure finding is explained by a sure one that began clearly before it; others by what is surer. */
function explains(cause: Finding, finding: Finding): boolean {
  if (!bringsAbout(cause, finding)) return false;
  // A line that names a cause says more than others that merely fit.
  if (finding.basis === 'hint' && cause.basis === 'words' && !bringsAbout(finding, cause)) return true;
  const areBothSure = Math.min(cause.score, finding.score) >= SURE_SCORE;
  if (areBothSure && cause.fromMs < finding.fromMs - CLEARLY_BEFORE_MS) return true;
  const isOutdone = areBothSure && finding.fromMs < cause.fromMs - CLEARLY_BEFORE_MS && bringsAbout(finding, cause);
  return !isOutdone && (cause.score - finding.score || finding.fromMs - cause.fromMs) > 0;
}

/** What follows does not end before its cause began, give or take the time that it took to notice the cause. */
function bringsAbout({ mode: cause, fromMs }: Finding, { mode, untilMs, nodes }: Finding): boolean {
  // That some node or other was missed follows from whatever keeps nodes apart.
  const seen = nodes.length === 0 ? 'network_partition' : mode;
  return BRINGS[cause]?.includes(seen) === true && untilMs >= fromMs - CONSEQUENCE_LATE_MS;
}

function oneOfEach(findings: readonly Finding[]): readonly Finding[] {
  return findings.filter(({ mode }, place) => findings.findIndex((other) => other.mode === mode) === place);
}

/** Healthy is only what began and ended quietly, with one leader, and with nothing left to explain. */
function nothingWrong(situation: Situation, unexplained: readonly KindOfLine[]): Diagnosis {
  const { events, fromMs = 0, untilMs = 0 } = situation;
  const nodes = [...new Set(events.map(({ node }) => node))];
  const common = { basis: 'hint', nodes, fromMs, untilMs, consequences: [] } as const;
  const disquiet = disquietOf(situation, unexplained);
  if (disquiet !== undefined) {
    const warnings = unexplained.length > 0 ? unexplained : situation.kinds.filter(({ level }) => level > 0);
    return {
      ...common,
      mode: 'insufficient_evidence',
      score: 0.5,
      certainty: 'possible',
      cause: `the logs do not say what happened${disquiet.says}`,
      evidence: disquiet.evidence ?? warnings.slice(0, 3).map(citedLine),
      wouldDecide: 'the logs of the other nodes for the same time, and disk, network and CPU metrics',
    };
  }
  const leaders = events.filter(isAboutLeader);
  const elected = leaders.filter(namesLeader);
  const evidence = (elected.length > 0 ? elected : leaders).slice(0, 3);
  const gap = gapOf(situation);
  const healthy = { ...common, mode: 'healthy', evidence } as const;
  if (gap === undefined) {
    const cause = 'these logs show no failure; elections at startup are normal';
    return { ...healthy, score: 0.9, certainty: 'computed', cause };
  }
  return { ...healthy, score: 0.5, certainty: 'possible', cause: 'these lines show no failure', wouldDecide: gap };
}

function isAboutLeader({ type }: IncidentEvent): boolean {
  return type === 'leader_elected' || type === 'became_follower' || type === 'view_change';
}

const UNKNOWN_AND_QUIET = ': no message in them is known, so a failure cannot be ruled out';

interface Disquiet {
  readonly says: string;
  readonly evidence?: readonly IncidentEvent[];
}

/** Somebody or the node itself wanted it so. */
const GIVEN_UP: ReadonlySet<string | undefined> = new Set(['requested', 'released']);

/** What forbids to call the logs healthy. */
function disquietOf(situation: Situation, unexplained: readonly KindOfLine[]): Disquiet | undefined {
  const { events, reigns } = situation;
  if (unexplained.length > 0) return { says: ': some lines sound like trouble and are not explained' };
  const fallen = events.filter(({ type, details }) => type === 'leader_stepped_down' && !GIVEN_UP.has(details.kind));
  if (fallen.length > 0)
    return { says: ': a leader stepped down, and no line tells why', evidence: fallen.slice(0, 3) };
  const vain = vainTerms(situation);
  if (vain.length > 0) return { says: ': several elections had no winner, and no line tells why', evidence: vain };
  const isQuiet = events.length === 0 && situation.kinds.every(({ level }) => level === 0);
  if (!events.some(isAboutLeader)) return { says: isQuiet ? UNKNOWN_AND_QUIET : '' };
  const [first] = reigns;
  const readyAt = readyTimes(situation);
  const next = reigns.find(
    ({ group, leader, fromMs }) =>
      group === first?.group && leader !== first.leader && fromMs >= (readyAt[leader] ?? 0),
  );
  return next === undefined ? undefined : { says: ': the leader changed, and no line tells why' };
}

/**
 * Terms that followed each other without a leader, in the log of a node that was not just starting: each was an
 * election that nobody won.
 */
function vainTerms({ events, writers }: Situation): readonly IncidentEvent[] {
  const terms = new Map<string, IncidentEvent[]>();
  for (const event of events) {
    const { node, system, type, details } = event;
    const name = `${node} ${system} ${details.group}`;
    if (namesLeader(event)) terms.delete(name);
    if (type !== 'term_advanced' || details.term === undefined || writers[node]?.hasStart === true) continue;
    const before = terms.get(name) ?? [];
    if (before.at(-1)?.details.term !== details.term) terms.set(name, [...before, event]);
    if (before.length >= VAIN_ELECTIONS_MIN) return [...before, event];
  }
  return [];
}

/** What is missing to be sure that nothing went wrong: the beginning or end of a log, or the log of a member. */
function gapOf(situation: Situation): string | undefined {
  const { writers, names, untilMs = 0 } = situation;
  const late = writers.find(({ hasStart }) => !hasStart);
  if (late !== undefined) return `the earlier lines of ${late.name}`;
  const ended = writers.find(({ lastMs = untilMs }) => untilMs - lastMs > ENDED_EARLY_MS);
  if (ended !== undefined) return `whether ${ended.name} still ran when its log had ended`;
  const missing = missingMembers(situation);
  if (missing.size > 0) return `the log of ${nameList([...missing], names)}`;
  return writers.length < NODES_MIN ? 'the logs of the other nodes' : undefined;
}
