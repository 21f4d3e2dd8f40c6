/** Shortens a message for a quotation. Its stack frames, its prefix and its ids go first. Its end and its peer stay, and `…` marks each cut. */
import { peerIn } from '../../src/engines/logs/decode/peer.ts';

/** The frames of a stack trace that a logger has joined into one line. */
const FRAMES = /(?:(?: |\\[nt]|#01[12]){1,8}at [\w.$<>/]{1,300} ?\([^()]{0,300}\)(?: ~?\[[^\]]{0,200}\])?){2,}/g;

const CUT = '…';

/** These say nothing about the trouble. */
const CONTEXTS: readonly (readonly [pattern: RegExp, replacement: string])[] = [
  // The time of day, in the zone of the writer.
  [/^\d\d:\d\d:\d\d[.,]\d+ /, ''],
  // The process, application, thread and logger of Spring Boot.
  [/^([A-Z]{4,5}) \d+ --- \[.{0,400}?\] [\w.$[\]/-]+ : /, `$1 ${CUT} `],
  // The ids of traces, spans and requests, with their labels.
  [/\b[\w.]{0,20}(?:trace|span|request|req|correlation|session)[-_. ]?id[=:] ?"?[\w-]{8,}"?/gi, CUT],
  [/(?<= )(?:pid|hostname|id|(?:kubernetes|k8s)\.[\w./-]+|_stream(?:_id)?)=(?:[\w./:@-]+|\{\S*\})/g, CUT],
  // A thread name or a context before the message.
  [/^((?:\S+ ){0,4}?)(?:--- )?\[(?=[^\]\s]*\d|\s)[^ \]]* {0,20}[^\]]{0,400}\]+ /, `$1${CUT} `],
  [/^((?:\S+ ){0,2}?)\[\S{1,400}\] (?=.*\b(?:INFO|WARN|ERROR|FATAL)\b)/, `$1${CUT} `],
  [/\b(?:req-)?[\da-f]{8}-?(?:[\da-f]{4}-?){3}[\da-f]{12}\b/g, CUT],
];

/** These go only if the message is too long, and in this order: a link to documentation, then the packages of classes. */
const DETAILS: typeof CONTEXTS = [
  [/\b(?:for more \w+,? )?see:? https?:\S+/gi, CUT],
  // The context of an error of NGINX.
  [/, (?:client|server): [^\s,]*|, (?:host|referrer): "[^"]*"|, upstream: "fastcgi:[^"]*"/g, ` ${CUT}`],
  // The vendor of a library often names the dependency that failed.
  [/\b(?:com|org|io|net)\.(?!springframework|apache)(\w+)\.(?:[a-z]\w*\.)*(?=[A-Z])/g, `${CUT}$1${CUT}`],
  [/\b(?:[a-z]\w*\.){2,}(?=[A-Z])/g, CUT],
];

/** A final field that names neither the error nor the peer. */
const LAST_FIELD =
  / (?![\w.]{0,40}(?:err|reason|cause|exception|host|peer|remote|upstream|addr))[\w.$]{1,40}=[^\s"]{0,200}(?: …)?$/i;

/** A short message keeps its ids, with which a reader can search. */
const WHOLE_LENGTH_MAX = 70;
/** The middle of a longer message is not searched. */
const END_MAX = 2000;
const READ_MAX = 100_000;
const PEER_LENGTH_MAX = 100;
const HEAD_SHARE = 0.6;

export function compactMessage(message: string, lengthMax: number): string {
  let text = message.slice(0, READ_MAX).replaceAll(/ {2,}/g, ' ').replaceAll(FRAMES, ` ${CUT}`);
  if (text.length > 2 * END_MAX) text = `${text.slice(0, END_MAX)} ${CUT} ${text.slice(-END_MAX)}`;
  for (const [pattern, replacement] of CONTEXTS)
    if (text.length > WHOLE_LENGTH_MAX) text = text.replace(pattern, replacement);
  for (const [pattern, replacement] of DETAILS) if (text.length > lengthMax) text = text.replace(pattern, replacement);
  text = joinCuts(text);
  while (text.length > lengthMax && LAST_FIELD.test(text)) text = joinCuts(text.replace(LAST_FIELD, ` ${CUT}`));
  return text.length <= lengthMax ? text : joinCuts(keptParts(text, lengthMax).join(` ${CUT} `));
}

export function joinCuts(text: string): string {
  return text.replaceAll(/…(?: ?…)+/g, CUT);
}

/** Returns both ends of the text, and the peer or an error code between them. A cut falls between words, or else parts of one. */
function keptParts(text: string, lengthMax: number): readonly string[] {
  const length = Math.floor(HEAD_SHARE * lengthMax);
  const head = text.slice(0, length + 1).replace(/ \S{0,20}$|\w{1,20}$/, '');
  const tail = text.slice(length - lengthMax).replace(/^\S{0,20} |^\w{1,20}/, '');
  const peer = peerIn(text);
  const codes = (text.match(/\b[A-Z]{2,20}(?:_[A-Z]{2,20}){1,4}\b/) ?? []).filter(
    (code) => !`${head} ${tail}`.includes(code),
  );
  if (peer === undefined || [head, tail].some((end) => peerIn(end) === peer)) return [head, ...codes, tail];
  const words = text.split(' ');
  const at = words.findIndex((word) => word.replaceAll(/["']/g, '').includes(peer));
  // The words before the peer say whether it is the destination, and may name the other end.
  const kept = at < 1 ? peer : words.slice(words[at - 3] === 'from' ? at - 3 : at - 1, at + 1).join(' ');
  return [head, kept.length > PEER_LENGTH_MAX ? peer : kept, tail];
}
