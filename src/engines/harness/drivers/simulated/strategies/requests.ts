/** Generates the client steps of a schedule. For registers and sessions they are explicit, so that a shrunk scenario reads as a story. */

import type { Step } from '../../../scenario.ts';
import type { Packet } from '../packet.ts';
import type { World } from '../world.ts';
import type { Dice } from './dice.ts';
import type { Nemesis, Steps } from './nemesis.ts';
import { nextSessionStep } from './session-steps.ts';

const BURST_MAX = 40;
const KEYS_READ_MAX = 5;
/** The wait of each attempt, as a share of the failover time. */
const RETRY_FAILOVERS = [0, 0.1, 0.4, 1];

export class Requests {
  private nextValue = 1;
  /** The last value that was written to each key. */
  private readonly written = new Map<number, number>();
  private readonly casShare: number;
  private focusedKey: number | undefined;
  private readonly world: World;
  private readonly dice: Dice;
  private readonly nemesis: Nemesis;

  constructor(world: World, dice: Dice, nemesis: Nemesis) {
    this.world = world;
    this.dice = dice;
    this.nemesis = nemesis;
    this.casShare = dice.pick([0, 0.2, 0.5]) ?? 0;
  }

  /** The leader, a node that may still consider itself leader, or any node. */
  target(): number {
    const { dice, nemesis, world } = this;
    if (dice.chance(0.25)) return this.serving(nemesis.anyNode());
    return this.serving((dice.chance(0.5) ? dice.pick(world.leaders.actingLeaders) : undefined) ?? nemesis.leader());
  }

  /** Sends all further requests to one key, so that they conflict. */
  focus(key = this.dice.between(0, (this.world.plan.keys ?? 1) - 1)): void {
    this.focusedKey = key;
  }

  /** `ms` is the longest wait for the response. */
  *write(node = this.target(), { count = 1, ms }: Pick<Step, 'count' | 'ms'> = {}): Steps {
    const { dice } = this;
    const key = this.key();
    const expected = dice.chance(0.3) ? this.written.get(key) : this.lastConfirmed(key);
    const value = this.nextValue;
    this.nextValue += count;
    this.written.set(key, value + count - 1);
    if (count > 1) yield* this.operation({ do: 'write', key, value, count }, node, ms);
    else if (expected !== undefined && dice.chance(0.25) && this.world.plan.workload.hasCas === true)
      yield* this.operation({ do: 'cas', key, expected, value }, node, ms);
    else yield* this.operation({ do: 'write', key, value }, node, ms);
  }

  /** After an unconfirmed write, the read may be a compare-and-set from the earlier value, whose failure shows the write. */
  *read(node = this.target(), ms?: number): Steps {
    const key = this.key();
    const expected = this.lastConfirmed(key);
    const isInDoubt = expected !== undefined && expected !== this.written.get(key);
    const isCas = isInDoubt && this.world.plan.workload.hasCas === true && this.dice.chance(this.casShare);
    yield* this.operation(
      isCas ? { do: 'cas', key, expected, value: this.nextValue++ } : { do: 'read', key },
      node,
      ms,
    );
  }

  /** Writes at the node, and returns the messages between nodes that followed, so that a fault can aim at one of them. */
  *rehearse(node: number): Generator<Step, Packet[]> {
    const { cluster, timing } = this.world;
    const packets: Packet[] = [];
    const observer = (packet: Packet): void => {
      if (packet.to >= 0 && packet.to !== packet.from) packets.push(packet);
    };
    cluster.packetObservers.push(observer);
    yield* this.write(node, { ms: Math.ceil(timing.responseUs / 1_000) });
    cluster.packetObservers.splice(cluster.packetObservers.indexOf(observer), 1);
    return packets;
  }

  /** A read or a write. */
  *any(node = this.target(), ms?: number): Steps {
    yield* this.dice.chance(0.6) ? this.write(node, { ms }) : this.read(node, ms);
  }

  /** Repeats a request at the nodes until one succeeds, as a client does during a failover. */
  *retry(kind: 'read' | 'write', nodes: readonly number[]): Steps {
    const { clients, cluster, leaders, timing } = this.world;
    const { operations } = clients.log;
    const first = operations.length;
    for (const share of RETRY_FAILOVERS) {
      const node = nodes.find((each) => each === leaders.leader) ?? this.dice.pick(nodes);
      const ms = Math.ceil(Math.max(timing.responseUs, share * timing.failoverUs) / 1_000);
      const endUs = cluster.nowUs + 1_000 * ms;
      yield* kind === 'read' ? this.read(node, ms) : this.write(node, { ms });
      if (operations.slice(first).some(({ outcome }) => outcome === 'ok')) return;
      if (cluster.nowUs < endUs && operations.at(-1)?.isRejected !== true) yield { do: 'advance', ms };
    }
  }

  *readAll(node: number): Steps {
    if (!this.world.plan.workload.isRegister) return yield* this.read(node);
    const keys = Math.min(KEYS_READ_MAX, this.world.plan.keys ?? 1);
    for (let key = 0; key < keys; key++) yield { do: 'read', node: this.nemesis.name(this.serving(node)), key };
  }

  /** Enough writes to exceed a batch or to trigger a snapshot. */
  *burst(node = this.target(), countMax = BURST_MAX): Steps {
    yield* this.write(node, { count: Math.round(this.dice.logUniform(3, countMax)) });
  }

  /** The node itself if it serves clients, and otherwise a random one that does. */
  private serving(node: number): number {
    const { clientNodes } = this.world.cluster;
    return clientNodes.includes(node) ? node : (this.dice.pick(clientNodes) ?? node);
  }

  private *operation(step: Step, preferred: number, waitMs: number | undefined): Steps {
    const { world, nemesis, dice } = this;
    const node = this.serving(preferred);
    const target = { node: nemesis.name(node) };
    if (world.plan.workload.isRegister) {
      // The next step often begins while the request is in progress.
      const ms = waitMs ?? (dice.chance(0.25) ? dice.pick([0, this.latencies(1.5), this.latencies(2.5)]) : undefined);
      yield { ...step, ...target, ...(ms !== undefined && { ms }) };
      return;
    }
    if (world.clients.source.sessions !== undefined)
      return yield* this.sessionSteps(step.count ?? dice.between(1, 3), node, waitMs);
    if (waitMs !== undefined) {
      yield { do: 'load', ...target, count: step.count ?? dice.between(1, 2), ms: 0 };
      yield { do: 'advance', ms: Math.min(waitMs, Math.ceil(world.timing.responseUs / 1_000)) };
      return;
    }
    const ms = this.latencies(2);
    yield { do: 'load', ...(dice.chance(0.5) && target), count: step.count ?? dice.between(1, 4), ms };
    if (dice.chance(0.75)) yield { do: 'advance', ms: this.latencies(6) };
  }

  /** Continues open sessions and starts new ones. Some batches are concurrent, and some go to several nodes. */
  *sessionSteps(count: number, node: number, waitMs?: number): Steps {
    const { world, dice } = this;
    const overlap = dice.pick([0, 0, 0.5, 1]) ?? 0;
    const isSpread = waitMs === undefined && dice.chance(0.5);
    for (let index = 0; index < count; index++) {
      const step = nextSessionStep(world, dice, isSpread ? this.target() : node);
      const ms = dice.chance(overlap) ? dice.pick([0, 0, this.latencies(1.5), this.latencies(2.5)]) : waitMs;
      if (step !== undefined) yield { ...step, ...(ms !== undefined && { ms }) };
    }
  }

  latencies(count: number): number {
    return Number((count * this.world.plan.latency.meanMs).toPrecision(2));
  }

  /** The value that the last successful request wrote or read. */
  private lastConfirmed(key: number): number | undefined {
    const { input, output } =
      this.world.clients.log.operations.findLast((each) => each.key === key && each.outcome === 'ok') ?? {};
    const value = Array.isArray(input) ? input[1] : (input ?? output);
    return typeof value === 'number' ? value : undefined;
  }

  private key(): number {
    return this.focusedKey ?? this.dice.between(0, (this.world.plan.keys ?? 1) - 1);
  }
}
