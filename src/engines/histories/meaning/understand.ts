/**
 * Reads from a recording what its operations did, where people write that down in their own ways: words in other
 * letters, keys within the arguments, numbers as text, and replies that say whether a change was done. It is found out
 * once for a history, from a sample of it, and then applied to each operation, so it serves histories that do not fit
 * in memory as well.
 *
 * What can mean two things is read the usual way. The other ways come with it, and whoever judges the history asks if
 * one of them changes the verdict.
 */
import type { Operation, Outcome, Remark } from '../history.ts';
import { keyedArguments } from './keyed-arguments.ts';
import { oneSpelling } from './one-spelling.ts';
import { AS_IT_STANDS, type Custom, type Replies, readReplies } from './replies.ts';
import { plainWord } from './words.ts';

type Reader = (operation: Operation) => Operation;

export interface Understanding {
  /** Undefined where every operation stands for itself. */
  readonly read: Reader | undefined;
  readonly assumptions: readonly string[];
  readonly remarks: readonly Remark[];
  readonly others: readonly OtherReading[];
}

export interface OtherReading {
  readonly read: Reader;
  readonly line: number;
  /** What it takes for granted, and what the usual reading does. */
  readonly says: string;
  readonly insteadOf: string;
  /** The entries of `map` that choose this one, and the usual one. */
  readonly entry: string;
  readonly usualEntry: string;
}

export function understand(
  operations: readonly Operation[],
  decided: ReadonlyMap<string, Outcome> = new Map(),
): Understanding {
  const steps: Reader[] = [];
  let sample = operations;
  const add = (step: Reader | undefined): void => {
    if (step === undefined) return;
    steps.push(step);
    sample = sample.map(step);
  };
  if (operations.some(({ f }) => plainWord(f) !== f)) add((operation) => ({ ...operation, f: plainWord(operation.f) }));
  const spelling = oneSpelling(sample);
  add(spelling?.read);
  add(keyedArguments(sample));
  const replies = readReplies(sample, decided);
  const read = (chosen: ReadonlyMap<string, Custom>): Reader | undefined => {
    const isNeeded = [...chosen.values()].some((custom) => custom !== AS_IT_STANDS);
    const all = isNeeded ? [...steps, byCustoms(chosen)] : steps;
    return all.length === 0 ? undefined : (operation) => all.reduce((known, step) => step(known), operation);
  };
  const usual = new Map(replies.map(({ f, customs }) => [f, customs[0]]));
  return {
    read: read(usual),
    assumptions: replies.flatMap(({ customs: [{ says }] }) => says ?? []),
    remarks: spelling?.remarks ?? [],
    others: otherEntries(replies).map(({ group, custom }) => {
      // The same reply means the same wherever it stands.
      const chosen = new Map(usual);
      for (const { f, customs } of replies) {
        const same = customs.find(({ entry }) => entry === custom.entry);
        if (same !== undefined) chosen.set(f, same);
      }
      return { ...wordsOf(group, custom), read: read(chosen) ?? ((operation) => operation) };
    }),
  };
}

/** Each entry of `map` that would change something, once. */
function otherEntries(replies: readonly Replies[]): { readonly group: Replies; readonly custom: Custom }[] {
  const all = replies.flatMap((group) => group.customs.slice(1).map((custom) => ({ group, custom })));
  return all.filter(({ custom }, index) => all.findIndex((each) => each.custom.entry === custom.entry) === index);
}

function byCustoms(chosen: ReadonlyMap<string, Custom>): Reader {
  return (operation) => {
    if (operation.outcome !== 'ok') return operation;
    return chosen.get(operation.f)?.read(operation) ?? operation;
  };
}

function wordsOf({ f, line, customs: [usual] }: Replies, other: Custom): Omit<OtherReading, 'read'> {
  return {
    line,
    says: other.says ?? `${f} was done whatever it returned`,
    insteadOf: usual.says ?? `${f} was done whatever it returned`,
    entry: other.entry ?? '',
    usualEntry: usual.entry ?? '',
  };
}
