/** If every server accepts writes and no command names the leader, only isolating each server is sure to hit it. */

import type { RunSnapshot } from '../../checks/coverage.ts';
import { toleratesOneFailure, writeRequests } from '../../checks/coverage.ts';
import { tookEffect } from '../../checks/fault-effects.ts';
import { successes } from '../../operation-log.ts';
import type { TestPlan } from '../../test-plan.ts';
import { unaffectedNodes } from './fault-targets.ts';
import type { FaultStep } from './server-plan.ts';
import { serverRoles } from './server-roles.ts';

export function isolatesLeader({ kind, target, scope, replayed }: FaultStep): boolean {
  return kind === 'cut' && target !== 'follower' && scope === undefined && replayed === undefined;
}

/** The servers that may lead, and that no partition has isolated yet. `leaders` are the results of the leader command. */
export function untestedLeaders(plan: TestPlan, record: RunSnapshot['record'], leaders: readonly number[]): number[] {
  const { command, nodes, faults } = plan;
  if (!('server' in command) || leaders.length > 0 || !toleratesOneFailure(plan)) return [];
  const isPlanned = faults.some((kind) => kind === 'cut') && (command.schedule?.flat().some(isolatesLeader) ?? true);
  const [role, ...others] = serverRoles(command, nodes);
  const partitions = record.faults.filter(({ kind }) => kind === 'cut');
  // Another requirement reports servers that exchange no traffic.
  if (!isPlanned || role === undefined || others.length > 0 || !partitions.some(tookEffect)) return [];
  const firstFaultMs = record.faults[0]?.fromMs ?? Infinity;
  const writes = successes(writeRequests({ plan, record })).filter(({ endMs = Infinity }) => endMs < firstFaultMs);
  if (new Set(writes.map(({ node }) => node)).size < 2) return [];
  return unaffectedNodes(partitions, role.nodes).filter((node) => !role.spareNodes.includes(node));
}
