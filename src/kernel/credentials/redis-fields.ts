/** Masks the arguments of `AUTH` and `HELLO` in a record that has the command and its arguments in separate fields. */
import { looksRandom } from './tokens.ts';
import { maskValues, matchAt, matchesIn, NO_SECRET, nestedValues, QUOTE, quotedValue, type Value } from './values.ts';

const SEPARATOR = `(${QUOTE})? ?[=:] ?`;
/** The attributes of an OTLP log record are nested at their dots. */
const NESTED_NAME = String.raw`name(?<=operation\\*":\{(?:[^{}]|\{[^{}]{0,400}\}){0,100})`;
const COMMAND = String.raw`(?:(?:command|cmd|db[._]operation)(?:[._]?name)?|${NESTED_NAME})${SEPARATOR}(?:${QUOTE}(?:auth|hello)${QUOTE}|(?:auth|hello)(?![\w./-]))`;
const ARGUMENT = String.raw`(?<![a-z])(?<!(?:cache|idempotency|partition|routing)[._-])(?:arg[sv]?|arguments?|params?|parameters?|keys?)(?:[._]?\d{1,2})?${SEPARATOR}`;
/** A record is an object with the objects in its members, or a line outside any object. */
const TOKEN = new RegExp(String.raw`[{}\n]|(${COMMAND})|${ARGUMENT}`, 'gi');
const OPENING_QUOTE = new RegExp(String.raw`${QUOTE}(?![,:] ?\\*"|[}\]]+(?:,|$))`, 'y');
const BARE_ARGUMENT = /(?:[^\s"'\\]|\\+(?![\\"'nrt]))+/y;
/** The default user, the protocol version and the options of `HELLO`. */
const SYNTAX = /^(?:default|[23]|auth|hello|setname)$/i;

export const COMMAND_FIELD_HINT = new RegExp(COMMAND, 'i');

interface CommandRecord {
  isSecret: boolean;
  readonly values: (readonly Value[])[];
}

/** `command` applies to the outermost object. A span has its command in its name, outside its attributes. */
export function maskCommandFields(text: string, isStrict: boolean, command = ''): string {
  const isNamed = /^(?:redis[ .:-])?(?:auth|hello)$/i.test(command);
  if (!isNamed && !COMMAND_FIELD_HINT.test(text)) return text;
  const line = (): CommandRecord => ({ isSecret: false, values: [] });
  let open = [line()];
  const records = [...open];
  let readUntil = 0;
  for (const { 0: token, 1: commandField, 3: keyQuote = '', index } of matchesIn(text, TOKEN)) {
    if (index < readUntil) continue;
    const record = open.at(-1) as CommandRecord;
    if (commandField !== undefined) record.isSecret = true;
    else if (token === '}') open.length = Math.max(1, open.length - 1);
    else if (token === '{' && /: ?$/.test(text.slice(Math.max(0, index - 2), index))) open.push(record);
    else if (token === '{' || token === '\n') {
      if (token === '\n') open = [];
      const next = { ...line(), isSecret: isNamed && index === 0 };
      open.push(next);
      records.push(next);
    } else {
      const from = index + token.length;
      // An object holds arguments only if its keys are positions.
      if (/^\[?\{(?!\\*"\d)/.test(text.slice(from, from + 12))) continue;
      const values = fieldValues(text, from, keyQuote);
      record.values.push(values);
      readUntil = values.at(-1)?.until ?? from;
    }
  }
  const secrets = records
    .flatMap(({ isSecret, values }) => (isSecret ? values.flat() : []))
    .filter(({ from, until }) => {
      const value = text.slice(from, until);
      return !NO_SECRET.test(value) && !SYNTAX.test(value) && (!isStrict || looksRandom(value));
    });
  return maskValues(
    text,
    secrets.sort((a, b) => a.from - b.from),
  );
}

function fieldValues(text: string, from: number, keyQuote: string): readonly Value[] {
  const nested = nestedValues(text, from, keyQuote);
  if (nested !== undefined) return nested.scalars;
  const quote = matchAt(OPENING_QUOTE, text, from);
  if (quote !== '') return [quotedValue(text, from + quote.length, quote)];
  const found = matchAt(BARE_ARGUMENT, text, from);
  const value = keyQuote === '' ? found.replace(/[,}]$/, '') : found.replace(/[,}\]].*/, '');
  return [{ from, until: from + value.length, isQuoted: false, quote: keyQuote }];
}
