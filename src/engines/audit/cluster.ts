/**
 * The model of a cluster: nodes in failure domains, and replica groups placed on them. A product's rules reduce each
 * group to threshold conditions, so the engine knows no product.
 */

/** `behind`: running, but too far behind to acknowledge writes. `unknown`: named in the input, but not observed. */
export const NODE_STATES = ['up', 'behind', 'down', 'unknown'] as const;
export type NodeState = (typeof NODE_STATES)[number];

export interface ClusterNode {
  readonly name: string;
  /** The product's term, e.g. `secondary`. */
  readonly role: string;
  readonly state: NodeState;
  /** Other names by which a topology file or a request may refer to the node. */
  readonly aliases?: readonly string[];
  readonly host?: string | undefined;
  readonly zone?: string | undefined;
  /** True if the entry stands for several nodes that the output does not list. */
  readonly isPlaceholder?: boolean;
  /** True if the node is up, but the output does not show what it holds or runs. It is in no restart batch. */
  readonly hasUnknownLoad?: boolean;
  /** Matches the name of the node's pod or container, for products that report only a numeric id. */
  readonly podPattern?: RegExp | undefined;
  /** Leaders restart late, which avoids repeated failovers. */
  readonly isLeader?: boolean;
  /** The node must restart after all nodes without this flag, because its role would move to one of them. */
  readonly restartsLast?: boolean;
}

/**
 * The consequences of a failed condition, most severe first. `loses_data`: no up-to-date copy remains online.
 * `may_lose_writes`: the latest acknowledged writes may exist only on the lost nodes.
 */
export const EFFECTS = ['loses_data', 'stops_reads', 'stops_writes', 'may_lose_writes'] as const;
export type Effect = (typeof EFFECTS)[number];

/** `effects` occur unless `needed` of `nodes` are up. */
export interface Condition {
  readonly effects: readonly Effect[];
  /** Indices of the distinct nodes that count. Replicas that are behind are omitted. */
  readonly nodes: readonly number[];
  /** The votes of each node; default 1. */
  readonly weights?: readonly number[] | undefined;
  readonly needed: number;
  /** True if status output shows the effects directly, so that they do not depend on a count of members. */
  readonly isObserved?: true;
  /** Present if the replicas are on unknown nodes. The condition must then hold for every possible placement. */
  readonly placement?: Placement | undefined;
}

/** `replicas` distinct nodes, spread as evenly as possible over `domains`. */
export interface Placement {
  readonly replicas: number;
  readonly domains: readonly (readonly number[])[];
}

export interface GroupMember {
  /** Index in the list of nodes. */
  readonly index: number;
  readonly state: NodeState;
  readonly votes: number;
  /** Arbiters and witnesses vote without data. */
  readonly holdsData: boolean;
  /** Undefined if the role is not known. */
  readonly isLeader?: boolean | undefined;
  readonly isSynchronous?: boolean;
  /** False if the member is never promoted, e.g. with priority 0. */
  readonly canLead?: boolean;
  /** True if an operator can promote it, although no failover does. */
  readonly canSwitchOver?: boolean;
  /** A member takes the leadership over from one with a lower priority. */
  readonly priority?: number | undefined;
}

export interface ReplicaGroup {
  /** E.g. `orders-3`. */
  readonly name: string;
  /** A countable noun, e.g. `partition`. */
  readonly kind: string;
  /** The number of configured replicas that are down, behind or unassigned. */
  readonly missingReplicas: number;
  readonly conditions: readonly Condition[];
  /** The members with their roles. A partition has none, because its replicas are not tied to their nodes. */
  readonly members?: readonly GroupMember[];
  /** Groups with the same label stop together: an outage of one stops reads and writes of all. */
  readonly sharedOutage?: string;
  /** True if the group still serves reads during the shared outage of another group. */
  readonly keepsReads?: boolean;
  /** True if the output shows that the group works now, even if the state of some members is unknown. */
  readonly isSeenAvailable?: boolean;
  /** For a quorum whose loss does not stop the whole cluster: the functions that it stops. */
  readonly controls?: string;
}

export interface Cluster {
  readonly nodes: readonly ClusterNode[];
  readonly groups: readonly ReplicaGroup[];
  /** True if the input is incomplete or contradictory, so that no loss can be called safe. */
  readonly isIncomplete: boolean;
}

export function affectsAvailability({ effects }: Condition): boolean {
  return effects.includes('stops_reads') || effects.includes('stops_writes');
}
