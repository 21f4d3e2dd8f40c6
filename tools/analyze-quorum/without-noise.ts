/** Further digits are floating-point noise, such as 0.20000000000000007 for one fifth. */
const DIGITS = 12;

/** A deep copy of `value` with every number rounded to DIGITS significant digits. */
export function withoutNoise<Value>(value: Value): Value {
  if (typeof value === 'number') return Number(value.toPrecision(DIGITS)) as Value;
  if (Array.isArray(value)) return value.map(withoutNoise) as Value;
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, field]) => [key, withoutNoise(field)])) as Value;
}
