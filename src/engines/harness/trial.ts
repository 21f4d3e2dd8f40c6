/**
 * One trial of a program: its nodes are started, clients work with them while faults strike, and all that was said and
 * done is written down. Judging it is somebody else's job.
 */

import { createPrng, type Prng } from '../../kernel/prng.ts';
import type { Programs } from '../../kernel/programs.ts';
import type { Value } from '../histories/history.ts';
import type { ClientHabit } from './client-habit.ts';
import { Clients, type TrialOperation } from './clients.ts';
import { type Cluster, NodeNotReady } from './cluster.ts';
import { hasEnoughOperations, hasServers, needsMoreTime, type Observed, tookEffect } from './coverage.ts';
import {
  aimAgain,
  canStrike,
  chooseTarget,
  durationOf,
  type FaultKind,
  fallbackPause,
  type PlannedFault,
  planFaults,
  type Strike,
  strikeLinks,
} from './faults.ts';
import { findUnsafeAnswers } from './findings/knowledge.ts';
import { NodeGroup } from './node-group.ts';
import { ServerGroup } from './server-group.ts';
import type { Stage } from './succession.ts';
import type { TrialPlan } from './test-plan.ts';
import type { StruckFault, TrialRecord } from './test-record.ts';
import { neighboursIn } from './topology.ts';
import { WORKLOADS } from './workloads/catalogue.ts';
import type { RequestSource } from './workloads/workload.ts';

export interface TrialServices {
  readonly programs: Programs;
  readonly signal: AbortSignal;
  readonly progress: (doneMs: number, totalMs: number, message: string) => void;
  /** Whether what clients were told so far breaks a promise for certain, whatever comes. Then the trial need not go on. */
  readonly isBroken?: ((operations: readonly TrialOperation[]) => boolean) | undefined;
}

/** Real clusters elect their first leader in this time; without any success, there is nothing to judge. */
const FIRST_SUCCESS_MAX_MS = 10_000;
/** Longer than several elections take, should votes be split. */
const RECOVERY_MAX_MS = 12_000;
/** Faults of one run are extended by this much in total, or by the duration of the run if that is longer. */
const EXTENSION_MAX_MS = 10_000;
/** However late the first success comes. */
const DURATION_MIN_MS = 4_000;
/** A fault has to last until the next leader has answered. */
const DURATION_MIN_ELECTIONS = 2;
const STEP_MS = 50;
const LATE_LOOK_EVERY_MS = 500;
/** How long nodes may take to show everything once the faults are over: some tell each other only every 5 seconds. */
const SETTLING_MAX_MS = 8_000;
const SETTLING_STEP_MS = 250;
/** Some nodes fetch all that they show from a service, one element after the other. */
const LAST_TIMEOUT_MS = 5_000;
const PAGING_STEP_MS = 10;
const TIMEOUT_MIN_MS = 1_000;
/** Of the mean latency: what an answer may take. */
const TIMEOUT_LATENCIES = 20;

export async function runTrial(plan: TrialPlan, services: TrialServices): Promise<TrialRecord> {
  const { programs } = services;
  const random = createPrng(plan.seed);
  const { command, nodes: names, latency } = plan;
  const surroundings = { programs, names, latency, random: random.fork('network') };
  const isFollowed = WORKLOADS[plan.workload].needsMajority;
  const cluster =
    'server' in command
      ? new ServerGroup({ ...surroundings, command })
      : new NodeGroup({ ...surroundings, command, isFollowed });
  try {
    return await new Trial(plan, services, cluster, random).run();
  } catch (error) {
    if (!(error instanceof NodeNotReady)) throw error;
    const { missteps, log } = cluster.journal;
    return {
      operations: [],
      faults: [],
      oddAnswers: [],
      lastAnswers: [],
      messages: 0,
      startMs: programs.nowMs(),
      missteps,
      log,
      peerTraffic: 0,
    };
  } finally {
    cluster.close();
  }
}

class Trial {
  private readonly faults: StruckFault[] = [];
  private readonly clients: Clients;
  private readonly source: RequestSource;
  private firstSuccessMs: number | undefined;
  private lastSuccessMs = 0;
  private latenessMs = 0;
  private clientHabit: Promise<ClientHabit | undefined> | undefined;
  private isBroken = false;
  private isStalled = false;
  /** The time by which faults have been extended. Later faults and the end of the run move by as much. */
  private extensionMs = 0;
  private extension: Promise<void> | undefined;
  private faultsUnderWay = 0;
  private faultsJudged = 0;
  private nextLookMs = Infinity;
  /** Ends what waits for its time, such as faults. */
  private readonly sleeping = new Set<() => void>();
  private readonly plan: TrialPlan;
  private readonly services: TrialServices;
  private readonly cluster: Cluster;
  private readonly random: Prng;

  constructor(plan: TrialPlan, services: TrialServices, cluster: Cluster, random: Prng) {
    this.plan = plan;
    this.services = services;
    this.cluster = cluster;
    this.random = random;
    const { clients, ratePerSecond, nodes, latency } = plan;
    this.source = WORKLOADS[plan.workload].create({ ...plan, random: random.fork('requests') });
    this.clients = new Clients({
      cluster,
      clients,
      ratePerSecond,
      source: this.source,
      programs: services.programs,
      nodes: nodes.length,
      random: random.fork('clients'),
      timeoutMs: Math.max(TIMEOUT_MIN_MS, TIMEOUT_LATENCIES * latency.meanMs),
      onSuccess: ({ f, answeredBy }) => {
        this.lastSuccessMs = services.programs.nowMs();
        this.firstSuccessMs ??= this.lastSuccessMs;
        if (f !== 'read') cluster.lastAcknowledged = answeredBy;
      },
    });
  }

  async run(): Promise<TrialRecord> {
    const { cluster, clients, services } = this;
    const startedMs = services.programs.nowMs();
    await cluster.start();
    if (WORKLOADS[this.plan.workload].hasTopology) await this.tellTopology();
    const startMs = services.programs.nowMs();
    clients.start();
    const isRunning = (): boolean => this.plan.nodes.some((_, node) => cluster.isRunning(node));
    await this.until(
      () => this.firstSuccessMs !== undefined || !isRunning(),
      () => FIRST_SUCCESS_MAX_MS,
    );
    if (this.firstSuccessMs !== undefined) {
      // Until then, nodes that were ready have elected a leader.
      const electionMs = cluster.isReadyOnceStarted ? this.firstSuccessMs - startMs : 0;
      await this.work(startedMs, electionMs);
      await this.recovery();
    }
    clients.stop();
    const { messages } = cluster;
    const lastAnswers = this.firstSuccessMs === undefined ? [] : await this.askForLast();
    const clientHabit = await this.clientHabit;
    const { missteps, log } = cluster.journal;
    const { operations, oddAnswers } = clients;
    const { faults, latenessMs } = this;
    return {
      operations,
      oddAnswers,
      missteps,
      log,
      messages,
      startMs,
      lastAnswers,
      clientHabit,
      faults,
      latenessMs,
      peerTraffic: cluster.peerTraffic,
      isStalled: this.isStalled,
      clockSpeed: services.programs.clockSpeed,
    };
  }

  private async tellTopology(): Promise<void> {
    const { nodes, clients, topology = 'grid' } = this.plan;
    const body = { type: 'topology', topology: neighboursIn(topology, nodes) };
    const request = { f: 'topology', input: null, body, outputOf: () => null };
    await Promise.all(nodes.map((_, node) => this.clients.ask(clients + node, node, request)));
    this.clients.operations.length = 0;
    this.firstSuccessMs = undefined;
  }

  /** The load, with faults that strike one after the other. */
  private async work(startedMs: number, electionMs: number): Promise<void> {
    const { endsWithinMs = Infinity, faults, nodes, expects } = this.plan;
    const workStartMs = this.services.programs.nowMs();
    this.nextLookMs = startedMs + endsWithinMs;
    const leftMs = this.nextLookMs - workStartMs;
    const durationMinMs = Math.max(DURATION_MIN_MS, DURATION_MIN_ELECTIONS * electionMs, this.plan.durationMinMs ?? 0);
    const durationMs = Math.min(this.plan.durationMs, Math.max(durationMinMs, leftMs));
    const planned = faults.some((fault) => typeof fault === 'string')
      ? planFaults(
          faults.filter(isKind).filter((kind) => canStrike(kind, nodes.length)),
          durationMs,
          expects.everyFault,
        )
      : faults.filter((fault): fault is PlannedFault => typeof fault !== 'string');
    const replayedMs = faults.some(isKind) ? 0 : durationOf(planned);
    const strikes = planned.map(async (fault) => {
      await this.sleepUntilDue(fault);
      if (!this.services.signal.aborted && !this.isBroken) await this.strike(fault);
    });
    // In the quiet time at the end.
    this.clientHabit = Promise.all(strikes).then(() =>
      this.services.signal.aborted ? undefined : this.cluster.habitOfClients?.(),
    );
    await this.until(
      () => this.looksBroken(),
      () => Math.max(durationMs, replayedMs) + this.extensionMs,
    );
    if (this.isBroken) for (const wake of this.sleeping) wake();
    await Promise.all(strikes);
    if (this.needsFallback()) await this.strike(fallbackPause(this.services.programs.nowMs() - workStartMs));
  }

  /** A fault is postponed by the extensions of earlier ones, and never begins during one. */
  private async sleepUntilDue({ afterMs }: PlannedFault): Promise<void> {
    let sleptMs = 0;
    while (sleptMs < afterMs + this.extensionMs) {
      const dueMs = afterMs + this.extensionMs;
      await this.sleepOrEnd(dueMs - sleptMs);
      sleptMs = dueMs;
      await this.extension;
    }
  }

  /** Default faults that all missed, because the nodes exchange no messages, would leave the run without any fault. */
  private needsFallback(): boolean {
    const { plan, faults, isBroken, services } = this;
    const hasMissed = faults.length > 0 && !faults.some(tookEffect);
    const isDefault = !plan.expects.everyFault && plan.faults.some(isKind);
    return hasMissed && isDefault && !hasServers(plan) && !isBroken && !services.signal.aborted;
  }

  /**
   * Looks once after each fault, and not during one: judging takes a tenth of a second, in which a fault would miss its
   * aim. Once the trial should be over, it looks again and again.
   */
  private looksBroken(): boolean {
    const { faults, faultsUnderWay, faultsJudged, clients, services } = this;
    const nowMs = services.programs.nowMs();
    const isLate = nowMs >= this.nextLookMs;
    if (!isLate && (faultsUnderWay > 0 || faults.length === faultsJudged)) return false;
    if (isLate) this.nextLookMs = nowMs + LATE_LOOK_EVERY_MS;
    this.faultsJudged = faults.length;
    this.isBroken = services.isBroken?.(clients.operations) === true;
    return this.isBroken;
  }

  /**
   * Keeps the clients working until the program has answered after the faults and the load, and until there are enough
   * answers for a verdict. A program that has already violated its guarantee is not waited for.
   */
  private async recovery(): Promise<void> {
    const { operations } = this.clients;
    if (this.isBroken || findUnsafeAnswers(this.plan, operations).length > 0) return;
    const healedMs = Math.max(0, ...this.faults.map(({ toMs }) => toMs));
    const endMs = this.services.programs.nowMs();
    const isAnswering = (): boolean =>
      this.lastSuccessMs > Math.max(healedMs, Math.min(endMs, operations.at(-1)?.startMs ?? 0));
    await this.until(isAnswering, () => RECOVERY_MAX_MS);
    this.isStalled = !isAnswering();
    const untilMs = Math.min(endMs + RECOVERY_MAX_MS, this.plan.deadlineMs ?? Infinity);
    const leftMs = untilMs - this.services.programs.nowMs();
    await this.until(
      () => hasEnoughOperations(this.observed()),
      () => leftMs,
    );
  }

  private async strike(fault: PlannedFault): Promise<void> {
    const { cluster, random, plan, services } = this;
    const at = cluster.leads() ?? random.nextInt(plan.nodes.length);
    const aim = {
      nodes: plan.nodes.length,
      at,
      before: this.faults.length,
      random: random.fork(`fault ${fault.afterMs}`),
    };
    const target =
      fault.target === undefined
        ? chooseTarget(fault.kind, aim)
        : WORKLOADS[plan.workload].needsMajority
          ? aimAgain(fault.target, at)
          : fault.target;
    const fromMs = services.programs.nowMs();
    const struck: StruckFault = {
      ...fault,
      afterMs: Math.round(fault.afterMs + this.extensionMs),
      target,
      fromMs,
      toMs: fromMs,
      messagesStruck: 0,
      acknowledgedBefore: cluster.lastAcknowledged,
      acknowledgedAfter: undefined,
    };
    this.faults.push(struck);
    this.faultsUnderWay += 1;
    const strike = strikeLinks(fault.kind, target, aim.random, this.stageUntil(fromMs + fault.forMs));
    const end = strike === undefined ? this.stopNodes(fault.kind, target.processes) : this.disturb(strike);
    await this.sleepOrEnd(fault.forMs);
    this.extension = this.extend(struck, strike);
    await this.extension;
    await end();
    struck.toMs = services.programs.nowMs();
    struck.acknowledgedAfter = cluster.lastAcknowledged;
    this.faultsUnderWay -= 1;
  }

  /** Keeps a fault active until it has exercised the program, within the run's allowance, and updates its record. */
  private async extend(fault: StruckFault, strike: Strike | undefined): Promise<void> {
    const { programs, signal } = this.services;
    const { durationMs, deadlineMs = Infinity } = this.plan;
    // The rest of the run moves too, and has to end before the deadline.
    const restMs = Math.max(0, durationMs + this.extensionMs - fault.afterMs - fault.forMs);
    for (;;) {
      fault.toMs = programs.nowMs();
      fault.messagesStruck = strike === undefined ? 0 : this.cluster.struckBy(strike.disturbance);
      const hasTime = this.extensionMs < Math.max(EXTENSION_MAX_MS, durationMs) && fault.toMs + restMs < deadlineMs;
      if (!hasTime || this.isBroken || signal.aborted || !needsMoreTime(fault, this.observed())) return;
      await this.sleep(STEP_MS);
      const addedMs = Math.round(programs.nowMs() - fault.toMs);
      fault.forMs += addedMs;
      this.extensionMs += addedMs;
    }
  }

  private observed(): Observed {
    const { plan, faults, clients, cluster } = this;
    return { plan, record: { faults, operations: clients.operations, peerTraffic: cluster.peerTraffic } };
  }

  private stageUntil(untilMs: number): Stage {
    return {
      untilMs,
      nowMs: () => this.services.programs.nowMs(),
      leads: () => this.cluster.leads(),
      lastSuccessMs: () => this.lastSuccessMs,
      quiet: (isQuiet) => {
        this.clients.isQuiet = isQuiet;
      },
    };
  }

  private disturb({ disturbance, change }: Strike): () => Promise<unknown> {
    const end = this.cluster.disturb(disturbance);
    let hasEnded = false;
    const goOn = (): void => {
      if (change !== undefined && !hasEnded) this.services.programs.after(change(), goOn);
    };
    goOn();
    return () => {
      hasEnded = true;
      this.clients.isQuiet = false;
      end();
      return Promise.resolve();
    };
  }

  /** Returns what lets them go on. */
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

  /** Asks each node until the answers show everything, or for as long as that may take. */
  private async askForLast(): Promise<readonly TrialOperation[]> {
    const { source, clients, cluster, plan, services } = this;
    const { last, isComplete, isPaged } = source;
    if (last === undefined) {
      await this.sleep(SETTLING_STEP_MS);
      return [];
    }
    const untilMs = services.programs.nowMs() + SETTLING_MAX_MS;
    for (;;) {
      const running = plan.nodes.flatMap((_, node) => (cluster.isRunning(node) ? [node] : []));
      const answers = await Promise.all(
        running.map((node) => clients.ask(plan.clients + node, node, last(node), LAST_TIMEOUT_MS)),
      );
      const outputs = answers.map(({ output = null }): Value => output);
      const isDone =
        answers.every(({ outcome }) => outcome === 'ok') && isComplete?.(outputs, clients.operations) !== false;
      if (isDone || services.programs.nowMs() >= untilMs || services.signal.aborted) return answers;
      await this.sleep(isPaged ? PAGING_STEP_MS : SETTLING_STEP_MS);
    }
  }

  /** Waits until `isReached`, at most so long, and reports how far the trial is. */
  private async until(isReached: () => boolean, limitMs: () => number): Promise<void> {
    const { programs, signal, progress } = this.services;
    const startMs = programs.nowMs();
    for (;;) {
      const passedMs = programs.nowMs() - startMs;
      const forMs = limitMs();
      if (isReached() || passedMs >= forMs || signal.aborted) return;
      const count = this.clients.operations.length;
      progress(Math.round(passedMs), forMs, `${count} operations, ${this.faults.length} faults`);
      await this.sleep(Math.max(1, Math.min(STEP_MS, forMs - passedMs)));
    }
  }

  /** Until the time has passed, or the trial ends early. */
  private sleepOrEnd(forMs: number): Promise<void> {
    if (this.isBroken) return Promise.resolve();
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

/** The cluster has noted that the node did not come back. */
function ignoreNotReady(error: unknown): void {
  if (!(error instanceof NodeNotReady)) throw error;
}
