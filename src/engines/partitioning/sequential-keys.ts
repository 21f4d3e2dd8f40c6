/**
 * Detects sequential keys such as counters and timestamps, for which a single range receives every insert however often
 * it is split.
 *
 * The first half of the keys, in arrival order, is divided into deciles. The result is the share of the later keys that
 * fall into the most common decile: slightly above 0.1 for random keys, and 1 for ascending keys.
 */
import { compareKeys } from './key-order.ts';

const PARTS = 10;
/** With fewer keys, chance alone could concentrate the later keys in one decile. */
export const SEQUENCE_KEYS_MIN = 100;

/** `keys` must be distinct. Returns undefined if there are too few. */
export function newKeysInOneTenth(keys: readonly string[]): number | undefined {
  if (keys.length < SEQUENCE_KEYS_MIN) return undefined;
  const half = Math.floor(keys.length / 2);
  const earlier = keys.slice(0, half).sort(compareKeys);
  const boundaries = Array.from(
    { length: PARTS - 1 },
    (_, part) => earlier[Math.floor(((part + 1) * half) / PARTS)] as string,
  );
  const counts = new Array<number>(PARTS).fill(0);
  for (const key of keys.slice(half)) {
    const part = boundaries.findIndex((boundary) => compareKeys(key, boundary) < 0);
    const decile = part < 0 ? PARTS - 1 : part;
    counts[decile] = (counts[decile] as number) + 1;
  }
  return Math.max(...counts) / (keys.length - half);
}
