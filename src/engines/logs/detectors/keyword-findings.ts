/**
 * Turns keyword matches in unrecognized lines into findings, using the most relevant line for each failure mode.
 *
 * Healthy servers log alarming words all the time. A line therefore needs several keywords and a second sign: it ends
 * the log of a process that never came up, or a recognized disruption occurs at the same time. A warning that
 * names the failure outright needs neither.
 */

import { ANY, around, indexByTimestamp } from '../analysis/time-index.ts';
import { namesLeader } from '../event.ts';
import type { FailureMode } from '../failure-modes.ts';
import { citedLine, type LineGroup } from '../key-lines.ts';
import { isDisruption } from '../refutation/objection.ts';
import { DETECTION_MS, KEYWORD_SCORE_MAX, KEYWORDS_MIN } from '../thresholds.ts';
import type { Finding, Situation } from './finding.ts';
import { formatNodes } from './wording.ts';

export function detectFromKeywords(situation: Situation): readonly Finding[] {
  const isCorroborated = createCorroborationCheck(situation);
  const findings = new Map<FailureMode, Finding>();
  for (const group of situation.lineGroups) {
    const { keywordMatch } = group;
    if (keywordMatch === undefined || findings.has(keywordMatch.mode) || !mayNameCause(group)) continue;
    if (!keywordMatch.isOutright && !isCorroborated(group)) continue;
    const { mode, description } = keywordMatch;
    const { nodes, timeMs = situation.fromMs ?? 0 } = group;
    findings.set(mode, {
      mode,
      basis: 'words',
      score: Math.min(KEYWORD_SCORE_MAX, 0.35 + group.weight / 40),
      cause: `${formatNodes(nodes, situation.names)} ${nodes.length > 1 ? description.replace(/^seems/, 'seem') : description}`,
      nodes,
      fromMs: timeMs,
      untilMs: timeMs,
      evidence: [citedLine(group)],
      confirmWith: 'the cited line and its context',
    });
  }
  return [...findings.values()];
}

function mayNameCause({ level, isStartup, text, keywordMatch }: LineGroup): boolean {
  if (keywordMatch?.isPhrase !== true || SYMPTOM_MODES.has(keywordMatch.mode)) return false;
  if (keywordMatch.mode === 'auth_failure' && ABOUT_A_CLIENT.test(text)) return false;
  if (level === 0 || (level === 1 && (isStartup || keywordMatch.mode === 'configuration_mistake'))) return false;
  return keywordMatch.isOutright === true || keywordMatch.strength >= (level === 3 ? 2 : KEYWORDS_MIN);
}

const ABOUT_A_CLIENT = /\b(?:user|client)\b/i;

/** Failure modes whose keywords describe symptoms of any failure, and routine disconnections too. */
const SYMPTOM_MODES: ReadonlySet<FailureMode> = new Set<FailureMode>([
  'network_partition',
  'quorum_loss',
  'node_crash',
  'overload',
]);

function createCorroborationCheck({ events, meter }: Situation): (group: LineGroup) => boolean {
  const disruptions = indexByTimestamp(events.filter(isDisruption), () => ANY, meter);
  const running = new Set<number>();
  for (const event of events) {
    if (event.details.kind === 'ready' || namesLeader(event)) running.add(event.node);
    else if (event.type === 'process_started') running.delete(event.node);
  }
  return ({ level, isFinal, timeMs = 0, nodes }) =>
    (level >= 2 && isFinal && !nodes.every((node) => running.has(node))) ||
    disruptions.has(ANY, around(timeMs, DETECTION_MS));
}
