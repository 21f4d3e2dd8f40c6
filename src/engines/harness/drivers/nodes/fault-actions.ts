/** Injects one fault into real Maelstrom nodes, and returns the function that ends it. */

import type { Prng } from '../../../../kernel/prng.ts';
import { NodeNotReady } from '../../cluster.ts';
import { topologyBody } from '../../deployment.ts';
import type { FaultTable } from '../../faults/fault-table.ts';
import { NEEDS_SIMULATED_DISK, SERVICE_ONLY_FAULTS } from '../../faults/fault-table.ts';
import type { CreateInjection } from '../../faults/network-faults.ts';
import {
  blockLinks,
  churnLeaders,
  delayMessages,
  duplicateMessages,
  loseMessages,
} from '../../faults/network-faults.ts';
import type { Target } from '../../faults/target.ts';
import { clientNodes } from '../../roles.ts';
import type { LiveRun } from '../real-time/live-run.ts';
import type { ActiveFault } from '../real-time/real-time-driver.ts';
import { nodeGroupOf } from './node-group.ts';

interface FaultEnvironment {
  readonly run: LiveRun;
  readonly rng: Prng;
  /** The planned end of the fault. */
  readonly untilMs: number;
}

type StartFault = (target: Target, environment: FaultEnvironment) => ActiveFault;

const NO_DATA_FOLDER = { unsupported: 'nodes have no data folder of their own' };

export const NODE_FAULTS: FaultTable<StartFault> = {
  cut: onNetwork(blockLinks),
  'one-way': onNetwork(blockLinks),
  bridge: onNetwork(blockLinks),
  succession: onNetwork(churnLeaders),
  loss: onNetwork(loseMessages),
  delay: onNetwork(delayMessages),
  duplicate: onNetwork(duplicateMessages),
  pause: ({ processes }, { run: { cluster } }) => {
    for (const node of processes) cluster.pause(node);
    return {
      end: async () => {
        for (const node of processes) cluster.resume(node);
      },
    };
  },
  kill: ({ processes }, { run }) => {
    for (const node of processes) run.cluster.kill(node);
    return { end: () => startNodes(processes, run) };
  },
  stop: ({ processes }, { run }) => stopNodes(processes, run),
  start: ({ processes }, { run }) => {
    const starting = startNodes(processes, run);
    // The end of the fault awaits the start, and so rethrows an error.
    starting.catch(() => {});
    return { end: () => starting };
  },
  upgrade: ({ processes }, { run }) => {
    for (const node of processes) nodeGroupOf(run).markUpgraded(node);
    return stopNodes(processes, run);
  },
  'power-loss': { unsupported: 'the writes of real nodes are not intercepted' },
  ...SERVICE_ONLY_FAULTS,
  'clock-jump': { unsupported: "real nodes use the machine's clock" },
  'clock-skew': { unsupported: "real nodes use the machine's clock" },
  'clock-drift': { unsupported: "real nodes use the machine's clock" },
  'disk-error': NEEDS_SIMULATED_DISK,
  'disk-full': NEEDS_SIMULATED_DISK,
  truncate: NO_DATA_FOLDER,
  corrupt: NO_DATA_FOLDER,
  wipe: NO_DATA_FOLDER,
  command: { unsupported: 'only a test file of servers can define a fault' },
};

function onNetwork(createInjection: CreateInjection): StartFault {
  return (target, { run, rng, untilMs }) => {
    const { networkFault, change } = createInjection(target, rng, run.churnEnvironment(untilMs));
    const heal = run.cluster.inject(networkFault);
    let hasEnded = false;
    const advance = (): void => {
      if (change !== undefined && !hasEnded) run.services.programs.after(change(), advance);
    };
    advance();
    return {
      affected: () => run.cluster.affectedBy(networkFault),
      end: () => {
        hasEnded = true;
        run.clients.isPaused = false;
        heal();
        return Promise.resolve();
      },
    };
  };
}

function stopNodes(nodes: readonly number[], run: LiveRun): ActiveFault {
  const stopping = Promise.all(nodes.map((node) => nodeGroupOf(run).stop(node)));
  return { end: () => stopping.then(() => startNodes(nodes, run)) };
}

function startNodes(nodes: readonly number[], run: LiveRun): Promise<unknown> {
  const { cluster, plan } = run;
  const start = async (node: number): Promise<void> => {
    await cluster.startNode(node);
    if (plan.workload.hasTopology && clientNodes(plan).includes(node))
      cluster.request('c0', node, topologyBody(plan), () => {});
  };
  return Promise.all(nodes.map((node) => start(node).catch(ignoreNotReady)));
}

/** The cluster's journal has already recorded that the node failed to restart. */
function ignoreNotReady(error: unknown): void {
  if (!(error instanceof NodeNotReady)) throw error;
}
