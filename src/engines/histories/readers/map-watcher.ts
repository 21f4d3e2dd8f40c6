/**
 * Finds the entries of `map` whose name never occurs in the text, such as a misspelled column. It works on the raw text,
 * so it covers every format, and it stops searching for a name at its first occurrence.
 */
import type { IgnoredArgument } from '../../../kernel/ignored-arguments.ts';
import { ignoredWhen, itemPaths } from '../../../kernel/ignored-when.ts';

/** These names also match an absent or empty value. */
const NULL_NAMES: ReadonlySet<string> = new Set(['nil', 'null']);

export class MapWatcher {
  readonly #names: readonly string[];
  readonly #unseen: Set<string>;

  constructor(entries: readonly string[]) {
    this.#names = entries.map((entry) =>
      entry
        .slice(entry.indexOf('=') + 1)
        .trim()
        .toLowerCase(),
    );
    this.#unseen = new Set(this.#names.filter((name) => !NULL_NAMES.has(name)));
  }

  *watch(chunks: Iterable<string>): Generator<string> {
    const overlap = Math.max(0, ...this.#names.map(({ length }) => length));
    let text = '';
    for (const chunk of chunks) {
      if (this.#unseen.size > 0) {
        text = text.slice(-overlap) + chunk.toLowerCase();
        for (const name of this.#unseen) if (text.includes(name)) this.#unseen.delete(name);
      }
      yield chunk;
    }
  }

  /** Meaningful once the text has been read. */
  get ignored(): IgnoredArgument[] {
    const paths = itemPaths('map', this.#names, (name) => this.#unseen.has(name));
    return ignoredWhen(true, paths, 'the name after the equals sign does not occur in the history');
  }
}
