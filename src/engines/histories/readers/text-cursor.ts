/**
 * A cursor over text that arrives in chunks of any size. It keeps only the text that the reader still needs, so memory
 * is independent of the input length.
 *
 * A reader that runs out of characters calls `refill(keepFrom)`, which discards the text before `keepFrom` and shifts
 * positions accordingly.
 */
import { excerpt, failUnreadable, type SourceLocation } from './source-failure.ts';

/** Maximum length of a token or line. */
export const TOKEN_CHARACTERS_MAX = 16_777_216;

const REPLACEMENT_CHARACTER = '\uFFFD';
const BYTE_ORDER_MARK = 0xfeff;

/** Mutable, because it is on the readers' hot path. */
export class TextCursor {
  text = '';
  /** Index of the next character in `text`. */
  position = 0;
  line: number;
  /** Number of source characters before `text`. */
  #discarded = 0;
  #lineStart = 0;
  readonly #chunks: Iterator<string>;

  constructor(chunks: Iterable<string>, { line, column = 1 }: SourceLocation = { line: 1 }) {
    this.#chunks = chunks[Symbol.iterator]();
    this.line = line;
    this.#lineStart = 1 - column;
    if (this.refill(0) && this.text.charCodeAt(0) === BYTE_ORDER_MARK) this.position = 1;
  }

  /** Offset of the cursor in the whole source. */
  get offset(): number {
    return this.#discarded + this.position;
  }

  location(at = this.position): SourceLocation {
    return { line: this.line, column: this.#discarded + at - this.#lineStart + 1 };
  }

  /** Call when the cursor is just after a line feed. */
  startLine(): void {
    this.line++;
    this.#lineStart = this.#discarded + this.position;
  }

  /** Appends the next chunk and discards the text before `keepFrom`. Returns false at the end of the source. */
  refill(keepFrom: number): boolean {
    const kept = this.text.length - keepFrom;
    if (kept > TOKEN_CHARACTERS_MAX) {
      failUnreadable(this.location(keepFrom), `a token or line is longer than ${TOKEN_CHARACTERS_MAX} characters`, {
        received: excerpt(this.text.slice(keepFrom, keepFrom + 100)),
        nextStep: 'check that the file is a history, and that no quote or line break is missing',
      });
    }
    for (;;) {
      const next = this.#chunks.next();
      if (next.done === true) return false;
      if (next.value.length === 0) continue;
      this.text = kept === 0 ? next.value : this.text.slice(keepFrom) + next.value;
      this.position -= keepFrom;
      this.#discarded += keepFrom;
      const invalidIndex = this.text.indexOf(REPLACEMENT_CHARACTER, kept);
      if (invalidIndex >= 0) this.#failDamaged(invalidIndex);
      return true;
    }
  }

  #failDamaged(index: number): never {
    while (true) {
      const lineEnd = this.text.indexOf('\n', this.position);
      if (lineEnd < 0 || lineEnd > index) break;
      this.position = lineEnd + 1;
      this.startLine();
    }
    return failUnreadable(this.location(index), 'the text is not valid UTF-8: it contains replacement characters', {
      expected: 'text in UTF-8',
      nextStep: 'convert the file to UTF-8, for example with iconv, or decompress it first',
    });
  }
}
