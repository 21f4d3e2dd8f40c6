/** Generates fault steps that suit the cluster's current state. Every step that might not happen is optional. */

import { itemAt } from '../../../../../kernel/invariant.ts';
import type { FileOperation } from '../../../../../kernel/simulated-disk.ts';
import { faultTargets } from '../../../deployment.ts';
import { CLIENT, type Step } from '../../../scenario.ts';
import { largestMinority } from '../crash-budget.ts';
import { clockBounds, type FaultSelection, type SimulatedFaultKind } from '../fault-kinds.ts';
import type { GeneratedStep } from '../step-runner.ts';
import type { World } from '../world.ts';
import type { Dice } from './dice.ts';

export type Steps = Generator<GeneratedStep, void>;

const TIMEOUT_MAX_MS = 6_000;

export class Nemesis {
  readonly all: readonly number[];
  readonly majority: number;
  /** The types of the messages between nodes that this run has shown, in addition to those of the profile. */
  private readonly types: Set<string>;
  private readonly corrupted = new Set<number>();
  private readonly world: World;
  private readonly dice: Dice;
  private readonly faults: FaultSelection;

  constructor(world: World, dice: Dice, faults: FaultSelection) {
    this.world = world;
    this.dice = dice;
    this.faults = faults;
    this.all = world.cluster.names.map((_, node) => node);
    this.majority = Math.floor(this.all.length / 2) + 1;
    this.types = new Set(world.profile.messageTypes);
  }

  allows(kind: SimulatedFaultKind): boolean {
    return this.faults.kinds.includes(kind);
  }

  name(node: number): string {
    return itemAt(this.world.cluster.names, node);
  }

  anyNode(): number {
    return this.dice.between(0, this.all.length - 1);
  }

  anyType(): string | undefined {
    return this.dice.pick([...this.types]);
  }

  /** The leader, or else the node that is most likely to act as one. */
  leader(): number {
    const { leaders, clients } = this.world;
    return leaders.leader ?? leaders.elections.at(-1)?.node ?? clients.lastAcknowledged ?? this.anyNode();
  }

  others(node: number): number[] {
    return this.dice.shuffle(this.all.filter((each) => each !== node));
  }

  /** Tries the candidates that can reach a majority, until one of them is leader. */
  *changeLeader(among: readonly number[] = this.others(this.world.leaders.leader ?? -1)): Steps {
    const { leaders, profile, timing } = this.world;
    const candidates = among.filter((node) => this.reachable(node) >= this.majority);
    if (candidates.length === 0) return;
    if (profile.leaderTypes.length === 0) yield { do: 'advance', ms: Math.round(timing.electionUs / 500) };
    else if (!this.allows('clock-jump')) yield* this.awaitLeader(candidates);
    else {
      const before = leaders.leader;
      for (const node of candidates) {
        yield { do: 'elect', node: this.name(node), ...(this.dice.chance(0.7) && { ms: 0 }), optional: true };
        if (leaders.leader === node || (leaders.leader !== before && candidates.includes(leaders.leader ?? -1))) return;
      }
      // A protocol may choose the successor itself, or refuse votes until the other nodes have timed out too.
      const isVacant = candidates.length >= this.majority && this.reachable(this.leader()) < this.majority;
      if (isVacant && (!this.world.cluster.network.hasRules || this.dice.chance(0.3)))
        yield* this.awaitLeader(candidates);
    }
  }

  *awaitLeader(candidates: readonly number[]): Steps {
    const ms = Math.round((3 * this.world.timing.failoverUs) / 1_000);
    yield { do: 'wait_for_leader', nodes: candidates.map((node) => this.name(node)), ms, optional: true };
  }

  *timeout(): Steps {
    yield { do: 'timeout', node: this.name(this.anyNode()), optional: true };
  }

  /** Separates the given nodes from all others. */
  *isolate(...groups: readonly (readonly number[])[]): Steps {
    yield {
      do: 'partition',
      groups: groups.map((group) => group.toSorted((a, b) => a - b).map((node) => this.name(node))),
    };
  }

  /** The node and up to a minority of others, or up to half of an even cluster. */
  minorityWith(node: number): number[] {
    return [node, ...this.others(node).slice(0, this.dice.between(0, Math.max(0, (this.all.length >> 1) - 1)))];
  }

  *partition(): Steps {
    yield* this.isolate(this.minorityWith(this.target()));
  }

  *bridge(): Steps {
    const [bridge = 0, ...rest] = this.dice.shuffle(this.all);
    const half = rest.length >> 1;
    yield* this.isolate([bridge, ...rest.slice(0, half)], [bridge, ...rest.slice(half)]);
  }

  *oneWay(): Steps {
    const node = this.name(this.target());
    yield { do: 'partition', ...(this.dice.chance(0.5) ? { from: node } : { to: node }) };
  }

  *drop(): Steps {
    yield { do: 'drop', ...this.pattern(), ...this.extent(), optional: true };
  }

  *hold(): Steps {
    yield { do: 'hold', ...this.pattern(), ...this.extent(), optional: true };
  }

  /** Holds the next message that the node sends, or the next few. */
  *holdNext(node: number): Steps {
    const { dice } = this;
    const type = dice.chance(0.4) ? this.anyType() : undefined;
    yield {
      do: 'hold',
      from: this.name(node),
      ...(type !== undefined && { type }),
      count: dice.pick([1, 1, this.all.length - 1]) || 1,
      optional: true,
    };
  }

  *delay(): Steps {
    yield { do: 'delay', ...this.pattern(), ...this.extent(), ms: this.duration(), optional: true };
  }

  *duplicate(): Steps {
    const { dice } = this;
    const rule = { ...this.pattern(), ...this.extent(), optional: true };
    yield dice.chance(0.5) ? { do: 'hold', copy: true, ...rule } : { do: 'duplicate', ...rule, ms: this.duration() };
  }

  /** Releases everything, or the messages like one of the held messages. */
  *release(): Steps {
    const { dice } = this;
    const packet = dice.pick(this.world.cluster.network.heldPackets);
    if (packet === undefined) return;
    const similar = { to: this.name(packet.to), type: packet.type, ...(dice.chance(0.5) && { count: 1 }) };
    yield { do: 'release', ...(dice.chance(0.6) && similar), optional: true };
  }

  *pause(): Steps {
    const paused = this.all.filter((node) => this.world.cluster.processAt(node).isPaused);
    if (paused.length > 0) yield { do: 'resume' };
    else yield { do: 'pause', node: this.name(this.target()), optional: true };
  }

  /** Crashes one node, several or all, either now or right after a send. */
  *crash(): Steps {
    const scope = this.dice.between(0, 9);
    if (scope < 6) yield* this.crashNode(scope < 4 ? this.target() : undefined);
    else if (scope < 7) yield { ...this.crashStep(), nodes: this.others(this.target()).map((node) => this.name(node)) };
    else yield* this.crashAfterSend(undefined);
  }

  /** Without a node, crashes all of them. */
  *crashNode(node: number | undefined): Steps {
    yield { ...this.crashStep(), ...(node !== undefined && { node: this.name(node) }) };
  }

  *restart(nodes: readonly number[]): Steps {
    const names = nodes.map((node) => this.name(node));
    if (names.length > 0)
      yield { ...this.crashStep(), ...(names.length === 1 ? { node: names[0] } : { nodes: names }), ms: 0 };
  }

  /** A node's unsynced writes are most exposed between a send and the end of that step. */
  *crashAfterSend(node: number | undefined, chosenType?: string): Steps {
    const { dice, world } = this;
    const isLeader = node !== undefined && node === world.leaders.leader;
    const types = isLeader ? world.profile.leaderTypes : [...this.types];
    const type = chosenType ?? (dice.chance(0.85) ? dice.pick(types) : undefined);
    const trigger = type === undefined ? { to: CLIENT } : { type };
    yield { ...this.crashStep(), ...(node !== undefined && { node: this.name(node) }), ...trigger, optional: true };
  }

  /** A logged step or state counts as atomic, so it would not describe a node that crashes halfway through storing it. */
  get canInterruptWrites(): boolean {
    const { profile, cluster } = this.world;
    return (
      profile.writesFiles && cluster.logObservers.length === 0 && (this.allows('kill') || this.allows('power-loss'))
    );
  }

  /**
   * A kill keeps the operation, which a power loss often undoes. After a write or a rename, a kill would also require
   * the recovery to sync what it reads, which a real kernel does by itself within seconds.
   */
  *crashAfterOperation(node: number, after: FileOperation, fields: Pick<Step, 'skip' | 'ms'>): Steps {
    const isKill = this.allows('kill') && after !== 'write' && after !== 'rename' && this.dice.chance(0.7);
    const isPowerLoss = this.allows('power-loss') && !isKill;
    yield {
      do: 'crash',
      node: this.name(node),
      after,
      ...fields,
      ...(isPowerLoss && { power_loss: true }),
      optional: true,
    };
  }

  *restartCrashed(): Steps {
    const { nodes } = this.world.cluster;
    if (nodes.some(({ isRunning, isSpare }) => !isRunning && !isSpare)) yield { do: 'restart', optional: true };
  }

  /** Ends all faults of the network and of processes. */
  *healAll(): Steps {
    const { nodes, network } = this.world.cluster;
    if (nodes.some(({ isPaused }) => isPaused)) yield { do: 'resume' };
    yield* this.restartCrashed();
    if (network.hasFaults) yield { do: 'heal' };
    if (network.hasRules || network.heldPackets.length > 0) yield { do: 'release', optional: true };
  }

  /** Heals all faults, and waits until no node counts against the crash budget. */
  *awaitRecovery(): Steps {
    const { crashes } = this.world;
    yield* this.healAll();
    if (crashes.isRecovering) yield { do: 'advance', ms: Math.ceil(crashes.recoveryUs / 1_000) };
  }

  /** Bugs need a large error, so the offset is usually at the bound. `sign` is negative for a clock that is behind. */
  *skewClock(node = this.target(), sign = this.dice.pick([-1, -1, 1, 1, 0.1, -0.1]) ?? 1): Steps {
    yield { do: 'clock', node: this.name(node), offset_ms: (sign * clockBounds(this.world.plan).skewMs) / 2 };
  }

  *driftClock(node = this.target(), sign = this.dice.chance(0.5) ? 1 : -1): Steps {
    yield { do: 'clock', node: this.name(node), drift: sign * clockBounds(this.world.plan).drift };
  }

  *failDisk(error: 'EIO' | 'ENOSPC'): Steps {
    const { dice } = this;
    for (const node of dice.chance(0.7) ? [this.target()] : this.all)
      yield {
        do: 'disk',
        node: this.name(node),
        error,
        ...(dice.chance(0.3) && { count: dice.between(2, 10) }),
        optional: true,
      };
  }

  /** No protocol survives the corruption of a majority. */
  *corrupt(): Steps {
    const node =
      this.corrupted.size < largestMinority(this.all.length) ? this.target() : this.dice.pick([...this.corrupted]);
    if (node === undefined) return;
    this.corrupted.add(node);
    yield { do: 'disk', node: this.name(node), error: 'corrupt', optional: true };
  }

  /** Shuts a node down gracefully. Most stopped nodes restart at once. */
  *stop(): Steps {
    const ms = this.dice.chance(0.6) ? 0 : this.duration();
    yield { do: 'stop', node: this.name(this.target()), ms, optional: true };
  }

  /** Spare nodes join in the order of the broadcast topology, which keeps it connected. */
  *startSpare(): Steps {
    const { plan, cluster } = this.world;
    const node = faultTargets(plan, 'start').find((each) => cluster.processAt(each).isSpare);
    if (node !== undefined && this.allows('start')) yield { do: 'start', node: this.name(node) };
  }

  upgradable(): number[] {
    const { plan, cluster } = this.world;
    return faultTargets(plan, 'upgrade').filter((node) => cluster.processAt(node).canUpgrade);
  }

  *upgrade(): Steps {
    const { dice } = this;
    const node = dice.pick(this.upgradable());
    if (node !== undefined)
      yield { do: 'upgrade', node: this.name(node), ...(dice.chance(0.3) && { ms: this.duration() }) };
  }

  /** Two nodes campaign at nearly the same time. */
  *race(): Steps {
    const { dice, world } = this;
    for (const node of this.others(world.leaders.leader ?? -1).slice(0, 2)) {
      yield { do: 'timeout', node: this.name(node), optional: true };
    }
    yield { do: 'advance', ms: dice.logUniform(world.timing.roundUs / 8_000, world.timing.roundUs / 1_000) };
  }

  /** From one message delay to several failovers, and sometimes beyond timeouts that the profile does not show. */
  duration(): number {
    const { roundUs, failoverUs } = this.world.timing;
    if (this.dice.chance(0.1)) return this.dice.logUniform(failoverUs / 1_000, TIMEOUT_MAX_MS);
    return this.dice.logUniform(roundUs / 8_000, (2 * failoverUs) / 1_000);
  }

  /** Makes the rare types, such as a snapshot, available to later rules. */
  watchTypes(): void {
    this.world.cluster.packetObservers.push(({ to, type }) => {
      if (to >= 0) this.types.add(type);
    });
  }

  /** Most crashed nodes restart at once. */
  private crashStep(): Step {
    const { dice } = this;
    const isPowerLoss = this.allows('power-loss') && (!this.allows('kill') || dice.chance(0.75));
    return { do: 'crash', ...(isPowerLoss && { power_loss: true }), ms: dice.chance(0.7) ? 0 : this.duration() };
  }

  target(): number {
    return this.dice.chance(0.5) ? this.leader() : this.anyNode();
  }

  private pattern(): Pick<Step, 'from' | 'to' | 'type'> {
    const { dice } = this;
    const type = dice.chance(0.8) ? this.anyType() : undefined;
    const end = dice.between(0, 2);
    const node = this.name(this.target());
    return { ...(end === 0 && { from: node }), ...(end === 1 && { to: node }), ...(type !== undefined && { type }) };
  }

  private extent(): Pick<Step, 'count' | 'probability'> {
    const { dice } = this;
    const extent = dice.between(0, 3);
    // Shrinking can replace a probability by specific messages only if no latency depends on its random numbers.
    if (extent === 0 && this.world.plan.latency.distribution === 'constant')
      return { probability: dice.between(1, 5) / 10 };
    return extent === 1 ? {} : { count: dice.between(1, this.all.length) };
  }

  /** The number of responsive nodes with which the node can exchange messages, including itself. */
  private reachable(node: number): number {
    const { cluster } = this.world;
    const { network } = cluster;
    const isUp = (each: number): boolean => cluster.processAt(each).isRunning && !cluster.processAt(each).isPaused;
    if (!isUp(node)) return 0;
    return this.all.filter((each) => isUp(each) && !network.isBlocked(node, each) && !network.isBlocked(each, node))
      .length;
  }
}
