/**
 * Fast path for grow-only objects that are read in full: append-only lists and grow-only sets with unique elements.
 * Linear in the size of the history, including the values read.
 *
 * Sorted by length, each read must extend the previous one. The reads then fix the order: an add comes before the first
 * read that contains its element and after all shorter reads. Adds that are never observed come after all reads, if
 * they took effect at all. This splits the operations into a sequence of groups, and within a group any order
 * consistent with real time is legal. The history is linearizable if and only if no operation completed before an
 * operation of an earlier group was invoked, since any cycle in the two orders contains such a pair.
 */

import { canonicalJson } from '../../../kernel/canonical-json.ts';
import type { Value } from '../history.ts';
import type { ActionEntry, Model } from '../models/model.ts';
import { microsOf } from '../models/transactions.ts';
import { sameValue } from '../values.ts';
import type { FastPathVerdict } from './fast-path-verdict.ts';

interface GrowOnlyOperation {
  readonly entry: ActionEntry;
  /** The element added; undefined for a read. */
  readonly element: string | undefined;
  /** The elements that a read returned: in list order, or in any order for a set. */
  readonly observed: readonly string[];
}

export function checkGrowOnly(actions: readonly ActionEntry[], model: Model): FastPathVerdict | undefined {
  const isSet = model.name === 'set';
  if (isSet && Array.isArray(model.initial) && model.initial.length > 0) return undefined;
  const list = isSet ? null : listKeyOf(actions[0]);
  const items = actions.map((entry) => (isSet ? parseSetOperation(entry) : parseListOperation(entry, list)));
  const parsed = items.filter((item) => item !== undefined);
  if (parsed.length < items.length) return undefined;
  const added = new Map<string, GrowOnlyOperation>();
  for (const item of parsed) {
    if (item.element === undefined) continue;
    if (added.has(item.element)) return undefined;
    added.set(item.element, item);
  }
  return { algorithm: 'growing_order', conflict: findConflict(parsed, added, isSet) };
}

function parseSetOperation(entry: ActionEntry): GrowOnlyOperation | undefined {
  const { f, argument, result } = entry.action;
  if (f === 'read') return { entry, element: undefined, observed: elements(result ?? null) };
  return f === 'add' && result === undefined ? { entry, element: canonicalJson(argument), observed: [] } : undefined;
}

/** The key of the action's first micro-operation. */
function listKeyOf(entry: ActionEntry | undefined): Value {
  return entry === undefined ? null : (microsOf(entry.action)[0]?.[1] ?? null);
}

function parseListOperation(entry: ActionEntry, list: Value): GrowOnlyOperation | undefined {
  const micros = microsOf(entry.action);
  const [only] = micros;
  if (only === undefined || micros.length > 1 || !sameValue(only[1], list)) return undefined;
  const [verb, , value] = only;
  if (verb === 'r') return { entry, element: undefined, observed: elements(value) };
  return { entry, element: canonicalJson(value), observed: [] };
}

function elements(value: Value): readonly string[] {
  return Array.isArray(value) ? (value as readonly Value[]).map(canonicalJson) : [];
}

type Conflict = readonly ActionEntry[] | undefined;

function findConflict(
  items: readonly GrowOnlyOperation[],
  added: ReadonlyMap<string, GrowOnlyOperation>,
  isSet: boolean,
): Conflict {
  const reads = items.filter(({ element }) => element === undefined);
  reads.sort((a, b) => a.observed.length - b.observed.length);
  const groups: GrowOnlyOperation[][] = [];
  /** The elements observed so far, in order. */
  const order: string[] = [];
  const observed = new Set<string>();
  let previousRead: GrowOnlyOperation | undefined;
  for (const read of reads) {
    if (new Set(read.observed).size < read.observed.length) return [read.entry];
    const extendsPrevious = isSet
      ? containsAll(read.observed, order)
      : order.every((element, at) => element === read.observed[at]);
    if (!extendsPrevious) return previousRead === undefined ? [read.entry] : [previousRead.entry, read.entry];
    const newElements = isSet
      ? read.observed.filter((element) => !observed.has(element))
      : read.observed.slice(order.length);
    for (const element of newElements) {
      const item = added.get(element);
      if (item === undefined) return [read.entry];
      // The new elements of a set are mutually unordered.
      if (isSet && element !== newElements[0]) groups[groups.length - 1]?.push(item);
      else groups.push([item]);
      order.push(element);
      observed.add(element);
    }
    if (newElements.length === 0 && previousRead !== undefined) groups[groups.length - 1]?.push(read);
    else groups.push([read]);
    previousRead = read;
  }
  const unread = [...added].filter(([element]) => !observed.has(element)).map(([, item]) => item);
  groups.push(unread.filter(({ entry }) => entry.operation.completed !== Infinity));
  return findInversion(groups);
}

function containsAll(larger: readonly string[], smaller: readonly string[]): boolean {
  const all = new Set(larger);
  return smaller.every((element) => all.has(element));
}

/** An operation of a later group that completed before one of an earlier group was invoked. */
function findInversion(groups: readonly (readonly GrowOnlyOperation[])[]): Conflict {
  let latest: GrowOnlyOperation | undefined;
  for (const group of groups) {
    for (const item of group) {
      if (latest !== undefined && item.entry.operation.completed < latest.entry.operation.invoked) {
        return [item.entry, latest.entry];
      }
    }
    for (const item of group) {
      if (latest === undefined || item.entry.operation.invoked > latest.entry.operation.invoked) latest = item;
    }
  }
  return undefined;
}
