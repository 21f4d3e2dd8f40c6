/** The state of a run in real time that the runner and the nemesis share: the clients, the faults so far, and waiting. */

import type { Prng } from '../../../../kernel/prng.ts';
import type { Programs } from '../../../../kernel/programs.ts';
import type { RunSnapshot } from '../../checks/coverage.ts';
import type { Cluster } from '../../cluster.ts';
import type { ChurnEnvironment } from '../../faults/leader-churn.ts';
import type { ClientOperation } from '../../operation-log.ts';
import { clientNodes } from '../../roles.ts';
import type { TestPlan } from '../../test-plan.ts';
import type { InjectedFault } from '../../test-record.ts';
import type { Request, RequestSource } from '../../workloads/request.ts';
import { Clients } from './clients.ts';

export interface RunnerServices {
  readonly programs: Programs;
  readonly signal: AbortSignal;
  readonly progress: (doneMs: number, totalMs: number, message: string) => void;
  /** Whether the history so far definitely violates the guarantee, so that the run can stop early. */
  readonly isViolated?: ((operations: readonly ClientOperation[]) => boolean) | undefined;
}

interface LiveRunOptions {
  readonly plan: TestPlan;
  readonly services: RunnerServices;
  readonly cluster: Cluster;
  readonly forServers: boolean;
  readonly rng: Prng;
  /** By default, the request timeout depends on the latency. */
  readonly requestTimeoutMs?: number | undefined;
  /** Whether the success of this operation marks its node as the probable leader. */
  readonly marksLeader: (operation: ClientOperation) => boolean;
  /** The length of the run is not known in advance, so its end is always estimated to be ahead. */
  readonly isOpenEnded: boolean;
}

export const STEP_MS = 50;
export const TIMEOUT_MIN_MS = 1_000;
/** The request timeout as a multiple of the mean latency. */
const TIMEOUT_LATENCIES = 20;
/** Minimum timeout of a final read. Some nodes fetch their state from a service one element at a time. */
const FINAL_READ_TIMEOUT_MS = 5_000;

export class LiveRun {
  readonly plan: TestPlan;
  readonly services: RunnerServices;
  readonly cluster: Cluster;
  readonly source: RequestSource;
  readonly rng: Prng;
  readonly clients: Clients;
  readonly faults: InjectedFault[] = [];
  readonly createdMs: number;
  readonly timeoutMs: number;
  /** An error of the workload. It ends the run early, as a violation does. */
  workloadError: { readonly error: unknown } | undefined;
  firstSuccessMs: number | undefined;
  lastSuccessMs = 0;
  latenessMs = 0;
  /** The history already violates the guarantee, so the run may end early. */
  isViolated = false;
  private readonly isOpenEnded: boolean;

  constructor({
    plan,
    services,
    cluster,
    forServers,
    rng,
    requestTimeoutMs,
    marksLeader,
    isOpenEnded,
  }: LiveRunOptions) {
    this.plan = plan;
    this.services = services;
    this.cluster = cluster;
    this.timeoutMs = requestTimeoutMs ?? Math.max(TIMEOUT_MIN_MS, TIMEOUT_LATENCIES * plan.latency.meanMs);
    const timing = { nowMs: () => this.nowMs(), timeoutMs: this.timeoutMs };
    this.source = plan.workload.create({ ...plan, ...timing, rng: rng.fork('requests'), forServers });
    this.rng = rng;
    this.isOpenEnded = isOpenEnded;
    this.createdMs = this.nowMs();
    this.clients = new Clients({
      cluster,
      source: this.source,
      clients: plan.clients,
      ratePerSecond: plan.ratePerSecond,
      programs: services.programs,
      nodes: clientNodes(plan),
      rng: rng.fork('clients'),
      timeoutMs: this.timeoutMs,
      onError: (error) => {
        this.workloadError ??= { error };
        this.isViolated = true;
      },
      onSuccess: (operation) => {
        this.lastSuccessMs = this.nowMs();
        this.firstSuccessMs ??= this.lastSuccessMs;
        if (marksLeader(operation)) cluster.lastAcknowledged = operation.respondedBy;
      },
    });
  }

  nowMs(): number {
    return this.services.programs.nowMs();
  }

  runningNodes(): number[] {
    return [...this.plan.nodes.keys()].filter((node) => this.cluster.isRunning(node));
  }

  /** Checks the history so far, which takes about 100 ms. */
  checkForViolation(): boolean {
    this.isViolated ||= this.services.isViolated?.(this.clients.log.operations) === true;
    return this.isViolated;
  }

  /** Sends a request after the workload, from a client that only this node has. */
  sendFinal(node: number, request: Request): Promise<ClientOperation> {
    return this.clients.send(this.plan.clients + node, node, request, Math.max(FINAL_READ_TIMEOUT_MS, this.timeoutMs));
  }

  snapshot(): RunSnapshot {
    const { plan, faults, clients, cluster } = this;
    return { plan, record: { faults, operations: clients.log.operations, peerTraffic: cluster.peerTraffic } };
  }

  churnEnvironment(untilMs: number): ChurnEnvironment {
    return {
      untilMs,
      nowMs: () => this.nowMs(),
      currentLeader: () => this.cluster.currentLeader(),
      lastSuccessMs: () => this.lastSuccessMs,
      pauseClients: (isPaused) => {
        this.clients.isPaused = isPaused;
      },
    };
  }

  /** Waits until `isReached`, the time limit or the cancellation, and reports `activity` as progress. */
  async until(isReached: () => boolean, limitMs: number | (() => number), activity?: string): Promise<void> {
    const { signal, progress } = this.services;
    const startMs = this.nowMs();
    for (;;) {
      const elapsedMs = this.nowMs() - startMs;
      const forMs = typeof limitMs === 'number' ? limitMs : limitMs();
      if (isReached() || elapsedMs >= forMs || signal.aborted) return;
      const counts = `${this.clients.log.operations.length} operations, ${this.faults.length} faults`;
      const doneMs = Math.round(this.isOpenEnded ? this.nowMs() - this.createdMs : elapsedMs);
      const totalMs = this.isOpenEnded ? doneMs + this.plan.durationMs : Math.round(forMs);
      progress(doneMs, totalMs, activity === undefined ? counts : `${counts}, ${activity}`);
      await this.sleep(Math.max(1, Math.min(STEP_MS, forMs - elapsedMs)));
    }
  }

  sleep(forMs: number): Promise<void> {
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
