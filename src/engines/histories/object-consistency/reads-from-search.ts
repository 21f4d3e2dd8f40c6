/**
 * Decides whether reads and writes fit a model when a value may have been written more than once: some choice of the
 * write that each read saw must do. Where every value is written once there is one choice, and the answer takes
 * polynomial time; else choices are tried read by read, and given up as soon as the reads decided so far contradict the
 * model.
 */
import type { Budget } from '../../../kernel/budget.ts';
import type { RegisterTable } from './register-table.ts';
import {
  type Conflict,
  findConflict,
  JUDGED_BY_PROCESS,
  type Sources,
  UNDECIDED,
  type ViewModel,
} from './register-views.ts';

export interface ViewsFound {
  readonly verdict: 'holds' | 'violated' | 'unknown';
  readonly conflict?: RegisterConflict;
  readonly reason?: string;
}

export type RegisterConflict = (Conflict | { readonly kind: 'unwritten'; readonly read: number }) & {
  /** Whose view it is. */
  readonly process: number;
  readonly sources: Sources;
  /** False when other choices of what the reads saw lead to other conflicts. */
  readonly isOnlyChoice: boolean;
};

export function judgeRegisters(model: ViewModel, table: RegisterTable, budget: Budget): ViewsFound {
  const everybody = [...table.processes.keys()];
  // These have one order for all, whoever looks.
  const viewers = model === 'causal' || model === 'causal-convergence' ? everybody.slice(0, 1) : everybody;
  if (!JUDGED_BY_PROCESS.includes(model)) return new ReadsFromSearch(model, table, viewers, budget).run();
  let unknown: ViewsFound | undefined;
  for (const process of viewers) {
    const found = new ReadsFromSearch(model, table, [process], budget).run();
    if (found.verdict === 'violated') return found;
    if (found.verdict === 'unknown') unknown ??= found;
  }
  return unknown ?? { verdict: 'holds' };
}

export interface CertainSources {
  readonly sources: Sources;
  /** Reads for which several writes come into question. */
  readonly doubtful: readonly number[];
  /** A read of a value that nobody wrote. */
  readonly unwritten: number | undefined;
}

/** What reads saw where only one write comes into question. `isWanted` tells of which steps that has to be known. */
export function certainSources(table: RegisterTable, isWanted: (step: number) => boolean = () => true): CertainSources {
  const sources = new Int32Array(table.steps.length).fill(UNDECIDED);
  const doubtful: number[] = [];
  const wanted = [...table.steps.keys()].filter(
    (step) => readsFor(table, step) && !isOpen(table, step) && isWanted(step),
  );
  for (const read of wanted) {
    const [source, ...others] = table.steps[read]?.sources ?? [];
    if (source === undefined) return { sources, doubtful, unwritten: read };
    if (others.length > 0) doubtful.push(read);
    else wanted.push(...decide(table, sources, read, source).filter(isWanted));
  }
  return { sources, doubtful, unwritten: undefined };
}

/**
 * Sets what the read saw. A compare-and-set that stayed open has happened when somebody saw it: then what it saw has to
 * be known too.
 */
function decide(table: RegisterTable, sources: Sources, read: number, source: number): readonly number[] {
  sources[read] = source;
  const isNews = source >= 0 && isOpen(table, source) && readsFor(table, source) && sources[source] === UNDECIDED;
  return isNews ? [source] : [];
}

function readsFor(table: RegisterTable, step: number): boolean {
  return table.steps[step]?.sources !== undefined;
}

function isOpen(table: RegisterTable, step: number): boolean {
  return table.steps[step]?.placed.operation.completed === Infinity;
}

/** For the views of some processes. */
class ReadsFromSearch {
  private readonly model: ViewModel;
  private readonly table: RegisterTable;
  private readonly viewers: readonly number[];
  private readonly budget: Budget;
  private readonly certain: CertainSources;
  private readonly sources: Sources;

  constructor(model: ViewModel, table: RegisterTable, viewers: readonly number[], budget: Budget) {
    this.model = model;
    this.table = table;
    this.viewers = viewers;
    this.budget = budget;
    this.certain = certainSources(table, (step) => this.isWanted(step));
    this.sources = this.certain.sources;
  }

  run(): ViewsFound {
    const { doubtful, unwritten } = this.certain;
    const certain = unwritten === undefined ? this.judge() : this.unwritten(unwritten);
    if (certain !== undefined) return { verdict: 'violated', conflict: certain };
    const plausible = this.tryPlausible(doubtful);
    const verdict = plausible === undefined ? 'holds' : this.choose(doubtful);
    if (this.budget.exhausted !== undefined) return { verdict: 'unknown', reason: this.budget.exhausted };
    return verdict === 'holds' || plausible === undefined ? { verdict: 'holds' } : { verdict, conflict: plausible };
  }

  /** The first choice for all; most stores return the latest write. Undefined when it will do. */
  private tryPlausible(doubtful: readonly number[]): RegisterConflict | undefined {
    if (doubtful.length === 0) return undefined;
    const wanted = [...doubtful];
    let conflict: RegisterConflict | undefined;
    for (const read of wanted) {
      const source = this.table.steps[read]?.sources?.[0];
      if (source === undefined) conflict = this.unwritten(read);
      else wanted.push(...this.decide(read, source));
    }
    conflict ??= this.judge();
    if (conflict !== undefined) for (const read of wanted) this.sources[read] = UNDECIDED;
    return conflict && { ...conflict, isOnlyChoice: false };
  }

  /** Every choice for the first, then for the rest. */
  private choose([read, ...rest]: readonly number[]): 'holds' | 'violated' {
    if (read === undefined) return 'holds';
    for (const source of this.table.steps[read]?.sources ?? []) {
      const wanted = this.decide(read, source);
      if (this.judge() === undefined && this.choose([...wanted, ...rest]) === 'holds') return 'holds';
      this.sources[read] = UNDECIDED;
      if (this.budget.exhausted !== undefined) break;
    }
    return 'violated';
  }

  private decide(read: number, source: number): readonly number[] {
    return decide(this.table, this.sources, read, source).filter((step) => this.isWanted(step));
  }

  private judge(): RegisterConflict | undefined {
    for (const process of this.viewers) {
      if (!this.budget.spend(this.table.steps.length)) return undefined;
      const conflict = findConflict(this.model, this.table, this.sources, process);
      if (conflict !== undefined) return { ...conflict, process, sources: this.sources.slice(), isOnlyChoice: true };
    }
    return undefined;
  }

  private unwritten(read: number): RegisterConflict {
    const process = this.table.steps[read]?.process as number;
    return { kind: 'unwritten', read, process, sources: this.sources.slice(), isOnlyChoice: true };
  }

  /** Where views are judged one by one, only what their own process read counts. */
  private isWanted(step: number): boolean {
    return !JUDGED_BY_PROCESS.includes(this.model) || this.viewers.includes(this.table.steps[step]?.process ?? -1);
  }
}
