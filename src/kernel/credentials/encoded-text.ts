/** Finds values in percent-encoded or HTML-escaped text: it searches a decoded copy, and maps the offsets back. */
import { matchesIn, type Value } from './values.ts';

/** A name has a value only with one of these: a quote, a colon, an equals sign, or the end of a tag. */
const ENCODED_SYNTAX = /%(?:2[27]|3[ADE])|&(?:quot|apos|gt|#0?3[49]|#x2[27]);/i;
/** A run has no quotation mark, so a mask cannot remove the end of a JSON string. */
const RUN = /[^"\n]+/g;
/** A form encodes the space after a colon or a comma as a plus sign. */
const ESCAPE = /%([2-7][\da-f])|&#x([2-7][\da-f]);|&#0?([3-9]\d);|&(quot|apos|lt|gt|amp);|(?<=%3A|%2C)\+/gi;
const ENTITIES: Readonly<Record<string, string>> = { quot: '"', apos: "'", lt: '<', gt: '>', amp: '&' };

export function* encodedValues(text: string, valuesIn: (decoded: string) => Iterable<Value>): Generator<Value> {
  if (!ENCODED_SYNTAX.test(text)) return;
  for (const { 0: run, index } of matchesIn(text, RUN)) {
    if (!ENCODED_SYNTAX.test(run)) continue;
    const { decoded, offsets } = decode(run);
    for (const value of valuesIn(decoded)) {
      const from = index + (offsets[value.from] as number);
      let until = index + (offsets[value.until] as number);
      // A final backslash may escape the quotation mark after the run.
      while (until > from && text[until - 1] === '\\') until--;
      yield { from, until, isQuoted: value.isQuoted };
    }
  }
}

/** `offsets` has the position in `run` of each decoded character, and of the end. */
function decode(run: string): { readonly decoded: string; readonly offsets: readonly number[] } {
  const offsets: number[] = [];
  let decoded = '';
  let at = 0;
  for (const { 0: whole, 1: percent, 2: hex = percent, 3: decimal = '32', 4: name = '', index } of matchesIn(
    run,
    ESCAPE,
  )) {
    const code = hex === undefined ? Number(decimal) : Number.parseInt(hex, 16);
    decoded += run.slice(at, index) + (ENTITIES[name.toLowerCase()] ?? String.fromCharCode(code));
    while (at <= index) offsets.push(at++);
    at = index + whole.length;
  }
  decoded += run.slice(at);
  while (at <= run.length) offsets.push(at++);
  return { decoded, offsets };
}
