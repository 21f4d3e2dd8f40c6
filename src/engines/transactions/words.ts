/** Splits a name into lowercase words, so that `reserveStock`, `reserve-stock` and `RESERVE_STOCK` are equal. */

export function wordsOf(name: string): string {
  return name
    .replaceAll(/([a-z0-9])([A-Z])/g, '$1 $2')
    .replaceAll(/[^a-zA-Z0-9]+/g, ' ')
    .trim()
    .toLowerCase();
}
