/**
 * Counts what a history exercised. Operations are added one at a time, in any order, so the streaming checker uses it
 * too; memory is linear in the keys and processes.
 */

import type { MicroOperation, Operation, Value } from '../../src/engines/histories/history.ts';
import { READ_FUNCTIONS } from '../../src/engines/histories/interpretation/function-names.ts';
import { modelOf } from '../../src/engines/histories/models/catalog.ts';
import type { Model } from '../../src/engines/histories/models/model.ts';
import { microsOf } from '../../src/engines/histories/models/transactions.ts';
import { isList, sameValue } from '../../src/engines/histories/values.ts';
import { canonicalJson } from '../../src/kernel/canonical-json.ts';
import type { ObjectPlan, TransactionsPlan } from './check-plan.ts';

/** One operation's use of one key. A compare-and-set is both a read and a write. */
interface Access {
  readonly key: Value;
  readonly isRead: boolean;
  readonly isWrite: boolean;
  /** The result is impossible in the initial state, so some write took effect. */
  readonly sawWrite: boolean;
}

/** Event indexes of the earliest write invocation and the latest read completion. */
interface Span {
  firstWrite: number;
  lastRead: number;
}

/** These writes succeed only in some states, so their success is an observation. */
const CONDITIONAL: ReadonlySet<string> = new Set(['cas', 'acquire', 'release']);

const REMOVALS: ReadonlySet<string> = new Set(['fifo-queue take', 'unordered-queue take', 'stack take', 'set remove']);

export class Coverage {
  reads = 0;
  acknowledgedWrites = 0;
  /** Some process completed two reads. */
  hasRepeatedRead = false;
  #openWrites = 0;
  #sawWrite = false;
  readonly #accessesOf: (operation: Operation) => readonly Access[];
  readonly #byKey = new Map<unknown, Span>();
  readonly #bySession: Map<number, Map<unknown, Span>> | undefined;
  readonly #readers = new Set<number>();

  constructor(plan: ObjectPlan | TransactionsPlan) {
    if (plan.kind === 'object') {
      const model = modelOf(plan.spec);
      const initial = 'initial' in plan.spec ? (plan.spec.initial ?? null) : null;
      this.#accessesOf = (operation) => objectAccesses(operation, model, initial);
    } else {
      this.#accessesOf = (operation) => transactionAccesses(operation, plan.options.initial ?? null);
    }
    this.#bySession = plan.consistency === 'read-your-writes' ? new Map() : undefined;
  }

  add(operation: Operation): void {
    const { outcome, process } = operation;
    const accesses = this.#accessesOf(operation);
    if (accesses.some(({ isWrite }) => isWrite)) {
      if (outcome === 'ok') this.acknowledgedWrites += 1;
      else this.#openWrites += 1;
    }
    if (accesses.some(({ isRead }) => isRead)) {
      this.reads += 1;
      this.hasRepeatedRead ||= this.#readers.has(process);
      if (!this.hasRepeatedRead) this.#readers.add(process);
    }
    if (this.#bySession?.has(process) === false) this.#bySession.set(process, new Map());
    const session = this.#bySession?.get(process);
    for (const access of accesses) {
      this.#sawWrite ||= access.sawWrite;
      extend(this.#byKey, access, operation);
      if (session !== undefined) extend(session, access, operation);
    }
  }

  /** A write was acknowledged, or timed out and was then observed by a read. */
  get hasEffectiveWrite(): boolean {
    return this.acknowledgedWrites > 0 || (this.#openWrites > 0 && this.#sawWrite);
  }

  /** Some read could have returned a write: same key and, with real time, not finished before that write began. */
  hasReadOfWrite(hasRealTime: boolean): boolean {
    return hasReadOfWrite(this.#byKey, hasRealTime);
  }

  /** Some process read a key after writing it. Tracked only for read-your-writes. */
  get hasReadOfOwnWrite(): boolean {
    return [...(this.#bySession?.values() ?? [])].some((session) => hasReadOfWrite(session, true));
  }
}

function extend(spans: Map<unknown, Span>, { key, isRead, isWrite }: Access, { invoked, completed }: Operation): void {
  const name = typeof key === 'object' && key !== null ? canonicalJson(key) : key;
  const span = spans.get(name) ?? { firstWrite: Infinity, lastRead: -Infinity };
  if (isWrite) span.firstWrite = Math.min(span.firstWrite, invoked);
  if (isRead) span.lastRead = Math.max(span.lastRead, completed);
  spans.set(name, span);
}

function hasReadOfWrite(spans: ReadonlyMap<unknown, Span>, isOrdered: boolean): boolean {
  for (const { firstWrite, lastRead } of spans.values()) {
    if (isOrdered ? firstWrite < lastRead : firstWrite < Infinity && lastRead > -Infinity) return true;
  }
  return false;
}

function objectAccesses(operation: Operation, model: Model, initial: Value): readonly Access[] {
  const action = model.interpret(operation);
  if (action === undefined) return [];
  if (model.name === 'multi-register' || model.name === 'list-append') {
    return microsOf(action).map((micro) => microAccess(micro, initial));
  }
  const hasResult = action.isRead || action.result !== undefined || CONDITIONAL.has(action.f);
  const isRead = hasResult && operation.outcome !== 'open';
  const sawWrite = isRead && model.step(model.initial, action) === undefined;
  // Removing from a collection stores nothing that a later read could lose.
  const isWrite = !action.isRead && !REMOVALS.has(`${model.name} ${action.f}`);
  return [{ key: action.touches.object, isRead, isWrite, sawWrite }];
}

function transactionAccesses({ f, key = null, input, output, outcome }: Operation, initial: Value): readonly Access[] {
  if (outcome === 'failed') return [];
  const listed = output ?? input;
  const micros: readonly MicroOperation[] =
    f === 'txn' && isList(listed)
      ? (listed as unknown as readonly MicroOperation[])
      : [READ_FUNCTIONS.has(f) ? ['r', key, output] : ['w', key, input]];
  return micros.filter(([verb]) => outcome === 'ok' || verb !== 'r').map((micro) => microAccess(micro, initial));
}

function microAccess([verb, key, value]: MicroOperation, initial: Value): Access {
  const isRead = verb === 'r';
  const isInitial = value === null || sameValue(value, initial) || (isList(value) && value.length === 0);
  return { key, isRead, isWrite: !isRead, sawWrite: isRead && !isInitial };
}
