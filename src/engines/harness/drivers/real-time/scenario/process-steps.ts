/** The steps that start, stop, crash, upgrade and pause processes. */

import { invariant } from '../../../../../kernel/invariant.ts';
import { namesOf } from '../../../checks/finding.ts';
import { isCrashAfterSend } from '../../../scenario.ts';
import { faultKindOf } from '../../simulated/fault-kinds.ts';
import { ImpossibleStep } from '../../simulated/node-names.ts';
import { processTarget, type ScenarioFault } from './faults.ts';
import type { LiveScenario, LiveStepRecord } from './live-scenario.ts';
import { armCrash } from './message-steps.ts';

export async function crash(scenario: LiveScenario, record: LiveStepRecord): Promise<void> {
  const { run, faults } = scenario;
  const { step } = record;
  const nodes = await nodesOrAll(scenario, record);
  if (isCrashAfterSend(step)) {
    await armCrash(scenario, record, nodes, (node) =>
      scheduleRestart(scenario, record, [crashNode(scenario, record, node)]),
    );
    return;
  }
  const running = nodes.filter((node) => run.cluster.isRunning(node));
  if (running.length === 0) throw new ImpossibleStep(wasDown(scenario, nodes));
  const crashes = running.map((node) => crashNode(scenario, record, node));
  await Promise.all(crashes.map(({ started }) => started));
  await faults.end(faults.pauses(running));
  if (step.ms === 0) await restartAfter(scenario, crashes);
  else scheduleRestart(scenario, record, crashes);
}

function crashNode({ faults, names }: LiveScenario, { step, nodes }: LiveStepRecord, node: number): ScenarioFault {
  const kind = faultKindOf(step);
  invariant(kind !== undefined, 'a crash is a fault');
  nodes.push(node);
  names.crashed(node);
  return faults.start(kind, processTarget(node));
}

function scheduleRestart(scenario: LiveScenario, { step }: LiveStepRecord, crashes: readonly ScenarioFault[]): void {
  if (step.ms === undefined) return;
  // The end of the scenario awaits every fault again, and so rethrows an error.
  const end = (): void => void scenario.faults.end(crashes).catch(() => {});
  scenario.scheduledRestarts.add(scenario.run.services.programs.after(step.ms, end));
}

export async function restart(scenario: LiveScenario, record: LiveStepRecord): Promise<void> {
  const { clock, faults, stage, armedCrashes } = scenario;
  const nodes = await nodesOrAll(scenario, record, (node) => faults.outages([node]).length > 0);
  record.nodes.push(...nodes);
  // A crash that waits for a send may not have happened yet.
  const limitMs = armedCrashes.size > 0 ? stage.timeouts.failoverMs : 0;
  if (!(await clock.until(() => faults.outages(nodes).length > 0, limitMs)))
    throw new ImpossibleStep('no such node was down');
  await restartAfter(scenario, faults.outages(nodes));
}

export async function stop(scenario: LiveScenario, record: LiveStepRecord): Promise<void> {
  const node = await scenario.names.resolve(record.step.node);
  record.nodes.push(node);
  if (!scenario.run.cluster.isRunning(node)) throw new ImpossibleStep(wasDown(scenario, [node]));
  const outage = await shutDown('stop', scenario, node);
  if (record.step.ms === 0) await restartAfter(scenario, [outage]);
  else scheduleRestart(scenario, record, [outage]);
}

/** Starts a spare node, or one that is down. */
export async function start(scenario: LiveScenario, record: LiveStepRecord): Promise<void> {
  const { run, stage, faults, names } = scenario;
  const node = await names.resolve(record.step.node, (each) => !run.cluster.isRunning(each));
  record.nodes.push(node);
  if (run.cluster.isRunning(node)) throw new ImpossibleStep(`${run.plan.nodes[node]} was running already`);
  if (stage.isSpare(node)) faults.start('start', processTarget(node));
  await restartAfter(scenario, faults.outages([node]));
}

export async function upgrade(scenario: LiveScenario, record: LiveStepRecord): Promise<void> {
  const { run, stage, clock, faults, names } = scenario;
  const node = await names.resolve(record.step.node, (each) => stage.canUpgrade(each));
  record.nodes.push(node);
  if (!stage.canUpgrade(node)) {
    const reason = stage.isSpare(node) ? 'had not been started' : 'was upgraded already, or has no upgrade command';
    throw new ImpossibleStep(`${run.plan.nodes[node]} ${reason}`);
  }
  await shutDown('upgrade', scenario, node);
  await clock.sleep(record.step.ms ?? 0);
  await restartAfter(scenario, faults.outages([node]));
}

/** Returns when the process has exited. The driver kills one that does not exit in time. */
async function shutDown(kind: 'stop' | 'upgrade', scenario: LiveScenario, node: number): Promise<ScenarioFault> {
  const { run, stage, clock, faults, names } = scenario;
  names.crashed(node);
  const outage = faults.start(kind, processTarget(node));
  await outage.started;
  await faults.end(faults.pauses([node]));
  await clock.until(() => !run.cluster.isRunning(node), stage.timeouts.recoveryMs);
  return outage;
}

async function restartAfter(scenario: LiveScenario, outages: readonly ScenarioFault[]): Promise<void> {
  await scenario.faults.end(outages);
  await awaitStartup(
    scenario,
    outages.flatMap(({ record }) => record.target.processes),
  );
}

/** Waits until restarted servers accept requests, so that the next step does not just find a closed port. */
async function awaitStartup(scenario: LiveScenario, nodes: readonly number[]): Promise<void> {
  const { run, stage, clock, faults, requests, servingNodes, electionMs } = scenario;
  if (stage.awaitReady === undefined) return;
  // Under another fault, a server may rightly stay unready.
  if (faults.active().length > 0) return clock.sleep(electionMs);
  const untilMs = run.nowMs() + stage.timeouts.recoveryMs;
  await stage.awaitReady(stage.timeouts.recoveryMs);
  if (run.source.probe === undefined) return clock.sleep(electionMs);
  // If only the leader serves, a restarted follower never will.
  const isEveryNodeServing = servingNodes.length > 1 && nodes.every((node) => servingNodes.includes(node));
  const groups = isEveryNodeServing ? nodes.map((node) => [node]) : [requests.receivers()];
  for (const group of groups) await requests.retry(requests.probe, group, () => run.nowMs() >= untilMs);
  if (!isEveryNodeServing && nodes.length < run.plan.nodes.length) await clock.sleep(electionMs);
}

export async function pause(scenario: LiveScenario, record: LiveStepRecord): Promise<void> {
  const { run, faults, names } = scenario;
  const node = await names.resolve(record.step.node);
  record.nodes.push(node);
  if (!run.cluster.isRunning(node)) throw new ImpossibleStep(wasDown(scenario, [node]));
  if (faults.pauses([node]).length === 0) await faults.start('pause', processTarget(node)).started;
}

export async function resume(scenario: LiveScenario, record: LiveStepRecord): Promise<void> {
  record.nodes.push(...(await nodesOrAll(scenario, record, (node) => scenario.faults.pauses([node]).length > 0)));
  await scenario.faults.end(scenario.faults.pauses(record.nodes));
}

async function nodesOrAll(
  { faults, names }: LiveScenario,
  { step: { node, nodes } }: LiveStepRecord,
  isSuitable?: (node: number) => boolean,
): Promise<number[]> {
  if (nodes !== undefined) return names.resolveAll(nodes);
  return node === undefined ? faults.members() : [await names.resolve(node, isSuitable)];
}

function wasDown({ run }: LiveScenario, nodes: readonly number[]): string {
  return `${namesOf(run, nodes)} ${nodes.length === 1 ? 'was' : 'were'} down`;
}
