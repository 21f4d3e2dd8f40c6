/**
 * What kind of thing a word of a recording asks for, whichever way it is written: `compareAndSet`, `COMPARE_AND_SET`
 * and `compare-and-set` are one word. The kind says what a reply can mean; which words an object understands is up to
 * its model.
 */

/**
 * `found`: a compare-and-set that returns the value it found. `fetched`: an increment that returns the value before it.
 * `told`: what its own model reads the reply of, such as reads, takes and changes of a set.
 */
export type Kind = 'told' | 'cas' | 'found' | 'lock' | 'increment' | 'fetched' | 'change';

const CAS = ['cas', 'compare-and-set', 'compare-and-swap'];
const COMPARE_EXCHANGE = ['compare-exchange', 'compare-and-exchange'];
const LOCK = ['acquire', 'lock', 'try-acquire', 'try-lock', 'trylock'];
/** For the models that have them. */
export const CAS_WORDS: readonly string[] = [...CAS, 'compare_and_set', ...COMPARE_EXCHANGE];
export const LOCK_WORDS: readonly string[] = LOCK;

/** What reads one value, of a key or of the whole object. */
export const READING_WORDS: ReadonlySet<string> = new Set(['read', 'get', 'r', 'load']);

const WORDS: Readonly<Record<Exclude<Kind, 'change'>, readonly string[]>> = {
  told: [
    ...READING_WORDS,
    'contains',
    'member',
    'has',
    'elements',
    'txn',
    'transaction',
    'dequeue',
    'deq',
    'poll',
    'drain',
    'pop',
    'insert',
    'remove',
    'delete',
    'del',
    'send',
    'produce',
    'consume',
  ],
  cas: CAS,
  found: COMPARE_EXCHANGE,
  lock: [...LOCK, 'release', 'unlock'],
  increment: ['add', 'inc', 'increment', 'incr', 'incrby', 'dec', 'decrement', 'decr', 'decrby', 'sub', 'subtract'],
  fetched: ['fetch-add', 'fetch-and-add', 'get-and-add', 'get-and-increment'],
};

const KINDS: ReadonlyMap<string, Kind> = new Map(
  Object.entries(WORDS).flatMap(([kind, words]) => words.map((word) => [word, kind as Kind] as const)),
);

export function kindOf(word: string): Kind {
  return KINDS.get(word) ?? 'change';
}

/** In small letters, with hyphens between its parts. */
export function plainWord(word: string): string {
  if (/^[a-z-]*$/.test(word)) return word;
  return word
    .trim()
    .replaceAll(/([a-z])([A-Z])/g, '$1-$2')
    .replaceAll(/[\s_-]+/g, '-')
    .replace(/^:/, '')
    .toLowerCase();
}
