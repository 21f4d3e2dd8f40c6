/**
 * Memoization of expressions. States share most of their values, so an expression often sees the same inputs. An
 * expression that reads few slots and contains a loop gets a direct-mapped cache, which is disabled if it rarely hits.
 */
import type { Expression } from '../syntax/syntax-tree.ts';
import type { Machine } from './machine.ts';

const SLOTS_MAX = 3;
const CACHE_BITS = 12;
/** Disable the cache if the hit rate is below 90% after this many lookups. */
const WARMUP_LOOKUPS = 20_000;

/** Whether the expression iterates over a set and reads few enough slots to form a cache key. */
export function shouldMemoize({ kind }: Expression, reads: ReadonlySet<number>): boolean {
  if (reads.size === 0 || reads.size > SLOTS_MAX) return false;
  for (const slot of reads) if (slot < 0) return false;
  return COSTLY.has(kind);
}

const COSTLY: ReadonlySet<Expression['kind']> = new Set(['filter', 'map', 'choose', 'function', 'quantified']);

export function memoize<Result extends number | boolean>(
  { slots }: Machine,
  reads: ReadonlySet<number>,
  evaluate: () => Result,
): () => Result {
  const [first = 0, second = first, third = first] = reads;
  const size = 1 << CACHE_BITS;
  const keys = new Int32Array(3 * size);
  const results: Result[] = [];
  const isFilled = new Uint8Array(size);
  let lookups = 0;
  let hits = 0;
  let isDisabled = false;
  return () => {
    if (isDisabled) return evaluate();
    const a = slots[first] as number;
    const b = slots[second] as number;
    const c = slots[third] as number;
    const hash = Math.imul(a, 0x9e3779b1) ^ Math.imul(b, 0x85ebca6b) ^ Math.imul(c, 0xc2b2ae35);
    const bucket = (hash ^ (hash >>> 15)) >>> (32 - CACHE_BITS);
    const at = 3 * bucket;
    lookups += 1;
    if (isFilled[bucket] === 1 && keys[at] === a && keys[at + 1] === b && keys[at + 2] === c) {
      hits += 1;
      return results[bucket] as Result;
    }
    if (lookups === WARMUP_LOOKUPS && hits < 0.9 * WARMUP_LOOKUPS) isDisabled = true;
    const result = evaluate();
    keys[at] = a;
    keys[at + 1] = b;
    keys[at + 2] = c;
    results[bucket] = result;
    isFilled[bucket] = 1;
    return result;
  };
}
