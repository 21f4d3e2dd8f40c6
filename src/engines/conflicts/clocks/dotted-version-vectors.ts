/**
 * Dotted version vectors (Preguiça, Baquero, Almeida, Fonte, Gonçalves 2010): the write itself as a dot, the n-th write
 * of a replica, apart from the context, which is what the writer had read. A version is before another if its dot is in
 * the other's context. So two clients that write through one replica from the same old context stay siblings, where a
 * plain vector would let the second one hide the first. One lookup per pair.
 */
import type { Json } from '../../../kernel/canonical-json.ts';
import { type ClockKind, isCount, isRecord, relationOf } from './clock-kind.ts';
import { clockOf, entriesOf, nodeNumbers } from './vector-clocks.ts';

export const dottedVersionVectors: ClockKind = {
  title: 'dotted version vectors',
  paper: 'preguica2010',
  example: '{"dot": ["A", 3], "context": {"A": 1}}',
  fits: (clock) => partsOf(clock) !== undefined,
  order: (versions) => {
    const nodes = nodeNumbers();
    const dotted = versions.map(({ clock }) => {
      const { node, count, context } = partsOf(clock) ?? { node: '', count: 0, context: {} };
      return { node: nodes(node), count, context: clockOf(context, nodes) };
    });
    const isKnown = (one: number, other: number): boolean => {
      const known = dotted[one];
      const knower = dotted[other];
      if (known === undefined || knower === undefined) return false;
      const isSame = known.node === knower.node && known.count === knower.count;
      return isSame || (knower.context[known.node] ?? 0) >= known.count;
    };
    return (one, other) => relationOf(isKnown(one, other), isKnown(other, one));
  },
};

interface Dotted {
  readonly node: string;
  readonly count: number;
  readonly context: Json;
}

function partsOf(clock: Json): Dotted | undefined {
  if (!isRecord(clock) || clock.dot === undefined) return undefined;
  const context = clock.context ?? clock.vv ?? {};
  const [node, count] = dotOf(clock.dot) ?? [];
  return node === undefined || !isCount(count) || entriesOf(context) === undefined
    ? undefined
    : { node, count, context };
}

/** `["A", 3]`, `{"A": 3}` or `A:3`. */
function dotOf(dot: Json): readonly [string, number] | undefined {
  if (Array.isArray(dot) && dot.length === 2 && isCount(dot[1])) return [String(dot[0]), dot[1]];
  const entries = entriesOf(dot) ?? [];
  return entries.length === 1 ? entries[0] : undefined;
}
