/** A comma outside brackets. */
const SEPARATOR = /,(?![^[{]*[\]}])/;

/** Splits at top-level commas: `list, [1, 2]` has two parts. */
export function splitAtCommas(text: string): string[] {
  return text.split(SEPARATOR);
}
