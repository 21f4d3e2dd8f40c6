/** The nemesis for real Maelstrom nodes. Its faults follow a timetable, and last longer if they have not had an effect. */

import type { Value } from '../../../histories/history.ts';
import { tookEffect } from '../../checks/fault-effects.ts';
import { topologyBody } from '../../deployment.ts';
import { handlerOf } from '../../faults/fault-table.ts';
import type { FaultKind } from '../../faults/kinds.ts';
import { canInject } from '../../faults/kinds.ts';
import type { PlannedFault } from '../../faults/schedule.ts';
import { durationOf, fallbackPause, planFaults } from '../../faults/schedule.ts';
import type { ClientOperation } from '../../operation-log.ts';
import { clientNodes } from '../../roles.ts';
import type { InjectedFault } from '../../test-record.ts';
import { type LiveRun, STEP_MS } from '../real-time/live-run.ts';
import type { ActiveFault, Nemesis, RecoveryLimits } from '../real-time/real-time-driver.ts';
import { aimFault } from './aim-fault.ts';
import { NODE_FAULTS } from './fault-actions.ts';
import { nodeGroupOf } from './node-group.ts';
import { needsMoreTime } from './requirements.ts';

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
const OVERTIME_CHECK_INTERVAL_MS = 500;
/** Time for the nodes to converge after the faults heal. Some programs gossip only every 5 seconds. */
const CONVERGENCE_MAX_MS = 8_000;
const CONVERGENCE_POLL_MS = 250;
const PAGING_STEP_MS = 10;

export class NodeNemesis implements Nemesis {
  readonly run: LiveRun;
  /** The time by which faults have been extended. Later faults and the end of the run move by as much. */
  private extensionMs = 0;
  private extension: Promise<void> | undefined;
  private activeFaults = 0;
  private faultsChecked = 0;
  private nextCheckMs = Infinity;
  private readyMs = 0;
  /** Wake-up callbacks of pending sleeps, such as scheduled faults. */
  private readonly sleeping = new Set<() => void>();

  constructor(run: LiveRun) {
    this.run = run;
  }

  async start(): Promise<void> {
    await this.run.cluster.start();
    if (this.run.plan.workload.hasTopology) await this.sendTopology();
    this.readyMs = this.run.nowMs();
  }

  awaitService(): Promise<void> {
    const { run } = this;
    const isHopeless = (): boolean => run.isViolated || run.runningNodes().length === 0;
    return run.until(() => run.firstSuccessMs !== undefined || isHopeless(), FIRST_SUCCESS_MAX_MS);
  }

  async runFaults(): Promise<void> {
    // Nodes are ready at the start, so the time to the first success approximates one election.
    const electionMs = (this.run.firstSuccessMs ?? this.readyMs) - this.readyMs;
    const { endsWithinMs = Infinity, faults, nodes, expects } = this.run.plan;
    const workStartMs = this.run.nowMs();
    this.nextCheckMs = this.run.createdMs + endsWithinMs;
    const leftMs = this.nextCheckMs - workStartMs;
    const durationMinMs = Math.max(
      DURATION_MIN_MS,
      DURATION_MIN_ELECTIONS * electionMs,
      this.run.plan.durationMinMs ?? 0,
    );
    const durationMs = Math.min(this.run.plan.durationMs, Math.max(durationMinMs, leftMs));
    const planned = faults.some((fault) => typeof fault === 'string')
      ? planFaults(
          faults.filter(isKind).filter((kind) => canInject(kind, nodes.length)),
          durationMs,
          expects.everyFault,
        )
      : faults.filter((fault): fault is PlannedFault => typeof fault !== 'string');
    const replayedMs = faults.some(isKind) ? 0 : durationOf(planned);
    const injections = Promise.all(
      planned.map(async (fault) => {
        await this.sleepUntilDue(fault);
        if (!this.run.services.signal.aborted && !this.run.isViolated) await this.runFault(fault);
      }),
    );
    // A command that cannot be started is reported below, after the workload.
    injections.catch(() => {});
    await this.run.until(
      () => this.checkForViolation(),
      () => Math.max(durationMs, replayedMs) + this.extensionMs,
    );
    if (this.run.isViolated) for (const wake of this.sleeping) wake();
    await injections;
    if (this.needsFallback()) await this.runFault(fallbackPause(this.run.nowMs() - workStartMs));
  }

  recovery(): RecoveryLimits {
    return { limitMs: RECOVERY_MAX_MS, hasFailed: false, isFutile: () => false };
  }

  /** Repeats the final read on every node until the results are complete or the convergence timeout expires. */
  async readFinalState(): Promise<readonly ClientOperation[]> {
    const { run } = this;
    const { finalRead, isComplete, isPaged } = run.source;
    if (finalRead === undefined) {
      await run.sleep(CONVERGENCE_POLL_MS);
      return [];
    }
    const untilMs = run.nowMs() + CONVERGENCE_MAX_MS;
    for (;;) {
      const reads = await Promise.all(this.servingNodes().map((node) => run.sendFinal(node, finalRead(node))));
      const outputs = reads.map(({ output = null }): Value => output);
      const isDone =
        reads.every(({ outcome }) => outcome === 'ok') && isComplete?.(outputs, run.clients.log.operations) !== false;
      if (isDone || run.nowMs() >= untilMs || run.services.signal.aborted) return reads;
      await run.sleep(isPaged ? PAGING_STEP_MS : CONVERGENCE_POLL_MS);
    }
  }

  finish(): ReturnType<Nemesis['finish']> {
    return Promise.resolve({ talkers: nodeGroupOf(this.run).talkers });
  }

  private servingNodes(): number[] {
    return clientNodes(this.run.plan).filter((node) => this.run.cluster.isRunning(node));
  }

  private async sendTopology(): Promise<void> {
    const { plan } = this.run;
    const body = topologyBody(plan);
    const request = { f: 'topology', input: null, body, outputOf: () => null };
    await Promise.all(this.servingNodes().map((node) => this.run.clients.send(plan.clients + node, node, request)));
    this.run.clients.log.operations.length = 0;
    this.run.firstSuccessMs = undefined;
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
    const { plan, faults, isViolated, services } = this.run;
    const hasMissed = faults.length > 0 && !faults.some(tookEffect);
    const isDefault = !plan.expects.everyFault && plan.faults.some(isKind);
    return hasMissed && isDefault && !isViolated && !services.signal.aborted;
  }

  /**
   * Checks the history once after each fault, but not during a fault: a check takes about 100 ms, which would disturb
   * the fault's timing. After the run's target end time, it checks periodically.
   */
  private checkForViolation(): boolean {
    const { run, activeFaults, faultsChecked } = this;
    const { faults } = run;
    if (run.isViolated) return true;
    const nowMs = run.nowMs();
    const isLate = nowMs >= this.nextCheckMs;
    if (!isLate && (activeFaults > 0 || faults.length === faultsChecked)) return false;
    if (isLate) this.nextCheckMs = nowMs + OVERTIME_CHECK_INTERVAL_MS;
    this.faultsChecked = faults.length;
    return run.checkForViolation();
  }

  private async runFault(fault: PlannedFault): Promise<void> {
    const { cluster, services } = this.run;
    const { target, rng } = aimFault(fault, this.run);
    if (target === undefined) return;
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
    this.run.faults.push(injected);
    this.activeFaults += 1;
    const environment = { run: this.run, rng, untilMs: fromMs + fault.forMs };
    const active = handlerOf(NODE_FAULTS, fault.kind)(target, environment);
    await this.sleepOrEnd(fault.forMs);
    const ending = this.extend(injected, active).then(() => this.end(injected, active));
    // The other faults only wait for this one, whose caller reports an error.
    this.extension = ending.catch(() => {});
    await ending;
    injected.toMs = services.programs.nowMs();
    injected.acknowledgedAfter = cluster.lastAcknowledged;
    this.activeFaults -= 1;
  }

  /** A shutdown and a start take unknown time. Later faults move by as much, so that an upgrade rolls one node at a time. */
  private async end({ kind }: InjectedFault, active: ActiveFault): Promise<void> {
    const fromMs = this.run.nowMs();
    await active.end();
    if (kind === 'stop' || kind === 'start' || kind === 'upgrade')
      this.extensionMs += Math.round(this.run.nowMs() - fromMs);
  }

  /** Keeps a fault active until it has exercised the program, up to the extension limit, and updates its record. */
  private async extend(fault: InjectedFault, active: ActiveFault): Promise<void> {
    const { programs, signal } = this.run.services;
    const { durationMs, isNeverExtended = false } = this.run.plan;
    for (;;) {
      fault.toMs = programs.nowMs();
      fault.messagesAffected = active.affected?.() ?? 0;
      const hasTime = this.extensionMs < Math.max(EXTENSION_MAX_MS, durationMs) && !isNeverExtended;
      if (!hasTime || this.run.isViolated || signal.aborted || !needsMoreTime(fault, this.run.snapshot())) return;
      await this.run.sleep(STEP_MS);
      const addedMs = Math.round(programs.nowMs() - fault.toMs);
      fault.forMs += addedMs;
      this.extensionMs += addedMs;
    }
  }

  /** Sleeps for the given time, or until the run ends early. */
  private sleepOrEnd(forMs: number): Promise<void> {
    if (this.run.isViolated) return Promise.resolve();
    return new Promise((resolve) => {
      const wake = (): void => {
        cancel();
        this.sleeping.delete(wake);
        resolve();
      };
      const cancel = this.run.services.programs.after(forMs, wake);
      this.sleeping.add(wake);
    });
  }
}

function isKind(fault: FaultKind | PlannedFault): fault is FaultKind {
  return typeof fault === 'string';
}
