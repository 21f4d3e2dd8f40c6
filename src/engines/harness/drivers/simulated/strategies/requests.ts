/** Generates the client steps of a schedule. For registers and sessions they are explicit, so that a shrunk scenario reads as a story. */

import type { Step } from '../../../scenario.ts';
import type { World } from '../world.ts';
import type { Dice } from './dice.ts';
import type { Nemesis, Steps } from './nemesis.ts';
import { nextSessionStep } from './session-steps.ts';

const BURST_MAX = 40;
const KEYS_READ_MAX = 5;

export class Requests {
  private nextValue = 1;
  /** The last value that was written to each key. */
  private readonly written = new Map<number, number>();
  private readonly world: World;
  private readonly dice: Dice;
  private readonly nemesis: Nemesis;

  constructor(world: World, dice: Dice, nemesis: Nemesis) {
    this.world = world;
    this.dice = dice;
    this.nemesis = nemesis;
  }

  /** The leader, a node that may still consider itself leader, or any node. */
  target(): number {
    const { dice, nemesis, world } = this;
    if (dice.chance(0.25)) return this.serving(nemesis.anyNode());
    return this.serving((dice.chance(0.5) ? dice.pick(world.leaders.actingLeaders) : undefined) ?? nemesis.leader());
  }

  *write(node = this.target(), count = 1): Steps {
    const { dice } = this;
    const key = this.key();
    const expected = this.written.get(key);
    const value = this.nextValue;
    this.nextValue += count;
    this.written.set(key, value + count - 1);
    if (count > 1) yield* this.operation({ do: 'write', key, value, count }, node);
    else if (expected !== undefined && dice.chance(0.25) && this.world.plan.workload.hasCas === true)
      yield* this.operation({ do: 'cas', key, expected, value }, node);
    else yield* this.operation({ do: 'write', key, value }, node);
  }

  *read(node = this.target()): Steps {
    yield* this.operation({ do: 'read', key: this.key() }, node);
  }

  *readAll(node: number): Steps {
    if (!this.world.plan.workload.isRegister) return yield* this.read(node);
    const keys = Math.min(KEYS_READ_MAX, this.world.plan.keys ?? 1);
    for (let key = 0; key < keys; key++) yield { do: 'read', node: this.nemesis.name(this.serving(node)), key };
  }

  /** Enough writes to exceed a batch or to trigger a snapshot. */
  *burst(node = this.target(), countMax = BURST_MAX): Steps {
    yield* this.write(node, Math.round(this.dice.logUniform(3, countMax)));
  }

  /** The node itself if it serves clients, and otherwise a random one that does. */
  private serving(node: number): number {
    const { clientNodes } = this.world.cluster;
    return clientNodes.includes(node) ? node : (this.dice.pick(clientNodes) ?? node);
  }

  private *operation(step: Step, preferred: number): Steps {
    const { world, nemesis, dice } = this;
    const node = this.serving(preferred);
    const target = { node: nemesis.name(node) };
    if (world.plan.workload.isRegister) {
      // The next step often begins while the request is in progress.
      const ms = dice.chance(0.25) ? dice.pick([0, this.latencies(1.5), this.latencies(2.5)]) : undefined;
      yield { ...step, ...target, ...(ms !== undefined && { ms }) };
      return;
    }
    if (world.clients.source.sessions !== undefined)
      return yield* this.sessionSteps(step.count ?? dice.between(1, 3), node);
    const ms = this.latencies(2);
    yield { do: 'load', ...(dice.chance(0.5) && target), count: step.count ?? dice.between(1, 4), ms };
    if (dice.chance(0.75)) yield { do: 'advance', ms: this.latencies(6) };
  }

  /** Continues open sessions and starts new ones. Some batches are concurrent, and some go to several nodes. */
  *sessionSteps(count: number, node: number): Steps {
    const { world, dice } = this;
    const overlap = dice.pick([0, 0, 0.5, 1]) ?? 0;
    const isSpread = dice.chance(0.5);
    for (let index = 0; index < count; index++) {
      const step = nextSessionStep(world, dice, isSpread ? this.target() : node);
      const ms = dice.chance(overlap) ? dice.pick([0, 0, this.latencies(1.5), this.latencies(2.5)]) : undefined;
      if (step !== undefined) yield { ...step, ...(ms !== undefined && { ms }) };
    }
  }

  private latencies(count: number): number {
    return Number((count * this.world.plan.latency.meanMs).toPrecision(2));
  }

  private key(): number {
    return this.dice.between(0, (this.world.plan.keys ?? 1) - 1);
  }
}
