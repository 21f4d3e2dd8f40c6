/**
 * Checks a register history by searching for a reads-from relation that satisfies the model. With unique values there
 * is only one candidate, and the check is polynomial. Otherwise the search assigns a write to each read in turn, and
 * backtracks as soon as the partial assignment violates the model.
 */
import type { Budget } from '../../../kernel/budget.ts';
import type { RegisterTable } from './register-table.ts';
import {
  type Conflict,
  findConflict,
  PER_PROCESS_MODELS,
  type Sources,
  UNDECIDED,
  type ViewModel,
} from './register-views.ts';

export interface RegisterCheckResult {
  readonly verdict: 'holds' | 'violated' | 'unknown';
  readonly conflict?: RegisterConflict;
  readonly reason?: string;
}

export type RegisterConflict = (Conflict | { readonly kind: 'unwritten'; readonly read: number }) & {
  /** The process whose view has the conflict. */
  readonly process: number;
  readonly sources: Sources;
  /** False if other reads-from assignments exist, which lead to different conflicts. */
  readonly isOnlyChoice: boolean;
};

export function checkRegisters(model: ViewModel, table: RegisterTable, budget: Budget): RegisterCheckResult {
  const processes = [...table.processes.keys()];
  // These models use one order for all processes.
  const viewers = model === 'causal' || model === 'causal-convergence' ? processes.slice(0, 1) : processes;
  if (!PER_PROCESS_MODELS.includes(model)) return new ReadsFromSearch(model, table, viewers, budget).run();
  let unknown: RegisterCheckResult | undefined;
  for (const process of viewers) {
    const result = new ReadsFromSearch(model, table, [process], budget).run();
    if (result.verdict === 'violated') return result;
    if (result.verdict === 'unknown') unknown ??= result;
  }
  return unknown ?? { verdict: 'holds' };
}

export interface UnambiguousSources {
  readonly sources: Sources;
  /** Reads with several candidate writes. */
  readonly ambiguous: readonly number[];
  /** A read of a value that was never written. */
  readonly unwritten: number | undefined;
}

/** Assigns the source of every read that has only one candidate write. `isRelevant` selects the reads to assign. */
export function unambiguousSources(
  table: RegisterTable,
  isRelevant: (step: number) => boolean = () => true,
): UnambiguousSources {
  const sources = new Int32Array(table.steps.length).fill(UNDECIDED);
  const ambiguous: number[] = [];
  const pending = [...table.steps.keys()].filter(
    (step) => hasRead(table, step) && !isOpen(table, step) && isRelevant(step),
  );
  for (const read of pending) {
    const [source, ...others] = table.steps[read]?.sources ?? [];
    if (source === undefined) return { sources, ambiguous, unwritten: read };
    if (others.length > 0) ambiguous.push(read);
    else pending.push(...assignSource(table, sources, read, source).filter(isRelevant));
  }
  return { sources, ambiguous, unwritten: undefined };
}

/**
 * Assigns a read's source. An open compare-and-set that is observed must have taken effect, so it is returned as
 * another read to assign.
 */
function assignSource(table: RegisterTable, sources: Sources, read: number, source: number): readonly number[] {
  sources[read] = source;
  const isNewlyEffective =
    source >= 0 && isOpen(table, source) && hasRead(table, source) && sources[source] === UNDECIDED;
  return isNewlyEffective ? [source] : [];
}

function hasRead(table: RegisterTable, step: number): boolean {
  return table.steps[step]?.sources !== undefined;
}

function isOpen(table: RegisterTable, step: number): boolean {
  return table.steps[step]?.entry.operation.completed === Infinity;
}

/** Searches for a reads-from relation that gives each of `viewers` a legal view. */
class ReadsFromSearch {
  private readonly model: ViewModel;
  private readonly table: RegisterTable;
  private readonly viewers: readonly number[];
  private readonly budget: Budget;
  private readonly unambiguous: UnambiguousSources;
  private readonly sources: Sources;

  constructor(model: ViewModel, table: RegisterTable, viewers: readonly number[], budget: Budget) {
    this.model = model;
    this.table = table;
    this.viewers = viewers;
    this.budget = budget;
    this.unambiguous = unambiguousSources(table, (step) => this.isRelevant(step));
    this.sources = this.unambiguous.sources;
  }

  run(): RegisterCheckResult {
    const { ambiguous, unwritten } = this.unambiguous;
    const certain = unwritten === undefined ? this.check() : this.unwritten(unwritten);
    if (certain !== undefined) return { verdict: 'violated', conflict: certain };
    const firstConflict = this.tryLatestWrites(ambiguous);
    const verdict = firstConflict === undefined ? 'holds' : this.choose(ambiguous);
    if (this.budget.exhausted !== undefined) return { verdict: 'unknown', reason: this.budget.exhausted.reason };
    return verdict === 'holds' || firstConflict === undefined
      ? { verdict: 'holds' }
      : { verdict, conflict: firstConflict };
  }

  /** Tries the first candidate of every read, since most stores return the latest write. Undefined if that succeeds. */
  private tryLatestWrites(ambiguous: readonly number[]): RegisterConflict | undefined {
    if (ambiguous.length === 0) return undefined;
    const pending = [...ambiguous];
    let conflict: RegisterConflict | undefined;
    for (const read of pending) {
      const source = this.table.steps[read]?.sources?.[0];
      if (source === undefined) conflict = this.unwritten(read);
      else pending.push(...this.assign(read, source));
    }
    conflict ??= this.check();
    if (conflict !== undefined) for (const read of pending) this.sources[read] = UNDECIDED;
    return conflict && { ...conflict, isOnlyChoice: false };
  }

  /** Backtracks over the candidates of each read. */
  private choose([read, ...rest]: readonly number[]): 'holds' | 'violated' {
    if (read === undefined) return 'holds';
    for (const source of this.table.steps[read]?.sources ?? []) {
      const pending = this.assign(read, source);
      if (this.check() === undefined && this.choose([...pending, ...rest]) === 'holds') return 'holds';
      this.sources[read] = UNDECIDED;
      if (this.budget.exhausted !== undefined) break;
    }
    return 'violated';
  }

  private assign(read: number, source: number): readonly number[] {
    return assignSource(this.table, this.sources, read, source).filter((step) => this.isRelevant(step));
  }

  private check(): RegisterConflict | undefined {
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

  /** For models that are checked per process, only the viewer's own reads matter. */
  private isRelevant(step: number): boolean {
    return !PER_PROCESS_MODELS.includes(this.model) || this.viewers.includes(this.table.steps[step]?.process ?? -1);
  }
}
