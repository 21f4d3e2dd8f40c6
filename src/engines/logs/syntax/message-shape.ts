/**
 * The shape of a message is its text with every word that contains a digit masked. One log statement produces one or a
 * few shapes, so anything that depends only on the constant words is computed per shape instead of per line. Shapes
 * also group unrecognized lines. This is the masking step of P. He et al., "Drain", ICWS 2017, with a hash lookup in
 * place of the parse tree.
 *
 * A word is a run of ASCII letters, digits and `_`. `variable-words.ts` finds the variable words without a digit.
 */

/** Only this prefix of a message is used for its shape and for finding candidate patterns. */
export const SHAPE_LENGTH_MAX = 2000;
const MASK = '<*>';

/** Mutable, so that one instance can be reused for every line. */
export interface ShapeHash {
  /** Two 32-bit halves, which V8 stores and compares without allocating. */
  high: number;
  low: number;
  /** Offset of the end of the line. */
  lineEnd: number;
  /**
   * The range with the masked words that are long and not hexadecimal. They may be tokens, which the shape does not show.
   * It ends at 0 if there are none.
   */
  longFrom: number;
  longUntil: number;
  /** The number of masked words, and the offsets of the start and the end of each. */
  words: number;
  readonly bounds: Int32Array;
}

export function emptyShapeHash(): ShapeHash {
  return {
    high: 0,
    low: 0,
    lineEnd: 0,
    longFrom: 0,
    longUntil: 0,
    words: 0,
    bounds: new Int32Array(SHAPE_LENGTH_MAX + 2),
  };
}

/** A 53-bit key. Collisions are possible, by chance or by design, so patterns are always matched against the actual line. */
export function keyOf({ high, low }: Pick<ShapeHash, 'high' | 'low'>): number {
  return (high >>> 0) * 0x200000 + (low >>> 11);
}

/**
 * Hashes the message from `from` to the end of the line, four bytes at a time. The shape is a sequence of literals
 * between masked words, so only the literals are hashed. At least three bytes must follow the newline.
 */
export function readShapeHash(text: DataView, from: number, into: ShapeHash): void {
  const limit = from + SHAPE_LENGTH_MAX;
  let high = 0x811c9dc5 | 0;
  let low = 0x1b873593;
  into.longUntil = 0;
  let filled = 0;
  const { bounds } = into;
  for (let at = from; ;) {
    let start = at;
    at = nextDigitOrNewline(text, at);
    const isLast = at >= limit || text.getUint8(at) === LINE_END;
    let end = Math.min(at, limit);
    if (!isLast) {
      while (end > start && IS_WORD[text.getUint8(end - 1)] === 1) end--;
      while (IS_SUFFIX[text.getUint8(at)] === 1) at++;
      if (at - end >= LONG_WORD && !isHex(text, end, at)) {
        if (into.longUntil === 0) into.longFrom = end;
        into.longUntil = at;
      }
      while (text.getUint8(at) === HYPHEN && isHexGroup(text, at + 1)) at += 5;
      bounds[filled++] = end;
      bounds[filled++] = at;
    }
    for (; start <= end; start += 4) {
      let bytes = text.getInt32(start, true);
      // A literal has no digit, so a digit can mark its end and give the length of its last group.
      if (end - start < 4) bytes = (bytes & ((1 << (8 * (end - start))) - 1)) | ((48 + end - start) << 24);
      high = Math.imul(high ^ bytes, 0x9e3779b1);
      high ^= high >>> 15;
      low = Math.imul((low + bytes) | 0, 0x85ebca6b);
      low ^= low >>> 13;
    }
    if (!isLast) continue;
    while (text.getUint8(at) !== LINE_END) at = nextDigitOrNewline(text, at + 1);
    into.high = high;
    into.low = low;
    into.lineEnd = at;
    into.words = filled >> 1;
    return;
  }
}

function isHex(text: DataView, from: number, until: number): boolean {
  for (let at = from; at < until; at++) if (IS_HEX[text.getUint8(at)] === 0) return false;
  return true;
}

/** One group of a UUID in fifty has no digit, and each such group would otherwise make a shape of its own. */
function isHexGroup(text: DataView, from: number): boolean {
  for (let at = from; at < from + 4; at++) if (text.getUint8(at) < 97 || text.getUint8(at) > 102) return false;
  return text.getUint8(from + 4) === HYPHEN;
}

/** Tests four bytes at once (SWAR): each addition sets the top bit of the bytes that are not a digit, or not a newline. */
function nextDigitOrNewline(text: DataView, from: number): number {
  for (let at = from; ; at += 4) {
    const bytes = text.getInt32(at, true);
    const ascii = bytes & 0x7f7f7f7f;
    const notDigit = ((ascii ^ 0x30303030) + 0x76767676) | 0;
    const notNewline = ((ascii ^ 0x0a0a0a0a) + 0x7f7f7f7f) | 0;
    const found = ~((notDigit & notNewline) | bytes) & 0x80808080;
    if (found !== 0) return at + ((31 - Math.clz32(found & -found)) >> 3);
  }
}

const LINE_END = 10;
const HYPHEN = 45;
export const LONG_WORD = 12;
/** A hexadecimal letter is in lower case. A byte outside of words has the class 0. */
export const BYTE_CLASS = { digit: 1, hexLetter: 2, other: 4 } as const;
export const BYTE_CLASSES = Uint8Array.from({ length: 256 }, (_, code) => {
  const at = [/\d/, /[a-f]/, /\w/].findIndex((pattern) => pattern.test(String.fromCharCode(code)));
  return at < 0 ? 0 : 1 << at;
});
const IS_HEX = BYTE_CLASSES.map((kind) => Number(kind === BYTE_CLASS.digit || kind === BYTE_CLASS.hexLetter));
/** Other letters end a word, because one number would otherwise mask a whole Chinese or Japanese sentence. */
const IS_WORD = BYTE_CLASSES.map(Math.sign);
/** After its digit, a word also takes the two-byte letters, as in `12µs`. */
const IS_SUFFIX = IS_WORD.map((isWord, code) => isWord | Number(code >= 0x80 && code < 0xe0));

/** Returns the shape in readable form: `<*> became leader at term <*>`. */
export function shapeText(message: string): string {
  return message.slice(0, SHAPE_LENGTH_MAX).replace(/\w*\d[\w\u0080-\u07ff]*(?:-[a-f]{4}(?=-))*/g, MASK);
}
