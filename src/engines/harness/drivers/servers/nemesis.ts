/**
 * The nemesis for real servers. Their elections take from milliseconds to half a minute, so it waits for events:
 *
 *     ready → fault → another server takes over → heal → recovered → next fault
 *
 * Each wait has a timeout in `ServerPlan.timeouts`. Every fault of the schedule runs at least once.
 */

import { itemAt } from '../../../../kernel/invariant.ts';
import type { Prng } from '../../../../kernel/prng.ts';
import { hasAcknowledgedWrite, hasTakeover, writeRequests } from '../../checks/coverage.ts';
import { possibleSuccessors, tookEffect } from '../../checks/fault-effects.ts';
import type { ClientBug } from '../../client-probe.ts';
import { handlerOf } from '../../faults/fault-table.ts';
import { describeFault, FAULTS, preferredFaultName } from '../../faults/kinds.ts';
import { QUIET_AFTER_MS, QUIET_BEFORE_MS } from '../../faults/schedule.ts';
import type { Target } from '../../faults/target.ts';
import type { ClientOperation } from '../../operation-log.ts';
import { successes } from '../../operation-log.ts';
import { clientNodes } from '../../roles.ts';
import type { InjectedFault } from '../../test-record.ts';
import type { LiveRun } from '../real-time/live-run.ts';
import type { ActiveFault, Nemesis, RecoveryLimits } from '../real-time/real-time-driver.ts';
import { describeServers } from './describe-servers.ts';
import { isDamage, limitToMinority } from './disk-faults.ts';
import { SERVER_FAULTS } from './fault-actions.ts';
import { candidatesOf, isRollout, scheduleOf } from './fault-schedule.ts';
import { targetOf, unaffectedNodes } from './fault-targets.ts';
import { readFinalState } from './final-state.ts';
import { awaitMoment, hasFault, nextAim } from './power-loss.ts';
import { confirmLoss, readBack, readOptions } from './read-back.ts';
import { needsMoreTime } from './requirements.ts';
import type { ServerGroup } from './server-group.ts';
import type { FaultStep, ServerRole } from './server-plan.ts';
import { isReplicaGroup } from './server-roles.ts';
import { isolatesLeader, untestedLeaders } from './unknown-leader.ts';

/** If reads succeed, or the clients only crash, a longer wait rarely changes anything. */
const FIRST_WRITE_MAX_MS = 10_000;
/** A server that refuses requests for this long may be a follower that always does. */
const FOLLOWER_WAIT_MS = 2_000;
/** Servers that have sent nothing over a blocked link for this long do not use it. */
const TRAFFIC_MAX_MS = 10_000;
const VIOLATION_CHECK_INTERVAL_MS = 2_000;
const POLL_INTERVAL_MS = 250;
const LEADER_WAIT_MAX_MS = 5_000;
/** A restart may take this many times as long as the first start. */
const RESTART_SLOWDOWN = 2;

export class ServerNemesis implements Nemesis {
  readonly run: LiveRun;
  readonly group: ServerGroup;
  /** The steps of the schedule that have not run yet. */
  private pending = new Set<FaultStep>();
  /** The results of the `leader` commands, without consecutive repetitions within a role. */
  private readonly leaders: number[] = [];
  /** Whether every server served requests before the first fault, and so must serve them again after each fault. */
  private isEveryNodeServing = false;
  /** A role that never fails over is given the failover timeout only once. */
  private readonly rolesWithoutFailover = new Set<ServerRole>();
  private failure: string | undefined;
  private clientBug: Promise<ClientBug | undefined> | undefined;
  private startMs = 0;
  /** The reads after a power loss that proved a write to be lost. */
  private lossReads: readonly ClientOperation[] | undefined;

  constructor(run: LiveRun, group: ServerGroup) {
    this.run = run;
    this.group = group;
  }

  async start(): Promise<void> {
    this.group.isRecorded = hasFault(this.run.plan, 'power-loss');
    await this.group.start();
  }

  /** Waits for the first acknowledged write. Rejects with `NodeNotReady` if a server exits before any success. */
  async awaitService(): Promise<void> {
    const { run, group } = this;
    const hasSuccess = (): boolean => run.snapshot().record.operations.some(({ outcome }) => outcome === 'ok');
    const startMs = this.nowMs();
    const isHopeless = (): boolean =>
      run.isViolated || group.hasExited() || (group.clients.areBroken && this.nowMs() - startMs > FIRST_WRITE_MAX_MS);
    // `setup` and `ready` may have used up the time.
    const limitMs = Math.max(group.readyByMs - startMs, FIRST_WRITE_MAX_MS);
    await run.until(() => hasSuccess() || isHopeless(), limitMs, 'waiting for the first response');
    if (!hasSuccess() && group.hasExited()) group.failStartup(0, 'no request succeeded');
    if (!hasSuccess()) return;
    await run.until(() => hasAcknowledgedWrite(run.snapshot()), FIRST_WRITE_MAX_MS, 'waiting for the first write');
  }

  /** The workload lasts until every fault has run, and at least for the duration of the plan. */
  async runFaults(): Promise<void> {
    const { run } = this;
    const endMs = run.nowMs() + run.plan.durationMs;
    await this.injectFaults();
    // The probe runs in the quiet period after the last fault.
    if (!run.services.signal.aborted && run.plan.workload.isRegister) this.clientBug = this.group.detectClientBug();
    await run.until(() => run.isViolated, endMs - run.nowMs());
  }

  recovery(): RecoveryLimits {
    return {
      limitMs: this.recoveryTimeoutMs(),
      hasFailed: this.failure !== undefined || this.run.runningNodes().length === 0,
      isFutile: () => this.isOver() || !hasAcknowledgedWrite(this.run.snapshot()),
    };
  }

  async readFinalState(): Promise<readonly ClientOperation[] | undefined> {
    const { run } = this;
    return run.isViolated ? (this.lossReads ?? []) : readFinalState(readOptions(run));
  }

  async finish(): ReturnType<Nemesis['finish']> {
    const { group, leaders, failure } = this;
    const clientBug = await this.clientBug;
    const stoppedByDamage = [...group.mayExit].filter((node) => !group.isRunning(node));
    const omittedFaults = [...this.pending].flatMap(({ kind, command = preferredFaultName(kind), scope }) =>
      scope === undefined ? [] : `${command} on ${scope}`,
    );
    const gaps = { stoppedByDamage, omittedFaults, killedAtShutdown: [...group.killedAtShutdown] };
    const tested = await describeServers(group, this.run.services);
    const { observedLeaders, logFolder } = group;
    const logs = logFolder && { path: logFolder.path, failure: logFolder.failure() };
    return {
      clientBug,
      talkers: group.talkers,
      servers: { network: group.networkChoice, tested, leaders, observedLeaders, logs, failure, ...gaps },
    };
  }

  private async injectFaults(): Promise<void> {
    const { run, group } = this;
    const { plan } = run;
    const { groups, isReplay } = scheduleOf(plan, group);
    this.startMs = this.nowMs();
    if (groups.length === 0 || !hasAcknowledgedWrite(run.snapshot())) return;
    await run.until(() => this.silentNodes(0).length === 0, FOLLOWER_WAIT_MS, 'waiting for all servers');
    this.isEveryNodeServing = this.silentNodes(0).length === 0;
    await run.until(() => false, QUIET_BEFORE_MS, 'no fault');
    this.pending = new Set(groups.flat());
    const canRun = (step: FaultStep): boolean => candidatesOf(step, group).length > 0;
    // A rollout continues until it has changed all of its servers.
    const isDue = (step: FaultStep): boolean =>
      (this.pending.has(step) || isRollout(step.kind) || this.untestedLeader(step) !== undefined) && canRun(step);
    let isTimeUp = isReplay;
    for (let index = 0; !this.isOver() && groups.flat().some(isTimeUp ? isDue : canRun); index++) {
      const steps = itemAt(groups, index % groups.length);
      const neededMs = steps.reduce((sum, step) => sum + durationMinMs(step), 0);
      isTimeUp ||= index >= groups.length && this.nowMs() + neededMs > this.startMs + plan.durationMs;
      if (!steps.some(isTimeUp ? isDue : canRun)) continue;
      await this.runGroup(steps);
      run.clients.isPaused = false;
    }
    for (const { nodes } of group.roles) if (!this.isOver()) await this.findLeader(nodes);
  }

  /** Each fault starts when the previous one has had its effect. They end in reverse order. */
  private async runGroup(steps: readonly FaultStep[]): Promise<void> {
    const { run, group } = this;
    const active: { readonly fault: InjectedFault; readonly action: ActiveFault }[] = [];
    for (const step of steps) {
      if (this.isOver()) break;
      if (candidatesOf(step, group).length === 0) continue;
      this.pending.delete(step);
      const earlier = active.map(({ fault }) => fault);
      const started = await this.startFault(step, earlier);
      active.push(started);
      await this.hold(started.fault, started.action, durationMinMs(step), earlier);
    }
    const powerLoss = active.some(({ fault }) => fault.kind === 'power-loss');
    run.clients.isPaused ||= powerLoss;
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
    const healedMs = this.nowMs();
    const isReadBack = powerLoss && (await this.checkRecoveredData());
    // A replay has its own step for the second power loss.
    const mayRepeat = isReadBack && steps.length === 1 && steps[0]?.replayed === undefined;
    if (this.isOver()) return;
    if (mayRepeat && nextAim(run.faults).moment === 'restart') return this.runGroup(steps);
    run.clients.isPaused = false;
    await this.awaitRecovery(first.fault, isReadBack ? this.nowMs() : healedMs);
    await run.until(() => false, QUIET_AFTER_MS, 'no fault');
    this.run.checkForViolation();
  }

  /** Returns whether a server returned its data. Half of the recovery timeout remains for stores that need a write first. */
  private async checkRecoveredData(): Promise<boolean> {
    const { run } = this;
    const untilMs = this.nowMs() + this.recoveryTimeoutMs() / 2;
    const reads = await readBack(run, () => this.isOver() || this.nowMs() >= untilMs);
    if (reads === undefined) return false;
    this.lossReads = await confirmLoss(run, reads);
    run.isViolated = this.lossReads !== undefined || run.checkForViolation();
    return true;
  }

  private untestedLeader(step: FaultStep): number | undefined {
    const { run } = this;
    return isolatesLeader(step) ? untestedLeaders(run.plan, run.snapshot().record, this.leaders)[0] : undefined;
  }

  private async startFault(
    step: FaultStep,
    active: readonly InjectedFault[],
  ): Promise<{ fault: InjectedFault; action: ActiveFault }> {
    const { run, group } = this;
    const { faults } = run;
    const { programs } = run.services;
    const { kind } = step;
    const rng = run.rng.fork(`fault ${faults.length}`);
    const target = await this.aim(step, active, rng);
    const churn = run.churnEnvironment(this.nowMs() + durationMinMs(step));
    const aim = kind === 'power-loss' ? nextAim(faults) : undefined;
    if (aim !== undefined) await awaitMoment(aim, target.processes, group, run);
    const acknowledgedBefore = group.lastAcknowledged;
    const action = await handlerOf(SERVER_FAULTS, kind)(target, {
      group,
      programs,
      aim,
      rng,
      churn: { ...churn, currentLeader: () => this.lastWriter(group.roleOf(target.targetNode)) ?? target.targetNode },
      stepDeadlineMs: () => this.nowMs() + this.recoveryTimeoutMs(),
      onFailure: (text) => {
        this.failure ??= text;
      },
    });
    // Only a failover needs requests during a power loss.
    if (aim !== undefined) run.clients.isPaused = run.runningNodes().length === 0;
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

  private async aim(step: FaultStep, active: readonly InjectedFault[], rng: Prng): Promise<Target> {
    const { group } = this;
    const { plan, faults } = this.run;
    const { kind, scope = '' } = step;
    const candidates = candidatesOf(step, group);
    const isPinned = isRollout(kind) || plan.nodes.includes(scope);
    const pinned = isPinned ? itemAt(candidates, rng.nextInt(candidates.length)) : undefined;
    const role = group.roleOf(pinned ?? itemAt(candidates, 0));
    const peers = group.membersOf(role);
    const members = kind === 'start' || step.target === 'all' ? candidates : peers;
    const replicas = isReplicaGroup(role, group.roles) ? peers : [];
    const healthy = unaffectedNodes(active, peers);
    const mayWait = active.length === 0 && role.leader !== undefined;
    const leader =
      replicas.length === 0
        ? undefined
        : ((await this.awaitLeader(healthy, mayWait)) ?? this.untestedLeader(step) ?? this.lastWriter(role));
    const before = faults.filter((fault) => fault.kind === kind && peers.includes(fault.target.targetNode)).length;
    const aimed = targetOf(step, { nodes: plan.nodes.length, members, pinned, leader, healthy, before, rng });
    // Shrinking may have removed the fault that started a spare server.
    const processes = aimed.processes.filter((node) => kind === 'start' || !group.isSpare(node));
    const target = { ...aimed, processes, replicas };
    return isDamage(kind) ? limitToMinority(target, faults, peers) : target;
  }

  private lastWriter({ nodes }: ServerRole): number | undefined {
    return nodes.find((node) => node === this.group.lastAcknowledged);
  }

  /** Keeps the fault active for its minimum duration, and then until it has had its effect or times out. */
  private async hold(
    fault: InjectedFault,
    action: ActiveFault,
    minMs: number,
    earlier: readonly InjectedFault[],
  ): Promise<void> {
    const { run, group } = this;
    const { plan, faults } = run;
    const activity = describeFault(fault.kind, fault.target, plan.nodes);
    await run.until(() => this.isOver(), minMs, activity);
    const role = group.roleOf(fault.target.targetNode);
    const members = group.membersOf(role);
    const healthy = unaffectedNodes([...earlier, fault], members);
    // A damaged server that refuses to run is lost to the majority too.
    const running = healthy.filter((node) => group.isRunning(node));
    if ((earlier.length > 0 || running.length < healthy.length) && 2 * running.length <= members.length) return;
    let checkedMs = this.nowMs();
    while (!this.isOver()) {
      fault.toMs = this.nowMs();
      fault.messagesAffected = action.affected?.() ?? 0;
      const isWaiting = needsMoreTime(fault, run.snapshot()) || (await this.lacksNewLeader(fault, healthy));
      if (!isWaiting || plan.isNeverExtended === true) return;
      const failoverMs = this.rolesWithoutFailover.has(role) ? 0 : group.plan.timeouts.failoverMs;
      if (this.nowMs() - fault.fromMs >= (tookEffect(fault) ? failoverMs : TRAFFIC_MAX_MS)) {
        const own = faults.filter(({ target }) => members.includes(target.targetNode));
        if (tookEffect(fault) && !own.some((each) => hasTakeover(each, run.snapshot())))
          this.rolesWithoutFailover.add(role);
        return;
      }
      await run.until(() => false, POLL_INTERVAL_MS, `${activity}, waiting for a failover`);
      if (this.nowMs() - checkedMs < VIOLATION_CHECK_INTERVAL_MS) continue;
      run.checkForViolation();
      checkedMs = this.nowMs();
    }
  }

  /** A client may reach the old leader through any server, so a write alone does not prove a failover. */
  private async lacksNewLeader(fault: InjectedFault, healthy: readonly number[]): Promise<boolean> {
    const { plan } = this.run;
    const isExpected = plan.expects.failover && possibleSuccessors(fault, plan.nodes.length).length > 0;
    // Leader churn moves the partition, so its target says nothing about the next leader.
    if (!isExpected || !tookEffect(fault) || fault.kind === 'succession') return false;
    return this.lastLeader(fault.target.targetNode) !== undefined && (await this.findLeader(healthy)) === undefined;
  }

  /** Waits until `ready` succeeds, a new write is acknowledged, and the servers that served requests do so again. */
  private async awaitRecovery(fault: InjectedFault, healedMs: number): Promise<void> {
    const { run, group } = this;
    const { plan } = run;
    const { signal } = run.services;
    const limitMs = this.recoveryTimeoutMs();
    const wait = (isReached: () => boolean, maxMs = Infinity): Promise<void> =>
      run.until(
        () => isReached() || group.hasExited(),
        Math.min(maxMs, healedMs + limitMs - this.nowMs()),
        'waiting for recovery',
      );
    const hasWrite = (): boolean => successes(writeRequests(run.snapshot())).some(({ startMs }) => startMs > healedMs);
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
    const { run, group } = this;
    const { plan } = run;
    const recent = successes(run.snapshot().record.operations).filter(({ startMs }) => startMs > sinceMs);
    const serving = new Set(recent.map(({ node }) => node));
    return clientNodes(plan).filter(
      (node, index) => index < plan.clients && group.isRunning(node) && !serving.has(node),
    );
  }

  /** After a recovery, two servers may both claim to lead for a moment. */
  private async awaitLeader(candidates: readonly number[], mayWait: boolean): Promise<number | undefined> {
    const { run } = this;
    const untilMs = this.nowMs() + (mayWait ? LEADER_WAIT_MAX_MS : 0);
    for (;;) {
      const leader = await this.findLeader(candidates);
      if (leader !== undefined || this.nowMs() >= untilMs || this.isOver()) return leader;
      await run.until(() => false, POLL_INTERVAL_MS, 'waiting for a leader');
    }
  }

  private async findLeader(candidates: readonly number[]): Promise<number | undefined> {
    const leader = await this.group.askForLeader(candidates);
    if (leader !== undefined && leader !== this.lastLeader(leader)) this.leaders.push(leader);
    return leader;
  }

  /** The last known leader of the server's role. */
  private lastLeader(node: number): number | undefined {
    return this.leaders.findLast((leader) => this.group.roleOf(node).nodes.includes(leader));
  }

  private isOver(): boolean {
    const { run, group } = this;
    const { signal } = run.services;
    return this.run.isViolated || this.failure !== undefined || signal.aborted || group.hasExited();
  }

  recoveryTimeoutMs(): number {
    const { firstSuccessMs = 0, createdMs } = this.run;
    return Math.max(this.group.plan.timeouts.recoveryMs, RESTART_SLOWDOWN * (firstSuccessMs - createdMs));
  }

  private nowMs(): number {
    return this.run.nowMs();
  }
}

function durationMinMs({ kind, durationMinMs: requestedMs }: FaultStep): number {
  return requestedMs ?? FAULTS[kind].durationMs;
}
