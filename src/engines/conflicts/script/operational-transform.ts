/**
 * Operational transformation of text without a server: an operation that others have overtaken is shifted by what they
 * did (Ellis, Gibbs 1989), which is found by transforming these, too, to where they meet (as in COT, Sun and Sun 2009).
 *
 * Here to be compared with: the shifts satisfy TP1, so two concurrent operations may come in either order, but not TP2,
 * so three may leave replicas with different texts forever. Systems that use it let a server choose one order. One
 * character is one operation; the work grows quickly with those that are concurrent, so only short scripts are played.
 */
import type { Replica } from './replica.ts';

/** Characters inserted and deleted. */
export const TRANSFORMED_MAX = 25;

interface Shift {
  /** A deletion of what somebody else has deleted does nothing. */
  readonly kind: 'insert' | 'delete' | 'nothing';
  readonly index: number;
}

interface Operation extends Shift {
  readonly id: string;
  readonly node: number;
  readonly text: string;
  /** Operations that its maker had applied. */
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
    update: ({ action, index = 0, count = 1, value, number, ordinal }) => {
      const kind = action === 'insert' ? 'insert' : 'delete';
      const parts = kind === 'insert' ? Array.from(value as string) : Array.from({ length: count }, () => '');
      for (const [offset, part] of parts.entries()) {
        const context = new Set(history.map(({ id }) => id));
        const at = kind === 'insert' ? index + offset : index;
        const operation = {
          id: `${number} ${ordinal} ${offset}`,
          node: number,
          kind,
          index: at,
          text: part,
          context,
        } as const;
        apply(operation, operation);
      }
    },
    snapshot: () => [...history],
    merge: (theirs) => {
      const known = new Set(history.map(({ id }) => id));
      for (const operation of theirs)
        if (!known.has(operation.id)) apply(operation, shifted(operation, history, new Map()));
    },
    read: () => text,
  };
  return replica as Replica;
}

/** The operation as it is after `applied`, which holds all that its maker knew. */
function shifted(operation: Operation, applied: readonly Operation[], known: Map<string, Shift>): Shift {
  const place = `${operation.id}: ${applied.map(({ id }) => id).join()}`;
  const found = known.get(place);
  if (found !== undefined) return found;
  const before = applied.filter(({ id }) => operation.context.has(id));
  let shift: Shift = operation;
  for (const other of applied) {
    if (operation.context.has(other.id)) continue;
    shift = shiftedBy(shift, operation.node, shifted(other, inOrder(applied, before), known), other.node);
    before.push(other);
  }
  known.set(place, shift);
  return shift;
}

function inOrder(applied: readonly Operation[], chosen: readonly Operation[]): readonly Operation[] {
  const those = new Set(chosen);
  return applied.filter((operation) => those.has(operation));
}

/** Text inserted at the same place is ordered by node: this is where TP2 fails. */
function shiftedBy(shift: Shift, node: number, other: Shift, otherNode: number): Shift {
  const { kind, index } = shift;
  if (other.kind === 'insert') {
    const isBefore = other.index < index || (other.index === index && (kind === 'delete' || otherNode < node));
    return isBefore ? { kind, index: index + 1 } : shift;
  }
  if (other.kind === 'nothing' || other.index > index) return shift;
  if (other.index < index) return { kind, index: index - 1 };
  return kind === 'delete' ? { kind: 'nothing', index } : shift;
}
