/**
 * Finds violations in histories of any length in linear time, for objects other than registers: an impossible result, a
 * set or counter that only grows but shrinks for one process, an element that is taken more often than it was put, an
 * element that is lost before an empty take, and two elements that one process takes in the wrong order.
 */
import { canonicalJson } from '../../../kernel/canonical-json.ts';
import { byObject, findImpossibleResult } from '../models/impossible-result.ts';
import type { ActionEntry, Model } from '../models/model.ts';
import { elementsOf } from '../models/ordered-queue.ts';
import type { ObjectModel } from './object-models.ts';

export interface ObjectConflict {
  /** The weakest models that the entries violate. */
  readonly violates: readonly ObjectModel[];
  /** A clause that introduces the entries. */
  readonly headline: string;
  readonly entries: readonly ActionEntry[];
}

type Scan = (entries: readonly ActionEntry[], model: Model) => Iterable<ObjectConflict>;

/** Returns the first conflict of each kind. */
export function findObjectConflicts(actions: readonly ActionEntry[], model: Model): ObjectConflict[] {
  const impossible = findImpossibleResult(actions, model);
  if (impossible !== undefined) {
    const headline = 'no order of the recorded updates can produce this result';
    return [{ violates: ['read-your-writes', 'monotonic-reads'], headline, entries: [impossible] }];
  }
  const scan = SCANS[model.name];
  if (scan === undefined) return [];
  const first = new Map<string, ObjectConflict>();
  for (const entries of byObject(actions)) {
    for (const conflict of scan(entries, model))
      if (!first.has(conflict.headline)) first.set(conflict.headline, conflict);
  }
  return [...first.values()];
}

/** The completed operations of each process. */
function sessionsOf(entries: readonly ActionEntry[]): Iterable<readonly ActionEntry[]> {
  const completed = entries.filter(({ operation }) => operation.completed < Infinity);
  return Map.groupBy(completed, ({ operation }) => operation.process).values();
}

function* scanSet(entries: readonly ActionEntry[]): Iterable<ObjectConflict> {
  const removals = entries.filter(({ action }) => action.f === 'remove');
  const removed = new Set(removals.map(({ action }) => canonicalJson(action.argument)));
  for (const session of sessionsOf(entries)) {
    const added = new Map<string, ActionEntry>();
    const seen = new Map<string, ActionEntry>();
    const kinds = [
      [added, 'read-your-writes', 'a process misses an element that it added, and that nobody removed'],
      [seen, 'monotonic-reads', 'a process misses an element that it saw before, and that nobody removed'],
    ] as const;
    for (const entry of session) {
      const { f, argument, result = null, isRead } = entry.action;
      const element = canonicalJson(argument);
      if (f === 'add' && !removed.has(element)) added.set(element, entry);
      if (!isRead) continue;
      const present = new Set(f === 'read' ? elementsOf(result).map(canonicalJson) : result === true ? [element] : []);
      for (const [known, violated, headline] of kinds) {
        for (const missing of f === 'read' ? known.keys() : [element]) {
          const earlier = known.get(missing);
          if (earlier === undefined || present.has(missing)) continue;
          yield { violates: [violated], headline, entries: [earlier, entry] };
          // Every remaining element is in this read, which keeps the scan linear.
          known.delete(missing);
        }
      }
      for (const each of present) if (!removed.has(each)) seen.set(each, entry);
    }
  }
}

function* scanCounter(entries: readonly ActionEntry[], { initial }: Model): Iterable<ObjectConflict> {
  if (entries.some(({ action }) => action.f === 'write' || Number(action.argument) < 0)) return;
  for (const session of sessionsOf(entries)) {
    let least = Number(initial);
    let previous: ActionEntry | undefined;
    for (const entry of session) {
      const { isRead, argument, result } = entry.action;
      if (!isRead) {
        least += Number(argument);
        continue;
      }
      if (Number(result) < least) {
        const headline = `the counter never decreases, but a process read less than its own additions give`;
        const own = session.slice(0, session.indexOf(entry)).filter(({ action }) => !action.isRead);
        yield { violates: ['read-your-writes'], headline, entries: [...own, entry] };
        // One such conflict is enough, and listing its additions takes linear time.
        least = -Infinity;
      }
      if (previous !== undefined && Number(result) < Number(previous.action.result)) {
        const headline = 'the counter never decreases, but a process read less than before';
        yield { violates: ['monotonic-reads'], headline, entries: [previous, entry] };
      }
      previous = entry;
    }
  }
}

/** A view has only the results of its own process, so two processes may take the same element there. */
function* scanQueue(entries: readonly ActionEntry[]): Iterable<ObjectConflict> {
  yield* scanLostElements(entries);
  const known = entries.filter(({ action }) => action.f === 'put' || action.result != null);
  const elementOf = ({ action }: ActionEntry): string => canonicalJson(action.result ?? action.argument);
  for (const ofElement of Map.groupBy(known, elementOf).values()) {
    const puts = ofElement.filter(({ action }) => action.f === 'put');
    const takes = ofElement.filter(({ action }) => action.f === 'take');
    if (takes.length <= puts.length) continue;
    yield { violates: ['sequential'], headline: 'an element was taken more often than it was put', entries: ofElement };
    const own = [...sessionsOf(takes)].find(({ length }) => length > puts.length);
    if (own === undefined) continue;
    const headline = 'one process took an element more often than it was put';
    const ordered = [...puts, ...own].sort((a, b) => a.operation.invoked - b.operation.invoked);
    yield { violates: ['read-your-writes', 'monotonic-reads'], headline, entries: ordered };
  }
}

/** Finds a process that puts elements that nobody takes, and then finds the container empty. */
function* scanLostElements(entries: readonly ActionEntry[]): Iterable<ObjectConflict> {
  // If null is an element, a take that returns it proves nothing.
  if (entries.some(({ action }) => action.f === 'put' && action.argument === null)) return;
  const takes = entries.filter(({ action }) => action.f === 'take');
  const taken = new Set(takes.map(({ action }) => canonicalJson(action.result ?? null)));
  // Each take with an unknown result may have removed one element.
  const open = takes.filter(({ action, operation }) => action.result === undefined || operation.completed === Infinity);
  // In a view, the take of another process may remove any element.
  const hasOneConsumer = new Set(takes.map(({ operation }) => operation.process)).size === 1;
  for (const session of sessionsOf(entries)) {
    const lost: ActionEntry[] = [];
    for (const entry of session) {
      const { f, argument, result } = entry.action;
      if (f === 'put' && lost.length <= open.length && !taken.has(canonicalJson(argument))) lost.push(entry);
      if (f !== 'take' || result !== null || lost.length <= open.length) continue;
      yield {
        violates: [hasOneConsumer ? 'read-your-writes' : 'sequential'],
        headline: `a process found no element, although ${hasOneConsumer ? 'it is the only consumer and never' : 'nobody'} took one that it had put`,
        entries: [...lost, ...open, entry].sort((a, b) => a.operation.invoked - b.operation.invoked),
      };
      return;
    }
  }
}

/**
 * Maps each take to its put, if only one put has that element. Such an element stays in the container until that take,
 * whatever the other processes do.
 */
function uniquePuts(entries: readonly ActionEntry[]): ReadonlyMap<ActionEntry, ActionEntry> {
  const puts = entries.filter(({ action }) => action.f === 'put');
  const byElement = Map.groupBy(puts, ({ action }) => canonicalJson(action.argument));
  const putOf = new Map<ActionEntry, ActionEntry>();
  for (const take of entries) {
    const { f, result = null } = take.action;
    const candidates = f === 'take' && result !== null ? byElement.get(canonicalJson(result)) : undefined;
    if (candidates?.length === 1) putOf.set(take, candidates[0] as ActionEntry);
  }
  return putOf;
}

function* scanFifoQueue(entries: readonly ActionEntry[]): Iterable<ObjectConflict> {
  yield* scanQueue(entries);
  const putOf = uniquePuts(entries);
  for (const session of sessionsOf(entries)) {
    /** By producer: the previous element that this process took. */
    const previous = new Map<number, readonly [put: ActionEntry, take: ActionEntry]>();
    for (const take of session) {
      const put = putOf.get(take);
      if (put === undefined) continue;
      const { process, invoked } = put.operation;
      const earlier = previous.get(process);
      previous.set(process, [put, take]);
      if (earlier === undefined || earlier[0].operation.invoked <= invoked) continue;
      const ordered = [put, ...earlier, take].sort((a, b) => a.operation.invoked - b.operation.invoked);
      if (process === take.operation.process) {
        const headline = 'a process dequeued two of its own elements out of order';
        yield { violates: ['read-your-writes', 'monotonic-writes'], headline, entries: ordered };
      } else {
        const headline = 'a process dequeued two elements of one producer out of order';
        yield { violates: ['monotonic-writes'], headline, entries: ordered };
      }
    }
  }
}

/** Replays the elements that one process both pushed and popped. Another consumer could pop between two pushes. */
function* scanStack(entries: readonly ActionEntry[]): Iterable<ObjectConflict> {
  yield* scanQueue(entries);
  const putOf = uniquePuts(entries);
  for (const session of sessionsOf(entries)) {
    const takeOf = new Map(session.map((take) => [putOf.get(take), take]));
    const stack: (readonly [put: ActionEntry, take: ActionEntry])[] = [];
    for (const entry of session) {
      const top = stack.at(-1);
      if (entry === top?.[1]) stack.pop();
      const take = takeOf.get(entry);
      if (take === undefined || take.operation.invoked < entry.operation.invoked) continue;
      if (top !== undefined && top[1].operation.invoked < take.operation.invoked) {
        const headline = 'a process popped two of its own elements out of order';
        yield { violates: ['read-your-writes', 'monotonic-writes'], headline, entries: [top[0], entry, top[1], take] };
        break;
      }
      stack.push([entry, take]);
    }
  }
}

const SCANS: Readonly<Partial<Record<string, Scan>>> = {
  set: scanSet,
  counter: scanCounter,
  'fifo-queue': scanFifoQueue,
  'unordered-queue': scanQueue,
  stack: scanStack,
};
