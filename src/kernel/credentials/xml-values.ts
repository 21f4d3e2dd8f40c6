/** Finds the attribute values and the text of an XML element and its descendants. The cost is linear in the element's length. */
import { AFTER_STRING, matchAt, type Nested, QUOTE, quotedValue, type Value } from './values.ts';

/** XML inside a JSON string has escaped line breaks. */
const SPACE = String.raw`(?:\s|\\+[nrt])*`;
const ATTRIBUTE = new RegExp(String.raw`${SPACE}([\w:.-]{1,80})=(${QUOTE})`, 'y');
const TAG_END = new RegExp(String.raw`${SPACE}\/?>`, 'y');
const TAG_START = new RegExp(String.raw`${SPACE}<(?:!\[CDATA\[|\/?[\w:.-]{1,80})`, 'y');
/** Text also ends with its line, or with the JSON string around it. */
const CHARACTER = String.raw`(?:[^"\\\n]|\\.|"(?![,:}\]]))`;
const TEXT = new RegExp(`(?:(?!<)${CHARACTER})*`, 'y');
const WORD_AND_END_TAG = /[^<\s]{1,500}<\//y;
const CDATA = new RegExp(String.raw`(?:(?!\]\]>)${CHARACTER})*`, 'y');
const SCHEMA_ATTRIBUTE = /^xmlns\b|\btype$/i;

/** `from` is the end of the name in the start tag. Without `isDeep`, the search ends at the first child element. */
export function xmlValues(text: string, from: number, isDeep: boolean): Nested {
  const scalars: Value[] = [];
  // The outermost element has no entry of its own, because the caller knows its name.
  const open: (string | undefined)[] = [undefined];
  let at = from;
  let tag = '<';
  do {
    if (tag.endsWith('[')) {
      const until = at + matchAt(CDATA, text, at).length;
      scalars.push({ from: at, until, isQuoted: true, key: open.at(-1) });
      if (!text.startsWith(']]>', until)) return { scalars, until };
      at = until + 3;
    } else {
      at = readAttributes(text, at, scalars);
      const end = matchAt(TAG_END, text, at);
      if (end === '') break;
      at += end.length;
      if (tag.includes('/') || end.includes('/')) open.pop();
      if (open.length === 0) break;
    }
    if (matchAt(TAG_START, text, at) === '') {
      const content = matchAt(TEXT, text, at);
      const until = at + content.length;
      // A placeholder, as in `AUTH <password> called`, has no end tag. Neither has a child element in a line that is cut off.
      const hasEndTag = text.startsWith('</', until) || matchAt(WORD_AND_END_TAG, text, at) !== '';
      if (!hasEndTag && (open.length === 1 || /\s/.test(content))) break;
      scalars.push({ from: at, until, isQuoted: false, key: open.at(-1) });
      at = until;
    }
    tag = matchAt(TAG_START, text, at);
    if (/<\w/.test(tag)) {
      if (!isDeep) break;
      open.push(tag.slice(tag.indexOf('<') + 1));
    }
    at += tag.length;
  } while (tag !== '');
  return { scalars, until: at };
}

/** Returns the end of the last attribute. */
function readAttributes(text: string, start: number, scalars: Value[]): number {
  for (let at = start; ;) {
    ATTRIBUTE.lastIndex = at;
    const [whole, key = '', quote = ''] = ATTRIBUTE.exec(text) ?? [];
    if (whole === undefined || matchAt(AFTER_STRING, text, at + whole.length) !== '') return at;
    const value = quotedValue(text, at + whole.length, quote);
    if (!SCHEMA_ATTRIBUTE.test(key)) scalars.push({ ...value, key });
    if (!text.startsWith(quote, value.until)) return value.until;
    at = value.until + quote.length;
  }
}
