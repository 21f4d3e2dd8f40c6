/**
 * The nemesis for real servers. Their elections take from milliseconds to half a minute, so it waits for events:
 *
 *     ready → fault → another server takes over → heal → recovered → next fault
 *
 * Each wait has a timeout in `ServerPlan.timeouts`. Every fault of the schedule runs at least once.
 */
import type { Prng } from '../../../../kernel/prng.ts';
import type { Programs } from '../../../../kernel/programs.ts';
import {
  hasAcknowledgedWrite,
  hasTakeover,
  needsMoreTime,
  possibleSuccessors,
  type RunSnapshot,
  successes,
  tookEffect,
  writeRequests,
} from '../../checks/coverage.ts';
import { describeFault } from '../../faults/describe-fault.ts';
import type { ChurnEnvironment } from '../../faults/leader-churn.ts';
import { DURATION_MS, QUIET_AFTER_MS, QUIET_BEFORE_MS } from '../../faults/schedule.ts';
import type { TestPlan } from '../../test-plan.ts';
import type { InjectedFault, ServerRecord } from '../../test-record.ts';
import { isDamage, limitToMinority } from './disk-faults.ts';
import { type ActiveFault, startFault } from './fault-actions.ts';
import { scheduleOf, targetOf, unaffectedNodes } from './fault-targets.ts';
import type { ServerGroup } from './server-group.ts';
import type { FaultStep } from './server-plan.ts';

/** The nemesis's view of the test run. */
export interface NemesisEnvironment {
  readonly plan: TestPlan;
  readonly group: ServerGroup;
  readonly programs: Programs;
  readonly signal: AbortSignal;
  readonly rng: Prng;
  /** The run's list of faults, to which the nemesis appends. */
  readonly faults: InjectedFault[];
  readonly snapshot: () => RunSnapshot;
  /** Checks the history so far, which takes about 100 ms. */
  readonly checkForViolation: () => boolean;
  /** Waits until `isReached`, the time limit or the cancellation, and reports `activity` as progress. */
  readonly until: (isReached: () => boolean, limitMs: number, activity: string) => Promise<void>;
  readonly churn: (untilMs: number) => ChurnEnvironment;
}

/** If reads succeed, or the clients only crash, a longer wait rarely changes anything. */
const FIRST_WRITE_MAX_MS = 10_000;
/** A server that refuses requests for this long may be a follower that always does. */
const FOLLOWER_WAIT_MS = 2_000;
/** Servers that have sent nothing over a blocked link for this long do not use it. */
const TRAFFIC_MAX_MS = 10_000;
const VIOLATION_CHECK_INTERVAL_MS = 2_000;
const POLL_INTERVAL_MS = 250;
const LEADER_WAIT_MAX_MS = 5_000;
/** The time before the caller's deadline that is reserved for the final reads and the checks. */
const RESERVED_MS = 4_000;
/** A fault ends this much earlier still, so that the servers can recover. */
const RECOVERY_RESERVED_MS = 4_000;
const RECOVERY_MIN_MS = 1_000;

export class ServerNemesis {
  private readonly environment: NemesisEnvironment;
  private readonly nodes: readonly number[];
  /** The results of the `leader` command, without consecutive repetitions. */
  private readonly leaders: number[] = [];
  /** Whether every server served requests before the first fault, and so must serve them again after each fault. */
  private isEveryNodeServing = false;
  /** A cluster that never fails over is given the failover timeout only once. */
  private hasFailoverTimedOut = false;
  private failure: string | undefined;
  private isViolated = false;
  private startMs = 0;

  constructor(environment: NemesisEnvironment) {
    this.environment = environment;
    this.nodes = environment.plan.nodes.map((_, node) => node);
  }

  get record(): ServerRecord {
    const { group } = this.environment;
    const stoppedByDamage = [...group.mayExit].filter((node) => !group.isRunning(node));
    return { network: group.networkChoice, leaders: this.leaders, stoppedByDamage, failure: this.failure };
  }

  /** Waits for the first acknowledged write. Rejects with `NodeNotReady` if a server exits before any success. */
  async awaitService(): Promise<void> {
    const { group, snapshot, until } = this.environment;
    const hasSuccess = (): boolean => snapshot().record.operations.some(({ outcome }) => outcome === 'ok');
    const startMs = this.nowMs();
    const isHopeless = (): boolean =>
      group.hasExited() || (group.clients.areBroken && this.nowMs() - startMs > FIRST_WRITE_MAX_MS);
    // `setup` and `ready` may have used up the time.
    const limitMs = Math.max(group.readyByMs - startMs, Math.min(FIRST_WRITE_MAX_MS, this.timeLeftMs()));
    await until(() => hasSuccess() || isHopeless(), limitMs, 'waiting for the first response');
    if (!hasSuccess() && group.hasExited()) group.failStartup(0, 'no request succeeded');
    if (!hasSuccess()) return;
    await until(() => hasAcknowledgedWrite(snapshot()), FIRST_WRITE_MAX_MS, 'waiting for the first write');
  }

  /** Injects the faults, and returns when the last one has healed. */
  async injectFaults(): Promise<void> {
    const { plan, group, snapshot, until } = this.environment;
    const { groups, isReplay } = scheduleOf(plan, group.plan);
    this.startMs = this.nowMs();
    if (groups.length === 0 || !hasAcknowledgedWrite(snapshot())) return;
    await until(() => this.silentNodes(0).length === 0, FOLLOWER_WAIT_MS, 'waiting for all servers');
    this.isEveryNodeServing = this.silentNodes(0).length === 0;
    await until(() => false, QUIET_BEFORE_MS, 'no fault');
    for (let index = 0; !this.isOver(); index++) {
      const steps = groups[index % groups.length] ?? [];
      const neededMs = steps.reduce((sum, step) => sum + durationMinMs(step), 0);
      const isTimeUp = isReplay || this.nowMs() + neededMs > this.startMs + plan.durationMs;
      if ((index >= groups.length && isTimeUp) || (index > 0 && neededMs + RECOVERY_RESERVED_MS > this.timeLeftMs()))
        break;
      await this.runGroup(steps);
    }
    if (!this.isOver()) await this.findLeader(this.nodes);
  }

  /** Each fault starts when the previous one has had its effect. They end in reverse order. */
  private async runGroup(steps: readonly FaultStep[]): Promise<void> {
    const { group, until } = this.environment;
    const active: { readonly fault: InjectedFault; readonly action: ActiveFault }[] = [];
    for (const step of steps) {
      if (this.isOver()) break;
      const earlier = active.map(({ fault }) => fault);
      const started = await this.start(step, earlier);
      active.push(started);
      await this.hold(started.fault, started.action, durationMinMs(step), earlier);
    }
    for (const { fault, action } of active.toReversed()) {
      fault.messagesAffected = action.affected?.() ?? 0;
      fault.acknowledgedAfter = group.lastAcknowledged;
      // A write that is acknowledged while the fault is being healed must not count as a takeover.
      fault.toMs = this.nowMs();
      fault.forMs = Math.round(fault.toMs - fault.fromMs);
      await action.end();
    }
    const [first] = active;
    if (first === undefined || this.isOver()) return;
    await this.awaitRecovery(first.fault);
    await until(() => false, QUIET_AFTER_MS, 'no fault');
    this.isViolated = this.environment.checkForViolation();
  }

  private async start(
    step: FaultStep,
    active: readonly InjectedFault[],
  ): Promise<{ fault: InjectedFault; action: ActiveFault }> {
    const { group, programs, faults, churn } = this.environment;
    const { kind } = step;
    const healthy = unaffectedNodes(active, this.nodes.length);
    const leader = (await this.awaitLeader(healthy, active.length === 0)) ?? group.currentLeader();
    const rng = this.environment.rng.fork(`fault ${faults.length}`);
    const before = faults.filter((fault) => fault.kind === kind).length;
    const aimed = targetOf(step, { nodes: this.nodes.length, leader, healthy, before, rng });
    const target = isDamage(kind) ? limitToMinority(aimed, faults, this.nodes.length) : aimed;
    const acknowledgedBefore = group.lastAcknowledged;
    const action = await startFault(kind, target, {
      group,
      programs,
      rng,
      churn: churn(this.nowMs() + durationMinMs(step)),
      stepDeadlineMs: () => this.nowMs() + this.recoveryLimitMs(),
      onFailure: (text) => {
        this.failure ??= text;
      },
    });
    const fromMs = this.nowMs();
    const times = { afterMs: Math.round(fromMs - this.startMs), forMs: 0, fromMs, toMs: fromMs };
    const fault = {
      kind,
      target,
      disk: action.disk,
      ...times,
      messagesAffected: 0,
      acknowledgedBefore,
      acknowledgedAfter: undefined,
    };
    faults.push(fault);
    return { fault, action };
  }

  /** Keeps the fault active for its minimum duration, and then until it has had its effect or times out. */
  private async hold(
    fault: InjectedFault,
    action: ActiveFault,
    minMs: number,
    earlier: readonly InjectedFault[],
  ): Promise<void> {
    const { plan, group, faults, snapshot, until, checkForViolation } = this.environment;
    const activity = describeFault(fault.kind, fault.target, plan.nodes);
    await until(() => this.isOver(), minMs, activity);
    const healthy = unaffectedNodes([...earlier, fault], this.nodes.length);
    // A damaged server that refuses to run is lost to the majority too.
    const running = healthy.filter((node) => group.isRunning(node));
    if ((earlier.length > 0 || running.length < healthy.length) && 2 * running.length <= this.nodes.length) return;
    let checkedMs = this.nowMs();
    while (!this.isOver()) {
      fault.toMs = this.nowMs();
      fault.messagesAffected = action.affected?.() ?? 0;
      const isWaiting = needsMoreTime(fault, snapshot()) || (await this.lacksNewLeader(fault, healthy));
      if (!isWaiting || this.nowMs() + RESERVED_MS + RECOVERY_RESERVED_MS > (plan.deadlineMs ?? Infinity)) return;
      const failoverMs = this.hasFailoverTimedOut ? 0 : group.plan.timeouts.failoverMs;
      if (this.nowMs() - fault.fromMs >= (tookEffect(fault) ? failoverMs : TRAFFIC_MAX_MS)) {
        this.hasFailoverTimedOut ||= tookEffect(fault) && !faults.some((each) => hasTakeover(each, snapshot()));
        return;
      }
      await until(() => false, POLL_INTERVAL_MS, `${activity}, waiting for a failover`);
      if (this.nowMs() - checkedMs < VIOLATION_CHECK_INTERVAL_MS) continue;
      this.isViolated = checkForViolation();
      checkedMs = this.nowMs();
    }
  }

  /** A client may reach the old leader through any server, so a write alone does not prove a failover. */
  private async lacksNewLeader(fault: InjectedFault, healthy: readonly number[]): Promise<boolean> {
    const { plan, group } = this.environment;
    const isExpected = plan.expects.failover && possibleSuccessors(fault, this.nodes.length).length > 0;
    // Leader churn moves the partition, so its target says nothing about the next leader.
    if (!isExpected || !tookEffect(fault) || fault.kind === 'succession' || group.plan.leader === undefined)
      return false;
    return this.leaders.length > 0 && (await this.findLeader(healthy)) === undefined;
  }

  /** Waits until `ready` succeeds, a new write is acknowledged, and the servers that served requests do so again. */
  private async awaitRecovery(fault: InjectedFault): Promise<void> {
    const { plan, group, signal, snapshot, until } = this.environment;
    const healedMs = this.nowMs();
    const limitMs = this.recoveryLimitMs();
    const wait = (isReached: () => boolean, maxMs = Infinity): Promise<void> =>
      until(
        () => isReached() || group.hasExited(),
        Math.min(maxMs, healedMs + limitMs - this.nowMs()),
        'waiting for recovery',
      );
    const hasWrite = (): boolean => successes(writeRequests(snapshot())).some(({ startMs }) => startMs > healedMs);
    await wait(hasWrite);
    const unready = hasWrite() ? await group.awaitReady(healedMs + limitMs, () => group.hasExited()) : undefined;
    // A damaged server need not serve again.
    const owing = (): number[] => this.silentNodes(healedMs).filter((node) => !group.mayExit.has(node));
    await wait(() => this.silentNodes(healedMs).length === 0, FOLLOWER_WAIT_MS);
    if (this.isEveryNodeServing) await wait(() => owing().length === 0);
    const [silent] = this.isEveryNodeServing ? owing() : [];
    const reason = [
      !hasWrite() && 'no write was acknowledged',
      unready !== undefined && `ready did not succeed for ${plan.nodes[unready.node]} (${unready.failure})`,
      silent !== undefined && `${plan.nodes[silent]} served no request`,
    ].find((text) => text !== false);
    if (reason === undefined || signal.aborted) return;
    const cause = describeFault(fault.kind, fault.target, plan.nodes);
    this.failure ??= `The servers did not recover within ${Math.round(limitMs / 1_000)} s of a fault (${cause}), because ${reason}`;
  }

  /** The running servers that have a client, and have not served a request that was sent after `sinceMs`. */
  private silentNodes(sinceMs: number): number[] {
    const { plan, group, snapshot } = this.environment;
    const recent = successes(snapshot().record.operations).filter(({ startMs }) => startMs > sinceMs);
    const serving = new Set(recent.map(({ node }) => node));
    return this.nodes.filter((node) => node < plan.clients && group.isRunning(node) && !serving.has(node));
  }

  /** After a recovery, two servers may both claim to lead for a moment. */
  private async awaitLeader(candidates: readonly number[], mayWait: boolean): Promise<number | undefined> {
    const { group, until } = this.environment;
    const untilMs = this.nowMs() + (mayWait && group.plan.leader !== undefined ? LEADER_WAIT_MAX_MS : 0);
    for (;;) {
      const leader = await this.findLeader(candidates);
      if (leader !== undefined || this.nowMs() >= untilMs || this.isOver()) return leader;
      await until(() => false, POLL_INTERVAL_MS, 'waiting for a leader');
    }
  }

  private async findLeader(candidates: readonly number[]): Promise<number | undefined> {
    const leader = await this.environment.group.askForLeader(candidates);
    if (leader !== undefined && leader !== this.leaders.at(-1)) this.leaders.push(leader);
    return leader;
  }

  /** Whether more requests cannot lead to a verdict of `holds`. */
  isFutile(): boolean {
    return this.isOver() || !hasAcknowledgedWrite(this.environment.snapshot());
  }

  private isOver(): boolean {
    const { signal, group } = this.environment;
    return this.isViolated || this.failure !== undefined || signal.aborted || group.hasExited();
  }

  recoveryLimitMs(): number {
    return Math.min(this.environment.group.plan.timeouts.recoveryMs, Math.max(RECOVERY_MIN_MS, this.timeLeftMs()));
  }

  /** A plan whose deadline is 0 only forbids extending faults. */
  timeLeftMs(): number {
    const { plan, programs } = this.environment;
    return (plan.deadlineMs || programs.deadlineMs || Infinity) - RESERVED_MS - this.nowMs();
  }

  private nowMs(): number {
    return this.environment.programs.nowMs();
  }
}

function durationMinMs({ kind, durationMinMs: requestedMs }: FaultStep): number {
  return requestedMs ?? DURATION_MS[kind];
}
