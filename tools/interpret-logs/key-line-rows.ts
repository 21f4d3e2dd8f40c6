/**
 * Builds the `key_lines` field: one line per group in chronological order, with its meaning if recognized and whether a
 * finding explains it.
 */

import type { Interpretation } from '../../src/engines/logs/diagnose.ts';
import { EVENT_TYPES } from '../../src/engines/logs/event.ts';
import { KEY_LINES_MAX, type LineGroup } from '../../src/engines/logs/key-lines.ts';
import { defined } from '../../src/kernel/defined.ts';
import type { Citation } from './excerpts.ts';
import type { LogLocation } from './log-sources.ts';
import type { LogReport } from './schema.ts';
import { formatTime } from './times.ts';

/** Unexplained lines take priority over lines that are merely rare. */
export function chooseKeyLines({ situation: { lineGroups }, unexplained }: Interpretation): readonly LineGroup[] {
  const unexplainedSet = new Set(unexplained);
  const chosen = [...unexplained, ...lineGroups.filter((group) => !unexplainedSet.has(group))].slice(0, KEY_LINES_MAX);
  return chosen.sort((a, b) => (a.timeMs ?? 0) - (b.timeMs ?? 0) || a.source - b.source || a.line - b.line);
}

export function keyLineRow(
  group: LineGroup,
  interpretation: Interpretation,
  cite: (location: LogLocation) => Citation,
): LogReport['key_lines'][number] {
  const { situation, unexplained } = interpretation;
  const { names } = situation.names;
  const { nodes, count, timeMs, types, weight } = group;
  const [type] = [...types].filter((each) => each !== 'identity');
  return {
    ...cite(group),
    nodes: nodes.map((node) => names[node] ?? ''),
    count,
    weight: Math.round(weight * 10) / 10,
    ...defined({
      time: timeMs === undefined ? undefined : formatTime(timeMs, situation),
      means: type === undefined ? undefined : (explainedMeaning(group, interpretation) ?? EVENT_TYPES[type]),
      unexplained: unexplained.includes(group) ? true : undefined,
    }),
  };
}

/** The description of the event type could contradict a finding that an explanation restated, or overstate a lag. */
function explainedMeaning(
  { source, line, types }: LineGroup,
  { situation, findings }: Interpretation,
): string | undefined {
  const { explanation, kind = '' } =
    situation.events.find((event) => event.line === line && event.source === source)?.details ?? {};
  const contradicts = explanation?.replaces !== undefined && findings.some(({ mode }) => mode === explanation.mode);
  if (contradicts) return `the node ${explanation.cause}`;
  const isLag = types.has('replication_error') && ['replication_lag', 'catchup_stalled'].includes(kind);
  return isLag ? 'a replica is lagging' : undefined;
}
