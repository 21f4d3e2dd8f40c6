/**
 * Renaming of nodes in a protocol's plain data, by the names of its members: a member holds a node, a list of nodes, or
 * a list with one item for each node. The checker may permute whatever a protocol declares this way: with three nodes
 * up to six states become one.
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import type { AnyDefinition, NodeMembers } from '../../protocols/definition.ts';
import type { ActorModel } from '../actors/actor-model.ts';
import type { ClusterAction } from './cluster-actions.ts';
import type { ClusterEnvironment, ClusterObservation } from './cluster-environment.ts';
import type { NodeCell } from './node-step.ts';

/** `names` gives each node's new index. The same members in the same order, so that equal states still print alike. */
export function renameNodes(value: unknown, members: NodeMembers, names: readonly NodeIndex[]): unknown {
  return new NodeRenaming(members, names).rename(value);
}

/**
 * One renaming for many states. States share most of their parts (logs, entries, configurations): each part is renamed
 * once, and stays the same object where it names no node.
 */
class NodeRenaming {
  private readonly names: readonly NodeIndex[];
  private readonly kinds = new Map<string, keyof NodeMembers | 'config'>([['config', 'config']]);
  private readonly known = new WeakMap<object, unknown>();

  constructor(members: NodeMembers, names: readonly NodeIndex[]) {
    this.names = names;
    for (const kind of ['node', 'nodes', 'byNode'] as const)
      for (const member of members[kind]) if (!this.kinds.has(member)) this.kinds.set(member, kind);
  }

  rename(value: unknown): unknown {
    if (typeof value !== 'object' || value === null) return value;
    const known = this.known.get(value);
    if (known !== undefined) return known;
    const renamed = Array.isArray(value) ? this.renameItems(value) : this.renameMembers(value);
    this.known.set(value, renamed);
    return renamed;
  }

  private renameItems(items: readonly unknown[]): unknown {
    const renamed = items.map((item) => this.rename(item));
    return renamed.some((item, at) => item !== items[at]) ? renamed : items;
  }

  private renameMembers(value: object): unknown {
    const renamed: Record<string, unknown> = {};
    let isSame = true;
    for (const [member, inner] of Object.entries(value)) {
      const item = this.renameMember(member, inner);
      if (item !== inner) isSame = false;
      renamed[member] = item;
    }
    return isSame ? value : renamed;
  }

  private renameMember(member: string, inner: unknown): unknown {
    const { names } = this;
    const kind = this.kinds.get(member);
    // The same for all, and held by reference.
    if (kind === 'config') return inner;
    if (kind === 'node') return typeof inner === 'number' ? (names[inner] ?? inner) : inner;
    if (kind === 'nodes' && Array.isArray(inner))
      return inner.map((node: NodeIndex) => names[node] ?? node).toSorted((a, b) => a - b);
    if (kind === 'byNode' && Array.isArray(inner) && inner.length === names.length)
      return names.map((_, at) => this.rename(inner[names.indexOf(at)]));
    return this.rename(inner);
  }
}

/** Every renaming of n nodes but the identity. */
export function permutationsOf(nodes: number): readonly (readonly NodeIndex[])[] {
  const all = permute(Array.from({ length: nodes }, (_, node) => node));
  return all.filter((names) => names.some((name, at) => name !== at));
}

function permute(items: readonly NodeIndex[]): readonly (readonly NodeIndex[])[] {
  if (items.length === 0) return [[]];
  return items.flatMap((item, at) =>
    permute([...items.slice(0, at), ...items.slice(at + 1)]).map((rest) => [item, ...rest]),
  );
}

type Model = ActorModel<NodeCell, unknown, ClusterEnvironment, ClusterObservation, ClusterAction>;

const PERMUTED_NODES_MAX = 5;

/** Nodes that are interchangeable, where a protocol declares which of its members name nodes. */
export function symmetryOf(definition: AnyDefinition, config: unknown, nodes: number): Pick<Model, 'symmetry'> {
  const members = definition.nodeMembers?.(config);
  if (members === undefined || nodes > PERMUTED_NODES_MAX) return {};
  const permutations = permutationsOf(nodes);
  const ofProtocol = renamer(members, permutations);
  const ofEnvironment = renamer({ node: ['node'], nodes: ['cutOff'], byNode: [] }, permutations);
  return {
    symmetry: {
      permutations,
      state: (cell, names) => ({
        ...cell,
        state: ofProtocol(cell.state, names),
        disk: ofProtocol(cell.disk, names),
      }),
      message: ofProtocol,
      environment: (environment, names) => withNodeZeroOutside(ofEnvironment(environment, names), nodes),
    },
  };
}

/** `names` is one of the permutations. */
function renamer(members: NodeMembers, permutations: readonly (readonly NodeIndex[])[]) {
  const renamings = new Map(permutations.map((names) => [names, new NodeRenaming(members, names)]));
  return <Value>(value: Value, names: readonly NodeIndex[]): Value => renamings.get(names)?.rename(value) as Value;
}

/** A cut is described by the side without node 0. */
function withNodeZeroOutside(environment: ClusterEnvironment, nodes: number): ClusterEnvironment {
  const { cutOff } = environment;
  if (!cutOff.includes(0)) return environment;
  const others = Array.from({ length: nodes }, (_, node) => node).filter((node) => !cutOff.includes(node));
  return { ...environment, cutOff: others };
}
