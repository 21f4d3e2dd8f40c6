/**
 * JSON with numbers that JavaScript cannot represent: integers from 2^53 on, such as timestamps in nanoseconds, and
 * numbers beyond the range of a double. Node 20 gives a reviver no access to the source text, so the text is rewritten.
 */

const MAY_BE_LARGE = /\d{16}|\d[eE]\+?\d{3}/;
/** An escape, a quote or a number. Strings are not matched whole, because long strings overflow the regex stack. */
const TOKEN = /\\.|"|-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?/g;

/** `JSON.parse`, except that each large number outside a string is read as `substitute(its text)`. */
export function parseLargeNumbersAs(text: string, substitute: (digits: string) => unknown): unknown {
  // Parsing first also rejects what the substitution would repair, such as a number as a key.
  const rounded: unknown = JSON.parse(text);
  if (!MAY_BE_LARGE.test(text)) return rounded;
  let isInString = false;
  const rewritten = text.replace(TOKEN, (token) => {
    if (token === '"') isInString = !isInString;
    else if (!isInString && isLarge(token)) return JSON.stringify(substitute(token));
    return token;
  });
  return JSON.parse(rewritten);
}

function isLarge(number: string): boolean {
  return /^-?\d+$/.test(number) ? !Number.isSafeInteger(Number(number)) : !Number.isFinite(Number(number));
}

/** The only key of a wrapper object for a large number. */
const NUMBER_KEY = '\u0000number';
const NUMBER_OBJECT = /\{"\\u0000number":"([-+.\deE]+)"\}/g;

/** Large numbers become objects that equal each other if their digits do, and that `stringifyExact` writes back. */
export function parseExact(text: string): unknown {
  return parseLargeNumbersAs(text, (digits) => ({ [NUMBER_KEY]: digits }));
}

export function stringifyExact(value: unknown): string {
  return JSON.stringify(value).replace(NUMBER_OBJECT, '$1');
}
