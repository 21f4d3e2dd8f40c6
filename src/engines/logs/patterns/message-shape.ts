/**
 * The shape of a message: what is left when every word that holds a digit is masked. Messages of one statement of a
 * program have one shape, or few, so that whatever depends on the constant words alone is worked out once for a shape
 * and not for each line. It also counts lines that no pattern knows (the masking of P. He et al., "Drain", ICWS 2017,
 * without its tree: a shape is found by its hash).
 *
 * A word is a run of letters, digits and `_`. Words without a digit that vary, such as names, make a shape each.
 */

/** Beyond this a message is not looked at for its shape, nor for the words of patterns. */
export const SHAPE_LENGTH_MAX = 2000;
const MASK = '<*>';

/** One object is filled again and again. */
export interface ShapeKey {
  /** Number of 53 bits. Two shapes may meet by chance or malice; whoever acts on a shape looks at the line itself. */
  key: number;
  /** Where the line ends that the message stands in. */
  lineEnd: number;
}

/** Reads the message from `from` to the end of its line, which `text` must hold. */
export function readShapeKey(text: Buffer, from: number, into: ShapeKey): void {
  let high = 0x811c9dc5 | 0;
  let low = 0x1b873593;
  let at = from;
  const end = from + SHAPE_LENGTH_MAX;
  for (;;) {
    let word = 0;
    let hasDigit = false;
    let code = text[at] as number;
    for (;;) {
      const lower = code | 32;
      if (lower < 97 || lower > 122) {
        if (code >= 48 && code <= 57) hasDigit = true;
        // Whatever is not ASCII counts as a letter.
        else if (code !== 95 && code < 128) break;
      }
      word = (Math.imul(word, 0x01000193) + code) | 0;
      code = text[++at] as number;
    }
    // Only the place of such a word counts.
    if (hasDigit) word = MASKED;
    high = (Math.imul(high ^ word, 0x01000193) + code) | 0;
    low = (Math.imul(low ^ word, 0x85ebca6b) + code) | 0;
    if (code === LINE_END) break;
    at++;
    if (at >= end) {
      at = text.indexOf(LINE_END, at);
      break;
    }
  }
  into.key = (high >>> 0) * 0x200000 + (low >>> 11);
  into.lineEnd = at;
}

const LINE_END = 10;
/** Stands for a word with a digit. */
const MASKED = 0x5bd1e995;

/** The shape as a person reads it: `<*> became leader at term <*>`. */
export function shapeText(message: string): string {
  return message.slice(0, SHAPE_LENGTH_MAX).replace(/[A-Za-z0-9_\u0080-\uffff]*\d[A-Za-z0-9_\u0080-\uffff]*/g, MASK);
}
