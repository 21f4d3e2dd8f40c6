/** Roles divide a cluster into groups of nodes that run different commands, such as a coordinator and its shards. */

export interface Role {
  readonly name: string;
  /** The indexes of its nodes, which are named after it: `shard0`, `shard1`. */
  readonly nodes: readonly number[];
  /** Whether the role receives the requests that name no receiver, and the final reads. */
  readonly servesClients: boolean;
  /** Whether faults that name no target may choose its nodes. */
  readonly isFaultTarget: boolean;
}

interface Members {
  readonly nodes: readonly string[];
  readonly roles?: readonly Role[] | undefined;
}

/** The nodes that receive the requests that name no receiver. */
export function clientNodes({ nodes, roles }: Members): readonly number[] {
  return roles?.flatMap((role) => (role.servesClients ? role.nodes : [])) ?? [...nodes.keys()];
}

/** The nodes that a node name or a role name stands for; empty if the name is unknown. */
export function nodesNamed({ nodes, roles = [] }: Members, name: string): readonly number[] {
  return nodes.includes(name) ? [nodes.indexOf(name)] : (roles.find((role) => role.name === name)?.nodes ?? []);
}
