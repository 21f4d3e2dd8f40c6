/**
 * Patterns for messages, written as the messages read:
 *
 *     {about} became leader at term {term}
 *     failed to send out heartbeat on time (exceeded the {durationMs} timeout
 *     slow fdatasync … took={durationMs}
 *
 * Text stands for itself, `…` for anything, `{field}` for a value of the message. Matching searches each piece of
 * text once, from left to right and without going back, so it costs no more than the length of the line times the
 * number of pieces, whatever the line holds.
 *
 * A pattern may begin anywhere in a message. It begins and ends where a word does: `leader` does not stand for
 * `leaderless`.
 */
import { invariant } from '../../../kernel/invariant.ts';
import { type FieldName, isSentence } from './fields.ts';

export interface Pattern {
  readonly source: string;
  readonly parts: readonly Part[];
  /** Words that every matching message holds, without those that hold a digit. */
  readonly words: readonly string[];
}

type Part = Text | ValuePart | 'anything';

interface Text {
  readonly text: string;
  /** Nothing follows directly, so that a word must end with it. */
  readonly endsWord: boolean;
}

interface ValuePart {
  readonly field: FieldName;
  readonly unit: string | undefined;
}

/** Puts a value of a message into `into`; false when it is none for this field, and the message does not match. */
export type Take<Into> = (into: Into, field: FieldName, value: string, unit: string | undefined) => boolean;

/** A value longer than this is no name or number but a piece of text that the pattern did not mean. */
const VALUE_LENGTH_MAX = 200;
/** Lists and sentences are cut off here. */
const LONG_MAX = 4000;

export function compilePattern(source: string): Pattern {
  const parts = source
    .split(/(…|\{[a-zA-Z]+(?::[a-z]+)?\})/)
    .filter((piece) => piece !== '')
    .map(partOf);
  invariant(
    parts.some((part) => part !== 'anything' && 'text' in part),
    `the pattern ${source} holds text`,
  );
  return { source, parts, words: requiredWords(parts) };
}

function partOf(piece: string, index: number, pieces: readonly string[]): Part {
  if (piece === '…') return 'anything';
  if (!piece.startsWith('{') || !piece.endsWith('}')) {
    // What was cut from a text with `…` takes two bytes a character, and is found more slowly.
    return { text: Buffer.from(piece).toString(), endsWord: (pieces[index + 1] ?? '…') === '…' };
  }
  const [field, unit] = piece.slice(1, -1).split(':');
  return { field: field as FieldName, unit };
}

/** Whether `text` matches; `take` gets the values in their order. */
export function matchPattern<Into>({ parts }: Pattern, text: string, into: Into, take: Take<Into>): boolean {
  let at = 0;
  let isAnchored = false;
  for (let index = 0; index < parts.length; index++) {
    const part = parts[index] as Part;
    if (part === 'anything') {
      isAnchored = false;
    } else if ('text' in part) {
      // Text that follows a value directly was found when the value was read.
      const found = isAnchored ? at : findText(text, part, at, true);
      if (found < 0) return false;
      at = found + part.text.length;
      isAnchored = true;
    } else {
      const next = textAfter(parts, index);
      const span =
        index === 0
          ? valueBefore(text, next)
          : valueAt(text, at, next, isSentence(part.field) && index + 1 === parts.length);
      const value = span === undefined ? '' : valueIn(text, span, part.field);
      const isMissing = value === '' && part.field !== 'members';
      if (span === undefined || isMissing || !take(into, part.field, value, part.unit)) return false;
      at = span.end;
      isAnchored = true;
    }
  }
  return true;
}

/** What follows a value directly. */
function textAfter(parts: readonly Part[], index: number): Text | undefined {
  const next = parts[index + 1];
  return next === undefined || next === 'anything' || !('text' in next) ? undefined : next;
}

/** The first place of `part`, if it must, beginning and ending where a word does; -1 if there is none. */
function findText(text: string, { text: part, endsWord }: Text, from: number, beginsWord: boolean): number {
  for (let found = text.indexOf(part, from); found >= 0; found = text.indexOf(part, found + 1)) {
    const end = found + part.length;
    const begins = !beginsWord || !isWord(part.charCodeAt(0)) || !isWord(text.charCodeAt(found - 1));
    const ends = !endsWord || !isWord(part.charCodeAt(part.length - 1)) || !isWord(text.charCodeAt(end));
    if (begins && ends) return found;
  }
  return -1;
}

/** Letters, digits and `_`; not the NaN before and behind a text. */
function isWord(code: number): boolean {
  const lower = code | 32;
  return (lower >= 97 && lower <= 122) || (code >= 48 && code <= 57) || code === 95;
}

interface Span {
  readonly start: number;
  readonly end: number;
}

/** Without the blanks that align columns; empty when there is none, or too much for this field. */
function valueIn(text: string, { start, end }: Span, field: FieldName): string {
  return end - start > VALUE_LENGTH_MAX && !isLong(field)
    ? ''
    : text.slice(start, Math.min(end, start + LONG_MAX)).trim();
}

function isLong(field: FieldName): boolean {
  return field === 'members' || isSentence(field);
}

/** A value at the beginning of a pattern is the word before the text that follows. */
function valueBefore(text: string, next: Text | undefined): Span | undefined {
  invariant(next !== undefined, 'text follows the value at the beginning of a pattern');
  const end = findText(text, next, 1, false);
  if (end < 0) return undefined;
  let start = end;
  while (start > 0 && !isBoundary(text.charCodeAt(start - 1))) start--;
  return { start, end };
}

/**
 * A value ends where the text that follows begins; else where its quotes or the name end, and a sentence at the end
 * of the message.
 */
function valueAt(text: string, at: number, next: Text | undefined, isRest: boolean): Span | undefined {
  if (next !== undefined) {
    const end = findText(text, next, at, false);
    return end < 0 ? undefined : { start: at, end };
  }
  const quote = text.charCodeAt(at);
  if (quote === 34 || quote === 39) {
    const end = text.indexOf(quote === 34 ? '"' : "'", at + 1);
    return end < 0 ? undefined : { start: at + 1, end };
  }
  if (isRest) return { start: at, end: text.length };
  let end = at;
  while (text.charCodeAt(end) === 32) end++;
  while (end < text.length && !isBoundary(text.charCodeAt(end))) end++;
  // A full stop or colon ends the sentence, not the name.
  while (end > at && (text.charCodeAt(end - 1) === 46 || text.charCodeAt(end - 1) === 58)) end--;
  return { start: at, end };
}

/** Space, tab, and what stands around names: , ; " ' ` ( ) [ ] { } < > = */
const BOUNDARIES = Uint8Array.from({ length: 128 }, (_, code) =>
  Number(' \t\r,;"\'`()[]{}<>='.includes(String.fromCharCode(code))),
);

function isBoundary(code: number): boolean {
  return BOUNDARIES[code] === 1;
}

function requiredWords(parts: readonly Part[]): string[] {
  const words = parts.flatMap((part, index) => {
    if (part === 'anything' || !('text' in part)) return [];
    const before = parts[index - 1];
    const after = parts[index + 1];
    // A word that touches a value may be only a part of one.
    const text = `${isField(before) ? '0' : ''}${part.text}${isField(after) ? '0' : ''}`;
    return text.match(/[A-Za-z0-9_]+/g) ?? [];
  });
  return [...new Set(words.filter((word) => !/\d/.test(word)))];
}

function isField(part: Part | undefined): boolean {
  return part !== undefined && part !== 'anything' && 'field' in part;
}
