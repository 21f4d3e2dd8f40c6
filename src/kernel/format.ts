/** Formatting of numbers and lists for messages. */

/** At most six significant digits, without trailing zeros. */
export function formatNumber(value: number): string {
  return String(Number(value.toPrecision(6)));
}

/** Uses enough digits to show the distance from 0 and from 1: 0.00001 and 0.99999, not 0 and 1. */
export function formatProbability(value: number): string {
  if (value > 0 && value < 0.001) return String(Number(value.toPrecision(3)));
  const nines = value >= 1 || value <= 0 ? 0 : Math.max(0, Math.floor(-Math.log10(1 - value)));
  return String(Number(value.toFixed(Math.min(15, nines + 4))));
}

const VISIBLE_UNAVAILABILITY = 1e-12;

/** Formats an availability, as `1 - x` if the decimal form would consist only of nines. */
export function formatAvailability(value: number, unavailability: number): string {
  const hidden = unavailability > 0 && unavailability < VISIBLE_UNAVAILABILITY;
  return hidden ? `1 - ${unavailability.toExponential(1)}` : formatProbability(value);
}

/** Formats a probability as a percentage. */
export function formatPercent(value: number): string {
  return `${Number((100 * Number(formatProbability(value))).toPrecision(15))}%`;
}

/** `n1`, `n1 and n2`, `n1, n2 and n3`. */
export function formatList(items: readonly string[], conjunction: 'and' | 'or' = 'and'): string {
  const last = items.at(-1) ?? '';
  return items.length < 2 ? last : `${items.slice(0, -1).join(', ')} ${conjunction} ${last}`;
}

export function plural(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? '' : 's'}`;
}

/** A property whose name is a clause needs quotes: `the property "no acknowledged write is lost" is violated`. */
export function formatViolation(property: string): string {
  const isClause = /^not? |\b(?:is|are)\b|[=<>]/.test(property) || property.split(' ').length > 3;
  return isClause ? `the property "${property}" is violated` : `${property} is violated`;
}

export function capitalize(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/** Makes a sentence of a clause that begins with a word of quorate, not with a name. An empty clause stays empty. */
export function toSentence(clause: string): string {
  return clause && `${capitalize(clause)}.`;
}
