/**
 * One test run: starts the nodes, runs the workload while the nemesis injects faults, and records the history. The
 * caller checks the record.
 */

import { createPrng, type Prng } from '../../../../kernel/prng.ts';
import type { Programs } from '../../../../kernel/programs.ts';
import type { Value } from '../../../histories/history.ts';
import { hasEnoughOperations, needsMoreTime, type RunSnapshot, tookEffect } from '../../checks/coverage.ts';
import { findMinorityResponses } from '../../checks/minority-responses.ts';
import type { ClientBug } from '../../client-probe.ts';
import { type Cluster, NodeNotReady } from '../../cluster.ts';
import type { ChurnEnvironment } from '../../faults/leader-churn.ts';
import {
  canInject,
  chooseTarget,
  createInjection,
  durationOf,
  type FaultKind,
  fallbackPause,
  type Injection,
  type PlannedFault,
  planFaults,
  retarget,
} from '../../faults/schedule.ts';
import type { ClientOperation } from '../../operation-log.ts';
import type { TestPlan } from '../../test-plan.ts';
import type { InjectedFault, TestRecord } from '../../test-record.ts';
import { neighborsIn } from '../../topology.ts';
import { WORKLOADS } from '../../workloads/catalog.ts';
import { readFinalState } from '../../workloads/final-state.ts';
import type { RequestSource } from '../../workloads/workload.ts';
import { NodeGroup } from '../nodes/node-group.ts';
import { prepareDiskFaults } from '../servers/disk-faults.ts';
import { ServerNemesis } from '../servers/nemesis.ts';
import { ServerGroup } from '../servers/server-group.ts';
import { Clients } from './clients.ts';

export interface RunnerServices {
  readonly programs: Programs;
  readonly signal: AbortSignal;
  readonly progress: (doneMs: number, totalMs: number, message: string) => void;
  /** Whether the history so far definitely violates the guarantee, so that the run can stop early. */
  readonly isViolated?: ((operations: readonly ClientOperation[]) => boolean) | undefined;
}

/** Real clusters elect their first leader within this time. Without any success, there is nothing to check. */
const FIRST_SUCCESS_MAX_MS = 10_000;
/** Long enough for several elections with split votes. */
const RECOVERY_MAX_MS = 12_000;
/** Faults of one run are extended by this much in total, or by the duration of the run if that is longer. */
const EXTENSION_MAX_MS = 10_000;
/** Minimum duration of the workload, even if the first success is late. */
const DURATION_MIN_MS = 4_000;
/** A fault must last until the next leader has responded. */
const DURATION_MIN_ELECTIONS = 2;
const STEP_MS = 50;
const OVERTIME_CHECK_INTERVAL_MS = 500;
/** Time for the nodes to converge after the faults heal. Some programs gossip only every 5 seconds. */
const CONVERGENCE_MAX_MS = 8_000;
const CONVERGENCE_POLL_MS = 250;
/** Timeout of a final read. Some nodes fetch their state from a service one element at a time. */
const FINAL_READ_TIMEOUT_MS = 5_000;
const PAGING_STEP_MS = 10;
const TIMEOUT_MIN_MS = 1_000;
/** The request timeout as a multiple of the mean latency. */
const TIMEOUT_LATENCIES = 20;

export async function runTest(plan: TestPlan, services: RunnerServices): Promise<TestRecord> {
  const { programs, signal } = services;
  const rng = createPrng(plan.seed);
  const { command, nodes: names, latency } = plan;
  const environment = { programs, names, latency, rng: rng.fork('network') };
  const { needsMajority: isTraced, keepsReadersStale } = WORKLOADS[plan.workload];
  const cluster =
    'server' in command
      ? new ServerGroup({
          ...environment,
          command,
          signal,
          onStep: (step) => services.progress(0, plan.durationMs, step),
        })
      : new NodeGroup({ ...environment, command, isTraced, keepsReadersStale });
  const runner = new TestRunner(plan, services, cluster, rng);
  try {
    if (cluster instanceof ServerGroup) await prepareDiskFaults(plan, cluster, programs);
    return await runner.run();
  } catch (error) {
    if (!(error instanceof NodeNotReady)) throw error;
    const { nodeErrors, log } = cluster.journal;
    return {
      operations: [],
      faults: [],
      invalidResponses: [],
      finalReads: [],
      messages: 0,
      startMs: programs.nowMs(),
      nodeErrors,
      log,
      peerTraffic: 0,
      servers: cluster instanceof ServerGroup ? { network: cluster.networkChoice, leaders: [] } : undefined,
    };
  } finally {
    runner.clients.stop();
    cluster.close();
  }
}

class TestRunner {
  private readonly faults: InjectedFault[] = [];
  readonly clients: Clients;
  private readonly source: RequestSource;
  private firstSuccessMs: number | undefined;
  private lastSuccessMs = 0;
  private latenessMs = 0;
  private clientBug: Promise<ClientBug | undefined> | undefined;
  private isViolated = false;
  private isStalled = false;
  /** The time by which faults have been extended. Later faults and the end of the run move by as much. */
  private extensionMs = 0;
  private extension: Promise<void> | undefined;
  private activeFaults = 0;
  private faultsChecked = 0;
  private nextCheckMs = Infinity;
  /** Wake-up callbacks of pending sleeps, such as scheduled faults. */
  private readonly sleeping = new Set<() => void>();
  private readonly plan: TestPlan;
  private readonly services: RunnerServices;
  private readonly cluster: Cluster;
  private readonly rng: Prng;
  private readonly createdMs: number;
  /** Absent for Maelstrom nodes, whose faults follow a timetable. */
  private readonly nemesis: ServerNemesis | undefined;

  constructor(plan: TestPlan, services: RunnerServices, cluster: Cluster, rng: Prng) {
    this.plan = plan;
    this.services = services;
    this.cluster = cluster;
    this.rng = rng;
    this.createdMs = services.programs.nowMs();
    const { clients, ratePerSecond, nodes, latency } = plan;
    const group = cluster instanceof ServerGroup ? cluster : undefined;
    this.nemesis = group && this.createNemesis(group);
    this.source = WORKLOADS[plan.workload].create({
      ...plan,
      rng: rng.fork('requests'),
      forServers: group !== undefined,
    });
    this.clients = new Clients({
      cluster,
      clients,
      ratePerSecond,
      source: this.source,
      programs: services.programs,
      nodes: nodes.length,
      rng: rng.fork('clients'),
      timeoutMs: group?.plan.timeouts.requestMs ?? Math.max(TIMEOUT_MIN_MS, TIMEOUT_LATENCIES * latency.meanMs),
      onSuccess: (operation) => {
        this.lastSuccessMs = services.programs.nowMs();
        this.firstSuccessMs ??= this.lastSuccessMs;
        const isWrite = group === undefined ? operation.f !== 'read' : WORKLOADS[plan.workload].isWrite?.(operation);
        if (isWrite === true) cluster.lastAcknowledged = operation.respondedBy;
      },
    });
  }

  private createNemesis(group: ServerGroup): ServerNemesis {
    const { plan, rng, faults, services } = this;
    return new ServerNemesis({
      ...services,
      plan,
      group,
      rng,
      faults,
      snapshot: () => this.snapshot(),
      checkForViolation: () => {
        this.isViolated ||= services.isViolated?.(this.clients.log.operations) === true;
        return this.isViolated;
      },
      until: (isReached, limitMs, activity) => this.until(isReached, () => limitMs, activity),
      churn: (untilMs) => this.churnEnvironment(untilMs),
    });
  }

  async run(): Promise<TestRecord> {
    const { cluster, clients, services, nemesis } = this;
    const startedMs = services.programs.nowMs();
    await cluster.start();
    if (WORKLOADS[this.plan.workload].hasTopology) await this.sendTopology();
    const startMs = services.programs.nowMs();
    clients.start();
    const isRunning = (): boolean => this.plan.nodes.some((_, node) => cluster.isRunning(node));
    await (nemesis?.awaitService() ??
      this.until(
        () => this.firstSuccessMs !== undefined || !isRunning(),
        () => FIRST_SUCCESS_MAX_MS,
      ));
    if (this.firstSuccessMs !== undefined) {
      // Nodes are ready at the start, so the time to the first success approximates one election.
      if (nemesis === undefined) await this.runWorkload(startedMs, this.firstSuccessMs - startMs);
      else await this.runServerWorkload(nemesis);
      await this.awaitRecovery();
    }
    clients.stop();
    const { messages } = cluster;
    const finalReads =
      this.firstSuccessMs === undefined || this.plan.skipsFinalReads === true ? [] : await this.runFinalReads();
    const clientBug = await this.clientBug;
    const { nodeErrors, log } = cluster.journal;
    const { operations, invalidResponses } = clients.log;
    const { faults, latenessMs } = this;
    return {
      operations,
      invalidResponses,
      nodeErrors,
      log,
      messages,
      startMs,
      finalReads: finalReads ?? [],
      hasUnfinishedReads: finalReads === undefined,
      clientBug,
      faults,
      latenessMs,
      peerTraffic: cluster.peerTraffic,
      isStalled: this.isStalled,
      servers: nemesis?.record,
      clockSpeed: services.programs.clockSpeed,
    };
  }

  private async sendTopology(): Promise<void> {
    const { nodes, clients, topology = 'grid' } = this.plan;
    const body = { type: 'topology', topology: neighborsIn(topology, nodes) };
    const request = { f: 'topology', input: null, body, outputOf: () => null };
    await Promise.all(nodes.map((_, node) => this.clients.send(clients + node, node, request)));
    this.clients.log.operations.length = 0;
    this.firstSuccessMs = undefined;
  }

  /** Runs the workload while the nemesis injects the scheduled faults in sequence. */
  private async runWorkload(startedMs: number, electionMs: number): Promise<void> {
    const { endsWithinMs = Infinity, faults, nodes, expects } = this.plan;
    const workStartMs = this.services.programs.nowMs();
    this.nextCheckMs = startedMs + endsWithinMs;
    const leftMs = this.nextCheckMs - workStartMs;
    const durationMinMs = Math.max(DURATION_MIN_MS, DURATION_MIN_ELECTIONS * electionMs, this.plan.durationMinMs ?? 0);
    const durationMs = Math.min(this.plan.durationMs, Math.max(durationMinMs, leftMs));
    const planned = faults.some((fault) => typeof fault === 'string')
      ? planFaults(
          faults.filter(isKind).filter((kind) => canInject(kind, nodes.length)),
          durationMs,
          expects.everyFault,
        )
      : faults.filter((fault): fault is PlannedFault => typeof fault !== 'string');
    const replayedMs = faults.some(isKind) ? 0 : durationOf(planned);
    const injections = planned.map(async (fault) => {
      await this.sleepUntilDue(fault);
      if (!this.services.signal.aborted && !this.isViolated) await this.runFault(fault);
    });
    await this.until(
      () => this.checkForViolation(),
      () => Math.max(durationMs, replayedMs) + this.extensionMs,
    );
    if (this.isViolated) for (const wake of this.sleeping) wake();
    await Promise.all(injections);
    if (this.needsFallback()) await this.runFault(fallbackPause(this.services.programs.nowMs() - workStartMs));
  }

  /** The workload lasts until every fault has run, and at least for the duration of the plan. */
  private async runServerWorkload(nemesis: ServerNemesis): Promise<void> {
    const { plan, services, cluster } = this;
    const endMs = services.programs.nowMs() + plan.durationMs;
    await nemesis.injectFaults();
    // The probe uses registers, in the quiet period after the last fault.
    if (!services.signal.aborted && plan.workload === 'lin-kv') this.clientBug = cluster.detectClientBug?.();
    const leftMs = Math.min(endMs - services.programs.nowMs(), nemesis.timeLeftMs());
    await this.until(
      () => this.isViolated,
      () => leftMs,
    );
  }

  /** A fault is postponed by the extensions of earlier faults, and never begins during an extension. */
  private async sleepUntilDue({ afterMs }: PlannedFault): Promise<void> {
    let sleptMs = 0;
    while (sleptMs < afterMs + this.extensionMs) {
      const dueMs = afterMs + this.extensionMs;
      await this.sleepOrEnd(dueMs - sleptMs);
      sleptMs = dueMs;
      await this.extension;
    }
  }

  /** If the nodes exchange no messages, no default fault takes effect and the run would have no fault at all. */
  private needsFallback(): boolean {
    const { plan, faults, isViolated, services } = this;
    const hasMissed = faults.length > 0 && !faults.some(tookEffect);
    const isDefault = !plan.expects.everyFault && plan.faults.some(isKind);
    return hasMissed && isDefault && !isViolated && !services.signal.aborted;
  }

  /**
   * Checks the history once after each fault, but not during a fault: a check takes about 100 ms, which would disturb
   * the fault's timing. After the run's target end time, it checks periodically.
   */
  private checkForViolation(): boolean {
    const { faults, activeFaults, faultsChecked, clients, services } = this;
    const nowMs = services.programs.nowMs();
    const isLate = nowMs >= this.nextCheckMs;
    if (!isLate && (activeFaults > 0 || faults.length === faultsChecked)) return false;
    if (isLate) this.nextCheckMs = nowMs + OVERTIME_CHECK_INTERVAL_MS;
    this.faultsChecked = faults.length;
    this.isViolated = services.isViolated?.(clients.log.operations) === true;
    return this.isViolated;
  }

  /**
   * Keeps the workload running until a request has succeeded after the faults, and until there are enough responses for
   * a verdict. Skipped if the program has already violated its guarantee.
   */
  private async awaitRecovery(): Promise<void> {
    const { operations } = this.clients.log;
    if (this.isViolated || findMinorityResponses(this.plan, operations).length > 0) return;
    const healedMs = Math.max(0, ...this.faults.map(({ toMs }) => toMs));
    const endMs = this.services.programs.nowMs();
    const isResponding = (): boolean =>
      this.lastSuccessMs > Math.max(healedMs, Math.min(endMs, operations.at(-1)?.startMs ?? 0));
    // The nemesis for servers may already have waited in vain.
    const limitMs = this.nemesis?.recoveryLimitMs() ?? RECOVERY_MAX_MS;
    await this.until(isResponding, () => (this.nemesis?.record.failure === undefined ? limitMs : TIMEOUT_MIN_MS));
    this.isStalled = !isResponding();
    const untilMs = Math.min(endMs + limitMs, this.plan.deadlineMs ?? Infinity);
    const leftMs = untilMs - this.services.programs.nowMs();
    await this.until(
      () => hasEnoughOperations(this.snapshot()) || this.nemesis?.isFutile() === true,
      () => leftMs,
    );
  }

  private async runFault(fault: PlannedFault): Promise<void> {
    const { cluster, rng, plan, services } = this;
    const at = cluster.currentLeader() ?? rng.nextInt(plan.nodes.length);
    const targeting = {
      nodes: plan.nodes.length,
      at,
      before: this.faults.length,
      rng: rng.fork(`fault ${fault.afterMs}`),
    };
    const target =
      fault.target === undefined
        ? chooseTarget(fault.kind, targeting)
        : WORKLOADS[plan.workload].needsMajority
          ? retarget(fault.target, at)
          : fault.target;
    const fromMs = services.programs.nowMs();
    const injected: InjectedFault = {
      ...fault,
      afterMs: Math.round(fault.afterMs + this.extensionMs),
      target,
      fromMs,
      toMs: fromMs,
      messagesAffected: 0,
      acknowledgedBefore: cluster.lastAcknowledged,
      acknowledgedAfter: undefined,
    };
    this.faults.push(injected);
    this.activeFaults += 1;
    const injection = createInjection(fault.kind, target, targeting.rng, this.churnEnvironment(fromMs + fault.forMs));
    const end = injection === undefined ? this.stopNodes(fault.kind, target.processes) : this.inject(injection);
    await this.sleepOrEnd(fault.forMs);
    this.extension = this.extend(injected, injection);
    await this.extension;
    await end();
    injected.toMs = services.programs.nowMs();
    injected.acknowledgedAfter = cluster.lastAcknowledged;
    this.activeFaults -= 1;
  }

  /** Keeps a fault active until it has exercised the program, up to the extension limit, and updates its record. */
  private async extend(fault: InjectedFault, injection: Injection | undefined): Promise<void> {
    const { programs, signal } = this.services;
    const { durationMs, deadlineMs = Infinity } = this.plan;
    // The rest of the run is postponed too, and must end before the deadline.
    const restMs = Math.max(0, durationMs + this.extensionMs - fault.afterMs - fault.forMs);
    for (;;) {
      fault.toMs = programs.nowMs();
      fault.messagesAffected = injection === undefined ? 0 : this.cluster.affectedBy(injection.networkFault);
      const hasTime = this.extensionMs < Math.max(EXTENSION_MAX_MS, durationMs) && fault.toMs + restMs < deadlineMs;
      if (!hasTime || this.isViolated || signal.aborted || !needsMoreTime(fault, this.snapshot())) return;
      await this.sleep(STEP_MS);
      const addedMs = Math.round(programs.nowMs() - fault.toMs);
      fault.forMs += addedMs;
      this.extensionMs += addedMs;
    }
  }

  private snapshot(): RunSnapshot {
    const { plan, faults, clients, cluster } = this;
    return { plan, record: { faults, operations: clients.log.operations, peerTraffic: cluster.peerTraffic } };
  }

  private churnEnvironment(untilMs: number): ChurnEnvironment {
    return {
      untilMs,
      nowMs: () => this.services.programs.nowMs(),
      currentLeader: () => this.cluster.currentLeader(),
      lastSuccessMs: () => this.lastSuccessMs,
      pauseClients: (isPaused) => {
        this.clients.isPaused = isPaused;
      },
    };
  }

  private inject({ networkFault, change }: Injection): () => Promise<unknown> {
    const end = this.cluster.inject(networkFault);
    let hasEnded = false;
    const advance = (): void => {
      if (change !== undefined && !hasEnded) this.services.programs.after(change(), advance);
    };
    advance();
    return () => {
      hasEnded = true;
      this.clients.isPaused = false;
      end();
      return Promise.resolve();
    };
  }

  /** Pauses or kills the nodes, and returns a function that resumes or restarts them. */
  private stopNodes(kind: FaultKind, nodes: readonly number[]): () => Promise<unknown> {
    const { cluster } = this;
    for (const node of nodes) {
      if (kind === 'pause') cluster.pause(node);
      else cluster.kill(node);
    }
    return async () => {
      if (kind === 'pause') for (const node of nodes) cluster.resume(node);
      else await Promise.all(nodes.map((node) => cluster.startNode(node).catch(ignoreNotReady)));
    };
  }

  /** Repeats the final read on every node until the results are complete or the convergence timeout expires. */
  private async runFinalReads(): Promise<readonly ClientOperation[] | undefined> {
    const { source, clients, cluster, plan, services } = this;
    if (this.nemesis !== undefined && !this.isViolated) {
      return readFinalState({
        workload: WORKLOADS[plan.workload],
        requests: source.readAll?.(clients.log.operations) ?? [],
        operations: clients.log.operations,
        nodes: plan.nodes.flatMap((_, node) => (cluster.isRunning(node) ? [node] : [])),
        send: (node, request) => clients.send(plan.clients + node, node, request, FINAL_READ_TIMEOUT_MS),
        nowMs: () => services.programs.nowMs(),
        sleep: (forMs) =>
          this.until(
            () => false,
            () => forMs,
            'reading the final state',
          ),
        signal: services.signal,
        timeLeftMs: this.nemesis.timeLeftMs(),
      });
    }
    const { finalRead, isComplete, isPaged } = source;
    if (finalRead === undefined) {
      await this.sleep(CONVERGENCE_POLL_MS);
      return [];
    }
    const untilMs = services.programs.nowMs() + CONVERGENCE_MAX_MS;
    for (;;) {
      const running = plan.nodes.flatMap((_, node) => (cluster.isRunning(node) ? [node] : []));
      const reads = await Promise.all(
        running.map((node) => clients.send(plan.clients + node, node, finalRead(node), FINAL_READ_TIMEOUT_MS)),
      );
      const outputs = reads.map(({ output = null }): Value => output);
      const isDone =
        reads.every(({ outcome }) => outcome === 'ok') && isComplete?.(outputs, clients.log.operations) !== false;
      if (isDone || services.programs.nowMs() >= untilMs || services.signal.aborted) return reads;
      await this.sleep(isPaged ? PAGING_STEP_MS : CONVERGENCE_POLL_MS);
    }
  }

  /** Waits until `isReached` or the time limit, and reports progress. */
  private async until(isReached: () => boolean, limitMs: () => number, activity?: string): Promise<void> {
    const { programs, signal, progress } = this.services;
    const startMs = programs.nowMs();
    for (;;) {
      const elapsedMs = programs.nowMs() - startMs;
      const forMs = limitMs();
      if (isReached() || elapsedMs >= forMs || signal.aborted) return;
      const count = this.clients.log.operations.length;
      const counts = `${count} operations, ${this.faults.length} faults`;
      if (this.nemesis === undefined) progress(Math.round(elapsedMs), Math.round(forMs), counts);
      else this.reportServerProgress(activity === undefined ? counts : `${counts}, ${activity}`);
      await this.sleep(Math.max(1, Math.min(STEP_MS, forMs - elapsedMs)));
    }
  }

  /** The length of a run of servers is not known in advance, so its end is always estimated to be ahead. */
  private reportServerProgress(message: string): void {
    const doneMs = Math.round(this.services.programs.nowMs() - this.createdMs);
    this.services.progress(doneMs, doneMs + this.plan.durationMs, message);
  }

  /** Sleeps for the given time, or until the run ends early. */
  private sleepOrEnd(forMs: number): Promise<void> {
    if (this.isViolated) return Promise.resolve();
    return new Promise((resolve) => {
      const wake = (): void => {
        cancel();
        this.sleeping.delete(wake);
        resolve();
      };
      const cancel = this.services.programs.after(forMs, wake);
      this.sleeping.add(wake);
    });
  }

  private sleep(forMs: number): Promise<void> {
    const { programs } = this.services;
    const dueMs = programs.nowMs() + forMs;
    return new Promise((resolve) => {
      programs.after(forMs, () => {
        this.latenessMs = Math.max(this.latenessMs, programs.nowMs() - dueMs);
        resolve();
      });
    });
  }
}

function isKind(fault: FaultKind | PlannedFault): fault is FaultKind {
  return typeof fault === 'string';
}

/** The cluster's journal has already recorded that the node failed to restart. */
function ignoreNotReady(error: unknown): void {
  if (!(error instanceof NodeNotReady)) throw error;
}
