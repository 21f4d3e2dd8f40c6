/**
 * What the reply to a change says about it: that it was done, that it was refused, or which value it left.
 *
 * Clients record what they were told: `false` for a lock that another one holds, `nil` or 0 rows for a compare-and-set
 * that found another value, the new value for an increment, or just the argument again. Which of these a word's replies
 * are shows when all of them are looked at together: `nil` beside `OK` is a refusal, and by itself it may be all that
 * the call ever returns. Where they fit several customs, the usual one comes first and the others are given too, so
 * that a violation that only one of them sees is asked about instead of asserted.
 */

import { groupBy } from '../../../kernel/group-by.ts';
import type { Operation, Outcome, Value } from '../history.ts';
import { isList, lineOf, sameValue, show } from '../values.ts';
import { kindOf } from './words.ts';

export interface Custom {
  /** The operation as it ended by this custom. */
  readonly read: (operation: Operation) => Operation;
  /** `cas that returned 0 was refused`; undefined where nothing was concluded. */
  readonly says?: string;
  /** The entry of `map` that decides for it. */
  readonly entry?: string;
}

export interface Replies {
  readonly f: string;
  /** Of the first reply that can be read in several ways, or from which something is concluded. */
  readonly line: number;
  /** At least one; the first is the usual one. */
  readonly customs: readonly [Custom, ...Custom[]];
}

const DONE: ReadonlySet<Value> = new Set<Value>([true, 1, 'ok', 'true']);
const REFUSED: ReadonlySet<Value> = new Set<Value>([false, 0, 'false']);
/** Texts for nothing at all, which JSON's null is too where a recorder wrote it down. */
const NOTHING: ReadonlySet<Value> = new Set<Value>(['nil', 'null', 'none']);

type Sense = 'silent' | 'echo' | 'done' | 'refused' | 'nothing' | 'other';

function senseOf({ input, output }: Operation): Sense {
  if (output === null) return 'silent';
  const plain = typeof output === 'string' ? output.toLowerCase() : output;
  if (NOTHING.has(plain)) return 'nothing';
  if (typeof output !== 'boolean' && sameValue(input, output)) return 'echo';
  if (DONE.has(plain)) return 'done';
  return REFUSED.has(plain) ? 'refused' : 'other';
}

/** `decided` is what the user says of single replies, by how they are shown. */
export function readReplies(operations: readonly Operation[], decided: ReadonlyMap<string, Outcome>): Replies[] {
  const changes = operations.filter(({ f, outcome }) => outcome === 'ok' && kindOf(f) !== 'told');
  return [...groupBy(changes, ({ f }) => f)].map(([f, group]) => repliesTo(f, group, decided));
}

/** Nothing is concluded, and nothing to be changed. */
export const AS_IT_STANDS: Custom = { read: (operation) => operation };
const asDone: Custom = {
  read: (operation) => (operation.output === null ? operation : { ...operation, output: null }),
};

function repliesTo(f: string, group: readonly Operation[], decided: ReadonlyMap<string, Outcome>): Replies {
  const kind = kindOf(f);
  const senses = new Set(group.map(senseOf));
  const replies = (customs: readonly [Custom, ...Custom[]], shown: Sense): Replies => ({
    f,
    line: lineOf(group.find((operation) => senseOf(operation) === shown) ?? group[0]),
    customs: decided.size === 0 ? customs : [decidedBy(decided, customs[0])],
  });
  if (kind === 'increment' || kind === 'fetched') return replies(countingCustoms(f, group, senses), 'other');
  if (kind === 'found') return replies([returning(f, 0)], 'other');
  const isEcho = !senses.has('done') && !senses.has('refused') && !senses.has('nothing') && !senses.has('other');
  if (isEcho) return replies([AS_IT_STANDS], 'echo');
  const refusing = refusal(f, group, senses);
  const [word] = [...senses].filter((sense) => sense === 'nothing' || sense === 'refused');
  if (kind === 'cas') return replies(swapCustoms(f, group, senses, refusing), word ?? 'other');
  if (word === undefined) return replies([asDone], 'other');
  const isAlone = senses.size === 1;
  // Most writes return nothing, and recorders write that down.
  if (word === 'nothing' && isAlone && kind === 'change') return replies([asDone], word);
  if (word === 'nothing' && isAlone) return replies([{ ...asDone, entry: `ok=${shownOf(group)}` }, refusing], word);
  // Among values of its own, such as offsets and former values, a zero is one of them.
  const isValue = senses.has('other') && !group.some(({ output }) => output === false);
  if (isValue && kind === 'change') return replies([asDone, refusing], word);
  return replies(isAlone ? [refusing, { ...asDone, entry: `ok=${shownOf(group)}` }] : [refusing], word);
}

/** What says no was refused; everything else was done. */
function refusal(f: string, group: readonly Operation[], senses: ReadonlySet<Sense>): Custom {
  const says = senses.has('nothing') || senses.has('refused');
  const shown = shownOf(group);
  return {
    read: (operation) => {
      const sense = senseOf(operation);
      return sense === 'refused' || sense === 'nothing' ? refused(operation) : asDone.read(operation);
    },
    ...(says && { says: `${f} that returned ${shown} was refused`, entry: `failed=${shown}` }),
  };
}

/** Of the first reply that says no. */
function shownOf(group: readonly Operation[]): string {
  const said = group.find((operation) => ['refused', 'nothing'].includes(senseOf(operation)));
  return show(said?.output ?? null);
}

/** A compare-and-set says whether it was done, or returns the value that it found or left. */
function swapCustoms(
  f: string,
  group: readonly Operation[],
  senses: ReadonlySet<Sense>,
  refusing: Custom,
): readonly [Custom, ...Custom[]] {
  const returnsNumbers = group.every(({ output }) => typeof output === 'number' || output === null);
  // Of numbers, one that is neither of the two values is one that was found, and so a refusal.
  const isFound = returnsNumbers && group.some(({ input }) => typeof memberOf(input, 0) === 'number');
  const mayReturn = (member: 0 | 1): boolean =>
    (isFound && member === 0) ||
    group.some(({ input, output }) => typeof output !== 'boolean' && sameValue(memberOf(input, member), output));
  const returned = ([0, 1] as const).filter(mayReturn).map((member) => returning(f, member));
  const isWord = [...senses].some((sense) => sense === 'done' || sense === 'refused' || sense === 'nothing');
  if (!senses.has('other'))
    return [refusing, ...(group.some(({ output }) => typeof output === 'boolean') ? [] : returned)];
  const [first, ...others] = returned;
  if (first !== undefined) return [first, ...others];
  const word = show(group.find((operation) => senseOf(operation) === 'other')?.output ?? null);
  const otherRefused: Custom = {
    read: (operation) => (senseOf(operation) === 'other' ? refused(operation) : refusing.read(operation)),
    says: `${f} that returned ${word} was refused`,
    entry: `failed=${word}`,
  };
  const otherDone: Custom = { ...refusing, says: `${f} that returned ${word} was done`, entry: `ok=${word}` };
  return isWord ? [otherRefused, otherDone] : [otherDone, otherRefused];
}

/** Done where it returned what it expected (0) or what it wrote (1). */
function returning(f: string, member: 0 | 1): Custom {
  return {
    read: (operation) =>
      sameValue(memberOf(operation.input, member), operation.output) ? asDone.read(operation) : refused(operation),
    says: `${f} returned the value that it ${member === 0 ? 'found' : 'left'}`,
    entry: member === 0 ? `compare-exchange=${f}` : `cas=${f}`,
  };
}

function memberOf(input: Value, member: 0 | 1): Value {
  return isList(input) ? (input[input.length - 2 + member] ?? null) : null;
}

/**
 * An increment returns the value that it left, or the one before; where all just repeat the amount, nothing is known.
 */
function countingCustoms(
  f: string,
  group: readonly Operation[],
  senses: ReadonlySet<Sense>,
): readonly [Custom, ...Custom[]] {
  const isTold = group.some(({ input, output }) => typeof output === 'number' && !sameValue(input, output));
  if (!isTold) {
    const saysNo = group.some(({ output }) => output === false);
    // `add` to a set says whether the element was new, which the set reads itself.
    if (saysNo) return [f === 'add' ? AS_IT_STANDS : refusal(f, group, senses)];
    return [senses.has('echo') ? asDone : AS_IT_STANDS];
  }
  const counted: Custom = {
    read: (operation) => (typeof operation.output === 'number' ? operation : asDone.read(operation)),
    says: `${f} returned the new value`,
    entry: `add=${f}`,
  };
  const isFetched = kindOf(f) === 'fetched';
  const fetched: Custom = {
    read: (operation) => (typeof operation.output === 'number' ? { ...operation, f: 'fetch-add' } : operation),
    says: `${f} returned the value before it`,
    entry: `fetch-add=${f}`,
  };
  return isFetched ? [fetched] : [counted, fetched];
}

function decidedBy(decided: ReadonlyMap<string, Outcome>, otherwise: Custom): Custom {
  return {
    ...otherwise,
    read: (operation) => {
      const outcome = decided.get(show(operation.output));
      if (outcome === undefined) return otherwise.read(operation);
      if (outcome === 'ok') return asDone.read(operation);
      return outcome === 'failed' ? refused(operation) : { ...operation, outcome, output: null, completed: Infinity };
    },
  };
}

function refused(operation: Operation): Operation {
  return { ...operation, outcome: 'failed', output: null };
}
