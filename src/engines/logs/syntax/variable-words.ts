/**
 * Learns which words of a message are variable although they have no digit: names, addresses and slugs. Like the
 * similarity step of Drain (P. He et al., ICWS 2017), it compares messages with the same punctuation word by word. A
 * position is variable only if it has many values, so that `state: up` and `state: down` stay apart.
 *
 * Matching a message takes one pass over it. Learning compares it with a bounded number of earlier ones.
 */
import { SHAPE_LENGTH_MAX } from './message-shape.ts';

/** The messages that have the same words, apart from those at `positions`. */
export interface Variation {
  readonly positions: readonly number[];
  readonly words: Int32Array;
}

export interface VariationRules {
  /** The number of values that a position needs, if this many words vary and this many are constant. */
  readonly valuesMin: (variable: number, constant: number) => number;
  /** Whether a word must stay, whatever its position is. */
  readonly isSignificant: (word: string) => boolean;
}

/** The messages with the same punctuation and keys. */
interface Group {
  readonly variations: Variation[];
  readonly recent: Int32Array[];
}

/** Plain data, by the hash of the punctuation. */
export type LearnedWords = Map<number, Group>;

const RECENT_MAX = 512;
const GROUPS_MAX = 20_000;
const VARIATIONS_MAX = 200;
const VARIABLE_WORDS_MAX = 6;
const MASK = '<*>';

export class VariableWords {
  private readonly rules: VariationRules;
  private readonly groups: LearnedWords;

  constructor(rules: VariationRules, groups: LearnedWords = new Map()) {
    this.rules = rules;
    this.groups = groups;
  }

  find(text: string): Variation | undefined {
    const variations = this.groups.get(split(text))?.variations ?? [];
    for (const variation of variations) if (this.matches(variation, text)) return variation;
    return undefined;
  }

  /** Notes a new message. Returns its variation, if the messages so far show one that the caller accepts. */
  learn(text: string, accepts: (variation: Variation) => boolean = () => true): Variation | undefined {
    const group = this.groupOf(text);
    const words = HASHES.slice(0, count);
    const positions = group.variations.length < VARIATIONS_MAX ? this.variablePositions(words, group) : undefined;
    const variation = positions && { positions, words };
    if (variation !== undefined && this.matches(variation, text) && accepts(variation)) {
      group.variations.push(variation);
      return variation;
    }
    if (group.recent.push(words) > RECENT_MAX) group.recent.shift();
    return undefined;
  }

  /** Takes the masked words of a template as variable. */
  addTemplate(text: string): void {
    const { variations } = this.groupOf(text);
    const words = HASHES.slice(0, count);
    const positions = [...words.keys()].filter((position) => wordAt(text, position) === MASK);
    if (positions.length > 0 && positions.length < words.length && variations.length < VARIATIONS_MAX)
      variations.push({ positions, words });
  }

  private groupOf(text: string): Group {
    const key = split(text);
    const group = this.groups.get(key) ?? { variations: [], recent: [] };
    if (this.groups.size < GROUPS_MAX) this.groups.set(key, group);
    return group;
  }

  /** `text` was split last. */
  private matches({ positions, words }: Variation, text: string): boolean {
    if (words.length !== count) return false;
    for (let position = 0, next = 0; position < count; position++) {
      if (position === positions[next]) next++;
      else if (words[position] !== HASHES[position]) return false;
    }
    return !positions.some((position) => this.rules.isSignificant(wordAt(text, position)));
  }

  private variablePositions(words: Int32Array, { recent }: Group): readonly number[] | undefined {
    const { valuesMin } = this.rules;
    if (recent.length + 1 < valuesMin(1, words.length)) return undefined;
    const variableMax = Math.min(VARIABLE_WORDS_MAX, words.length / 2);
    const byDifference = new Map<number, { readonly positions: readonly number[]; readonly members: Int32Array[] }>();
    for (const other of recent) {
      const differences = countDifferences(words, other, variableMax);
      if (differences === 0 || differences > variableMax) continue;
      const positions: number[] = [];
      let key = 0;
      for (let position = 0; position < words.length; position++)
        if (other[position] !== words[position]) key = mix(key, positions.push(position) + 8 * position);
      const same = byDifference.get(key) ?? { positions, members: [words] };
      if (same.members.push(other) === 2) byDifference.set(key, same);
    }
    for (const { positions, members } of byDifference.values()) {
      const needed = valuesMin(positions.length, words.length - positions.length);
      const hasValues = (position: number): boolean => new Set(members.map((each) => each[position])).size >= needed;
      if (members.length >= needed && positions.every(hasValues)) return positions;
    }
    return undefined;
  }
}

/** Stops above `max`. Most messages differ in many words, so this is the inner loop of learning. */
function countDifferences(words: Int32Array, other: Int32Array, max: number): number {
  let found = 0;
  for (let position = 0; position < words.length && found <= max; position++)
    if (other[position] !== words[position]) found++;
  return found;
}

/** Replaces the variable words of a message. */
export function withVariables(text: string, { positions }: Variation, filler = MASK): string {
  split(text);
  let result = '';
  let from = 0;
  for (const position of positions) {
    result += text.slice(from, STARTS[position]) + filler;
    from = ENDS[position] as number;
  }
  return result + text.slice(from);
}

/** The words of the text that was split last. */
const [HASHES, STARTS, ENDS] = [0, 1, 2].map(() => new Int32Array(SHAPE_LENGTH_MAX)) as [
  Int32Array,
  Int32Array,
  Int32Array,
];
let count = 0;

const [LETTER, DIGIT, JOINER, DELIMITER] = [0, 1, 2, 3];
const CLASSES = Uint8Array.from({ length: 128 }, (_, code) => {
  const character = String.fromCharCode(code);
  if (/[\s,"'=()[\]{};:/?&@|\\]/.test(character)) return DELIMITER;
  return /\d/.test(character) ? DIGIT : /\w/.test(character) ? LETTER : JOINER;
});
const [EQUALS, QUOTE, COLON] = [61, 34, 58];

/**
 * Hashes each word, without its parts that have a digit, and returns a hash of the punctuation. A key belongs to the
 * punctuation, so it is never variable.
 */
function split(text: string): number {
  const length = Math.min(text.length, SHAPE_LENGTH_MAX);
  let punctuation = 0;
  let words = 0;
  for (let at = 0; at < length;) {
    const start = at;
    let hash = 0;
    let part = 0;
    let hasDigit = false;
    let code = 0;
    for (; at < length; at++) {
      code = text.charCodeAt(at);
      const kind = code < 128 ? CLASSES[code] : LETTER;
      if (kind === LETTER) part = (Math.imul(part, 0x01000193) + code) | 0;
      else if (kind === DIGIT) hasDigit = true;
      else if (kind === DELIMITER) break;
      else {
        hash = mix(hash, (hasDigit ? 1 : part) + code);
        part = 0;
        hasDigit = false;
      }
    }
    if (at > start) {
      HASHES[words] = hash = mix(hash, hasDigit ? 1 : part);
      STARTS[words] = start;
      ENDS[words++] = at;
      const isKey = code === EQUALS || (code === QUOTE && text.charCodeAt(at + 1) === COLON);
      punctuation = mix(punctuation, isKey ? hash : 1);
    }
    if (at++ < length) punctuation = mix(punctuation, code);
  }
  count = words;
  return punctuation >> 2;
}

function wordAt(text: string, position: number): string {
  return text.slice(STARTS[position], ENDS[position]);
}

function mix(hash: number, value: number): number {
  const product = Math.imul(hash ^ value, 0x9e3779b1);
  return product ^ (product >>> 15);
}
