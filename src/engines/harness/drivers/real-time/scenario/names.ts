/** Resolves the node references of a scenario in real time, and waits for leaders. */

import { itemAt } from '../../../../../kernel/invariant.ts';
import type { Prng } from '../../../../../kernel/prng.ts';
import { shuffle } from '../../../faults/target.ts';
import { clientNodes, nodesNamed } from '../../../roles.ts';
import { FOLLOWER, LEADER } from '../../../scenario.ts';
import { ImpossibleStep } from '../../simulated/node-names.ts';
import { type LiveRun, STEP_MS } from '../live-run.ts';
import type { FindLeader, Stage } from '../real-time-driver.ts';
import type { ScenarioClock } from './clock.ts';
import type { ScenarioFaults } from './faults.ts';

interface NamesOptions {
  readonly run: LiveRun;
  readonly clock: ScenarioClock;
  readonly faults: ScenarioFaults;
  /** A clause that says why, if the leader cannot be identified. */
  readonly findLeader: FindLeader | string;
  readonly replicasOf: NonNullable<Stage['replicasOf']>;
  readonly failoverMs: number;
}

export class ScenarioNames {
  private readonly options: NamesOptions;
  private readonly rng: Prng;
  private readonly bound = new Map<string, number>();
  private readonly named = new Set<number>();
  private lastLeader: number | undefined;
  /** The leader that the last `wait_for_leader` found, unless it has crashed since. */
  private awaitedLeader: number | undefined;

  constructor(options: NamesOptions) {
    this.options = options;
    this.rng = options.run.rng.fork('steps');
  }

  /** A role stands for a random one of its nodes, and preferably for one that suits the step. */
  async resolve(
    name = LEADER,
    isSuitable = (node: number) => this.options.run.cluster.isRunning(node),
  ): Promise<number> {
    const named = nodesNamed(this.options.run.plan, name);
    if (named.length > 0) return shuffle(named.filter(isSuitable), this.rng)[0] ?? itemAt(named, 0);
    if (name !== LEADER && name !== FOLLOWER)
      return this.bound.get(name) ?? impossible(`an earlier step did not name ${name}`);
    const leader = await this.currentLeader();
    if (name === LEADER) return leader;
    const followers = this.replicasAmong(this.options.run.runningNodes()).filter((node) => node !== leader);
    return shuffle(followers, this.rng)[0] ?? impossible('no follower was running');
  }

  /** A role stands for all of its nodes. */
  async resolveAll(names: readonly string[]): Promise<number[]> {
    const nodes: number[] = [];
    for (const name of names) {
      const named = nodesNamed(this.options.run.plan, name);
      nodes.push(...(named.length > 0 ? named : [await this.resolve(name)]));
    }
    return nodes;
  }

  /** Waits for one of `nodes` to lead, or else for a new leader of the connected majority. */
  async awaitLeader(nodes: readonly number[] | undefined, limitMs: number): Promise<number> {
    const { findLeader, faults } = this.options;
    if (typeof findLeader === 'string') return impossible(findLeader);
    const candidates = (): number[] =>
      nodes === undefined
        ? this.replicasAmong(faults.connectedMajority() ?? faults.responsiveNodes()).filter(
            (node) => node !== this.awaitedLeader,
          )
        : faults.responsiveNodes().filter((node) => nodes.includes(node));
    const leader = await this.poll(() => findLeader(candidates()), limitMs);
    this.awaitedLeader = this.replicasAmong([leader])[0] ?? this.awaitedLeader;
    return leader ?? impossible(`no such leader was elected within ${Math.round(limitMs)} ms`);
  }

  /** A node that has restarted can only lead after a new election. */
  crashed(node: number): void {
    if (this.awaitedLeader === node) this.awaitedLeader = undefined;
  }

  bind(name: string, node: number): void {
    this.bound.set(name, node);
    this.named.add(node);
  }

  /** Names the nodes other than the leader in random order, beginning with those that have no name yet. */
  bindFollowers(names: readonly string[], leader: number): void {
    const others = this.options.replicasOf(leader).filter((node) => node !== leader);
    if (others.length < names.length) impossible(`the leader had fewer than ${names.length} followers`);
    const ranked = shuffle(others, this.rng).sort((a, b) => Number(this.named.has(a)) - Number(this.named.has(b)));
    for (const [index, name] of names.entries()) this.bind(name, itemAt(ranked, index));
  }

  /** If the leader cannot be identified, the node that last acknowledged a write stands in for it. */
  private async currentLeader(): Promise<number> {
    const { run, findLeader, faults, failoverMs } = this.options;
    if (typeof findLeader === 'string') return run.cluster.lastAcknowledged ?? itemAt(clientNodes(run.plan), 0);
    const find = async (): Promise<number | undefined> => {
      const majority = this.replicasAmong(faults.connectedMajority() ?? []);
      const others = this.replicasAmong(faults.responsiveNodes()).filter((node) => !majority.includes(node));
      const leader = (await findLeader(majority)) ?? (await findLeader(others));
      // A leader that cannot show that it leads keeps the name until it has a successor.
      const { lastLeader } = this;
      const isCutOff = lastLeader !== undefined && run.cluster.isRunning(lastLeader) && !majority.includes(lastLeader);
      return leader ?? (isCutOff ? lastLeader : undefined);
    };
    return (await this.poll(find, failoverMs)) ?? impossible('there was no leader');
  }

  private replicasAmong(nodes: readonly (number | undefined)[]): number[] {
    return this.options.replicasOf().filter((node) => nodes.includes(node));
  }

  /** A request that names no receiver goes to the leader, unless its role serves no clients. */
  async receiver(name: string | undefined): Promise<number> {
    const { run } = this.options;
    const nodes = clientNodes(run.plan);
    if (name !== undefined || this.replicasAmong(nodes).length > 0) return this.resolve(name);
    return nodes.find((node) => run.cluster.isRunning(node)) ?? itemAt(nodes, 0);
  }

  private async poll(find: () => Promise<number | undefined>, limitMs: number): Promise<number | undefined> {
    const { run, clock } = this.options;
    const untilMs = run.nowMs() + limitMs;
    for (;;) {
      const leader = await find();
      this.lastLeader = this.replicasAmong([leader])[0] ?? this.lastLeader;
      if (leader !== undefined || run.nowMs() >= untilMs) return leader;
      await clock.sleep(STEP_MS);
    }
  }
}

function impossible(reason: string): never {
  throw new ImpossibleStep(reason);
}
