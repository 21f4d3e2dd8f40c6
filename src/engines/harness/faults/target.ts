/**
 * The nodes and links that a fault affects.
 *
 * Randomly placed faults rarely expose bugs. Faults therefore target the leader, or else the node that last
 * acknowledged a write.
 */
import { itemAt } from '../../../kernel/invariant.ts';
import type { Prng } from '../../../kernel/prng.ts';

/** A directed link between two node indexes. */
export type Link = readonly [from: number, to: number];

export interface Target {
  /** The leader at injection time. A replay retargets the fault to its own current leader. */
  readonly targetNode: number;
  /** The links that a network fault affects. */
  readonly links: readonly Link[];
  /** The nodes that a process fault pauses or kills. */
  readonly processes: readonly number[];
  /** The fault spares the leader on purpose, so `targetNode` is a follower. */
  readonly isFollower?: boolean | undefined;
  /** The nodes that can take over from each other; by default, all nodes. */
  readonly replicas?: readonly number[] | undefined;
  /** The name of a command fault. */
  readonly command?: string | undefined;
  /** Replaces the kind's description, for a scenario's rule that selects messages by their content. */
  readonly description?: string | undefined;
}

export interface Targeting {
  readonly nodes: number;
  /** The leader. */
  readonly at: number;
  /** The number of earlier faults of any kind. */
  readonly before: number;
  readonly rng: Prng;
}

export function allLinks(nodes: number): Link[] {
  const numbers = Array.from({ length: nodes }, (_, node) => node);
  return numbers.flatMap((from) => numbers.flatMap((to): Link[] => (from === to ? [] : [[from, to]])));
}

export function shuffle(numbers: readonly number[], rng: Prng): number[] {
  const result = [...numbers];
  for (let last = result.length - 1; last > 0; last--) {
    const other = rng.nextInt(last + 1);
    [result[last], result[other]] = [itemAt(result, other), itemAt(result, last)];
  }
  return result;
}

/** Retargets a replayed fault to the current leader by swapping it with the original target. */
export function retarget({ targetNode, links, processes, ...labels }: Target, at: number): Target {
  const swapped = (node: number): number => (node === targetNode ? at : node === at ? targetNode : node);
  return {
    ...labels,
    targetNode: at,
    links: links.map(([from, to]) => [swapped(from), swapped(to)]),
    processes: processes.map(swapped),
  };
}

/** The targets that a test file can name; `minority` includes the leader. */
export const TARGET_NAMES = ['leader', 'follower', 'minority', 'all'] as const;
export type TargetName = (typeof TARGET_NAMES)[number];

/** `others` are the nodes other than the leader, in random order. */
export type Aim = (targeting: Targeting, others: readonly number[]) => Pick<Target, 'links' | 'processes'>;

export const leaderProcess: Aim = ({ at }) => ({ links: [], processes: [at] });

export const allThenLeader: Aim = ({ at, before }, others) => ({
  links: [],
  processes: before % 2 === 0 ? [at, ...others] : [at],
});

export const everyLink: Aim = ({ nodes }) => linksWhere(nodes, () => true);

/** Alternates between the largest minority, which exposes a wrong quorum size, and the leader alone. */
export const minorityLinks: Aim = ({ nodes, at, before }, others) => {
  const size = before % 2 === 1 ? 1 : Math.max(1, Math.floor((nodes - 1) / 2));
  const side = new Set([at, ...others.slice(0, size - 1)]);
  return linksWhere(nodes, ([from, to]) => side.has(from) !== side.has(to));
};

/** Alternates between the links to the leader and the links from it. */
export const oneWayLinks: Aim = ({ nodes, at, before }) =>
  linksWhere(nodes, ([from, to]) => (before % 2 === 1 ? from : to) === at);

/** The leader is in one of the halves. As the bridge node, it would lose no follower. */
export const bridgeLinks: Aim = ({ nodes, at }, [bridge, ...rest]) => {
  const side = new Set([at, ...rest.slice(0, Math.floor((rest.length - 1) / 2))]);
  return linksWhere(nodes, ([from, to]) => from !== bridge && to !== bridge && side.has(from) !== side.has(to));
};

function linksWhere(nodes: number, isAffected: (link: Link) => boolean): ReturnType<Aim> {
  return { links: allLinks(nodes).filter(isAffected), processes: [] };
}
