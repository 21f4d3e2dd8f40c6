/** Formats virtual time in milliseconds, with only the significant decimals. */

/** `0.035 ms`, `4.25 ms`, `812.4 ms`, `12,400 ms`. */
export function formatTime(us: number): string {
  return `${formatMilliseconds(us)} ms`;
}

export function formatMilliseconds(us: number): string {
  const ms = us / 1000;
  const scale = Math.abs(ms) >= 100 ? 10 : Math.abs(ms) >= 1 ? 100 : 1000;
  return formatThousands(Math.round(ms * scale) / scale);
}

/** Inserts commas as thousands separators, regardless of locale. */
export function formatThousands(value: number): string {
  const [integer = '0', fraction] = String(value).split('.');
  const digits = integer.replaceAll(/\B(?=(?:\d{3})+$)/g, ',');
  return fraction === undefined ? digits : `${digits}.${fraction}`;
}
