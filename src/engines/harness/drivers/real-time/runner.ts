/**
 * One test run in real time: starts the cluster, runs the workload while the nemesis injects faults, and records the
 * history. The caller checks the record.
 */

import { hasEnoughOperations } from '../../checks/coverage.ts';
import { NodeNotReady } from '../../cluster.ts';
import type { TestPlan } from '../../test-plan.ts';
import type { TestRecord } from '../../test-record.ts';
import type { RunnerServices } from './live-run.ts';
import { type LiveRun, TIMEOUT_MIN_MS } from './live-run.ts';
import { concludeRun, performPhase } from './phases.ts';
import type { Nemesis, RealTimeDriver, RecoveryLimits } from './real-time-driver.ts';
import { runScenario } from './scenario/run-scenario.ts';

export async function runTest(driver: RealTimeDriver, plan: TestPlan, services: RunnerServices): Promise<TestRecord> {
  const nemesis = driver.open(plan, services);
  const { cluster, clients } = nemesis.run;
  try {
    const result = await record(nemesis, driver);
    cluster.journal.requireLaunched();
    return result;
  } catch (error) {
    if (!(error instanceof NodeNotReady)) throw error;
    cluster.journal.requireLaunched();
    const { nodeErrors, log } = cluster.journal;
    const nothing = { operations: [], faults: [], invalidResponses: [], finalReads: [], messages: 0, peerTraffic: 0 };
    return { ...nothing, ...(await nemesis.finish()), startMs: services.programs.nowMs(), nodeErrors, log };
  } finally {
    clients.stop();
    cluster.close();
  }
}

async function record(nemesis: Nemesis, driver: RealTimeDriver): Promise<TestRecord> {
  const { run } = nemesis;
  const { plan, cluster, clients } = run;
  await nemesis.start();
  const startMs = run.nowMs();
  const setup = await performPhase('setup', run);
  const isSetUp = setup.failure === undefined;
  const scenario = isSetUp ? plan.steps && (await runScenario(nemesis, driver.scenarios, plan.steps)) : undefined;
  const isStalled = isSetUp && scenario === undefined && (await runWorkload(nemesis));
  clients.stop();
  const { messages } = cluster;
  // A scenario that ended early has not healed its faults.
  const isHalted = scenario?.haltedBecause !== undefined;
  const skipsFinalReads = plan.skipsFinalReads === true || isHalted;
  const finalReads = run.firstSuccessMs === undefined || skipsFinalReads ? [] : await nemesis.readFinalState();
  return {
    conclusion: isHalted ? undefined : await concludeRun(run, setup),
    ...(await nemesis.finish()),
    operations: clients.log.operations,
    invalidResponses: clients.log.invalidResponses,
    nodeErrors: cluster.journal.nodeErrors,
    log: cluster.journal.log,
    messages,
    startMs,
    finalReads: finalReads ?? [],
    hasUnfinishedReads: finalReads === undefined,
    faults: run.faults,
    latenessMs: run.latenessMs,
    peerTraffic: cluster.peerTraffic,
    isStalled,
    scenario,
    clockSpeed: run.services.programs.clockSpeed,
  };
}

/** Runs the workload under the nemesis's faults, and returns whether the cluster stalled afterwards. */
async function runWorkload(nemesis: Nemesis): Promise<boolean> {
  const { run } = nemesis;
  run.clients.start();
  await nemesis.awaitService();
  if (run.firstSuccessMs === undefined) return false;
  await nemesis.runFaults();
  return !(await awaitRecovery(run, nemesis.recovery()));
}

/**
 * Keeps the workload running until a request has succeeded after the faults, and until there are enough responses for
 * a verdict. Returns false if none succeeded. Skipped if the program has already violated its guarantee.
 */
async function awaitRecovery(run: LiveRun, { limitMs, hasFailed, isFutile }: RecoveryLimits): Promise<boolean> {
  const { operations } = run.clients.log;
  if (run.isViolated) return true;
  const healedMs = Math.max(0, ...run.faults.map(({ toMs }) => toMs));
  const endMs = run.nowMs();
  const isResponding = (): boolean =>
    run.lastSuccessMs > Math.max(healedMs, Math.min(endMs, operations.at(-1)?.startMs ?? 0));
  await run.until(isResponding, hasFailed ? TIMEOUT_MIN_MS : limitMs);
  const hasRecovered = isResponding();
  const untilMs = run.plan.isNeverExtended === true ? 0 : endMs + limitMs;
  await run.until(() => hasEnoughOperations(run.snapshot()) || isFutile(), untilMs - run.nowMs());
  return hasRecovered;
}
