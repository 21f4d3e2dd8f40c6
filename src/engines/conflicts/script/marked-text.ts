/**
 * Text whose characters can be told apart, to see exactly what becomes of each.
 *
 * Every inserted character is replaced by one that occurs nowhere else before a script is played, and put back when the
 * result is shown. Anything that stores the text, including a library, cannot know the difference, since it only moves
 * characters. So it is counted and not guessed which characters are lost or doubled, and whether what two people wrote
 * is mixed. Linear in the text for every pair of nodes.
 */
import type { Json } from '../../../kernel/canonical-json.ts';
import { fail } from '../../../kernel/failure.ts';
import { type KnownUpdate, knows, type Script } from './known-updates.ts';
import type { LostUpdate } from './lost-updates.ts';
import type { Played } from './play-script.ts';
import type { MakeReplica } from './replica.ts';
import type { Step } from './steps.ts';

/** Chinese characters: one code unit each, and no library joins or normalizes them. */
const FIRST_MARK = 0x4e00;
const CHARACTERS_MAX = 10_000;

export interface MarkedText {
  readonly steps: readonly Step[];
  /** The text as a reader sees it; of a list, its items. */
  readonly shown: (marked: Json) => Json;
}

/** In a list every inserted value is one item, in a text every character. */
export function markText(steps: readonly Step[], isList: boolean): MarkedText {
  const inserted: Json[] = [];
  const marked = steps.map((step) => {
    if (step.action !== 'insert') return step;
    const { value = '' } = step;
    const parts = isList ? [value] : Array.from(typeof value === 'string' ? value : JSON.stringify(value));
    const marks = parts.map((part) => String.fromCharCode(FIRST_MARK + inserted.push(part) - 1));
    return { ...step, value: marks.join('') };
  });
  if (inserted.length > CHARACTERS_MAX) {
    fail('input/too_large', {
      message: 'the script inserts too much text',
      path: 'operations',
      received: `${inserted.length} characters`,
      expected: `at most ${CHARACTERS_MAX}`,
      nextStep: 'Shorten the inserted texts: the first characters of a passage show what happens to it.',
    });
  }
  const shown = (text: Json): Json => {
    const parts = Array.from(text as string, (mark) => inserted[mark.charCodeAt(0) - FIRST_MARK] ?? mark);
    return isList ? parts : (parts as readonly string[]).join('');
  };
  return { steps: marked, shown };
}

/** By the id of the step that deleted them. */
export type Deletions = Map<string, string>;

/**
 * Keeps edits within the text that the replica has, since a strategy that loses text leaves less of it, and notes which
 * characters each deletion removes: that, too, depends on what is there.
 */
export function editingWithin(make: MakeReplica, deletions: Deletions): MakeReplica {
  return (node) => {
    const replica = make(node);
    return {
      ...replica,
      update: (update) => {
        const text = replica.read() as string;
        const index = Math.min(update.index ?? text.length, text.length);
        const count = Math.min(update.count ?? 1, text.length - index);
        if (update.action === 'delete') deletions.set(update.id, text.slice(index, index + count));
        if (update.action === 'insert' || count > 0) replica.update({ ...update, index, count });
      },
    };
  };
}

/** Insertions that are not there although nobody deleted them, and deletions that did not hold. */
export function lostText({ updates }: Script, { merged }: Played, deletions: Deletions): LostUpdate[] {
  const kept = new Set(merged as string);
  const deleted = new Set([...deletions.values()].join(''));
  return updates.flatMap((update) => {
    const isInsert = update.action === 'insert';
    const marks = Array.from(isInsert ? (update.value as string) : (deletions.get(update.id) ?? ''));
    const wrong = marks.filter((mark) => (isInsert ? !kept.has(mark) && !deleted.has(mark) : kept.has(mark)));
    if (wrong.length === 0) return [];
    const part = wrong.length === marks.length ? '' : `${wrong.length} of ${marks.length} characters: `;
    return [{ update, because: `${part}${isInsert ? 'nobody deleted them, and they are gone' : 'they are back'}` }];
  });
}

export function hasDoubledText({ merged }: Played): boolean {
  return new Set(merged as string).size < (merged as string).length;
}

/**
 * Whether the text that two nodes wrote without seeing each other's is mixed: `abab`, with nothing in between that both
 * knew.
 */
export function isInterleaved({ nodes, updates }: Script, { merged }: Played): boolean {
  const makers = new Map<string, KnownUpdate>();
  for (const update of updates)
    if (update.action === 'insert') for (const mark of update.value as string) makers.set(mark, update);
  /** Whoever knows something at the last update knows all that it ever knew. */
  const last = nodes.map((_, node) => updates.findLast(({ number }) => number === node));
  const sideOf = (mark: string, one: number, other: number): string => {
    const maker = makers.get(mark);
    if (maker?.number !== one && maker?.number !== other) return '';
    const reader = last[maker.number === one ? other : one];
    if (reader !== undefined && knows(reader, maker)) return '|';
    return maker.number === one ? 'a' : 'b';
  };
  const pairs = nodes.flatMap((_, one) => nodes.slice(one + 1).map((__, offset) => [one, one + 1 + offset] as const));
  return pairs.some(([one, other]) =>
    /a+b+a|b+a+b/.test(Array.from(merged as string, (mark) => sideOf(mark, one, other)).join('')),
  );
}
