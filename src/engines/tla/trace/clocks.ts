/** Timestamps and vector clocks, compared exactly: as doubles, nanoseconds since 1970 would round to equal values. */

/** A number with more digits than a double holds is kept as its decimal text. */
type Time = number | string;
export type Clock = Time | Readonly<Record<string, Time>>;

const LONG_NUMBER = /[\d.]{16}/;

/** `clock` is the value that `JSON.parse` read from the field "clock" of `line`. */
export function exactClock(clock: Clock | undefined, line: string): Clock | undefined {
  if (clock === undefined || !LONG_NUMBER.test(line)) return clock;
  const quoted = line.replace(/"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g, (token) =>
    !token.startsWith('"') && LONG_NUMBER.test(token) && Number(token) !== 0 ? `"${token}"` : token,
  );
  return (JSON.parse(quoted) as { readonly clock: Clock }).clock;
}

/** Events without clocks are concurrent. */
export function happensBefore(first: Clock | undefined, second: Clock | undefined): boolean {
  if (first === undefined || second === undefined) return false;
  if (typeof first !== 'object') return typeof second !== 'object' && isEarlier(first, second);
  if (typeof second !== 'object') return false;
  const isAtMost = (a: typeof first, b: typeof first): boolean =>
    Object.entries(a).every(([process, time]) => !isEarlier(b[process] ?? 0, time));
  return isAtMost(first, second) && !isAtMost(second, first);
}

function isEarlier(first: Time, second: Time): boolean {
  if (first === second || Number(first) !== Number(second)) return Number(first) < Number(second);
  const a = decimalOf(first);
  const b = decimalOf(second);
  const exponent = Math.min(a.exponent, b.exponent);
  return a.digits * 10n ** BigInt(a.exponent - exponent) < b.digits * 10n ** BigInt(b.exponent - exponent);
}

function decimalOf(time: Time): { readonly digits: bigint; readonly exponent: number } {
  const [mantissa = '', exponent = '0'] = String(time).split(/e/i);
  const [whole = '', fraction = ''] = mantissa.split('.');
  return { digits: BigInt(whole + fraction), exponent: Number(exponent) - fraction.length };
}
