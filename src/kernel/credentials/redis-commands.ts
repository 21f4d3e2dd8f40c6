/**
 * Masks the passwords in the commands of Redis, Valkey and Sentinel. A command may be plain text, the quoted form of
 * MONITOR, a printed list or object, or RESP. The syntax is that of https://redis.io/docs/latest/commands/.
 */
import { looksRandom } from './tokens.ts';
import {
  AFTER_STRING,
  maskValues,
  matchAt,
  matchesIn,
  NO_SECRET,
  nestedValues,
  QUOTE,
  quotedValue,
  type Value,
} from './values.ts';

const KEYWORD =
  /(?:(?<![\w./-])|(?<=\\n))(?:auth2?|setuser|requirepass|masterauth|primaryauth|(?:auth|sentinel|tls-[a-z-]{1,20})-pass)(?![\w./-])/gi;
/** Redis 5 quotes the arguments in its errors with backticks. */
const ARGUMENT_QUOTE = `(?:${QUOTE}|\`)`;
/** The text between two arguments. The group is the opening quote of the second. Redis's errors and spans label it. */
const GAP = new RegExp(
  String.raw`(?:${ARGUMENT_QUOTE}(?:, ?${QUOTE}db\.query\.parameter\.\d${QUOTE}: ?|, ?|[ \t]|, with args beginning with: |\},\{${QUOTE}stringValue${QUOTE}:)b?|[ \t]+(?=${QUOTE}))(${ARGUMENT_QUOTE})|[ \t]+|\\+r\\+n\$\d+\\+r\\+n`,
  'y',
);
/** A client prints a command as an object, with a member for its name and a member for the list of its arguments. */
const NAME_MEMBER = String.raw`(?:name|cmd|command|type)(?:${QUOTE})? ?[=:] ?(?:${QUOTE}|\()?$`;
const LIST_MEMBER = String.raw`(?:args|argv|arguments|params)(${QUOTE})? ?[=:] ?(?=\[)`;
const NEXT_LIST = new RegExp(LIST_MEMBER, 'i');
const IS_NAME_MEMBER = new RegExp(NAME_MEMBER, 'i');
const LIST_AFTER = new RegExp(String.raw`(?:${QUOTE}|\))?,?\s*(?:${QUOTE})?(?:\w{1,20}\.)?${LIST_MEMBER}`, 'iy');
/** Other members may come between. A service may be named `auth` too, so this applies only to `AUTH`. */
const LIST_LATER = new RegExp(String.raw`[^{}\n]{0,300}?\b${LIST_MEMBER}`, 'iy');
const LIST_BEFORE = new RegExp(String.raw`\b${LIST_MEMBER}(?=[^\]]*\], ?(?:${QUOTE})?${NAME_MEMBER})`, 'i');
const BARE_ARGUMENT = /(?:[^\s"'\\]|'(?=\w)|\\+(?![\\"'nrt]))+/y;
const ARGUMENTS_MAX = 60;
const LIST_LENGTH_MAX = 4_000;
/** After this text, `AUTH` is a command and not a word of a sentence. */
const COMMAND_START =
  /(?:\bhello(?:\W|stringValue)+\d(?:\W|stringValue)+|\bmigrate\W.*\d\W.*|(?:statement|query(?:\.text)?|command|cmd|resource)(?:\W+(?:type|string|value|stringValue))*\\*["']? ?[=:] ?\[?\\*["']|\d(?:\[\d+\])?> )$/i;
/** These continue a sentence, or are a number, an address, a duration or a field. */
const NO_PASSWORD =
  /^(?:[A-Za-z][a-z]{0,14}(?:[-'/][a-z]{1,14}|[A-Z][a-z]{2,14})*|[A-Z_-]+|\d{1,5}[a-zµ]{0,2}|v?[\d.:]*[.:]\d+[a-z]{0,2}|[a-z_]+=[^=].*|[[(<{/].*|\W{1,9})[.,:;!)]*$/;
const NO_USER =
  /^(?:[a-z]+(?:ed|ing)|for|from|to|of|on|in|as|by|with|took|ok|error|failure|success|user|request)$|[:,=]/i;

/** With `isStrict`, only a random password is masked. */
export function maskRedisCommands(text: string, isStrict: boolean): string {
  const secrets = matchesIn(text, KEYWORD).flatMap((keyword) => passwordsAfter(keyword, text));
  const isSecret = (value: string): boolean =>
    !NO_SECRET.test(value) && !/^\$[A-Z_]+$/.test(value) && (!isStrict || looksRandom(value));
  return maskValues(
    text,
    secrets.filter(({ from, until }) => isSecret(text.slice(from, until))),
  );
}

interface Argument extends Value {
  readonly text: string;
  /** The text before the argument. */
  readonly gap: string;
}

function passwordsAfter({ 0: keyword, index }: RegExpExecArray, text: string): Value[] {
  const name = keyword.toLowerCase();
  const window = text.slice(Math.max(0, index - 300), index);
  const before = window.slice(window.lastIndexOf('\n') + 1);
  const members =
    name === 'auth' && IS_NAME_MEMBER.test(before.slice(-30)) ? listMember(keyword, text, index, before) : [];
  // The arguments of a container named `auth` are flags.
  if (members.length > 0)
    return members.length > 2 || members[0]?.text.startsWith('--') ? [] : authPasswords(keyword, members, before);
  const values = argumentsAt(text, index + keyword.length, name === 'setuser' ? ARGUMENTS_MAX : 3);
  if (values.length === 0) return [];
  // A rule adds or removes a password with `>` or `<`, and its hash with `#` or `!`. Go escapes the first two in JSON.
  if (name === 'setuser')
    return values.flatMap((value) => {
      const [sign] = /^(?:[<>#!]|\\+u003[ce])/.exec(value.text) ?? [];
      return sign === undefined ? [] : [{ ...value, from: value.from + sign.length }];
    });
  if (name === 'auth' || name === 'auth2') return authPasswords(keyword, values, before);
  // `SENTINEL SET` names the master before the option, and Sentinel's configuration names it after.
  if (name === 'auth-pass' && !/\bset\W/i.test(before)) return values.slice(1, 2);
  return /\bset\W/i.test(before) ? values.slice(0, 1) : [];
}

/** `AUTH` takes a password, or a user and a password. In `HELLO` and `MIGRATE`, further options follow. */
function authPasswords(keyword: string, values: readonly Argument[], before: string): Value[] {
  const [first, second, third] = values as [Argument, ...Argument[]];
  const hasUser = second !== undefined && !/^(?:keys|copy|replace)$/i.test(second.text);
  const isUpperCase = keyword.startsWith('AUTH');
  const isListed = first.gap.includes(',') && !first.gap.includes('args');
  const isCommand =
    COMMAND_START.test(before) ||
    (first.gap.trim().length > 2 && !isListed) ||
    (isListed && isUpperCase && !/^[A-Z_]+$/.test(first.text));
  // OpenTelemetry replaces the arguments with `[1 other arguments]`.
  if (/^\[\d+$/.test(first.text)) return [];
  // Other text may follow a password, so only a plain word is taken for a user.
  if (isCommand) return hasUser ? [...(NO_PASSWORD.test(first.text) ? [] : [first]), second] : [first];
  // A list may also have the names of services, which have no capitals.
  if (isListed)
    return (hasUser ? [first, second] : [first]).filter(({ text }) => /[A-Z]/.test(text) && !NO_PASSWORD.test(text));
  if (!isUpperCase && (third !== undefined || !/(?:^|["'[]|: )$/.test(before))) return [];
  if (hasUser && first.text === 'default') return [second];
  const candidates = hasUser && !NO_USER.test(first.text) ? [first, second] : [first];
  return candidates.filter(({ text, isQuoted }) => isQuoted || !NO_PASSWORD.test(text));
}

/** The arguments of the command object whose name is at `index`. */
function listMember(keyword: string, text: string, index: number, before: string): Argument[] {
  const pattern = keyword === 'AUTH' ? LIST_LATER : LIST_AFTER;
  pattern.lastIndex = index + keyword.length;
  const earlier = LIST_BEFORE.exec(before);
  const match = earlier ?? pattern.exec(text);
  if (match === null) return [];
  const start = (earlier === null ? 0 : index - before.length) + match.index + match[0].length;
  // These limits keep the cost linear if lists are not closed.
  const [list = ''] = text.slice(start, start + LIST_LENGTH_MAX).split(NEXT_LIST, 1);
  return (nestedValues(list, 0, match[1] ?? '')?.scalars ?? []).map(({ from, until, ...value }) => ({
    ...value,
    from: start + from,
    until: start + until,
    text: list.slice(from, until),
    gap: 'args',
  }));
}

function argumentsAt(text: string, start: number, countMax: number): Argument[] {
  const values: Argument[] = [];
  for (let at = start; values.length < countMax;) {
    GAP.lastIndex = at;
    const [gap, quote] = GAP.exec(text) ?? [];
    // A quote after an unquoted argument ends the string around the command.
    if (gap === undefined || (values.at(-1)?.isQuoted === false && /^\\*["']/.test(gap))) break;
    const from = at + gap.length;
    const value =
      quote === undefined
        ? { from, until: from + matchAt(BARE_ARGUMENT, text, from).length, isQuoted: false }
        : quotedValue(text, from, quote);
    // The quote may end the JSON string around the command, or start the name of the next member.
    const isOutside =
      quote !== undefined && (matchAt(AFTER_STRING, text, from) !== '' || text.startsWith(`${quote}:`, value.until));
    if (isOutside || (value.until === from && quote === undefined)) break;
    values.push({ ...value, gap, text: text.slice(from, value.until) });
    at = value.until;
  }
  return values;
}
