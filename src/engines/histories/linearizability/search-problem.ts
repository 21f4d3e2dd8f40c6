/**
 * A partition prepared for the searches: operations indexed in invocation order, their kinds, and the ordered events.
 *
 * Operations of the same kind are equivalent. If one was invoked earlier and completes no later than another, it can be
 * linearized first without loss of generality, because swapping the two preserves a linearization. This symmetry
 * reduction is most effective for open operations.
 */

import type { ActionEntry, Model } from '../models/model.ts';
import { Automaton } from './automaton.ts';
import type { IndexedOperations } from './indexed-operations.ts';
import { findProviders, type Providers } from './providers.ts';

export interface SearchProblem extends IndexedOperations {
  /** The equivalent operation that must be linearized first, or -1. */
  readonly previousEquivalent: Int32Array;
  readonly providers: Providers;
}

export function searchProblem(actions: readonly ActionEntry[], model: Model): SearchProblem {
  const count = actions.length;
  const automaton = new Automaton(model);
  const events = eventsOf(actions);
  const kinds = new Int32Array(count);
  const isRead = new Uint8Array(count);
  const isOpen = new Uint8Array(count);
  const invokedAt = new Int32Array(count);
  const completedAt = new Int32Array(count);
  for (let index = 0; index < count; index++) {
    const { action, operation } = actions[index] as ActionEntry;
    kinds[index] = automaton.internKind(action);
    isRead[index] = action.isRead ? 1 : 0;
    isOpen[index] = operation.completed === Infinity ? 1 : 0;
    completedAt[index] = events.length + index;
  }
  for (let at = 0; at < events.length; at++) {
    const event = events[at] as number;
    if (event >= 0) invokedAt[event] = at;
    else completedAt[~event] = at;
  }
  const indexed = { actions, automaton, kinds, isRead, isOpen, events, invokedAt, completedAt };
  // In V8, a spread with added fields does not keep one hidden class, which deoptimizes the searches' inner loops.
  return Object.assign(indexed, {
    previousEquivalent: findPreviousEquivalents(indexed),
    providers: findProviders(indexed, model.lookAhead),
  });
}

/** Like `searchProblem`, but merges states that no operation can distinguish. Valid for the verdict only. */
export function decisionProblem(actions: readonly ActionEntry[], model: Model): SearchProblem {
  const problem = searchProblem(actions, model);
  problem.automaton.setMerge(model.merge?.(actions.map(({ action }) => action)));
  return problem;
}

/** On ties, invocations sort before completions, so operations whose intervals touch are concurrent. */
export function eventsOf(actions: readonly ActionEntry[]): Int32Array {
  const completions = inOrderOfCompletion(actions);
  const events = new Int32Array(actions.length + completions.length);
  let at = 0;
  let next = 0;
  for (const operation of completions) {
    const completed = actions[operation]?.operation.completed ?? Infinity;
    while (next < actions.length && (actions[next]?.operation.invoked ?? Infinity) <= completed) events[at++] = next++;
    events[at++] = ~operation;
  }
  while (next < actions.length) events[at++] = next++;
  return events;
}

/** Indexes of the completed operations. Time and index are packed into one number to sort without a comparator. */
function inOrderOfCompletion(actions: readonly ActionEntry[]): Int32Array {
  const { length } = actions;
  const keys = new Float64Array(length);
  let count = 0;
  for (let index = 0; index < length; index++) {
    const completed = actions[index]?.operation.completed ?? Infinity;
    if (completed !== Infinity) keys[count++] = completed * length + index;
  }
  const sorted = keys.subarray(0, count).sort();
  const operations = new Int32Array(count);
  for (let index = 0; index < count; index++) operations[index] = (sorted[index] as number) % length;
  return operations;
}

function findPreviousEquivalents({ automaton, kinds, completedAt }: IndexedOperations): Int32Array {
  const previousEquivalent = new Int32Array(kinds.length).fill(-1);
  const lastOfKind = new Int32Array(automaton.kinds.length).fill(-1);
  for (let index = 0; index < kinds.length; index++) {
    const kind = kinds[index] as number;
    let previous = lastOfKind[kind] as number;
    // Skip equivalent operations that complete later than this one.
    while (previous >= 0 && (completedAt[previous] as number) > (completedAt[index] as number))
      previous = previousEquivalent[previous] as number;
    previousEquivalent[index] = previous;
    lastOfKind[kind] = index;
  }
  return previousEquivalent;
}
