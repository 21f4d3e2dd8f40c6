/** Finds the busy sources that logged nothing for a while, and then continued. A hang logs no error. */

import { DETECTION_MS, ONE_INCIDENT_MS } from '../model/thresholds.ts';
import type { RecordTable } from '../table/record-table.ts';
import type { Change } from './change.ts';
import { compare } from './compare.ts';

/** A source whose work comes in batches has many long gaps. */
const LEAD_MIN = 4;
const STARTUP_MS = 2 * ONE_INCIDENT_MS;

export function findSilences(table: RecordTable): readonly Change[] {
  const { writers } = table.incident;
  return table.activities.flatMap(({ seconds, gapMs, nextGapMs, before, after }, node): Change[] => {
    const { writer, firstMs = 0, lastMs = 0 } = writers[node] ?? {};
    // The cluster diagnosis knows more about the pauses of known products.
    if (writer?.systems.size !== 0 || gapMs <= Math.max(DETECTION_MS, LEAD_MIN * nextGapMs)) return [];
    const [line, last] = [table.lineAt(before), table.lineAt(after)];
    const active = { count: seconds, of: Math.max(seconds, Math.ceil((lastMs - firstMs - gapMs) / 1000)) };
    const comparison = compare(active, { count: 0, of: Math.floor(gapMs / 1000) });
    // A source may wait for its first work after a startup, and a short log may mix time zones.
    const wasBusy = line.timeMs - firstMs >= STARTUP_MS && LEAD_MIN * active.of * 1000 > gapMs;
    if (!comparison.isSignificant || !wasBusy) return [];
    const span = { fromMs: line.timeMs, untilMs: last.timeMs, isOngoing: false };
    return [{ ...comparison, ...span, trend: 'silent', service: table.serviceNameOf(node), nodes: [node], line, last }];
  });
}
