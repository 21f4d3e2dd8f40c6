/**
 * Decides, once it is known which write every read saw, whether reads and writes fit a model; polynomial.
 *
 * A view (see `object-models.ts`) exists exactly when its order has no circle after this was repeated until nothing
 * changes: what comes before a read, to the same register, also comes before the write that the read saw. (The pattern
 * CyclicHB of A. Bouajjani et al., POPL 2017; the argument, to take the reads in order and put before each what has to
 * be there, needs no more than that the process's reads are in order.) The patterns CyclicCO, WriteCOInitRead and
 * WriteCORead of the same paper decide causal consistency, and CyclicCF with them causal convergence.
 */
import type { ObjectModel } from './object-models.ts';
import { PrecedenceGraph } from './precedence-graph.ts';
import { INITIAL, type RegisterTable } from './register-table.ts';

/** Nobody has said yet what the read saw. */
export const UNDECIDED = -2;

/** Why one step comes before another. */
export type Reason =
  /** One process did both. */
  | { readonly kind: 'process' }
  /** The second read what the first wrote. */
  | { readonly kind: 'read' }
  /** The process of the second had read the first in the step `by`. */
  | { readonly kind: 'seen'; readonly by: number }
  /** The step `by` came after the first and still returned what the second wrote. */
  | { readonly kind: 'older'; readonly by: number }
  /** The second replaced what the first had read. */
  | { readonly kind: 'replaces' };

export type ViewOrder = PrecedenceGraph<Reason>;

export type Conflict =
  /** The last edge of the order closes a circle. */
  | { readonly kind: 'circle'; readonly order: ViewOrder }
  /** The write `by` came between the write that was read, or the beginning, and the read. */
  | { readonly kind: 'replaced'; readonly order: ViewOrder; readonly read: number; readonly by: number };

export type ViewModel = Exclude<ObjectModel, 'linearizable' | 'sequential'>;

/** By step the write that it saw, or INITIAL, or UNDECIDED. */
export type Sources = Int32Array;

/** In these, what one process's reads saw does not bear on the view of another. */
export const JUDGED_BY_PROCESS: readonly ViewModel[] = [
  'pram',
  'monotonic-writes',
  'monotonic-reads',
  'read-your-writes',
];

/** Judges the view of one process. `causal` and `causal-convergence` have one order for all. */
export function findConflict(
  model: ViewModel,
  table: RegisterTable,
  sources: Sources,
  process: number,
): Conflict | undefined {
  const order: ViewOrder = new PrecedenceGraph(table.steps.length);
  const view = { table, sources, order, own: table.processes[process] ?? [] };
  if (!ORDERS[model](view)) return { kind: 'circle', order };
  if (model === 'causal') return findReplaced(view);
  if (model === 'causal-convergence') return findReplaced(view) ?? orderWrites(view);
  return saturate(view);
}

interface View {
  readonly table: RegisterTable;
  readonly sources: Sources;
  readonly order: ViewOrder;
  /** The steps of the process whose view it is. */
  readonly own: readonly number[];
}

/**
 * What comes before what in every sequential order, as far as the sources are decided. All reads count here, so it also
 * holds that what replaced a value comes after its reads. No conflict does not mean that there is such an order: that
 * is NP-complete.
 */
export function findSequentialConflict(table: RegisterTable, sources: Sources): Conflict | ViewOrder {
  const order: ViewOrder = new PrecedenceGraph(table.steps.length);
  const view = { table, sources, order, own: [...table.steps.keys()] };
  if (!causality(view)) return { kind: 'circle', order };
  for (let edges = -1; edges < order.edges.length; ) {
    edges = order.edges.length;
    const conflict = saturate(view);
    if (conflict !== undefined) return conflict;
    for (const read of view.own) {
      for (const other of othersAfter(view, read)) {
        if (!order.add(read, other, { kind: 'replaces' })) return { kind: 'circle', order };
      }
    }
  }
  return order;
}

/** The pairs that each model keeps in order; false when they make a circle. */
const ORDERS: Readonly<Record<ViewModel, (view: View) => boolean>> = {
  'causal-memory': causality,
  'causal-convergence': causality,
  causal: causality,
  pram: (view) => issued(view, (step) => view.own.includes(step)),
  'writes-follow-reads': (view) => chain(view, readsOf(view)) && ownSources(view) && seenBeforeWriting(view),
  'monotonic-writes': (view) =>
    view.table.processes.every((steps) => chain(view, writesOf(view, steps))) &&
    chain(view, readsOf(view)) &&
    ownSources(view),
  'monotonic-reads': (view) => chain(view, readsOf(view)) && ownSources(view),
  'read-your-writes': (view) => afterOwnWrites(view) && ownSources(view),
};

function causality(view: View): boolean {
  return issued(view, () => true);
}

/**
 * All that each process did, in order, with what some reads saw. Step by step, so that as a rule nothing lies behind a
 * new edge yet.
 */
function issued(view: View, isTold: (step: number) => boolean): boolean {
  const last = new Map<number, number>();
  return view.table.steps.every(({ process }, step) => {
    const before = last.get(process);
    last.set(process, step);
    const isInOrder = before === undefined || view.order.add(before, step, { kind: 'process' });
    return isInOrder && (!isTold(step) || fromSource(view, step));
  });
}

function chain({ order }: View, steps: readonly number[]): boolean {
  return steps.every((step, index) => index === 0 || order.add(steps[index - 1] as number, step, { kind: 'process' }));
}

function readsOf({ table, own }: View): readonly number[] {
  return own.filter((step) => table.steps[step]?.sources !== undefined);
}

function writesOf({ table }: View, steps: readonly number[]): readonly number[] {
  return steps.filter((step) => table.steps[step]?.isWrite === true);
}

function ownSources(view: View): boolean {
  return view.own.every((step) => fromSource(view, step));
}

function fromSource({ order, sources }: View, step: number): boolean {
  const source = sources[step] as number;
  return source < 0 || order.add(source, step, { kind: 'read' });
}

function afterOwnWrites({ table, order, own }: View): boolean {
  let last: number | undefined;
  return own.every((step) => {
    const isInOrder = last === undefined || order.add(last, step, { kind: 'process' });
    if (table.steps[step]?.isWrite === true) last = step;
    return isInOrder;
  });
}

function seenBeforeWriting({ table, order, sources }: View): boolean {
  return table.processes.every((steps) => {
    const seen = new Map<number, number>();
    return steps.every((step) => {
      const source = sources[step] as number;
      if (source >= 0 && !seen.has(source)) seen.set(source, step);
      if (table.steps[step]?.isWrite !== true) return true;
      return [...seen].every(([earlier, by]) => order.add(earlier, step, { kind: 'seen', by }));
    });
  });
}

/** Repeats until nothing changes: of two writes before a read, the one that it did not see is the older. */
function saturate(view: View): Conflict | undefined {
  const { sources, order, own } = view;
  for (let edges = -1; edges < order.edges.length; ) {
    edges = order.edges.length;
    for (const read of own) {
      for (const other of othersBefore(view, read)) {
        const source = sources[read] as number;
        if (source === INITIAL || order.precedes(source, other)) return { kind: 'replaced', order, read, by: other };
        order.add(other, source, { kind: 'older', by: read });
      }
    }
  }
  return undefined;
}

function findReplaced(view: View): Conflict | undefined {
  const { table, sources, order } = view;
  for (const read of table.steps.keys()) {
    const source = sources[read] as number;
    const by = othersBefore(view, read).find((other) => source === INITIAL || order.precedes(source, other));
    if (by !== undefined) return { kind: 'replaced', order, read, by };
  }
  return undefined;
}

/** One order of all writes for everybody: only causality says what came before a read, so nothing is repeated. */
function orderWrites(view: View): Conflict | undefined {
  const { table, sources, order } = view;
  const older = [...table.steps.keys()].flatMap((read) => othersBefore(view, read).map((other) => ({ other, read })));
  for (const { other, read } of older) {
    if (!order.add(other, sources[read] as number, { kind: 'older', by: read })) return { kind: 'circle', order };
  }
  return undefined;
}

/** The writes to its register that come before a read, without the one that it saw. */
function othersBefore(view: View, read: number): readonly number[] {
  return writesBeside(view, read).filter((other) => other !== view.sources[read] && view.order.precedes(other, read));
}

/** The writes to its register that come after the one that it saw. */
function othersAfter(view: View, read: number): readonly number[] {
  const source = view.sources[read] as number;
  return writesBeside(view, read).filter(
    (other) => other !== read && (source === INITIAL || view.order.precedes(source, other)),
  );
}

/** All writes to the register of a read, if it is decided what that saw. */
function writesBeside({ table: { steps, writes }, sources }: View, read: number): readonly number[] {
  return sources[read] === UNDECIDED ? [] : (writes.get(steps[read]?.register as number) ?? []);
}
