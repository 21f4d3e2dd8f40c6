/** Ranks the findings of an episode. A finding that follows from another is its consequence, not a competing cause. */

import { defined } from '../../../kernel/defined.ts';
import { type CitedLine, isFatal } from '../model/event.ts';
import { SEVERITY, severityOf } from '../model/failure-modes.ts';
import { CLEARLY_BEFORE_MS, CONSEQUENCE_LATE_MS, EDGE_MS, HIGH_SCORE, STOP_ANNOUNCED_MS } from '../model/thresholds.ts';
import { isEvent } from '../table/timeline/incident.ts';
import { assessCertainty, BENIGN, type Certainty } from './certainty.ts';
import { CONSEQUENCES } from './consequences.ts';
import type { Finding, Situation } from './detectors/finding.ts';
import type { LoggedOutage } from './outages/outage.ts';
import type { RankedBurst } from './rank-bursts.ts';

export interface Diagnosis extends Finding {
  /** Findings that follow from this one, strongest first. */
  readonly consequences: readonly Finding[];
  readonly certainty: Certainty;
  /** Another finding of the same episode in which a line reports lost or diverged data. */
  readonly dataRisk?: Finding;
  /** The worst outage, if this finding describes its fault. */
  readonly outage?: LoggedOutage;
}

/** Returns the causes, most likely first. */
export function rankFindings(
  all: readonly Finding[],
  situation: Situation,
  unexplained: readonly RankedBurst[],
): readonly Diagnosis[] {
  const candidates = all.filter(({ mode }) => mode !== 'symptom');
  const findings = representatives(candidates.toSorted((a, b) => b.score - a.score || a.fromMs - b.fromMs));
  const causes = causesAmong(findings);
  return firstPerMode(causes).map((cause): Diagnosis => {
    const consequences = findings.filter((finding) => !causes.includes(finding) && canCause(cause, finding));
    const { certainty, confirmWith } = assessCertainty(cause, situation, unexplained);
    const optional = defined({ confirmWith, dataRisk: findings.find((each) => addsDataRisk(each, cause)) });
    return { ...withExitReason(cause, situation), consequences: firstPerMode(consequences), certainty, ...optional };
  });
}

function isDataRisk({ mode, basis, isDoubted }: Finding): boolean {
  return severityOf(mode) === SEVERITY.dataLoss && basis === 'line' && isDoubted !== true;
}

/** A split brain or a divergence only endangers data, so a line that reports a loss adds to it. */
function addsDataRisk(finding: Finding, cause: Finding): boolean {
  if (!isDataRisk(finding)) return false;
  return !isDataRisk(cause) || (finding.mode === 'data_loss_risk' && cause.mode !== finding.mode);
}

/** Orders episodes by severity, then by certainty. A risk to data counts as such only if it is certain. */
export function harmOf({ mode, certainty, basis, dataRisk }: Diagnosis): number {
  if (dataRisk !== undefined) return SEVERITY.dataLoss + 0.5;
  const severity = severityOf(mode);
  if (certainty !== 'possible') return severity + 0.5;
  return Math.min(severity, SEVERITY.outage) + (basis === 'line' ? 0.25 : 0);
}

/** Ranking compares findings pairwise, and a long log has one for every crash. */
const RANKED_PER_MODE_MAX = 8;

/** Keeps the strongest findings of each mode, plus the earliest because it can explain the most. Preserves order. */
function representatives(findings: readonly Finding[]): readonly Finding[] {
  const kept = new Set(
    [...Map.groupBy(findings, ({ mode }) => mode).values()].flatMap((same) => [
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
  const isReported = ({ mode, basis, isDoubted }: Finding): boolean =>
    (basis === 'line' && severityOf(mode) >= SEVERITY.outage) || (mode === 'quorum_loss' && isDoubted !== true);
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
  const isAmongOthers = finding.basis === 'logs' && !finding.nodes.some((node) => cause.nodes.includes(node));
  if (BENIGN.has(cause.mode) && finding.mode.endsWith('_partition') && isAmongOthers) return false;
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
function canCause({ mode: cause, fromMs }: Finding, { mode, untilMs }: Finding): boolean {
  return CONSEQUENCES[cause]?.includes(mode) === true && untilMs >= fromMs - CONSEQUENCE_LATE_MS;
}

export function firstPerMode<Item extends Finding>(findings: readonly Item[]): readonly Item[] {
  return findings.filter(({ mode }, index) => findings.findIndex((other) => other.mode === mode) === index);
}

/**
 * A fatal message often says only that the server aborts, and another error at that time says why. This cites that error in
 * the crash finding. The certainty does not change.
 */
function withExitReason(finding: Finding, { bursts }: Situation): Finding {
  const { mode, basis, cause, evidence } = finding;
  const [exit] = evidence;
  if (mode !== 'node_crash' || basis !== 'hint' || exit === undefined || !isEvent(exit)) return finding;
  const { explanation } = exit.details;
  // A later successful start removes the finding of this message, but not the failed start.
  if (explanation?.preventsStartup === true && explanation.mode !== mode)
    return { ...finding, cause: `${cause}: it ${explanation.cause}` };
  if (!isFatal(exit) || explanation !== undefined) return finding;
  const errors = bursts.filter(
    ({ source, line, timeMs, message }) =>
      source === exit.source && line <= exit.line && message.level >= 2 && exit.timeMs - timeMs < EDGE_MS,
  );
  const line = exit.reasonLine ?? (errors.find((error) => error.line < exit.line) ?? exit).line;
  const reason = { source: exit.source, node: exit.node, timeMs: exit.timeMs, line };
  return line === exit.line
    ? finding
    : { ...finding, evidence: evidence.toSpliced(1, 0, reason), decisiveLine: reason };
}
