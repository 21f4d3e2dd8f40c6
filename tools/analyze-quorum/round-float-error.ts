/** Further digits are floating-point error, such as 0.20000000000000007 for one fifth. */
const DIGITS = 12;

/** A deep copy of `value` with every number rounded to DIGITS significant digits. */
export function roundFloatError<Value>(value: Value): Value {
  if (typeof value === 'number') return Number(value.toPrecision(DIGITS)) as Value;
  if (Array.isArray(value)) return value.map(roundFloatError) as Value;
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, field]) => [key, roundFloatError(field)])) as Value;
}
