/**
 * What lines seem to tell that no format knows: for each cause that general words suggest, the most telling of them.
 */
import { isTrouble } from '../accounting.ts';
import type { FailureMode } from '../failure-modes.ts';
import { citedLine } from '../key-lines.ts';
import { UNREAD_SCORE_MAX } from '../thresholds.ts';
import type { Finding, Situation } from './finding.ts';
import { nameList } from './wording.ts';

export function detectUnread(situation: Situation): readonly Finding[] {
  const found = new Map<FailureMode, Finding>();
  for (const kind of situation.kinds) {
    const { reading } = kind;
    if (reading === undefined || found.has(reading.mode) || !isTrouble(kind)) continue;
    const { mode, says, isOfOther } = reading;
    const { nodes, timeMs = situation.fromMs ?? 0 } = kind;
    found.set(mode, {
      mode,
      basis: OUTCOMES.has(mode) ? 'hint' : 'words',
      score: Math.min(UNREAD_SCORE_MAX, 0.35 + kind.weight / 40),
      cause: `${nameList(nodes, situation.names)} ${nodes.length > 1 ? says.replace(/^seems/, 'seem') : says}`,
      nodes: isOfOther === true ? [] : nodes,
      fromMs: timeMs,
      untilMs: timeMs,
      evidence: [citedLine(kind)],
      wouldDecide: 'the cited line and what surrounds it',
    });
  }
  // What comes of something else is no news beside a cause.
  const causes = [...found.values()].filter(({ basis }) => basis === 'words');
  return causes.length > 0 ? causes : [...found.values()];
}

/** What comes of something else. */
const OUTCOMES: ReadonlySet<FailureMode> = new Set<FailureMode>([
  'network_partition',
  'quorum_loss',
  'node_crash',
  'overload',
]);
