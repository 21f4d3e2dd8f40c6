/** Memoizes computations on texts that recur, such as the statements of an ORM, within a bounded amount of memory. */

const CHARACTERS_MAX = 4_000_000;
/** An entry costs about this many characters beyond its key. */
const ENTRY_CHARACTERS = 200;
const KEY_LENGTH_MAX = 50_000;

export class TextCache<Value> {
  private readonly values = new Map<string, Value>();
  private characters = 0;

  get(key: string, compute: (key: string) => Value): Value {
    const known = this.values.get(key);
    if (known !== undefined) return known;
    const value = compute(key);
    if (key.length > KEY_LENGTH_MAX) return value;
    if (this.characters > CHARACTERS_MAX) {
      this.values.clear();
      this.characters = 0;
    }
    this.values.set(key, value);
    this.characters += key.length + ENTRY_CHARACTERS;
    return value;
  }
}

/** `compute` must be pure. */
export function memoizeByText<Value>(compute: (text: string) => Value): (text: string) => Value {
  const cache = new TextCache<Value>();
  return (text) => cache.get(text, compute);
}

/** Returns an equal text that is already in memory, so that long-lived objects share one copy. */
export const intern = memoizeByText((text) => text);
