/**
 * An online linearizability checker. It consumes events as they happen and reports the first completion that makes the
 * history non-linearizable. A violation is final.
 *
 * The frontier search needs only the in-flight operations, so operation indexes are reused and unreferenced states are
 * evicted. The search needs an operation's result as soon as a concurrent operation completes, so events are queued
 * until all earlier invocations are resolved. Memory is bounded by the frontier plus the events since the oldest
 * unresolved invocation. To resolve an operation that will never complete, pass it to `complete` with the outcome
 * `open`. Each key is a separate object.
 */
import { type Budget, subBudget } from '../../../kernel/budget.ts';
import { canonicalJson } from '../../../kernel/canonical-json.ts';
import type { Operation } from '../history.ts';
import { type ModelSpec, modelOf } from '../models/catalog.ts';
import type { Action, Model } from '../models/model.ts';
import { FrontierSearch } from './frontier-search.ts';
import { StreamProblem } from './stream-problem.ts';

export interface StreamVerdict {
  /** `holds` applies to the events so far. */
  readonly verdict: 'holds' | 'violated' | 'unknown';
  /** The operation whose completion caused the violation, and the states that were possible at that point. */
  readonly culprit?: Operation;
  readonly states?: readonly string[];
  /** The reason for an `unknown` verdict. */
  readonly reason?: string;
}

interface Pending {
  operation: Operation;
  isResolved: boolean;
}

interface StreamEvent {
  readonly pending: Pending;
  readonly isInvocation: boolean;
}

const SLICE_STEPS = 10_000;
const BYTES_MAX = 100_000_000;

export class LinearizabilityStream {
  private readonly model: Model;
  private readonly budget: Budget;
  private readonly objects = new Map<string, ObjectStream>();
  private readonly inFlight = new Map<number, Pending>();
  private result: StreamVerdict = { verdict: 'holds' };

  /** `budget` covers the whole stream. */
  constructor(spec: ModelSpec, budget: Budget) {
    this.model = modelOf(spec);
    this.budget = budget;
  }

  get verdict(): StreamVerdict {
    return this.result;
  }

  /** Number of in-flight operations plus queued events. */
  get waiting(): number {
    let waiting = this.inFlight.size;
    for (const object of this.objects.values()) waiting += object.queued;
    return waiting;
  }

  /** Number of states in memory. Unreferenced states are evicted periodically. */
  get statesHeld(): number {
    let states = 0;
    for (const object of this.objects.values()) states += object.states;
    return states;
  }

  invoke(operation: Operation): void {
    const pending = { operation, isResolved: false };
    this.inFlight.set(operation.id, pending);
    this.objectOf(operation).enqueue({ pending, isInvocation: true });
  }

  /** Resolves an operation with its final outcome. An operation passed as `open` stays open forever. */
  complete(operation: Operation): StreamVerdict {
    const pending = this.inFlight.get(operation.id);
    if (pending === undefined) return this.result;
    pending.operation = operation;
    pending.isResolved = true;
    this.inFlight.delete(operation.id);
    const object = this.objectOf(operation);
    object.enqueue({ pending, isInvocation: false });
    this.recordVerdict(object.drain(this.budget));
    return this.result;
  }

  /** Ends the stream and treats all in-flight operations as open. */
  finish(): StreamVerdict {
    for (const { operation } of [...this.inFlight.values()]) this.complete(operation);
    return this.result;
  }

  private objectOf(operation: Operation): ObjectStream {
    const name = this.model.isOneObject === true ? '' : canonicalJson(operation.key ?? null);
    const existing = this.objects.get(name);
    if (existing !== undefined) return existing;
    const object = new ObjectStream(this.model);
    this.objects.set(name, object);
    return object;
  }

  /** A violation is final, but an unknown verdict for one object can be replaced by a violation of another. */
  private recordVerdict(verdict: StreamVerdict): void {
    if (this.result.verdict === 'violated' || verdict.verdict === 'holds') return;
    this.result = verdict;
  }
}

class ObjectStream {
  private readonly model: Model;
  private readonly problem: StreamProblem;
  private readonly search: FrontierSearch;
  private readonly queue: StreamEvent[] = [];
  private readonly indexById = new Map<number, number>();
  private finalVerdict: StreamVerdict | undefined;

  constructor(model: Model) {
    this.model = model;
    this.problem = new StreamProblem(model);
    this.search = new FrontierSearch(this.problem);
  }

  get queued(): number {
    return this.queue.length;
  }

  get states(): number {
    return this.problem.automaton.states.length;
  }

  enqueue(event: StreamEvent): void {
    if (this.finalVerdict === undefined) this.queue.push(event);
  }

  /** Processes queued events up to the first unresolved invocation. */
  drain(budget: Budget): StreamVerdict {
    let handled = 0;
    for (const event of this.queue) {
      if (event.isInvocation && !event.pending.isResolved) break;
      handled += 1;
      this.finalVerdict ??= this.handle(event, budget);
      if (this.finalVerdict !== undefined) break;
    }
    this.queue.splice(0, this.finalVerdict === undefined ? handled : this.queue.length);
    return this.finalVerdict ?? { verdict: 'holds' };
  }

  private handle({ pending: { operation }, isInvocation }: StreamEvent, budget: Budget): StreamVerdict | undefined {
    if (isInvocation) {
      const action = this.model.interpret(operation);
      if (action !== undefined) this.begin(operation, action);
      return undefined;
    }
    const index = this.indexById.get(operation.id);
    if (index === undefined || operation.completed === Infinity) return undefined;
    const share = subBudget(budget, Infinity);
    this.search.feed(~index);
    for (;;) {
      const outcome = this.search.settle(SLICE_STEPS);
      share.spend(Math.max(1, SLICE_STEPS - this.search.unusedSteps));
      if (outcome === 'violated') {
        const states = this.search.triedStates().map((state) => this.problem.textOf(state));
        return { verdict: 'violated', culprit: operation, states };
      }
      if (outcome === 'settled') break;
      if (share.exhausted !== undefined) return { verdict: 'unknown', reason: share.exhausted.reason };
      if (this.search.bytes > BYTES_MAX) return { verdict: 'unknown', reason: 'the search ran out of memory' };
    }
    this.indexById.delete(operation.id);
    this.problem.remove(index);
    if (this.problem.needsRebuild) this.search.renumber(this.problem.rebuild(this.search.liveStates()));
    return undefined;
  }

  private begin(operation: Operation, action: Action): void {
    const index = this.problem.add({ action, operation });
    this.indexById.set(operation.id, index);
    this.search.feed(index);
  }
}
