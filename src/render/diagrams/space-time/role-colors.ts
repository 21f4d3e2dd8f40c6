/**
 * Role colors. Leaders and primaries are always orange. Other roles get colors in order of appearance, so that a run
 * looks the same in every diagram.
 */

import { PALETTE } from '../palette.ts';
import type { DiagramTrace } from '../trace-data.ts';

const LEADER_COLOR = '#e69f00';
const LEADER_ROLES: ReadonlySet<string> = new Set(['leader', 'primary']);

/** Maps roles to colors, cycling through the palette. */
export function roleColors({ events }: DiagramTrace): ReadonlyMap<string, string> {
  const leaderRoles = new Set(LEADER_ROLES);
  for (const event of events) if (event.kind === 'state' && event.leads) leaderRoles.add(event.role);
  const colors = new Map<string, string>();
  let next = 0;
  for (const event of events) {
    if (event.kind !== 'state' || colors.has(event.role)) continue;
    const color = leaderRoles.has(event.role) ? LEADER_COLOR : PALETTE[next++ % PALETTE.length];
    colors.set(event.role, color ?? LEADER_COLOR);
  }
  return colors;
}
