/** Turns keyword matches in unrecognized lines into findings, using the most relevant line for each failure mode. */

import type { FailureMode } from '../failure-modes.ts';
import { citedLine } from '../key-lines.ts';
import { KEYWORD_SCORE_MAX } from '../thresholds.ts';
import { isSuspicious } from '../unexplained-lines.ts';
import type { Finding, Situation } from './finding.ts';
import { formatNodes } from './wording.ts';

export function detectFromKeywords(situation: Situation): readonly Finding[] {
  const findings = new Map<FailureMode, Finding>();
  for (const group of situation.lineGroups) {
    const { keywordMatch } = group;
    if (keywordMatch === undefined || findings.has(keywordMatch.mode) || !isSuspicious(group)) continue;
    const { mode, description, isAboutPeer } = keywordMatch;
    const { nodes, timeMs = situation.fromMs ?? 0 } = group;
    findings.set(mode, {
      mode,
      basis: SYMPTOM_MODES.has(mode) ? 'hint' : 'words',
      score: Math.min(KEYWORD_SCORE_MAX, 0.35 + group.weight / 40),
      cause: `${formatNodes(nodes, situation.names)} ${nodes.length > 1 ? description.replace(/^seems/, 'seem') : description}`,
      nodes: isAboutPeer === true ? [] : nodes,
      fromMs: timeMs,
      untilMs: timeMs,
      evidence: [citedLine(group)],
      confirmWith: 'the cited line and its context',
    });
  }
  // Symptoms add nothing once a cause has been found.
  const causes = [...findings.values()].filter(({ basis }) => basis === 'words');
  return causes.length > 0 ? causes : [...findings.values()];
}

/** Failure modes that are usually symptoms of another failure. */
const SYMPTOM_MODES: ReadonlySet<FailureMode> = new Set<FailureMode>([
  'network_partition',
  'quorum_loss',
  'node_crash',
  'overload',
]);
