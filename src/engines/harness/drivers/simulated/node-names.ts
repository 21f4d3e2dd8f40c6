/** Resolves the node references in a scenario: real names, roles, names that steps have bound, `leader` and `follower`. */
import { itemAt } from '../../../../kernel/invariant.ts';
import { nodesNamed } from '../../roles.ts';
import { FOLLOWER, LEADER } from '../../scenario.ts';
import type { NodeProcess } from './node-process.ts';
import type { World } from './world.ts';

/** A step cannot happen in this run. The message is a clause that says why. */
export class ImpossibleStep extends Error {}

export class NodeNames {
  private readonly bound: Map<string, number>;
  private readonly named = new Set<number>();
  private readonly world: World;

  constructor(world: World) {
    this.world = world;
    this.bound = new Map(world.cluster.names.map((name, node) => [name, node]));
  }

  /** A role stands for all of its nodes. */
  resolveAll(name: string): readonly number[] {
    const nodes = nodesNamed(this.world.plan, name);
    return nodes.length > 0 ? nodes : [this.resolve(name)];
  }

  /** A role stands for a random one of its nodes, and preferably for one that suits the step. */
  resolve(name: string, isSuitable = (process: NodeProcess): boolean => process.isRunning): number {
    const { cluster, plan, rng } = this.world;
    const role = plan.roles?.find((each) => each.name === name);
    if (role !== undefined) {
      const suitable = role.nodes.filter((node) => isSuitable(cluster.processAt(node)));
      return suitable[rng.nextInt(suitable.length || 1)] ?? itemAt(role.nodes, 0);
    }
    if (name !== LEADER && name !== FOLLOWER) {
      return this.bound.get(name) ?? impossible(`an earlier step did not name ${name}`);
    }
    const leader = this.awaitLeader();
    if (leader === undefined) return impossible('there was no leader');
    if (name === LEADER) return leader;
    const followers = cluster.nodes.flatMap(({ isRunning }, node) => (isRunning && node !== leader ? [node] : []));
    return followers[rng.nextInt(followers.length || 1)] ?? impossible('no follower was running');
  }

  bind(name: string, node: number): void {
    this.bound.set(name, node);
    this.named.add(node);
  }

  /** Names the nodes other than the leader in random order, beginning with those that have no name yet. */
  bindFollowers(names: readonly string[], leader: number): void {
    const { cluster, rng } = this.world;
    const others = cluster.names
      .map((_, node) => ({ node, rank: rng.nextFloat() + (this.named.has(node) ? 1 : 0) }))
      .filter(({ node }) => node !== leader)
      .sort((a, b) => a.rank - b.rank);
    for (const [index, name] of names.entries()) this.bind(name, itemAt(others, index).node);
  }

  /** For a program without a recognizable leader, the node that last acknowledged a write stands in for it. */
  private awaitLeader(): number | undefined {
    const { cluster, leaders, clients, profile, timing } = this.world;
    if (profile.leaderTypes.length === 0) return clients.lastAcknowledged ?? cluster.clientNodes[0];
    cluster.runUntil(() => leaders.leader !== undefined, timing.waitTimeoutUs);
    return leaders.leader;
  }
}

function impossible(reason: string): never {
  throw new ImpossibleStep(reason);
}
