/**
 * Renames nodes in a protocol's plain data, based on field names: a declared field holds a node, a list of nodes, or a
 * list indexed by node. This enables symmetry reduction, which merges up to six states into one with three nodes.
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import type { AnyDefinition, NodeFields } from '../../protocols/definition.ts';
import type { ActorModel } from '../actors/actor-model.ts';
import type { ClusterAction } from './cluster-actions.ts';
import type { ClusterEnvironment, ClusterObservation } from './cluster-environment.ts';
import type { NodeCell } from './node-step.ts';

/** `names` maps each node to its new index. Field order is preserved, so equal states still serialize identically. */
export function renameNodes(value: unknown, fields: NodeFields, names: readonly NodeIndex[]): unknown {
  return new NodeRenaming(fields, names).rename(value);
}

/**
 * Applies one permutation to many states. States share most of their parts (logs, entries, configurations), so each
 * part is renamed once, and a part that mentions no node keeps its identity.
 */
class NodeRenaming {
  private readonly names: readonly NodeIndex[];
  private readonly kinds = new Map<string, keyof NodeFields | 'config'>([['config', 'config']]);
  private readonly cache = new WeakMap<object, unknown>();

  constructor(fields: NodeFields, names: readonly NodeIndex[]) {
    this.names = names;
    for (const kind of ['node', 'nodes', 'byNode'] as const)
      for (const field of fields[kind]) if (!this.kinds.has(field)) this.kinds.set(field, kind);
  }

  rename(value: unknown): unknown {
    if (typeof value !== 'object' || value === null) return value;
    const cached = this.cache.get(value);
    if (cached !== undefined) return cached;
    const renamed = Array.isArray(value) ? this.renameItems(value) : this.renameFields(value);
    this.cache.set(value, renamed);
    return renamed;
  }

  private renameItems(items: readonly unknown[]): unknown {
    const renamed = items.map((item) => this.rename(item));
    return renamed.some((item, at) => item !== items[at]) ? renamed : items;
  }

  private renameFields(value: object): unknown {
    const renamed: Record<string, unknown> = {};
    let isSame = true;
    for (const [field, inner] of Object.entries(value)) {
      const item = this.renameField(field, inner);
      if (item !== inner) isSame = false;
      renamed[field] = item;
    }
    return isSame ? value : renamed;
  }

  private renameField(field: string, inner: unknown): unknown {
    const { names } = this;
    const kind = this.kinds.get(field);
    // All nodes share one config object.
    if (kind === 'config') return inner;
    if (kind === 'node') return typeof inner === 'number' ? (names[inner] ?? inner) : inner;
    if (kind === 'nodes' && Array.isArray(inner))
      return inner.map((node: NodeIndex) => names[node] ?? node).toSorted((a, b) => a - b);
    if (kind === 'byNode' && Array.isArray(inner) && inner.length === names.length)
      return names.map((_, at) => this.rename(inner[names.indexOf(at)]));
    return this.rename(inner);
  }
}

/** Every permutation of the nodes except the identity. */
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

/** The node symmetry of a protocol that declares which of its fields hold node ids. */
export function symmetryOf(definition: AnyDefinition, config: unknown, nodes: number): Pick<Model, 'symmetry'> {
  const fields = definition.nodeFields?.(config);
  if (fields === undefined || nodes > PERMUTED_NODES_MAX) return {};
  const permutations = permutationsOf(nodes);
  const renameInProtocol = renamer(fields, permutations);
  const renameInEnvironment = renamer({ node: ['node'], nodes: ['cutOff'], byNode: [] }, permutations);
  return {
    symmetry: {
      permutations,
      state: (cell, names) => ({
        ...cell,
        state: renameInProtocol(cell.state, names),
        disk: renameInProtocol(cell.disk, names),
      }),
      message: renameInProtocol,
      environment: (environment, names) => withNodeZeroOutside(renameInEnvironment(environment, names), nodes),
    },
  };
}

/** The returned function requires `names` to be an element of `permutations`. */
function renamer(fields: NodeFields, permutations: readonly (readonly NodeIndex[])[]) {
  const renamings = new Map(permutations.map((names) => [names, new NodeRenaming(fields, names)]));
  return <Value>(value: Value, names: readonly NodeIndex[]): Value => renamings.get(names)?.rename(value) as Value;
}

/** A partition is identified by the side without node 0. */
function withNodeZeroOutside(environment: ClusterEnvironment, nodes: number): ClusterEnvironment {
  const { cutOff } = environment;
  if (!cutOff.includes(0)) return environment;
  const others = Array.from({ length: nodes }, (_, node) => node).filter((node) => !cutOff.includes(node));
  return { ...environment, cutOff: others };
}
