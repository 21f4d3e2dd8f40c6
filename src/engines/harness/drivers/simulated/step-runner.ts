/** The interpreter of scenario steps. A step that cannot happen is recorded as such, and the run continues. */

import { formatList } from '../../../../kernel/format.ts';
import { invariant, itemAt } from '../../../../kernel/invariant.ts';
import type { Finding } from '../../checks/finding.ts';
import { isOneGroup } from '../../deployment.ts';
import { areConnected } from '../../faults/connectivity.ts';
import type { Body } from '../../message.ts';
import { type Action, CLIENT, isDeferredCrash, LEADER, type Step } from '../../scenario.ts';
import type { StepOutcome } from '../../step-outcome.ts';
import type { Request } from '../../workloads/request.ts';
import { PROBE_KEY } from '../../workloads/request.ts';
import { sessionRequest } from '../../workloads/session-step.ts';
import { elect, explainDefeat, forceTimeout } from './elections.ts';
import type { Draw, MessageRule } from './faulty-network.ts';
import { ImpossibleStep, NodeNames } from './node-names.ts';
import type { NodeProcess } from './node-process.ts';
import { type MessagePattern, matches, type Packet, TO_CLIENT } from './packet.ts';
import { healthyMajority, requireProgress } from './recovery.ts';
import { isPending } from './simulated-clients.ts';
import type { World } from './world.ts';

export interface StepRecord extends StepOutcome {
  step: Step;
  stall?: Finding;
  /** The choices of a rule with a probability. */
  draws?: Draw[];
}

/** A strategy can end a series of writes or an `advance` early. The record has the plain step with the same effect. */
export interface GeneratedStep extends Step {
  readonly until?: (() => boolean) | undefined;
}

type IsSuitable = (process: NodeProcess) => boolean;

/** Values that a scenario leaves open start here, above those that people choose. */
export const FIRST_AUTOMATIC_VALUE = 1_001;
export const LOAD_COUNT_DEFAULT = 20;
const NO_LEADER_TYPE = 'no message type identifies a leader in this program; use timeout and wait_for_message instead';

export class StepRunner {
  readonly records: StepRecord[] = [];
  private readonly names: NodeNames;
  private readonly world: World;
  /** The number of elections that earlier steps have waited for. */
  private electionsSeen = 0;
  private nextValue = FIRST_AUTOMATIC_VALUE;
  /** The crashes that wait for a matching send or file operation. */
  private readonly armed = new Set<StepRecord>();

  private readonly actions: Readonly<Record<Action, (step: GeneratedStep, record: StepRecord) => void>> = {
    wait_for_leader: (step, record) => this.waitForLeader(step, record),
    elect: (step, record) => this.forceElection(step, record),
    timeout: (step, record) => this.forceElection(step, record),
    write: (step, record) => this.operate(step, record),
    read: (step, record) => this.operate(step, record),
    cas: (step, record) => this.operate(step, record),
    request: (step, record) => this.operate(step, record),
    load: (step, record) => this.startLoad(step, record),
    partition: (step, record) => this.partition(step, record),
    heal: () => this.world.cluster.heal(),
    hold: (step, record) => this.addRule(step.copy === true ? 'hold-copy' : 'hold', step, record),
    drop: (step, record) => this.addRule('drop', step, record),
    duplicate: (step, record) => this.addRule('duplicate', step, record),
    delay: (step, record) => this.addRule('delay', step, record),
    release: (step, record) => this.release(step, record),
    wait_for_message: (step, record) => this.waitForMessage(step, record),
    crash: (step, record) => this.crash(step, record),
    restart: (step, record) => this.restart(step, record),
    stop: (step, record) => this.stop(step, record),
    start: (step, record) => this.start(step, record),
    upgrade: (step, record) => this.upgrade(step, record),
    pause: (step, record) => this.runningProcess(this.resolve(step.node, record)).pause(),
    resume: (step, record) => this.resume(step, record),
    clock: (step, record) => this.setClock(step, record),
    disk: (step, record) => this.failDisk(step, record),
    expect_progress: (_, record) => this.expectProgress(record),
    advance: (step) => this.advance(step),
  };

  constructor(world: World) {
    this.world = world;
    this.names = new NodeNames(world);
  }

  run(step: GeneratedStep): StepRecord {
    const { cluster, trace } = this.world;
    const record: StepRecord = { step, startUs: cluster.nowUs, endUs: cluster.nowUs, nodes: [], operations: [] };
    this.records.push(record);
    if (trace !== undefined) trace.step = this.records.length;
    try {
      this.actions[step.do](step, record);
    } catch (error) {
      if (!(error instanceof ImpossibleStep)) throw error;
      record.impossible = error.message;
    }
    record.endUs = cluster.nowUs;
    if ('until' in step) record.step = withActualLength(step, record);
    this.world.crashes.update();
    return record;
  }

  /** Ends the scenario: lets messages in flight meet the rules, and marks the rules that no message matched. */
  finish(): void {
    const { cluster, timing, trace } = this.world;
    cluster.advance(timing.roundUs);
    this.armed.clear();
    if (trace !== undefined) trace.step = this.records.length + 1;
    for (const record of this.records) {
      if (record.effect?.affected !== 0 || isPrecaution(record.step)) continue;
      const isOnDisk = record.step.do === 'disk' || record.step.after !== undefined;
      record.impossible ??= isOnDisk ? 'the node made no such disk call' : 'no message matched';
    }
  }

  private waitForLeader(step: Step, record: StepRecord): void {
    const { cluster, leaders, profile, timing } = this.world;
    if (profile.leaderTypes.length === 0) throw new ImpossibleStep(NO_LEADER_TYPE);
    const candidates = step.nodes?.flatMap((name) => this.resolveAll(name));
    const isFound = (): boolean => {
      if (candidates !== undefined) return candidates.includes(leaders.leader ?? -1);
      return leaders.elections.length > this.electionsSeen && leaders.leader !== undefined;
    };
    const limitUs = microseconds(step, timing.waitTimeoutUs);
    if (!cluster.runUntil(isFound, limitUs)) {
      throw new ImpossibleStep(`no such leader was elected within ${Math.round(limitUs / 1_000)} ms`);
    }
    const { leader } = leaders;
    invariant(leader !== undefined, 'the awaited leader exists');
    record.nodes.push(leader);
    this.electionsSeen = leaders.elections.length;
    if (step.as !== undefined) this.names.bind(step.as, leader);
    if (step.followers !== undefined) this.names.bindFollowers(step.followers, leader);
  }

  private forceElection(step: Step, record: StepRecord): void {
    const { world } = this;
    const node = this.resolve(step.node, record);
    const name = world.cluster.names[node];
    if (this.runningProcess(node).isPaused) throw new ImpossibleStep(`${name} was paused`);
    if (step.do === 'timeout') {
      if (!forceTimeout(world, node)) throw new ImpossibleStep(`no timer made ${name} send a message`);
      return;
    }
    if (world.profile.leaderTypes.length === 0) throw new ImpossibleStep(NO_LEADER_TYPE);
    if (!elect(world, node)) throw new ImpossibleStep(`${name} ${explainDefeat(world, node)}`);
    this.electionsSeen = world.leaders.elections.length;
    // By default, the followers hear from the new leader before the next step.
    if (step.ms !== 0) world.cluster.advance(microseconds(step, world.timing.roundUs));
  }

  private operate(step: GeneratedStep, record: StepRecord): void {
    const { cluster, clients, timing } = this.world;
    const node = this.resolve(step.node ?? LEADER, record);
    for (let index = 0; index < (step.count ?? 1) && cluster.halt === undefined; index++) {
      const value = typeof step.value === 'number' ? step.value + index : (step.value ?? this.nextValue++);
      const request =
        step.session === undefined
          ? clients.source.requestFor(bodyOf(step, value))
          : this.awaitSession(step.session, step);
      if (request === undefined) throw new ImpossibleStep('the workload has no such request');
      const operation = clients.send(node, request);
      record.operations.push(operation);
      const limitUs = microseconds(step, step.outcome === 'ok' ? timing.waitTimeoutUs : timing.responseUs);
      if (limitUs > 0) cluster.runUntil(() => !isPending(operation), limitUs);
      const outcome = isPending(operation) ? 'pending' : operation.outcome === 'ok' ? 'ok' : 'error';
      if (outcome !== (step.outcome ?? outcome)) {
        throw new ImpossibleStep(`the outcome was ${operation.error ?? outcome} instead of ${step.outcome}`);
      }
      if (step.until?.() === true) return;
    }
  }

  /** Waits for the outcome of the session's previous request, and for its sleep. */
  private awaitSession(session: number, step: Step): Request | undefined {
    const { cluster, clients } = this.world;
    const { sessions } = clients.source;
    if (sessions === undefined) return undefined;
    cluster.runUntil(() => sessions.stateOf(session).kind !== 'waiting', clients.timeoutUs + 1);
    const next = sessionRequest(step, sessions.stateOf(session));
    if (typeof next === 'string') throw new ImpossibleStep(next);
    const sleepUs = Math.ceil(1_000 * next.dueMs) - cluster.nowUs;
    if (sleepUs > 0) cluster.advance(sleepUs);
    return next.request;
  }

  private advance(step: GeneratedStep): void {
    const { cluster, timing } = this.world;
    const isEarly = cluster.runUntil(step.until ?? (() => false), microseconds(step, timing.electionUs));
    // A replay runs all events of the last instant.
    if (isEarly) cluster.advance(0);
  }

  private startLoad(step: Step, record: StepRecord): void {
    const { clients, timing } = this.world;
    const node = step.node === undefined ? undefined : this.resolve(step.node, record);
    clients.startLoad(step.count ?? LOAD_COUNT_DEFAULT, microseconds(step, timing.responseUs), node);
  }

  private partition(step: Step, record: StepRecord): void {
    const { network } = this.world.cluster;
    if (step.groups === undefined) {
      const pattern = this.patternOf(step, record);
      record.effect = network.block(
        (from, to) => pattern.from?.includes(from) !== false && pattern.to?.includes(to) !== false,
      );
      return;
    }
    const groups = step.groups.map((group) => group.flatMap((name) => this.resolveAll(name, record)));
    network.unblock();
    record.effect = network.block((from, to) => !areConnected(groups, from, to));
  }

  private addRule(action: MessageRule['action'], step: Step, record: StepRecord): void {
    const { count = Infinity, probability = 1, skip = 0 } = step;
    if (probability < 1) record.draws = [];
    const delayUs = microseconds(step, action === 'delay' ? this.world.timing.electionUs : 0);
    const rule = {
      action,
      pattern: this.patternOf(step, record),
      count,
      probability,
      skip,
      delayUs,
      draws: record.draws,
      affected: 0,
    };
    record.effect = rule;
    this.world.cluster.network.addRule(rule);
  }

  private release(step: Step, record: StepRecord): void {
    const { cluster, timing } = this.world;
    const { network } = cluster;
    const pattern = this.patternOf(step, record);
    // The message may still be on its way to the hold.
    cluster.runUntil(() => network.heldPackets.some((packet) => matches(pattern, packet)), timing.roundUs);
    record.effect = { affected: network.release(pattern, step.count) };
  }

  private waitForMessage(step: Step, record: StepRecord): void {
    const { cluster, timing } = this.world;
    const pattern = this.patternOf(step, record);
    const effect = { affected: 0 };
    const observer = (packet: Packet): void => {
      if (matches(pattern, packet)) effect.affected += 1;
    };
    record.effect = effect;
    cluster.packetObservers.push(observer);
    const isSent = cluster.runUntil(
      () => effect.affected >= (step.count ?? 1),
      microseconds(step, timing.waitTimeoutUs),
    );
    cluster.packetObservers.splice(cluster.packetObservers.indexOf(observer), 1);
    if (!isSent && effect.affected > 0) throw new ImpossibleStep(`only ${effect.affected} such messages were sent`);
  }

  private crash(step: Step, record: StepRecord): void {
    const { cluster } = this.world;
    const listed = step.nodes?.flatMap((name) => this.resolveAll(name));
    const nodes = cluster.withoutSpares(listed ?? this.nodeOrAll(step));
    if (nodes.length === 0 && listed?.length !== 0) throw new ImpossibleStep('no such node had been started');
    const crashNode = (node: number): void => {
      record.nodes.push(node);
      cluster.crash(node, step.power_loss === true);
      if (step.ms !== undefined) cluster.after(microseconds(step, 0), () => cluster.start(node));
    };
    if (!isDeferredCrash(step)) {
      this.requireCrashBudget(nodes);
      for (const node of nodes) crashNode(node);
      if (step.ms === 0) cluster.advance(0);
      return;
    }
    const pattern = this.patternOf(step);
    let skip = step.skip ?? 0;
    const trigger = (node: number, path?: string): void => {
      if (!this.armed.has(record) || skip-- > 0 || this.world.crashes.admit([node]).length === 0) return;
      this.armed.delete(record);
      record.effect = { affected: 1 };
      if (path !== undefined) record.result = `${step.after} of ${path.split('/').at(-1)}`;
      crashNode(node);
    };
    record.effect = { affected: 0 };
    this.armed.add(record);
    if (step.after === undefined)
      cluster.packetObservers.push((packet) => {
        if (nodes.includes(packet.from) && matches(pattern, packet)) trigger(packet.from);
      });
    else
      for (const node of nodes)
        cluster.processAt(node).disk.observers.push((operation, path) => {
          if (operation === step.after) trigger(node, path);
        });
  }

  private restart(step: Step, record: StepRecord): void {
    const { cluster, timing } = this.world;
    const nodes = cluster.withoutSpares(
      this.nodeOrAll(step, record, ({ isRunning, isSpare }) => !isRunning && !isSpare),
    );
    const isAnyDown = (): boolean => nodes.some((node) => !cluster.processAt(node).isRunning);
    // A crash that waits for a send may not have happened yet.
    if (!cluster.runUntil(isAnyDown, this.armed.size > 0 ? timing.waitTimeoutUs : 0))
      throw new ImpossibleStep('no such node was down');
    for (const node of nodes) cluster.start(node);
    cluster.runUntil(() => nodes.every((node) => cluster.processAt(node).isReady), timing.responseUs);
  }

  private stop(step: Step, record: StepRecord): void {
    const { cluster } = this.world;
    const node = this.resolve(step.node, record);
    this.runningProcess(node);
    this.requireCrashBudget([node]);
    cluster.stop(node);
    if (step.ms !== undefined) cluster.after(microseconds(step, 0), () => cluster.start(node));
    if (step.ms === 0) cluster.advance(0);
  }

  private start(step: Step, record: StepRecord): void {
    const { cluster, timing } = this.world;
    const node = this.resolve(step.node, record, ({ isRunning }) => !isRunning);
    const process = cluster.processAt(node);
    if (process.isRunning) throw new ImpossibleStep(`${cluster.names[node]} was running already`);
    cluster.join(node);
    cluster.runUntil(() => process.isReady, timing.responseUs);
  }

  private upgrade(step: Step, record: StepRecord): void {
    const { cluster, timing } = this.world;
    const node = this.resolve(step.node, record, ({ canUpgrade }) => canUpgrade);
    const process = cluster.processAt(node);
    if (!process.canUpgrade) {
      const reason = process.isSpare
        ? 'had not been started'
        : process.isUpgraded
          ? 'was upgraded already'
          : 'has no upgrade command';
      throw new ImpossibleStep(`${cluster.names[node]} ${reason}`);
    }
    cluster.stop(node);
    process.isUpgraded = true;
    if (step.ms !== undefined) cluster.advance(microseconds(step, 0));
    cluster.start(node);
    cluster.runUntil(() => process.isReady, timing.responseUs);
  }

  private resume(step: Step, record: StepRecord): void {
    for (const node of this.nodeOrAll(step, record, ({ isPaused }) => isPaused)) this.world.cluster.resume(node);
  }

  private setClock(step: Step, record: StepRecord): void {
    const { cluster } = this.world;
    const process = cluster.processAt(this.resolve(step.node, record));
    if (step.offset_ms !== undefined) process.clock.skewUs = Math.round(1_000 * step.offset_ms);
    if (step.drift !== undefined) process.setDrift(cluster.nowUs, step.drift);
  }

  private failDisk({ node: name, error: code = 'EIO', count = 1 }: Step, record: StepRecord): void {
    const { cluster, rng } = this.world;
    const node = this.resolve(name, record);
    if (code !== 'corrupt') {
      const error = { code, count, affected: 0 };
      record.effect = error;
      cluster.processAt(node).injectDiskError(error);
      return;
    }
    this.requireCrashBudget([node]);
    cluster.crash(node, false);
    const corruption = cluster.processAt(node).corruptDisk(rng);
    cluster.start(node);
    if (corruption === undefined) throw new ImpossibleStep(`${cluster.names[node]} had written no file`);
    record.result = `byte ${corruption.position} of ${corruption.path.split('/').at(-1)}`;
  }

  private requireCrashBudget(nodes: readonly number[]): void {
    if (this.world.crashes.admit(nodes).length < nodes.length)
      throw new ImpossibleStep('more nodes than max_crashed would have been down or recovering');
  }

  private expectProgress(record: StepRecord): void {
    const { world } = this;
    const { cluster, clients } = world;
    const majority = healthyMajority(world);
    if (majority === undefined) {
      const nodes = isOneGroup(world.plan) ? 'no majority of the nodes was' : 'not all nodes were';
      throw new ImpossibleStep(`${nodes} running and undisturbed`);
    }
    const names = formatList(majority.map((node) => itemAt(cluster.names, node)));
    // A key of its own keeps the write from hiding an earlier lost one.
    const write = { type: 'write', key: PROBE_KEY, value: this.nextValue++ };
    const request = world.plan.workload.isRegister && clients.source.requestFor(write);
    const stall = requireProgress(
      world,
      [() => request ?? clients.source.next(0)],
      majority.filter((node) => cluster.clientNodes.includes(node)),
      `while ${names} were running and connected`,
    );
    record.nodes.push(...majority);
    if (stall === undefined) return;
    // A deferred crash may have hit one of the nodes meanwhile.
    for (const node of majority) this.runningProcess(node);
    if (world.crashes.isRecovering && cluster.network.hasFaults)
      throw new ImpossibleStep('a node was recovering from a crash');
    record.stall = stall;
  }

  private patternOf({ from, to, type, where }: Step, record?: StepRecord): MessagePattern {
    return {
      from: from === undefined ? undefined : this.resolveAll(from, record),
      to: to === undefined ? undefined : to === CLIENT ? [TO_CLIENT] : this.resolveAll(to, record),
      type,
      where,
    };
  }

  private nodeOrAll({ node }: Step, record?: StepRecord, isSuitable?: IsSuitable): number[] {
    return node === undefined ? this.world.cluster.members : [this.resolve(node, record, isSuitable)];
  }

  private runningProcess(node: number): NodeProcess {
    const { cluster } = this.world;
    if (!cluster.processAt(node).isRunning) throw new ImpossibleStep(`${cluster.names[node]} was down`);
    return cluster.processAt(node);
  }

  private resolveAll(name: string, record?: StepRecord): readonly number[] {
    const nodes = this.names.resolveAll(name);
    record?.nodes.push(...nodes);
    return nodes;
  }

  private resolve(name = LEADER, record?: StepRecord, isSuitable?: IsSuitable): number {
    const node = this.names.resolve(name, isSuitable);
    record?.nodes.push(node);
    return node;
  }
}

/** A step that only keeps messages from arriving can do its job without any, so the run still counts as complete. */
export function isPrecaution({ do: action, count }: Step): boolean {
  return action === 'partition' || (action === 'drop' && count === undefined);
}

function withActualLength({ until, ...step }: GeneratedStep, { startUs, endUs, operations }: StepRecord): Step {
  if (until?.() !== true) return step;
  return step.do === 'advance'
    ? { ...step, ms: (endUs - startUs) / 1_000 }
    : { ...step, count: Math.max(1, operations.length) };
}

function microseconds({ ms }: Step, defaultUs: number): number {
  return ms === undefined ? defaultUs : Math.round(ms * 1_000);
}

/** The request of a `write`, `read`, `cas` or `request` step. */
export function bodyOf({ do: action, key = 0, expected, body }: Step, value: string | number): Body {
  if (action === 'request') return { type: '', ...body };
  return action === 'cas' ? { type: 'cas', key, from: expected, to: value } : { type: action, key, value };
}
