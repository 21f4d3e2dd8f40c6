/** Counts occurrences by key. */
export class Counter<Key = string> extends Map<Key, number> {
  of(key: Key): number {
    return this.get(key) ?? 0;
  }

  /** Returns the new count. */
  add(key: Key): number {
    const count = this.of(key) + 1;
    this.set(key, count);
    return count;
  }
}
