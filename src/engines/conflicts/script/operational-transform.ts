/**
 * Peer-to-peer operational transformation of text: an operation is transformed against the concurrent operations that
 * were applied before it (Ellis, Gibbs 1989), which are in turn transformed to a common context (as in COT, Sun and Sun
 * 2009).
 *
 * Included for comparison. The transformation satisfies TP1, so two concurrent operations commute, but not TP2, so
 * three can make replicas diverge permanently. Real systems avoid this with a central server. Each character is one
 * operation, and the cost grows quickly with concurrency, so only short scripts are run.
 */
import type { Replica } from './replica.ts';

/** Maximum number of characters inserted and deleted. */
export const TRANSFORMED_MAX = 25;

interface Shift {
  /** Deleting an already deleted character becomes a no-op. */
  readonly kind: 'insert' | 'delete' | 'nothing';
  readonly index: number;
}

interface Operation extends Shift {
  readonly id: string;
  readonly node: number;
  readonly text: string;
  /** The operations that the author had applied. */
  readonly context: ReadonlySet<string>;
}

export function transformedText(): Replica {
  let text = '';
  const history: Operation[] = [];
  const apply = (operation: Operation, { kind, index }: Shift): void => {
    if (kind === 'insert') text = text.slice(0, index) + operation.text + text.slice(index);
    if (kind === 'delete') text = text.slice(0, index) + text.slice(index + 1);
    history.push(operation);
  };
  const replica: Replica<readonly Operation[]> = {
    update: ({ action, index = 0, count = 1, value, nodeIndex, ordinal }) => {
      const kind = action === 'insert' ? 'insert' : 'delete';
      const parts = kind === 'insert' ? Array.from(value as string) : Array.from({ length: count }, () => '');
      for (const [offset, part] of parts.entries()) {
        const context = new Set(history.map(({ id }) => id));
        const at = kind === 'insert' ? index + offset : index;
        const operation = {
          id: `${nodeIndex} ${ordinal} ${offset}`,
          node: nodeIndex,
          kind,
          index: at,
          text: part,
          context,
        } as const;
        apply(operation, operation);
      }
    },
    snapshot: () => [...history],
    merge: (remote) => {
      const appliedIds = new Set(history.map(({ id }) => id));
      for (const operation of remote)
        if (!appliedIds.has(operation.id)) apply(operation, transform(operation, history, new Map()));
    },
    read: () => text,
  };
  return replica as Replica;
}

/** Transforms the operation to apply after `applied`, which includes its whole context. */
function transform(operation: Operation, applied: readonly Operation[], cache: Map<string, Shift>): Shift {
  const cacheKey = `${operation.id}: ${applied.map(({ id }) => id).join()}`;
  const cached = cache.get(cacheKey);
  if (cached !== undefined) return cached;
  const before = applied.filter(({ id }) => operation.context.has(id));
  let shift: Shift = operation;
  for (const other of applied) {
    if (operation.context.has(other.id)) continue;
    shift = transformAgainst(shift, operation.node, transform(other, inOrder(applied, before), cache), other.node);
    before.push(other);
  }
  cache.set(cacheKey, shift);
  return shift;
}

function inOrder(applied: readonly Operation[], chosen: readonly Operation[]): readonly Operation[] {
  const chosenSet = new Set(chosen);
  return applied.filter((operation) => chosenSet.has(operation));
}

/** Insertions at the same position are ordered by node, which is where TP2 fails. */
function transformAgainst(shift: Shift, node: number, other: Shift, otherNode: number): Shift {
  const { kind, index } = shift;
  if (other.kind === 'insert') {
    const isBefore = other.index < index || (other.index === index && (kind === 'delete' || otherNode < node));
    return isBefore ? { kind, index: index + 1 } : shift;
  }
  if (other.kind === 'nothing' || other.index > index) return shift;
  if (other.index < index) return { kind, index: index - 1 };
  return kind === 'delete' ? { kind: 'nothing', index } : shift;
}
