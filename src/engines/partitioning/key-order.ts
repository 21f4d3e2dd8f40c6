/**
 * Orders keys as databases do: by UTF-8 bytes, which equals code point order. JavaScript compares UTF-16 code units
 * instead, and would sort an emoji before a full-width letter.
 */

const SURROGATES = 0xd800;
const LOW_SURROGATES = 0xdc00;
const AFTER_SURROGATES = 0xe000;

/** Negative when `a` comes first. */
export function compareKeys(a: string, b: string): number {
  const length = Math.min(a.length, b.length);
  for (let index = 0; index < length; index++) {
    const left = a.charCodeAt(index);
    const right = b.charCodeAt(index);
    if (left !== right) return rank(left) - rank(right);
  }
  return a.length - b.length;
}

/** The shortest prefix of `key` that sorts after `below`: an equivalent but more readable split point. */
export function shortestSeparator(below: string, key: string): string {
  let end = 0;
  while (end < below.length && below.charCodeAt(end) === key.charCodeAt(end)) end += 1;
  const unit = key.charCodeAt(end);
  const opensPair = unit >= SURROGATES && unit < LOW_SURROGATES;
  return key.slice(0, end + (opensPair ? 2 : 1));
}

function rank(unit: number): number {
  return unit >= SURROGATES && unit < AFTER_SURROGATES ? unit + 0x10000 : unit;
}
