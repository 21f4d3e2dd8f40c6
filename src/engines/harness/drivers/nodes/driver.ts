/** The driver for Maelstrom nodes that run as real processes. */

import { invariant } from '../../../../kernel/invariant.ts';
import { createPrng } from '../../../../kernel/prng.ts';
import { unusedRolesInRun } from '../../checks/unused-roles.ts';
import { isOneGroup } from '../../deployment.ts';
import type { ClientOperation } from '../../operation-log.ts';
import { LiveRun } from '../real-time/live-run.ts';
import type { RealTimeDriver } from '../real-time/real-time-driver.ts';
import { NODE_CHECKS } from './checks.ts';
import { NODE_FAULTS } from './fault-actions.ts';
import { NodeNemesis } from './nemesis.ts';
import { NodeGroup } from './node-group.ts';
import { nodeNotes, nodeRequirements } from './requirements.ts';
import { NODE_SCENARIOS } from './scenario-support.ts';

export const NODES: RealTimeDriver = {
  name: 'real nodes',
  programs: 'nodes',
  faults: NODE_FAULTS,
  checks: NODE_CHECKS,
  requirements: nodeRequirements,
  unused: unusedRolesInRun,
  notes: nodeNotes,
  scenarios: NODE_SCENARIOS,
  open: (plan, services) => {
    const { command, nodes: names, latency, workload } = plan;
    invariant(!('server' in command), 'the plan has the command of a node');
    const rng = createPrng(plan.seed);
    const cluster = new NodeGroup({
      programs: services.programs,
      command,
      names,
      roles: plan.roles,
      deployment: plan.deployment,
      latency,
      rng: rng.fork('network'),
      isTraced: workload.needsMajority === true && isOneGroup(plan),
      keepsReadersStale: workload.keepsReadersStale,
    });
    const marksLeader = ({ f }: ClientOperation): boolean => f !== 'read';
    return new NodeNemesis(
      new LiveRun({ plan, services, cluster, forServers: false, rng, marksLeader, isOpenEnded: false }),
    );
  },
};
