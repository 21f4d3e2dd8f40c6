/** Shortens a message for a quotation. Its prefix and its ids go first, and the end, which names the error or the peer, last. */

/** In the order in which they are dropped. */
const EXPENDABLE: readonly (readonly [pattern: RegExp, replacement: string])[] = [
  // The time of day, in the zone of the writer.
  [/^\d\d:\d\d:\d\d[.,]\d+ /, ''],
  // The ids of traces, spans and requests, with their labels.
  [/ ?\b[\w.]{0,20}(?:trace|span|request|req|correlation|session)[-_. ]?id[=:] ?"?[\w-]{8,}"?/gi, ''],
  [/ (?:pid|hostname|id)=[\w.-]+/g, ''],
  // A thread name or a context before the message.
  [/^((?:\S+ ){0,4}?)(?:--- )?\[(?=[^\]\s]*\d|\s)[^ \]]* {0,20}[^\]]{0,400}\]+ /, '$1'],
  [/^((?:\S+ ){0,2}?)\[\S{1,400}\] (?=.*\b(?:INFO|WARN|ERROR|FATAL)\b)/, '$1'],
  [/\b(?:req-)?[\da-f]{8}-?(?:[\da-f]{4}-?){3}[\da-f]{12}\b/g, '…'],
  // The package of a class.
  [/\b(?:[a-z]\w*\.){2,}(?=[A-Z])/g, ''],
];

/** A final field that names neither the error nor the peer. */
const LAST_FIELD =
  / (?![\w.]{0,40}(?:err|reason|cause|exception|host|peer|remote|upstream|addr))[\w.$]{1,40}=[^\s"]{0,200}$/i;

/** A short message keeps its ids, with which a reader can search. */
const WHOLE_LENGTH_MAX = 70;
/** The middle of a longer message is not searched. */
const END_MAX = 2000;
const HEAD_SHARE = 0.5;

export function compactMessage(message: string, lengthMax: number): string {
  let text = (
    message.length > 2 * END_MAX ? `${message.slice(0, END_MAX)} ${message.slice(-END_MAX)}` : message
  ).replaceAll(/ {2,}/g, ' ');
  for (const [pattern, replacement] of EXPENDABLE)
    if (text.length > WHOLE_LENGTH_MAX) text = text.replace(pattern, replacement);
  while (text.length > lengthMax && LAST_FIELD.test(text)) text = text.replace(LAST_FIELD, '');
  if (text.length <= lengthMax) return text;
  const head = Math.floor(HEAD_SHARE * lengthMax);
  // A part of a word at a cut only costs tokens.
  return `${text.slice(0, head + 1).replace(/ \S{0,20}$/, '')} … ${text.slice(head - lengthMax).replace(/^\S{0,20} /, '')}`;
}
