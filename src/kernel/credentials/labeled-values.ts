/** Masks every value below the name of a credential, at any depth and in any of the notations that programs print. */
import { encodedValues } from './encoded-text.ts';
import {
  AMBIGUOUS_WORD,
  CREDENTIAL_WORDS,
  hasSecretNumbers,
  isCredentialName,
  isDescriptiveName,
  isFlattenedSecretName,
  isSecretName,
} from './names.ts';
import { looksRandom } from './tokens.ts';
import {
  AFTER_STRING,
  maskValues,
  matchAt,
  matchesIn,
  type Nested,
  NO_SECRET,
  nestedValues,
  OPENING_QUOTE,
  QUOTE,
  quotedValue,
  typedValues,
  type Value,
} from './values.ts';
import { xmlValues } from './xml-values.ts';

const Q = `(?:${QUOTE})?`;
const otlpMember = (name: string): string => `"key":"${name}","value":`.replaceAll('"', () => QUOTE);
const PAIR_NAME = `(?:name|key|header|field)${Q} ?[=:] ?${Q}`;
/** Jaeger and others put a short member, such as the type, between a name and its value. */
const PAIR_GAP = String.raw`${Q}(?:[,\s]|\\+n){1,40}(?:${QUOTE}\w{1,20}${QUOTE}: ?${Q}\w{1,20}${Q}, ?){0,2}?${Q}`;
/** The end of the decoration around a name: `user[password]`, `cs(Cookie)`, `%{Cookie}i`. A sentence may have `(password):`. */
const DECORATION = String.raw`(?:\]|%5D|>>|(?:\)|\}[io]?)(?=${QUOTE} ?:|=))${Q}`;
/** The directives of Redis and Sentinel whose argument is a password. */
const DIRECTIVES = 'requirepass|masterauth|primaryauth|sentinel-pass|tls-[a-z-]{1,20}-pass';
const FLAG_OR_DIRECTIVE = new RegExp(`^(?:--|(?:${DIRECTIVES})$)`);
/** The text between a name and its value. */
const SEPARATORS = [
  // `{"name":"X","value":"v"}`, and the same in YAML, XML and Go.
  String.raw`(?<=${PAIR_NAME}[\w.([\]-]{1,80})[\])]?${PAIR_GAP}[a-z]{0,12}values?${Q}[ \t]?[=:][ \t]?`,
  String.raw`${Q}(?:${DECORATION})?[ \t]{0,30}(?:=>|->|:=|[=:]|%3D|\\+u003d)[ \t]{0,3}(?:b(?=['"]))?`,
  // A pair or a list of arguments: `["X", "v"]`.
  String.raw`(?<='[\w.-]{1,80})\\*',[ \t]?b?(?=\\*'[^']*'(?!:)|[[{])|(?<="[\w.-]{1,80})\\*",[ \t]?(?=\\*"(?:[^"\\]|\\+[^"\\])*\\*"(?!:)|[[{\d])`,
  // Quoted words, as MONITOR prints them: `"X" "v"`.
  String.raw`(?<="[\w.:-]{1,80})\\*" (?=\\*")`,
  // A keyword of EDN, or a block of HOCON or protobuf text: `:X "v"`, `X { a: "v" }`.
  String.raw`(?<=[\s{[]:[\w./-]{1,80}) {1,30}(?=\\*"|#?[\w.]{0,60}[[{(])| (?=\{\s{0,30}[\w.-]{1,80} ?[:={])`,
  // A tuple of Erlang or Elixir: `{X, <<"v">>}`.
  String.raw`(?<=\{(?::|<<\\*")?\w{1,80})(?:\\*">>)?, ?(?=<<|\\*"|[#%]?[[{])`,
  // The name of an XML element. Only this separator is empty.
  String.raw`(?<=<[\w:.-]{1,80})(?=[ >])`,
  // A flag, a directive of Redis, or a name with an underscore, which is no word of a sentence.
  String.raw`(?<=(?:^|[\s"'[(])(?:--?[\w.-]{1,60}|${DIRECTIVES}|\w{1,40}_\w{1,40}))${Q}[ \t]+(?!-)`,
  // The same in OTLP that a line quotes, which is not converted to plain values.
  String.raw`(?<=stringValue${QUOTE}:${QUOTE}[\w.-]{1,80})${QUOTE}\}(?:,(?=\{${QUOTE}[a-z]+Value)|\},\{${otlpMember('value')})`,
  // Zipkin's exporters join a list of arguments with commas.
  String.raw`(?<=,--[\w.-]{1,60}),(?!-)`,
];
/** A flattened name has its path after the word: `credentials.db=…`, `"cookie.0":…`, `password[new]=…`. */
const PATH = String.raw`(?:\.[\w-]{1,40}|\[\w{0,40}\]|%5B\w{0,40}%5D){1,12}(?=${QUOTE} ?:|=)`;
/** A name that only contains a word, such as `SECRET_KEY_BASE` or `STRIPE_KEY`, is matched by the third group. */
const LABEL = new RegExp(
  String.raw`(?:(${CREDENTIAL_WORDS})\d{0,2}(${PATH})?|((?:passw|secret|token|credential|_key|_salt|_pat\b)[\w.-]{0,40}))(?![\w.])(${SEPARATORS.join('|')})`,
  'gi',
);
/** `{"value":"v","name":"X"}` */
const LEADING_VALUE = new RegExp(`[{,] ?(${QUOTE})values?\\1: ?`, 'gi');
const TRAILING_NAME = new RegExp(
  String.raw`(?:${PAIR_GAP}${PAIR_NAME}|\},\{${otlpMember('(?:name|key)')}\{${QUOTE}stringValue${QUOTE}:${QUOTE})([\w.-]{1,80})`,
  'iy',
);
const LEVELS_MAX = 16;
const NAME_START = /[\w.-]{0,60}$/;
const SCHEME = /(?:[Bb]earer|[Bb]asic|[Tt]oken|[A-Z][\w-]{1,20}) +(?=[^\s"'\\]{6})/y;
/** An ampersand ends a value only before another parameter. A quotation mark or a line break in JSON always does. */
const BARE_VALUE = /(?:[^\s"'\\&<]|'(?=\w)|&(?![\w.%[\]-]+=|&)|<(?!\/)|\\+(?![\\"nrt]))*/y;
const HEADER_VALUE = /[^"\\\n]*/y;
/** An element of a list, such as `["A=b c"]`, has one variable or flag, whose value may contain spaces. */
const ELEMENT_START = /[[,] ?(\\*["'])(?:[A-Z\d_]+|--[\w.-]+)=$/;
/** After a command such as `HSET`, a value follows a name. After `HMGET`, another name does. */
const SET_COMMAND = /"[hm]?set(?:nx)?\\*" [^\n]*$/i;
const NUMBER = /^-?\d+(?:\.\d+)?$/;
/** A count or an HTTP status. */
const SMALL_NUMBER = /^\d{1,3}$/;
const WORDS = /^[A-Za-z][a-z]*(?:[ _.-][A-Za-z][a-z]*)*$|^[A-Z_]+$/;

/** With `isStrict`, only a random value under an unambiguous name is masked. */
export function maskLabeledValues(text: string, isStrict: boolean): string {
  let masked = text;
  for (const secretsIn of [secretsAfterNames, secretsBeforeNames]) {
    masked = maskValues(masked, secretsIn(masked, isStrict));
    masked = maskValues(
      masked,
      encodedValues(masked, (decoded) => secretsIn(decoded, isStrict)),
    );
  }
  return masked;
}

interface Label {
  /** The whole name, without `path`. */
  readonly name: string;
  /** The word with which the name ends. Undefined if the name only contains one. */
  readonly word: string | undefined;
  readonly path: string | undefined;
  readonly separator: string;
  /** Whether the name is an element of a list whose next element may be another name. */
  readonly isListed: boolean;
}

function* secretsAfterNames(text: string, isStrict: boolean): Generator<Value> {
  let maskedUntil = 0;
  let scannedUntil = 0;
  for (const { 0: whole, 1: word, 2: path, 3: part = '', 4: separator = '', index } of matchesIn(text, LABEL)) {
    if (index < maskedUntil) continue;
    const prefix = NAME_START.exec(text.slice(Math.max(0, index - 60), index))?.[0] ?? '';
    const name = prefix + (word ?? part);
    const isListed =
      /^\\*["'],\s?b?$/.test(separator) ||
      (/^\\*" $/.test(separator) &&
        !name.includes('_') &&
        !SET_COMMAND.test(text.slice(Math.max(0, index - 300), index)));
    const label = { name, word, path, separator, isListed };
    if (word === undefined && !mayBeSecret(name, part)) continue;
    const isElement = separator === '';
    if (isElement && index < scannedUntil) continue;
    const from = index + whole.length;
    const keyQuote = /\\*["'](?=\}?\s*[:,]\s*$)/.exec(separator)?.[0] ?? '';
    const element = isElement ? xmlValues(text, from, word !== undefined) : undefined;
    const nested = element ?? (index < scannedUntil ? undefined : membersAt(text, from, keyQuote));
    scannedUntil = nested?.until ?? scannedUntil;
    for (const value of nested?.scalars ?? scalarAfter(label, text, from, keyQuote)) {
      const content = text.slice(value.from, value.until);
      // A scalar with a name of its own is masked for that name too, even if the outer name is a weak sign.
      const member = value.key ?? path ?? '';
      const isNamed =
        !isStrict && isCredentialName(member) && (!NUMBER.test(content) || isSecretNumber(member, content));
      if (NO_SECRET.test(content) || !(isNamed || isSecret(label, value, content, isStrict))) continue;
      maskedUntil = value.until;
      yield value;
    }
  }
}

function membersAt(text: string, from: number, keyQuote: string): Nested | undefined {
  const typed = typedValues(text, from, keyQuote);
  // A single word with brackets may be a password, so it is masked as a whole.
  const isWord = typed !== undefined && keyQuote === '' && typed.until <= from + matchAt(BARE_VALUE, text, from).length;
  return (isWord ? undefined : typed) ?? nestedValues(text, from, keyQuote);
}

/** `secrets=12` is a count, and `failed to get secret: 404` has a status. */
function isSecretNumber(name: string, value: string, separator = ''): boolean {
  const mayBeSmall = /s$/i.test(name) || separator.startsWith(':');
  return NUMBER.test(value) && hasSecretNumbers(name) && !(mayBeSmall && SMALL_NUMBER.test(value));
}

/** Outside the environment, a key is usually that of a row or a cache. */
function mayBeSecret(name: string, part: string): boolean {
  const isNamed = !part.startsWith('_') || name === name.toUpperCase();
  return isNamed && !/(?:_ID|[a-z]Id|[_.-]id|ARN|[Aa]rn)$/.test(name) && isSecretName(name) === true;
}

function isSecret(label: Label, { isQuoted, key }: Value, value: string, isStrict: boolean): boolean {
  const { name, word, path, separator, isListed } = label;
  if (word === undefined) {
    const isFlattened = !isStrict && /[=:]/.test(separator) && isFlattenedSecretName(name);
    return looksRandom(value) || (isFlattened && !SMALL_NUMBER.test(value) && !isDescriptiveName(key ?? ''));
  }
  if (name === 'PWD' && value.startsWith('/')) return false;
  const prefix = name.slice(0, -word.length);
  const isPlural = /(?<!credential|pas)s$/i.test(word);
  const isAmbiguous = isPlural || (AMBIGUOUS_WORD.test(word) && (/^-*$/.test(prefix) || /^token$/i.test(word)));
  if (isStrict) return looksRandom(value) && !(isAmbiguous && /^(?:fenc|lock|lease|page|$)/i.test(prefix));
  if (/\S/.test(separator) && isSecretNumber(name, value, separator)) return !isDescriptiveName(key ?? path ?? '');
  // `tokens=12` is a count.
  if (isPlural && NUMBER.test(value)) return false;
  const isPlain = NUMBER.test(value) || WORDS.test(value);
  // `auth.` and `token.` also start the names of ordinary settings.
  if (path !== undefined && /^(?:auth|authorization|tokens?)$/i.test(word) && /^\.\D/.test(path))
    return !isPlain && !/^\/|^https?:/.test(value) && !(isDescriptiveName(path) && !looksRandom(value));
  const member = key ?? path;
  if (member !== undefined) return !(isPlain && isDescriptiveName(member));
  const isWord = /^[A-Za-z][a-z]{0,14}:?$/.test(value);
  // Two quoted words are often a list of names, and a flag without a value is followed by any word.
  if (isListed && !name.startsWith('-')) {
    const isName =
      /^[a-z][A-Za-z_]*$/.test(value) ||
      (isAmbiguous && (/^auth$/i.test(word) || value.length < 6 || NUMBER.test(value)));
    return !isName || looksRandom(value);
  }
  if (/^\s+$/.test(separator) && !isQuoted && !FLAG_OR_DIRECTIVE.test(name))
    return name.startsWith('-') ? !isWord : looksRandom(value);
  // A word continues a sentence, and a number is a fencing token or a position on a ring.
  return isQuoted || !isAmbiguous || !(/^-?\d+$/.test(value) || (isWord && !separator.includes('=')));
}

function scalarAfter({ name, word = '', separator }: Label, text: string, from: number, keyQuote: string): Value[] {
  const quote = matchAt(OPENING_QUOTE, text, from);
  // Unless it follows a key in the same quotes, a quote before punctuation ends the JSON string around the name.
  const endsString = quote !== keyQuote && matchAt(AFTER_STRING, text, from + quote.length) !== '';
  if (quote !== '') return endsString ? [] : [quotedValue(text, from + quote.length, quote)];
  const [, elementQuote] = ELEMENT_START.exec(text.slice(Math.max(0, from - name.length - 20), from)) ?? [];
  if (elementQuote !== undefined) return [{ ...quotedValue(text, from, elementQuote), isQuoted: false }];
  const isHeader = /^cookie$/i.test(word) && separator.startsWith(':');
  const scheme = /^(?:auth|authorization|token)$/i.test(word) ? matchAt(SCHEME, text, from) : '';
  const rest = matchAt(isHeader ? HEADER_VALUE : BARE_VALUE, text, from + scheme.length);
  // In `authorization: Denied because`, no scheme precedes a credential.
  const found = scheme !== '' && /^[a-z]{1,14}[,.:;]?$/.test(rest) ? scheme.trimEnd() : scheme + rest;
  const value = keyQuote === '' ? found.replace(/[,;.)\]}]+$|,--.*/, '') : found.replace(/[,}\]].*/, '');
  return /^[{[]/.test(value) ? [] : [{ from, until: from + value.length, isQuoted: false, quote: keyQuote }];
}

function* secretsBeforeNames(text: string, isStrict: boolean): Generator<Value> {
  // Each level scans the values inside it again, so the number of levels is bounded.
  let enclosingEnds: number[] = [];
  for (const { 0: whole, 1: keyQuote = '', index } of matchesIn(text, LEADING_VALUE)) {
    enclosingEnds = enclosingEnds.filter((end) => end > index);
    if (enclosingEnds.length === LEVELS_MAX) continue;
    const { scalars, until } = valuesAt(text, index + whole.length, keyQuote);
    enclosingEnds.push(until);
    TRAILING_NAME.lastIndex = until;
    // In a list of pairs, a closing brace separates a value from the name of the next pair.
    if (!isCredentialName(TRAILING_NAME.exec(text)?.[1] ?? '')) continue;
    for (const value of scalars) {
      const content = text.slice(value.from, value.until);
      if (!NO_SECRET.test(content) && (!isStrict || looksRandom(content))) yield value;
    }
  }
}

function valuesAt(text: string, from: number, quote: string): Nested {
  if (!text.startsWith(quote, from)) return nestedValues(text, from, quote) ?? { scalars: [], until: from };
  const value = quotedValue(text, from + quote.length, quote);
  return { scalars: [value], until: value.until };
}
