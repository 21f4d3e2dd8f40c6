/** Rounds computed values to significant digits. */

/** Inputs such as latencies, capacities and probabilities are rarely more precise than this. */
const DIGITS = 3;

/**
 * Rounds to {@link DIGITS} significant digits but keeps all integer digits: 0.6000000000000001 becomes 0.6, and 1234.56
 * becomes 1235. Just below 1, the distance to 1 is rounded instead: 0.99999012 becomes 0.9999901, not 1.
 */
export function roundSignificant(value: number): number {
  if (!Number.isFinite(value) || Number.isInteger(value)) return value;
  if (Math.abs(value) >= 10 ** (DIGITS - 1)) return Math.round(value);
  if (value > 0.9 && value < 1) return Number((1 - Number((1 - value).toPrecision(DIGITS))).toPrecision(15));
  return Number(value.toPrecision(DIGITS));
}

/**
 * Returns a deep copy with all numbers rounded. Use it only for computed values; user input must be echoed unchanged.
 */
export function roundSignificantDeep<Value>(value: Value): Value {
  if (typeof value === 'number') return roundSignificant(value) as Value;
  if (Array.isArray(value)) return value.map(roundSignificantDeep) as Value;
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, child]) => [key, roundSignificantDeep(child)])) as Value;
}

/** Two significant digits, in whole milliseconds. */
export function roundUp(ms: number): number {
  const unit = 10 ** Math.max(0, Math.floor(Math.log10(ms)) - 1);
  return Math.ceil(ms / unit) * unit;
}

export function roundDown(ms: number): number {
  const unit = 10 ** Math.max(0, Math.floor(Math.log10(Math.max(1, ms))) - 1);
  return Math.floor(ms / unit) * unit;
}
