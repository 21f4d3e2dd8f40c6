/** Finds the failovers in a trace: from a crash, pause or partition of the leader until another node has its role. */
import type { NodeIndex } from '../../../kernel/units.ts';
import type { Trace } from '../trace.ts';

export interface Failover {
  readonly fromUs: number;
  readonly untilUs: number;
  readonly before: NodeIndex;
  readonly after: NodeIndex;
}

const DISABLING_FAULTS: ReadonlySet<string> = new Set(['crash', 'pause', 'partition']);

export function findFailovers({ events }: Trace): Failover[] {
  const failovers: Failover[] = [];
  // A run may end after a promotion, but before the new leader has its lease.
  const leaderRoles = new Set(events.flatMap((event) => (event.kind === 'state' && event.leads ? [event.role] : [])));
  const leading = new Set<NodeIndex>();
  let leader: NodeIndex | undefined;
  let fault: { readonly atUs: number; readonly untilUs?: number } | undefined;
  for (const event of events) {
    if (event.kind === 'fault' && DISABLING_FAULTS.has(event.fault) && event.nodes.includes(leader ?? -1)) {
      // The leader may have survived an earlier fault.
      if (fault === undefined || (leading.has(leader ?? -1) && (fault.untilUs ?? Infinity) < event.atUs)) fault = event;
    }
    if (event.kind === 'down') leading.delete(event.node);
    if (event.kind !== 'state') continue;
    const leads = leaderRoles.has(event.role);
    if (leads === leading.has(event.node) || leading.delete(event.node)) continue;
    if (leader !== undefined && fault !== undefined && event.node !== leader)
      failovers.push({ fromUs: fault.atUs, untilUs: event.atUs, before: leader, after: event.node });
    leading.add(event.node);
    [leader, fault] = [event.node, undefined];
  }
  return failovers;
}
