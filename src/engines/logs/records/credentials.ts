/**
 * Masks the credentials in a line: passwords in URLs, authorization headers, JSON web tokens, and the values of keys
 * such as `password` or `api_key`. This is a best effort, because a secret without such a label looks like any other
 * text. A line of JSON stays valid JSON, also if it embeds further JSON as a string.
 */

const MASK = '***';

const KEY = [
  'pass(?:word|wd|phrase)',
  '(?<![a-z])(?:pwd|pass|sig|auth)',
  'secret',
  'token',
  'credentials?',
  'cookie',
  'authorization',
  'signature',
  '(?:api|access|account|secret|private|signing|encryption|license|master|subscription)[_ .-]?key',
].join('|');
/** These keys also occur in sentences, as in `invalid token: expired`, and name things that are not secret. */
const AMBIGUOUS_KEY = /^(?:pass|sig|auth|secret|token|credentials?|cookie|authorization|signature)$/i;
const SCHEME = '(?:(?:Bearer|Basic|Digest|Token|ApiKey|Negotiate|AWS4-HMAC-SHA256) +)?';

/** Every credential contains one of these, in words without a digit. So one test serves all lines of a shape. */
const HINT = new RegExp(
  String.raw`(?:${KEY})\\*["']?\s{0,3}[=:]|:\/\/[^\s/]*@|bearer |eyJ|password |identified |--(?:${KEY}) `,
  'i',
);

export function mayHaveCredential(text: string): boolean {
  return HINT.test(text);
}

const LABEL = new RegExp(String.raw`(${KEY})(\\*["']?[ \t]{0,3}(?:=>|[=:])[ \t]{0,3}\[?)`, 'gi');
const BARE_VALUE = new RegExp(String.raw`${SCHEME}(?:[^\s"'\\&]|\\+(?![\\"nrt]))*`, 'iy');
const HEADER_VALUE = /[^"\\\n]*/y;
const OPENING_QUOTE = /\\*["']/y;
/** MySQL logs `using password: YES`. */
const NO_SECRET = /^(?:|yes|no|true|false|null|nil|none|\*+)$/i;

/** Each pattern keeps its first group, and masks the rest of its match. */
const UNLABELED: readonly RegExp[] = [
  /(:\/\/[^\s/:@"\\]{0,200}:)[^\s/"\\]{1,500}(?=@)/g,
  /(\bBearer )(?=[\w.~+/=-]*\d|[\w.~+/=-]{20})[\w.~+/=-]{6,}/gi,
  /(\b)eyJ[\w-]{8,}\.eyJ[\w-]+\.[\w-]*/g,
  /(\b(?:password|identified(?: with \w+)? by) ')[^'"\n]*(?=')/gi,
  new RegExp(String.raw`(--(?:${KEY}) )[^\s"'\\-][^\s"'\\]*`, 'gi'),
];

export function maskCredentials(text: string): string {
  if (!HINT.test(text)) return text;
  let masked = '';
  let copied = 0;
  for (const label of text.matchAll(LABEL)) {
    const secret = label.index < copied ? undefined : secretAfter(label, text);
    if (secret === undefined) continue;
    masked += text.slice(copied, secret.from) + secret.mask;
    copied = secret.until;
  }
  return UNLABELED.reduce((rest, pattern) => rest.replace(pattern, `$1${MASK}`), masked + text.slice(copied));
}

interface Secret {
  readonly from: number;
  readonly until: number;
  readonly mask: string;
}

function secretAfter(label: RegExpExecArray, text: string): Secret | undefined {
  const [whole, key = '', separator = ''] = label;
  const from = label.index + whole.length;
  const quote = matchAt(OPENING_QUOTE, text, from);
  const keyQuote = matchAt(OPENING_QUOTE, separator, 0);
  // After a bare key, a quote that punctuation follows ends the JSON string around the key.
  const endsString = keyQuote === '' && /[,}\]]/.test(text[from + quote.length] ?? '');
  if (quote !== '') return endsString ? undefined : quotedSecret(text, from + quote.length, quote);
  const isHeader = /^cookie$/i.test(key) && /^:/.test(separator);
  const found = matchAt(isHeader ? HEADER_VALUE : BARE_VALUE, text, from);
  const value = keyQuote === '' ? found.replace(/[,;.)\]}]+$/, '') : (/^[^,}\]]*/.exec(found) as RegExpExecArray)[0];
  if (NO_SECRET.test(value) || /^[{[]/.test(value)) return undefined;
  // A word continues a sentence, and a number is a fencing token or a position on a ring.
  const isOrdinary = /^-?\d+$/.test(value) || (!separator.includes('=') && /^[A-Za-z][a-z]{0,14}:?$/.test(value));
  const isWholeKey = !/[\w-]/.test(text[label.index - 1] ?? '');
  if (isOrdinary && AMBIGUOUS_KEY.test(key) && (isWholeKey || /^token$/i.test(key))) return undefined;
  return { from, until: from + value.length, mask: keyQuote + MASK + keyQuote };
}

/** The closing quote is escaped as often as the opening one. */
function quotedSecret(text: string, from: number, quote: string): Secret | undefined {
  const lineEnd = text.indexOf('\n', from);
  const end = lineEnd < 0 ? text.length : lineEnd;
  let until = text.indexOf(quote, from);
  while (until >= 0 && until < end && isEscaped(text, until, quote.length)) until = text.indexOf(quote, until + 1);
  if (until < 0 || until > end) until = end;
  return until === from ? undefined : { from, until, mask: MASK };
}

/** At the level of a quote with this length, one backslash takes that many characters. */
function isEscaped(text: string, at: number, quoteLength: number): boolean {
  let backslashes = 0;
  while (text[at - backslashes - 1] === '\\') backslashes++;
  return backslashes % (2 * quoteLength) !== 0;
}

function matchAt(pattern: RegExp, text: string, at: number): string {
  pattern.lastIndex = at;
  return pattern.exec(text)?.[0] ?? '';
}
