/**
 * Shrinks a non-linearizable partition to a small counterexample by delta debugging (A. Zeller, R. Hildebrandt,
 * "Simplifying and Isolating Failure-Inducing Input", IEEE TSE 28(2), 2002): removes large chunks first, then smaller
 * ones, and rechecks after every removal.
 *
 * An operation is removed only together with its dependents. A read without the write it observed would be a violation
 * in itself and would prove nothing about the original history. Events after the culprit's completion are dropped up
 * front.
 */

import { type Budget, subBudget } from '../../../kernel/budget.ts';
import { chunksToRemove } from '../../../kernel/delta-debugging.ts';
import type { Operation } from '../history.ts';
import { type CheckFunction, prefixOf } from '../linearizability/culprit.ts';
import { checkBySearch } from '../linearizability/explain-violation.ts';
import { checkByFastPath } from '../linearizability/fast-path.ts';
import { interpretAll } from '../linearizability/partition.ts';
import type { Violation } from '../linearizability/result.ts';
import { type ModelSpec, modelOf } from '../models/catalog.ts';
import type { ActionEntry, Model } from '../models/model.ts';

export interface MinimalHistory {
  /** In invocation order. Operations that were in flight when the culprit completed are marked open. */
  readonly operations: readonly Operation[];
  /** Whether no single operation can be removed along with its dependents. False if the budget ran out first. */
  readonly isMinimal: boolean;
}

const BYTES_MAX = 100_000_000;
/** Step limit per check. A candidate that needs more is not worth keeping. */
const STEPS_PER_CHECK = 2_000_000;

export function minimizeViolation(violation: Violation, spec: ModelSpec, budget: Budget): MinimalHistory {
  const { culprit, counterexample } = violation;
  // Minimization would repeat the search that already reached its limit.
  if (counterexample !== undefined) return { operations: counterexample, isMinimal: false };
  const model = modelOf(spec);
  const prefix = prefixOf(interpretAll(violation.operations, model), model, culprit.completed);
  const check: CheckFunction = (actions) => {
    const { conflict, algorithm } = checkByFastPath(actions, model) ?? {};
    if (algorithm !== undefined) return conflict === undefined ? 'holds' : 'violated';
    return checkBySearch(actions, model, BYTES_MAX, subBudget(budget, STEPS_PER_CHECK));
  };
  return minimize(initialCandidate(prefix, culprit, model, check), culprit, model, check, budget);
}

/** Starts from the fast path's small conflict set if that set contains the culprit. */
function initialCandidate(
  prefix: readonly ActionEntry[],
  culprit: Operation,
  model: Model,
  check: CheckFunction,
): readonly ActionEntry[] {
  const conflict = checkByFastPath(prefix, model)?.conflict ?? [];
  const isUsable = conflict.some(({ operation }) => operation.id === culprit.id) && check(conflict) === 'violated';
  return isUsable ? conflict : prefix;
}

/** Removes operations from `start` while `check` still reports a violation. The culprit, if given, is never removed. */
export function minimize(
  start: readonly ActionEntry[],
  culprit: Operation | undefined,
  model: Model,
  check: CheckFunction,
  budget: Budget,
): MinimalHistory {
  const closure = new DependencyClosure(start, culprit, model, budget);
  let remaining: readonly number[] = start.map((_, index) => index);
  const result = (isMinimal: boolean): MinimalHistory => {
    return { operations: remaining.flatMap((index) => start[index]?.operation ?? []), isMinimal };
  };
  for (const chunk of chunksToRemove(() => remaining.length, { repeatsLastPass: true })) {
    const smaller = closure.without(remaining, remaining.slice(chunk.start, chunk.end));
    if (!budget.spend(remaining.length)) return result(false);
    if (smaller === undefined) continue;
    if (check(smaller.map((index) => start[index] as ActionEntry)) === 'violated') remaining = smaller;
  }
  return result(true);
}

/**
 * Computes the sets of operations that must be removed together. Repeated values make the number of dependencies
 * quadratic, so each visited operation costs a step. Once the budget is exhausted, no operation is removable.
 */
class DependencyClosure {
  private readonly actions: readonly ActionEntry[];
  private readonly culprit: number;
  private readonly model: Model;
  private readonly budget: Budget;
  private readonly directDependents: (readonly number[] | undefined)[] = [];

  constructor(actions: readonly ActionEntry[], culprit: Operation | undefined, model: Model, budget: Budget) {
    this.actions = actions;
    this.culprit = culprit === undefined ? -1 : actions.findIndex(({ operation }) => operation.id === culprit.id);
    this.model = model;
    this.budget = budget;
  }

  /** Removes the removable operations of `chunk`, with their dependents. Undefined if none can be removed. */
  without(remaining: readonly number[], chunk: readonly number[]): readonly number[] | undefined {
    const removed = new Set<number>();
    const isPresent = new Uint8Array(this.actions.length);
    for (const index of remaining) isPresent[index] = 1;
    for (const index of chunk) {
      const closure = removed.has(index) ? undefined : this.closureOf(index, isPresent);
      if (closure !== undefined) for (const current of closure) removed.add(current);
    }
    return removed.size === 0 ? undefined : remaining.filter((index) => !removed.has(index));
  }

  /** The operation and its transitive dependents. Undefined if they include the culprit or an unremovable operation. */
  private closureOf(index: number, isPresent: Uint8Array): ReadonlySet<number> | undefined {
    const closure = new Set([index]);
    for (const current of closure) {
      if (current === this.culprit) return undefined;
      const dependents = this.dependentsOf(current);
      if (dependents === undefined || !this.budget.spend(dependents.length)) return undefined;
      for (const other of dependents) if (isPresent[other] === 1) closure.add(other);
    }
    return closure;
  }

  /** Undefined if the operation is unremovable: without `model.dependents`, any operation may depend on a write. */
  private dependentsOf(index: number): readonly number[] | undefined {
    const { dependents } = this.model;
    const isRead = this.actions[index]?.action.isRead === true;
    if (dependents === undefined) return isRead ? [] : undefined;
    if (this.directDependents[index] === undefined && this.budget.spend(isRead ? 1 : this.actions.length))
      this.directDependents[index] = dependents(this.actions, index);
    return this.directDependents[index];
  }
}
