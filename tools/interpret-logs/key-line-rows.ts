/**
 * The lines that somebody must see, for the answer: one of each kind, in the order of time, with what a known one
 * means and whether a finding explains it.
 */

import type { Interpretation } from '../../src/engines/logs/diagnose.ts';
import { EVENT_TYPES } from '../../src/engines/logs/event.ts';
import { KEY_LINES_MAX, type KindOfLine } from '../../src/engines/logs/key-lines.ts';
import { defined } from '../../src/kernel/defined.ts';
import type { Citation } from './excerpts.ts';
import type { LogPlace } from './log-sources.ts';
import type { LogReport } from './schema.ts';
import { timeText } from './times.ts';

/** What is left unexplained comes before what is merely rare. */
export function chooseKeyLines({ situation: { kinds }, unexplained }: Interpretation): readonly KindOfLine[] {
  const left = new Set(unexplained);
  const chosen = [...unexplained, ...kinds.filter((kind) => !left.has(kind))].slice(0, KEY_LINES_MAX);
  return chosen.sort((a, b) => (a.timeMs ?? 0) - (b.timeMs ?? 0) || a.source - b.source || a.line - b.line);
}

export function keyLineRow(
  kind: KindOfLine,
  { situation, unexplained }: Interpretation,
  cite: (place: LogPlace) => Citation,
): LogReport['key_lines'][number] {
  const { names } = situation.names;
  const { nodes, count, timeMs, types, weight } = kind;
  const [type] = [...types].filter((each) => each !== 'identity');
  return {
    ...cite(kind),
    nodes: nodes.map((node) => names[node] ?? ''),
    count,
    weight: Math.round(weight * 10) / 10,
    ...defined({
      time: timeMs === undefined ? undefined : timeText(timeMs, situation),
      means: type === undefined ? undefined : EVENT_TYPES[type],
      unexplained: unexplained.includes(kind) ? true : undefined,
    }),
  };
}
