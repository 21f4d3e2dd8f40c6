/**
 * Message patterns, which look like the messages that they match:
 *
 *     {about} became leader at term {term}
 *     failed to send out heartbeat on time (exceeded the {durationMs} timeout
 *     slow fdatasync … took={durationMs}
 *
 * Text matches literally, `…` matches anything, and `{field}` captures a value. Each literal is searched for once,
 * left to right and without backtracking, so matching costs at most the line length times the number of literals.
 *
 * A match may start anywhere in a message, but must start and end at word boundaries: `leader` does not match
 * `leaderless`.
 */
import { invariant } from '../../../kernel/invariant.ts';
import { type FieldName, isFreeText } from './fields.ts';

export interface Pattern {
  readonly source: string;
  readonly parts: readonly Part[];
  /** Words that every matching message contains, excluding words with a digit. */
  readonly words: readonly string[];
}

type Part = Literal | ValuePart | 'anything';

interface Literal {
  readonly text: string;
  /** Whether the literal must end at a word boundary, because no field follows it directly. */
  readonly endsWord: boolean;
}

interface ValuePart {
  readonly field: FieldName;
  readonly unit: string | undefined;
}

/** Stores a captured value in `into`. Returning false rejects the value and fails the match. */
export type Capture<Into> = (into: Into, field: FieldName, value: string, unit: string | undefined) => boolean;

/** A longer value cannot be a name or a number, so the pattern matched by accident. */
const VALUE_LENGTH_MAX = 200;
/** Member lists and free text are truncated at this length. */
const LONG_VALUE_LENGTH_MAX = 4000;

export function compilePattern(source: string): Pattern {
  const parts = source
    .split(/(…|\{[a-zA-Z]+(?::[a-z]+)?\})/)
    .filter((piece) => piece !== '')
    .map(partOf);
  invariant(
    parts.some((part) => part !== 'anything' && 'text' in part),
    `the pattern ${source} contains literal text`,
  );
  return { source, parts, words: requiredWords(parts) };
}

function partOf(piece: string, index: number, pieces: readonly string[]): Part {
  if (piece === '…') return 'anything';
  if (!piece.startsWith('{') || !piece.endsWith('}')) {
    // Slices of a string that contains `…` use two bytes per character and are slower to search for, so copy them.
    return { text: Buffer.from(piece).toString(), endsWord: (pieces[index + 1] ?? '…') === '…' };
  }
  const [field, unit] = piece.slice(1, -1).split(':');
  return { field: field as FieldName, unit };
}

/** Whether `text` matches. `capture` receives the values in order. */
export function matchPattern<Into>({ parts }: Pattern, text: string, into: Into, capture: Capture<Into>): boolean {
  let at = 0;
  let isAnchored = false;
  for (let index = 0; index < parts.length; index++) {
    const part = parts[index] as Part;
    if (part === 'anything') {
      isAnchored = false;
    } else if ('text' in part) {
      // A literal directly after a field was already located when the field was captured.
      const position = isAnchored ? at : findText(text, part, at, true);
      if (position < 0) return false;
      at = position + part.text.length;
      isAnchored = true;
    } else {
      const next = textAfter(parts, index);
      const span =
        index === 0
          ? valueBefore(text, next)
          : valueAt(text, at, next, isFreeText(part.field) && index + 1 === parts.length);
      const value = span === undefined ? '' : valueIn(text, span, part.field);
      const isMissing = value === '' && part.field !== 'members';
      if (span === undefined || isMissing || !capture(into, part.field, value, part.unit)) return false;
      at = span.end;
      isAnchored = true;
    }
  }
  return true;
}

/** Returns the literal that directly follows a field, if any. */
function textAfter(parts: readonly Part[], index: number): Literal | undefined {
  const next = parts[index + 1];
  return next === undefined || next === 'anything' || !('text' in next) ? undefined : next;
}

/** Returns the first occurrence of the literal that respects the required word boundaries, or -1. */
function findText(text: string, { text: part, endsWord }: Literal, from: number, beginsWord: boolean): number {
  for (let position = text.indexOf(part, from); position >= 0; position = text.indexOf(part, position + 1)) {
    const end = position + part.length;
    const begins = !beginsWord || !isWord(part.charCodeAt(0)) || !isWord(text.charCodeAt(position - 1));
    const ends = !endsWord || !isWord(part.charCodeAt(part.length - 1)) || !isWord(text.charCodeAt(end));
    if (begins && ends) return position;
  }
  return -1;
}

/** True for letters, digits and `_`; false for the NaN that an out-of-range `charCodeAt` returns. */
function isWord(code: number): boolean {
  const lower = code | 32;
  return (lower >= 97 && lower <= 122) || (code >= 48 && code <= 57) || code === 95;
}

interface Span {
  readonly start: number;
  readonly end: number;
}

/** Returns the trimmed value, or an empty string if it is too long for the field. */
function valueIn(text: string, { start, end }: Span, field: FieldName): string {
  return end - start > VALUE_LENGTH_MAX && !isLong(field)
    ? ''
    : text.slice(start, Math.min(end, start + LONG_VALUE_LENGTH_MAX)).trim();
}

function isLong(field: FieldName): boolean {
  return field === 'members' || isFreeText(field);
}

/** A field at the start of a pattern captures the word before the next literal. */
function valueBefore(text: string, next: Literal | undefined): Span | undefined {
  invariant(next !== undefined, 'a literal follows the field at the start of a pattern');
  const end = findText(text, next, 1, false);
  if (end < 0) return undefined;
  let start = end;
  while (start > 0 && !isBoundary(text.charCodeAt(start - 1))) start--;
  return { start, end };
}

/**
 * A value ends at the next literal. Without one, it ends at the closing quote or the end of the word, or at the end of
 * the message for free text.
 */
function valueAt(text: string, at: number, next: Literal | undefined, isRest: boolean): Span | undefined {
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
  // A trailing period or colon is not part of the name.
  while (end > at && (text.charCodeAt(end - 1) === 46 || text.charCodeAt(end - 1) === 58)) end--;
  return { start: at, end };
}

/** Whitespace and the punctuation that delimits names: , ; " ' ` ( ) [ ] { } < > = */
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
    // A word adjacent to a field may be only part of a word in the message.
    const text = `${isField(before) ? '0' : ''}${part.text}${isField(after) ? '0' : ''}`;
    return text.match(/[A-Za-z0-9_]+/g) ?? [];
  });
  return [...new Set(words.filter((word) => !/\d/.test(word)))];
}

function isField(part: Part | undefined): boolean {
  return part !== undefined && part !== 'anything' && 'field' in part;
}
