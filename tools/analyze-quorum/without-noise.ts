/** Beyond them stands what floating-point arithmetic leaves behind: 0.20000000000000007 for a fifth. */
const DIGITS = 12;

/** A copy of `value` in which every number ends where rounding errors begin. */
export function withoutNoise<Value>(value: Value): Value {
  if (typeof value === 'number') return Number(value.toPrecision(DIGITS)) as Value;
  if (Array.isArray(value)) return value.map(withoutNoise) as Value;
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, member]) => [key, withoutNoise(member)])) as Value;
}
