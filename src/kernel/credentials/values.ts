/**
 * Finds where a value ends in printed text, and which scalars a list or an object contains. The text may be JSON that is
 * escaped any number of times, the output of another language, or cut off. The cost is linear in the value's length.
 */
import { isCredentialName, isDescriptiveName, mayNameSection } from './names.ts';
import { SECRET_MASK } from './secret-mask.ts';

export interface Value {
  readonly from: number;
  readonly until: number;
  readonly isQuoted: boolean;
  /** The quotes that the mask needs to remain valid JSON. */
  readonly quote?: string;
  /** The name of the closest member that contains the value, inside a list or an object. A secret name takes precedence. */
  readonly key?: string | undefined;
}

export const QUOTE = String.raw`\\*["']`;
export const OPENING_QUOTE = new RegExp(QUOTE, 'y');
/** A quote before this text ends a JSON string. */
export const AFTER_STRING = /[,:] ?(?:\\*["'{[]|-?\d|true|false|null)|[}\]](?![^\s,}\]\\"])/y;
/** MySQL logs `using password: YES`. The others stand for a value: `$1`, `${NAME}`, `<nil>`, `[FILTERED]`. */
export const NO_SECRET =
  /^(?:|yes|no|true|false|null|nil|none|undefined|[[(]?(?:filtered|redacted|hidden)[\])]?|\*+(?:\?\w+=.*)?|\?|%s|\$(?:\d{1,2}|\?|\{[^}]*\}?|\(.*)|<[a-z_ -]+>?)$/i;

const REST_OF_STRING = /(?:[^"\\\n]|\\.|"(?![,:}\]]))*/y;
/** A bracket, with a type or a sigil that is unlikely to be part of a password. */
const OPENING =
  /(?:\[\]\w+|map(?:\[\w+\][\w[\]]+(?=\{))?|[%#&@](?=\{))?[[{]|<<(?=\\*"|\d)|#?<[\w:.]{1,80} (?=[^<>\n]{0,80}[=:])|Some\(|(?:&?[A-Z][\w.]{0,60} ?)?[({](?= ?(?:\w+[=:]|[[{]|b?\\*["']))/y;
/** A name, a size or a type argument: the parts of `main.Creds`, `Map(1)` and `[Object: null prototype]`. */
const TYPE_PART = String.raw`[\w.$:@#*/+-]|\\+(?=[A-Z])|\[[\w .:*]{0,60}\]|<[\w .,:]{1,60}>| ?\([\w\\]{1,60}\)| Object| \{\}`;
/** Any short text that may be a type. A lowercase word before a space and a bracket is part of a sentence. */
const TYPE = new RegExp(
  String.raw`(?!\$|\d)[&%]?(?:${TYPE_PART}){1,100}(?:(?=[[{(])|(?<=[)\]>]) (?=[[{])|(?<=\)) (?=${QUOTE})|(?<=[A-Z]\w{0,60}) (?=\{|\( ?\[))`,
  'y',
);
const FILLER = /(?:[ \t\r,;]|\\+[nrt]|b(?=\\*["']))*/y;
const BARE_KEY = /:?[\w.$@-]{1,80}(?: ?(?:=>|:|=(?![=\s,\]})]))| (?:=|->)(?= ))|:[\w./-]{1,80}(?= [^\s:])/y;
const AFTER_KEY = /\s?(?:=>|:)/y;
const BARE_SCALAR = /(?:[^\s,"'\\[\]{}()]|\\+(?![\\"'nrt]))+/y;
const REST_OF_WORD = /(?:[^\s,"'\\[\]{})]|\\+(?![\\"'nrt]))+/y;
const JSON_NUMBER = /^-?\d[\d.e+-]*$/i;

/** The values must be in order. One that overlaps an earlier one is skipped. */
export function maskValues(text: string, values: Iterable<Value>): string {
  let masked = '';
  let copied = 0;
  for (const { from, until, quote = '' } of values) {
    if (from < copied) continue;
    masked += text.slice(copied, from) + quote + SECRET_MASK + quote;
    copied = until;
  }
  return masked + text.slice(copied);
}

/** The closing quote is escaped as often as the opening one. Without it, the value ends with its line or JSON string. */
export function quotedValue(text: string, from: number, quote: string): Value {
  let until = text.indexOf(quote, from);
  while (until >= 0 && isEscaped(text, until, quote.length)) until = text.indexOf(quote, until + 1);
  const content = text.slice(from, until < 0 ? undefined : until);
  return { from, until: from + matchAt(REST_OF_STRING, content, 0).length, isQuoted: true };
}

/** At the level of a quote with this length, one backslash takes that many characters. */
function isEscaped(text: string, at: number, quoteLength: number): boolean {
  let backslashes = 0;
  while (text[at - backslashes - 1] === '\\') backslashes++;
  return backslashes % (2 * quoteLength) !== 0;
}

export interface Nested {
  readonly scalars: readonly Value[];
  readonly until: number;
}

/** Returns undefined unless a list or an object starts at `from`. `keyQuote` is the quote around the name before it. */
export function nestedValues(text: string, from: number, keyQuote: string): Nested | undefined {
  return matchAt(OPENING, text, from) === '' ? undefined : bracketedValues(text, from, keyQuote);
}

/** Reads a value that follows a type. The type counts as a scalar, because it may be the start of a password. */
export function typedValues(text: string, from: number, keyQuote: string): Nested | undefined {
  const type = matchAt(TYPE, text, from);
  if (type === '' || matchAt(OPENING, text, from).length > type.length) return undefined;
  const { scalars, until } = bracketedValues(text, from + type.length, keyQuote);
  return { scalars: [{ from, until: from + type.trimEnd().length, isQuoted: false }, ...scalars], until };
}

function bracketedValues(text: string, from: number, keyQuote: string): Nested {
  const scalars: Value[] = [];
  const open: { readonly isList: boolean; readonly end: string; readonly key: string | undefined }[] = [];
  let key: string | undefined;
  let at = from;
  do {
    at += matchAt(FILLER, text, at).length;
    const opening = matchAt(OPENING, text, at) || (text[at] === '(' ? '(' : '');
    const parent = open.at(-1);
    // A pretty-printed value continues on indented lines. Any other line is a new record.
    if (text[at] === '\n' && /[ \t\]}]/.test(text[at + 1] ?? '')) at++;
    else if (opening !== '') {
      const end = opening === '<<' ? '>>' : opening.includes('<') ? '>' : '';
      open.push({ isList: opening === '[' || opening.startsWith('[]'), end, key: keyBelow(parent?.key, key) });
      [at, key] = [at + opening.length, undefined];
    } else if (/[\]})]/.test(text[at] ?? '') || (parent?.end && text.startsWith(parent.end, at))) {
      open.pop();
      [at, key] = [at + (text[at] === '>' ? (parent?.end.length ?? 1) : 1), undefined];
    } else {
      const token = tokenAt(text, at, keyQuote, key === undefined && parent?.isList === false);
      if (token === undefined) return { scalars, until: at };
      if (token.value !== undefined) scalars.push({ ...token.value, key: keyBelow(parent?.key, key) });
      [at, key] = [token.next, token.name];
    }
  } while (open.length > 0);
  // A password may start with brackets, as `{bcrypt}$2a$…` does.
  const rest = /[\w$!@#%^*+~-]/.test(text[at] ?? '') ? matchAt(REST_OF_WORD, text, at) : '';
  if (rest !== '') scalars.push({ from: at, until: at + rest.length, isQuoted: false });
  return { scalars, until: at + rest.length };
}

/** A secret name applies at any depth, except to a member that describes the credential. */
function keyBelow(outer: string | undefined, own: string | undefined): string | undefined {
  if (outer === undefined || own === undefined) return own ?? outer;
  return isCredentialName(outer) && !mayNameSection(outer) && !isDescriptiveName(own) ? outer : own;
}

interface Token {
  readonly name?: string;
  readonly value?: Value;
  readonly next: number;
}

/** Reads the name of a member or a scalar. Returns undefined at the end of the line or of the enclosing string. */
function tokenAt(text: string, at: number, keyQuote: string, mayBeKey: boolean): Token | undefined {
  const quote = matchAt(OPENING_QUOTE, text, at);
  if (quote === '') {
    const label = mayBeKey ? matchAt(BARE_KEY, text, at) : '';
    if (label !== '') return { name: label.replaceAll(/^:|[ :=>-]+$/g, ''), next: at + label.length };
    const scalar = matchAt(BARE_SCALAR, text, at);
    const until = at + scalar.length;
    const value = { from: at, until, isQuoted: false, quote: JSON_NUMBER.test(scalar) ? keyQuote : '' };
    return scalar === '' ? undefined : { value, next: until };
  }
  const from = at + quote.length;
  const isOuter = quote.endsWith('"') && keyQuote.endsWith('"') && quote.length < keyQuote.length;
  if (isOuter || (quote !== keyQuote && matchAt(AFTER_STRING, text, from) !== '')) return undefined;
  const value = quotedValue(text, from, quote);
  if (!text.startsWith(quote, value.until)) return { value, next: value.until };
  const next = value.until + quote.length;
  const colon = matchAt(AFTER_KEY, text, next);
  return colon === '' ? { value, next } : { name: text.slice(from, value.until), next: next + colon.length };
}

export function matchAt(pattern: RegExp, text: string, at: number): string {
  pattern.lastIndex = at;
  return pattern.exec(text)?.[0] ?? '';
}

/** `matchAll` copies its pattern, which takes longer than the search of a line. */
export function matchesIn(text: string, pattern: RegExp): RegExpExecArray[] {
  const matches: RegExpExecArray[] = [];
  pattern.lastIndex = 0;
  for (let match = pattern.exec(text); match !== null; match = pattern.exec(text)) matches.push(match);
  return matches;
}
