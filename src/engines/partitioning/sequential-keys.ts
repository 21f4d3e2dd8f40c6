/**
 * Whether new keys all land in one place, as counters and times do: then a single range takes every insert, however
 * often it is split.
 *
 * The first half of the keys, in the order they came, is cut into tenths; the answer is the share of the later keys
 * that fall into the fullest tenth. Keys without order give 0.1 and a little, ascending ones 1.
 */
import { compareKeys } from './key-order.ts';

const PARTS = 10;
/** With fewer later keys in a tenth, chance alone would fill one. */
export const SEQUENCE_KEYS_MIN = 100;

/** Of distinct keys; undefined if they are too few to tell. */
export function newKeysInOneTenth(keys: readonly string[]): number | undefined {
  if (keys.length < SEQUENCE_KEYS_MIN) return undefined;
  const half = Math.floor(keys.length / 2);
  const earlier = keys.slice(0, half).sort(compareKeys);
  const borders = Array.from(
    { length: PARTS - 1 },
    (_, part) => earlier[Math.floor(((part + 1) * half) / PARTS)] as string,
  );
  const counts = new Array<number>(PARTS).fill(0);
  for (const key of keys.slice(half)) {
    const part = borders.findIndex((border) => compareKeys(key, border) < 0);
    const place = part < 0 ? PARTS - 1 : part;
    counts[place] = (counts[place] as number) + 1;
  }
  return Math.max(...counts) / (keys.length - half);
}
