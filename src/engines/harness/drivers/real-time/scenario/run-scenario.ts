/**
 * Runs a scenario on a cluster that has started:
 *
 *     warm-up → steps → heal all faults → requests succeed again
 *
 * The runner then reads the final state, as after any workload.
 */

import { plural } from '../../../../../kernel/format.ts';
import { type ClientOperation, successes } from '../../../operation-log.ts';
import { FOLLOWER, LEADER, type Step } from '../../../scenario.ts';
import type { Stall, StepOutcome } from '../../../step-outcome.ts';
import type { ScenarioRecord } from '../../../test-record.ts';
import { ImpossibleStep } from '../../simulated/node-names.ts';
import { isPrecaution } from '../../simulated/step-runner.ts';
import { type LiveRun, STEP_MS } from '../live-run.ts';
import type { FindLeader, Nemesis, ScenarioSupport } from '../real-time-driver.ts';
import { ScenarioClock } from './clock.ts';
import { ScenarioFaults } from './faults.ts';
import { Interpreter } from './interpreter.ts';
import { type LiveScenario, type LiveStepRecord, requireProgress } from './live-scenario.ts';
import { ScenarioNames } from './names.ts';
import { isServed, ScenarioRequests } from './requests.ts';
import { WriteProbe } from './write-probe.ts';

const ELECTION_MIN_MS = 1_000;
/** A few round trips, as multiples of the latency. */
const ROUND_LATENCIES = 8;

type WarmUp = Pick<LiveScenario, 'run' | 'stage' | 'clock' | 'requests'>;

/** Rejects with `NodeNotReady` if a server exits before the first response. */
export async function runScenario(
  nemesis: Nemesis,
  support: ScenarioSupport,
  steps: readonly Step[],
): Promise<ScenarioRecord> {
  const { run } = nemesis;
  const stage = support.open(run);
  const clock = new ScenarioClock(run);
  const requests = new ScenarioRequests(run, stage, clock);
  const faults = new ScenarioFaults(run, stage);
  let scenario: LiveScenario | undefined;
  let probe: WriteProbe | undefined;
  let records: readonly LiveStepRecord[] = [];
  let healedMs = Infinity;
  let stall: Stall | undefined;
  let haltedBecause: string | undefined;
  try {
    scenario = await warmUp({ run, stage, clock, requests }, nemesis, faults, steps);
    if (run.plan.hasProbe === true) probe = new WriteProbe(scenario);
    await probe?.start();
    const interpreter = new Interpreter(scenario, support);
    records = interpreter.records;
    for (const step of steps) {
      await clock.sleep(0);
      await interpreter.run(step);
    }
    await awaitMatches(scenario, records);
    healedMs = run.nowMs();
    stall = await recover(scenario, probe);
  } catch (error) {
    if (!(error instanceof ImpossibleStep)) throw error;
    haltedBecause = error.message;
  } finally {
    requests.stop();
    probe?.stop();
    if (scenario !== undefined) cancelPending(scenario);
  }
  await faults.abandon();
  return {
    steps: records.map(completeRecord),
    operations: records
      .flatMap(({ operations, generated = [] }) => [...operations, ...generated])
      .concat(probe?.operations ?? []),
    stalls: [...records, { stall }].flatMap((each) => each.stall ?? []),
    messages: stage.messages?.samples ?? [],
    healedMs,
    haltedBecause,
  };
}

/** A step must not find a cluster that is still starting, so the steps begin when it serves and its leader is known. */
async function warmUp(
  parts: WarmUp,
  nemesis: Nemesis,
  faults: ScenarioFaults,
  steps: readonly Step[],
): Promise<LiveScenario> {
  const { run, stage, clock, requests } = parts;
  const hasProbe = run.source.probe !== undefined;
  if (hasProbe || (stage.mayBeStarting && run.firstSuccessMs === undefined)) await awaitService(parts, nemesis);
  const electionMs = Math.max(ELECTION_MIN_MS, run.nowMs() - run.createdMs);
  const probes: ClientOperation[] = [];
  // This also starts a client program for each server.
  if (hasProbe)
    for (const node of requests.receivers()) await requests.send(node, requests.probe, requests.responseMs, probes);
  const servingNodes = probes.filter(isServed).map(({ node }) => node);
  requests.calibrate();
  await clock.sleep(roundMs(run));
  const findLeader = await identifyLeader(parts, steps, servingNodes);
  const { replicasOf = () => [...run.plan.nodes.keys()] } = stage;
  const names = new ScenarioNames({
    run,
    clock,
    faults,
    findLeader,
    replicasOf,
    failoverMs: stage.timeouts.failoverMs,
  });
  const pending = { armedCrashes: new Set<() => void>(), scheduledRestarts: new Set<() => void>() };
  return { ...parts, ...pending, faults, names, electionMs, servingNodes };
}

/** Probes the nodes for as long as the driver waits for a first response. */
async function awaitService({ run, requests }: WarmUp, nemesis: Nemesis): Promise<void> {
  let isOver = false;
  const waiting = nemesis.awaitService().finally(() => {
    isOver = true;
  });
  waiting.catch(() => {});
  try {
    while (run.firstSuccessMs === undefined && !isOver)
      await requests.retry(requests.probe, requests.receivers(), () => isOver);
  } finally {
    // The driver knows why the cluster did not start.
    if (run.firstSuccessMs === undefined) await waiting;
  }
  if (run.firstSuccessMs === undefined) throw new ImpossibleStep('no request succeeded before the first step');
}

async function identifyLeader(
  { run, stage, requests }: WarmUp,
  steps: readonly Step[],
  servingNodes: readonly number[],
): Promise<FindLeader | string> {
  const isNamed = steps.some(namesLeader);
  if (!isNamed && !steps.some(defaultsToLeader)) return 'no step needs the leader';
  const identified = await stage.identifyLeader(isNamed);
  if (typeof identified !== 'string' || servingNodes.length !== 1 || run.plan.nodes.length === 1) return identified;
  // Only one node accepts writes, so a write identifies the leader.
  return async (candidates) => {
    for (const node of candidates) {
      if (isServed(await requests.send(node, requests.probe, requests.responseMs, []))) return node;
    }
    return undefined;
  };
}

function namesLeader({ do: action, node, nodes = [], groups = [], from, to }: Step): boolean {
  const names = [node, from, to, ...nodes, ...groups.flat()];
  return action === 'wait_for_leader' || names.includes(LEADER) || names.includes(FOLLOWER);
}

function defaultsToLeader({ do: action, node }: Step): boolean {
  return node === undefined && ['write', 'read', 'cas', 'request', 'pause'].includes(action);
}

/** Lets the messages in flight meet the rules. */
async function awaitMatches({ run, clock, requests }: LiveScenario, records: readonly StepOutcome[]): Promise<void> {
  await clock.sleep(roundMs(run));
  const mayMatch = ({ step }: StepOutcome): boolean => step.do !== 'release' && step.do !== 'wait_for_message';
  await clock.until(() => !records.filter(mayMatch).some(isUnmatched), requests.responseMs);
}

function isUnmatched({ step, effect }: StepOutcome): boolean {
  return effect?.affected === 0 && !isPrecaution(step);
}

/** Heals all faults, and returns the stall if the cluster does not serve again. */
async function recover(scenario: LiveScenario, probe: WriteProbe | undefined): Promise<Stall | undefined> {
  const { run, stage, clock, faults, requests } = scenario;
  const { recoveryMs: limitMs } = stage.timeouts;
  clock.activity = 'waiting for recovery';
  cancelPending(scenario);
  stage.messages?.rules.heal();
  await faults.endAll();
  stage.messages?.rules.release({});
  await probe?.finish(limitMs);
  await requests.finish(limitMs);
  const { source, clients } = run;
  // The final reads and the final script wait for the nodes themselves.
  if ((source.finalRead ?? source.sessions) !== undefined || run.firstSuccessMs === undefined) return undefined;
  const closing = source.closingRequests?.(clients.log.operations).map((request) => () => request) ?? [requests.probe];
  const expectation = { nodes: requests.receivers(), limitMs, condition: 'after all faults had healed' };
  for (const requestOf of closing) {
    const stall = await requireProgress(scenario, requestOf, expectation);
    if (stall !== undefined) return stall;
  }
  return undefined;
}

function cancelPending({ armedCrashes, scheduledRestarts }: LiveScenario): void {
  for (const cancel of [...armedCrashes, ...scheduledRestarts]) cancel();
}

function completeRecord({ fault, generated, ...record }: LiveStepRecord): StepOutcome {
  const isLoad = record.step.do === 'load' && generated !== undefined;
  return {
    ...record,
    ...(fault !== undefined && { effect: { affected: fault.record.messagesAffected } }),
    ...(isUnmatched(record) && { impossible: record.impossible ?? 'no message matched' }),
    ...(isLoad && { result: `${successes(generated).length} of ${plural(generated.length, 'request')} succeeded` }),
  };
}

function roundMs({ plan }: LiveRun): number {
  return STEP_MS + ROUND_LATENCIES * plan.latency.meanMs;
}
