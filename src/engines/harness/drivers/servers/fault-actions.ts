/** Injects one fault into real servers, and returns the function that ends it. */

import type { DamageKind } from '../../../../kernel/disks.ts';
import type { Prng } from '../../../../kernel/prng.ts';
import type { Programs } from '../../../../kernel/programs.ts';
import { NodeNotReady } from '../../cluster.ts';
import type { FaultTable } from '../../faults/fault-table.ts';
import { NEEDS_SIMULATED_DISK, SERVICE_ONLY_FAULTS } from '../../faults/fault-table.ts';
import type { ChurnEnvironment } from '../../faults/leader-churn.ts';
import type { CreateInjection, Injection } from '../../faults/network-faults.ts';
import { blockLinks, churnLeaders } from '../../faults/network-faults.ts';
import type { Target } from '../../faults/target.ts';
import type { ActiveFault } from '../real-time/real-time-driver.ts';
import { delayTraffic, LOSS_PROBABILITY, losePackets } from './degraded-network.ts';
import { damageData } from './disk-faults.ts';
import { losePower, type PowerLossAim } from './power-loss.ts';
import type { ServerGroup } from './server-group.ts';
import type { Command } from './server-plan.ts';

interface FaultEnvironment {
  readonly group: ServerGroup;
  readonly programs: Programs;
  readonly rng: Prng;
  readonly churn: ChurnEnvironment;
  readonly aim?: PowerLossAim | undefined;
  /** The time by which a step that begins now, such as a command, must have succeeded. */
  readonly stepDeadlineMs: () => number;
  /** Reports that the fault could not be injected or ended. No further fault is injected. */
  readonly onFailure: (text: string) => void;
}

type StartFault = (target: Target, environment: FaultEnvironment) => Promise<ActiveFault>;

/** Long enough to expire a lease. The step back at the end may stall wall-clock timers for as long. */
const SKEW_SECONDS = 10;

export const SERVER_FAULTS: FaultTable<StartFault> = {
  cut: onNetwork(blockLinks),
  'one-way': onNetwork(blockLinks),
  bridge: onNetwork(blockLinks),
  succession: onNetwork(churnLeaders),
  // A relay carries a TCP stream, in which a lost packet is the delay of its retransmission.
  loss: async (target, environment) =>
    environment.group.networkChoice?.kind === 'relays'
      ? delayTraffic(LOSS_PROBABILITY, environment.group, environment.rng)
      : onNetwork(losePackets)(target, environment),
  delay: async (_, { group, rng }) => delayTraffic(1, group, rng),
  duplicate: { unsupported: 'servers exchange byte streams, not individual messages' },
  pause: async ({ processes }, { group }) => {
    for (const node of processes) group.pause(node);
    return {
      end: async () => {
        for (const node of processes) group.resume(node);
      },
    };
  },
  kill: async ({ processes }, { group }) => {
    await Promise.all(processes.map((node) => group.killAndWait(node)));
    return { end: () => restart(processes, group) };
  },
  stop: shutDown,
  start: async ({ targetNode }, environment) => {
    await startSpare(targetNode, environment);
    return { end: () => Promise.resolve() };
  },
  upgrade: (target, environment) => {
    for (const node of target.processes) environment.group.upgraded.add(node);
    return shutDown(target, environment);
  },
  'power-loss': async ({ processes }, environment) => ({
    disk: await losePower(processes, environment),
    end: () => restart(processes, environment.group),
  }),
  ...SERVICE_ONLY_FAULTS,
  'clock-jump': { unsupported: "servers use the machine's clock" },
  'clock-skew': skewClocks,
  'clock-drift': { unsupported: "servers use the machine's clock" },
  'disk-error': NEEDS_SIMULATED_DISK,
  'disk-full': NEEDS_SIMULATED_DISK,
  truncate: onData('truncate', (nodes, { group }) => restart(nodes, group)),
  corrupt: onData('corrupt', (nodes, { group }) => restart(nodes, group)),
  wipe: onData('wipe', reinitialize),
  command: startCommandFault,
};

function onNetwork(createInjection: CreateInjection): StartFault {
  return (target, environment) =>
    startNetworkFault(createInjection(target, environment.rng, environment.churn), environment);
}

function onData(
  kind: DamageKind,
  recover: (nodes: readonly number[], environment: FaultEnvironment) => Promise<unknown>,
): StartFault {
  return async ({ processes }, environment) => ({
    disk: await damageData(kind, processes, environment),
    end: () => recover(processes, environment),
  });
}

async function skewClocks({ processes }: Target, { group }: FaultEnvironment): Promise<ActiveFault> {
  const clocks = processes.flatMap((node) => group.commands.clocks[node] ?? []);
  for (const clock of clocks) clock.setOffset(SKEW_SECONDS);
  return {
    affected: () => clocks.reduce((sum, clock) => sum + clock.skewedReads(), 0),
    end: async () => {
      for (const clock of clocks) clock.setOffset(0);
    },
  };
}

async function shutDown({ processes }: Target, { group, stepDeadlineMs }: FaultEnvironment): Promise<ActiveFault> {
  await Promise.all(processes.map((node) => group.stop(node, stepDeadlineMs())));
  return { end: () => restart(processes, group) };
}

async function startSpare(node: number, { group, stepDeadlineMs, onFailure }: FaultEnvironment): Promise<void> {
  const join = async (phase: 'before' | 'after'): Promise<void> => {
    const command = group.roleOf(node).join?.[phase];
    const attempts = { label: 'join', untilMs: stepDeadlineMs(), isHopeless: () => group.hasExited() };
    const failure = command && (await group.commands.repeat(command, { node }, attempts));
    if (failure !== undefined) throw new NodeNotReady(node, `join.${phase} did not succeed (${failure})`);
  };
  group.commands.markStarted(node);
  try {
    await group.initNode(node, stepDeadlineMs());
    await join('before');
    await group.startNode(node);
    await join('after');
  } catch (error) {
    if (!(error instanceof NodeNotReady)) throw error;
    onFailure(`A spare server could not join, because ${error.message}`);
  }
}

/** An overlapping fault may have restarted some of the servers already. */
function restart(nodes: readonly number[], group: ServerGroup): Promise<unknown> {
  return Promise.all(nodes.filter((node) => !group.isRunning(node)).map((node) => group.startNode(node)));
}

async function reinitialize(nodes: readonly number[], { group, stepDeadlineMs, onFailure }: FaultEnvironment) {
  const stopped = nodes.filter((node) => !group.isRunning(node));
  try {
    await Promise.all(stopped.map((node) => group.initNode(node, stepDeadlineMs())));
    await restart(stopped, group);
  } catch (error) {
    if (!(error instanceof NodeNotReady)) throw error;
    onFailure(`A wiped server could not be restarted, because ${error.message}`);
  }
}

async function startNetworkFault(
  { networkFault, change }: Injection,
  { group, programs, churn }: FaultEnvironment,
): Promise<ActiveFault> {
  const heal = group.inject(networkFault);
  let cancel = (): void => {};
  const advance = (): void => {
    if (change === undefined) return;
    cancel = programs.after(change(), advance);
    void group.applyNetworkFaults();
  };
  advance();
  await group.applyNetworkFaults();
  return {
    affected: () => group.affectedBy(networkFault),
    end: () => {
      cancel();
      churn.pauseClients(false);
      heal();
      return group.applyNetworkFaults();
    },
  };
}

/** The target may exit, as a removed member does. It is restarted after the `end` command. */
async function startCommandFault(
  { command: name = '', processes }: Target,
  { group, stepDeadlineMs, onFailure }: FaultEnvironment,
): Promise<ActiveFault> {
  const { start, end } = group.plan.commandFaults[name] ?? {};
  const runOnTargets = async (command: Command | undefined, step: string): Promise<boolean> => {
    for (const node of processes) {
      const attempts = { label: name, untilMs: stepDeadlineMs() };
      const failure = command === undefined ? undefined : await group.commands.repeat(command, { node }, attempts);
      if (failure === undefined) continue;
      onFailure(`The ${step} command of the fault ${name} did not succeed (${failure})`);
      return false;
    }
    return true;
  };
  const tolerated = processes.filter((node) => !group.mayExit.has(node));
  for (const node of tolerated) group.mayExit.add(node);
  const hasStarted = await runOnTargets(start, 'start');
  return {
    end: async () => {
      if (hasStarted) await runOnTargets(end, 'end');
      await restart(processes, group);
      for (const node of tolerated) group.mayExit.delete(node);
    },
  };
}
