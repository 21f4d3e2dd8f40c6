/**
 * Colours of roles. Leaders and primaries are always orange; other roles take theirs in the order in which they appear,
 * so that the same run looks the same everywhere.
 */
import type { DrawnTrace } from '../drawn-trace.ts';
import { PALETTE } from '../palette.ts';

const LEADER_COLOUR = '#e69f00';
const LEADER_ROLES: ReadonlySet<string> = new Set(['leader', 'primary']);

/** Colours by role, in order of appearance. Past the palette's end it begins anew. */
export function roleColours({ events }: DrawnTrace): ReadonlyMap<string, string> {
  const leading = new Set(LEADER_ROLES);
  for (const event of events) if (event.kind === 'state' && event.leads) leading.add(event.role);
  const colours = new Map<string, string>();
  let next = 0;
  for (const event of events) {
    if (event.kind !== 'state' || colours.has(event.role)) continue;
    const colour = leading.has(event.role) ? LEADER_COLOUR : PALETTE[next++ % PALETTE.length];
    colours.set(event.role, colour ?? LEADER_COLOUR);
  }
  return colours;
}
