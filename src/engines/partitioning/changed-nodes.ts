/**
 * The nodes after some come, some go and some get another weight. Those that stay keep their order, new ones follow:
 * algorithms that number their nodes depend on it.
 */
import { closestName } from '../../kernel/closest-name.ts';
import { fail, renderReceived } from '../../kernel/failure.ts';

export interface NodeChange<Node> {
  readonly add?: readonly Node[];
  readonly remove?: readonly string[];
  readonly reweight?: readonly { readonly id: string; readonly weight: number }[];
}

export function changedNodes<Node extends { readonly id: string; readonly weight: number }>(
  nodes: readonly Node[],
  { add = [], remove = [], reweight = [] }: NodeChange<Node>,
): Node[] {
  const known = nodes.map(({ id }) => id);
  for (const [index, id] of remove.entries())
    if (!known.includes(id)) unknownNode(`change.remove[${index}]`, id, known);
  for (const [index, { id }] of reweight.entries()) {
    if (!known.includes(id)) unknownNode(`change.reweight[${index}].id`, id, known);
  }
  const weights = new Map(reweight.map(({ id, weight }) => [id, weight]));
  const staying = nodes
    .filter(({ id }) => !remove.includes(id))
    .map((node) => ({ ...node, weight: weights.get(node.id) ?? node.weight }));
  const ids = new Set(staying.map(({ id }) => id));
  for (const [index, { id }] of add.entries()) {
    if (ids.has(id)) takenName(`change.add[${index}].id`, id);
    ids.add(id);
  }
  if (ids.size === 0) return nobodyLeft(remove);
  return [...staying, ...add];
}

function unknownNode(path: string, id: string, known: readonly string[]): never {
  return fail('input/invalid', {
    message: 'the change names a node that does not exist',
    path,
    received: renderReceived(id),
    expected: `the id of a node, such as ${renderReceived(closestName(id, known) ?? known[0])}`,
    nextStep: 'Name one of the nodes, or leave it out of the change.',
  });
}

function takenName(path: string, id: string): never {
  return fail('input/conflict', {
    message: 'a node with this name already exists',
    path,
    received: renderReceived(id),
    expected: 'another id',
    nextStep: 'Give the new node its own id; use change.reweight to change an existing one.',
  });
}

function nobodyLeft(remove: readonly string[]): never {
  return fail('input/conflict', {
    message: 'the change removes every node',
    path: 'change.remove',
    received: renderReceived(remove),
    expected: 'fewer than all nodes',
    nextStep: 'Keep at least one node, or add others in the same change.',
  });
}
